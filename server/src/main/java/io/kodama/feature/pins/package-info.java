/** Pinned messages. {@code core.store.postgres.ChangeBatch} stores them under the room lock. */
@NullMarked
package io.kodama.feature.pins;

import org.jspecify.annotations.NullMarked;
