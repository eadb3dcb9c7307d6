-- Each user's vote and confirmation. The totals are in message_changes.extras. These rows never move to the external store.
CREATE TABLE message_responses (
  room_id bigint  NOT NULL,
  seq     bigint  NOT NULL,
  user_id bigint  NOT NULL,
  rev     bigint  NOT NULL,
  choices integer NOT NULL,  -- bit i is option i; 1 for a confirmation; 0 after withdrawal, which the user's other devices must learn
  kind    text    NOT NULL,  -- '/vote' or '/confirmation'
  PRIMARY KEY (room_id, seq, user_id, kind)
);
CREATE INDEX message_responses_rev ON message_responses (room_id, rev);

-- The forwards that a cluster has acknowledged and may not have stored yet. Their source can be deleted in the meantime.
CREATE TABLE queued_forwards (
  room_id   bigint      NOT NULL,
  user_id   bigint      NOT NULL,
  client_id uuid        NOT NULL,
  file_ids  bigint[],             -- the source's files, whose blobs must be kept
  files     jsonb,                -- their rows
  queued_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (room_id, user_id, client_id)
);

-- Whether a message was sent with a poll, a confirmation request or a forward. Only deletion removes these.
CREATE FUNCTION has_sent_extras(extras jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE
RETURN coalesce(extras -> 'poll', extras -> 'confirmations', extras -> 'forwarded') IS NOT NULL;

-- The forwarded text and the poll options that a legal hold keeps in addition to the content, or null.
CREATE FUNCTION extras_text(extras jsonb, content text) RETURNS text LANGUAGE sql STABLE
RETURN nullif(concat_ws(chr(10), nullif(extras -> 'forwarded' ->> 'content', content),
  (SELECT string_agg('- ' || (item ->> 0), chr(10)) FROM jsonb_array_elements(extras -> 'poll' -> 'options') AS item)), '');

-- The rest are triggers so that they also apply to the changes that a server of an earlier release makes.

-- An erased user's responses remain only in the totals.
CREATE FUNCTION erase_responses() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM message_responses WHERE user_id = OLD.user_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER user_responses_erased AFTER UPDATE OF former ON users
  FOR EACH ROW WHEN (NEW.former AND NOT OLD.former) EXECUTE FUNCTION erase_responses();

CREATE FUNCTION hold_removed_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL) THEN
    INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
    SELECT m.room_id, m.seq, m.message_id, m.user_id, m.message_type, extras_text(c.extras, m.content), m.accepted_at
    FROM gone m JOIN message_changes c ON c.room_id = m.room_id AND c.seq = m.seq
    WHERE extras_text(c.extras, m.content) IS NOT NULL AND is_held(m.room_id, m.user_id);
  END IF;
  RETURN NULL;
END
$$;
-- Triggers run in name order, and messages_removed deletes the extras.
CREATE TRIGGER messages_extras_held AFTER DELETE ON messages REFERENCING OLD TABLE AS gone FOR EACH STATEMENT
  WHEN (current_setting('kodama.moving', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION hold_removed_extras();

CREATE FUNCTION delete_sent_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
  SELECT room_id, seq, message_id, user_id, message_type, extras_text(OLD.extras, content), accepted_at FROM messages
  WHERE room_id = OLD.room_id AND seq = OLD.seq AND extras_text(OLD.extras, content) IS NOT NULL AND is_held(room_id, user_id);
  DELETE FROM message_responses WHERE room_id = OLD.room_id AND seq = OLD.seq;
  DELETE FROM files WHERE room_id = OLD.room_id AND seq = OLD.seq;
  RETURN NULL;
END
$$;
CREATE TRIGGER message_sent_extras_deleted AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND has_sent_extras(OLD.extras)) EXECUTE FUNCTION delete_sent_extras();
CREATE TRIGGER message_sent_extras_removed AFTER DELETE ON message_changes
  FOR EACH ROW WHEN (has_sent_extras(OLD.extras) AND current_setting('kodama.moving', true) IS DISTINCT FROM 'on')
  EXECUTE FUNCTION delete_sent_extras();

-- An earlier server writes back only the group mentions when it changes a message.
CREATE FUNCTION keep_sent_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.extras := (OLD.extras - 'groups') || coalesce(NEW.extras, '{}');
  RETURN NEW;
END
$$;
CREATE TRIGGER message_sent_extras_kept BEFORE UPDATE ON message_changes
  FOR EACH ROW WHEN (NOT NEW.deleted AND has_sent_extras(OLD.extras) AND NOT has_sent_extras(NEW.extras))
  EXECUTE FUNCTION keep_sent_extras();
