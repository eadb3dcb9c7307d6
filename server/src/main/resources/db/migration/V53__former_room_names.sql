-- The name that a room had when a member left, stored when the room is next renamed. The member's account archive shows this name.
CREATE TABLE former_room_names (
  room_id bigint      NOT NULL,
  user_id bigint      NOT NULL,
  left_at timestamptz NOT NULL,                    -- the departure that the row belongs to
  name    text,                                    -- null: the room had no name, or the name is unknown
  PRIMARY KEY (room_id, user_id, left_at),
  FOREIGN KEY (room_id, user_id) REFERENCES room_members ON DELETE CASCADE
);

-- A trigger also covers servers of the previous version.
CREATE FUNCTION keep_former_room_name() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO former_room_names (room_id, user_id, left_at, name)
  SELECT room_id, user_id, left_at, OLD.name FROM room_members WHERE room_id = OLD.room_id AND left_at IS NOT NULL
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;

CREATE TRIGGER room_renamed AFTER UPDATE OF name ON rooms
FOR EACH ROW WHEN (OLD.name IS DISTINCT FROM NEW.name) EXECUTE FUNCTION keep_former_room_name();

-- Earlier renames are known from the room's events, which do not include the name that the room was created with.
INSERT INTO former_room_names (room_id, user_id, left_at, name)
SELECT m.room_id, m.user_id, m.left_at,
  (SELECT e.name FROM room_events e WHERE e.room_id = m.room_id AND e.kind = 'renamed' AND e.at <= m.left_at ORDER BY e.number DESC LIMIT 1)
FROM room_members m
WHERE m.left_at IS NOT NULL
  AND EXISTS (SELECT FROM room_events e WHERE e.room_id = m.room_id AND e.kind = 'renamed' AND e.at > m.left_at);
