-- Legal holds and reports keep a snapshot of the whole message. A snapshot contains the message_changes row as JSON, so it includes
-- any column or extra that is added later. Triggers take the snapshots of holds, whichever statement or release changes a message.

-- Writers lock their room first, so none holds a lock that the statements below wait for.
LOCK TABLE rooms IN EXCLUSIVE MODE;

ALTER TABLE held_messages ADD COLUMN snapshot jsonb;
ALTER TABLE reports ADD COLUMN snapshot jsonb;

CREATE TABLE held_responses (
  number    bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id   bigint      NOT NULL,
  seq       bigint      NOT NULL,
  author_id bigint,
  user_id   bigint      NOT NULL,
  kind      text        NOT NULL,
  choices   integer     NOT NULL,
  rev       bigint      NOT NULL,
  ended_at  timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX held_responses_message ON held_responses (room_id, seq, ended_at);

CREATE TABLE held_members (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  PRIMARY KEY (room_id, user_id)
);

CREATE FUNCTION has_holds() RETURNS boolean LANGUAGE sql STABLE
RETURN EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL);

-- Whether the user of a response may be named. A vote is anonymous unless its poll says otherwise.
CREATE FUNCTION is_named_response(kind text, extras jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE
RETURN kind <> '/vote' OR (extras -> 'poll' ->> 'anonymous' = 'false') IS TRUE;

-- The reactions, confirmations and named votes of one revision, including those that this transaction has already ended.
CREATE FUNCTION named_responses(c message_changes) RETURNS TABLE (user_id bigint, kind text, choices integer, rev bigint)
LANGUAGE sql STABLE AS $$
  SELECT r.user_id, r.kind, r.choices, r.rev FROM (
    SELECT user_id, kind, choices, rev FROM message_responses WHERE room_id = c.room_id AND seq = c.seq
    UNION SELECT user_id, reaction, is_on::integer, rev FROM reactions WHERE room_id = c.room_id AND seq = c.seq
    UNION SELECT user_id, kind, choices, rev FROM held_responses WHERE room_id = c.room_id AND seq = c.seq AND ended_at = now()) r
  WHERE r.choices <> 0 AND r.rev <= c.rev AND is_named_response(r.kind, c.extras)
$$;

-- MessageRecordReader reads this form. A plain message has no details.
CREATE FUNCTION message_snapshot(client_id uuid, c message_changes) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
DECLARE
  responses jsonb;
BEGIN
  IF c.rev IS NOT NULL THEN
    SELECT jsonb_agg(jsonb_build_array(user_id, kind, choices) ORDER BY rev) INTO responses FROM named_responses(c);
  END IF;
  RETURN jsonb_strip_nulls(jsonb_build_object('version', 1, 'client_id', client_id, 'details', c, 'responses', responses));
END
$$;

-- Keeps a message that is being replaced or removed. A hold on a user also keeps that user's responses to other users' messages.
CREATE FUNCTION hold_message(m messages, c message_changes, is_removed boolean) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF m.message_type <> 'deleted' AND is_held(m.room_id, m.user_id) THEN
    INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at, snapshot)
    VALUES (m.room_id, m.seq, m.message_id, m.user_id, m.message_type, m.content, m.accepted_at, message_snapshot(m.client_id, c));
  END IF;
  IF is_removed AND c.rev IS NOT NULL THEN
    INSERT INTO held_responses (room_id, seq, author_id, user_id, kind, choices, rev)
    SELECT c.room_id, c.seq, m.user_id, r.* FROM named_responses(c) r WHERE is_held(NULL, r.user_id);
  END IF;
END
$$;

