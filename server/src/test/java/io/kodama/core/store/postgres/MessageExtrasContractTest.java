package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.core.store.Viewer;
import io.kodama.feature.attachments.FileStore;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Confirmations;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageKey;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.Poll;
import io.kodama.model.Revision;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract for storing polls, confirmations, forwards, link previews and calls. */
public abstract class MessageExtrasContractTest {
  private List<UserId> users;
  private UserId ann;
  private UserId bob;
  private RoomId room;

  protected abstract StoreFixture stores();

  @BeforeEach
  void createRoom() {
    users = stores().users(8);
    ann = users.get(0);
    bob = users.get(1);
    room = stores().group(users);
  }

  private Draft draft(String content, MessageExtras extras, FileId... files) {
    return new DraftBuilder(room, ann, content, NOW).fileIds(List.of(files)).extras(extras).build();
  }

  private void append(Draft... drafts) {
    stores().messages().append(List.of(drafts));
  }

  private void sendPoll(boolean anonymous) {
    append(
        draft(
            "Lunch?",
            new SendOptions(Poll.of(List.of("soba", "udon"), true, anonymous), true, null)
                .toExtras()));
  }

  private ChangeRequest request(long seq, UserId user, Change change) {
    return new ChangeRequest(room, seq, user, change, false, Instant.EPOCH, NOW);
  }

  private Outcome apply(long seq, UserId user, Change change) {
    return stores().changes().apply(List.of(request(seq, user, change))).getFirst();
  }

  private Message read(long seq) {
    return stores().messages().readRange(room, seq, seq, 1).getFirst();
  }

  private long rows(String table) {
    return stores().count("SELECT count(*) FROM " + table + " WHERE room_id = " + room);
  }

  private void execute(String sql) {
    stores().database.write(Sql.parse(sql)).update();
  }

  @Test
  void shouldKeepSourceOfLongMessageUntilItIsEditedOrDeleted() {
    MessageExtras extras = MessageExtras.NONE.withSource("{}");
    Draft draft = draft("x".repeat(32_768), extras);
    append(draft, draft("second", extras));
    apply(1, bob, new Change.React("ok", true));

    assertThat(
            stores()
                .messages()
                .findStored(List.of(MessageKey.of(draft), MessageKey.of(draft("unsent", extras)))))
        .containsExactly(read(1));
    assertThat(read(1).extras()).isEqualTo(extras);

    apply(1, ann, new Change.Edit("short", null));
    apply(2, ann, new Change.Delete());

    assertThat(List.of(read(1), read(2)))
        .extracting(Message::extras)
        .containsOnly(MessageExtras.NONE);
  }

  @Test
  void shouldIndexARequestInTheTransactionsThatChangeIt() {
    UserId cy = users.get(2);
    MessageRequest approval =
        new MessageRequest(
            MessageRequest.Kind.APPROVAL,
            null,
            List.of(new Assignee(bob), new Assignee(cy)),
            true,
            LocalDate.of(2027, 1, 31),
            null);
    append(
        draft("A laptop", MessageExtras.NONE.withRequest(approval)),
        draft("A desk", MessageExtras.NONE));
    apply(2, ann, new Change.SetRequest(approval));
    assertThat(List.of(read(1), read(2))).allMatch(one -> approval.equals(one.extras().request()));
    assertThat(rows("request_entries")).isEqualTo(6);

    Change approve = new Change.RespondToRequest(MessageRequest.Status.APPROVED, "A laptop");
    stores()
        .changes()
        .apply(
            List.of(
                request(1, bob, approve),
                request(1, ann, new Change.Edit("Two laptops", null)),
                request(1, cy, approve),
                request(2, ann, new Change.Delete())));

    assertThat(read(1).content()).isEqualTo("A laptop");
    assertThat(read(1).extras().request()).matches(MessageRequest::isFinished);
    assertThat(rows("request_entries")).isEqualTo(1);
  }

  @Test
  void shouldMatchModelAfterRandomBatchesOfResponses() {
    sendPoll(false);
    Random random = new Random(41);
    List<Set<Integer>> ballots = List.of(Set.of(), Set.of(0), Set.of(1), Set.of(0, 1));
    LinkedHashMap<UserId, Set<Integer>> votes = new LinkedHashMap<>();
    Map<UserId, Boolean> confirmed = new HashMap<>();
    for (int round = 0; round < 20; round++) {
      List<ChangeRequest> batch = new ArrayList<>();
      for (int i = random.nextInt(1, 12); i > 0; i--) {
        UserId user = users.get(random.nextInt(1, users.size()));
        Set<Integer> ballot = ballots.get(random.nextInt(ballots.size()));
        if (!ballot.equals(votes.get(user))) {
          votes.putFirst(user, ballot);
        }
        confirmed.put(user, random.nextBoolean());
        batch.add(request(1, user, new Change.Vote(ballot)));
        batch.add(request(1, user, new Change.Confirm(confirmed.get(user))));
      }
      if (random.nextBoolean()) {
        batch.add(request(1, bob, new Change.React("ok", random.nextBoolean())));
      }
      stores().changes().apply(batch);

      MessageExtras extras =
          stores()
              .changes()
              .withOwnReactions(
                  new Viewer(bob, Credential.ofSession(bob, 1), true), List.of(read(1)))
              .getFirst()
              .extras();
      assertThat(extras.confirmations())
          .isEqualTo(
              new Confirmations(
                  Collections.frequency(confirmed.values(), true),
                  confirmed.getOrDefault(bob, false)));
      for (int index : List.of(0, 1)) {
        List<UserId> voters =
            votes.keySet().stream().filter(user -> votes.get(user).contains(index)).toList();
        Poll.Option option = extras.poll().options().get(index);
        assertThat(option)
            .isEqualTo(
                new Poll.Option(
                    option.text(),
                    voters.size(),
                    voters.stream().limit(3).toList(),
                    voters.contains(bob)));
      }
    }
  }

