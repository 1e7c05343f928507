# Users for trying it out.
security:
  # Otherwise resources would need Helidon's own @Authenticated beside @RolesAllowed.
  jersey.defaults.authenticate-annotated-only: false
  providers:
    - abac:
    - http-basic-auth:
        realm: orders
        users:
          - { login: ann, password: ann, roles: [clerk] }
          - { login: max, password: max, roles: [clerk, manager] }
