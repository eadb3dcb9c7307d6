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
 * What the log has in the broker. Everything is declared by whoever needs it, each time it needs
 * it: a broker that came back empty is furnished again. Stateless; blocks for as long as the broker
 * takes.
 *
 * <table>
 * <caption>Names</caption>
 * <tr><td>{@code kodama.ingest.<p>}<td>quorum queue, single active consumer: the frames of
 *     partition {@code p}
 * <tr><td>{@code kodama.dead}<td>quorum queue: what was parked, see {@link DeadLetters}
 * <tr><td>{@code kodama.ingest}<td>exchange that nobody publishes to: its alternate exchange, which
 *     does not exist, is named {@code kodama.ingest.partitions.<n>}. Arguments of queues and
 *     exchanges that RabbitMQ does not know are not compared when something is declared again; this
 *     one is, so a process that counts other partitions is found when it starts
 * </table>
 *
 * <p>The arguments of a queue must never change: RabbitMQ refuses to declare one again with others.
 *
 * <ul>
 *   <li>The delivery limit is the highest there is. RabbitMQ 4 drops a message that came back 20
 *       times unless told otherwise, and its "-1" for "no limit" means on RabbitMQ 3 to drop
 *       whatever comes back once. Beyond that, with any limit a message that is rejected goes to
 *       the head of the queue; without one, to its tail.
 *   <li>Were an operator to bound the length of a queue by a policy, publishing would be refused
 *       rather than the oldest frame be dropped.
 *   <li>Leaders are spread over the nodes.
 * </ul>
 *
 * <p>A quorum queue has its replicas on the nodes that are in the cluster when it is declared
 * first; a node that joins later gets one by {@code rabbitmq-queues grow}.
 */
public final class Topology {

  /** Where parked messages go. */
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

  /** The queue of a partition. */
  String queue(int partition) {
    return LOG + "." + partition;
  }

  /**
   * Everything that a publisher needs.
   *
   * @throws UnusableBrokerException when the log in the broker has another number of partitions
   */
  void declareLog(Line line) throws IOException {
    on(line, this::declarePartitions);
    for (int partition = 0; partition < partitions; partition++) {
      declarePartition(line, partition);
    }
  }

  /** What a reader needs. */
  void declarePartition(Line line, int partition) throws IOException {
    Map<String, Object> arguments = new TreeMap<>(QUEUE);
    arguments.put("x-single-active-consumer", true);
    on(line, channel -> declare(channel, queue(partition), arguments));
  }

  /** What a parked message needs. */
  void declareDead(Line line) throws IOException {
    on(line, channel -> declare(channel, DEAD, QUEUE));
  }

  /** Frames of all partitions that no reader was given yet. */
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

  /** A step on a channel of its own, which a refusal closes. */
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
