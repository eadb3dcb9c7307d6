package io.kodama.feature.saved;

import io.kodama.core.store.Listed;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.postgres.Place;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Remote;
import io.kodama.core.store.postgres.RemotePlaces;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.MessageId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.Keyset;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Each user's private list of saved messages. Saved messages of a room that the user has left are
 * hidden until the user rejoins.
 */
public final class SavedStore {

  private static final Sql SAVE = Sql.of("saved", "save_message");
  private static final Sql UNSAVE = Sql.of("saved", "unsave_message");
  private static final Sql LIST = Sql.of("saved", "saved_messages");

  private final PostgresDatabase database;

  public SavedStore(PostgresDatabase database) {
    this.database = database;
  }

  public Saved save(UserId user, MessageId message) {
    Work<Saved> save =
        connection -> {
          try (Query statement = SAVE.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("message_id", message.value());
            return statement
                .one(row -> row.getBoolean(1) ? Saved.DELETED : Saved.DONE)
                .orElse(Saved.NO_MESSAGE);
          }
        };
    Optional<MessagePlace> place = find(user, message);
    Remote remote = database.remoteInTransaction();
    if (remote == null || place.isEmpty()) {
      return database.autocommit("save message " + message, save);
    }
    return database.transact(
        "save message " + message,
        connection -> {
          remote.arrivals().keep(connection, List.of(Place.of(place.get())));
          return save.run(connection);
        });
  }

  /**
   * Finds the position of a message that may be in the external store. Returns empty if there is no
   * such store.
   */
  private Optional<MessagePlace> find(UserId user, MessageId message) {
    Remote remote = database.remote();
    return remote == null
        ? Optional.empty()
        : new RemotePlaces(database, remote.rows()).find(user, message);
  }

  /**
   * Removes a saved message. Returns false if the message does not exist or is not visible to the
   * user.
   */
  public boolean unsave(UserId user, MessageId message) {
    boolean isHere =
        database.autocommit(
            "save message " + message + " no more",
            connection -> {
              try (Query statement = UNSAVE.on(connection)) {
                statement.set("user_id", user.value());
                statement.set("message_id", message.value());
                return statement.one(row -> row.getLong(1)).isPresent();
              }
            });
    return isHere || find(user, message).isPresent();
  }

  /**
   * Lists the saved messages that the user may see, most recently saved first, excluding deleted
   * ones.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<Listed> saved(UserId user, @Nullable String cursor, int limit) {
    long before = Keyset.before(cursor);
    return Keyset.slice(
        database.autocommit(
            "read saved messages of user " + user,
            connection -> {
              try (Query statement = LIST.on(connection)) {
                statement.set("user_id", user.value());
                statement.set("before", before);
                statement.set("limit", limit + 1);
                return statement.all(Rows::listed);
              }
            }),
        limit,
        Listed::place);
  }

  /** The result of saving a message. */
  public enum Saved {
    /** The message is saved, possibly from before. */
    DONE,
    /** The message has been deleted. */
    DELETED,
    /** The message does not exist or is not visible to the user. */
    NO_MESSAGE
  }
}
