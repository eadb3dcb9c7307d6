package io.kodama.feature.users;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.feature.Feature;
import io.kodama.core.room.MembershipChange;
import io.kodama.core.store.AccountStatus;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.core.store.postgres.ParticipationErasure;
import io.kodama.core.user.AccountDeactivation;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Deletes users and erases their data. Thread-safe and blocking. */
public record UserErasure(ChatDatabase database) {

  private static final Sql LOCK_USER = Sql.of("lock_user");
  private static final Sql LIST_ROOMS_TO_LEAVE = Sql.of("list_rooms_to_leave");
  private static final Sql ANONYMIZE_USER = Sql.of("anonymize_user");
  private static final Sql DELETE_PERSONAL_DATA = Sql.of("delete_personal_data");
  private static final Sql LIST_ALL_USER_ROOMS = Sql.of("list_all_user_rooms");
  private static final Sql ERASE_REPORTED_MESSAGES = Sql.of("erase_reported_messages");

  /**
   * Erases a user's name, email address, password, sessions, and group and channel memberships. An
   * anonymous user remains, and the messages are kept. Idempotent.
   */
  public DeleteResult delete(UserId user, List<Sql> featureStatements, Actor by, Instant now) {
    return database.transact(
        "remove user " + user,
        connection -> {
          List<UserId> admins = AccountDeactivation.lockAdmins(connection);
          Optional<Boolean> alreadyDeleted =
              LOCK_USER.on(connection).set("user_id", user).one(row -> row.getBoolean(1));
          if (alreadyDeleted.isEmpty()) {
            return new DeleteResult.Unknown();
          }
          if (alreadyDeleted.get()) {
            return new DeleteResult.Done(List.of(), UserAdminStore.readStatus(connection, user));
          }
          if (admins.equals(List.of(user))) {
            return new DeleteResult.LastAdmin();
          }
          List<Departure> departures = leaveRooms(connection, user, now);
          CredentialRevocation.revokeAll(connection, user, Credential.NONE, now);
          anonymize(connection, user, featureStatements);
          new AuditLogWriter(connection, by, now).add(Action.USER_REMOVED, user.toString());
          return new DeleteResult.Done(departures, UserAdminStore.readStatus(connection, user));
        });
  }

  /**
   * Deletes all messages and reactions of a user in batches of a few hundred, and returns when none
   * is left, except for notes that others have edited. Calling it again after an interruption
   * resumes the work.
   */
  public void deleteMessages(UserId user, Instant now) {
    for (RoomId room : listAllRooms(user)) {
      database.messages().deleteByAuthor(room, user, now);
      new ParticipationErasure(database, room, user, now).deleteReactions();
    }
    database.transact(
        "delete the copies of the messages of user " + user,
        connection -> {
          new StoreEvent.UserMessagesDeleted(user).publish(connection);
          return ERASE_REPORTED_MESSAGES.on(connection).set("user_id", user).update();
        });
  }

  /** Removes a deleted user from the voters of all polls. */
  void eraseVoter(UserId user, Instant now) {
    for (RoomId room : listAllRooms(user)) {
      new ParticipationErasure(database, room, user, now).eraseVoter();
    }
  }

  /** Returns the rooms of which the user is or was a member. */
  List<RoomId> listAllRooms(UserId user) {
    return database
        .query(LIST_ALL_USER_ROOMS)
        .set("user_id", user)
        .all(row -> new RoomId(row.getLong(1)));
  }

  /** Removes the user from all groups and channels. Those that the user owned get a new owner. */
  private static List<Departure> leaveRooms(Connection connection, UserId user, Instant now)
      throws SQLException {
    List<Departure> departures = new ArrayList<>();
    for (RoomId room :
        LIST_ROOMS_TO_LEAVE
            .on(connection)
            .set("user_id", user)
            .all(row -> new RoomId(row.getLong(1)))) {
      MembershipChange change = new MembershipChange(connection, room, user);
      departures.add(new Departure(room, change.remove(user, now)));
    }
    return departures;
  }

  /** Deletes the user's data, and leaves an anonymous account for the messages. Idempotent. */
  static void anonymize(Connection connection, UserId user, List<Sql> featureStatements)
      throws SQLException {
    for (Sql sql : featureStatements) {
      sql.on(connection).set("user_id", user).run();
    }
    Query update = ANONYMIZE_USER.on(connection).set("user_id", user);
    new StoreEvent.UsersChanged(StoreEvent.changedUsers(update)).publish(connection);
    boolean hadProfile = DELETE_PERSONAL_DATA.on(connection).set("user_id", user).updateAny();
    if (hadProfile) {
      new StoreEvent.UsersChanged(List.of(user)).publish(connection);
    }
  }

  static List<Sql> statementsOf(List<Feature> features) {
    return features.stream().flatMap(feature -> feature.userErasureStatements().stream()).toList();
  }

  /** A room from which a deleted user was removed. */
  public record Departure(RoomId room, RoomStore.RemoveMemberResult outcome) {}

  /** The result of {@link #delete}. */
  public sealed interface DeleteResult {

    record Done(List<Departure> left, AccountStatus status) implements DeleteResult {}

    /** The server would have no administrator left; nothing was changed. */
    record LastAdmin() implements DeleteResult {}

    record Unknown() implements DeleteResult {}
  }
}
