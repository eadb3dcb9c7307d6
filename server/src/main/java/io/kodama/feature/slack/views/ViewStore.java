package io.kodama.feature.slack.views;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.Json;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores views. The changes of one user's views are serialized, and a rejected one throws a {@link
 * SlackException}. Thread-safe; calls block.
 *
 * @param onChange called after the commit of each change
 */
record ViewStore(Database database, LongSupplier ids, Consumer<ViewPlacement> onChange) {
  static final Sql ERASE_USER = Sql.of("erase_user");
  static final Sql DELETE_EXPIRED = Sql.of("delete_expired");

  private static final int MAX_STACK_DEPTH = 3;

  /** Counts the modals in all tabs. A further view closes the oldest. */
  private static final int MAX_OPEN_PER_USER = 12;

  private static final String UNIQUE_VIOLATION = "23505";

  private static final Sql LOCK_USER = Sql.of("lock_user");
  private static final Sql FIND = Sql.of("find_view");
  private static final Sql FIND_BY_EXTERNAL_ID = Sql.of("find_by_external_id");
  private static final Sql FIND_HOME = Sql.of("find_home");
  private static final Sql HAS_HOME = Sql.of("has_home");
  private static final Sql HAS_SUBMISSION = Sql.of("has_submission");
  private static final Sql LIST_MODALS = Sql.of("list_modals");
  private static final Sql LIST_STACK = Sql.of("list_stack");
  private static final Sql RELEASE_EXTERNAL_ID = Sql.of("release_external_id");
  private static final Sql INSERT = Sql.of("insert_view");
  private static final Sql LIST_EXCESS = Sql.of("list_excess_modals");
  private static final Sql UPDATE = Sql.of("update_view");
  private static final Sql CLOSE = Sql.of("close_views");
  private static final Sql BEGIN_SUBMISSION = Sql.of("begin_submission");
  private static final Sql END_SUBMISSION = Sql.of("end_submission");

  static SlackException notFound() {
    return new SlackException("not_found", "The view does not exist or is closed.");
  }

  Optional<BotView> find(long id) {
    return database.query(FIND).set("view_id", id).one(ViewStore::read);
  }

  Optional<BotView> findByExternalId(UserId bot, String externalId) {
    return database
        .query(FIND_BY_EXTERNAL_ID)
        .set("bot_id", bot)
        .set("external_id", externalId)
        .one(ViewStore::read);
  }

  Optional<BotView> findHome(UserId bot, UserId user) {
    return database.query(FIND_HOME).set("bot_id", bot).set("user_id", user).one(ViewStore::read);
  }

  /** Whether the bot has published a Home tab for any user. */
  boolean hasHome(UserId bot) {
    return database.query(HAS_HOME).set("bot_id", bot).exists();
  }

  boolean hasSubmission(UserId bot) {
    return database.query(HAS_SUBMISSION).set("bot_id", bot).exists();
  }

  /** Returns the open views of a browser tab, with the visible one last. */
  List<BotView> listModals(UserId user, String tabId) {
    return database
        .query(LIST_MODALS)
        .set("user_id", user)
        .set("tab_id", tabId)
        .all(ViewStore::read);
  }

  BotView open(ViewPlacement placement, ViewContent content, long triggerId) {
    long id = ids.getAsLong();
    return change(
        placement,
        connection ->
            insert(connection, new BotView(id, placement, id, null, 1, content, false), triggerId));
  }

  /** Adds a view to the stack that contains another. */
  BotView push(BotView below, ViewContent content, @Nullable Long triggerId) {
    long id = ids.getAsLong();
    return change(
        below.placement(),
        connection -> {
          List<Long> stack = listStack(connection, below);
          if (stack.isEmpty()) {
            throw notFound();
          }
          if (stack.size() >= MAX_STACK_DEPTH) {
            throw new SlackException(
                "push_limit_reached", "A modal can have at most " + MAX_STACK_DEPTH + " views.");
          }
          var view =
              new BotView(
                  id, below.placement(), below.rootId(), stack.getLast(), 1, content, false);
          return insert(connection, view, triggerId);
        });
  }

  /** Replaces a view's content. A null hash matches any version. */
  BotView update(BotView view, ViewContent content, @Nullable String hash) {
    return change(
        view.placement(),
        connection -> {
          Optional<BotView> current =
              FIND.on(connection).set("view_id", view.id()).one(ViewStore::read);
          return replace(connection, current.orElseThrow(ViewStore::notFound), content, hash);
        });
  }

