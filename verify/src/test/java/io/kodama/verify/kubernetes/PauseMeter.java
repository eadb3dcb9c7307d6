package io.kodama.verify.kubernetes;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageRow;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Measures the longest waits of the clients from the event log. Thread-safe. */
final class PauseMeter implements Consumer<Event> {

  /**
   * @param ack from the first attempt to send a message until its ack
   * @param delivery from that attempt until a member's device has the message, live or by sync
   * @param offline from the loss of a connection until the device's next welcome
   */
  record Pauses(Duration ack, Duration delivery, Duration offline) {}

  private record Device(int user, String name) {}

  private record Membership(int user, int room) {}

  private final Map<Integer, Device> devices = new HashMap<>();
  private final Map<Long, Long> sentAt = new HashMap<>();
  private final Set<Long> acked = new HashSet<>();
  private final Map<Device, BitSet> delivered = new HashMap<>();
  private final Map<Device, Long> offlineSince = new HashMap<>();

  /** A removed member receives messages only after being added again, which is not a pause. */
  private final Set<Membership> interrupted = new HashSet<>();

  private long ack;
  private long delivery;
  private long offline;

  @Override
  public synchronized void accept(Event event) {
    switch (event) {
      case Event.Connect connect ->
          devices.put(connect.conn(), new Device(connect.user(), connect.device()));
      case Event.Closed closed -> offlineSince.putIfAbsent(devices.get(closed.conn()), closed.at());
      case Event.Welcome welcome -> {
        Long since = offlineSince.remove(devices.get(welcome.conn()));
        offline = Math.max(offline, since == null ? 0 : welcome.at() - since);
      }
      case Event.MembershipRequest change ->
          interrupted.add(new Membership(change.user(), change.room()));
      case Event.Send send -> sentAt.putIfAbsent(send.n(), send.at());
      case Event.Ack response -> {
        if (acked.add(response.n())) {
          ack = Math.max(ack, response.at() - sentAt.getOrDefault(response.n(), response.at()));
        }
      }
      case Event.Received live -> onDelivery(live.at(), live.conn(), live.room(), live.row());
      case Event.Page page ->
          page.rows().forEach(row -> onDelivery(page.at(), page.conn(), page.room(), row));
      default -> {}
    }
  }

  private void onDelivery(long at, int connection, int room, MessageRow row) {
    Device device = devices.get(connection);
    Long sent = sentAt.get(row.n());
    if (device == null
        || sent == null
        || interrupted.contains(new Membership(device.user(), room))) {
      return;
    }
    BitSet messages = delivered.computeIfAbsent(device, _ -> new BitSet());
    int message = Math.toIntExact(row.n());
    if (!messages.get(message)) {
      messages.set(message);
      delivery = Math.max(delivery, at - sent);
    }
  }

  /** Returns the longest pauses that have ended since the previous call. */
  synchronized Pauses takeLongest() {
    Pauses longest = new Pauses(micros(ack), micros(delivery), micros(offline));
    ack = 0;
    delivery = 0;
    offline = 0;
    return longest;
  }

  private static Duration micros(long value) {
    return Duration.of(value, ChronoUnit.MICROS);
  }
}
