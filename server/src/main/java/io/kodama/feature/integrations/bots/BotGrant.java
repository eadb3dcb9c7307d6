package io.kodama.feature.integrations.bots;

/**
 * A right in the Slack-compatible API that reaches beyond the bot's own rooms. No bot has one by
 * default. The HTTP API lists these in {@code rights}, after {@code read} and {@code write}.
 */
public enum BotGrant {
  /** List and look up users and user groups, and read email addresses. */
  USERS,

  /** Discover and join public channels, and create and manage rooms. */
  ROOMS
}
