package io.kodama.feature.users;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.Standing;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.core.store.postgres.Part;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Remote;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Keyset;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.SearchKey;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** User administration. Each write is one transaction. */
public final class PeopleStore {

  private static final Sql LIST = Sql.of("people", "list_people");
  private static final Sql KNOWN = Sql.of("people", "known_addresses");
  private static final Sql LOCK_ADMINS = Sql.of("people", "lock_admins");
  private static final Sql LOCK_PERSON = Sql.of("people", "lock_person");
  private static final Sql CHANGE = Sql.of("people", "change_person");

  private static final Sql LOCK_USER = Sql.of("people", "lock_user");

  /** Small enough that each transaction takes only tens of milliseconds. */
  private static final int MESSAGES_AT_ONCE = 500;

  private static final int PLACES_AT_ONCE = 1_000;

  private final PostgresDatabase database;

  public PeopleStore(PostgresDatabase database) {
    this.database = database;
  }

  /**
   * Lists users whose name or email address contains a text, ignoring case, newest first. Bots are
   * found by name but omitted from the unfiltered list.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<Person> page(String part, @Nullable String cursor, int limit) {
    long before = Keyset.before(cursor);
    return Keyset.slice(
        database.read(
            "list people",
            connection -> {
              try (Query statement = LIST.on(connection)) {
                statement.set("before", before);
                statement.set("part", SqlValues.key(part));
                statement.set("folded", SearchKey.part(part));
                statement.set("limit", limit + 1);
                return statement.all(PeopleStore::person);
              }
            }),
        limit,
        person -> person.user().userId().value());
  }

  private static Person person(ResultSet row) throws SQLException {
    return new Person(
        UserStore.readUser(row),
        row.getString(6),
        row.getBoolean(7),
        SqlValues.instantOrNull(row, 8),
        row.getBoolean(9));
  }

  /** Returns the status of each of these lowercase email addresses that is in use. */
  public Map<String, Known> known(Collection<String> emails, Instant now) {
    return database.autocommit(
        "find known addresses",
        connection -> {
          try (Query statement = KNOWN.on(connection)) {
            statement.setTexts("emails", emails, SqlValues::key);
            statement.set("now", now);
            Map<String, Known> known = new HashMap<>();
            statement.all(
                row ->
                    known.put(
                        row.getString(1), row.getBoolean(2) ? Known.HAS_ACCOUNT : Known.INVITED));
            return known;
          }
        });
  }

  /**
   * Updates the fields that are present. Deactivating a user ends all of the user's sessions and
   * revokes the credentials that the user issued.
   */
  public Outcome change(UserId user, Change change, Actor by, Instant now) {
    return database.transact(
        "change user " + user,
        connection -> {
          boolean ofRights = change.admin().isPresent() || change.deactivated().isPresent();
          List<UserId> admins = ofRights ? lockAdmins(connection) : List.of();
          Optional<Person> found = lock(connection, user);
          if (found.isEmpty()) {
            return new Outcome.Unknown();
          }
          Person before = found.get();
          boolean admin = change.admin().orElse(before.user().admin());
          boolean deactivated = change.deactivated().orElse(before.deactivated());
          if (before.bot() && admin) {
            return new Outcome.IsBot();
          }
          if (admins.equals(List.of(user)) && (!admin || deactivated)) {
            return new Outcome.LastAdmin();
          }
          String email =
              change.email().isEmpty()
                  ? before.email()
                  : change.email().filter(text -> !text.isEmpty()).orElse(null);
          write(connection, user, email, admin, deactivated);
          if (change.displayName().isPresent()) {
            UserStore.rename(connection, user, change.displayName().get());
          }
          if (deactivated != before.deactivated()) {
            // Also on reactivation, so that credentials issued in between do not become valid.
            CredentialRevocation.revokeAll(connection, user, Credential.NONE, now);
          }
          Person after = lock(connection, user).orElseThrow();
          tell(new AuditLog(connection, by, now), before, after);
          return new Outcome.Done(after, standing(connection, user));
        });
  }

  /**
   * Erases a user's name, email address, password, sessions, and group and channel memberships. An
   * anonymous user remains, and the messages are kept. Idempotent.
   */
  public Removed remove(UserId user, Actor by, Instant now) {
    return database.transact(
        "remove user " + user,
        connection -> {
          List<UserId> admins = lockAdmins(connection);
          Optional<Boolean> former;
          try (Query statement = LOCK_USER.on(connection)) {
            statement.set("user_id", user.value());
            former = statement.one(row -> row.getBoolean(1));
          }
          if (former.isEmpty()) {
            return new Removed.Unknown();
          }
          if (former.get()) {
            return new Removed.Done(List.of(), standing(connection, user));
          }
          if (admins.equals(List.of(user))) {
            return new Removed.LastAdmin();
          }
          Removal removal = new Removal(connection, database.remoteInTransaction(), user);
          List<Departure> left = removal.leaveRooms(now);
          CredentialRevocation.revokeAll(connection, user, Credential.NONE, now);
          removal.forget();
          new AuditLog(connection, by, now).add(Action.USER_REMOVED, user.toString());
          return new Removed.Done(left, standing(connection, user));
        });
  }

