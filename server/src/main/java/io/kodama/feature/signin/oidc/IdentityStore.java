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
 * The external identities that are linked to accounts for single sign-on. Issuer and subject
 * identify an identity permanently; names and email addresses at the identity provider can be
 * reassigned.
 */
public final class IdentityStore {

  /** The maximum number of identities per user. */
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

  /** Inserts an identity. Returns whether it was newly linked to the user. */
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

  /** Links an external identity to a user's account. */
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
   * Links an identity to the account that an administrator has prepared for it, and deletes the
   * account's pending links.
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

  /**
   * Adds a pending link: the first identity that signs in with this email address or subject is
   * linked to the user.
   */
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

  /** Returns a user's pending links, oldest first. */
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

  /** Returns a user's identities, oldest first. */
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

  /** Unlinks an identity or deletes a pending link. */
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
   * Records a sign-in.
   *
   * @param label the user's current name at the identity provider
   * @param given the grants that the provider's groups have caused so far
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
   * An identity to link.
   *
   * @param provider the provider's key in the settings
   * @param label the user's name at the provider, shown so that the user can recognize the identity
   * @param email a verified address, stored for a new user; null for none
   */
  public record NewIdentity(
      long id,
      String issuer,
      String subject,
      String provider,
      String label,
      @Nullable String email) {}

  /**
   * A pending link to an identity that has not signed in yet, identified by subject or email
   * address.
   *
   * @param provider the provider's key in the settings
   */
  public record Expected(
      long id,
      String provider,
      @Nullable String subject,
      @Nullable String email,
      Instant createdAt) {}

  /** The account that an identity is linked to. */
  public record Link(long id, User user, Given given) {}

  /**
   * The grants that result from groups at the identity provider. Only these are revoked when a user
   * leaves a group.
   *
   * @param admin whether a group made the user an administrator
   */
  public record Given(List<RoomId> rooms, boolean admin) {

    public static final Given NOTHING = new Given(List.of(), false);
  }

  /**
   * A linked identity.
   *
   * @param lastUsedAt null if never used
   */
  public record Identity(
      long id, String provider, String label, Instant createdAt, @Nullable Instant lastUsedAt) {}

  /** The result of {@link #link}. */
  public enum Linked {
    /** The identity is linked to the user, possibly from before. */
    DONE,
    /** The identity is linked to another user. */
    TAKEN,
    /** The user already has {@link #MOST} identities. */
    TOO_MANY
  }

  /** The result of {@link #unlink}. */
  public enum Unlinked {
    DONE,
    UNKNOWN,
    /** It is the user's only sign-in method. */
    ONLY_WAY
  }
}
