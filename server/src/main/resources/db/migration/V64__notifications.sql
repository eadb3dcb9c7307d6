-- Reminders and test notifications, one row per device. A test notification has no message.
CREATE TABLE direct_pushes (
  push_id    bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  user_id    bigint      NOT NULL,
  device_id  text        NOT NULL,
  room_id    bigint,
  seq        bigint,
  created_at timestamptz NOT NULL,
  due_at     timestamptz,                          -- null: finished
  attempts   integer     NOT NULL DEFAULT 0,
  outcome    text        NOT NULL DEFAULT 'pending',
  detail     text
);
CREATE INDEX direct_pushes_due ON direct_pushes (due_at) WHERE due_at IS NOT NULL;

-- The results of the last few notifications for a room on a device, oldest first. An entry is [outcome, detail, since, seq, at], with
-- times in milliseconds. It covers the messages from "since" up to "seq".
CREATE TABLE push_log (
  user_id    bigint      NOT NULL,
  room_id    bigint      NOT NULL,
  device_id  text        NOT NULL,
  entries    jsonb       NOT NULL,
  updated_at timestamptz NOT NULL,
  PRIMARY KEY (user_id, room_id, device_id)
) WITH (fillfactor = 70);

-- Recently replaced values of the rules that suppress notifications, so that a delivery report can name the rule that applied when a
-- message was stored. Triggers write it, so it also covers servers of the previous version.
CREATE TABLE notification_rule_history (
  user_id     bigint      NOT NULL,
  rule        text        NOT NULL,                -- the trigger's table
  subject_id  bigint,                              -- the room, or the blocked user
  thread_seq  bigint,
  notify      text,
  muted_until timestamptz,
  follows     boolean,
  valid_from  timestamptz,                         -- of a block or a subscription
  valid_until timestamptz NOT NULL DEFAULT clock_timestamp()
);
CREATE INDEX notification_rule_history_user ON notification_rule_history (user_id, valid_until);

-- When the row was inserted; null for rows that are older than the column.
ALTER TABLE notification_settings ADD COLUMN inserted_at timestamptz, ALTER COLUMN inserted_at SET DEFAULT now();
ALTER TABLE push_devices ADD COLUMN inserted_at timestamptz, ALTER COLUMN inserted_at SET DEFAULT now();
ALTER TABLE thread_followers ADD COLUMN inserted_at timestamptz, ALTER COLUMN inserted_at SET DEFAULT now();

CREATE FUNCTION keep_notification_rule() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM users WHERE user_id = OLD.user_id AND NOT former) THEN
    RETURN NULL;
  END IF;
  CASE TG_TABLE_NAME
  WHEN 'notification_settings' THEN
    INSERT INTO notification_rule_history (user_id, rule, notify) VALUES (OLD.user_id, TG_TABLE_NAME, OLD.notify);
  WHEN 'room_members' THEN
    INSERT INTO notification_rule_history (user_id, rule, subject_id, notify, muted_until)
    VALUES (OLD.user_id, TG_TABLE_NAME, OLD.room_id, OLD.notify, OLD.muted_until);
  WHEN 'thread_followers' THEN
    INSERT INTO notification_rule_history (user_id, rule, subject_id, thread_seq, follows)
    VALUES (OLD.user_id, TG_TABLE_NAME, OLD.room_id, OLD.thread_seq, OLD.follows);
  WHEN 'user_blocks' THEN
    INSERT INTO notification_rule_history (user_id, rule, subject_id, valid_from)
    VALUES (OLD.user_id, TG_TABLE_NAME, OLD.blocked_id, OLD.created_at);
  WHEN 'push_devices' THEN
    INSERT INTO notification_rule_history (user_id, rule, valid_from) VALUES (OLD.user_id, TG_TABLE_NAME, OLD.inserted_at);
  END CASE;
  RETURN NULL;
END
$$;
CREATE TRIGGER notification_level_changed AFTER UPDATE OF notify ON notification_settings
  FOR EACH ROW WHEN (OLD.notify <> NEW.notify) EXECUTE FUNCTION keep_notification_rule();
CREATE TRIGGER room_notifications_changed AFTER UPDATE OF notify, muted_until ON room_members
  FOR EACH ROW WHEN ((OLD.notify, OLD.muted_until) IS DISTINCT FROM (NEW.notify, NEW.muted_until)) EXECUTE FUNCTION keep_notification_rule();
CREATE TRIGGER thread_follow_changed AFTER UPDATE OF follows ON thread_followers
  FOR EACH ROW WHEN (OLD.follows <> NEW.follows) EXECUTE FUNCTION keep_notification_rule();
CREATE TRIGGER user_block_removed AFTER DELETE ON user_blocks FOR EACH ROW EXECUTE FUNCTION keep_notification_rule();
CREATE TRIGGER push_device_removed AFTER DELETE ON push_devices FOR EACH ROW EXECUTE FUNCTION keep_notification_rule();

-- Email for missed mentions and direct messages. A user without a row has the defaults.
CREATE TABLE email_recipients (
  user_id           bigint      PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  enabled           boolean     NOT NULL DEFAULT true,
  language          text,
  unsubscribe_token text        NOT NULL UNIQUE DEFAULT gen_random_uuid(),
  next_at           timestamptz NOT NULL DEFAULT 'epoch' -- the end of a lease, a retry delay or the pause after an email
);

-- How far each room is scanned for missed messages. Separate from "followers", which is read five times per second.
CREATE TABLE missed_message_checkpoints (
  room_id bigint PRIMARY KEY,
  seq     bigint NOT NULL,
  rev     bigint NOT NULL
) WITH (fillfactor = 70);

-- A mention, or a range of direct messages, to email if it is still unread when due.
CREATE TABLE missed_messages (
  missed_id  bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  user_id    bigint      NOT NULL,
  room_id    bigint      NOT NULL,
  after_seq  bigint      NOT NULL,
  to_seq     bigint      NOT NULL,
  not_before timestamptz NOT NULL,                 -- older messages are a backlog and are not emailed
  due_at     timestamptz NOT NULL
);
CREATE INDEX missed_messages_user ON missed_messages (user_id, due_at);
