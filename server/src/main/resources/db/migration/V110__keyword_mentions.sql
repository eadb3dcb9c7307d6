ALTER TABLE mentions ADD COLUMN via_keyword boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN mentions.via_keyword IS 'Whether the message contains one of the user''s keywords.';

CREATE OR REPLACE FUNCTION note_mentions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  named bigint[] := ARRAY(SELECT DISTINCT NEW.mentions[i] FROM generate_series(3, cardinality(NEW.mentions), 3) AS i);
  named_groups bigint[] := '{}';
  edit_position bigint;
BEGIN
  IF NEW.deleted THEN
    DELETE FROM mentions WHERE room_id = NEW.room_id AND seq = NEW.seq;
    RETURN NULL;
  END IF;
  IF NEW.extras IS NOT NULL THEN
    named_groups := ARRAY(SELECT (mention ->> 2)::bigint FROM jsonb_array_elements(NEW.extras -> 'groups') AS mention);
  END IF;
  IF NEW.rev IS NOT NULL THEN
    SELECT last_seq + 1 INTO edit_position FROM rooms WHERE room_id = NEW.room_id;
    UPDATE mentions SET via_groups = ARRAY(SELECT unnest(via_groups) INTERSECT SELECT unnest(named_groups))
    WHERE room_id = NEW.room_id AND seq = NEW.seq AND NOT via_groups <@ named_groups;
  END IF;
  UPDATE mentions SET is_on = NOT is_on, position = edit_position
  WHERE room_id = NEW.room_id AND seq = NEW.seq AND is_on <> (via_keyword OR user_id = ANY (named) OR (via_groups && named_groups) IS TRUE);
  INSERT INTO mentions (room_id, seq, user_id, message_id, rev, position, author_id, sent_at)
  SELECT m.room_id, m.seq, n.user_id, m.message_id, NEW.rev, edit_position, m.user_id, m.accepted_at
  FROM messages m CROSS JOIN unnest(named) AS n (user_id) WHERE m.room_id = NEW.room_id AND m.seq = NEW.seq
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE TRIGGER plain_message_deleted AFTER INSERT ON message_changes FOR EACH ROW WHEN (NEW.deleted) EXECUTE FUNCTION note_mentions();
COMMENT ON TRIGGER plain_message_deleted ON message_changes IS 'Deletes the keyword mentions of a message whose first change is its deletion.';
COMMENT ON COLUMN rooms.has_details IS 'Whether any message has a row in message_changes or mentions.';
