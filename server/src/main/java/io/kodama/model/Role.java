package io.kodama.model;

/**
 * A member's role in a room, ordered from least to most privileged. The wire form is the name in
 * lower case.
 */
public enum Role {
  MEMBER,
  /** May rename the room and add or remove members. */
  ADMIN,
  /** May also delete the room and appoint admins. A room has one owner. */
  OWNER
}
