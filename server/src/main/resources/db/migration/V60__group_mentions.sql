-- The rarely used fields of a message, as MessageExtrasJson writes them.
ALTER TABLE message_changes ADD COLUMN extras jsonb;

-- Servers of the previous version do not know the column when they delete a message.
CREATE FUNCTION clear_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.extras := NULL;
  RETURN NEW;
END
$$;
CREATE TRIGGER message_extras_deleted BEFORE UPDATE ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND NEW.extras IS NOT NULL) EXECUTE FUNCTION clear_extras();

-- The mentioned groups that contained the user when they were mentioned. 0 is @here.
ALTER TABLE mentions ADD COLUMN via_groups bigint[];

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
  WHERE room_id = NEW.room_id AND seq = NEW.seq AND is_on <> (user_id = ANY (named) OR (via_groups && named_groups) IS TRUE);
  INSERT INTO mentions (room_id, seq, user_id, message_id, rev, position, author_id)
  SELECT m.room_id, m.seq, n.user_id, m.message_id, NEW.rev, edit_position, m.user_id
  FROM messages m CROSS JOIN unnest(named) AS n (user_id) WHERE m.room_id = NEW.room_id AND m.seq = NEW.seq
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE TRIGGER message_group_mentions_changed AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (OLD.extras -> 'groups' IS DISTINCT FROM NEW.extras -> 'groups') EXECUTE FUNCTION note_mentions();
CREATE TRIGGER message_group_mentions_added AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.rev IS NOT NULL AND NEW.extras -> 'groups' IS NOT NULL) EXECUTE FUNCTION note_mentions();

-- Whether the group ever had more members than a regular room member may mention. Only such a mention is checked before the ack.
ALTER TABLE user_groups ADD COLUMN is_large boolean NOT NULL DEFAULT false;
CREATE INDEX user_groups_large ON user_groups (handle_key) WHERE is_large;
