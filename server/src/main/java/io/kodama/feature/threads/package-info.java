/**
 * Followed threads and their read positions. {@code core.store.postgres.MessageDetailBatch} stores
 * replies under the room lock.
 */
@NullMarked
package io.kodama.feature.threads;

import org.jspecify.annotations.NullMarked;
