package io.kodama.feature.slack.streams;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.bots.BotFeatures.Prompt;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.Json;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The titles, statuses and suggested prompts that bots give threads. */
public record AgentThreadStore(Database database, InstantSource clock) {
  public static final Sql ERASE_USER = Sql.of("erase_user");

  /** Stands for the whole room in place of a thread. */
  static final long ROOM = 0;

  private static final Sql SAVE_THREAD = Sql.of("save_thread");
  private static final Sql END_PROCESSING = Sql.of("end_processing");
  private static final Sql LIST_THREADS = Sql.of("list_threads");
  private static final Sql FIND_PROMPTS = Sql.of("find_prompts");
  private static final ObjectMapper JSON = Json.wireMapper().build();
  private static final int MAX_THREADS = 200;

  /** A bot that has crashed never ends its {@code processing} status. */
  private static final Duration MAX_PROCESSING = Duration.ofHours(1);

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record AgentThread(long threadSeq, String userId, @Nullable String title, String status) {}

  /**
   * @param afterSeq the room's newest message when the bot suggested them
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Prompts(@Nullable String title, List<Prompt> items, long afterSeq) {}

  void setTitle(Membership bot, long threadSeq, String title) {
    save(bot, threadSeq, title, "", "");
  }

  /**
   * Returns the thread's title, or an empty string.
   *
   * @param firstTitle ignored if it is empty or the thread has a title
   */
  String setStatus(Membership bot, long threadSeq, String status, String firstTitle) {
    return save(bot, threadSeq, firstTitle, status, "");
  }

  void setPrompts(Membership bot, long threadSeq, Prompts prompts) {
    save(bot, threadSeq, "", "", JSON.valueToTree(prompts).toString());
  }

  private String save(Membership bot, long threadSeq, String title, String status, String prompts) {
    return database
        .write(SAVE_THREAD)
        .set("room_id", bot.room().roomId())
        .set("thread_seq", threadSeq)
        .set("user_id", bot.userId())
        .set("title", title)
        .set("status", status)
        .set("prompts", prompts)
        .set("now", clock.instant())
        .one(row -> row.getString(1))
        .orElse("");
  }

  /** Returns whether the status was {@code processing}. */
  boolean endProcessing(Membership bot, long threadSeq) {
    return database
        .query(END_PROCESSING)
        .set("room_id", bot.room().roomId())
        .set("thread_seq", threadSeq)
        .set("user_id", bot.userId())
        .updateAny();
  }

  /** Returns one thread's entries, or for {@link #ROOM} those of the newest threads. */
  List<AgentThread> list(RoomId room, long threadSeq) {
    return database
        .query(LIST_THREADS)
        .set("room_id", room)
        .set("first", Math.max(1, threadSeq))
        .set("last", threadSeq == ROOM ? Long.MAX_VALUE : threadSeq)
        .set("stale", clock.instant().minus(MAX_PROCESSING))
        .set("limit", MAX_THREADS)
        .all(
            row ->
                new AgentThread(
                    row.getLong(1), row.getString(2), row.getString(3), row.getString(4)));
  }

  Optional<Prompts> findPrompts(RoomId room, long threadSeq) {
    return database
        .query(FIND_PROMPTS)
        .set("room_id", room)
        .set("thread_seq", threadSeq)
        .one(row -> readPrompts(row.getString(1)));
  }

  private static Prompts readPrompts(String json) {
    try {
      return JSON.readValue(json, Prompts.class);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
