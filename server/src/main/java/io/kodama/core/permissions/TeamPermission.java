package io.kodama.core.permissions;

import java.util.Locale;

/** An action that administrators can restrict to an {@link Audience}. */
public enum TeamPermission {
  CREATE_CHANNELS,
  INVITE_MEMBERS,
  INVITE_GUESTS,
  EXPORT_ROOMS,
  ADD_WEBHOOKS,
  CONNECT_ASSISTANTS,
  USE_MODEL;

  /** Returns the key of its setting. */
  public String key() {
    return "permissions." + action().replace(' ', '-');
  }

  /** Returns the error message for a user without this permission. */
  public String denial() {
    String action = this == USE_MODEL ? "use the model" : action();
    return "You do not have permission to " + action + ". Contact an administrator.";
  }

  /** Whether guests can use it. The room policy rejects their other actions. */
  public boolean appliesToGuests() {
    return this == EXPORT_ROOMS || this == CONNECT_ASSISTANTS || this == USE_MODEL;
  }

  boolean isInvitation() {
    return this == INVITE_MEMBERS || this == INVITE_GUESTS;
  }

  private String action() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
