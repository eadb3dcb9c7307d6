# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /admin/ldap       | 403 403 200 200
  POST /admin/ldap/test | 403 403 409 409
  POST /admin/ldap/sync | 403 403 409 409

valid_requests: |
  admin POST /admin/ldap/sync => 409
  admin POST /admin/ldap/test => 409

request_types:
  testLdapConnection: io.kodama.core.settings.ConfigChange
  startLdapSync: io.kodama.feature.ldap.LdapRoutes$SyncRequest

audited_elsewhere:
  POST /admin/ldap/sync: DirectorySyncIT has a directory
