package io.kodama.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Injects each kind of violation into many histories and checks that it is detected, with no false
 * positives.
 */
@Tag("system")
class CheckerTest {

  private static final int SEEDS = 60;

  /** Tests a property against many generated histories. A failure reports the seed. */
  private static void forEachSeed(LongConsumer property) {
    for (long seed = 0; seed < SEEDS; seed++) {
      try {
        property.accept(seed);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("with seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private static int lastIndex(HistoryScenario scenario, Predicate<Event> filter) {
    return IntStream.range(0, scenario.events.size())
        .filter(i -> filter.test(scenario.events.get(i)))
        .max()
        .orElseThrow();
  }

  private static Event.Received received(Event event) {
    return (Event.Received) event;
  }

  /** Sends a new message, stores it, and delivers it to all members. */
  private static MessageRow send(HistoryScenario scenario, int room, int user) {
    long n = scenario.nextMessage();
    scenario.events.add(
        new Event.Send(scenario.tick(), scenario.connOf(user), user, room, n, (int) n * 7));
    MessageRow row = scenario.store(room, user, n);
    scenario.events.add(new Event.Ack(scenario.tick(), scenario.connOf(user), n));
    scenario.deliverAll();
    return row;
  }

  @Test
  void shouldAcceptCleanHistory() {
    forEachSeed(
        seed -> {
          List<Verdict> verdicts = HistoryScenario.of(seed).verdicts();

          assertThat(verdicts).allMatch(Verdict::passed).hasSize(22);
          assertThat(verdicts).allMatch(verdict -> verdict.checked() > 0);
        });
  }

  // --- durability

  @Test
  void shouldDetectAckedMessageMissingFromHistory() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          long n = scenario.nextMessage();
          scenario.events.add(
              new Event.Send(scenario.tick(), scenario.connOf(0), 0, HistoryScenario.PAIR, n, 1));
          scenario.events.add(new Event.Ack(scenario.tick(), scenario.connOf(0), n));

          assertThat(scenario.violatedGuarantees()).containsExactly("Durability");
        });
  }

  @Test
  void shouldDetectMessageStoredWithDifferentContent() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          int at = lastIndex(scenario, event -> event instanceof Event.Send);
          Event.Send send = (Event.Send) scenario.events.get(at);
          scenario.events.set(
              at,
              new Event.Send(
                  send.at(), send.conn(), send.user(), send.room(), send.n(), send.sum() + 1));
          scenario.events.removeIf(
              event ->
                  event instanceof Event.Send other
                      && other.n() == send.n()
                      && other.at() < send.at());

