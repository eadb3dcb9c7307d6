/**
 * The list of a user's mentions. {@code core.store.postgres.MentionResolver} finds their recipients
 * under the room lock.
 */
@NullMarked
package io.kodama.feature.mentions;

import org.jspecify.annotations.NullMarked;
