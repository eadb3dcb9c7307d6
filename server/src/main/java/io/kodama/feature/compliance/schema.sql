-- The current database objects of feature.compliance. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The name that a room had when a member left, for that user's data export.
CREATE TABLE former_room_names (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  left_at timestamptz NOT NULL,
  name text,
  CONSTRAINT former_room_names_pkey PRIMARY KEY (room_id, user_id, left_at),
  CONSTRAINT former_room_names_room_id_user_id_fkey FOREIGN KEY (room_id, user_id) REFERENCES room_members(room_id, user_id) ON DELETE CASCADE
);

-- Files that were deleted under a legal hold.
CREATE TABLE held_files (
  file_id bigint NOT NULL,
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  name text NOT NULL,
  content_type text NOT NULL,
  size bigint NOT NULL,
  width integer,
  height integer,
  duration_ms bigint,
  previews integer[] NOT NULL,
  transcript text,
  transcribed_by text,
  CONSTRAINT held_files_pkey PRIMARY KEY (file_id)
);
CREATE INDEX held_files_room ON held_files (room_id, file_id);
CREATE INDEX held_files_user ON held_files (user_id, file_id);
-- Trigger held_files_come: feature.attachments
-- Trigger held_files_go: feature.attachments

-- The members of rooms that were deleted under a legal hold.
CREATE TABLE held_members (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  CONSTRAINT held_members_pkey PRIMARY KEY (room_id, user_id)
);

-- Versions of messages that were changed or deleted under a legal hold.
CREATE TABLE held_messages (
  number bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  message_id bigint NOT NULL,
  user_id bigint NOT NULL,
  message_type text NOT NULL,
  content text NOT NULL,
  accepted_at timestamptz NOT NULL,
  replaced_at timestamptz NOT NULL DEFAULT now(),
  -- The result of message_snapshot(). Null in rows of 0.3.0 and earlier.
  snapshot jsonb,
  CONSTRAINT held_messages_pkey PRIMARY KEY (number)
);
CREATE INDEX held_messages_room ON held_messages (room_id, seq, number);
CREATE INDEX held_messages_user ON held_messages (user_id, number);

-- Names and addresses of users who were deleted under a legal hold.
CREATE TABLE held_people (
  user_id bigint NOT NULL,
  username text NOT NULL,
  display_name text NOT NULL,
  email text,
  CONSTRAINT held_people_pkey PRIMARY KEY (user_id)
);

-- Reactions, confirmations and named votes that ended under a legal hold.
CREATE TABLE held_responses (
  number bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  -- The author of the message.
  author_id bigint,
  user_id bigint NOT NULL,
  -- The reaction, /vote or /confirmation.
  kind text NOT NULL,
  choices integer NOT NULL,
  rev bigint NOT NULL,
  ended_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT held_responses_pkey PRIMARY KEY (number)
);
CREATE INDEX held_responses_message ON held_responses (room_id, seq, ended_at);

-- Texts other than messages that were changed or deleted under a legal hold.
CREATE TABLE held_texts (
  number bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  kind text NOT NULL,
  -- 0 for a profile.
  room_id bigint NOT NULL,
  -- The author, or 0 if unknown.
  user_id bigint NOT NULL,
  -- The users whose holds cover the text.
  custodian_ids bigint[] NOT NULL,
  file_ids bigint[] NOT NULL,
  content jsonb NOT NULL,
  replaced_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT held_texts_pkey PRIMARY KEY (number)
);

-- Legal holds on rooms and users.
CREATE TABLE legal_holds (
  hold_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  room_id bigint,
  user_id bigint,
  name text NOT NULL,
  reason text NOT NULL,
  created_at timestamptz NOT NULL,
  released_at timestamptz,
  CONSTRAINT legal_holds_pkey PRIMARY KEY (hold_id),
  CONSTRAINT legal_holds_of_one CHECK (num_nonnulls(room_id, user_id) = 1)
);

-- Retention periods of single rooms.
CREATE TABLE room_retention (
  room_id bigint NOT NULL,
  days integer NOT NULL,
  CONSTRAINT room_retention_pkey PRIMARY KEY (room_id),
  CONSTRAINT room_retention_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE,
  CONSTRAINT room_retention_days_check CHECK (days >= 0)
);

