-- A mention stays unread until a client reports that its message was on screen, wherever the read markers are.

-- A member's mentions are unread if their position is above mention_floor and their seq is not in seen_mentions. The floor is null
-- until the member first reads something, and read_seq applies instead.
ALTER TABLE room_members ADD COLUMN mention_floor bigint, ADD COLUMN seen_mentions bigint[];

-- position is null for a mention that was sent with its message: seq applies. A mention that an edit added has the seq of the room's
-- next message, which is above every floor. An imported mention has 0.
ALTER TABLE mentions ADD COLUMN position bigint, ADD COLUMN author_id bigint;
CREATE INDEX mentions_by_position ON mentions (room_id, user_id, coalesce(position, seq)) WHERE is_on;

CREATE OR REPLACE FUNCTION note_mentions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  named bigint[] := ARRAY(SELECT DISTINCT NEW.mentions[i] FROM generate_series(3, cardinality(NEW.mentions), 3) AS i);
  edit_position bigint;
BEGIN
  IF NEW.deleted THEN
    DELETE FROM mentions WHERE room_id = NEW.room_id AND seq = NEW.seq;
    RETURN NULL;
  END IF;
  IF NEW.rev IS NOT NULL THEN
    SELECT last_seq + 1 INTO edit_position FROM rooms WHERE room_id = NEW.room_id;
  END IF;
  UPDATE mentions SET is_on = NOT is_on, position = edit_position
  WHERE room_id = NEW.room_id AND seq = NEW.seq AND is_on <> (user_id = ANY (named));
  INSERT INTO mentions (room_id, seq, user_id, message_id, rev, position, author_id)
  SELECT m.room_id, m.seq, n.user_id, m.message_id, NEW.rev, edit_position, m.user_id
  FROM messages m CROSS JOIN unnest(named) AS n (user_id) WHERE m.room_id = NEW.room_id AND m.seq = NEW.seq
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

-- The mentions of a member above a position, except the member's own messages and those in "seen". Returns the newest max_rows
-- direct mentions and as many of @all; a message with both has two rows. Rows of earlier versions have no author_id.
CREATE FUNCTION member_mentions(room bigint, member bigint, joined timestamptz, above bigint, seen bigint[], max_rows integer)
RETURNS TABLE (seq bigint, "position" bigint, author_id bigint) LANGUAGE sql STABLE PARALLEL SAFE AS $$
  SELECT found.* FROM (VALUES (member), (0)) AS named (user_id)
  CROSS JOIN LATERAL (
    SELECT n.seq, coalesce(n.position, n.seq), coalesce(n.author_id, m.user_id) FROM mentions n
    LEFT JOIN LATERAL (SELECT user_id, accepted_at FROM messages WHERE room_id = n.room_id AND seq = n.seq LIMIT 1) m ON true
    WHERE n.room_id = room AND n.user_id = named.user_id AND n.is_on AND coalesce(n.position, n.seq) > above
      AND n.seq NOT IN (SELECT unnest(seen))
      AND coalesce(n.author_id, m.user_id) IS DISTINCT FROM member AND (n.user_id > 0 OR m.accepted_at >= joined)
    ORDER BY coalesce(n.position, n.seq) DESC LIMIT max_rows) found
$$;
