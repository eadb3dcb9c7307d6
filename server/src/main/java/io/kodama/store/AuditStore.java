package io.kodama.store;

import io.kodama.message.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What administrators did, who came and who was refused. What changes something is written by the
 * transaction that changes it, in the other stores; only what changes nothing is added here.
 */
public interface AuditStore {

  void add(Actor actor, Action action, String target, Instant now);

  /**
   * What is wanted of the log.
   *
   * @param person what they did, and what was done to them; null for everybody
   * @param action the wire's word; null for any
   * @param since the first moment; null from the beginning
   * @param until the first moment that is not wanted any more; null to the end
   */
  record Filter(
      @Nullable UserId person,
      @Nullable String action,
      @Nullable Instant since,
      @Nullable Instant until) {

    public static final Filter ALL = new Filter(null, null, null, null);
  }

  /**
   * The newest first.
   *
   * @throws UnknownCursorException when the cursor is none that an earlier page gave out
   */
  Slice<Entry> page(Filter filter, @Nullable String cursor, int limit);

  /** What was done; later versions may know more. */
  enum Action {
    SETTINGS_CHANGED,
    INVITE_MADE,
    INVITE_ENDED,
    USER_REGISTERED,
    USER_CHANGED,
    USER_DEACTIVATED,
    USER_REACTIVATED,
    USER_REMOVED,
    ADMIN_NAMED,
    ADMIN_ENDED,
    RESET_MADE,
    PASSWORD_RESET,
    API_KEY_MADE,
    API_KEY_REVOKED,
    SIGN_IN_REFUSED,
    IDENTITY_LINKED,
    IDENTITY_REMOVED,
    SECOND_STEP_ON,
    SECOND_STEP_OFF,
    RECOVERY_CODE_USED,
    MAIL_REFUSED,
    SIGN_IN_ENDED,
    PASSKEY_ADDED,
    PASSKEY_REMOVED,
    RETENTION_CHANGED,
    HOLD_MADE,
    HOLD_RELEASED,
    HOLD_EXPORTED,
    DATA_EXPORTED,
    ROOM_ARCHIVED,
    ROOM_RESTORED,
    ROOM_HANDED_OVER,
    ROOM_DELETED,
    WEBHOOK_MADE,
    WEBHOOK_ENDED,
    ASSISTANT_ADDED,
    ASSISTANT_REMOVED,
    LISTENER_ADDED,
    LISTENER_CONFIRMED,
    LISTENER_REMOVED,
    ROOMS_EXPORTED,
    BOT_ADDED,
    BOT_CHANGED,
    BOT_RENEWED,
    BOT_REMOVED,
    USER_CREATED,
    IMPORT_STARTED,
    TOKEN_ISSUED,
    CREDENTIAL_REVOKED
  }

  /**
   * @param action the wire's word
   * @param target an id or a name; empty for the server itself
   * @param detail for people to read
   */
  record Entry(
      long number,
      Instant timestamp,
      Actor actor,
      String action,
      String target,
      @Nullable String detail) {}
}
