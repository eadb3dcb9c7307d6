/**
 * Reactions to messages. {@code core.store.postgres.ReactionBatch} stores them under the room lock.
 */
@NullMarked
package io.kodama.feature.reactions;

import org.jspecify.annotations.NullMarked;
