/**
 * Adapter: the ingest log on RabbitMQ 3.10 and later. A draft is durable when a quorum of brokers
 * has confirmed the frame it travels in.
 *
 * <h2>The path of a draft</h2>
 *
 * <ol>
 *   <li>{@link io.kodama.ingest.rabbit.RabbitIngestLog#append} encodes it on the caller's thread
 *       and puts it into the {@link io.kodama.ingest.rabbit.ConfirmWindow} of its partition, or
 *       answers busy when that is full.
 *   <li>The one thread of {@link io.kodama.ingest.rabbit.Publisher} sends all drafts that wait in a
 *       window as one message, a <em>frame</em> ({@link io.kodama.ingest.rabbit.FrameCodec}), as
 *       soon as the window's frame before it is confirmed, in rounds of all partitions ({@link
 *       io.kodama.ingest.rabbit.PublishingSession}).
 *   <li>The confirm completes the receipts, on the I/O thread of the publishing connection.
 *   <li>A {@link io.kodama.ingest.rabbit.RabbitPartitionReader} takes whole frames and acknowledges
 *       them, many at once, soon after their drafts are settled. What the store refuses, and what
 *       cannot be read, is first parked by {@link io.kodama.ingest.rabbit.DeadLetters}.
 * </ol>
 *
 * <h2>What is in the broker</h2>
 *
 * <p>{@link io.kodama.ingest.rabbit.Topology} owns the names: a quorum queue with a single active
 * consumer for each partition, a quorum queue for dead letters, and an exchange that nothing is
 * published to, whose arguments record the number of partitions.
 *
 * <h2>Order</h2>
 *
 * <p>What a window has taken reaches the log in the order taken, whatever its receipt says and
 * however often the connection breaks: at most one frame of a partition is unconfirmed at any time,
 * it is published again until it is confirmed, and nothing overtakes it. A draft whose receipt was
 * busy because no confirm came in time stays in the window for that reason. A frame may be in the
 * log more than once; its drafts are first read in the right order, and the store drops the later
 * copies. Two things lose drafts, all of them answered busy or not at all: a window that is full
 * refuses a draft at the door, and a process that ends forgets what was not confirmed. The sender
 * repeats those; a later draft of the same sender that found room in the meantime comes first.
 *
 * <p>Readers keep the order because they give unsettled frames back by closing their channel, which
 * puts all of them back at the head of the queue in one step. (To cancel the consumer would make
 * the next one active while frames are still out.) This needs every worker to have the same {@code
 * worker.prefetch-frames}: RabbitMQ puts frames that come back behind others that came back and are
 * still waiting, so a worker that takes fewer of them at once than another gave back, and then
 * dies, would bring them into disorder.
 */
@NullMarked
package io.kodama.core.ingest.rabbit;

import org.jspecify.annotations.NullMarked;
