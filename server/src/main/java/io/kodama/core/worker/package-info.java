/**
 * Reads drafts from the ingest log, commits them in order, notifies the gateways and only then
 * settles them in the log. Workers are stateless: another worker repeats any unsettled work, and
 * the store drops the duplicates.
 *
 * <p>One platform thread per partition runs {@link io.kodama.core.worker.PartitionConsumer} as
 * sequential, blocking code. {@link io.kodama.core.worker.GroupCommit} combines the ready batches
 * of several partitions into one transaction, and {@link io.kodama.core.worker.Worker} assigns the
 * partitions.
 */
@NullMarked
package io.kodama.core.worker;

import org.jspecify.annotations.NullMarked;
