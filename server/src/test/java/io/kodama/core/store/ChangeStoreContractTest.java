package io.kodama.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract for every store of message changes. Each test covers one rule. */
public abstract class ChangeStoreContractTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00.123Z");

  /** The stores of one installation. */
  public interface Stores extends MessageStoreContractTest.Stores {

    MessageChangeStore changes();

    FileStore files();
  }

  private UserId ann;
  private UserId bob;
  private UserId cem;
  private RoomId room;

  protected abstract Stores stores();

  @BeforeEach
  void createRoom() {
    ann = user();
    bob = user();
    cem = user();
    room = new RoomId(stores().newId());
    stores()
        .rooms()
        .create(new NewRoom(room, RoomType.GROUP, "g", ann, List.of(ann, bob, cem), NOW));
  }

  private UserId user() {
    long id = stores().newId();
    NewUser newUser = new NewUser(new UserId(id), "user" + id, "User " + id, null, NOW);
    return stores().users().createAll(List.of(newUser)).getFirst().userId();
  }

  private Message send(UserId user, String content) {
    return send(new DraftBuilder(room, user, content, NOW).build());
  }

  /** Sends a message from Ann with a file. */
  private Message send(String content, FileId file) {
    List<FileId> files = List.of(file);
    return send(new DraftBuilder(room, ann, content, NOW).fileIds(files).build());
  }

  private FileId file(String name) {
    FileId id = new FileId(stores().newId());
    Attachment file = new Attachment(id, name, "text/plain", 4, null, null, List.of());
    stores().files().registerPending(id);
    stores().files().add(new NewFile(file, room, ann, ByteBuffer.allocate(32), NOW));
    return id;
  }

  private Message send(Draft draft) {
    AppendOutcome outcome = stores().messages().append(List.of(draft)).getFirst();
    assertThat(outcome).isInstanceOf(AppendOutcome.Stored.class);
    return ((AppendOutcome.Stored) outcome).message();
  }

  private ChangeRequest changeRequest(long seq, UserId user, Change change) {
    return new ChangeRequest(room, seq, user, change, false, Instant.EPOCH, NOW);
  }

  private Outcome apply(long seq, UserId user, Change change) {
    return stores().changes().apply(List.of(changeRequest(seq, user, change))).getFirst();
  }

  private Message change(long seq, UserId user, Change change) {
    return assertDone(apply(seq, user, change));
  }

  private static Message assertDone(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    return ((Outcome.Done) outcome).message();
  }

  private MessagePage history() {
    return stores().messages().readPage(room, new PageRange.After(0), 200, RoomHead.START);
  }

  private static Change edit(String content) {
    return new Change.Edit(content, null);
  }

  private static Change react(String reaction) {
    return new Change.React(reaction, true);
  }

  private static Change unreact(String reaction) {
    return new Change.React(reaction, false);
  }

  @Test
  void shouldGiveEachChangeTheNextRevOfTheRoom() {
    send(ann, "one");
    send(bob, "two");

    assertThat(change(2, bob, edit("zwei")).revision().rev()).isEqualTo(1);
    assertThat(change(1, bob, react("👍")).revision().rev()).isEqualTo(2);
    assertThat(change(2, bob, new Change.Delete()).revision().rev()).isEqualTo(3);
    assertThat(send(ann, "three").seq()).isEqualTo(3);
    assertThat(stores().messages().findHeads(List.of(room)))
        .containsEntry(room, new RoomHead(3, 3));
  }

  @Test
  void shouldReturnStoredMessage() {
    send(ann, "one");
    Message edited = change(1, ann, edit("eins"));

    assertThat(edited.content()).isEqualTo("eins");
    assertThat(edited.revision().editedAt()).isEqualTo(NOW);
    assertThat(history().messages()).containsExactly(edited);
    assertThat(history().rev()).isEqualTo(1);
    assertThat(stores().messages().readRange(room, 1, 1, 1)).containsExactly(edited);
  }

  private static final Button TAKE = new Button("take", "引き受ける", Button.Style.PRIMARY);
  private static final Button LATER = new Button("later", "Later", null);

  private Message sendWithButtons(UserId user, String content) {
    Draft draft = new DraftBuilder(room, user, content, NOW).buttons(List.of(TAKE, LATER)).build();
    AppendOutcome outcome = stores().messages().append(List.of(draft)).getFirst();
    return ((AppendOutcome.Stored) outcome).message();
  }

  @Test
  void shouldKeepButtonsUntilBotReplacesThem() {
    send(ann, "plain");
    Message sent = sendWithButtons(bob, "disk full");
    assertThat(sent.buttons()).containsExactly(TAKE, LATER);
    assertThat(history().messages().getLast()).isEqualTo(sent);

    assertThat(change(2, cem, react("👍")).buttons()).containsExactly(TAKE, LATER);
    assertThat(change(2, bob, edit("disk full again")).buttons()).containsExactly(TAKE, LATER);

    Message taken = change(2, bob, new Change.BotUpdate("Ann takes care of it", List.of(LATER)));
    assertThat(taken.content()).isEqualTo("Ann takes care of it");
    assertThat(taken.buttons()).containsExactly(LATER);
    assertThat(taken.revision().editedAt()).isEqualTo(NOW);
    assertThat(stores().changes().listChangesAfter(room, 0, 0, 10).messages())
        .containsExactly(taken);

    Message bare = change(2, bob, new Change.BotUpdate(null, List.of()));
    assertThat(bare.content()).isEqualTo("Ann takes care of it");
    assertThat(bare.buttons()).isEmpty();
    assertThat(change(2, bob, new Change.BotUpdate(null, List.of()))).isEqualTo(bare);
    assertThat(history().messages().getLast()).isEqualTo(bare);
  }

  @Test
  void shouldAcceptBotUpdateOnlyFromSenderAndBeforeDeletion() {
    sendWithButtons(bob, "disk full");
    Change botUpdate = new Change.BotUpdate("done", List.of());

    assertThat(apply(1, ann, botUpdate))
        .isEqualTo(new Outcome.Rejected(RejectionReason.NOT_ALLOWED));
    assertThat(apply(1, bob, new Change.BotUpdate(" ", List.of())))
        .isEqualTo(new Outcome.Rejected(RejectionReason.BLANK));
    assertThat(change(1, bob, new Change.Delete()).buttons()).isEmpty();
    assertThat(history().messages().getLast().buttons()).isEmpty();
    assertThat(apply(1, bob, botUpdate)).isEqualTo(new Outcome.Rejected(RejectionReason.DELETED));
  }

  @Test
  void shouldApplyChangesIdempotently() {
    send(ann, "one");
    Message edited = change(1, ann, edit("eins"));
    assertThat(change(1, ann, new Change.Edit("eins", 0L))).isEqualTo(edited);

    Message reacted = change(1, bob, react("👍"));
    assertThat(change(1, bob, react("👍"))).isEqualTo(reacted);
    change(1, bob, unreact("👍"));
    Message bare = change(1, bob, unreact("👍"));
    assertThat(bare.revision().reactions()).isEmpty();

    Message pinned = change(1, bob, new Change.Pin(true));
    assertThat(change(1, ann, new Change.Pin(true))).isEqualTo(pinned);
    change(1, ann, new Change.Pin(false));
    change(1, ann, new Change.Pin(false));
    change(1, ann, new Change.Delete());
    Message deleted = change(1, ann, new Change.Delete());

    assertThat(deleted.revision().rev()).isEqualTo(6);
  }

  @Test
  void shouldUpdateAFileOnceWithoutMarkingTheMessageAsEdited() {
    FileId id = file("a.pdf");
    send("Plan", id);
    var update =
        new Change.UpdateFile(
            new Attachment(id, "a.pdf", "text/plain", 4, null, null, List.of(360)));

    Message updated = change(1, ann, update);

    assertThat(updated.files()).containsExactly(update.file());
    assertThat(updated.revision().rev()).isOne();
    assertThat(updated.revision().editedAt()).isNull();
    assertThat(change(1, ann, update)).isEqualTo(updated);
    assertThat(history().messages()).containsExactly(updated);
    Message deleted = change(1, ann, new Change.Delete());
    assertThat(change(1, ann, update)).isEqualTo(deleted);
  }

  @Test
  void shouldKeepFilesWhenTextIsRemoved() {
    String name = "plan.txt";
    send("Here it is, @user" + bob.value(), file(name));
    send(name, file(name));

    Message bare = change(1, ann, edit(""));

    assertThat(bare)
        .returns("file", Message::messageType)
        .returns(name, Message::content)
        .returns(List.of(), Message::mentions);
    assertThat(bare.files()).extracting(Attachment::name).containsExactly(name);
    assertThat(change(1, ann, new Change.Edit(" \n", 0L))).isEqualTo(bare);
    Message sameWords = change(2, ann, edit(""));
    assertThat(sameWords.messageType()).isEqualTo("file");
    assertThat(history().messages()).containsExactly(bare, sameWords);
    assertThat(change(1, ann, edit("Again"))).returns("text", Message::messageType);
  }

  @Test
  void shouldRejectBlankEditOfMessageWithoutFiles() {
    Message sent = send(ann, "one");

    assertThat(apply(1, ann, edit(""))).isEqualTo(new Outcome.Rejected(RejectionReason.BLANK));
    assertThat(apply(1, ann, edit(" "))).isEqualTo(new Outcome.Rejected(RejectionReason.BLANK));
    assertThat(history().messages()).containsExactly(sent);
  }

  @Test
  void shouldEraseAllContentOfDeletedMessage() {
    Message sent = send(ann, "a secret");
    change(1, bob, react("👍"));
    change(1, bob, new Change.Pin(true));

    Message deleted = change(1, ann, new Change.Delete());

    assertThat(deleted)
        .isEqualTo(sent.deleted().withRev(3))
        .returns("deleted", Message::messageType)
        .returns("—", Message::content);
    assertThat(history().messages()).containsExactly(deleted);
    assertThat(stores().changes().listPinned(room)).isEmpty();
    assertThat(stores().changes().listReactors(room, 1, "👍", null, 10).items()).isEmpty();
    assertThat(apply(1, ann, edit("back")))
        .isEqualTo(new Outcome.Rejected(RejectionReason.DELETED));
    assertThat(apply(1, ann, react("👍"))).isEqualTo(new Outcome.Rejected(RejectionReason.DELETED));
    assertThat(apply(1, ann, new Change.Pin(true)))
        .isEqualTo(new Outcome.Rejected(RejectionReason.DELETED));
    assertThat(change(1, bob, unreact("👍"))).isEqualTo(deleted);
    assertThat(change(1, bob, new Change.Pin(false))).isEqualTo(deleted);
  }

  @Test
  void shouldLetOnlyTheAuthorEditAndModeratorsDelete() {
    send(ann, "one");

    assertThat(apply(1, bob, edit("mine")))
        .isEqualTo(new Outcome.Rejected(RejectionReason.NOT_ALLOWED));
    assertThat(apply(1, bob, new Change.Delete()))
        .isEqualTo(new Outcome.Rejected(RejectionReason.NOT_ALLOWED));
    assertThat(apply(2, bob, react("👍")))
        .isEqualTo(new Outcome.Rejected(RejectionReason.NO_MESSAGE));
    ChangeRequest late =
        new ChangeRequest(room, 1, ann, edit("late"), false, NOW.plusMillis(1), NOW);
    assertThat(stores().changes().apply(List.of(late)))
        .containsExactly(new Outcome.Rejected(RejectionReason.TOO_LATE));
    ChangeRequest moderated =
        new ChangeRequest(room, 1, bob, new Change.Delete(), true, Instant.EPOCH, NOW);
    assertThat(assertDone(stores().changes().apply(List.of(moderated)).getFirst()).isDeleted())
        .isTrue();
  }

  @Test
  void shouldRejectEditBasedOnStaleRevision() {
    send(ann, "one");
    Message edited = change(1, ann, new Change.Edit("eins", 0L));

    assertThat(apply(1, ann, new Change.Edit("uno", 0L))).isEqualTo(new Outcome.Conflict(edited));
    assertThat(change(1, ann, new Change.Edit("uno", 1L)).content()).isEqualTo("uno");
  }

  @Test
  void shouldListLastThreeReactors() {
    send(ann, "one");
    List<UserId> users = IntStream.range(0, 5).mapToObj(i -> user()).toList();
    users.forEach(user -> change(1, user, react("👍")));
    assertThat(change(1, ann, react("了解")).revision().reactions())
        .containsExactly(
            new Reaction("👍", 5, List.of(users.get(4), users.get(3), users.get(2))),
            new Reaction("了解", 1, List.of(ann)));

    List<Outcome> outcomes =
        stores()
            .changes()
            .apply(
                List.of(
                    changeRequest(1, users.get(3), unreact("👍")),
                    changeRequest(1, users.get(4), unreact("👍")),
                    changeRequest(1, users.get(0), unreact("👍")),
                    changeRequest(1, users.get(0), react("👍"))));

    assertThat(assertDone(outcomes.getLast()).revision().reactions().getFirst())
        .isEqualTo(new Reaction("👍", 3, List.of(users.get(0), users.get(2), users.get(1))));
    assertThat(history().messages()).containsExactly(assertDone(outcomes.getLast()));
    Slice<UserId> first = stores().changes().listReactors(room, 1, "👍", null, 2);
    assertThat(first.items()).containsExactly(users.get(0), users.get(2));
    assertThat(stores().changes().listReactors(room, 1, "👍", first.nextCursor(), 2).items())
        .containsExactly(users.get(1));
  }

  @Test
  void shouldMarkReadersOwnReactions() {
    send(ann, "one");
    send(ann, "two");
    change(1, bob, react("👍"));
    change(1, ann, react("🌲"));

    List<Message> seen =
        stores()
            .changes()
            .withOwnReactions(
                new Viewer(bob, Credential.ofSession(bob, 1), true), history().messages());

    assertThat(seen.getFirst().revision().reactions())
        .containsExactly(
            new Reaction("👍", 1, List.of(bob), true), new Reaction("🌲", 1, List.of(ann), false));
    assertThat(seen.getLast()).isEqualTo(history().messages().getLast());
    change(1, bob, unreact("👍"));
    assertThat(stores().changes().listReactionChanges(room, 2, 3))
        .containsExactly(new MessageChangeStore.OwnReaction(1, "👍", bob, false));
    assertThat(stores().changes().listReactions(room, history().messages()))
        .containsExactly(new MessageChangeStore.OwnReaction(1, "🌲", ann, true));
  }

  @Test
  void shouldLimitToTwentyDistinctReactionsAndHundredPins() {
    IntStream.range(0, 101).forEach(i -> send(ann, "m" + i));
    IntStream.range(0, 20).forEach(i -> change(1, ann, react("r" + i)));
    IntStream.rangeClosed(1, 100).forEach(i -> change(i, ann, new Change.Pin(true)));

    assertThat(apply(1, ann, react("one more")))
        .isEqualTo(new Outcome.Rejected(RejectionReason.TOO_MANY_REACTIONS));
    assertThat(change(1, bob, react("r0")).revision().reactions()).hasSize(20);
    assertThat(apply(101, ann, new Change.Pin(true)))
        .isEqualTo(new Outcome.Rejected(RejectionReason.TOO_MANY_PINS));
    change(7, bob, new Change.Pin(false));
    change(101, ann, new Change.Pin(true));
    assertThat(stores().changes().listPinned(room).getFirst()).isEqualTo(101);
  }

  @Test
  void shouldOmitChangesBelowCallersOldestSeq() {
    IntStream.range(0, 4).forEach(i -> send(ann, "m" + i));
    IntStream.rangeClosed(1, 4).forEach(i -> change(i, ann, edit("x" + i)));

    ChangePage page = stores().changes().listChangesAfter(room, 0, 3, 1);
    assertThat(page.messages()).extracting(Message::seq).containsExactly(3L);
    assertThat(page).returns(3L, ChangePage::rev).returns(true, ChangePage::hasMore);
    ChangePage rest = stores().changes().listChangesAfter(room, page.rev(), 3, 10);
    assertThat(rest.messages()).extracting(Message::seq).containsExactly(4L);
    assertThat(rest).returns(4L, ChangePage::rev).returns(false, ChangePage::hasMore);
    assertThat(stores().changes().listChangesAfter(room, 4, 0, 10))
        .isEqualTo(new ChangePage(List.of(), 4, 4, false));
  }

  /** An old page plus all later changes must equal a fresh read. */
  @Test
  void shouldConvergeOldPageByApplyingChanges() {
    long seed = new Random().nextLong();
    Random random = new Random(seed);
    IntStream.range(0, 10).forEach(i -> send(i % 2 == 0 ? ann : bob, "m" + i));
    MessagePage old = history();
    Map<Long, Message> cached = new TreeMap<>();
    old.messages().forEach(message -> cached.put(message.seq(), message));
    long rev = old.rev();
    for (int round = 0; round < 60; round++) {
      List<ChangeRequest> batch = new ArrayList<>();
      for (int i = random.nextInt(5); i >= 0; i--) {
        UserId user = List.of(ann, bob, cem).get(random.nextInt(3));
        batch.add(changeRequest(1 + random.nextInt(10), user, randomChange(random)));
      }
      stores().changes().apply(batch);
      if (random.nextInt(3) == 0) {
        rev = takeChanges(cached, rev, 1 + random.nextInt(4));
      }
    }

    takeChanges(cached, rev, 3);

    assertThat(cached.values()).as("seed " + seed).containsExactlyElementsOf(history().messages());
  }

  private long takeChanges(Map<Long, Message> cached, long after, int limit) {
    ChangePage page = stores().changes().listChangesAfter(room, after, 0, limit);
    page.messages().forEach(message -> cached.put(message.seq(), message));
    return page.hasMore() ? takeChanges(cached, page.rev(), limit) : page.rev();
  }

  private static Change randomChange(Random random) {
    return switch (random.nextInt(10)) {
      case 0 -> new Change.Delete();
      case 1, 2 -> edit("text " + random.nextInt(3));
      case 3 -> new Change.Pin(random.nextBoolean());
      default -> new Change.React(random.nextBoolean() ? "👍" : "🌲", random.nextBoolean());
    };
  }
}