  @Test
  void shouldRejectNewTextWhileAMessageHasResponses() {
    sendPoll(false);
    List<Change> rewrites =
        List.of(
            new Change.Edit("Pay cut?", null),
            new Change.BotUpdate("Pay cut?", List.of()),
            new Change.BotUpdate(null, List.of(new Button("b", "Pay cut", null))),
            new Change.BotUpdate(null, List.of(), "{}", null));
    for (Change response : List.of(new Change.Vote(Set.of(0)), new Change.Confirm(true))) {
      for (Change rewrite : rewrites) {
        assertThat(
                stores()
                    .changes()
                    .apply(List.of(request(1, bob, response), request(1, ann, rewrite))))
            .endsWith(new Outcome.Rejected(RejectionReason.HAS_RESPONSES));
      }
      apply(1, bob, new Change.Vote(Set.of()));
      apply(1, bob, new Change.Confirm(false));
    }

    assertThat(apply(1, ann, rewrites.getFirst())).isInstanceOf(Outcome.Done.class);
  }

  @Test
  void shouldRejectResponsesThatAnEditHasOvertaken() {
    sendPoll(false);
    Outcome rejected = new Outcome.Rejected(RejectionReason.TEXT_CHANGED);
    List<ChangeRequest> batch =
        List.of(
            request(1, ann, new Change.Edit("Pay cut?", null)),
            request(1, bob, new Change.Vote(Set.of(0), "Lunch?", Credential.NONE)),
            request(1, bob, new Change.Confirm(true, "Lunch?")));

    assertThat(stores().changes().apply(batch)).endsWith(rejected, rejected);
    assertThat(rows("message_responses")).isZero();
  }

  @Test
  void shouldLetOnlySessionsReplaceAnAnonymousVoteOfTheSameBatch() {
    sendPoll(true);
    Credential key = Credential.ofApiKey(7).withOwner(new Credential.Holder(bob, 0, 0));
    List<ChangeRequest> batch =
        List.of(
            request(1, bob, new Change.Vote(Set.of(0), null, Credential.ofSession(bob, 1))),
            request(1, bob, new Change.Vote(Set.of(1), null, Credential.ofSession(bob, 2))),
            request(1, bob, new Change.Vote(Set.of(0), null, key)));

    assertThat(stores().changes().apply(batch))
        .endsWith(new Outcome.Rejected(RejectionReason.ALREADY_VOTED));
    assertThat(read(1).extras().poll().options())
        .extracting(Poll.Option::count)
        .containsExactly(0L, 1L);
  }

  /** During a rolling upgrade, a process of 0.5.0 compares the stored credential with the token. */
  @Test
  void shouldStoreAnAnonymousVoteWithoutAKeyThatItsTokenDoesNotState() {
    sendPoll(true);
    Credential token =
        Credential.ofApiKey(Credential.UNRECORDED_KEY).withOwner(new Credential.Holder(bob, 0, 5));

    apply(1, bob, new Change.Vote(Set.of(0), null, token));

    assertThat(
            stores()
                .count(
                    "SELECT count(*) FROM message_responses WHERE room_id = %s AND credential = '%s_0_5'"
                        .formatted(room, bob)))
        .isOne();
    assertThat(apply(1, bob, new Change.Vote(Set.of(1), null, token)))
        .isInstanceOf(Outcome.Done.class);
  }

  @Test
  void shouldNotListAnonymousVoters() {
    sendPoll(true);
    apply(1, bob, new Change.Vote(Set.of(0)));
    apply(1, bob, new Change.Confirm(true));

    assertThat(read(1).extras().poll().options().getFirst())
        .isEqualTo(new Poll.Option("soba", 1, List.of(), null));
    assertThat(stores().changes().listPublicResponses(room, List.of(read(1))))
        .containsExactly(new OwnReaction(1, OwnReaction.CONFIRMATION, bob, true));
  }

  @Test
  void shouldDeleteResponsesWithTheirMessage() {
    sendPoll(false);
    apply(1, bob, new Change.Confirm(true));
    stores()
        .changes()
        .apply(
            List.of(
                request(1, bob, new Change.Vote(Set.of(0))), request(1, ann, new Change.Delete())));

    assertThat(read(1).extras()).isEqualTo(MessageExtras.NONE);
    assertThat(rows("message_responses")).isZero();
  }