          assertThat(scenario.violatedGuarantees()).containsExactly("Durability");
        });
  }

  // --- exactly once

  @Test
  void shouldDetectDuplicateMessageInHistory() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          MessageRow first = scenario.rows(HistoryScenario.PAIR).getFirst();
          scenario.store(HistoryScenario.PAIR, first.user(), first.n());
          scenario.deliverAll();

          assertThat(scenario.violatedGuarantees()).containsExactly("Exactly once");
        });
  }

  @Test
  void shouldDetectMessageThatWasNeverSent() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          scenario.store(HistoryScenario.ALL, -1, Event.FOREIGN);
          scenario.deliverAll();

          assertThat(scenario.violatedGuarantees()).containsExactly("Exactly once");
        });
  }

  @Test
  void shouldDetectDuplicateMessageId() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          List<MessageRow> rows = scenario.rows(HistoryScenario.ALL);
          MessageRow old = rows.getLast();
          scenario.replace(
              HistoryScenario.ALL,
              old,
              new MessageRow(old.seq(), old.user(), old.n(), rows.getFirst().id(), old.sum()));

          assertThat(scenario.violatedGuarantees()).containsExactly("Exactly once");
        });
  }

  // --- total order

  @Test
  void shouldDetectSequenceGap() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          List<MessageRow> rows = scenario.rows(HistoryScenario.BY_HTTP);
          MessageRow last = rows.removeLast();
          rows.add(new MessageRow(last.seq() + 1, last.user(), last.n(), last.id(), last.sum()));

          assertThat(scenario.violatedGuarantees()).containsExactly("Total order");
        });
  }

  @Test
  void shouldDetectDifferentMessagesAtSameSeq() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          int at = lastIndex(scenario, event -> event instanceof Event.Received);
          Event.Received seen = received(scenario.events.get(at));
          MessageRow row = seen.row();
          MessageRow other =
              new MessageRow(row.seq(), row.user(), row.n(), row.id() + 1, row.sum());
          scenario.events.set(at, new Event.Received(seen.at(), seen.conn(), seen.room(), other));

          assertThat(scenario.violatedGuarantees()).containsExactly("Total order");
        });
  }

  // --- delivery order

  @Test
  void shouldDetectDuplicateDelivery() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          int at = lastIndex(scenario, event -> event instanceof Event.Received);
          scenario.events.add(at + 1, scenario.events.get(at));

          assertThat(scenario.violatedGuarantees()).containsExactly("Delivery order");
        });
  }

  @Test
  void shouldDetectOutOfOrderDelivery() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          send(scenario, HistoryScenario.PAIR, 0);
          Event.Received first =
              received(
                  scenario.events.get(
                      lastIndex(scenario, event -> event instanceof Event.Received)));
          send(scenario, HistoryScenario.PAIR, 4);
          scenario.events.add(
              new Event.Received(scenario.tick(), first.conn(), first.room(), first.row()));

          assertThat(scenario.violatedGuarantees()).containsExactly("Delivery order");
        });
  }

  // --- no gaps in the live stream

  @Test
  void shouldDetectLiveStreamGapFilledByPage() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          send(scenario, HistoryScenario.PAIR, 0);
          int at = lastIndex(scenario, event -> event instanceof Event.Received);
          Event.Received left = received(scenario.events.remove(at));
          send(scenario, HistoryScenario.PAIR, 4);
          long asked = scenario.tick();
          long after = left.row().seq() - 1;
          int user = 4;
          scenario.events.add(
              new Event.PageRequested(asked, left.conn(), user, HistoryScenario.PAIR, after));
          scenario.events.add(
              new Event.Page(
                  scenario.tick(),
                  left.conn(),
                  user,
                  HistoryScenario.PAIR,
                  asked,
                  after,
                  List.of(left.row()),
                  true));

          assertThat(scenario.violatedGuarantees()).containsExactly("No gaps in live delivery");
        });
  }

  @Test
  void shouldAllowGapWhenSlowReceiverWasTemporarilyRemoved() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          MessageRow late = send(scenario, HistoryScenario.WITH_GUEST, 0);
          int conn = scenario.connOf(HistoryScenario.GUEST);
          scenario.events.removeIf(
              event ->
                  event instanceof Event.Received delivery
                      && delivery.conn() == conn
                      && delivery.row().equals(late));
          scenario.removeGuest();
          send(scenario, HistoryScenario.WITH_GUEST, 0);
          send(scenario, HistoryScenario.WITH_GUEST, 1);
          scenario.addGuest();
          scenario.events.add(
              new Event.Received(scenario.tick(), conn, HistoryScenario.WITH_GUEST, late));
          scenario.events.add(
              new Event.RoomChangeReceived(
                  scenario.tick(), conn, HistoryScenario.WITH_GUEST, "removed"));
          scenario.events.add(
              new Event.RoomChangeReceived(
                  scenario.tick(), conn, HistoryScenario.WITH_GUEST, "added"));
          send(scenario, HistoryScenario.WITH_GUEST, 0);

          assertThat(scenario.violatedGuarantees()).isEmpty();
        });
  }

  // --- no skipped cursor

  @Test
  void shouldDetectGapInPage() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          send(scenario, HistoryScenario.PAIR, 0);
          List<MessageRow> rows = new ArrayList<>(scenario.rows(HistoryScenario.PAIR));
          rows.remove(rows.size() - 2);
          scenario.events.add(
              new Event.Page(
                  scenario.tick(),
                  Event.HTTP,
                  0,
                  HistoryScenario.PAIR,
                  scenario.tick(),
                  0,
                  rows,
                  false));

          assertThat(scenario.violatedGuarantees()).containsExactly("No skipped cursor");
        });
  }

  // --- sender order

  @Test
  void shouldDetectReorderedMessagesOfOneSender() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          long first = scenario.nextMessage();
          long second = scenario.nextMessage();
          int conn = scenario.connOf(1);
          for (long n : List.of(first, second)) {
            scenario.events.add(
                new Event.Send(scenario.tick(), conn, 1, HistoryScenario.ALL, n, (int) n * 7));
          }
          for (long n : List.of(second, first)) {
            scenario.store(HistoryScenario.ALL, 1, n);
            scenario.events.add(new Event.Ack(scenario.tick(), conn, n));
          }
          scenario.deliverAll();

          assertThat(scenario.violatedGuarantees()).containsExactly("Sender order");
        });
  }

  @Test
  void shouldAllowReorderingAfterRejection() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          long first = scenario.nextMessage();
          long second = scenario.nextMessage();
          int conn = scenario.connOf(1);
          for (long n : List.of(first, second)) {
            scenario.events.add(
                new Event.Send(scenario.tick(), conn, 1, HistoryScenario.ALL, n, (int) n * 7));
          }
          scenario.events.add(new Event.SendRejected(scenario.tick(), conn, first, "busy"));
          scenario.events.add(
              new Event.Send(
                  scenario.tick(), conn, 1, HistoryScenario.ALL, first, (int) first * 7));
          for (long n : List.of(second, first)) {
            scenario.store(HistoryScenario.ALL, 1, n);
            scenario.events.add(new Event.Ack(scenario.tick(), conn, n));
          }
          scenario.deliverAll();

          assertThat(scenario.violatedGuarantees()).isEmpty();
        });
  }

  // --- members only

  private static HistoryScenario withGuestRemoved(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.removeGuest();
    return scenario;
  }

  private static void deliverToGuest(HistoryScenario scenario, MessageRow row) {
    scenario.events.add(
        new Event.Received(
            scenario.tick(),
            scenario.connOf(HistoryScenario.GUEST),
            HistoryScenario.WITH_GUEST,
            row));
  }

  @Test
  void shouldDetectLiveDeliveryToRemovedMember() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = withGuestRemoved(seed);
          scenario.pause(3);
          deliverToGuest(scenario, send(scenario, HistoryScenario.WITH_GUEST, 0));

          assertThat(scenario.violatedGuarantees()).containsExactly("Members only");
        });
  }

  @Test
  void shouldAllowLiveDeliveryWithinGracePeriod() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = withGuestRemoved(seed);
          scenario.pause(1);
          MessageRow row = send(scenario, HistoryScenario.WITH_GUEST, 0);
          scenario.pause(30);
          deliverToGuest(scenario, row);

          assertThat(scenario.violatedGuarantees()).isEmpty();
        });
  }

  @Test
  void shouldDetectReadMarkerSentToRemovedMember() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = withGuestRemoved(seed);
          scenario.pause(3);
          MessageRow row = send(scenario, HistoryScenario.WITH_GUEST, 0);
          scenario.events.add(
              new Event.Signal(
                  scenario.tick(),
                  scenario.connOf(HistoryScenario.GUEST),
                  HistoryScenario.WITH_GUEST,
                  "read",
                  row.seq()));

          assertThat(scenario.violatedGuarantees()).containsExactly("Members only");
        });
  }

  @Test
  void shouldDetectTypingIndicatorSentToNonMember() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          scenario.events.add(
              new Event.Signal(
                  scenario.tick(),
                  scenario.connOf(HistoryScenario.SINGLE_ROOM_USER),
                  HistoryScenario.PAIR,
                  "typing",
                  0));

          assertThat(scenario.violatedGuarantees()).containsExactly("Members only");
        });
  }

  @Test
  void shouldDetectPageReturnedToRemovedMember() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = withGuestRemoved(seed);
          long asked = scenario.tick();
          List<MessageRow> rows = List.copyOf(scenario.rows(HistoryScenario.WITH_GUEST));
          scenario.events.add(
              new Event.Page(
                  scenario.tick(),
                  Event.HTTP,
                  HistoryScenario.GUEST,
                  HistoryScenario.WITH_GUEST,
                  asked,
                  0,
                  rows,
                  false));

          assertThat(scenario.violatedGuarantees()).containsExactly("Members only");
        });
  }

  @Test
  void shouldDetectMessageFromRemovedMember() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = withGuestRemoved(seed);
          send(scenario, HistoryScenario.WITH_GUEST, HistoryScenario.GUEST);

          assertThat(scenario.violatedGuarantees()).containsExactly("Members only");
        });
  }

  // --- complete delivery

  @Test
  void shouldDetectConnectedDeviceMissingMessage() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          send(scenario, HistoryScenario.PAIR, 0);
          scenario.events.remove(lastIndex(scenario, event -> event instanceof Event.Received));

          assertThat(scenario.violatedGuarantees()).containsExactly("Complete delivery");
        });
  }

  @Test
  void shouldIgnoreDisconnectedDevice() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          send(scenario, HistoryScenario.PAIR, 0);
          int at = lastIndex(scenario, event -> event instanceof Event.Received);
          int conn = received(scenario.events.remove(at)).conn();
          scenario.events.add(new Event.Closed(scenario.tick(), conn, 1006, "cut"));

          assertThat(scenario.violatedGuarantees()).isEmpty();
        });
  }

  // --- every request gets a response

  @Test
  void shouldDetectUnansweredSend() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          scenario.events.add(
              new Event.Send(
                  scenario.tick(),
                  scenario.connOf(0),
                  0,
                  HistoryScenario.PAIR,
                  scenario.nextMessage(),
                  1));

          assertThat(scenario.violatedGuarantees()).containsExactly("Every request answered");
        });
  }

  @Test
  void shouldDetectUnansweredPageRequest() {
    forEachSeed(
        seed -> {
          HistoryScenario scenario = HistoryScenario.of(seed);
          scenario.events.add(
              new Event.PageRequested(
                  scenario.tick(), scenario.connOf(0), 0, HistoryScenario.PAIR, 0));

          assertThat(scenario.violatedGuarantees()).containsExactly("Every request answered");
        });
  }
}
