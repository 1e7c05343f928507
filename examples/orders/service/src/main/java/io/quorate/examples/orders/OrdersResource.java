/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;

/** The service over HTTP. Roles are checked here, where the runtime knows the user. */
@Path("/orders")
@ApplicationScoped
@RolesAllowed("clerk")
@Produces(MediaType.APPLICATION_JSON)
public class OrdersResource {
  @Inject Orders orders;
  @Inject Payments payments;
  @Inject Shipments shipments;
  @Inject Reports reports;

  @POST
  public Order place(NewOrder order) {
    return orders.place(order);
  }

  @GET
  public Page<Order> page(@QueryParam("offset") int offset) {
    return orders.page(offset);
  }

  @GET
  @Path("{id}")
  public Order find(@PathParam("id") int id) {
    return orders.page(id - 1).items().stream().findFirst().orElseThrow(NotFoundException::new);
  }

  @DELETE
  @RolesAllowed("manager")
  @Path("{id}")
  public Order cancel(@PathParam("id") int id) throws NotOpenException {
    return orders.cancel(id);
  }

  @POST
  @Path("{id}/payment")
  public Order pay(@PathParam("id") int id) throws NotOpenException {
    return payments.pay(id);
  }

  /** A deliberate mistake: the contract refuses this call, which has no transaction. */
  @POST
  @Path("{id}/unrecorded-payment")
  public Order payUnrecorded(@PathParam("id") int id) throws NotOpenException {
    return orders.markPaid(id);
  }

  @GET
  @Path("payments")
  public List<Integer> paidOrders() {
    return payments.paidOrders();
  }

  @POST
  @Path("{id}/shipment")
  public void ship(
      @PathParam("id") int id, @QueryParam("carrier") @DefaultValue("post") String carrier) {
    shipments.send(new Shipment(id, carrier)).toCompletableFuture().join();
  }

  @GET
  @Path("shipments")
  public List<Shipment> shipments() {
    return shipments.received();
  }

  @GET
  @Path("reports")
  public List<Report> reports() {
    return reports.all();
  }
}
