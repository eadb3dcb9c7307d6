package io.kodama.verify.drill;

/**
 * A message as a user received it, which is always after it was stored.
 *
 * @param at the time of receipt, from {@link System#nanoTime}
 */
record ReceivedDrillMessage(String roomId, long seq, String clientId, long at) {}
