package io.kodama.feature.integrations.bots;

import java.util.Set;

/**
 * A right in the Slack-compatible API that reaches beyond the bot's own rooms. No bot has one by
 * default.
 */
public enum BotGrant {
  /** List and look up users and user groups, and read email addresses. */
  USERS,
  /** Discover and join public channels, and create and manage rooms. */
  ROOMS,
  /** List users and user groups, without email addresses. */
  LIST_USERS,
  /** List public channels and the bot's own rooms, without their messages. */
  LIST_CHANNELS,
  JOIN_CHANNELS,
  /** Start a conversation with one or several users. */
  START_DIRECT,
  /** Pin messages in the bot's public channels. */
  PIN,
  /** Post in a public channel without joining or reading it. */
  POST_PUBLIC;

  /** Whether the grants contain this one or a wider one. */
  public boolean isCoveredBy(Set<BotGrant> grants) {
    return grants.contains(this) || grants.contains(widest());
  }

  /** Returns the grant that includes this one, or else this one. */
  public BotGrant widest() {
    return switch (this) {
      case USERS, LIST_USERS -> USERS;
      case ROOMS, LIST_CHANNELS, JOIN_CHANNELS, START_DIRECT, PIN -> ROOMS;
      case POST_PUBLIC -> this;
    };
  }

  /**
   * Whether the API lists this in {@code extra_rights}. Released clients know all values of {@code
   * rights}.
   */
  boolean isExtra() {
    return this != USERS && this != ROOMS;
  }
}
