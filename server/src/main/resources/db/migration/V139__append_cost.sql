-- PostgreSQL parses every CHECK constraint of a table again for each UPDATE, whichever columns it sets, and each batch of messages updates rooms.
CREATE FUNCTION check_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.events_from NOT IN ('members', 'admins', 'backend') OR (CASE
      WHEN NEW.room_type = 'direct' THEN NEW.direct_low <= NEW.direct_high AND NEW.name IS NULL
      WHEN NEW.room_type IN ('group', 'channel') THEN NEW.direct_low IS NULL AND NEW.direct_high IS NULL END) IS NOT TRUE THEN
    RAISE check_violation USING MESSAGE = format('room %s has an invalid type, name, pair or events_from', NEW.room_id);
  END IF;
  RETURN NULL;
END $$;

CREATE TRIGGER check_room AFTER INSERT OR UPDATE OF room_type, name, direct_low, direct_high, events_from ON rooms
  FOR EACH ROW EXECUTE FUNCTION check_room();
COMMENT ON TRIGGER check_room ON rooms IS 'Rejects an invalid room. Replaces CHECK constraints, which would slow every batch of messages.';

ALTER TABLE rooms DROP CONSTRAINT rooms_room_type_check, DROP CONSTRAINT rooms_pair, DROP CONSTRAINT rooms_events_from_check;

-- A function, so that a batch without slow mode does not initialize this statement's plan.
CREATE FUNCTION record_slow_mode_post(room bigint, author bigint, client uuid, accepted timestamptz) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO slow_mode_posts AS p (room_id, user_id, client_id, accepted_at) VALUES (room, author, client, accepted)
  ON CONFLICT (room_id, user_id) DO UPDATE
  SET client_id = excluded.client_id, accepted_at = excluded.accepted_at, stored_at = excluded.stored_at
  WHERE p.accepted_at <= excluded.accepted_at;
END $$;
