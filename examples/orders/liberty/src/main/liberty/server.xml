<?xml version="1.0" encoding="UTF-8"?>
<server description="One replica of the order service">
  <featureManager>
    <feature>appSecurity-5.0</feature>
    <feature>beanValidation-3.0</feature>
    <feature>cdi-4.0</feature>
    <feature>concurrent-3.0</feature>
    <feature>jsonb-3.0</feature>
    <feature>mpConfig-3.1</feature>
    <feature>mpFaultTolerance-4.0</feature>
    <feature>mpHealth-4.0</feature>
    <feature>mpMetrics-5.1</feature>
    <feature>mpReactiveMessaging-3.0</feature>
    <feature>persistence-3.1</feature>
    <feature>restfulWS-3.1</feature>
  </featureManager>

  <variable name="server.port" defaultValue="808${replica}" />
  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${server.port}" httpsPort="-1" />
  <webApplication location="orders.war" contextRoot="/" />

  <!-- Users for trying it out. A group has the role of the same name. -->
  <basicRegistry realm="orders">
    <user name="ann" password="ann" />
    <user name="max" password="max" />
    <group name="clerk">
      <member name="ann" />
      <member name="max" />
    </group>
    <group name="manager">
      <member name="max" />
    </group>
  </basicRegistry>
  <ltpa keysPassword="example" />

  <dataSource jndiName="payments" type="javax.sql.XADataSource">
    <jdbcDriver javax.sql.XADataSource="org.h2.jdbcx.JdbcDataSource">
      <library>
        <file name="${server.config.dir}/h2.jar" />
      </library>
    </jdbcDriver>
    <properties URL="jdbc:h2:mem:payments;DB_CLOSE_DELAY=-1" />
  </dataSource>

  <mpMetrics authentication="false" />
  <config updateTrigger="disabled" />
  <applicationMonitor updateTrigger="disabled" />
  <logging consoleLogLevel="INFO" traceSpecification="*=info:org.apache.ratis.*=severe:org.jgroups.*=severe" />
</server>
