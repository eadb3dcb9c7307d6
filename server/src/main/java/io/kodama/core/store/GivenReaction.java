package io.kodama.core.store;

import io.kodama.model.UserId;

/**
 * One member's reaction to a message.
 *
 * @param rev of the change that added it, or took it away
 * @param on false once it was taken away, of which the member's other devices have to hear
 */
public record GivenReaction(UserId userId, String reaction, long rev, boolean on) {}
