<?xml version="1.0" encoding="UTF-8"?>
<!-- Complete, so that the server does not search the libraries for servlets at each deployment. -->
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0" metadata-complete="true">
  <absolute-ordering />
  <servlet>
    <servlet-name>visits</servlet-name>
    <servlet-class>io.quorate.examples.openliberty.visits.VisitServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>visits</servlet-name>
    <url-pattern>/</url-pattern>
  </servlet-mapping>
</web-app>
