package io.kodama.core.audit;

import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes audit log entries for one actor and timestamp, in the transaction that makes the change.
 */
public record AuditLogWriter(Connection connection, Actor actor, Instant now) {

  private static final Sql INSERT_AUDIT_ENTRIES = Sql.of("insert_audit_entries");

  /**
   * These actions create a way to access the server, so they commit only if the actor's credential
   * is still valid.
   */
  private static final Set<Action> GRANTS_ACCESS =
      Set.of(
          Action.TOKEN_ISSUED,
          Action.ASSISTANT_ADDED,
          Action.INVITE_MADE,
          Action.RESET_MADE,
          Action.WEBHOOK_MADE,
          Action.LISTENER_ADDED,
          Action.LISTENER_CONFIRMED,
          Action.BOT_ADDED,
          Action.BOT_RENEWED,
          Action.PASSKEY_ADDED,
          Action.SIGN_IN_CODE_CREATED,
          Action.IDENTITY_LINKED);

  public void add(Action action, String target) throws SQLException {
    add(action, target, null);
  }

  public void add(Action action, String target, @Nullable String detail) throws SQLException {
    write(action, List.of(target), detail);
  }

  /** Adds one entry for each user. */
  public void addAll(Action action, List<UserId> targets, @Nullable String detail)
      throws SQLException {
    write(action, targets.stream().map(UserId::toString).toList(), detail);
  }

  private void write(Action action, List<String> targets, @Nullable String detail)
      throws SQLException {
    if (GRANTS_ACCESS.contains(action)) {
      CredentialRevocation.requireValid(connection, actor.credential());
    }
    UserId user = actor.userId();
    INSERT_AUDIT_ENTRIES
        .on(connection)
        .set("now", now)
        .setOrNull("user_id", user == null ? null : user.value())
        .set("application", actor.application())
        .set("action", action)
        .setTexts("targets", targets, target -> target)
        .set("address", actor.address())
        .set("detail", detail)
        .update();
  }
}
