/**
 * Votes in polls, and confirmations of messages. {@code
 * core.store.postgres.VoteAndConfirmationBatch} stores them under the room lock.
 */
@NullMarked
package io.kodama.feature.polls;

import org.jspecify.annotations.NullMarked;
