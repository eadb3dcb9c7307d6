package io.kodama.core.audit;

import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.Json;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes audit log entries for one actor and timestamp, in the transaction that makes the change.
 *
 * <p>A non-administrator gets a limited number of entries per day. Further actions are counted in a
 * similar entry.
 */
public record AuditLogWriter(Connection connection, Actor actor, Instant now) {

  private static final Sql INSERT_AUDIT_ENTRIES = Sql.of("insert_audit_entries");

  /**
   * These actions create a way to access the server, so they commit only if the actor's credential
   * is still valid.
   */
  private static final Set<AuditAction> GRANTS_ACCESS =
      Set.of(
          Action.TOKEN_ISSUED,
          Action.API_KEY_MADE,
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

  /** Writes entries for the caller of the current {@link AuditScope}. */
  public AuditLogWriter(Connection connection, Instant now) {
    this(connection, AuditScope.currentActor(), now);
  }

  /** Returns the work of writing entries, for a transaction that another store runs. */
  public static Database.Work<Boolean> writing(List<AuditEvent> events, Instant now) {
    return connection -> {
      new AuditLogWriter(connection, now).addAll(events);
      return true;
    };
  }

  public void add(AuditAction action, String target) throws SQLException {
    add(action, target, null);
  }

  public void add(AuditAction action, String target, @Nullable String detail) throws SQLException {
    add(action.on(target).withDetail(detail));
  }

  public void add(AuditEvent event) throws SQLException {
    addAll(List.of(event));
  }

  /** Adds one entry for each user. */
  public void addAll(AuditAction action, List<UserId> targets, @Nullable String detail)
      throws SQLException {
    addAll(targets.stream().map(user -> action.on(user).withDetail(detail)).toList());
  }

  /** Adds any number of entries with one statement. */
  public void addAll(List<AuditEvent> events) throws SQLException {
    for (AuditEvent event : events) {
      // Fails tests. In production, writing the entry matters more than the declaration.
      assert AuditScope.declares(event.action())
          : AuditScope.currentOperation() + " does not declare " + event.action();
    }
    if (events.stream().anyMatch(event -> GRANTS_ACCESS.contains(event.action()))) {
      CredentialRevocation.requireValid(connection, actor.credential());
    }
    if (!events.isEmpty()) {
      insert(events);
    }
  }

  private void insert(List<AuditEvent> events) throws SQLException {
    UserId user = actor.userId();
    List<Credential.Holder> issuers = actor.credential().issuers();
    INSERT_AUDIT_ENTRIES
        .on(connection)
        .set("now", now)
        .setOrNull("user_id", user == null ? null : user.value())
        .set("application", actor.application())
        .setOrNull("issuer_id", issuers.isEmpty() ? null : issuers.getLast().userId().value())
        .set("key_id", actor.credential().apiKeyId())
        .set("address", actor.address())
        .set("operation", AuditScope.currentOperation())
        .setTexts("actions", events, event -> event.action().id())
        .setTexts("targets", events, AuditEvent::target)
        .setTexts("details", events, AuditEvent::detail)
        .setTexts(
            "rooms",
            events,
            event ->
                event.rooms().stream()
                    .map(RoomId::toString)
                    .collect(Collectors.joining(",", "{", "}")))
        .setTexts(
            "changes",
            events,
            event ->
                event.changes().isEmpty()
                    ? null
                    : Json.JSON.valueToTree(event.changes()).toString())
        .update();
  }
}
