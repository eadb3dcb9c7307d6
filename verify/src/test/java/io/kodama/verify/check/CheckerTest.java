package io.kodama.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.Row;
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

  private static final int TRIES = 60;

  /** Tests a property against many generated histories. A failure reports the seed. */
  private static void each(LongConsumer property) {
    for (long seed = 0; seed < TRIES; seed++) {
      try {
        property.accept(seed);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("with seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private static int lastIndex(Story story, Predicate<Event> wanted) {
    return IntStream.range(0, story.events.size())
        .filter(i -> wanted.test(story.events.get(i)))
        .max()
        .orElseThrow();
  }

  private static Event.Received received(Event event) {
    return (Event.Received) event;
  }

  /** Sends a new message, stores it, and delivers it to all members. */
  private static Row say(Story story, int room, int user) {
    long n = story.nextMessage();
    story.events.add(new Event.Send(story.tick(), story.connOf(user), user, room, n, (int) n * 7));
    Row row = story.store(room, user, n);
    story.events.add(new Event.Ack(story.tick(), story.connOf(user), n));
    story.deliverAll();
    return row;
  }

  @Test
  void shouldFindNothingWrongWithACleanHistory() {
    each(
        seed -> {
          List<Verdict> verdicts = Story.of(seed).verdicts();

          assertThat(verdicts).allMatch(Verdict::held).hasSize(20);
          assertThat(verdicts).allMatch(verdict -> verdict.checked() > 0);
        });
  }

  // --- durability

  @Test
  void shouldFindAnAckedMessageThatIsNotInTheHistory() {
    each(
        seed -> {
          Story story = Story.of(seed);
          long n = story.nextMessage();
          story.events.add(new Event.Send(story.tick(), story.connOf(0), 0, Story.PAIR, n, 1));
          story.events.add(new Event.Ack(story.tick(), story.connOf(0), n));

          assertThat(story.broken()).containsExactly("Acked is kept");
        });
  }

  @Test
  void shouldFindAMessageThatWasStoredOtherwiseThanItWasSent() {
    each(
        seed -> {
          Story story = Story.of(seed);
          int at = lastIndex(story, event -> event instanceof Event.Send);
          Event.Send send = (Event.Send) story.events.get(at);
          story.events.set(
              at,
              new Event.Send(
                  send.at(), send.conn(), send.user(), send.room(), send.n(), send.sum() + 1));
          story.events.removeIf(
              event ->
                  event instanceof Event.Send other
                      && other.n() == send.n()
                      && other.at() < send.at());

          assertThat(story.broken()).containsExactly("Acked is kept");
        });
  }

  // --- exactly once

  @Test
  void shouldFindAMessageThatIsInTheHistoryTwice() {
    each(
        seed -> {
          Story story = Story.of(seed);
          Row first = story.rows(Story.PAIR).getFirst();
          story.store(Story.PAIR, first.user(), first.n());
          story.deliverAll();

          assertThat(story.broken()).containsExactly("Once");
        });
  }

  @Test
  void shouldFindAMessageThatNobodySent() {
    each(
        seed -> {
          Story story = Story.of(seed);
          story.store(Story.ALL, -1, Event.FOREIGN);
          story.deliverAll();

          assertThat(story.broken()).containsExactly("Once");
        });
  }

  @Test
  void shouldFindTwoMessagesWithOneId() {
    each(
        seed -> {
          Story story = Story.of(seed);
          List<Row> rows = story.rows(Story.ALL);
          Row old = rows.getLast();
          story.replace(
              Story.ALL,
              old,
              new Row(old.seq(), old.user(), old.n(), rows.getFirst().id(), old.sum()));

          assertThat(story.broken()).containsExactly("Once");
        });
  }

  // --- total order

  @Test
  void shouldFindAPlaceThatIsEmpty() {
    each(
        seed -> {
          Story story = Story.of(seed);
          List<Row> rows = story.rows(Story.BY_HTTP);
          Row last = rows.removeLast();
          rows.add(new Row(last.seq() + 1, last.user(), last.n(), last.id(), last.sum()));

          assertThat(story.broken()).containsExactly("One order");
        });
  }

  @Test
  void shouldFindSomebodyWhoSawAnotherMessageAtThatPlace() {
    each(
        seed -> {
          Story story = Story.of(seed);
          int at = lastIndex(story, event -> event instanceof Event.Received);
          Event.Received seen = received(story.events.get(at));
          Row row = seen.row();
          Row other = new Row(row.seq(), row.user(), row.n(), row.id() + 1, row.sum());
          story.events.set(at, new Event.Received(seen.at(), seen.conn(), seen.room(), other));

          assertThat(story.broken()).containsExactly("One order");
        });
  }

  // --- delivery order

  @Test
  void shouldFindAMessageThatCameAgain() {
    each(
        seed -> {
          Story story = Story.of(seed);
          int at = lastIndex(story, event -> event instanceof Event.Received);
          story.events.add(at + 1, story.events.get(at));

          assertThat(story.broken()).containsExactly("Delivery order");
        });
  }

  @Test
  void shouldFindAnOlderMessageThatCameAfterANewerOne() {
    each(
        seed -> {
          Story story = Story.of(seed);
          say(story, Story.PAIR, 0);
          Event.Received first =
              received(
                  story.events.get(lastIndex(story, event -> event instanceof Event.Received)));
          say(story, Story.PAIR, 4);
          story.events.add(
              new Event.Received(story.tick(), first.conn(), first.room(), first.row()));

          assertThat(story.broken()).containsExactly("Delivery order");
        });
  }

  // --- no gaps in the live stream

  @Test
  void shouldFindAHoleInTheLiveStreamThatAPageFilled() {
    each(
        seed -> {
          Story story = Story.of(seed);
          say(story, Story.PAIR, 0);
          int at = lastIndex(story, event -> event instanceof Event.Received);
          Event.Received left = received(story.events.remove(at));
          say(story, Story.PAIR, 4);
          long asked = story.tick();
          long after = left.row().seq() - 1;
          int user = 4;
          story.events.add(new Event.Asked(asked, left.conn(), user, Story.PAIR, after));
          story.events.add(
              new Event.Page(
                  story.tick(),
                  left.conn(),
                  user,
                  Story.PAIR,
                  asked,
                  after,
                  List.of(left.row()),
                  true));

          assertThat(story.broken()).containsExactly("No hole in the live stream");
        });
  }

  @Test
  void shouldNotCallItAHoleWhereWhoHearsLateWasAwayMeanwhile() {
    each(
        seed -> {
          Story story = Story.of(seed);
          Row late = say(story, Story.WITH_GUEST, 0);
          int conn = story.connOf(Story.GUEST);
          story.events.removeIf(
              event ->
                  event instanceof Event.Received heard
                      && heard.conn() == conn
                      && heard.row().equals(late));
          story.remove();
          say(story, Story.WITH_GUEST, 0);
          say(story, Story.WITH_GUEST, 1);
          story.add();
          story.events.add(new Event.Received(story.tick(), conn, Story.WITH_GUEST, late));
          story.events.add(new Event.Told(story.tick(), conn, Story.WITH_GUEST, "removed"));
          story.events.add(new Event.Told(story.tick(), conn, Story.WITH_GUEST, "added"));
          say(story, Story.WITH_GUEST, 0);

          assertThat(story.broken()).isEmpty();
        });
  }

  // --- no skipped cursor

  @Test
  void shouldFindAPageWithAHole() {
    each(
        seed -> {
          Story story = Story.of(seed);
          say(story, Story.PAIR, 0);
          List<Row> rows = new ArrayList<>(story.rows(Story.PAIR));
          rows.remove(rows.size() - 2);
          story.events.add(
              new Event.Page(
                  story.tick(), Event.HTTP, 0, Story.PAIR, story.tick(), 0, rows, false));

          assertThat(story.broken()).containsExactly("No skipped cursor");
        });
  }

  // --- sender order

  @Test
  void shouldFindMessagesThatPassedEachOther() {
    each(
        seed -> {
          Story story = Story.of(seed);
          long first = story.nextMessage();
          long second = story.nextMessage();
          int conn = story.connOf(1);
          for (long n : List.of(first, second)) {
            story.events.add(new Event.Send(story.tick(), conn, 1, Story.ALL, n, (int) n * 7));
          }
          for (long n : List.of(second, first)) {
            story.store(Story.ALL, 1, n);
            story.events.add(new Event.Ack(story.tick(), conn, n));
          }
          story.deliverAll();

          assertThat(story.broken()).containsExactly("Sender order");
        });
  }

  @Test
  void shouldLetAMessageThatWasRefusedStandLater() {
    each(
        seed -> {
          Story story = Story.of(seed);
          long first = story.nextMessage();
          long second = story.nextMessage();
          int conn = story.connOf(1);
          for (long n : List.of(first, second)) {
            story.events.add(new Event.Send(story.tick(), conn, 1, Story.ALL, n, (int) n * 7));
          }
          story.events.add(new Event.Refused(story.tick(), conn, first, "busy"));
          story.events.add(
              new Event.Send(story.tick(), conn, 1, Story.ALL, first, (int) first * 7));
          for (long n : List.of(second, first)) {
            story.store(Story.ALL, 1, n);
            story.events.add(new Event.Ack(story.tick(), conn, n));
          }
          story.deliverAll();

          assertThat(story.broken()).isEmpty();
        });
  }

  // --- members only

  private static Story withoutTheGuest(long seed) {
    Story story = Story.of(seed);
    story.remove();
    return story;
  }

  private static void guestHears(Story story, Row row) {
    story.events.add(
        new Event.Received(story.tick(), story.connOf(Story.GUEST), Story.WITH_GUEST, row));
  }

  @Test
  void shouldFindLiveDeliveryToWhoWasRemoved() {
    each(
        seed -> {
          Story story = withoutTheGuest(seed);
          story.pause(3);
          guestHears(story, say(story, Story.WITH_GUEST, 0));

          assertThat(story.broken()).containsExactly("Members only");
        });
  }

  @Test
  void shouldBearLiveDeliveryWithinItsBound() {
    each(
        seed -> {
          Story story = withoutTheGuest(seed);
          story.pause(1);
          Row row = say(story, Story.WITH_GUEST, 0);
          story.pause(30);
          guestHears(story, row);

          assertThat(story.broken()).isEmpty();
        });
  }

  @Test
  void shouldFindAReadMarkerShownToWhoWasRemoved() {
    each(
        seed -> {
          Story story = withoutTheGuest(seed);
          story.pause(3);
          Row row = say(story, Story.WITH_GUEST, 0);
          story.events.add(
              new Event.Signal(
                  story.tick(), story.connOf(Story.GUEST), Story.WITH_GUEST, "read", row.seq()));

          assertThat(story.broken()).containsExactly("Members only");
        });
  }

  @Test
  void shouldFindTypingShownToAStranger() {
    each(
        seed -> {
          Story story = Story.of(seed);
          story.events.add(
              new Event.Signal(story.tick(), story.connOf(Story.LONER), Story.PAIR, "typing", 0));

          assertThat(story.broken()).containsExactly("Members only");
        });
  }

  @Test
  void shouldFindAPageGivenToWhoWasRemoved() {
    each(
        seed -> {
          Story story = withoutTheGuest(seed);
          long asked = story.tick();
          List<Row> rows = List.copyOf(story.rows(Story.WITH_GUEST));
          story.events.add(
              new Event.Page(
                  story.tick(), Event.HTTP, Story.GUEST, Story.WITH_GUEST, asked, 0, rows, false));

          assertThat(story.broken()).containsExactly("Members only");
        });
  }

  @Test
  void shouldFindAMessageWrittenByWhoWasRemoved() {
    each(
        seed -> {
          Story story = withoutTheGuest(seed);
          say(story, Story.WITH_GUEST, Story.GUEST);

          assertThat(story.broken()).containsExactly("Members only");
        });
  }

  // --- complete delivery

  @Test
  void shouldFindAConnectedDeviceThatLacksAMessage() {
    each(
        seed -> {
          Story story = Story.of(seed);
          say(story, Story.PAIR, 0);
          story.events.remove(lastIndex(story, event -> event instanceof Event.Received));

          assertThat(story.broken()).containsExactly("Everybody has everything");
        });
  }

  @Test
  void shouldNotAskADeviceThatIsAway() {
    each(
        seed -> {
          Story story = Story.of(seed);
          say(story, Story.PAIR, 0);
          int at = lastIndex(story, event -> event instanceof Event.Received);
          int conn = received(story.events.remove(at)).conn();
          story.events.add(new Event.Closed(story.tick(), conn, 1006, "cut"));

          assertThat(story.broken()).isEmpty();
        });
  }

  // --- every request gets a response

  @Test
  void shouldFindASendThatWasNeverAnswered() {
    each(
        seed -> {
          Story story = Story.of(seed);
          story.events.add(
              new Event.Send(story.tick(), story.connOf(0), 0, Story.PAIR, story.nextMessage(), 1));

          assertThat(story.broken()).containsExactly("Never silence");
        });
  }

  @Test
  void shouldFindAQuestionThatWasNeverAnswered() {
    each(
        seed -> {
          Story story = Story.of(seed);
          story.events.add(new Event.Asked(story.tick(), story.connOf(0), 0, Story.PAIR, 0));

          assertThat(story.broken()).containsExactly("Never silence");
        });
  }
}
