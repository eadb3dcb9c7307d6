CREATE TABLE room_bans (
  room_id   bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  user_id   bigint NOT NULL REFERENCES users ON DELETE CASCADE,
  until     timestamptz,                           -- null: permanent
  banned_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (room_id, user_id)
);
CREATE INDEX room_bans_by_time ON room_bans (banned_at);

CREATE FUNCTION is_banned(room bigint, member bigint) RETURNS boolean LANGUAGE sql STABLE PARALLEL SAFE
RETURN EXISTS (SELECT FROM room_bans WHERE room_id = room AND user_id = member AND (until IS NULL OR until > now()));

CREATE TABLE user_blocks (
  user_id    bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  blocked_id bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  created_at timestamptz NOT NULL,
  PRIMARY KEY (user_id, blocked_id)
);
CREATE INDEX user_blocks_by_blocked ON user_blocks (blocked_id);

CREATE FUNCTION is_blocked_pair(one bigint, other bigint) RETURNS boolean LANGUAGE sql STABLE STRICT PARALLEL SAFE
RETURN EXISTS (SELECT FROM user_blocks WHERE (user_id, blocked_id) IN ((one, other), (other, one)));

-- As before, but without the messages of users whom the member has blocked.
CREATE OR REPLACE FUNCTION member_mentions(room bigint, member bigint, joined timestamptz, above bigint, seen bigint[], max_rows integer)
RETURNS TABLE (seq bigint, "position" bigint, author_id bigint) LANGUAGE sql STABLE PARALLEL SAFE AS $$
  SELECT found.* FROM (VALUES (member), (0)) AS named (user_id)
  CROSS JOIN LATERAL (
    SELECT n.seq, coalesce(n.position, n.seq), coalesce(n.author_id, m.user_id) FROM mentions n
    LEFT JOIN LATERAL (SELECT user_id, accepted_at FROM messages WHERE room_id = n.room_id AND seq = n.seq LIMIT 1) m ON true
    WHERE n.room_id = room AND n.user_id = named.user_id AND n.is_on AND coalesce(n.position, n.seq) > above
      AND n.seq NOT IN (SELECT unnest(seen))
      AND coalesce(n.author_id, m.user_id) IS DISTINCT FROM member AND (n.user_id > 0 OR m.accepted_at >= joined)
      AND NOT EXISTS (SELECT FROM user_blocks b WHERE b.user_id = member AND b.blocked_id = coalesce(n.author_id, m.user_id))
    ORDER BY coalesce(n.position, n.seq) DESC LIMIT max_rows) found
$$;

-- A report has its own copy of the message, and outlives the message and the room.
CREATE TABLE reports (
  report_id      bigint      PRIMARY KEY,
  room_id        bigint      NOT NULL,
  seq            bigint      NOT NULL,
  message_id     bigint      NOT NULL,
  author_id      bigint      NOT NULL,
  message_type   text        NOT NULL,
  content        text,                             -- null: erased
  accepted_at    timestamptz NOT NULL,
  reporter_id    bigint      NOT NULL,
  reason         text,                             -- null: erased with the reporter's account
  state          text        NOT NULL DEFAULT 'open' CHECK (state IN ('open', 'closed')),
  created_at     timestamptz NOT NULL,
  room_deleted   boolean     NOT NULL DEFAULT false,
  retention_days integer,                          -- the deleted room's own retention period
  UNIQUE (room_id, seq, reporter_id)
);
CREATE INDEX reports_by_state ON reports (state, report_id);
CREATE INDEX reports_of_deleted_rooms ON reports (accepted_at) WHERE room_deleted AND content IS NOT NULL;

-- These are triggers so that they also apply to the changes that a server of an earlier release makes.
CREATE FUNCTION expire_reports() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE reports SET content = NULL WHERE room_id = NEW.room_id AND seq <= NEW.expired_seq AND content IS NOT NULL;
  RETURN NULL;
END
$$;
CREATE TRIGGER reports_expired AFTER UPDATE OF expired_seq ON rooms FOR EACH ROW EXECUTE FUNCTION expire_reports();

CREATE FUNCTION detach_reports() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE reports SET room_deleted = true, retention_days = (SELECT days FROM room_retention WHERE room_id = OLD.room_id)
  WHERE room_id = OLD.room_id;
  RETURN OLD;
END
$$;
CREATE TRIGGER reports_detached BEFORE DELETE ON rooms FOR EACH ROW EXECUTE FUNCTION detach_reports();