  BotView publish(ViewPlacement home, ViewContent content, @Nullable String hash) {
    long id = ids.getAsLong();
    return change(
        home,
        connection -> {
          Optional<BotView> current =
              FIND_HOME
                  .on(connection)
                  .set("bot_id", home.bot())
                  .set("user_id", home.user())
                  .one(ViewStore::read);
          return current.isPresent()
              ? replace(connection, current.get(), content, hash)
              : insert(connection, new BotView(id, home, id, null, 1, content, false), null);
        });
  }

  /** Closes a view or its whole stack, and returns the number of views that were open. */
  int close(BotView view, boolean wholeStack) {
    return change(
        view.placement(),
        connection ->
            closeAll(connection, wholeStack ? listStack(connection, view) : List.of(view.id())));
  }

  /** Leases a view. Returns false if it is leased, closed, covered, or has another version. */
  boolean tryBeginSubmission(BotView view) {
    return database
        .write(BEGIN_SUBMISSION)
        .set("view_id", view.id())
        .set("version", view.version())
        .updateAny();
  }

  void endSubmission(BotView view) {
    database.write(END_SUBMISSION).set("view_id", view.id()).update();
  }

  private <T> T change(ViewPlacement placement, Database.Work<T> work) {
    T result =
        database.transact(
            "change a view",
            connection -> {
              if (!LOCK_USER.on(connection).set("user_id", placement.user()).exists()) {
                throw new SlackException("user_not_found");
              }
              try {
                return work.run(connection);
              } catch (SQLException e) {
                if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
                  throw new SlackException(
                      "duplicate_external_id", "Another view of this bot has this external_id.");
                }
                throw e;
              }
            });
    onChange.accept(placement);
    return result;
  }

  private static BotView insert(Connection connection, BotView view, @Nullable Long triggerId)
      throws SQLException {
    releaseExternalId(connection, view, view.content());
    RoomId room = view.placement().room();
    BotView inserted =
        withContent(INSERT.on(connection), view, view.content())
            .set("bot_id", view.bot())
            .set("user_id", view.user())
            .set("root_id", view.rootId())
            .setOrNull("previous_id", view.previousId())
            .set("tab_id", view.placement().tabId())
            .setOrNull("room_id", room == null ? null : room.value())
            .setOrNull("trigger_id", triggerId)
            .one(ViewStore::read)
            .orElseThrow(
                () ->
                    new SlackException(
                        "exchanged_trigger_id", "A trigger_id opens only one view."));
    closeAll(
        connection,
        LIST_EXCESS
            .on(connection)
            .set("user_id", view.user())
            .set("kept", MAX_OPEN_PER_USER)
            .all(row -> row.getLong(1)));
    return inserted;
  }

  private static BotView replace(
      Connection connection, BotView view, ViewContent content, @Nullable String hash)
      throws SQLException {
    if (hash != null && !hash.equals(view.hash())) {
      throw new SlackException("hash_conflict", "The view has changed since this hash was issued.");
    }
    releaseExternalId(connection, view, content);
    return withContent(UPDATE.on(connection), view, content)
        .one(ViewStore::read)
        .orElseThrow(ViewStore::notFound);
  }

  private static void releaseExternalId(Connection connection, BotView view, ViewContent content)
      throws SQLException {
    if (content.externalId() != null) {
      RELEASE_EXTERNAL_ID
          .on(connection)
          .set("bot_id", view.bot())
          .set("external_id", content.externalId())
          .set("user_id", view.user())
          .set("tab_id", view.placement().tabId())
          .update();
    }
  }

  private static Query withContent(Query query, BotView view, ViewContent content) {
    return query
        .set("view_id", view.id())
        .set("external_id", content.externalId())
        .set("source", content.source().toString())
        .set("content", content.shown().toString());
  }

  private static List<Long> listStack(Connection connection, BotView view) throws SQLException {
    return LIST_STACK
        .on(connection)
        .set("user_id", view.user())
        .set("root_id", view.rootId())
        .all(row -> row.getLong(1));
  }

  private static int closeAll(Connection connection, List<Long> viewIds) throws SQLException {
    return CLOSE.on(connection).setLongs("view_ids", viewIds, id -> id).update();
  }

  private static BotView read(ResultSet row) throws SQLException {
    Long room = row.getObject("room_id", Long.class);
    return new BotView(
        row.getLong("view_id"),
        new ViewPlacement(
            new UserId(row.getLong("bot_id")),
            new UserId(row.getLong("user_id")),
            row.getString("tab_id"),
            room == null ? null : new RoomId(room)),
        row.getLong("root_id"),
        row.getObject("previous_id", Long.class),
        row.getLong("version"),
        new ViewContent(parse(row.getString("source")), parse(row.getString("content"))),
        row.getBoolean("submitting"));
  }

  private static ObjectNode parse(String json) {
    try {
      return Json.JSON.readValue(json, ObjectNode.class);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
