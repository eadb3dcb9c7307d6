-- Like held messages, these texts are copied by triggers, so that neither a cascade nor a server of the previous release can lose them.
CREATE VIEW holdable_texts AS
SELECT 'scheduled' AS kind, room_id, scheduled_id AS id, user_id, ARRAY[user_id] AS custodian_ids, file_ids,
  body || jsonb_build_object('scheduled_id', scheduled_id::text, 'send_at', to_char(send_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')) AS content
FROM scheduled_messages WHERE body IS NOT NULL
UNION ALL
-- The author of a name or topic is not stored, so it counts for every member.
SELECT 'rooms', room_id, room_id, 0::bigint,
  ARRAY(SELECT user_id FROM legal_holds h JOIN room_members m USING (user_id) WHERE m.room_id = r.room_id), '{}'::bigint[],
  jsonb_build_object('name', name, 'topic', topic)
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
FROM profiles WHERE num_nonnulls(reading, status_emoji, status_text) > 0;
COMMENT ON VIEW holdable_texts IS 'The current texts other than messages that legal holds cover, with the columns of held_texts. Owner: feature.compliance.';

CREATE TABLE held_texts (
  number        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  kind          text NOT NULL,
  room_id       bigint NOT NULL,
  user_id       bigint NOT NULL,
  custodian_ids bigint[] NOT NULL,
  file_ids      bigint[] NOT NULL,
  content       jsonb NOT NULL,
  replaced_at   timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE held_texts IS 'Texts other than messages that were changed or deleted under a legal hold. Owner: feature.compliance.';
COMMENT ON COLUMN held_texts.room_id IS '0 for a profile.';
COMMENT ON COLUMN held_texts.user_id IS 'The author, or 0 if unknown.';
COMMENT ON COLUMN held_texts.custodian_ids IS 'The users whose holds cover the text.';

CREATE FUNCTION is_text_held(room bigint, custodians bigint[]) RETURNS boolean LANGUAGE sql STABLE
RETURN EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL AND (room_id = room OR user_id = ANY (custodians)));
COMMENT ON FUNCTION is_text_held IS 'Whether the room or one of the users is under a legal hold. Owner: feature.compliance.';

CREATE FUNCTION hold_text() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  old_row jsonb;
BEGIN
  IF has_holds() THEN
    old_row := to_jsonb(OLD);
    INSERT INTO held_texts (kind, room_id, user_id, custodian_ids, file_ids, content)
    SELECT kind, room_id, user_id, custodian_ids, file_ids, content FROM holdable_texts
    WHERE kind = TG_ARGV[0] AND id = (old_row ->> TG_ARGV[1])::bigint AND room_id = coalesce((old_row ->> 'room_id')::bigint, 0)
      AND user_id = coalesce((old_row ->> 'user_id')::bigint, user_id) AND is_text_held(room_id, custodian_ids);
  END IF;
  RETURN coalesce(NEW, OLD);
END
$$;
COMMENT ON FUNCTION hold_text IS 'Copies a row of holdable_texts before it changes. The arguments are its kind and its ID column. Owner: feature.compliance.';

CREATE TRIGGER scheduled_change_held BEFORE UPDATE OF body ON scheduled_messages
  FOR EACH ROW WHEN (OLD.body IS DISTINCT FROM NEW.body AND NEW.state <> 'sent')
  EXECUTE FUNCTION hold_text('scheduled', 'scheduled_id');
COMMENT ON TRIGGER scheduled_change_held ON scheduled_messages IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';
CREATE TRIGGER scheduled_deletion_held BEFORE DELETE ON scheduled_messages
  FOR EACH ROW WHEN (OLD.body IS NOT NULL)
  EXECUTE FUNCTION hold_text('scheduled', 'scheduled_id');
COMMENT ON TRIGGER scheduled_deletion_held ON scheduled_messages IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE TRIGGER room_change_held BEFORE UPDATE OF name, topic ON rooms
  FOR EACH ROW WHEN ((OLD.name, OLD.topic) IS DISTINCT FROM (NEW.name, NEW.topic))
  EXECUTE FUNCTION hold_text('rooms', 'room_id');
COMMENT ON TRIGGER room_change_held ON rooms IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';
CREATE TRIGGER room_deletion_held BEFORE DELETE ON rooms
  FOR EACH ROW WHEN (OLD.room_type <> 'direct')
  EXECUTE FUNCTION hold_text('rooms', 'room_id');
COMMENT ON TRIGGER room_deletion_held ON rooms IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE TRIGGER thread_change_held BEFORE UPDATE OF title, prompts ON agent_threads
  FOR EACH ROW WHEN ((OLD.title, OLD.prompts) IS DISTINCT FROM (NEW.title, NEW.prompts))
  EXECUTE FUNCTION hold_text('threads', 'thread_seq');
COMMENT ON TRIGGER thread_change_held ON agent_threads IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';
CREATE TRIGGER thread_deletion_held BEFORE DELETE ON agent_threads
  FOR EACH ROW WHEN (num_nonnulls(OLD.title, OLD.prompts) > 0)
  EXECUTE FUNCTION hold_text('threads', 'thread_seq');
COMMENT ON TRIGGER thread_deletion_held ON agent_threads IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE TRIGGER report_change_held BEFORE UPDATE OF reason ON reports
  FOR EACH ROW WHEN (OLD.reason IS DISTINCT FROM NEW.reason)
  EXECUTE FUNCTION hold_text('reports', 'report_id');
COMMENT ON TRIGGER report_change_held ON reports IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE TRIGGER profile_change_held BEFORE UPDATE OF reading, status_emoji, status_text ON profiles
  FOR EACH ROW WHEN ((OLD.reading, OLD.status_emoji, OLD.status_text) IS DISTINCT FROM (NEW.reading, NEW.status_emoji, NEW.status_text))
  EXECUTE FUNCTION hold_text('profiles', 'user_id');
COMMENT ON TRIGGER profile_change_held ON profiles IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';
CREATE TRIGGER profile_deletion_held BEFORE DELETE ON profiles
  FOR EACH ROW WHEN (num_nonnulls(OLD.reading, OLD.status_emoji, OLD.status_text) > 0)
  EXECUTE FUNCTION hold_text('profiles', 'user_id');
COMMENT ON TRIGGER profile_deletion_held ON profiles IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE FUNCTION hold_scheduled_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF has_holds() AND EXISTS (SELECT FROM gone WHERE seq IS NULL) THEN
    INSERT INTO held_files (file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews)
    SELECT file_id, s.room_id, user_id, name, content_type, size, width, height, duration_ms, previews
    FROM gone JOIN (
      SELECT room_id, user_id, unnest(file_ids) AS file_id FROM scheduled_messages WHERE body IS NOT NULL
      UNION ALL SELECT room_id, user_id, unnest(file_ids) FROM held_texts) s USING (file_id, user_id)
    WHERE seq IS NULL AND is_held(s.room_id, user_id) ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION hold_scheduled_files IS 'Copies the deleted files of held scheduled messages to held_files. Owner: feature.compliance.';
CREATE TRIGGER files_of_scheduled_held AFTER DELETE ON files REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT EXECUTE FUNCTION hold_scheduled_files();
COMMENT ON TRIGGER files_of_scheduled_held ON files IS 'Copies the files of scheduled messages to held_files under a legal hold. Purpose: invariant.';
