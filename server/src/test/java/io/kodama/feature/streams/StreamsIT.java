package io.kodama.feature.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.memory.MemoryDelivery;
import io.kodama.core.live.StreamBuffers.StreamKey;
import io.kodama.core.store.MessagePosition;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.TestJobs;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class StreamsIT {

  private static final Duration IDLE = Duration.ofHours(1);

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bot = api.createBot("read", "write");
  private final RoomId room = api.createGroup(ann, bot);
  private final String path = "/rooms/" + room;
  private final TestStream stream = TestStream.start(bot, room);

  private void expireAfter(Duration elapsed) {
    CoreStores stores = CoreStores.on(api.database, () -> 0);
    try (MemoryDelivery delivery = new MemoryDelivery("expiry")) {
      new StreamExpiry(
              new StreamStore(stores),
              api.streams,
              new StreamText(_ -> false),
              new RoomChangePublisher(delivery, stores.sendingRules()),
              IDLE,
              InstantSource.offset(InstantSource.system(), elapsed))
          .runOnce(TestJobs.unguarded());
    }
  }

  @AfterEach
  void expire() {
    expireAfter(IDLE.multipliedBy(2));
  }

  private void backdateStream(int minutes) {
    Sql update =
        Sql.parse(
            "/* unversioned */ UPDATE messages SET accepted_at = now() - :minutes * interval '1 min' WHERE room_id = :room");
    api.database
        .messages()
        .withLocal(
            new MessagePosition(room, 1),
            "backdate",
            connection -> update.on(connection).set("minutes", minutes).set("room", room).update());
  }

  private void execute(String sql) {
    api.database.autocommit(
        "test",
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }

  private long queryLong(String sql) {
    return api.database.autocommit(
        "test",
        connection -> {
          try (Statement statement = connection.createStatement();
              ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
          }
        });
  }

  @Test
  @Tag("postgres-only") // moving the message takes further transactions
  void shouldWriteTwoTransactionsFor2000Pieces() {
    execute(
        """
        CREATE SCHEMA probe;
        CREATE TABLE probe.writes (id xid8);
        CREATE FUNCTION probe.record() RETURNS trigger LANGUAGE plpgsql AS
          'BEGIN INSERT INTO probe.writes VALUES (pg_current_xact_id()); RETURN NULL; END';
        """);
    try {
      execute(
          """
          DO $$ DECLARE t regclass; BEGIN
            FOR t IN SELECT oid FROM pg_class WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace LOOP
              EXECUTE format('CREATE TRIGGER probe AFTER INSERT OR UPDATE OR DELETE ON %s FOR EACH ROW EXECUTE FUNCTION probe.record()', t);
              COMMIT;
            END LOOP;
          END $$""");
      TestStream answer = TestStream.start(bot, room);
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < 2_000; i++) {
        answer.append(text.length(), i + ",");
        text.append(i).append(',');
      }

      assertThat(answer.finish().text("content")).isEqualTo(text.toString());
      assertThat(queryLong("SELECT count(DISTINCT id) FROM probe.writes")).isEqualTo(2);
    } finally {
      // One table at a time, so that no concurrent reader can cause a deadlock.
      execute(
          """
          DO $$ DECLARE t regclass; BEGIN
            FOR t IN SELECT tgrelid FROM pg_trigger WHERE tgname = 'probe' LOOP
              EXECUTE format('DROP TRIGGER probe ON %s', t);
              COMMIT;
            END LOOP;
            DROP SCHEMA probe CASCADE;
          END $$""");
    }
  }

  @Test
  void shouldMakeEveryStepIdempotent() {
    Map<String, Object> reply = Map.of("client_id", UUID.randomUUID(), "thread_seq", 1);
    JsonNode started = bot.post(path + "/streams", reply).json();
    assertThat(started.get("thread_seq").asInt()).isEqualTo(1);
    assertThat(bot.post(path + "/streams", reply).json()).isEqualTo(started);

    assertThat(stream.append(0, "one")).isEqualTo("3");
    assertThat(stream.append(0, "one")).isEqualTo("3");
    assertThat(stream.append(0, "one two")).isEqualTo("7");
    assertThat(stream.append(4, "six")).isEqualTo("offset_mismatch");
    assertThat(stream.append(8, "gap")).isEqualTo("offset_mismatch");
    assertThat(stream.append(-1, "x")).isEqualTo("invalid");

    JsonNode finished = stream.finish().json();
    assertThat(stream.finish().json()).isEqualTo(finished);
    assertThat(stream.finish("one two").json()).isEqualTo(finished);
    assertThat(stream.finish("other").code()).isEqualTo("closed");
    assertThat(stream.append(7, "!")).isEqualTo("closed");
  }

  @Test
  void shouldTreatTheFinalTextAsTheMessageDespiteTheEditWindow() {
    api.admin().patch("/admin/settings", Map.of("edit_window_s", 60, "link_previews", true));
    await().until(() -> !ann.get("/search?q=Writing").json().findValues("content").isEmpty());
    backdateStream(5);
    stream.append(0, "@" + ann.username() + " camphor https://tree.example");

    JsonNode message = stream.finish().json();

    assertThat(message.fieldNames())
        .toIterable()
        .doesNotContain("edited_at", "streaming", "interrupted");
    assertThat(message.at("/mentions/0/user_id").asText()).isEqualTo(ann.id());
    assertThat(
            queryLong("DELETE FROM link_preview_jobs WHERE room_id = " + room + " RETURNING seq"))
        .isOne();
    await().until(() -> !ann.get("/search?q=camphor").json().findValues("content").isEmpty());
  }

  @Test
  void shouldKeepTheTextWhenAPieceIsTooLargeOrBlocked() {
    api.admin().patch("/admin/settings", Map.of("blocked_words", List.of("plonk")));
    try {
      stream.append(0, "a plonk");
      assertThat(stream.as(ann).text()).isEqualTo("a ");
      assertThat(stream.append(7, "!")).isEqualTo("blocked_word");
      assertThat(stream.finish("plonk").code()).isEqualTo("blocked_word");
    } finally {
      api.admin().patch("/admin/settings", Map.of("blocked_words", List.of()));
    }
    assertThat(stream.append(7, "x".repeat(32_761))).isEqualTo("32768");
    assertThat(stream.append(32_768, "x")).isEqualTo("too_large");
    assertThat(stream.finish().text("content")).hasSize(32_768);
  }

  @Test
  void shouldLetOnlyTheAuthorWriteUntilTheMessageIsDeleted() {
    assertThat(stream.as(ann).append(0, "forged")).isEqualTo("not_allowed");
    assertThat(stream.as(ann).finish("forged").code()).isEqualTo("not_allowed");
    stream.append(0, "secret");

    ann.delete(path + "/messages/1");

    assertThat(stream.text()).isEqualTo(Message.DELETED_CONTENT);
    assertThat(stream.append(6, "!")).isEqualTo("deleted");
    assertThat(stream.finish("secret").code()).isEqualTo("deleted");
  }

  @Test
  void shouldEndTheStreamOfARemovedBotWithItsText() {
    stream.append(0, "so far\ud83c");
    ann.delete(path + "/members/" + bot.id());
    assertThat(stream.append(7, "\udf38")).isEqualTo("not_found");
    expireAfter(Duration.ZERO);
    assertThat(stream.as(ann).message().has("streaming")).isTrue();

    expire();

    assertThat(stream.as(ann).message().has("interrupted")).isTrue();
    assertThat(stream.as(ann).text()).isEqualTo("so far");
  }

  @Test
  void shouldEndAStreamThatMentionsTooManyMembers() {
    stream.append(0, "@all write to a@b.example");
    execute("UPDATE rooms SET members_count = 600 WHERE room_id = " + room);

    expire();

    execute("UPDATE rooms SET members_count = 2 WHERE room_id = " + room);
    assertThat(stream.message().get("content").asText()).isEqualTo("all write to a@b.example");
  }

  @Test
  void shouldEndAStreamInAnArchivedRoom() {
    stream.append(0, "so far");
    execute("UPDATE rooms SET archived_at = now() WHERE room_id = " + room);
    assertThat(stream.append(6, "!")).isEqualTo("not_allowed");

    expire();

    assertThat(stream.message().get("content").asText()).isEqualTo("so far");
  }

  @Test
  void shouldEndAStreamThatLastsTooLong() {
    backdateStream(31);

    assertThat(stream.append(0, "late")).isEqualTo("closed");
    assertThat(stream.text()).isEqualTo(StreamText.NO_TEXT);
  }

  @Test
  void shouldReportALostBufferAndAcceptTheWholeText() {
    stream.append(0, "one");
    api.streams.remove(new StreamKey(room, 1));

    assertThat(stream.append(3, " two")).isEqualTo("offset_mismatch");
    assertThat(stream.finish().code()).isEqualTo("closed");
    assertThat(stream.message().has("interrupted")).isTrue();
    assertThat(stream.finish("one two").text("content")).isEqualTo("one two");
    assertThat(stream.message().has("interrupted")).isFalse();
  }

  @Test
  void shouldBoundTheOpenStreamsOfABot() {
    for (int i = 1; i < StreamService.MAX_STREAMS_PER_BOT; i++) {
      TestStream.start(bot, room);
    }
    Map<String, Object> next = Map.of("client_id", UUID.randomUUID());

    assertThat(bot.post(path + "/streams", next).status()).isEqualTo(429);
    stream.finish("done");
    assertThat(bot.post(path + "/streams", next).status()).isEqualTo(201);
  }
}
