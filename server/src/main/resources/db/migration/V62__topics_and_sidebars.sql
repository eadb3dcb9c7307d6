ALTER TABLE rooms
  ADD COLUMN topic       text    NOT NULL DEFAULT '',
  ADD COLUMN admins_only boolean NOT NULL DEFAULT false;  -- posts_from is admins

-- As before, with admins_only as another sending rule.
CREATE OR REPLACE FUNCTION note_sending_rule_change() RETURNS trigger LANGUAGE plpgsql AS $$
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
$$;
CREATE CONSTRAINT TRIGGER admins_only_created AFTER INSERT ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (NEW.admins_only) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER admins_only_changed AFTER UPDATE OF admins_only ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.admins_only <> NEW.admins_only) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER admins_only_deleted AFTER DELETE ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.admins_only) EXECUTE FUNCTION note_sending_rule_change();

-- Lets the list of a message's readers exclude bots without looking up every member.
CREATE INDEX users_that_are_bots ON users (user_id) WHERE is_bot;

CREATE TABLE sidebars (
  user_id bigint PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  rev     bigint NOT NULL,
  layout  text   NOT NULL  -- sections and favorites, as JSON; can name rooms that the user has left
);
