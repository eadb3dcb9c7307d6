-- The current database objects of feature.notifications. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Pending push notifications of reminders, calls and tests.
CREATE TABLE direct_pushes (
  push_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  user_id bigint NOT NULL,
  device_id text NOT NULL,
  room_id bigint,
  seq bigint,
  created_at timestamptz NOT NULL,
  due_at timestamptz,
  attempts integer NOT NULL DEFAULT 0,
  outcome text NOT NULL DEFAULT 'pending'::text,
  detail text,
  call_id bigint,
  caller_id bigint,
  stop_reason text,
  is_leased boolean NOT NULL DEFAULT false,
  -- What happened to a task, an approval or a confirmation request. Null for other notifications.
  notice text,
  CONSTRAINT direct_pushes_pkey PRIMARY KEY (push_id)
);
CREATE UNIQUE INDEX direct_pushes_call ON direct_pushes (call_id, user_id, device_id) WHERE call_id IS NOT NULL;
CREATE INDEX direct_pushes_due ON direct_pushes (due_at) WHERE due_at IS NOT NULL;
-- Trigger log_direct_pushes: feature.notifications

-- Each user's preference and schedule for missed-message email.
CREATE TABLE email_recipients (
  user_id bigint NOT NULL,
  enabled boolean NOT NULL DEFAULT true,
  language text,
  unsubscribe_token text NOT NULL DEFAULT gen_random_uuid(),
  next_at timestamptz NOT NULL DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone,
  -- The time zone that a device of the user last reported with its language.
  time_zone text,
  CONSTRAINT email_recipients_pkey PRIMARY KEY (user_id),
  CONSTRAINT email_recipients_unsubscribe_token_key UNIQUE (unsubscribe_token),
  CONSTRAINT email_recipients_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
-- Trigger log_state_settings: feature.notifications

-- The checkpoints of push notifications and keyword matching in each room.
CREATE TABLE followers (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  -- The end of the lease.
  taken_until timestamptz,
  name text NOT NULL DEFAULT 'push'::text,
  rev bigint,
  CONSTRAINT followers_pkey PRIMARY KEY (room_id, name),
  CONSTRAINT push_rooms_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
) WITH (fillfactor=70);

-- The checkpoint of the scan for missed messages in each room.
CREATE TABLE missed_message_checkpoints (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  rev bigint NOT NULL,
  CONSTRAINT missed_message_checkpoints_pkey PRIMARY KEY (room_id)
) WITH (fillfactor=70);

-- Mentions and direct messages to email if they stay unread.
CREATE TABLE missed_messages (
  missed_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  user_id bigint NOT NULL,
  room_id bigint NOT NULL,
  after_seq bigint NOT NULL,
  to_seq bigint NOT NULL,
  not_before timestamptz NOT NULL,
  due_at timestamptz NOT NULL,
  -- What happened to a task, an approval or a confirmation request. Null for mentions and direct messages.
  notice text,
  CONSTRAINT missed_messages_pkey PRIMARY KEY (missed_id)
);
CREATE INDEX missed_messages_user ON missed_messages (user_id, due_at);

-- Each user's keywords, notification pause and level for large channels.
CREATE TABLE notification_options (
  user_id bigint NOT NULL,
  paused_until timestamptz,
  large_channel_level text,
  -- As typed. Null if there are none.
  keywords text[],
  -- When the user added the first keyword. Older messages never match.
  keywords_since timestamptz,
  keywords_changed_at timestamptz,
  -- Orders the changes of all users' keywords by commit.
  keywords_rev bigint,
  CONSTRAINT notification_options_pkey PRIMARY KEY (user_id),
  CONSTRAINT notification_options_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE,
  CONSTRAINT notification_options_large_channel_level_check CHECK (large_channel_level = ANY (ARRAY['all'::text, 'mentions'::text]))
);
CREATE INDEX notification_options_keywords ON notification_options (user_id) WHERE keywords IS NOT NULL;
CREATE INDEX notification_options_rev ON notification_options (keywords_rev);
-- Trigger log_notification_options: feature.notifications
-- Trigger notification_options_changed: feature.notifications

-- Replaced notification rules, for delivery reports.
CREATE TABLE notification_rule_history (
  user_id bigint NOT NULL,
  -- The table that held the rule.
  rule text NOT NULL,
  -- The room, or the blocked user.
  subject_id bigint,
  thread_seq bigint,
  notify text,
  muted_until timestamptz,
  follows boolean,
  valid_from timestamptz,
  valid_until timestamptz NOT NULL DEFAULT clock_timestamp()
);
CREATE INDEX notification_rule_history_user ON notification_rule_history (user_id, valid_until);

-- Each user's notification level and quiet hours.
CREATE TABLE notification_settings (
  user_id bigint NOT NULL,
  notify text NOT NULL,
  quiet_from time without time zone,
  quiet_to time without time zone,
  time_zone text NOT NULL,
  quiet_days text,
  inserted_at timestamptz DEFAULT now(),
  CONSTRAINT notification_settings_pkey PRIMARY KEY (user_id),
  CONSTRAINT notification_settings_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE,
  CONSTRAINT notification_settings_notify_check CHECK (notify = ANY (ARRAY['all'::text, 'mentions'::text, 'none'::text])),
  CONSTRAINT notification_settings_quiet CHECK ((quiet_from IS NULL) = (quiet_to IS NULL))
);
-- Trigger log_state_settings: feature.notifications
-- Trigger notification_level_changed: feature.notifications

-- Push subscriptions.
CREATE TABLE push_devices (
  user_id bigint NOT NULL,
  device_id text NOT NULL,
  kind text NOT NULL,
  address text NOT NULL,
  public_key text,
  secret text,
  language text NOT NULL,
  -- The device ID of the session that subscribed.
  sign_in text,
  created_at timestamptz NOT NULL,
  payload text NOT NULL DEFAULT 'notification'::text,
  inserted_at timestamptz DEFAULT now(),
  CONSTRAINT push_devices_pkey PRIMARY KEY (user_id, device_id),
  CONSTRAINT push_devices_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE,
  CONSTRAINT push_devices_kind_check CHECK (kind = ANY (ARRAY['webpush'::text, 'fcm'::text, 'apns'::text, 'webhook'::text, 'log'::text])),
  CONSTRAINT push_devices_payload_check CHECK (payload = ANY (ARRAY['notification'::text, 'data'::text]))
);
CREATE UNIQUE INDEX push_devices_address ON push_devices (kind, address) WHERE kind <> 'log'::text;
-- Trigger push_device_removed: feature.notifications

-- Results of recent push notifications, for delivery reports.
CREATE TABLE push_log (
  user_id bigint NOT NULL,
  room_id bigint NOT NULL,
  device_id text NOT NULL,
  -- Arrays of outcome, detail, start time, seq and time.
  entries jsonb NOT NULL,
  updated_at timestamptz NOT NULL,
  CONSTRAINT push_log_pkey PRIMARY KEY (user_id, room_id, device_id)
) WITH (fillfactor=70);

-- Pending push notifications of messages, by room and device.
CREATE TABLE push_notices (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  device_id text NOT NULL,
  newest_seq bigint NOT NULL,
  -- The newest message that was notified.
  told_seq bigint NOT NULL DEFAULT 0,
  since timestamptz NOT NULL,
  due_at timestamptz NOT NULL,
  attempts integer NOT NULL DEFAULT 0,
  -- A message whose edit mentioned the user.
  named_seq bigint,
  CONSTRAINT push_notices_pkey PRIMARY KEY (room_id, user_id, device_id)
) WITH (fillfactor=70);
CREATE INDEX push_notices_due ON push_notices (due_at);
-- Trigger log_push_notices: feature.notifications

-- How far the keywords of each room are matched. Push notifications and email do not pass this position.
CREATE VIEW keyword_checkpoints AS
 SELECT room_id, seq, rev
   FROM followers
  WHERE name = 'keywords'::text AND (EXISTS ( SELECT
           FROM notification_options
          WHERE notification_options.keywords IS NOT NULL));

CREATE FUNCTION keep_notification_options()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO notification_rule_history (user_id, rule, notify, muted_until)
  VALUES (OLD.user_id, TG_TABLE_NAME, OLD.large_channel_level, OLD.paused_until);
  RETURN NULL;
END
$function$;

-- Stores the replaced rule in notification_rule_history. Purpose: history.
CREATE TRIGGER notification_options_changed AFTER UPDATE ON notification_options
  FOR EACH ROW WHEN (old.large_channel_level IS DISTINCT FROM new.large_channel_level OR old.paused_until IS DISTINCT FROM new.paused_until)
  EXECUTE FUNCTION keep_notification_options();

CREATE FUNCTION keep_notification_rule()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
$function$;

-- Stores the replaced rule in notification_rule_history. Purpose: history.
CREATE TRIGGER notification_level_changed AFTER UPDATE OF notify ON notification_settings
  FOR EACH ROW WHEN (old.notify <> new.notify)
  EXECUTE FUNCTION keep_notification_rule();

-- Stores the replaced rule in notification_rule_history. Purpose: history.
CREATE TRIGGER push_device_removed AFTER DELETE ON push_devices
  FOR EACH ROW
  EXECUTE FUNCTION keep_notification_rule();

-- Stores the replaced rule in notification_rule_history. Purpose: history.
CREATE TRIGGER room_notifications_changed AFTER UPDATE OF notify, muted_until ON room_members
  FOR EACH ROW WHEN (old.notify IS DISTINCT FROM new.notify OR old.muted_until IS DISTINCT FROM new.muted_until)
  EXECUTE FUNCTION keep_notification_rule();

-- Stores the replaced rule in notification_rule_history. Purpose: history.
CREATE TRIGGER thread_follow_changed AFTER UPDATE OF follows ON thread_followers
  FOR EACH ROW WHEN (old.follows <> new.follows)
  EXECUTE FUNCTION keep_notification_rule();

-- Stores the replaced rule in notification_rule_history. Purpose: history.
CREATE TRIGGER user_block_removed AFTER DELETE ON user_blocks
  FOR EACH ROW
  EXECUTE FUNCTION keep_notification_rule();

-- Logs the topic direct_pushes. Purpose: change signal.
CREATE TRIGGER log_direct_pushes AFTER INSERT OR DELETE OR UPDATE ON direct_pushes
  FOR EACH ROW
  EXECUTE FUNCTION log_change('direct_pushes');

-- Logs the topic push_notices. Purpose: change signal.
CREATE TRIGGER log_push_notices AFTER INSERT OR DELETE OR UPDATE ON push_notices
  FOR EACH ROW
  EXECUTE FUNCTION log_change('push_notices');

CREATE FUNCTION log_email_recipient()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF TG_OP = 'UPDATE' OR NOT NEW.enabled THEN
    PERFORM log_topic_entry('state_settings', NEW.user_id);
  END IF;
  RETURN NULL;
END $function$;

-- Logs the topic state_settings. Purpose: change signal.
CREATE TRIGGER log_state_settings AFTER INSERT OR UPDATE OF enabled ON email_recipients
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_email_recipient();

-- Logs the topic state_settings. Purpose: change signal.
CREATE TRIGGER log_state_settings AFTER INSERT OR UPDATE ON notification_settings
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_settings', 'user_id');

CREATE FUNCTION log_notification_options()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NEW.keywords IS DISTINCT FROM OLD.keywords THEN
    PERFORM log_topic('keywords');
  END IF;
  IF TG_OP <> 'DELETE' AND logs_private_state() THEN
    PERFORM log_topic_entry('state_settings', NEW.user_id);
  END IF;
  RETURN NULL;
END $function$;

-- Logs the topics keywords and state_settings. Purpose: change signal.
CREATE TRIGGER log_notification_options AFTER INSERT OR DELETE OR UPDATE ON notification_options
  FOR EACH ROW
  EXECUTE FUNCTION log_notification_options();

CREATE FUNCTION notification_level(room_level text, user_level text, large_channel_level text, room_type text, members bigint)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
RETURN CASE WHEN (room_type = 'direct'::text) THEN COALESCE(NULLIF(COALESCE(room_level, user_level), 'mentions'::text), 'all'::text) ELSE COALESCE(room_level, NULLIF(user_level, 'all'::text), CASE WHEN ((room_type = 'channel'::text) AND (members > 100)) THEN large_channel_level ELSE NULL::text END, 'all'::text) END;

CREATE FUNCTION push_forget_device()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF TG_OP = 'DELETE' OR OLD.revoked_at IS NULL AND NEW.revoked_at IS NOT NULL THEN
    DELETE FROM push_devices WHERE user_id = OLD.user_id AND OLD.device_id IN (device_id, sign_in)
      AND NOT EXISTS (SELECT FROM refresh_families f WHERE f.user_id = OLD.user_id AND f.device_id = OLD.device_id AND f.revoked_at IS NULL);
  END IF;
  RETURN NULL;
END $function$;

-- Deletes the push subscription of a revoked or deleted session. Purpose: cascade.
CREATE TRIGGER push_signed_out AFTER DELETE OR UPDATE OF revoked_at ON refresh_families
  FOR EACH ROW
  EXECUTE FUNCTION push_forget_device();

CREATE FUNCTION push_watch_room()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO followers (name, room_id, seq, rev)
  SELECT c.name, r.room_id, r.last_seq, r.last_rev FROM rooms r, (
    SELECT 'push' FROM push_devices WHERE user_id = NEW.user_id
    UNION SELECT 'keywords' FROM notification_options WHERE user_id = NEW.user_id AND keywords IS NOT NULL) c (name)
  WHERE r.room_id = NEW.room_id
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$function$;

-- Starts the room's push checkpoint if a returning member has a subscription. Purpose: derived data.
CREATE TRIGGER push_member_returned AFTER UPDATE OF left_at ON room_members
  FOR EACH ROW WHEN (old.left_at IS NOT NULL AND new.left_at IS NULL)
  EXECUTE FUNCTION push_watch_room();

CREATE FUNCTION push_watch_rooms()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO followers (name, room_id, seq, rev)
  SELECT 'push', r.room_id, r.last_seq, r.last_rev FROM rooms r
  WHERE r.room_id IN (SELECT a.room_id FROM added a JOIN push_devices d ON d.user_id = a.user_id)
  UNION ALL
  SELECT 'keywords', r.room_id, r.last_seq, r.last_rev FROM rooms r
  WHERE r.room_id IN (SELECT a.room_id FROM added a JOIN notification_options o ON o.user_id = a.user_id AND o.keywords IS NOT NULL)
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$function$;

-- Starts the room's push checkpoint if a new member has a subscription. Purpose: derived data.
CREATE TRIGGER push_member_added AFTER INSERT ON room_members REFERENCING NEW TABLE AS added
  FOR EACH STATEMENT
  EXECUTE FUNCTION push_watch_rooms();
