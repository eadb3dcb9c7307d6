package io.kodama.core.store;

import io.kodama.model.UserId;

/**
 * One member's reaction to a message.
 *
 * @param rev the revision of the change that added or removed it
 * @param on false after removal; the record remains so that the member's other devices are notified
 */
public record MemberReaction(UserId userId, String reaction, long rev, boolean on) {}
