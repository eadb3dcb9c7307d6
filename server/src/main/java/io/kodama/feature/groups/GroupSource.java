package io.kodama.feature.groups;

/** The system that manages a group's members. */
public enum GroupSource {
  LOCAL,
  LDAP,
  SCIM,
  OPENID
}
