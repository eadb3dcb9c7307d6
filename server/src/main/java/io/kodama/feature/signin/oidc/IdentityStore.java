package io.kodama.feature.signin.oidc;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.session.WaysIn;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Accounts at companies' providers that open accounts here. Issuer and subject together say whose
 * one is, for ever; names and addresses there can change hands.
 */
public final class IdentityStore {

  /** Most that one user can have. */
  public static final int MOST = 20;

  private static final Sql FIND = Sql.of("identities", "find_identity");
  private static final Sql INSERT = Sql.of("identities", "insert_identity");
  private static final Sql OF_USER = Sql.of("identities", "identities_of_user");
  private static final Sql USE = Sql.of("identities", "use_identity");
  private static final Sql DELETE = Sql.of("identities", "delete_identity");
  private static final Sql SET_EMAIL = Sql.of("identities", "set_email_if_none");

  private static final Sql EXPECT = Sql.of("identities", "expect_identity");
  private static final Sql EXPECTED = Sql.of("identities", "expected_of_user");
  private static final Sql WHO_EXPECTS = Sql.of("identities", "who_expects");
  private static final Sql TAKE_EXPECTED = Sql.of("identities", "take_expected");
  private static final Sql DELETE_EXPECTED = Sql.of("identities", "delete_expected");

  private final PostgresDatabase database;

  public IdentityStore(PostgresDatabase database) {
    this.database = database;
  }

  public Optional<Link> find(String issuer, String subject) {
    return database.autocommit("find an identity", connection -> find(connection, issuer, subject));
  }

  public static Optional<Link> find(Connection connection, String issuer, String subject)
      throws SQLException {
    try (Query statement = FIND.on(connection)) {
      statement.set("issuer", issuer);
      statement.set("subject", subject);
      return statement.one(
          row ->
              new Link(
                  row.getLong(6),
                  UserStore.readUser(row),
                  new Given(
                      Arrays.stream((Long[]) row.getArray(7).getArray()).map(RoomId::new).toList(),
                      row.getBoolean(8))));
    }
  }

  /** Whether it is the user's now. */
  public static boolean insert(
      Connection connection, UserId user, NewIdentity identity, Instant now) throws SQLException {
    try (Query statement = INSERT.on(connection)) {
      statement.set("identity_id", identity.id());
      statement.set("issuer", identity.issuer());
      statement.set("subject", identity.subject());
      statement.set("user_id", user.value());
      statement.set("provider", identity.provider());
      statement.set("label", identity.label());
      statement.set("now", now);
      if (statement.update() == 0) {
        return false;
      }
    }
    if (identity.email() != null) {
      try (Query statement = SET_EMAIL.on(connection)) {
        statement.set("email", identity.email());
        statement.set("user_id", user.value());
        statement.update();
      }
    }
    return true;
  }

  /** Has an account there open a user's here from now on. */
  public Linked link(UserId user, NewIdentity identity, Actor by, Instant now) {
    return database.transact(
        "link an identity",
        connection -> {
          WaysIn.lock(connection, user);
          if (of(connection, user).size() >= MOST) {
            return Linked.TOO_MANY;
          }
          if (insert(connection, user, identity, now)) {
            new AuditLog(connection, by, now)
                .add(Action.IDENTITY_LINKED, user.toString(), identity.provider());
            return Linked.DONE;
          }
          return find(connection, identity.issuer(), identity.subject())
                  .filter(link -> link.user().userId().equals(user))
                  .isPresent()
              ? Linked.DONE
              : Linked.TAKEN;
        });
  }

  /**
   * The account that an administrator has meant for somebody who comes from a provider; it is
   * linked, and nobody else is expected for it any more.
   */
  public Optional<Link> meet(NewIdentity identity, Actor by, Instant now) {
    return database.transact(
        "meet who was expected",
        connection -> {
          Optional<UserId> meant;
          try (Query statement = TAKE_EXPECTED.on(connection)) {
            statement.set("provider", identity.provider());
            statement.set("subject", identity.subject());
            statement.set(
                "email", identity.email() == null ? null : SqlValues.key(identity.email()));
            meant = statement.one(row -> new UserId(row.getLong(1)));
          }
          if (meant.isPresent() && insert(connection, meant.get(), identity, now)) {
            new AuditLog(connection, by, now)
                .add(Action.IDENTITY_LINKED, meant.get().toString(), identity.provider());
          }
          return find(connection, identity.issuer(), identity.subject());
        });
  }

