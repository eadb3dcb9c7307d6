package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.core.ingest.IngestBatch.Refused;
import io.kodama.model.Draft;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Traces;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parks what cannot become a message in the queue {@code kodama.dead}, for an operator to see and
 * to put back. Any thread; blocks until the broker has confirmed it, at most some ten seconds.
 * Rare, so each call uses a channel of its own, on a connection that is opened with the first: one
 * that publishes may be stopped by the broker, and the one that reads must not be.
 *
 * <p>A message's body is a frame: one draft, or the frame that cannot be read, as it was. Its
 * headers:
 *
 * <table>
 * <caption>Headers</caption>
 * <tr><td>{@code reason}<td>{@code UNSTORABLE} or {@code UNREADABLE}
 * <tr><td>{@code detail}<td>what the database said, or what is wrong with the frame; at most 1,000
 *     characters
 * <tr><td>{@code queue}<td>where it came from, and may be put back to
 * <tr><td>{@code room_id}, {@code user_id}, {@code client_id}<td>of a draft
 * </table>
 *
 * <p>What is parked is parked at least once: a reader that dies between parking and acknowledging
 * leaves it to the next to park it again.
 */
public final class DeadLetters implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);
  private static final int MAX_DETAIL = 1000;
  private static final long CONFIRM_TIMEOUT_MILLIS = 5000;

  private final Link link;
  private final Topology topology;
  private final InstantSource clock;
  private final Metrics metrics;

  DeadLetters(Link link, Topology topology, InstantSource clock, Metrics metrics) {
    this.link = link;
    this.topology = topology;
    this.clock = clock;
    this.metrics = metrics;
  }

  /**
   * Parks a refused draft.
   *
   * @throws IOException when it is not known to be parked
   */
  void park(Refused refused, int partition) throws IOException, InterruptedException {
    Draft draft = refused.draft();
    Map<String, Object> headers = headers(refused.reason().name(), refused.detail(), partition);
    headers.put("room_id", draft.roomId().toString());
    headers.put("user_id", draft.userId().toString());
    headers.put("client_id", draft.clientId().toString());
    publish(headers, FrameCodec.frame(List.of(FrameCodec.encode(draft))));
    LOG.atError()
        .addKeyValue("roomId", draft.roomId())
        .addKeyValue("userId", draft.userId())
        .addKeyValue("clientId", draft.clientId())
        .addKeyValue("traceId", Traces.id(draft.clientId()))
        .log(
            "the database refuses a draft, which is now in {}: {}",
            Topology.DEAD,
            refused.detail());
  }

  /**
   * Parks a frame that cannot be read.
   *
   * @throws IOException when it is not known to be parked
   */
  void park(byte[] frame, String detail, int partition) throws IOException, InterruptedException {
    publish(headers("UNREADABLE", detail, partition), frame);
    LOG.error(
        "a frame of {} bytes in {} cannot be read and is now in {}: {}",
        frame.length,
        topology.queue(partition),
        Topology.DEAD,
        detail);
  }

  @Override
  public void close() {
    link.close();
  }

  private Map<String, Object> headers(String reason, String detail, int partition) {
    Map<String, Object> headers = new TreeMap<>();
    headers.put("reason", reason);
    headers.put("detail", detail.substring(0, Math.min(MAX_DETAIL, detail.length())));
    headers.put("queue", topology.queue(partition));
    return headers;
  }

  private void publish(Map<String, Object> headers, byte[] body)
      throws IOException, InterruptedException {
    Line line = link.open();
    try {
      topology.declareDead(line);
      Channel channel = line.channel();
      try {
        publish(channel, headers, body);
      } finally {
        channel.abort();
      }
    } catch (TimeoutException e) {
      line.cut();
      throw new IOException("no confirm for a dead letter", e);
    } catch (ShutdownSignalException e) {
      throw new IOException("the connection broke under a dead letter", e);
    }
    metrics.parked();
  }

  private void publish(Channel channel, Map<String, Object> headers, byte[] body)
      throws IOException, InterruptedException, TimeoutException {
    AtomicBoolean returned = new AtomicBoolean();
    channel.addReturnListener(_ -> returned.set(true));
    channel.confirmSelect();
    AMQP.BasicProperties properties =
        new AMQP.BasicProperties.Builder()
            .deliveryMode(2)
            .timestamp(Date.from(clock.instant()))
            .headers(headers)
            .build();
    channel.basicPublish("", Topology.DEAD, true, properties, body);
    if (!channel.waitForConfirms(CONFIRM_TIMEOUT_MILLIS) || returned.get()) {
      throw new IOException("RabbitMQ did not take a dead letter");
    }
  }
}