-- A report can have the only copy of a text that was edited before a legal hold began. Deferred, so that a message that the same
-- transaction deletes is held only once.
CREATE FUNCTION hold_reported_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
  SELECT OLD.room_id, OLD.seq, OLD.message_id, OLD.author_id, OLD.message_type, OLD.content, OLD.accepted_at
  WHERE is_held(OLD.room_id, OLD.author_id)
    AND NOT EXISTS (SELECT FROM held_messages WHERE room_id = OLD.room_id AND seq = OLD.seq AND content = OLD.content);
  RETURN NULL;
END
$$;
CREATE CONSTRAINT TRIGGER reports_erased_under_hold AFTER UPDATE OF content ON reports INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.content IS NOT NULL) EXECUTE FUNCTION hold_reported_message();

-- Sending rules, which every server caches (SendingRules).
ALTER TABLE team_settings ADD COLUMN blocked_words text[] NOT NULL DEFAULT '{}';
ALTER TABLE rooms ADD COLUMN slow_mode_s integer NOT NULL DEFAULT 0;

-- Each member's last message in a room with slow mode.
CREATE TABLE slow_mode_posts (
  room_id     bigint      NOT NULL REFERENCES rooms ON DELETE CASCADE,
  user_id     bigint      NOT NULL,
  client_id   uuid        NOT NULL,
  accepted_at timestamptz NOT NULL,
  stored_at   timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (room_id, user_id)
);
CREATE INDEX slow_mode_posts_by_time ON slow_mode_posts (stored_at);

-- The latest change of each room that has or had rules. Room 0 stands for the blocked words.
CREATE TABLE sending_rule_changes (
  room_id bigint PRIMARY KEY,
  version bigint NOT NULL UNIQUE
);

-- The lock makes versions increase in commit order, and makes a concurrent block and new direct room see each other. The triggers are
-- deferred, so it is the transaction's last lock. Versions follow the clock, so that none is reused after a restore.
CREATE FUNCTION note_sending_rule_change() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  changed record;
  room bigint;
BEGIN
  IF TG_OP = 'DELETE' THEN changed := OLD; ELSE changed := NEW; END IF;
  IF TG_TABLE_NAME = 'room_members' THEN
    IF NOT EXISTS (SELECT FROM rooms WHERE room_id = changed.room_id AND slow_mode_s > 0) THEN
      RETURN NULL;
    END IF;
  END IF;
  PERFORM pg_advisory_xact_lock(7205759403792793657);
  IF TG_TABLE_NAME = 'team_settings' THEN
    room := 0;
  ELSIF TG_TABLE_NAME = 'user_blocks' THEN
    SELECT room_id INTO room FROM rooms WHERE room_type = 'direct'
      AND direct_low = least(changed.user_id, changed.blocked_id) AND direct_high = greatest(changed.user_id, changed.blocked_id);
  ELSIF TG_TABLE_NAME = 'rooms' AND TG_OP = 'INSERT' THEN
    SELECT NEW.room_id INTO room WHERE NEW.slow_mode_s > 0 OR is_blocked_pair(NEW.direct_low, NEW.direct_high);
  ELSE
    room := changed.room_id;
  END IF;
  IF room IS NOT NULL THEN
    INSERT INTO sending_rule_changes (room_id, version)
    SELECT room, greatest(max(version) + 1, extract(epoch FROM clock_timestamp()) * 1000000) FROM sending_rule_changes
    ON CONFLICT (room_id) DO UPDATE SET version = excluded.version;
  END IF;
  RETURN NULL;
END
$$;
CREATE CONSTRAINT TRIGGER blocked_words_changed AFTER INSERT OR UPDATE OF blocked_words ON team_settings INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER blocks_changed AFTER INSERT OR DELETE ON user_blocks INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_rules_created AFTER INSERT ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (NEW.room_type = 'direct' OR NEW.slow_mode_s > 0) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_rules_changed AFTER UPDATE OF slow_mode_s ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.slow_mode_s <> NEW.slow_mode_s) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_rules_deleted AFTER DELETE ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.slow_mode_s > 0) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_admin_added AFTER INSERT ON room_members INITIALLY DEFERRED
  FOR EACH ROW WHEN (NEW.role <> 'member') EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_admin_changed AFTER UPDATE OF role ON room_members INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.role <> NEW.role) EXECUTE FUNCTION note_sending_rule_change();
