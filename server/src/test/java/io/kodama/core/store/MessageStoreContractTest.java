package io.kodama.core.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.room.RoomListReader;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.UnstorableException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract for every message store. Each test covers one rule. */
public abstract class MessageStoreContractTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00.123Z");

  /** The stores of one installation. Users and rooms may be stored separately from messages. */
  public interface Stores {

    UserStore users();

    RoomStore rooms();

    RoomListReader roomList();

    MessageStore messages();

    long newId();
  }

  protected UserId ann;
  protected UserId bob;
  protected RoomId room;

  protected abstract Stores stores();

  @BeforeEach
  void createRoom() {
    ann = user();
    bob = user();
    room = group(List.of(ann, bob));
  }

  private UserId user() {
    long id = stores().newId();
    NewUser newUser = new NewUser(new UserId(id), "user" + id, "User " + id, null, NOW);
    return stores().users().createAll(List.of(newUser)).getFirst().userId();
  }

  /** Creates a group owned by the first member. */
  private RoomId group(List<UserId> members) {
    RoomId id = new RoomId(stores().newId());
    stores()
        .rooms()
        .create(new NewRoom(id, RoomType.GROUP, "group " + id, members.getFirst(), members, NOW));
    return id;
  }

  private static Draft draft(RoomId room, UserId user, String content) {
    return draft(room, user, UUID.randomUUID(), content);
  }

  private static Draft draft(RoomId room, UserId user, UUID clientId, String content) {
    return new DraftBuilder(room, user, content, NOW).clientId(clientId).build();
  }

  private Message send(RoomId room, UserId user, String content) {
    return stored(stores().messages().append(List.of(draft(room, user, content))).getFirst());
  }

  private static Message stored(AppendOutcome outcome) {
    if (outcome instanceof AppendOutcome.Stored(Message message, _, _)) {
      return message;
    }
    throw new AssertionError(outcome);
  }

  @Test
  void shouldNumberEachRoomFromOneInBatchOrder() {
    RoomId other = group(List.of(ann));

    List<AppendOutcome> outcomes =
        stores()
            .messages()
            .append(
                List.of(
                    draft(room, ann, "a"),
                    draft(other, ann, "b"),
                    draft(room, bob, "c"),
                    draft(room, ann, "d")));

    assertThat(outcomes.stream().map(outcome -> stored(outcome).seq()))
        .containsExactly(1L, 1L, 2L, 3L);
    assertThat(stores().messages().findHeads(List.of(room, other, new RoomId(9))))
        .containsOnly(Map.entry(room, new RoomHead(3, 0)), Map.entry(other, new RoomHead(1, 0)));
    assertThat(send(room, bob, "e").seq()).isEqualTo(4);
  }

  @Test
  void shouldReadBackStoredMessage() {
    Message message = send(room, ann, "こだま 🌲 \\ \" ' { } %s ,");

    assertThat(stores().messages().readRange(room, 1, 1, 10)).containsExactly(message);
    assertThat(message.timestamp()).isEqualTo(NOW);
  }

  @Test
  void shouldReturnOriginalMessageForDuplicateDraft() {
    Draft first = draft(room, ann, "once");
    Draft again = draft(room, ann, first.clientId(), "once, said differently");

    Message message = stored(stores().messages().append(List.of(first)).getFirst());
    List<AppendOutcome> outcomes =
        stores().messages().append(List.of(draft(room, bob, "x"), again, draft(room, bob, "y")));

    assertThat(outcomes.get(1)).isEqualTo(new AppendOutcome.Duplicate(message));
    assertThat(stored(outcomes.get(2)).seq()).isEqualTo(3);
  }

  @Test
  void shouldDeduplicateWithinBatch() {
    Draft draft = draft(room, ann, "once");

    List<AppendOutcome> outcomes = stores().messages().append(List.of(draft, draft));

    assertThat(outcomes.get(1)).isEqualTo(new AppendOutcome.Duplicate(stored(outcomes.get(0))));
    assertThat(stores().messages().findHeads(List.of(room)))
        .containsEntry(room, new RoomHead(1, 0));
  }

  @Test
  void shouldScopeClientIdToSenderAndRoom() {
    UUID clientId = UUID.randomUUID();
    RoomId other = group(List.of(ann));

    List<AppendOutcome> outcomes =
        stores()
            .messages()
            .append(
                List.of(
                    draft(room, ann, clientId, "a"),
                    draft(room, bob, clientId, "b"),
                    draft(other, ann, clientId, "c")));

    assertThat(outcomes).allMatch(AppendOutcome.Stored.class::isInstance);
  }

  @Test
  void shouldRejectNonMemberAndUnknownRoomWithoutUsingSeq() {
    Draft fromNonMember = draft(room, user(), "x");
    Draft toUnknownRoom = draft(new RoomId(77), ann, "x");

    List<AppendOutcome> outcomes =
        stores().messages().append(List.of(fromNonMember, toUnknownRoom, draft(room, ann, "y")));

    assertThat(outcomes.get(0)).isEqualTo(new AppendOutcome.NotMember(fromNonMember));
    assertThat(outcomes.get(1)).isEqualTo(new AppendOutcome.NotMember(toUnknownRoom));
    assertThat(stored(outcomes.get(2)).seq()).isEqualTo(1);
  }

  @Test
  void shouldStoreOnlyDraftsAcceptedBeforeSenderWasRemoved() {
    stores().rooms().removeMember(room, bob, NOW);
    Draft before = draft(room, bob, "acked before");
    Draft after = new DraftBuilder(room, bob, "too late", NOW.plusMillis(1)).build();

    List<AppendOutcome> outcomes = stores().messages().append(List.of(before, after));

    assertThat(stored(outcomes.get(0)).seq()).isEqualTo(1);
    assertThat(outcomes.get(1)).isEqualTo(new AppendOutcome.NotMember(after));
  }

  @Test
  void shouldStoreNothingWhenBatchHasUnstorableDraft() {
    for (String bad : List.of("nul \0", "half \ud83d", "", "x".repeat(32_769))) {
      assertThatThrownBy(
              () ->
                  stores()
                      .messages()
                      .append(List.of(draft(room, ann, "good"), draft(room, ann, bad))))
          .isInstanceOf(UnstorableException.class);
    }
    assertThat(stores().messages().findHeads(List.of(room))).containsEntry(room, RoomHead.START);
    assertThat(send(room, ann, "good").seq()).isEqualTo(1);
  }

  @Test
  void shouldPaginateLikeSublists() {
    List<Message> all = new ArrayList<>();
    IntStream.range(0, 60).forEach(i -> all.add(send(room, ann, "m" + i)));
    Random random = new Random(20260501);
    for (int i = 0; i < 300; i++) {
      int limit = 1 + random.nextInt(25);
      long seq = random.nextInt(64) - 1L;
      check(
          new PageRange.After(seq), limit, all.stream().filter(m -> m.seq() > seq).toList(), true);
      check(
          new PageRange.Before(seq),
          limit,
          all.stream().filter(m -> m.seq() < seq).toList(),
          false);
      check(new PageRange.Newest(), limit, all, false);
      long to = seq + random.nextInt(12) - 1;
      assertThat(stores().messages().readRange(room, seq, to, limit))
          .isEqualTo(
              all.stream().filter(m -> m.seq() >= seq && m.seq() <= to).limit(limit).toList());
    }
  }

  private void check(PageRange range, int limit, List<Message> matching, boolean fromStart) {
    int size = Math.min(limit, matching.size());
    int start = fromStart ? 0 : matching.size() - size;
    assertThat(stores().messages().readPage(room, range, limit, new RoomHead(60, 0)))
        .as("%s limit %d", range, limit)
        .isEqualTo(
            new MessagePage(matching.subList(start, start + size), matching.size() > limit, 0));
  }

  /** Runs the assertion once. Stores that read from replicas override this to retry. */
  protected void eventually(ThrowingRunnable assertion) throws Throwable {
    assertion.run();
  }

  @Test
  void shouldHideMessagesOfDeletedRoom() throws Throwable {
    send(room, ann, "gone");

    stores().rooms().delete(room, Actor.OPERATOR, NOW);

    eventually(
        () ->
            assertThat(
                    stores()
                        .messages()
                        .readPage(room, new PageRange.Newest(), 10, new RoomHead(1, 0))
                        .messages())
                .isEmpty());
    assertThat(stores().messages().readRange(room, 1, 10, 10)).isEmpty();
    assertThat(stores().messages().append(List.of(draft(room, ann, "x"))).getFirst())
        .isInstanceOf(AppendOutcome.NotMember.class);
  }

  @Test
  void shouldReportWhichKeysAreStored() {
    Message message = send(room, ann, "here");
    MessageKey here = MessageKey.of(message);
    MessageKey elsewhere = new MessageKey(group(List.of(ann)), ann, message.clientId());
    MessageKey others = new MessageKey(room, bob, message.clientId());

    assertThat(stores().messages().findStoredKeys(List.of(elsewhere, here, others)))
        .containsExactly(here);
    assertThat(stores().messages().findStoredKeys(List.of())).isEmpty();
  }
}
