package io.kodama.imports;

import org.jspecify.annotations.Nullable;

/**
 * A user of the source system.
 *
 * @param username the username in the source system; may be any text
 * @param name the display name
 * @param isActive whether the user can still sign in to the source system
 */
public record SourcePerson(
    String id, String username, String name, @Nullable String email, boolean isActive, Type type) {

  /** The type of account. */
  public enum Type {
    MEMBER,
    /** Restricted to some rooms. Kodama has no such accounts, so a guest arrives deactivated. */
    GUEST,
    /** A bot, an app or the account of a webhook. */
    BOT
  }

  /** Creates a member. */
  public SourcePerson(
      String id, String username, String name, @Nullable String email, boolean isActive) {
    this(id, username, name, email, isActive, Type.MEMBER);
  }

  /** Creates an active member. */
  public SourcePerson(String id, String username, String name, @Nullable String email) {
    this(id, username, name, email, true);
  }

  /** Returns this user with another type of account. */
  public SourcePerson as(Type other) {
    return new SourcePerson(id, username, name, email, isActive, other);
  }
}
