package io.kodama.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.room.RoomSummary;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Contract for storing message metadata: quotes, threads, mentions and quiet messages. Each test
 * covers one rule.
 */
public abstract class RepliesContractTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00.123Z");
  private static final Placement QUIET = new Placement(null, null, false, true);

  private UserId ann;
  private UserId bob;
  private UserId cem;
  private RoomId room;

  protected abstract ChangeStoreContractTest.Stores stores();

  @BeforeEach
  void createRoom() {
    ann = user();
    bob = user();
    cem = user();
    room = group(List.of(ann, bob, cem));
  }

  private UserId user() {
    return users(1).getFirst();
  }

  private List<UserId> users(int count) {
    List<NewUser> wanted =
        IntStream.range(0, count)
            .mapToObj(_ -> stores().newId())
            .map(id -> new NewUser(new UserId(id), "u" + id, "User " + id, null, NOW))
            .toList();
    return stores().users().createAll(wanted).stream().map(user -> user.userId()).toList();
  }

  private RoomId group(List<UserId> members) {
    RoomId id = new RoomId(stores().newId());
    stores().rooms().create(new NewRoom(id, RoomType.GROUP, "g", members.getFirst(), members, NOW));
    return id;
  }

  private static Placement quoting(long seq) {
    return new Placement(seq, null, false, false);
  }

  private static Placement inThread(long seq) {
    return new Placement(null, seq, false, false);
  }

  private static Placement inThreadAndRoom(long seq) {
    return new Placement(null, seq, true, false);
  }

  private Draft draft(UserId user, String content, Placement placement) {
    return new DraftBuilder(room, user, content, NOW).placement(placement).build();
  }

  private Message send(UserId user, String content, Placement placement) {
    return stored(stores().messages().append(List.of(draft(user, content, placement))).getFirst());
  }

  private Message send(UserId user, String content) {
    return send(user, content, Placement.PLAIN);
  }

  private static Message stored(AppendOutcome outcome) {
    if (outcome instanceof AppendOutcome.Stored(Message message, _, _)) {
      return message;
    }
    throw new AssertionError(outcome);
  }

  private Message change(long seq, UserId user, Change change) {
    Outcome outcome = apply(seq, user, change);
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    return ((Outcome.Done) outcome).message();
  }

  private Outcome apply(long seq, UserId user, Change change) {
    return stores()
        .changes()
        .apply(List.of(new ChangeRequest(room, seq, user, change, false, Instant.EPOCH, NOW)))
        .getFirst();
  }

  private MessagePage history() {
    return stores().messages().readPage(room, new PageRange.After(0), 200, RoomHead.START);
  }

  private Message read(long seq) {
    return stores().messages().readRange(room, seq, seq, 1).getFirst();
  }

  private RoomSummary summary(UserId user) {
    return stores().roomList().list(user, "", null, 10).items().getFirst();
  }

  @Test
  void shouldStoreQuoteAndMentions() {
    send(ann, "one");
    Message reply = send(bob, "@u" + ann + "さん、はい", quoting(1));

    assertThat(reply.placement()).isEqualTo(quoting(1));
    assertThat(reply.mentions()).containsExactly(new Mention(0, ("@u" + ann).length(), ann));
    assertThat(read(2)).isEqualTo(reply);
    assertThat(history()).isEqualTo(new MessagePage(List.of(read(1), reply), false, 0));
  }

  @Test
  void shouldMentionOnlyMembersAndRecomputeOnEdit() {
    UserId nonMember = user();
    assertThat(send(ann, "@u" + nonMember + " @all @").mentions())
        .extracting(Mention::userId)
        .containsOnlyNulls()
        .hasSize(1);

    Message edited = change(1, ann, new Change.Edit("🌲@U" + bob, null));
    assertThat(edited.mentions()).containsExactly(new Mention(1, 2 + ("u" + bob).length(), bob));
    assertThat(read(1)).isEqualTo(edited);
    assertThat(change(1, ann, new Change.Edit("nobody", null)).mentions()).isEmpty();
    assertThat(read(1).mentions()).isEmpty();
  }

  @Test
  void shouldAllowOnlyAdminsToMentionMoreThanFiveHundred() {
    List<UserId> members = new ArrayList<>(List.of(ann, bob));
    members.addAll(users(500));
    room = group(members);

    assertThat(send(ann, "@all").mentions()).hasSize(1);
    assertThat(send(bob, "@all @u" + ann).mentions()).extracting(Mention::userId).containsOnly(ann);
    assertThat(apply(2, bob, new Change.Edit("hey @all", null)))
        .isEqualTo(new Outcome.Rejected(RejectionReason.NAMES_TOO_MANY));
    stores().rooms().removeMember(room, members.getLast(), NOW);
    assertThat(change(2, bob, new Change.Edit("hey @all", null)).mentions()).hasSize(1);
  }

  @Test
  void shouldSummarizeRepliesOnThreadRoot() {
    send(ann, "root");
    List<AppendOutcome> outcomes =
        stores()
            .messages()
            .append(
                List.of(
                    draft(bob, "1", inThread(1)),
                    draft(ann, "plain", Placement.PLAIN),
                    draft(cem, "2", inThreadAndRoom(1))));

    assertThat(outcomes.getFirst())
        .isEqualTo(new AppendOutcome.Stored(read(2), 1, Set.of(ann, bob)));
    assertThat(read(1).revision().replies())
        .isEqualTo(new ThreadSummary(2, 4, NOW, List.of(cem, bob)));
    Message replyToReply = send(ann, "3", inThread(2));
    assertThat(replyToReply.placement()).isEqualTo(inThread(1));
    assertThat(read(1).revision().rev()).isEqualTo(2);

    Message last = change(5, ann, new Change.Delete());
    assertThat(last.placement()).isEqualTo(inThread(1));
    assertThat(last.revision().rev()).isEqualTo(4);
    assertThat(read(1).revision().replies())
        .isEqualTo(new ThreadSummary(2, 4, NOW, List.of(cem, bob)));
    change(2, bob, new Change.Delete());
    change(4, cem, new Change.Delete());
    assertThat(read(1).revision().replies()).isNull();
  }

  @Test
  void shouldReturnThreadFollowersWithRepliesOnly() {
    List<AppendOutcome> outcomes =
        stores()
            .messages()
            .append(
                List.of(
                    draft(ann, "root", Placement.PLAIN),
                    draft(bob, "reply", inThread(1)),
                    draft(cem, "quote", quoting(1))));

    assertThat(outcomes)
        .extracting(outcome -> ((AppendOutcome.Stored) outcome).threadFollowers())
        .containsExactly(Set.of(), Set.of(ann, bob), Set.of());
  }

  @Test
  void shouldReturnThreadFollowersWithDuplicateReply() {
    send(ann, "root");
    List<Draft> reply = List.of(draft(bob, "1", inThread(1)));
    stores().messages().append(reply);
    send(cem, "2", inThread(2));

    assertThat(stores().messages().append(reply))
        .containsExactly(new AppendOutcome.Duplicate(read(2), Set.of(ann, bob, cem)));
  }

  @Test
  void shouldKeepTheThreadOfADeletedMessageButNotQuoteIt() {
    send(ann, "root");
    send(bob, "1", inThread(1));
    change(1, ann, new Change.Delete());

    Message reply = send(cem, "2", new Placement(1L, 1L, true, false));

    assertThat(reply.placement()).isEqualTo(inThreadAndRoom(1));
    assertThat(read(1).isDeleted()).isTrue();
    assertThat(read(1).revision().replies())
        .isEqualTo(new ThreadSummary(2, 3, NOW, List.of(cem, bob)));
    assertThat(send(cem, "3", new Placement(99L, 99L, true, false)).placement())
        .isEqualTo(Placement.PLAIN);
  }

  @Test
  void shouldCountOnlyVisibleNonQuietMessagesAsUnread() {
    send(ann, "1");
    send(ann, "2", inThread(1));
    send(ann, "3", QUIET);
    assertThat(summary(bob)).returns(1L, RoomSummary::unread);
    assertThat(summary(bob).lastMessage()).isEqualTo(read(3));

    stores()
        .messages()
        .append(
            List.of(
                draft(ann, "4", inThreadAndRoom(1)),
                draft(ann, "5", inThread(1)),
                draft(cem, "6", inThread(2))));
    assertThat(summary(bob)).returns(2L, RoomSummary::unread);
    assertThat(summary(bob).lastMessage()).isEqualTo(read(4));
    assertThat(
            stores()
                .rooms()
                .countUnread(stores().rooms().findMembership(room, bob).orElseThrow())
                .unread())
        .isEqualTo(2);

    change(5, ann, new Change.Delete());
    change(4, ann, new Change.Delete());
    assertThat(summary(bob)).returns(1L, RoomSummary::unread);
    stores().rooms().advanceReadMarkers(List.of(new RoomStore.ReadMarker(room, bob, 2)));
    assertThat(summary(bob)).returns(0L, RoomSummary::unread);
    send(ann, "7");
    assertThat(summary(bob)).returns(1L, RoomSummary::unread);
    assertThat(summary(bob).lastMessage()).isEqualTo(read(7));
  }

  @Test
  void shouldPaginateThreadAndRoomSelections() {
    Random random = new Random(20260501);
    send(ann, "first");
    send(ann, "second");
    for (int i = 0; i < 50; i++) {
      long root = random.nextLong(1, 3);
      send(
          bob,
          "m" + i,
          List.of(Placement.PLAIN, inThread(root), inThreadAndRoom(root), inThread(root))
              .get(random.nextInt(4)));
    }
    List<Message> all = history().messages();
    long reply =
        all.stream()
            .filter(m -> Long.valueOf(2).equals(m.placement().threadSeq()))
            .findAny()
            .orElseThrow()
            .seq();
    List<Message> shown = all.stream().filter(m -> m.placement().isShownInRoom()).toList();
    List<Message> thread =
        all.stream().filter(m -> Long.valueOf(2).equals(m.placement().threadSeq())).toList();
    for (int i = 0; i < 100; i++) {
      long seq = random.nextInt(55);
      int limit = 1 + random.nextInt(12);
      check(new MessageSelection.InRoom(), shown, seq, limit);
      check(new MessageSelection.InThread(random.nextBoolean() ? 2 : reply), thread, seq, limit);
    }
  }

  private void check(MessageSelection selection, List<Message> whole, long seq, int limit) {
    List<Message> later = whole.stream().filter(m -> m.seq() > seq).toList();
    List<Message> earlier = whole.stream().filter(m -> m.seq() < seq).toList();
    RoomHead known = Objects.requireNonNull(stores().messages().findHeads(List.of(room)).get(room));
    MessagePage after =
        stores()
            .messages()
            .readPage(
                room, selection, new PageRange.After(seq), limit, known, MessageFields.CLIENT);
    MessagePage before =
        stores()
            .messages()
            .readPage(
                room, selection, new PageRange.Before(seq), limit, known, MessageFields.CLIENT);

    assertThat(after.messages()).isEqualTo(later.stream().limit(limit).toList());
    assertThat(after.hasMore()).isEqualTo(later.size() > limit);
    assertThat(before.messages())
        .isEqualTo(earlier.subList(Math.max(0, earlier.size() - limit), earlier.size()));
    assertThat(before.hasMore()).isEqualTo(earlier.size() > limit);
  }

  /** An old page plus all later changes must equal a fresh read. */
  @Test
  void shouldConvergeOldPageUnderRepliesAndChanges() {
    long seed = new Random().nextLong();
    Random random = new Random(seed);
    send(ann, "first");
    Map<Long, Message> cached = new TreeMap<>();
    long rev = 0;
    long seq = 0;
    for (int round = 0; round < 60; round++) {
      long newest = history().messages().size();
      List<Draft> drafts = new ArrayList<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        drafts.add(draft(randomUser(random), text(random), randomPlacement(random, newest)));
      }
      stores().messages().append(drafts);
      List<ChangeRequest> changes = new ArrayList<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        changes.add(randomChange(random, 1 + random.nextLong(newest)));
      }
      stores().changes().apply(changes);
      if (random.nextInt(4) == 0) {
        MessagePage page =
            stores().messages().readPage(room, new PageRange.After(seq), 200, RoomHead.START);
        page.messages().forEach(m -> cached.put(m.seq(), m));
        seq = cached.size();
        rev = takeChanges(cached, seq, rev);
      }
    }
    MessagePage rest =
        stores().messages().readPage(room, new PageRange.After(seq), 200, RoomHead.START);
    rest.messages().forEach(m -> cached.put(m.seq(), m));
    takeChanges(cached, cached.size(), rev);

    assertThat(cached.values()).as("seed " + seed).containsExactlyElementsOf(history().messages());
  }

  private long takeChanges(Map<Long, Message> cached, long newest, long after) {
    ChangePage page = stores().changes().listChangesAfter(room, after, 0, 3);
    page.messages().stream().filter(m -> m.seq() <= newest).forEach(m -> cached.put(m.seq(), m));
    return page.hasMore() ? takeChanges(cached, newest, page.rev()) : page.rev();
  }

  private UserId randomUser(Random random) {
    return List.of(ann, bob, cem).get(random.nextInt(3));
  }

  private String text(Random random) {
    return random.nextBoolean() ? "text " + random.nextInt(9) : "@u" + randomUser(random) + "へ";
  }

  private static Placement randomPlacement(Random random, long newest) {
    return new Placement(
        random.nextInt(3) == 0 ? 1 + random.nextLong(newest) : null,
        random.nextBoolean() ? 1 + random.nextLong(Math.min(4, newest)) : null,
        random.nextInt(3) == 0,
        random.nextInt(4) == 0);
  }

  private ChangeRequest randomChange(Random random, long seq) {
    Change change =
        switch (random.nextInt(4)) {
          case 0 -> new Change.Delete();
          case 1 -> new Change.Edit(text(random), null);
          case 2 -> new Change.Pin(random.nextBoolean());
          default -> new Change.React("👍", random.nextBoolean());
        };
    return new ChangeRequest(room, seq, randomUser(random), change, true, Instant.EPOCH, NOW);
  }
}
