package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static io.kodama.core.store.postgres.StoreFixture.draft;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SingleAppendIT {

  /** Holds each insert of messages after its statement has taken its snapshot. */
  private static final Sql PAUSE_INSERTS =
      Sql.parse(
          """
          CREATE FUNCTION pause() RETURNS trigger LANGUAGE plpgsql
          AS $$ BEGIN PERFORM pg_advisory_xact_lock_shared(7); RETURN NULL; END $$;
          CREATE TRIGGER pause BEFORE INSERT ON messages FOR EACH STATEMENT EXECUTE FUNCTION pause()
          """);

  private static final String COUNT_PAUSED =
      """
      SELECT count(*) FROM pg_locks l JOIN pg_database d ON d.oid = l.database
      WHERE locktype = 'advisory' AND NOT granted AND datname = current_database()
      """;

  private final StoreFixture store = new StoreFixture(TestPostgres.withLongTransactions());
  private final SingleAppend single = new SingleAppend(store.database, store::newId);
  private final UserId ann = store.user();
  private final UserId bob = store.user();
  private final RoomId room = store.group(List.of(ann, bob));

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void shouldStorePlainTextAsBatchWouldFindIt() {
    Draft draft = draft(room, ann, "hello");

    Message message = single.tryAppend(draft).orElseThrow();

    assertThat(message.seq()).isEqualTo(1);
    assertThat(store.messages.append(List.of(draft)))
        .containsExactly(new AppendOutcome.Duplicate(message));
    assertHead(1);
  }

  @Test
  void shouldLeaveLinksMentionsAndNonMembersToBatch() {
    assertThat(single.tryAppend(draft(room, ann, "see https://example.com"))).isEmpty();
    assertThat(single.tryAppend(draft(room, ann, "hello @user" + bob.value()))).isEmpty();
    assertThat(single.tryAppend(draft(room, store.user(), "hello"))).isEmpty();
    assertHead(0);
  }

  @Test
  void shouldNotWaitForLockedRoom() {
    Optional<Message> stored =
        store.database.transact(
            "lock the rooms",
            connection -> {
              Sql.parse("SELECT FROM rooms FOR NO KEY UPDATE").on(connection).run();
              return single.tryAppend(draft(room, ann, "hello"));
            });

    assertThat(stored).isEmpty();
    assertHead(0);
  }

  @Test
  void shouldRejectSenderWhoIsRemovedWhileStatementRuns() {
    Draft draft = draft(room, bob, "too late");
    store.database.write(PAUSE_INSERTS).update();

    CompletableFuture<List<AppendOutcome>> outcomes =
        store.database.transact(
            "pause an insert",
            connection -> {
              Sql.parse("SELECT pg_advisory_xact_lock(7)").on(connection).run();
              var append =
                  CompletableFuture.supplyAsync(() -> store.messages.append(List.of(draft)));
              await().until(() -> store.count(COUNT_PAUSED) == 1);
              store.rooms.removeMember(room, bob, NOW.minusSeconds(1));
              return append;
            });

    assertThat(outcomes.join()).containsExactly(new AppendOutcome.NotMember(draft));
    assertHead(0);
  }

  private void assertHead(long seq) {
    assertThat(store.messages.findHeads(List.of(room))).containsEntry(room, new RoomHead(seq, 0));
  }
}
