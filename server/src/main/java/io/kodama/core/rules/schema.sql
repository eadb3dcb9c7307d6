-- The current database objects of core.rules. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The version of each room's sending rules, for cache invalidation. Room 0 has the version of the blocked words.
CREATE TABLE sending_rule_changes (
  room_id bigint NOT NULL,
  version bigint NOT NULL,
  CONSTRAINT sending_rule_changes_pkey PRIMARY KEY (room_id),
  CONSTRAINT sending_rule_changes_version_key UNIQUE (version)
);
-- Trigger log_sending_rules: core.rules

-- Each member's last message in a room with slow mode.
CREATE TABLE slow_mode_posts (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  client_id uuid NOT NULL,
  accepted_at timestamptz NOT NULL,
  stored_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  CONSTRAINT slow_mode_posts_pkey PRIMARY KEY (room_id, user_id),
  CONSTRAINT slow_mode_posts_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);
CREATE INDEX slow_mode_posts_by_time ON slow_mode_posts (stored_at);
-- Trigger log_slow_mode_posts: core.rules

-- Logs the topic sending_rules. Purpose: change signal.
CREATE TRIGGER log_sending_rules AFTER INSERT OR DELETE OR UPDATE ON sending_rule_changes
  FOR EACH ROW
  EXECUTE FUNCTION log_change('sending_rules');

CREATE FUNCTION log_slow_mode_post()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM log_topic('sending_rules'), log_topic_entry('slow_mode_posts', NEW.user_id, NEW.room_id);
  RETURN NULL;
END $function$;

-- Logs the topics sending_rules and slow_mode_posts. Purpose: change signal.
CREATE TRIGGER log_slow_mode_posts AFTER INSERT OR UPDATE ON slow_mode_posts
  FOR EACH ROW
  EXECUTE FUNCTION log_slow_mode_post();

CREATE FUNCTION note_sending_rule_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  changed record;
  room bigint;
BEGIN
  IF TG_OP = 'DELETE' THEN changed := OLD; ELSE changed := NEW; END IF;
  IF TG_TABLE_NAME = 'room_members' THEN
    IF NOT EXISTS (SELECT FROM rooms WHERE room_id = changed.room_id AND (slow_mode_s > 0 OR admins_only)) THEN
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
    SELECT NEW.room_id INTO room WHERE NEW.slow_mode_s > 0 OR NEW.admins_only OR is_blocked_pair(NEW.direct_low, NEW.direct_high);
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
$function$;

-- Invalidates the cached sending rules when the blocked words change. Purpose: change signal.
CREATE CONSTRAINT TRIGGER blocked_words_changed AFTER INSERT OR UPDATE OF blocked_words ON team_settings DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW
  EXECUTE FUNCTION note_sending_rule_change();

-- Invalidates the cached sending rules when a room admin is added. Purpose: change signal.
CREATE CONSTRAINT TRIGGER room_admin_added AFTER INSERT ON room_members DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (new.role <> 'member'::text)
  EXECUTE FUNCTION note_sending_rule_change();

-- Invalidates the cached sending rules when a role changes. Purpose: change signal.
CREATE CONSTRAINT TRIGGER room_admin_changed AFTER UPDATE OF role ON room_members DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (old.role <> new.role)
  EXECUTE FUNCTION note_sending_rule_change();

-- Invalidates the cached sending rules when slow mode or admins_only changes. Purpose: change signal.
CREATE CONSTRAINT TRIGGER room_rules_changed AFTER UPDATE OF slow_mode_s, admins_only ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (old.slow_mode_s <> new.slow_mode_s OR old.admins_only <> new.admins_only)
  EXECUTE FUNCTION note_sending_rule_change();

-- Invalidates the cached sending rules for a new room with slow mode, admins_only or a block. Purpose: change signal.
CREATE CONSTRAINT TRIGGER room_rules_created AFTER INSERT ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (new.room_type = 'direct'::text OR new.slow_mode_s > 0 OR new.admins_only)
  EXECUTE FUNCTION note_sending_rule_change();

-- Invalidates the cached sending rules of a deleted room with slow mode or admins_only. Purpose: change signal.
CREATE CONSTRAINT TRIGGER room_rules_deleted AFTER DELETE ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (old.slow_mode_s > 0 OR old.admins_only)
  EXECUTE FUNCTION note_sending_rule_change();

CREATE FUNCTION record_slow_mode_post(room bigint, author bigint, client uuid, accepted timestamp with time zone)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO slow_mode_posts AS p (room_id, user_id, client_id, accepted_at) VALUES (room, author, client, accepted)
  ON CONFLICT (room_id, user_id) DO UPDATE
  SET client_id = excluded.client_id, accepted_at = excluded.accepted_at, stored_at = excluded.stored_at
  WHERE p.accepted_at <= excluded.accepted_at;
END $function$;