-- A change that only adds something loses nothing. The totals of responses and replies follow from other held rows.
CREATE FUNCTION hold_changed_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF has_holds() AND (NEW.edited_at IS DISTINCT FROM OLD.edited_at OR NOT to_jsonb(NEW) @> jsonb_strip_nulls(
      (to_jsonb(OLD) - '{rev,changed_at,reactions,replies}'::text[]) #- '{extras,poll}' #- '{extras,confirmations}')) THEN
    PERFORM hold_message(m, OLD, NEW.deleted) FROM messages m WHERE m.room_id = OLD.room_id AND m.seq = OLD.seq;
  END IF;
  RETURN NEW;
END
$$;
-- Triggers run in name order, and this one must follow those that change NEW. Sending a message updates none of these columns.
CREATE TRIGGER message_version_held BEFORE UPDATE OF deleted, edited_at, pinned_at, buttons, extras ON message_changes
  FOR EACH ROW WHEN (NOT OLD.deleted) EXECUTE FUNCTION hold_changed_message();

-- The details are written before the content. If message_version_held has not kept this version, it had no details.
CREATE OR REPLACE FUNCTION hold_rewritten_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_held(OLD.room_id, OLD.user_id) AND NOT EXISTS (
      SELECT FROM held_messages WHERE room_id = OLD.room_id AND seq = OLD.seq AND replaced_at = now() AND content = OLD.content) THEN
    PERFORM hold_message(OLD, NULL, false);
  END IF;
  RETURN NULL;
END
$$;
-- Also covers a message whose text is the dash that replaces deleted content.
CREATE OR REPLACE TRIGGER messages_rewritten AFTER UPDATE OF content ON messages FOR EACH ROW
  WHEN ((OLD.content <> NEW.content OR NEW.message_type = 'deleted') AND OLD.content <> '' AND OLD.message_type <> 'deleted')
  EXECUTE FUNCTION hold_rewritten_message();

CREATE OR REPLACE FUNCTION hold_removed_messages() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  m messages;
BEGIN
  IF has_holds() THEN
    FOR m IN SELECT * FROM gone ORDER BY room_id, seq LOOP
      PERFORM hold_message(m, (SELECT c FROM message_changes c WHERE room_id = m.room_id AND seq = m.seq), true);
    END LOOP;
  END IF;
  RETURN NULL;
END
$$;
-- The new name runs it before messages_removed, which deletes the details.
ALTER TRIGGER messages_removed_under_hold ON messages RENAME TO messages_held;
DROP FUNCTION hold_removed_extras CASCADE;

CREATE OR REPLACE FUNCTION delete_sent_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM message_responses WHERE room_id = OLD.room_id AND seq = OLD.seq;
  DELETE FROM files WHERE room_id = OLD.room_id AND seq = OLD.seq;
  RETURN NULL;
END
$$;

-- Keeps a response that ends while its message remains. If an earlier release has moved the message to the external store, its
-- author is unknown, and each held author of the room counts.
CREATE FUNCTION hold_response() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  ended record;
BEGIN
  IF NOT has_holds() OR current_setting('kodama.moving', true) = 'on' THEN
    RETURN NULL;
  ELSIF TG_TABLE_NAME = 'reactions' THEN
    SELECT OLD.reaction AS kind, 1 AS choices INTO ended;
  ELSE
    SELECT OLD.kind, OLD.choices INTO ended;
  END IF;
  INSERT INTO held_responses (room_id, seq, author_id, user_id, kind, choices, rev)
  SELECT c.room_id, c.seq, coalesce(m.user_id, c.sent_by, a.user_id), OLD.user_id, ended.kind, ended.choices, OLD.rev
  FROM message_changes c LEFT JOIN messages m USING (room_id, seq)
  LEFT JOIN remote_authors a ON a.room_id = c.room_id AND coalesce(m.user_id, c.sent_by) IS NULL
    AND a.user_id IN (SELECT user_id FROM legal_holds WHERE released_at IS NULL)
  WHERE c.room_id = OLD.room_id AND c.seq = OLD.seq AND NOT c.deleted AND is_named_response(ended.kind, c.extras)
    AND (is_held(c.room_id, coalesce(m.user_id, c.sent_by, a.user_id)) OR is_held(NULL, OLD.user_id));
  RETURN NULL;
END
$$;
CREATE TRIGGER response_held AFTER UPDATE OF choices OR DELETE ON message_responses
  FOR EACH ROW WHEN (OLD.choices <> 0) EXECUTE FUNCTION hold_response();
CREATE TRIGGER reaction_held AFTER UPDATE OF is_on OR DELETE ON reactions
  FOR EACH ROW WHEN (OLD.is_on) EXECUTE FUNCTION hold_response();

CREATE FUNCTION hold_removed_members() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_members SELECT g.room_id, g.user_id FROM gone g JOIN legal_holds h USING (room_id) WHERE h.released_at IS NULL
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
CREATE TRIGGER room_members_held AFTER DELETE ON room_members
  REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION hold_removed_members();

-- The given users whom the archive of a hold can name, with repetitions and the cheapest sources first. IDs are unique across all
-- kinds of objects, so a snapshot names a user if it contains the ID anywhere.
CREATE FUNCTION held_users(candidates bigint[]) RETURNS SETOF bigint LANGUAGE sql STABLE AS $$
  WITH holds AS (SELECT room_id, user_id FROM legal_holds WHERE released_at IS NULL),
  written AS (
    SELECT m.room_id, h.user_id FROM holds h JOIN room_members m USING (user_id)
    UNION ALL SELECT d.room_id, h.user_id FROM holds h, deleted_rooms d WHERE h.user_id IS NOT NULL),
  details AS NOT MATERIALIZED (
    SELECT c.* FROM written JOIN messages USING (room_id, user_id) JOIN message_changes c USING (room_id, seq)),
  snapshots AS (
    SELECT snapshot FROM held_messages WHERE snapshot -> 'details' IS NOT NULL
    UNION ALL SELECT c.extras FROM holds JOIN message_changes c USING (room_id) WHERE c.extras IS NOT NULL
    UNION ALL SELECT jsonb_build_array(mentions, replies, extras) FROM details WHERE num_nonnulls(mentions, replies, extras) > 0
    UNION ALL SELECT c.extras FROM written w JOIN message_changes c ON c.room_id = w.room_id AND c.sent_by = w.user_id
      WHERE EXISTS (SELECT FROM remote_authors))
  SELECT user_id FROM (
    SELECT user_id FROM holds
    UNION ALL SELECT m.user_id FROM holds JOIN room_members m USING (room_id)
    UNION ALL SELECT m.user_id FROM holds JOIN held_members m USING (room_id)
    UNION ALL SELECT user_id FROM held_messages
    UNION ALL SELECT user_id FROM held_responses
    UNION ALL SELECT user_id FROM details JOIN reactions USING (room_id, seq) WHERE is_on
    UNION ALL SELECT user_id FROM details JOIN message_responses USING (room_id, seq) WHERE choices <> 0 AND is_named_response(kind, extras)
    -- A message in the external store can name any member of its room. The members of a deleted room are unknown.
    UNION ALL SELECT m.user_id FROM written JOIN remote_authors USING (room_id, user_id) JOIN room_members m USING (room_id)
    UNION ALL SELECT unnest(candidates) FROM written JOIN deleted_rooms USING (room_id)
      WHERE EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended')
    UNION ALL SELECT id::bigint FROM snapshots, jsonb_path_query(snapshot, 'strict $.** ? (@.type() == "number")') id
  ) named WHERE user_id = ANY (candidates)
$$;

CREATE OR REPLACE FUNCTION hold_removed_person() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF has_holds() THEN
    INSERT INTO held_people (user_id, username, display_name, email)
    SELECT OLD.user_id, OLD.username, OLD.display_name, OLD.email WHERE EXISTS (SELECT FROM held_users(ARRAY[OLD.user_id]))
    ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END
$$;

CREATE FUNCTION erase_report_snapshot() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.snapshot := NULL;
  RETURN NEW;
END
$$;
CREATE TRIGGER report_snapshot_erased BEFORE INSERT OR UPDATE OF content ON reports
  FOR EACH ROW WHEN (NEW.content IS NULL) EXECUTE FUNCTION erase_report_snapshot();

CREATE OR REPLACE FUNCTION hold_reported_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at, snapshot)
  SELECT OLD.room_id, OLD.seq, OLD.message_id, OLD.author_id, OLD.message_type, OLD.content, OLD.accepted_at, OLD.snapshot
  WHERE is_held(OLD.room_id, OLD.author_id) AND NOT EXISTS (
    SELECT FROM held_messages WHERE room_id = OLD.room_id AND seq = OLD.seq AND content = OLD.content
      AND (OLD.snapshot IS NULL OR snapshot @> (OLD.snapshot #- '{details,changed_at}')));
  RETURN NULL;
END
$$;

-- Removes a user from all lists of users in a snapshot, and the responses, which start with their user. The totals remain.
CREATE FUNCTION snapshot_without_user(part jsonb, erased bigint) RETURNS jsonb LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN CASE jsonb_typeof(part)
    WHEN 'object' THEN (
      SELECT coalesce(jsonb_object_agg(key, CASE key WHEN 'mentions' THEN value ELSE snapshot_without_user(value, erased) END), '{}')
      FROM jsonb_each(part))
    WHEN 'array' THEN (
      SELECT coalesce(jsonb_agg(snapshot_without_user(value, erased) ORDER BY ordinality), '[]')
      FROM jsonb_array_elements(part) WITH ORDINALITY
      WHERE value <> to_jsonb(erased) AND (value -> 0 = to_jsonb(erased) AND jsonb_typeof(value -> 1) = 'string') IS NOT TRUE)
    ELSE part END;
END
$$;

-- A repeated import recognizes its groups, blocks and bans.
ALTER TABLE imported DROP CONSTRAINT imported_kind_check,
  ADD CONSTRAINT imported_kind_check CHECK (kind IN ('user', 'room', 'access')) NOT VALID;

COMMENT ON COLUMN held_messages.snapshot IS 'The result of message_snapshot(). Null in rows of 0.3.0 and earlier.';
COMMENT ON COLUMN reports.snapshot IS 'The result of message_snapshot(). Null once the content is erased, and in rows of 0.3.0.';
COMMENT ON TABLE held_responses IS 'Reactions, confirmations and named votes that ended under a legal hold. Owner: feature.compliance.';
COMMENT ON COLUMN held_responses.author_id IS 'The author of the message.';
COMMENT ON COLUMN held_responses.kind IS 'The reaction, /vote or /confirmation.';
COMMENT ON TABLE held_members IS 'The members of rooms that were deleted under a legal hold. Owner: feature.compliance.';
COMMENT ON TRIGGER message_version_held ON message_changes IS 'Copies a version that a change would lose to held_messages under a legal hold.';
COMMENT ON TRIGGER message_sent_extras_deleted ON message_changes IS 'Deletes the votes, confirmations and forwarded files of a deleted message.';
COMMENT ON TRIGGER response_held ON message_responses IS 'Copies an ended confirmation or named vote to held_responses under a legal hold.';
COMMENT ON TRIGGER reaction_held ON reactions IS 'Copies a removed reaction to held_responses under a legal hold.';
COMMENT ON TRIGGER room_members_held ON room_members IS 'Copies the members of a deleted room to held_members under a legal hold.';
COMMENT ON TRIGGER report_snapshot_erased ON reports IS 'Erases the snapshot with the content.';