  @Test
  void shouldHoldOptionsAndDeleteResponsesOfDeletedRoom() {
    sendPoll(false);
    sendPoll(false);
    apply(1, bob, new Change.Confirm(true));
    execute(
        "INSERT INTO legal_holds (room_id, name, reason, created_at) VALUES ("
            + room
            + ", 'n', 'r', now())");
    apply(2, ann, new Change.Delete());
    stores().rooms().delete(room, Actor.OPERATOR, NOW);
    RemoteTier remote = stores().database.remote();
    if (remote != null) {
      RemoteStoreCleanup cleanup = new RemoteStoreCleanup(stores().database, remote);
      while (cleanup.step()) {}
    } else {
      execute("/* unversioned */ DELETE FROM messages WHERE room_id = " + room);
    }

    assertThat(rows("message_responses")).isZero();
    assertThat(
            stores()
                .database
                .query(
                    Sql.parse(
                        "SELECT content || snapshot::text FROM held_messages WHERE room_id = "
                            + room))
                .all(row -> row.getString(1)))
        .hasSize(2)
        .allSatisfy(held -> assertThat(held).contains("Lunch?", "soba", "udon"))
        .anySatisfy(held -> assertThat(held).contains(bob + ", \"/confirmation\""));
  }

  @Test
  void shouldKeepCallUntilItsMessageIsDeleted() {
    MessageExtras extras = MessageExtras.NONE.withCall(new MessageExtras.Call(65, users, false));
    append(draft("Call ended", extras));
    apply(1, bob, new Change.React("ok", true));
    assertThat(read(1).extras()).isEqualTo(extras);

    apply(1, ann, new Change.Delete());
    assertThat(read(1).extras().call()).isNull();
  }

  @Test
  void shouldCopyForwardedFilesOnceAndKeepThemUntilTheForwardIsDeleted() {
    FileId file = new FileId(stores().newId());
    stores().files().registerPending(file);
    stores()
        .files()
        .add(
            new FileStore.NewFile(
                new Attachment(file, "a.txt", "text/plain", 4, null, null, List.of()),
                room,
                ann,
                ByteBuffer.allocate(32),
                NOW));
    append(draft("@all", MessageExtras.NONE, file));
    Forwarded source = stores().messages().readForForward(ann, room, 1).orElseThrow();
    Draft forward = draft("@all", MessageExtras.NONE.withForwarded(source));
    append(forward);
    append(forward);
    apply(1, ann, new Change.Delete());

    assertThat(read(2).mentions()).isEmpty();
    assertThat(rows("files")).isOne();
    Attachment copy = read(2).extras().forwarded().files().getFirst();
    assertThat(copy.fileId()).isNotEqualTo(file);
    assertThat(stores().files().listByRoom(room, null, 10).items())
        .extracting(FileStore.RoomFile::file)
        .containsExactly(copy);

    apply(2, ann, new Change.Delete());
    assertThat(rows("files")).isZero();
  }

  @Test
  void shouldSetLinksOnlyForCurrentTextUntilAuthorRemovesThem() {
    List<Link> links = List.of(new Link("http://localhost/", "Title", null, null, null));
    append(draft("new", MessageExtras.NONE));
    apply(1, ann, new Change.SetLinks("old", links));
    assertThat(read(1).isPlain()).isTrue();

    apply(1, ann, new Change.SetLinks("new", links));
    apply(1, ann, new Change.SetLinks("new", links));
    assertThat(apply(1, bob, new Change.RemoveLinks()))
        .isEqualTo(new Outcome.Rejected(RejectionReason.NOT_ALLOWED));
    assertThat(read(1).extras().links()).isEqualTo(links);
    assertThat(read(1).revision()).isEqualTo(new Revision(1, null, null, List.of(), null));

    apply(1, ann, new Change.RemoveLinks());
    apply(1, ann, new Change.SetLinks("new", links));
    assertThat(read(1).extras().links()).isEmpty();
  }

  @Test
  void shouldQueueLinkPreviewJobsForNewAndEditedLinks() {
    String url = "http://localhost/";
    append(draft(url, MessageExtras.NONE));
    execute("UPDATE team_settings SET link_previews = true");
    Draft linked = draft(url, MessageExtras.NONE);
    append(
        linked,
        draft("plain", MessageExtras.NONE),
        draft(url, MessageExtras.NONE).asImported(MessageExtras.NONE));
    append(linked, draft("@all " + url, MessageExtras.NONE));
    apply(3, ann, new Change.Edit(url, null));
    execute("UPDATE team_settings SET link_previews = false");
    apply(4, ann, new Change.SetLinks(url, List.of(new Link(url, "Title", null, null, null))));
    apply(4, ann, new Change.Edit("plain", null));

    assertThat(
            stores()
                .database
                .query(
                    Sql.parse(
                        "SELECT seq FROM link_preview_jobs WHERE room_id = "
                            + room
                            + " ORDER BY job_id"))
                .all(row -> row.getInt(1)))
        .containsExactly(2, 5, 3, 4);
  }
}
