runtime_settings:
  erasure: none
  retention: none
  hold: none
  export: omitted
  not_exported: Policies, and the settings of email, single sign-on and LDAP
  expiry: limited. At most 1,000 rows.
