package io.kodama.feature.email;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.feature.invitations.InviteStore;
import io.kodama.feature.invitations.InviteStore.Invite;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The queue of outgoing email, limited to {@link #MOST} entries. Entries contain no secrets,
 * because codes are generated when an email is composed. Several processes may poll the queue
 * concurrently.
 */
public final class LetterStore {

  /** The maximum number of queued emails. */
  public static final int MOST = 20_000;

  /** Email invitations that a user other than an administrator may send in any 24 hours. */
  public static final int INVITATIONS_PER_DAY = 100;

  /** Password reset emails that unauthenticated requests can cause for one account in any hour. */
  public static final int RESETS_PER_HOUR = 3;

  private static final Sql ADD = Sql.of("letters", "add_letter");
  private static final Sql ADD_INVITES = Sql.of("letters", "add_invite_letters");
  private static final Sql TAKE = Sql.of("letters", "take_letter");
  private static final Sql WHO_FORGOT = Sql.of("letters", "who_forgot");
  private static final Sql ASKED_TO_JOIN = Sql.of("letters", "asked_to_join");
  private static final Sql RECEIVER = Sql.of("letters", "receiver");
  private static final Sql POSTPONE = Sql.of("letters", "postpone_letter");
  private static final Sql DELETE = Sql.of("letters", "delete_letter");
  private static final Sql UNDELIVERABLE = Sql.of("letters", "note_undeliverable");
  private static final Sql LANGUAGE = Sql.of("letters", "language_of_user");

  /**
   * The maximum number of accounts with the same address that get an email for one password reset
   * request.
   */
  private static final int MOST_ALIKE = 5;

  /** The audit log actor for the mail sender. */
  private static final Actor MAIL = new Actor(null, "mail", "");

  private final PostgresDatabase database;

  public LetterStore(PostgresDatabase database) {
    this.database = database;
  }

  /**
   * Queues a password reset request. The account is looked up later, after the response has been
   * sent.
   *
   * @param typed a username or an email address
   */
  public boolean addForgotten(String typed, String language, Instant now) {
    return database.autocommit(
        "add letter", connection -> add(connection, new Subject.Forgotten(typed), language, now));
  }

  /**
   * Queues a self-registration request for an email address. The check for an existing account also
   * happens later.
   */
  public boolean addJoining(String email, String language, Instant now) {
    return database.autocommit(
        "add letter", connection -> add(connection, new Subject.Joining(email), language, now));
  }

  /**
   * Queues a password reset link, which goes to the address that the user has at the time of
   * sending.
   *
   * @param language used unless the user's devices specify another language
   */
  public boolean addReset(UserId user, String language, Instant now) {
    return database.transact(
        "add letter",
        connection -> {
          Optional<String> own;
          try (Query statement = LANGUAGE.on(connection)) {
            statement.set("user_id", user.value());
            own = statement.one(row -> row.getString(1));
          }
          return add(connection, new Subject.Reset(user), own.orElse(language), now);
        });
  }

  /**
   * Stores invitations and queues an email for each, all or nothing.
   *
   * @param invites at least one, all by the same user and each with an address
   * @param limited whether {@link #INVITATIONS_PER_DAY} applies; the list must not be longer then
   */
  public Queued addInvitations(List<Invite> invites, String language, boolean limited, Actor by) {
    return database.transact(
        "add email invitations",
        connection -> {
          Queued result = addInvitations(connection, invites, language, limited, by);
          if (!(result instanceof Queued.All)) {
            connection.rollback();
          }
          return result;
        });
  }

  private static Queued addInvitations(
      Connection connection, List<Invite> invites, String language, boolean limited, Actor by)
      throws SQLException {
    Instant now = invites.getFirst().createdAt();
    if (limited) {
      Optional<Duration> wait =
          EmailLimit.INVITATIONS.charge(
              connection, invites.getFirst().userId(), invites.size(), now);
      if (wait.isPresent()) {
        return new Queued.OverDailyLimit(wait.get());
      }
    }
    for (Invite invite : invites) {
      // No code has this hash. The real code is generated when the email is sent.
      TokenHash placeholder = new TokenHash("none " + UUID.randomUUID());
      if (!InviteStore.insert(connection, invite, placeholder, by)) {
        return new Queued.TooManyActive();
      }
    }
    try (Query statement = ADD_INVITES.on(connection)) {
      statement.setLongs("code_ids", invites, Invite::id);
      statement.set("language", language);
      statement.set("now", now);
      statement.set("most", MOST);
      if (statement.update() == 0) {
        return new Queued.QueueFull();
      }
    }
    AuditLog audit = new AuditLog(connection, by, now);
    for (Invite invite : invites) {
      audit.add(Action.INVITE_MADE, Long.toString(invite.id()));
    }
    return new Queued.All();
  }

  /** Queues an email. Returns false if the queue is full. */
  private static boolean add(Connection connection, Subject subject, String language, Instant now)
      throws SQLException {
    return add(connection, subject, language, now, MOST);
  }

  private static boolean add(
      Connection connection, Subject subject, String language, Instant now, int capacity)
      throws SQLException {
    try (Query statement = ADD.on(connection)) {
      statement.set("kind", kind(subject));
      statement.set("typed", typed(subject));
      statement.setOrNull(
          "user_id", subject instanceof Subject.Reset(UserId user) ? user.value() : null);
      statement.setOrNull("code_id", subject instanceof Subject.Invite(long id) ? id : null);
      statement.set("language", language);
      statement.set("now", now);
      statement.set("most", capacity);
      return statement.update() > 0;
    }
  }

  private static @Nullable String typed(Subject subject) {
    return switch (subject) {
      case Subject.Forgotten(String typed) -> typed;
      case Subject.Joining(String email) -> email;
      case Subject.Reset _, Subject.Invite _ -> null;
    };
  }

  private static String kind(Subject subject) {
    return switch (subject) {
      case Subject.Forgotten _ -> "forgotten";
      case Subject.Joining _ -> "join";
      case Subject.Reset _ -> "reset";
      case Subject.Invite _ -> "invite";
    };
  }

  /**
   * Leases the email that has been due longest. It becomes due again when the lease expires, in
   * case the caller crashes.
   */
  public Optional<Waiting> take(Instant now, Duration lease) {
    return database.autocommit(
        "take letter",
        connection -> {
          try (Query statement = TAKE.on(connection)) {
            statement.set("now", now);
            statement.set("until", now.plus(lease));
            return statement.one(LetterStore::waiting);
          }
        });
  }

  private static Waiting waiting(ResultSet row) throws SQLException {
    Subject subject =
        switch (row.getString(2)) {
          case "forgotten" -> new Subject.Forgotten(row.getString(3));
          case "join" -> new Subject.Joining(row.getString(3));
          case "reset" -> new Subject.Reset(new UserId(row.getLong(4)));
          default -> new Subject.Invite(row.getLong(5));
        };
    return new Waiting(
        row.getLong(1), subject, row.getString(6), row.getInt(7), SqlValues.instant(row, 8));
  }

  /**
   * Replaces an unauthenticated request with an email to each matching recipient. A
   * self-registration for an address without an account creates an invitation without an inviter.
   * Accounts that have reached {@link #RESETS_PER_HOUR} are skipped.
   *
   * @param expires when that invitation expires
   */
  public void resolve(Waiting asked, Instant now, Instant expires) {
    String typed = typed(asked.subject());
    if (typed == null) {
      throw new IllegalArgumentException("it is known whom this is for: " + asked);
    }
    database.transact(
        "find whom a letter is for",
        connection -> {
          boolean found = remind(connection, typed, asked.language(), now);
          if (!found && asked.subject() instanceof Subject.Joining) {
            invite(connection, typed, asked.language(), now, expires);
          }
          return remove(connection, asked);
        });
  }

  /**
   * Queues a password reset email for each matching account that is within its limit.
   *
   * @return whether any account matches, even if it is over its limit
   */
  private static boolean remind(Connection connection, String typed, String language, Instant now)
      throws SQLException {
    List<UserId> users;
    try (Query statement = WHO_FORGOT.on(connection)) {
      statement.set("key", SqlValues.key(typed));
      statement.set("most", MOST_ALIKE);
      users = statement.all(row -> new UserId(row.getLong(1)));
    }
    for (UserId user : users) {
      if (EmailLimit.RESETS.charge(connection, user, 1, now).isEmpty()) {
        // The request was already accepted, so a full queue must not drop it.
        add(connection, new Subject.Reset(user), language, now, Integer.MAX_VALUE);
      }
    }
    return !users.isEmpty();
  }

  private static void invite(
      Connection connection, String email, String language, Instant now, Instant expires)
      throws SQLException {
    try (Query statement = ASKED_TO_JOIN.on(connection)) {
      statement.set("email", email);
      statement.set("language", language);
      statement.set("now", now);
      statement.set("expires_at", expires);
      statement.update();
    }
  }

  /**
   * Returns the recipient of a password reset email, or empty if the user no longer exists or has
   * no address.
   */
  public Optional<Receiver> receiver(UserId user) {
    return database.autocommit(
        "find who gets a letter",
        connection -> {
          try (Query statement = RECEIVER.on(connection)) {
            statement.set("user_id", user.value());
            return statement.one(
                row -> new Receiver(row.getString(1), row.getString(2), row.getString(3)));
          }
        });
  }

  public void postpone(Waiting letter, Instant due) {
    database.autocommit(
        "postpone letter",
        connection -> {
          try (Query statement = POSTPONE.on(connection)) {
            statement.set("due", due);
            statement.set("letter_id", letter.id());
            return statement.update();
          }
        });
  }

  /** Deletes an email that was sent or has no recipient. */
  public void remove(Waiting letter) {
    database.autocommit("remove letter", connection -> remove(connection, letter));
  }

  private static boolean remove(Connection connection, Waiting letter) throws SQLException {
    try (Query statement = DELETE.on(connection)) {
      statement.set("letter_id", letter.id());
      return statement.update() > 0;
    }
  }

  /** Records a permanent delivery failure in the audit log and on the email's invitation. */
  public void giveUp(Waiting letter, String address, String reason, Instant now) {
    database.transact(
        "give up letter",
        connection -> {
          String target = address;
          if (letter.subject() instanceof Subject.Reset(UserId user)) {
            target = user.toString();
          }
          if (letter.subject() instanceof Subject.Invite(long id)) {
            try (Query statement = UNDELIVERABLE.on(connection)) {
              statement.set("reason", reason);
              statement.set("code_id", id);
              statement.update();
            }
          }
          new AuditLog(connection, MAIL, now).add(Action.MAIL_REFUSED, target, reason);
          return remove(connection, letter);
        });
  }

  /** The result of {@link #addInvitations}. */
  public sealed interface Queued {
    record All() implements Queued {}

    /**
     * @param retryAfter the time until the same number of invitations fits into the limit
     */
    record OverDailyLimit(Duration retryAfter) implements Queued {}

    /** The user would have more than {@link InviteStore#MOST} active invitations. */
    record TooManyActive() implements Queued {}

    /** More than {@link #MOST} emails would be queued. */
    record QueueFull() implements Queued {}
  }

  /** The purpose of an email. */
  public sealed interface Subject {
    record Forgotten(String typed) implements Subject {}

    record Joining(String email) implements Subject {}

    record Reset(UserId user) implements Subject {}

    record Invite(long id) implements Subject {}
  }

  /**
   * An email in the queue.
   *
   * @param attempts the number of attempts, including the current one
   */
  public record Waiting(
      long id, Subject subject, String language, int attempts, Instant createdAt) {}

  public record Receiver(String username, String displayName, String address) {}
}
