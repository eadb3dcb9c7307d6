-- The current database objects of feature.moderation. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Message reports, each with a copy that outlives the message and its room.
CREATE TABLE reports (
  report_id bigint NOT NULL,
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  message_id bigint NOT NULL,
  author_id bigint NOT NULL,
  message_type text NOT NULL,
  content text,
  accepted_at timestamptz NOT NULL,
  reporter_id bigint NOT NULL,
  reason text,
  state text NOT NULL DEFAULT 'open'::text,
  created_at timestamptz NOT NULL,
  room_deleted boolean NOT NULL DEFAULT false,
  -- The retention period of the deleted room.
  retention_days integer,
  state_changed_at timestamptz NOT NULL DEFAULT now(),
  -- The result of message_snapshot(). Null once the content is erased, and in rows of 0.3.0.
  snapshot jsonb,
  -- For an edited note, the time of the reported version, from which the retention of the copy counts.
  note_edited_at timestamptz,
  CONSTRAINT reports_pkey PRIMARY KEY (report_id),
  CONSTRAINT reports_room_id_seq_reporter_id_key UNIQUE (room_id, seq, reporter_id),
  CONSTRAINT reports_state_check CHECK (state = ANY (ARRAY['open'::text, 'closed'::text]))
);
CREATE INDEX reports_by_state ON reports (state, report_id);
CREATE INDEX reports_of_deleted_rooms ON reports (accepted_at) WHERE room_deleted AND content IS NOT NULL;
CREATE INDEX reports_of_notes ON reports (note_edited_at) WHERE note_edited_at IS NOT NULL AND content IS NOT NULL;
-- Trigger report_change_held: feature.compliance
-- Trigger report_snapshot_erased: feature.moderation
-- Trigger reports_erased_under_hold: feature.compliance

-- Bans from rooms.
CREATE TABLE room_bans (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  until timestamptz,
  banned_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT room_bans_pkey PRIMARY KEY (room_id, user_id),
  CONSTRAINT room_bans_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE,
  CONSTRAINT room_bans_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
CREATE INDEX room_bans_by_time ON room_bans (banned_at);
CREATE INDEX room_bans_by_user ON room_bans (user_id);
-- Trigger state_rev_user_banned: feature.moderation

-- Blocks between users.
CREATE TABLE user_blocks (
  user_id bigint NOT NULL,
  blocked_id bigint NOT NULL,
  created_at timestamptz NOT NULL,
  CONSTRAINT user_blocks_pkey PRIMARY KEY (user_id, blocked_id),
  CONSTRAINT user_blocks_blocked_id_fkey FOREIGN KEY (blocked_id) REFERENCES users(user_id) ON DELETE CASCADE,
  CONSTRAINT user_blocks_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
CREATE INDEX user_blocks_by_blocked ON user_blocks (blocked_id);
-- Trigger blocks_changed: feature.moderation
-- Trigger log_state_blocks: feature.moderation
-- Trigger user_block_removed: feature.notifications

CREATE FUNCTION detach_reports()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE reports SET room_deleted = true, retention_days = (SELECT days FROM room_retention WHERE room_id = OLD.room_id)
  WHERE room_id = OLD.room_id;
  RETURN OLD;
END
$function$;

-- Stores a deleted room's retention period in its reports. Purpose: cascade.
CREATE TRIGGER reports_detached BEFORE DELETE ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION detach_reports();

CREATE FUNCTION erase_report_snapshot()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  NEW.snapshot := NULL;
  RETURN NEW;
END
$function$;

-- Erases the snapshot with the content. Purpose: invariant.
CREATE TRIGGER report_snapshot_erased BEFORE INSERT OR UPDATE OF content ON reports
  FOR EACH ROW WHEN (new.content IS NULL)
  EXECUTE FUNCTION erase_report_snapshot();

CREATE FUNCTION expire_reports()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE reports SET content = NULL WHERE room_id = NEW.room_id AND seq <= NEW.expired_seq AND content IS NOT NULL AND note_edited_at IS NULL;
  RETURN NULL;
END
$function$;

-- Clears the copies of expired messages in reports. Purpose: cascade.
CREATE TRIGGER reports_expired AFTER UPDATE OF expired_seq ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION expire_reports();

CREATE FUNCTION is_banned(room bigint, member bigint)
 RETURNS boolean
 LANGUAGE sql
 STABLE PARALLEL SAFE
RETURN (EXISTS (SELECT FROM room_bans WHERE ((room_bans.room_id = is_banned.room) AND (room_bans.user_id = is_banned.member) AND ((room_bans.until IS NULL) OR (room_bans.until > now())))));

CREATE FUNCTION is_blocked_pair(one bigint, other bigint)
 RETURNS boolean
 LANGUAGE sql
 STABLE PARALLEL SAFE STRICT
RETURN (EXISTS (SELECT FROM user_blocks WHERE (((user_blocks.user_id = is_blocked_pair.one) AND (user_blocks.blocked_id = is_blocked_pair.other)) OR ((user_blocks.user_id = is_blocked_pair.other) AND (user_blocks.blocked_id = is_blocked_pair.one)))));

-- Logs the topic state_blocks. Purpose: change signal.
CREATE TRIGGER log_state_blocks AFTER INSERT OR DELETE ON user_blocks
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_blocks', 'user_id');

CREATE FUNCTION log_room_ban()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM log_topic('room_access'), log_topic_entry('memberships', NEW.user_id, NEW.room_id), change_state_rev(ARRAY[NEW.room_id]);
  RETURN NULL;
END $function$;

-- Logs the topics memberships and room_access, and changes rooms.state_rev, so that gateways unsubscribe the banned user. Purpose: change signal.
CREATE TRIGGER state_rev_user_banned AFTER INSERT OR UPDATE ON room_bans
  FOR EACH ROW
  EXECUTE FUNCTION log_room_ban();

-- Invalidates the cached sending rules of the two users' direct conversation. Purpose: change signal.
CREATE CONSTRAINT TRIGGER blocks_changed AFTER INSERT OR DELETE ON user_blocks DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW
  EXECUTE FUNCTION note_sending_rule_change();
