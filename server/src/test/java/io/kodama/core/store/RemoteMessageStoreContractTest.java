package io.kodama.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.RemoteMessageStore.ChangeEntry;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.FileId;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageId;
import io.kodama.model.MessageKey;
import io.kodama.model.Placement;
import io.kodama.model.Reaction;
import io.kodama.model.Revision;
import io.kodama.model.RoomId;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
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

/** Contract for every external message store. Each test covers one rule. */
public abstract class RemoteMessageStoreContractTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00.123Z");
  private static final AtomicLong IDS = new AtomicLong(System.currentTimeMillis());

  private static final UserId ANN = new UserId(1);
  private static final UserId BOB = new UserId(2);

  /** The reactions to {@link #withAllFields}. */
  public static final List<MemberReaction> REACTIONS =
      List.of(new MemberReaction(BOB, "👍", 8, true), new MemberReaction(ANN, "承知", 9, false));

  private final RoomId room = new RoomId(IDS.incrementAndGet());
  private final RoomId other = new RoomId(IDS.incrementAndGet());

  /** Returns a store, which may contain messages of other rooms. */
  protected abstract RemoteMessageStore store();

  private static Message message(RoomId room, long seq, String content) {
    return message(room, seq, ANN, UUID.randomUUID(), content);
  }

  private static Message message(
      RoomId room, long seq, UserId user, UUID clientId, String content) {
    MessageId id = new MessageId(IDS.incrementAndGet());
    return new Message(room, seq, id, user, clientId, "text", content, NOW.plusMillis(seq));
  }

  /** Returns the same message with another sequence number. */
  private static Message moved(Message message, long seq) {
    return message(message.roomId(), seq, message.userId(), message.clientId(), message.content());
  }

  private static List<Message> messages(RoomId room, long from, long to) {
    return LongStream.rangeClosed(from, to).mapToObj(seq -> message(room, seq, "m" + seq)).toList();
  }

  /** Adds every optional field to a text message. */
  public static Message withAllFields(Message text, long rev) {
    return text.with(
            new Placement(1L, 2L, true, true),
            List.of(new Mention(0, 4, BOB), new Mention(5, 9, null)))
        .with(
            MessageExtras.NONE.withGroupMentions(
                List.of(
                    new MessageExtras.GroupMention(10, 14, 7),
                    new MessageExtras.GroupMention(15, 20, MessageExtras.GroupMention.HERE))))
        .with(
            List.of(
                new Attachment(
                    new FileId(7),
                    "木 \"1\".png",
                    "image/png",
                    900,
                    new Attachment.Dimensions(40, 30),
                    null,
                    List.of(160, 480)),
                new Attachment(new FileId(8), "a.ogg", "audio/ogg", 5, null, 1_500L, List.of())))
        .withButtons(
            List.of(new Button("ok", "了解", Button.Style.PRIMARY), new Button("no", "No", null)))
        .with(
            new Revision(
                rev,
                NOW.plusNanos(456_000),
                NOW.plusSeconds(1),
                List.of(new Reaction("👍", 1, List.of(BOB))),
                new ThreadSummary(4, 11, NOW, List.of(BOB, ANN))));
  }

  @Test
  void shouldStoreMessageWithAllFields() {
    Message whole = withAllFields(message(room, 3, "@bob @all"), 9);
    Message plain = message(room, 4, "plain");
    MessagePosition position = MessagePosition.of(whole);

    store().put(1, List.of(whole, plain), Map.of(position, REACTIONS));

    assertThat(all()).containsExactly(whole, plain);
    assertThat(
            store()
                .readReactions(
                    List.of(position, MessagePosition.of(plain), new MessagePosition(room, 5))))
        .isEqualTo(Map.of(position, REACTIONS, MessagePosition.of(plain), List.of()));
  }

  @Test
  void shouldFullyOverwriteEarlierMessageAtSamePosition() {
    MessagePosition position = new MessagePosition(room, 3);
    store()
        .put(
            1,
            List.of(withAllFields(message(room, 3, "before a backup came back"), 9)),
            Map.of(position, REACTIONS));
    Message plain = message(room, 3, "plain");

    store().put(2, List.of(plain));
    assertThat(all()).containsExactly(plain);
    assertThat(store().readReactions(List.of(position))).isEqualTo(Map.of(position, List.of()));

    store().erase(3, List.of(position));
    assertThat(store().readReactions(List.of(position))).isEmpty();
  }

  @Test
  void shouldListRevisionsUntilRoomIsPurged() {
    Message first = message(room, 1, "a");
    store()
        .put(
            1,
            List.of(
                first.withRev(10_001),
                message(room, 2, "b").withRev(10_000),
                message(room, 3, "c")));
    store().put(2, List.of(first.withRev(30_002), message(other, 1, "d").withRev(10_002)));

    assertThat(store().readChanges(room, 0, 30_002))
        .containsExactly(
            new ChangeEntry(10_000, 2), new ChangeEntry(10_001, 1), new ChangeEntry(30_002, 1));
    assertThat(store().readChanges(room, 10_000, 30_001))
        .containsExactly(new ChangeEntry(10_001, 1));
    assertThat(store().readChanges(room, 10_000, 10_000)).isEmpty();

    store().deleteRoom(3, room, new RoomHead(3, 30_002));
    assertThat(store().readChanges(room, 0, 30_002)).isEmpty();
  }

  private List<Message> all() {
    return store().readRange(room, 1, 1_000);
  }

  @Test
  void shouldReadBackWrittenMessages() {
    Message first = message(room, 1, "こだま 🌲 \\ \" ' { } %s ,\n");
    Message second = message(room, 2, BOB, UUID.randomUUID(), "x".repeat(4_000));
    Message elsewhere = message(other, 1, "elsewhere");

    store().put(1, List.of(second, elsewhere, first));

    assertThat(all()).containsExactly(first, second);
    assertThat(store().readRange(other, 1, 9)).containsExactly(elsewhere);
    assertThat(store().readRange(new RoomId(IDS.incrementAndGet()), 1, 9)).isEmpty();
  }

  @Test
  void shouldReadRangesLikeSublists() {
    List<Message> all = messages(room, 1, 60);
    List<Message> mixed = new ArrayList<>(all);
    Random random = new Random(20260501);
    Collections.shuffle(mixed, random);
    store().put(1, mixed.subList(0, 25));
    store().put(2, mixed.subList(25, 60));

    for (int i = 0; i < 50; i++) {
      long from = random.nextLong(1, 64);
      long to = from + random.nextLong(-1, 20);
      assertThat(store().readRange(room, from, to))
          .isEqualTo(all.stream().filter(m -> m.seq() >= from && m.seq() <= to).toList());
    }
  }

  /** How the store partitions a long room must not be visible to callers. */
  @Test
  void shouldReadAcrossPartitionsOfLongRoom() {
    for (long middle : new long[] {1_000, 10_000, 100_000, 1_000_000, 4_000_000_000L}) {
      List<Message> messages = messages(room, middle - 3, middle + 3);
      store().put(1, messages);

      assertThat(store().readRange(room, middle - 3, middle + 3)).isEqualTo(messages);
      assertThat(
              store().find(List.of(MessageKey.of(messages.getLast())), Map.of(room, middle + 10)))
          .containsExactly(messages.getLast());
    }
  }

  @Test
  void shouldReadPositionsAcrossRooms() {
    List<Message> here = messages(room, 1, 5);
    List<Message> there = messages(other, 1, 5);
    store().put(1, here);
    store().put(2, there);

    assertThat(
            store()
                .readAt(
                    List.of(
                        new MessagePosition(other, 2),
                        new MessagePosition(room, 5),
                        new MessagePosition(room, 1),
                        new MessagePosition(room, 6),
                        new MessagePosition(new RoomId(IDS.incrementAndGet()), 1))))
        .containsExactlyInAnyOrder(there.get(1), here.get(0), here.get(4));
    assertThat(store().readAt(List.of())).isEmpty();
  }

  @Test
  void shouldKeepHighestWriteNumberRegardlessOfOrder() {
    Message first = message(room, 1, "a");
    Message second = message(room, 1, "b");
    Message late = message(room, 1, "late");

    store().put(5, List.of(first));
    store().put(7, List.of(second));
    store().put(6, List.of(late));

    assertThat(all()).containsExactly(second);
    assertThat(store().readAt(List.of(new MessagePosition(room, 1)))).containsExactly(second);
  }

  @Test
  void shouldApplyWritesIdempotently() {
    List<Message> messages = messages(room, 1, 3);

    store().put(1, messages);
    store().put(1, messages);

    assertThat(all()).isEqualTo(messages);
    assertThat(store().find(List.of(MessageKey.of(messages.getFirst())), Map.of(room, 3L)))
        .containsExactly(messages.getFirst());
  }

  @Test
  void shouldFindMessagesBySenderRoomAndClientId() {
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

  /** Messages beyond the end of a room were never committed. */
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
  void shouldFindMessageOnlyAtItsCurrentPosition() {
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
  void shouldReturnNothingForErasedPosition() {
    List<Message> messages = messages(room, 1, 4);
    store().put(1, messages);

    store().erase(2, List.of(new MessagePosition(room, 2), new MessagePosition(room, 3)));

    assertThat(all()).containsExactly(messages.get(0), messages.get(3));
    assertThat(store().readAt(List.of(new MessagePosition(room, 2), new MessagePosition(room, 4))))
        .containsExactly(messages.get(3));
    assertThat(store().find(messages.stream().map(MessageKey::of).toList(), Map.of(room, 4L)))
        .containsExactlyInAnyOrder(messages.get(0), messages.get(3));
  }

  /** A delayed write must not restore erased text, but a later write may reuse the position. */
  @Test
  void shouldKeepPositionErasedUntilLaterWrite() {
    Message message = message(room, 1, "text");
    store().erase(5, List.of(new MessagePosition(room, 1)));

    store().put(4, List.of(message));
    assertThat(all()).isEmpty();

    store().put(6, List.of(message));
    store().erase(5, List.of(new MessagePosition(room, 1)));
    assertThat(all()).containsExactly(message);
  }

  @Test
  void shouldPurgeAllWritesOfRoom() {
    List<Message> messages = messages(room, 1, 25);
    List<Message> others = messages(other, 1, 2);
    store().put(1, messages);
    store().put(2, others);

    store().deleteRoom(3, room, new RoomHead(20, 0));
    store().deleteRoom(3, room, new RoomHead(20, 0));
    store().put(2, messages.subList(0, 3));

    assertThat(store().readRange(room, 1, 20)).isEmpty();
    assertThat(store().find(List.of(MessageKey.of(messages.getFirst())), Map.of(room, 20L)))
        .isEmpty();
    assertThat(store().readRange(other, 1, 9)).isEqualTo(others);
  }
}
