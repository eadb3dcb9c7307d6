package io.kodama.feature.signin.policy;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.Authentication;
import io.kodama.core.user.Authentication.Method;
import io.kodama.core.user.UserStore;
import io.kodama.feature.signin.policy.SignInPolicy.AccountKind;
import io.kodama.feature.signin.policy.SignInPolicy.Decision;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the inputs of the sign-in policy, and revokes the credentials that violate it. */
public record SignInPolicyStore(ChatDatabase database) {

  private static final Sql FIND_ACCOUNT = Sql.of("find_sign_in_account");
  private static final Sql LIST_ACCOUNTS = Sql.of("list_sign_in_accounts");
  private static final Sql LIST_ADMINS = Sql.of("list_active_admins");

  private static final Sql RECORD_SECOND_FACTOR = Sql.of("record_second_factor");
  private static final Sql FIND_OLDEST = Sql.of("find_oldest_sign_in");
  private static final Sql REVOKE_VIOLATIONS = Sql.of("revoke_violations");

  private static final Actor POLICY = new Actor(null, "sign-in-policy", "");

  /** Returns an account, or empty if it is unknown or deactivated. */
  public Optional<SignInAccount> findAccount(UserId user, SignInPolicy policy) {
    return findAccount(user, Credential.NONE.id(), policy);
  }

  /** Also returns the sign-in behind a session or a recorded token. */
  public Optional<SignInAccount> findAccount(UserId user, long credentialId, SignInPolicy policy) {
    return database.autocommit(
        "find a sign-in account",
        connection -> findAccount(connection, user, credentialId, policy));
  }

  static Optional<SignInAccount> findAccount(
      Connection connection, UserId user, long credentialId, SignInPolicy policy)
      throws SQLException {
    return FIND_ACCOUNT
        .on(connection)
        .set("user_id", user)
        .set("credential_id", credentialId)
        .setLongs("emergency_admins", policy.emergencyAdmins(), UserId::value)
        .one(
            row ->
                readAccount(
                    row, row.getString("method") == null ? null : Authentication.read(row)));
  }

  /** An account, and whether it has an address for a password reset link. */
  public record ListedAccount(SignInAccount account, boolean hasEmail) {}

  /** Returns the next page of active accounts after a user ID, without bots. */
  public List<ListedAccount> listAccounts(long after, SignInPolicy policy) {
    return database
        .query(LIST_ACCOUNTS)
        .set("after", after)
        .setLongs("emergency_admins", policy.emergencyAdmins(), UserId::value)
        .all(row -> new ListedAccount(readAccount(row, null), row.getBoolean("has_email")));
  }

  private static SignInAccount readAccount(ResultSet row, @Nullable Authentication signIn)
      throws SQLException {
    return new SignInAccount(
        UserStore.readUser(row),
        AccountKind.valueOf(row.getString("kind")),
        row.getBoolean("has_password"),
        row.getBoolean("has_authenticator_app"),
        row.getInt("passkeys"),
        List.of((String[]) row.getArray("providers").getArray()),
        signIn);
  }

  public List<UserId> listActiveAdmins() {
    return database.query(LIST_ADMINS).all(row -> new UserId(row.getLong(1)));
  }

  /**
   * Records that the actor has proved a new second factor in the current session, if there is one.
   */
  public static void recordSecondFactor(Connection connection, Actor actor) throws SQLException {
    RECORD_SECOND_FACTOR.on(connection).set("family_id", actor.credential().sessionId()).update();
  }

  Optional<Instant> findOldestSignIn() {
    return database
        .query(FIND_OLDEST)
        .single(row -> Optional.ofNullable(SqlValues.instantOrNull(row, 1)));
  }

  /**
   * Revokes and audits a batch of credentials that violate a policy. Returns whether there were
   * any.
   */
  boolean revokeViolations(SignInPolicy policy, Instant now) {
    List<String> rejected = new ArrayList<>();
    for (AccountKind kind : AccountKind.values()) {
      for (Method method : Method.values()) {
        if (policy.decide(kind, method) != Decision.ALLOWED) {
          rejected.add(kind + " " + SqlValues.toColumnValue(method));
        }
      }
    }
    return database.transact(
        "enforce the sign-in policy",
        connection -> {
          List<AuditEvent> ended =
              REVOKE_VIOLATIONS
                  .on(connection)
                  .setTexts("rejected", rejected, pair -> pair)
                  .setLongs("emergency_admins", policy.emergencyAdmins(), UserId::value)
                  .set("expired_until", policy.expiredUntil(now))
                  .set("now", now)
                  .all(row -> Action.SIGN_IN_ENDED.on(new UserId(row.getLong(1))));
          new AuditLogWriter(connection, POLICY, now).addAll(ended);
          return !ended.isEmpty();
        });
  }
}
