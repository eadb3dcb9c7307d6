/**
 * The ingest log: the durable queue between accepting a draft and storing it.
 *
 * <p>All drafts of a room go to one partition and keep the order in which one caller appended them.
 * A draft is durable only once its {@link io.kodama.core.ingest.Receipt} says so. Adapters: {@code
 * .memory} (durable when committed) and {@code .rabbit} (durable when a quorum of brokers has it).
 */
@NullMarked
package io.kodama.core.ingest;

import org.jspecify.annotations.NullMarked;
