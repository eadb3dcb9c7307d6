export const texts = {
  "config.ldap.client-certificate": "Client certificate (PEM)",
  "config.ldap.client-key": "Client private key (PEM)",
  "config.ldap.relink-by": "Relink accounts after a migration",
  "config.ldap.relink-by.hint":
    "Matches accounts whose entry no longer exists with new entries. Turn it off after the sync.",
  "config.scim": "SCIM settings",
  "config.scim.link-by": "Match local accounts",
  "config.scim.link-by.hint": "A wrong match gives an account and its messages to another person.",
  "config.scim.restore": "Restore deleted users",
  "config.scim.restore.hint":
    "A user with the same externalId gets the old account. Use it only if your provider never reuses an ID.",
  "editAccount.name": "Edit display name",
  "editAccount.title": "Edit name and email",
  "editAccount.username.hint":
    "The user signs in with the new name. The old name stays reserved, and its mentions keep working.",
  "editAccount.email.hint":
    "The address is not verified, and can reset the account’s password. Check it carefully.",
  "editAccount.directory":
    "If LDAP or SCIM manages this account, the directory can overwrite these values.",
  "editAccount.refused":
    "The username cannot change during an upgrade, or while the server settings name it as an administrator.",
} as const;