  /** Has the first who comes with that address or subject open a user's account. */
  public Linked expect(UserId user, Expected expected, Actor by, Instant now) {
    return database.transact(
        "expect an identity",
        connection -> {
          WaysIn.lock(connection, user);
          if (of(connection, user).size() + expectedFor(connection, user).size() >= MOST) {
            return Linked.TOO_MANY;
          }
          String email = expected.email() == null ? null : SqlValues.key(expected.email());
          try (Query statement = EXPECT.on(connection)) {
            statement.set("identity_id", expected.id());
            statement.set("provider", expected.provider());
            statement.set("subject", expected.subject());
            statement.set("email", email);
            statement.set("user_id", user.value());
            statement.set("now", now);
            if (statement.update() > 0) {
              new AuditLog(connection, by, now)
                  .add(Action.IDENTITY_LINKED, user.toString(), expected.provider());
              return Linked.DONE;
            }
          }
          try (Query statement = WHO_EXPECTS.on(connection)) {
            statement.set("provider", expected.provider());
            statement.set("subject", expected.subject());
            statement.set("email", email);
            return statement
                .one(row -> new UserId(row.getLong(1)))
                .filter(user::equals)
                .map(_ -> Linked.DONE)
                .orElse(Linked.TAKEN);
          }
        });
  }

  /** Who is expected for a user, the oldest first. */
  public List<Expected> expectedFor(UserId user) {
    return database.autocommit(
        "list expected identities", connection -> expectedFor(connection, user));
  }

  private static List<Expected> expectedFor(Connection connection, UserId user)
      throws SQLException {
    try (Query statement = EXPECTED.on(connection)) {
      statement.set("user_id", user.value());
      return statement.all(
          row ->
              new Expected(
                  row.getLong(1),
                  row.getString(2),
                  row.getString(3),
                  row.getString(4),
                  SqlValues.instant(row, 5)));
    }
  }

  /** Those of a user, the oldest first. */
  public List<Identity> of(UserId user) {
    return database.autocommit("list identities", connection -> of(connection, user));
  }

  private static List<Identity> of(Connection connection, UserId user) throws SQLException {
    try (Query statement = OF_USER.on(connection)) {
      statement.set("user_id", user.value());
      return statement.all(
          row ->
              new Identity(
                  row.getLong(1),
                  row.getString(2),
                  row.getString(3),
                  SqlValues.instant(row, 4),
                  SqlValues.instantOrNull(row, 5)));
    }
  }

  /** Has it open the account no more; also one that is only expected. */
  public Unlinked unlink(UserId user, long id, Actor by, Instant now) {
    return database.transact(
        "unlink an identity",
        connection -> {
          int ways = WaysIn.lock(connection, user);
          Optional<String> expected;
          try (Query statement = DELETE_EXPECTED.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("identity_id", id);
            expected = statement.one(row -> row.getString(1));
          }
          if (expected.isPresent()) {
            new AuditLog(connection, by, now)
                .add(Action.IDENTITY_REMOVED, user.toString(), expected.get());
            return Unlinked.DONE;
          }
          List<Identity> all = of(connection, user);
          Optional<Identity> identity = all.stream().filter(one -> one.id() == id).findFirst();
          if (identity.isEmpty()) {
            return Unlinked.UNKNOWN;
          }
          if (ways == 1) {
            return Unlinked.ONLY_WAY;
          }
          try (Query statement = DELETE.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("identity_id", id);
            statement.update();
          }
          new AuditLog(connection, by, now)
              .add(Action.IDENTITY_REMOVED, user.toString(), identity.get().provider());
          return Unlinked.DONE;
        });
  }

  /**
   * Notes that somebody signed in.
   *
   * @param label what the person is called there now
   * @param given what groups there have led to so far
   */
  public void used(long id, String label, Given given, Instant now) {
    database.autocommit(
        "use an identity",
        connection -> {
          try (Query statement = USE.on(connection)) {
            statement.set("now", now);
            statement.set("label", label);
            statement.setLongs("room_ids", given.rooms(), RoomId::value);
            statement.set("gave_admin", given.admin());
            statement.set("identity_id", id);
            return statement.update();
          }
        });
  }

  /**
   * @param provider its word in the settings
   * @param label what the person is called there, for them to know it again
   * @param email a verified address, kept for a new user; null for none
   */
  public record NewIdentity(
      long id,
      String issuer,
      String subject,
      String provider,
      String label,
      @Nullable String email) {}

  /**
   * Somebody at a provider who has not come yet, known by either of two things.
   *
   * @param provider its word in the settings
   */
  public record Expected(
      long id,
      String provider,
      @Nullable String subject,
      @Nullable String email,
      Instant createdAt) {}

  /** Whom an account there opens. */
  public record Link(long id, User user, Given given) {}

  /**
   * What groups at a provider have led to: only that is taken back when somebody leaves one.
   *
   * @param admin whether one made the user administrator
   */
  public record Given(List<RoomId> rooms, boolean admin) {

    public static final Given NOTHING = new Given(List.of(), false);
  }

  /**
   * @param lastUsedAt null for never
   */
  public record Identity(
      long id, String provider, String label, Instant createdAt, @Nullable Instant lastUsedAt) {}

  /** What came of {@link #link}. */
  public enum Linked {
    /** It opens the user's account; perhaps it did before. */
    DONE,
    /** It opens somebody else's. */
    TAKEN,
    /** The user has {@link #MOST}. */
    TOO_MANY
  }

  /** What came of {@link #unlink}. */
  public enum Unlinked {
    DONE,
    UNKNOWN,
    /** The user could not sign in any more. */
    ONLY_WAY
  }
}
