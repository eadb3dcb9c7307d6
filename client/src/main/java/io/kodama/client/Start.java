package io.kodama.client;

/** Where the listener starts in a room that has no stored cursor. */
public enum Start {
  /**
   * Start with the next message. Fetch older ones on demand with {@link KodamaClient#history}.
   * Suitable for interactive clients.
   */
  LATEST,
  /**
   * Start with the room's first message. Suitable for bots and archives that need every message.
   */
  FIRST
}