-- The current texts other than messages that legal holds cover, with the columns of held_texts.
CREATE VIEW holdable_texts AS
 SELECT 'scheduled'::text AS kind, scheduled_messages.room_id, scheduled_messages.scheduled_id AS id,
    scheduled_messages.user_id, ARRAY[scheduled_messages.user_id] AS custodian_ids, scheduled_messages.file_ids,
    scheduled_messages.body || jsonb_build_object('scheduled_id', scheduled_messages.scheduled_id::text, 'send_at', to_char((scheduled_messages.send_at AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)) AS content
   FROM scheduled_messages
  WHERE scheduled_messages.body IS NOT NULL
UNION ALL
 SELECT 'rooms'::text AS kind, r.room_id, r.room_id AS id, 0::bigint AS user_id,
    ARRAY( SELECT h.user_id
           FROM legal_holds h
             JOIN room_members m USING (user_id)
          WHERE m.room_id = r.room_id) AS custodian_ids,
    '{}'::bigint[] AS file_ids,
    jsonb_build_object('name', r.name, 'topic', r.topic) ||
        CASE
            WHEN r.data IS NULL THEN '{}'::jsonb
            ELSE jsonb_build_object('data', r.data::jsonb)
        END AS content
   FROM rooms r
  WHERE r.room_type <> 'direct'::text
UNION ALL
 SELECT 'threads'::text AS kind, t.room_id, t.thread_seq AS id, t.user_id,
    ARRAY[t.user_id, COALESCE(( SELECT m.user_id
           FROM messages m
          WHERE m.room_id = t.room_id AND m.seq = t.thread_seq), ( SELECT c.sent_by
           FROM message_changes c
          WHERE c.room_id = t.room_id AND c.seq = t.thread_seq), t.user_id)] AS custodian_ids,
    '{}'::bigint[] AS file_ids,
    jsonb_build_object('thread_seq', t.thread_seq, 'title', t.title, 'prompts', t.prompts) AS content
   FROM agent_threads t
  WHERE num_nonnulls(t.title, t.prompts) > 0
UNION ALL
 SELECT 'reports'::text AS kind, reports.room_id, reports.report_id AS id, reports.reporter_id AS user_id,
    ARRAY[reports.reporter_id] AS custodian_ids, '{}'::bigint[] AS file_ids,
    jsonb_build_object('seq', reports.seq, 'reason', reports.reason) AS content
   FROM reports
  WHERE reports.reason IS NOT NULL
UNION ALL
 SELECT 'profiles'::text AS kind, 0::bigint AS room_id, profiles.user_id AS id, profiles.user_id,
    ARRAY[profiles.user_id] AS custodian_ids, '{}'::bigint[] AS file_ids,
    (jsonb_build_object('reading', profiles.reading, 'status_emoji', profiles.status_emoji, 'status_text', profiles.status_text) || jsonb_strip_nulls(jsonb_build_object('job_title', profiles.job_title, 'department', profiles.department, 'phone', profiles.phone))) ||
        CASE
            WHEN profiles.data IS NULL THEN '{}'::jsonb
            ELSE jsonb_build_object('data', profiles.data::jsonb)
        END AS content
   FROM profiles
  WHERE num_nonnulls(profiles.reading, profiles.status_emoji, profiles.status_text, profiles.job_title, profiles.department, profiles.phone, profiles.data) > 0
UNION ALL
 SELECT 'notes'::text AS kind, note_versions.room_id, note_versions.number AS id, note_versions.user_id,
    ARRAY[note_versions.user_id] AS custodian_ids, '{}'::bigint[] AS file_ids,
    jsonb_build_object('seq', note_versions.seq, 'rev', note_versions.rev, 'content', note_versions.content, 'edited_at', to_char((note_versions.edited_at AT TIME ZONE 'UTC'::text), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)) AS content
   FROM note_versions;

CREATE FUNCTION has_holds()
 RETURNS boolean
 LANGUAGE sql
 STABLE
RETURN (EXISTS (SELECT FROM legal_holds WHERE (legal_holds.released_at IS NULL)));

CREATE FUNCTION held_users(candidates bigint[])
 RETURNS SETOF bigint
 LANGUAGE sql
 STABLE
AS $function$
  WITH holds AS (SELECT room_id, user_id FROM legal_holds WHERE released_at IS NULL),
  written AS (
    SELECT m.room_id, h.user_id FROM holds h JOIN room_members m USING (user_id)
    UNION ALL SELECT d.room_id, h.user_id FROM holds h, deleted_rooms d WHERE h.user_id IS NOT NULL),
  details AS NOT MATERIALIZED (
    SELECT c.* FROM written JOIN messages USING (room_id, user_id) JOIN message_changes c USING (room_id, seq)),
  answered AS (
    SELECT c.* FROM written w JOIN message_changes c USING (room_id)
    WHERE c.extras -> 'request' IS NOT NULL AND w.user_id = ANY (request_responders(c.extras))),
  snapshots AS (
    SELECT snapshot FROM held_messages WHERE snapshot -> 'details' IS NOT NULL
    UNION ALL SELECT c.extras FROM holds JOIN message_changes c USING (room_id) WHERE c.extras IS NOT NULL
    UNION ALL SELECT jsonb_build_array(mentions, replies, extras) FROM details WHERE num_nonnulls(mentions, replies, extras) > 0
    UNION ALL SELECT jsonb_build_array(mentions, replies, extras) FROM answered
    UNION ALL SELECT c.extras FROM written w JOIN message_changes c ON c.room_id = w.room_id AND c.sent_by = w.user_id
      WHERE EXISTS (SELECT FROM remote_authors))
  SELECT user_id FROM (
    SELECT user_id FROM holds
    UNION ALL SELECT m.user_id FROM holds JOIN room_members m USING (room_id)
    UNION ALL SELECT m.user_id FROM holds JOIN held_members m USING (room_id)
    UNION ALL SELECT user_id FROM held_messages
    UNION ALL SELECT user_id FROM held_responses
    UNION ALL SELECT coalesce(m.user_id, a.sent_by) FROM answered a LEFT JOIN messages m USING (room_id, seq)
    UNION ALL SELECT user_id FROM details JOIN reactions USING (room_id, seq) WHERE is_on
    UNION ALL SELECT user_id FROM details JOIN message_responses USING (room_id, seq) WHERE choices <> 0 AND is_named_response(kind, extras)
    -- A message in the external store can name any member of its room. The members of a deleted room are unknown.
    UNION ALL SELECT m.user_id FROM written JOIN remote_authors USING (room_id, user_id) JOIN room_members m USING (room_id)
    UNION ALL SELECT unnest(candidates) FROM written JOIN deleted_rooms USING (room_id)
      WHERE EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended')
    UNION ALL SELECT id::bigint FROM snapshots, jsonb_path_query(snapshot, 'strict $.** ? (@.type() == "number")') id
  ) named WHERE user_id = ANY (candidates)
$function$;

CREATE FUNCTION hold_changed_message()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF has_holds() AND (NEW.edited_at IS DISTINCT FROM OLD.edited_at OR NOT to_jsonb(NEW) @> jsonb_strip_nulls(
      (to_jsonb(OLD) - '{rev,changed_at,reactions,replies}'::text[]) #- '{extras,poll}' #- '{extras,confirmations}')) THEN
    PERFORM hold_message(m, OLD, NEW.deleted) FROM messages m WHERE m.room_id = OLD.room_id AND m.seq = OLD.seq;
  END IF;
  RETURN NEW;
END
$function$;

-- Copies a version that a change would lose to held_messages. Purpose: legal hold.
CREATE TRIGGER message_version_held BEFORE UPDATE OF deleted, edited_at, pinned_at, buttons, extras ON message_changes
  FOR EACH ROW WHEN (NOT old.deleted)
  EXECUTE FUNCTION hold_changed_message();

CREATE FUNCTION hold_message(m messages, c message_changes, is_removed boolean)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF m.message_type <> 'deleted' AND is_text_held(m.room_id, m.user_id || request_responders(c.extras)) THEN
    INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at, snapshot)
    VALUES (m.room_id, m.seq, m.message_id, m.user_id, m.message_type, m.content, m.accepted_at, message_snapshot(m.client_id, c));
  END IF;
  IF is_removed AND c.rev IS NOT NULL THEN
    INSERT INTO held_responses (room_id, seq, author_id, user_id, kind, choices, rev)
    SELECT c.room_id, c.seq, m.user_id, r.* FROM named_responses(c) r WHERE is_held(NULL, r.user_id);
  END IF;
END
$function$;

CREATE FUNCTION hold_removed_members()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO held_members SELECT g.room_id, g.user_id FROM gone g JOIN legal_holds h USING (room_id) WHERE h.released_at IS NULL
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$function$;

-- Copies the members of a deleted room to held_members. Purpose: legal hold.
CREATE TRIGGER room_members_held AFTER DELETE ON room_members REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT
  EXECUTE FUNCTION hold_removed_members();

CREATE FUNCTION hold_removed_messages()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
$function$;

-- Copies removed messages to held_messages. Purpose: legal hold.
CREATE TRIGGER messages_held AFTER DELETE ON messages REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT WHEN (current_setting('kodama.moving'::text, true) IS DISTINCT FROM 'on'::text)
  EXECUTE FUNCTION hold_removed_messages();

CREATE FUNCTION hold_removed_person()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF has_holds() THEN
    INSERT INTO held_people (user_id, username, display_name, email)
    SELECT OLD.user_id, OLD.username, OLD.display_name, OLD.email WHERE EXISTS (SELECT FROM held_users(ARRAY[OLD.user_id]))
    ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END
$function$;

-- Copies a deleted user's names to held_people. Purpose: legal hold.
CREATE TRIGGER users_removed_under_hold AFTER UPDATE OF former ON users
  FOR EACH ROW WHEN (new.former AND NOT old.former)
  EXECUTE FUNCTION hold_removed_person();

CREATE FUNCTION hold_reported_message()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at, snapshot)
  SELECT OLD.room_id, OLD.seq, OLD.message_id, OLD.author_id, OLD.message_type, OLD.content, OLD.accepted_at, OLD.snapshot
  WHERE is_held(OLD.room_id, OLD.author_id) AND NOT EXISTS (
    SELECT FROM held_messages WHERE room_id = OLD.room_id AND seq = OLD.seq AND content = OLD.content
      AND (OLD.snapshot IS NULL OR snapshot @> (OLD.snapshot #- '{details,changed_at}')));
  RETURN NULL;
END
$function$;

-- Copies a cleared message to held_messages. Purpose: legal hold.
CREATE CONSTRAINT TRIGGER reports_erased_under_hold AFTER UPDATE OF content ON reports DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (old.content IS NOT NULL)
  EXECUTE FUNCTION hold_reported_message();

CREATE FUNCTION hold_response()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
$function$;

-- Copies a removed reaction to held_responses. Purpose: legal hold.
CREATE TRIGGER reaction_held AFTER DELETE OR UPDATE OF is_on ON reactions
  FOR EACH ROW WHEN (old.is_on)
  EXECUTE FUNCTION hold_response();

-- Copies an ended confirmation or named vote to held_responses. Purpose: legal hold.
CREATE TRIGGER response_held AFTER DELETE OR UPDATE OF choices ON message_responses
  FOR EACH ROW WHEN (old.choices <> 0)
  EXECUTE FUNCTION hold_response();

CREATE FUNCTION hold_rewritten_message()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF is_held(OLD.room_id, OLD.user_id) AND NOT EXISTS (
      SELECT FROM held_messages WHERE room_id = OLD.room_id AND seq = OLD.seq AND replaced_at = now() AND content = OLD.content) THEN
    PERFORM hold_message(OLD, NULL, false);
  END IF;
  RETURN NULL;
END
$function$;

-- Copies the previous version to held_messages. Purpose: legal hold.
CREATE TRIGGER messages_rewritten AFTER UPDATE OF content ON messages
  FOR EACH ROW WHEN ((old.content <> new.content OR new.message_type = 'deleted'::text) AND old.content <> ''::text AND old.message_type <> 'deleted'::text)
  EXECUTE FUNCTION hold_rewritten_message();

-- Copies the deleted files of held scheduled messages to held_files.
CREATE FUNCTION hold_scheduled_files()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
$function$;

-- Copies the files of scheduled messages to held_files. Purpose: legal hold.
CREATE TRIGGER files_of_scheduled_held AFTER DELETE ON files REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT
  EXECUTE FUNCTION hold_scheduled_files();

-- Copies a row of holdable_texts before it changes. The arguments are its kind, its ID column and the columns of the text.
CREATE FUNCTION hold_text()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  old_row CONSTANT jsonb := to_jsonb(OLD);
  new_row CONSTANT jsonb := to_jsonb(NEW);
BEGIN
  IF TG_OP = 'UPDATE' AND NOT EXISTS (SELECT FROM unnest(TG_ARGV[2:]) AS field WHERE old_row -> field IS DISTINCT FROM new_row -> field) THEN
    RETURN NEW;
  END IF;
  IF has_holds() THEN
    INSERT INTO held_texts (kind, room_id, user_id, custodian_ids, file_ids, content)
    SELECT kind, room_id, user_id, custodian_ids, file_ids, content FROM holdable_texts
    WHERE kind = TG_ARGV[0] AND id = (old_row ->> TG_ARGV[1])::bigint AND room_id = coalesce((old_row ->> 'room_id')::bigint, 0)
      AND user_id = coalesce((old_row ->> 'user_id')::bigint, user_id) AND is_text_held(room_id, custodian_ids);
  END IF;
  RETURN coalesce(NEW, OLD);
END $function$;

-- Copies the text to held_texts. Purpose: legal hold.
CREATE TRIGGER note_version_held BEFORE DELETE ON note_versions
  FOR EACH ROW
  EXECUTE FUNCTION hold_text('notes', 'number');

-- Copies the text to held_texts. Purpose: legal hold.
CREATE TRIGGER profile_held BEFORE DELETE OR UPDATE ON profiles
  FOR EACH ROW
  EXECUTE FUNCTION hold_text('profiles', 'user_id', 'reading', 'status_emoji', 'status_text', 'job_title', 'department', 'phone', 'data');

-- Copies the text to held_texts. Purpose: legal hold.
CREATE TRIGGER report_change_held BEFORE UPDATE OF reason ON reports
  FOR EACH ROW
  EXECUTE FUNCTION hold_text('reports', 'report_id', 'reason');

-- Copies the text to held_texts. Purpose: legal hold.
CREATE TRIGGER room_held BEFORE DELETE OR UPDATE OF name, topic, data ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION hold_text('rooms', 'room_id', 'name', 'topic', 'data');

-- Copies the text to held_texts. Purpose: legal hold.
CREATE TRIGGER scheduled_change_held BEFORE UPDATE OF body ON scheduled_messages
  FOR EACH ROW WHEN (new.state <> 'sent'::text)
  EXECUTE FUNCTION hold_text('scheduled', 'scheduled_id', 'body');

-- Copies the text to held_texts. Purpose: legal hold.
CREATE TRIGGER scheduled_deletion_held BEFORE DELETE ON scheduled_messages
  FOR EACH ROW WHEN (old.body IS NOT NULL)
  EXECUTE FUNCTION hold_text('scheduled', 'scheduled_id');

-- Copies the text to held_texts. Purpose: legal hold.
CREATE TRIGGER thread_held BEFORE DELETE OR UPDATE OF title, prompts ON agent_threads
  FOR EACH ROW WHEN (num_nonnulls(old.title, old.prompts) > 0)
  EXECUTE FUNCTION hold_text('threads', 'thread_seq', 'title', 'prompts');

-- Runs before the deletion, because the foreign key removes the transcript before files_removed fires.
CREATE FUNCTION hold_transcript()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF is_held(OLD.room_id, OLD.user_id) THEN
    INSERT INTO held_files (file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews, transcript, transcribed_by)
    SELECT OLD.file_id, OLD.room_id, OLD.user_id, OLD.name, OLD.content_type, OLD.size, OLD.width, OLD.height, OLD.duration_ms, OLD.previews,
      array_to_string(passages, ''), transcribed_by
    FROM file_texts WHERE file_id = OLD.file_id AND transcribed_by IS NOT NULL
    ON CONFLICT DO NOTHING;
  END IF;
  RETURN OLD;
END
$function$;

-- Copies a voice message with its transcript to held_files. Purpose: legal hold.
CREATE TRIGGER transcript_held BEFORE DELETE ON files
  FOR EACH ROW WHEN (old.seq IS NOT NULL AND old.content_type ~~ 'audio/%'::text)
  EXECUTE FUNCTION hold_transcript();

CREATE FUNCTION is_held(room bigint, writer bigint)
 RETURNS boolean
 LANGUAGE sql
 STABLE
RETURN (EXISTS (SELECT FROM legal_holds WHERE ((legal_holds.released_at IS NULL) AND ((legal_holds.room_id = is_held.room) OR (legal_holds.user_id = is_held.writer)))));

-- Whether the room or one of the users is under a legal hold.
CREATE FUNCTION is_text_held(room bigint, custodians bigint[])
 RETURNS boolean
 LANGUAGE sql
 STABLE
RETURN (EXISTS (SELECT FROM legal_holds WHERE ((legal_holds.released_at IS NULL) AND ((legal_holds.room_id = is_text_held.room) OR (legal_holds.user_id = ANY (is_text_held.custodians))))));

-- The assignees who have finished, approved or declined a request. Their holds cover its message.
CREATE FUNCTION request_responders(extras jsonb)
 RETURNS bigint[]
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT ARRAY(
    SELECT (assignee ->> 0)::bigint FROM jsonb_array_elements(extras #> '{request,assignees}') assignee
    WHERE assignee ->> 1 IN ('DONE', 'APPROVED', 'DECLINED'))
$function$;
