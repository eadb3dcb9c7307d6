CREATE TABLE note_versions (
  number bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  seq bigint NOT NULL,
  rev bigint NOT NULL,
  user_id bigint NOT NULL,
  edited_at timestamptz NOT NULL,
  content text NOT NULL,
  CONSTRAINT note_versions_by_note UNIQUE (room_id, seq, rev)
);
CREATE INDEX note_versions_by_user ON note_versions (user_id, number);
COMMENT ON TABLE note_versions IS 'The last 50 versions of each shared note, always including the current one. Owner: feature.notes.';
COMMENT ON COLUMN note_versions.rev IS 'The revision of the message that has this text first. 0 for the text that was sent.';
COMMENT ON COLUMN note_versions.user_id IS 'The editor.';

CREATE OR REPLACE VIEW holdable_texts AS
SELECT 'scheduled' AS kind, room_id, scheduled_id AS id, user_id, ARRAY[user_id] AS custodian_ids, file_ids,
  body || jsonb_build_object('scheduled_id', scheduled_id::text, 'send_at', to_char(send_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')) AS content
FROM scheduled_messages WHERE body IS NOT NULL
UNION ALL
-- The author of a name or topic is not stored, so it counts for every member.
SELECT 'rooms', room_id, room_id, 0::bigint,
  ARRAY(SELECT user_id FROM legal_holds h JOIN room_members m USING (user_id) WHERE m.room_id = r.room_id), '{}'::bigint[],
  jsonb_build_object('name', name, 'topic', topic)
    || CASE WHEN data IS NULL THEN '{}' ELSE jsonb_build_object('data', data::jsonb) END
FROM rooms r WHERE room_type <> 'direct'
UNION ALL
-- A title often repeats the first message, so it also counts for that message's author.
SELECT 'threads', room_id, thread_seq, user_id,
  ARRAY[user_id, coalesce(
    (SELECT m.user_id FROM messages m WHERE m.room_id = t.room_id AND m.seq = t.thread_seq),
    (SELECT c.sent_by FROM message_changes c WHERE c.room_id = t.room_id AND c.seq = t.thread_seq), user_id)], '{}'::bigint[],
  jsonb_build_object('thread_seq', thread_seq, 'title', title, 'prompts', prompts)
FROM agent_threads t WHERE num_nonnulls(title, prompts) > 0
UNION ALL
SELECT 'reports', room_id, report_id, reporter_id, ARRAY[reporter_id], '{}'::bigint[], jsonb_build_object('seq', seq, 'reason', reason)
FROM reports WHERE reason IS NOT NULL
UNION ALL
SELECT 'profiles', 0::bigint, user_id, user_id, ARRAY[user_id], '{}'::bigint[],
  jsonb_build_object('reading', reading, 'status_emoji', status_emoji, 'status_text', status_text)
    || jsonb_strip_nulls(jsonb_build_object('job_title', job_title, 'department', department, 'phone', phone))
    || CASE WHEN data IS NULL THEN '{}' ELSE jsonb_build_object('data', data::jsonb) END
FROM profiles WHERE num_nonnulls(reading, status_emoji, status_text, job_title, department, phone, data) > 0
UNION ALL
SELECT 'notes', room_id, number, user_id, ARRAY[user_id], '{}'::bigint[],
  jsonb_build_object('seq', seq, 'rev', rev, 'content', content, 'edited_at', to_char(edited_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'))
FROM note_versions;

CREATE TRIGGER note_version_held BEFORE DELETE ON note_versions FOR EACH ROW EXECUTE FUNCTION hold_text('notes', 'number');
COMMENT ON TRIGGER note_version_held ON note_versions IS 'Copies the text to held_texts. Purpose: legal hold.';

-- A mention that the edit of a note adds has the editor and the time of that edit.
CREATE OR REPLACE FUNCTION note_mentions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  named bigint[] := ARRAY(SELECT DISTINCT NEW.mentions[i] FROM generate_series(3, cardinality(NEW.mentions), 3) AS i);
  named_groups bigint[] := '{}';
  edit_position bigint;
  editor CONSTANT bigint := NEW.extras #>> '{note,editor}';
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
  SELECT m.room_id, m.seq, n.user_id, m.message_id, NEW.rev, edit_position, coalesce(editor, m.user_id),
    coalesce(CASE WHEN editor IS NOT NULL THEN NEW.edited_at END, m.accepted_at)
  FROM messages m CROSS JOIN unnest(named) AS n (user_id) WHERE m.room_id = NEW.room_id AND m.seq = NEW.seq
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
COMMENT ON COLUMN mentions.author_id IS 'The author of the message, or the editor who added the mention to a note.';
COMMENT ON COLUMN mentions.sent_at IS 'The time of the message, or of the edit that added the mention to a note.';