  /**
   * Deletes all messages of a user in batches of a few hundred, and returns when none is left.
   * Calling it again after an interruption resumes the work.
   */
  public void deleteMessages(UserId user, Instant now) {
    List<RoomId> rooms =
        database.autocommit(
            "list rooms of user " + user,
            connection ->
                new Removal(connection, database.remoteInTransaction(), user).roomsEver());
    for (RoomId room : rooms) {
      int deleted;
      do {
        deleted =
            database.transact(
                "delete messages of user " + user,
                connection ->
                    new Removal(connection, database.remoteInTransaction(), user)
                        .deleteMessages(room, MESSAGES_AT_ONCE, now));
      } while (deleted == MESSAGES_AT_ONCE);
      Remote remote = database.remote();
      if (remote != null) {
        deleteRemote(remote, room, user, now);
      }
    }
  }

  /** The external store has no index by author, so this scans the whole room. */
  private void deleteRemote(Remote remote, RoomId room, UserId user, Instant now) {
    Part part = Part.none(room);
    do {
      part =
          remote
              .rows()
              .read(List.of(Part.Asked.first(room, part.upTo(), Long.MAX_VALUE, PLACES_AT_ONCE)))
              .getFirst();
      List<Message> messages = part.messages();
      database.transact(
          "delete remote messages of user " + user,
          connection -> {
            new Removal(connection, database.remoteInTransaction(), user).delete(messages, now);
            return true;
          });
    } while (part.messages().size() == PLACES_AT_ONCE);
  }

  /**
   * Returns the server's administrators and locks their rows, so that no concurrent transaction can
   * demote them.
   */
  private static List<UserId> lockAdmins(Connection connection) throws SQLException {
    try (Query statement = LOCK_ADMINS.on(connection)) {
      return statement.all(row -> new UserId(row.getLong(1)));
    }
  }

  private static Standing standing(Connection connection, UserId user) throws SQLException {
    return UserStore.standings(connection, List.of(user)).getFirst();
  }

  private static Optional<Person> lock(Connection connection, UserId user) throws SQLException {
    try (Query statement = LOCK_PERSON.on(connection)) {
      statement.set("user_id", user.value());
      return statement.one(PeopleStore::person);
    }
  }

  private static void write(
      Connection connection,
      UserId user,
      @Nullable String email,
      boolean admin,
      boolean deactivated)
      throws SQLException {
    try (Query statement = CHANGE.on(connection)) {
      statement.set("email", email);
      statement.set("is_admin", admin);
      statement.set("deactivated", deactivated);
      statement.set("user_id", user.value());
      statement.update();
    }
  }

  private static void tell(AuditLog log, Person before, Person after) throws SQLException {
    String user = after.user().userId().toString();
    if (before.deactivated() != after.deactivated()) {
      log.add(after.deactivated() ? Action.USER_DEACTIVATED : Action.USER_REACTIVATED, user);
    }
    if (before.user().admin() != after.user().admin()) {
      log.add(after.user().admin() ? Action.ADMIN_NAMED : Action.ADMIN_ENDED, user);
    }
    if (!before.user().displayName().equals(after.user().displayName())) {
      log.add(Action.USER_CHANGED, user, "display_name: " + after.user().displayName());
    }
    if (!Objects.equals(before.email(), after.email())) {
      log.add(Action.USER_CHANGED, user, "email");
    }
  }

  /** How an email address is in use. */
  public enum Known {
    HAS_ACCOUNT,
    /** A valid invitation was sent to the address. */
    INVITED
  }

  /**
   * A user as administrators see it.
   *
   * @param email null for none
   * @param lastUsedAt the last sign-in or session refresh; null if unknown
   * @param bot whether it is a bot account
   */
  public record Person(
      User user,
      @Nullable String email,
      boolean deactivated,
      @Nullable Instant lastUsedAt,
      boolean bot) {}

  /**
   * The fields to update.
   *
   * @param email an empty string removes the address
   */
  public record Change(
      Optional<String> displayName,
      Optional<String> email,
      Optional<Boolean> admin,
      Optional<Boolean> deactivated) {}

  /** The result of an update. */
  public sealed interface Outcome {

    record Done(Person person, Standing standing) implements Outcome {}

    /** The server would have no administrator left; nothing was changed. */
    record LastAdmin() implements Outcome {}

    /** A bot cannot be an administrator; nothing was changed. */
    record IsBot() implements Outcome {}

    record Unknown() implements Outcome {}
  }

  /** A room from which a deleted user was removed. */
  public record Departure(RoomId room, RoomStore.Removed outcome) {}

  /** The result of {@link #remove}. */
  public sealed interface Removed {

    record Done(List<Departure> left, Standing standing) implements Removed {}

    /** The server would have no administrator left; nothing was changed. */
    record LastAdmin() implements Removed {}

    record Unknown() implements Removed {}
  }
}
