package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Declares the log's queues and exchange. Each user declares what it needs every time, so a broker
 * that restarts empty is set up again. Stateless; calls block until the broker responds.
 *
 * <table>
 * <caption>Names</caption> <tr><td>{@code kodama.ingest.
 *
 * <p>}<td>quorum queue, single active consumer: the frames of partition {@code p} <tr><td>{@code
 * kodama.dead}<td>quorum queue: dead letters, see {@link DeadLetters} <tr><td>{@code
 * kodama.ingest}<td>an exchange that is never published to. Its alternate exchange, which does not
 * exist, is named {@code kodama.ingest.partitions.<n>}. On redeclaration, RabbitMQ ignores unknown
 * arguments but compares this one, so a process with a different partition count fails at startup.
 * </table>
 *
 * <p>Queue arguments must never change, because RabbitMQ rejects a redeclaration with different
 * ones.
 *
 * <ul>
 *   <li>The delivery limit is the maximum. By default, RabbitMQ 4 drops a message after 20
 *       redeliveries, and its "-1" for "no limit" makes RabbitMQ 3 drop a message after one. Also,
 *       a requeued message goes to the head of the queue if there is a limit, and to the tail if
 *       there is none.
 *   <li>If an operator limits the queue length with a policy, publishes are rejected instead of
 *       dropping the oldest frame.
 *   <li>Leaders are balanced across the nodes.
 * </ul>
 *
 * <p>A quorum queue has replicas on the nodes that are in the cluster when it is first declared.
 * Use {@code rabbitmq-queues grow} to add a replica on a node that joins later.
 */
public final class Topology {

  /** The name of the dead-letter queue. */
  static final String DEAD = "kodama.dead";

  private static final String LOG = "kodama.ingest";
  private static final String PARTITIONS = LOG + ".partitions.";
  private static final Pattern CURRENT = Pattern.compile("current is '" + PARTITIONS + "(\\d+)'");

  private static final Map<String, Object> QUEUE =
      Map.of(
          "x-queue-type", "quorum",
          "x-delivery-limit", Integer.MAX_VALUE,
          "x-overflow", "reject-publish",
          "x-queue-leader-locator", "balanced");

  private final int partitions;

  Topology(int partitions) {
    this.partitions = partitions;
  }

  int partitions() {
    return partitions;
  }

  /** Returns the queue name of a partition. */
  String queue(int partition) {
    return LOG + "." + partition;
  }

  /**
   * Declares everything that a publisher needs.
   *
   * @throws UnusableBrokerException if the log in the broker has a different partition count
   */
  void declareLog(Line line) throws IOException {
    on(line, this::declarePartitions);
    for (int partition = 0; partition < partitions; partition++) {
      declarePartition(line, partition);
    }
  }

  /** Declares the queue that a reader needs. */
  void declarePartition(Line line, int partition) throws IOException {
    Map<String, Object> arguments = new TreeMap<>(QUEUE);
    arguments.put("x-single-active-consumer", true);
    on(line, channel -> declare(channel, queue(partition), arguments));
  }

  /** Declares the dead-letter queue. */
  void declareDead(Line line) throws IOException {
    on(line, channel -> declare(channel, DEAD, QUEUE));
  }

  /** Returns the number of frames in all partitions that have not been delivered to a reader. */
  long waitingFrames(Channel channel) throws IOException {
    long frames = 0;
    for (int partition = 0; partition < partitions; partition++) {
      frames += channel.queueDeclarePassive(queue(partition)).getMessageCount();
    }
    return frames;
  }

  private void declarePartitions(Channel channel) throws IOException {
    try {
      channel.exchangeDeclare(
          LOG,
          BuiltinExchangeType.DIRECT,
          true,
          false,
          true,
          Map.of("alternate-exchange", PARTITIONS + partitions));
    } catch (IOException e) {
      throw otherPartitions(e).orElseThrow(() -> e);
    }
  }

  private Optional<UnusableBrokerException> otherPartitions(IOException failure) {
    if (failure.getCause() instanceof ShutdownSignalException signal
        && signal.getReason() instanceof AMQP.Channel.Close close
        && close.getReplyCode() == AMQP.PRECONDITION_FAILED) {
      Matcher current = CURRENT.matcher(close.getReplyText());
      String made = current.find() ? "with " + current.group(1) : "otherwise";
      return Optional.of(
          new UnusableBrokerException(
              "ingest.partitions is %d here, but the log in RabbitMQ was made %s (%s)"
                  .formatted(partitions, made, close.getReplyText()),
              failure));
    }
    return Optional.empty();
  }

  private static void declare(Channel channel, String queue, Map<String, Object> arguments)
      throws IOException {
    channel.queueDeclare(queue, true, false, false, arguments);
  }

  /**
   * An operation that runs on a temporary channel, because a rejected declaration closes its
   * channel.
   */
  private interface Declaration {
    void on(Channel channel) throws IOException;
  }

  private static void on(Line line, Declaration declaration) throws IOException {
    Channel channel = line.channel();
    try {
      declaration.on(channel);
    } finally {
      channel.abort();
    }
  }
}
