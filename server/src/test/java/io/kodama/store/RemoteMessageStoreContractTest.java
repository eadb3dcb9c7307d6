package io.kodama.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.message.Message;
import io.kodama.message.MessageId;
import io.kodama.message.MessageKey;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What every store of plain messages promises, one rule a test. */
public abstract class RemoteMessageStoreContractTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00.123Z");
  private static final AtomicLong IDS = new AtomicLong(System.currentTimeMillis());

  private static final UserId ANN = new UserId(1);
  private static final UserId BOB = new UserId(2);

  private final RoomId room = new RoomId(IDS.incrementAndGet());
  private final RoomId other = new RoomId(IDS.incrementAndGet());

  /** One that may hold messages of other rooms. */
  protected abstract RemoteMessageStore store();

  private static Message message(RoomId room, long seq, String content) {
    return message(room, seq, ANN, UUID.randomUUID(), content);
  }

  private static Message message(
      RoomId room, long seq, UserId user, UUID clientId, String content) {
    MessageId id = new MessageId(IDS.incrementAndGet());
    return new Message(room, seq, id, user, clientId, "text", content, NOW.plusMillis(seq));
  }

  /** The same message in another place. */
  private static Message moved(Message message, long seq) {
    return message(message.roomId(), seq, message.userId(), message.clientId(), message.content());
  }

  private static List<Message> messages(RoomId room, long from, long to) {
    return LongStream.rangeClosed(from, to).mapToObj(seq -> message(room, seq, "m" + seq)).toList();
  }

  private List<Message> all() {
    return store().run(room, 1, 1_000);
  }

  @Test
  void shouldReadBackWhatWasPut() {
    Message first = message(room, 1, "こだま 🌲 \\ \" ' { } %s ,\n");
    Message second = message(room, 2, BOB, UUID.randomUUID(), "x".repeat(4_000));
    Message elsewhere = message(other, 1, "elsewhere");

    store().put(1, List.of(second, elsewhere, first));

    assertThat(all()).containsExactly(first, second);
    assertThat(store().run(other, 1, 9)).containsExactly(elsewhere);
    assertThat(store().run(new RoomId(IDS.incrementAndGet()), 1, 9)).isEmpty();
  }

  @Test
  void shouldReadRunsAsAListWouldBeCut() {
    List<Message> all = messages(room, 1, 60);
    List<Message> mixed = new ArrayList<>(all);
    Random random = new Random(20260501);
    Collections.shuffle(mixed, random);
    store().put(1, mixed.subList(0, 25));
    store().put(2, mixed.subList(25, 60));

    for (int i = 0; i < 50; i++) {
      long from = random.nextLong(1, 64);
      long to = from + random.nextLong(-1, 20);
      assertThat(store().run(room, from, to))
          .isEqualTo(all.stream().filter(m -> m.seq() >= from && m.seq() <= to).toList());
    }
  }

  /** However a store divides a long room, nobody notices. */
  @Test
  void shouldReadOnInALongRoom() {
    for (long middle : new long[] {1_000, 10_000, 100_000, 1_000_000, 4_000_000_000L}) {
      List<Message> messages = messages(room, middle - 3, middle + 3);
      store().put(1, messages);

      assertThat(store().run(room, middle - 3, middle + 3)).isEqualTo(messages);
      assertThat(
              store().find(List.of(MessageKey.of(messages.getLast())), Map.of(room, middle + 10)))
          .containsExactly(messages.getLast());
    }
  }

  @Test
  void shouldSayWhatLiesInPlacesOfManyRooms() {
    List<Message> here = messages(room, 1, 5);
    List<Message> there = messages(other, 1, 5);
    store().put(1, here);
    store().put(2, there);

    assertThat(
            store()
                .at(
                    List.of(
                        new MessagePlace(other, 2),
                        new MessagePlace(room, 5),
                        new MessagePlace(room, 1),
                        new MessagePlace(room, 6),
                        new MessagePlace(new RoomId(IDS.incrementAndGet()), 1))))
        .containsExactlyInAnyOrder(there.get(1), here.get(0), here.get(4));
    assertThat(store().at(List.of())).isEmpty();
  }

  @Test
  void shouldKeepTheGreaterNumberWhicheverArrivesLast() {
    Message first = message(room, 1, "a");
    Message second = message(room, 1, "b");
    Message late = message(room, 1, "late");

    store().put(5, List.of(first));
    store().put(7, List.of(second));
    store().put(6, List.of(late));

    assertThat(all()).containsExactly(second);
    assertThat(store().at(List.of(new MessagePlace(room, 1)))).containsExactly(second);
  }

  @Test
  void shouldTakeTheSameWriteTwice() {
    List<Message> messages = messages(room, 1, 3);

    store().put(1, messages);
    store().put(1, messages);

    assertThat(all()).isEqualTo(messages);
    assertThat(store().find(List.of(MessageKey.of(messages.getFirst())), Map.of(room, 3L)))
        .containsExactly(messages.getFirst());
  }

  @Test
  void shouldFindMessagesByWhoSentThemWhereUnderWhichId() {
    UUID clientId = UUID.randomUUID();
    Message anns = message(room, 1, ANN, clientId, "ann's");
    Message bobs = message(room, 2, BOB, clientId, "bob's");
    Message elsewhere = message(other, 1, ANN, clientId, "elsewhere");
    store().put(1, List.of(anns, bobs, elsewhere, message(room, 3, "another")));

    assertThat(store().find(List.of(MessageKey.of(bobs)), Map.of(room, 3L, other, 1L)))
        .containsExactly(bobs);
    assertThat(
            store()
                .find(
                    List.of(
                        MessageKey.of(anns),
                        MessageKey.of(elsewhere),
                        new MessageKey(other, BOB, clientId),
                        new MessageKey(room, ANN, UUID.randomUUID())),
                    Map.of(room, 3L, other, 1L)))
        .containsExactlyInAnyOrder(anns, elsewhere);
    assertThat(store().find(List.of(), Map.of())).isEmpty();
  }

  /** What lies above a room's end came to no commit. */
  @Test
  void shouldFindNothingAboveTheEndOfARoom() {
    List<Message> messages = messages(room, 1, 4);
    store().put(1, messages);
    List<MessageKey> keys = messages.stream().map(MessageKey::of).toList();

    assertThat(store().find(keys, Map.of(room, 2L)))
        .containsExactlyInAnyOrder(messages.get(0), messages.get(1));
    assertThat(store().find(keys, Map.of(room, 0L))).isEmpty();
  }

  @Test
  void shouldFindAMessageWhereItStandsAndNotWhereAnotherTookItsPlace() {
    Message lost = message(room, 1, "came to no commit");
    store().put(1, List.of(lost));
    Message instead = message(room, 1, "was faster");

    store().put(2, List.of(instead));

    assertThat(store().find(List.of(MessageKey.of(lost)), Map.of(room, 1L))).isEmpty();

    Message again = moved(lost, 2);
    store().put(3, List.of(again));

    assertThat(store().find(List.of(MessageKey.of(lost)), Map.of(room, 2L))).containsExactly(again);
    assertThat(all()).containsExactly(instead, again);
  }

  @Test
  void shouldHaveNothingInAPlaceThatWasErased() {
    List<Message> messages = messages(room, 1, 4);
    store().put(1, messages);

    store().erase(2, List.of(new MessagePlace(room, 2), new MessagePlace(room, 3)));

    assertThat(all()).containsExactly(messages.get(0), messages.get(3));
    assertThat(store().at(List.of(new MessagePlace(room, 2), new MessagePlace(room, 4))))
        .containsExactly(messages.get(3));
    assertThat(store().find(messages.stream().map(MessageKey::of).toList(), Map.of(room, 4L)))
        .containsExactlyInAnyOrder(messages.get(0), messages.get(3));
  }

  /** A write that was held up does not bring a text back; a message may move there later. */
  @Test
  void shouldKeepAPlaceErasedUntilSomethingIsPutThereAfterwards() {
    Message message = message(room, 1, "text");
    store().erase(5, List.of(new MessagePlace(room, 1)));

    store().put(4, List.of(message));
    assertThat(all()).isEmpty();

    store().put(6, List.of(message));
    store().erase(5, List.of(new MessagePlace(room, 1)));
    assertThat(all()).containsExactly(message);
  }

  @Test
  void shouldForgetARoomWithAllThatWasEverWrittenToIt() {
    List<Message> messages = messages(room, 1, 25);
    List<Message> others = messages(other, 1, 2);
    store().put(1, messages);
    store().put(2, others);

    store().forget(3, room, 20);
    store().forget(3, room, 20);
    store().put(2, messages.subList(0, 3));

    assertThat(store().run(room, 1, 20)).isEmpty();
    assertThat(store().find(List.of(MessageKey.of(messages.getFirst())), Map.of(room, 20L)))
        .isEmpty();
    assertThat(store().run(other, 1, 9)).isEqualTo(others);
  }
}
