package io.kodama.core.rules;

import io.kodama.model.Role;
import org.jspecify.annotations.Nullable;

/** The capacity in which an account acts in a room. */
public enum ActingAs {
  /** A member without a role, or a user who is not a member. */
  USER,
  ADMIN,
  OWNER,
  INCOMING_WEBHOOK,
  /**
   * A bot that uses its {@code rooms} right. It has the same rights as the owner, except in
   * announcement rooms.
   */
  MANAGING_BOT,
  /** The backend of an application, in a managed room or for a managed user. */
  BACKEND;

  public static ActingAs of(@Nullable Role role) {
    return switch (role) {
      case null -> USER;
      case MEMBER -> USER;
      case ADMIN -> ADMIN;
      case OWNER -> OWNER;
    };
  }
}
