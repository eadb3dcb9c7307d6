package io.kodama.core.rest;

import io.kodama.core.store.Right;
import java.util.Set;

/**
 * Who may call an endpoint, and which rights an API key or a bot needs for it. Users have all
 * rights. Choose by what the call returns and causes, not by its HTTP method. Rules that depend on
 * a room are checked by the handler, through {@code RoomAccess}.
 */
public enum Permission {
  /** Needs no access token. The handler checks any link, ticket or secret in the request. */
  PUBLIC(Callers.ANYONE),

  READ(Callers.USERS_AND_BOTS, Right.READ),
  WRITE(Callers.USERS_AND_BOTS, Right.WRITE),
  USER_READ(Callers.USERS, Right.READ),
  USER_WRITE(Callers.USERS, Right.WRITE),

  /** Creates something through which messages can be read later, such as an outgoing webhook. */
  USER_READ_WRITE(Callers.USERS, Right.READ, Right.WRITE),

  /** Like {@link #ACCOUNTS_MANAGE}, for reading. The response must contain nothing about rooms. */
  ACCOUNTS_READ(Callers.ADMINISTRATORS, Right.READ),

  /**
   * Also accepts user managers, unless {@code :user_id} in the path is a privileged account. The
   * call must neither help the caller to sign in as another user nor extend the rights of any
   * account.
   */
  ACCOUNTS_MANAGE(Callers.ADMINISTRATORS, Right.MANAGE),

  ADMIN_READ(Callers.ADMINISTRATORS, Right.READ),
  ADMIN_MANAGE(Callers.ADMINISTRATORS, Right.MANAGE);

  /** The kinds of caller that an endpoint accepts. */
  public enum Callers {
    ANYONE,
    /** Users and bots, and API keys that act for one with the {@code Kodama-User} header. */
    USERS_AND_BOTS,
    /** Like {@code USERS_AND_BOTS}, but without bots. */
    USERS,
    /** Server administrators and API keys. */
    ADMINISTRATORS
  }

  private final Callers callers;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
  private final Set<Right> rights;

  Permission(Callers callers, Right... rights) {
    this.callers = callers;
    this.rights = Set.of(rights);
  }

  public Callers callers() {
    return callers;
  }

  boolean acceptsUserManagers() {
    return this == ACCOUNTS_READ || this == ACCOUNTS_MANAGE;
  }

  /** Returns the rights that are all required. */
  Set<Right> rights() {
    return rights;
  }
}
