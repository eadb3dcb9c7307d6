-- The current database objects of feature.attachments. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Quota reservations of running uploads.
CREATE TABLE arriving_files (
  file_id bigint NOT NULL,
  user_id bigint NOT NULL,
  bytes bigint NOT NULL,
  until timestamptz NOT NULL,
  CONSTRAINT arriving_files_pkey PRIMARY KEY (file_id)
);

-- The extracted text that all files with the same content share.
CREATE TABLE document_texts (
  text_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  sha256 bytea NOT NULL,
  -- The parser. It also depends on the name of the file.
  format text NOT NULL,
  passages text[] NOT NULL,
  -- The page number of each passage. Empty for a format without pages.
  pages integer[] NOT NULL,
  chars integer NOT NULL,
  -- False if the file is damaged, or needed too much time or memory.
  is_complete boolean NOT NULL,
  -- How long the extraction took. Another user's upload waits as long, so that it does not reveal this row.
  duration_ms bigint NOT NULL,
  CONSTRAINT document_texts_pkey PRIMARY KEY (text_id),
  CONSTRAINT document_texts_sha256_format_key UNIQUE (sha256, format)
);

-- Forwarded files, which share the blob of the original.
CREATE TABLE file_copies (
  file_id bigint NOT NULL,
  blob_id bigint NOT NULL,
  CONSTRAINT file_copies_pkey PRIMARY KEY (file_id)
);
CREATE INDEX file_copies_blob ON file_copies (blob_id);

-- Storage usage of the server, each room and each user.
CREATE TABLE file_figures (
  kind text NOT NULL,
  id bigint NOT NULL,
  files bigint NOT NULL,
  bytes bigint NOT NULL,
  CONSTRAINT file_figures_pkey PRIMARY KEY (kind, id),
  CONSTRAINT file_figures_kind_check CHECK (kind = ANY (ARRAY['all'::text, 'room'::text, 'person'::text]))
);
CREATE INDEX file_figures_by_size ON file_figures (bytes, id) WHERE kind = 'room'::text AND bytes > 0;
CREATE INDEX file_figures_of_nothing ON file_figures (kind, id) WHERE files = 0;

-- Changes of storage usage that are not added to file_figures yet.
CREATE TABLE file_moves (
  number bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  files bigint NOT NULL,
  bytes bigint NOT NULL,
  CONSTRAINT file_moves_pkey PRIMARY KEY (number)
);
-- Trigger log_storage_usage: feature.attachments

-- The extracted texts of attached files, and the transcripts of voice messages.
CREATE TABLE file_texts (
  file_id bigint NOT NULL,
  -- Increases in commit order, also across a restore. Search indexers follow it.
  number bigint NOT NULL,
  passages text[] NOT NULL,
  -- The page number of each passage. Empty for a format without pages.
  pages integer[] NOT NULL,
  -- Null if the file has its own passages: those of a transcript, of an earlier release, or of an attempt that crashed.
  text_id bigint,
  -- The host of the speech model, if the concatenated passages are a transcript. Silence has no passages.
  transcribed_by text,
  CONSTRAINT file_texts_pkey PRIMARY KEY (file_id),
  CONSTRAINT file_texts_number_key UNIQUE (number),
  CONSTRAINT file_texts_file_id_fkey FOREIGN KEY (file_id) REFERENCES files(file_id) ON DELETE CASCADE,
  CONSTRAINT file_texts_text_id_fkey FOREIGN KEY (text_id) REFERENCES document_texts(text_id)
);
CREATE INDEX file_texts_by_text ON file_texts (text_id);
-- Trigger file_texts_removed: feature.attachments
-- Trigger log_file_texts: feature.attachments

-- Uploaded files. The content is in the blob store.
CREATE TABLE files (
  file_id bigint NOT NULL,
  -- Equals file_id for a Slack upload that has no room yet.
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  -- Null until a message has the file.
  seq bigint,
  name text NOT NULL,
  content_type text NOT NULL,
  size bigint NOT NULL,
  sha256 bytea NOT NULL,
  width integer,
  height integer,
  duration_ms bigint,
  -- The widths of the thumbnails.
  previews integer[] NOT NULL DEFAULT '{}'::integer[],
  -- Infinity while a scheduled message has the file.
  created_at timestamptz NOT NULL,
  title text,
  -- The verdict of the virus scanner. Null if the file has not been scanned.
  is_clean boolean,
  -- When a bot last used this unattached file as an image in blocks, which postpones its deletion.
  embedded_at timestamptz,
  -- The number of attempts to extract the text. -1 if the virus scanner rejected the file, which is queued again once it is clean.
  text_attempts integer NOT NULL DEFAULT 0,
  -- When the text extraction is repeated. Null before the first attempt and after the last.
  text_retry_at timestamptz,
  -- The version of the parsers at the last attempt to extract the text. A file with an older one is extracted again.
  text_version smallint NOT NULL DEFAULT 0,
  CONSTRAINT files_pkey PRIMARY KEY (file_id)
);
CREATE INDEX files_awaiting_text ON files (created_at) WHERE seq IS NOT NULL AND (text_attempts = 0 OR text_attempts = '-1'::integer AND is_clean) AND content_type !~ '^(image|audio|video)/'::text;
CREATE INDEX files_awaiting_text_by_user ON files (user_id, created_at) WHERE seq IS NOT NULL AND (text_attempts = 0 OR text_attempts = '-1'::integer AND is_clean) AND content_type !~ '^(image|audio|video)/'::text;
CREATE INDEX files_of_room ON files (room_id, seq DESC, file_id DESC) WHERE seq IS NOT NULL;
CREATE INDEX files_text_retries ON files (text_retry_at) WHERE text_retry_at IS NOT NULL;
CREATE INDEX files_waiting ON files (created_at) WHERE seq IS NULL;
CREATE INDEX files_with_outdated_text ON files (created_at) WHERE text_version < 1 AND text_attempts > 0 AND text_retry_at IS NULL;
-- Trigger file_room_changed: feature.attachments
-- Trigger files_come: feature.attachments
-- Trigger files_of_scheduled_held: feature.compliance
-- Trigger files_removed: feature.attachments
-- Trigger log_files_awaiting_text: feature.attachments
-- Trigger log_text_retries: feature.attachments
-- Trigger transcript_held: feature.compliance

-- Blobs to delete.
CREATE TABLE removed_files (
  file_id bigint NOT NULL,
  removed_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT removed_files_pkey PRIMARY KEY (file_id)
);

-- Files whose thumbnails must be generated again.
CREATE TABLE thumbnail_jobs (
  blob_id bigint NOT NULL,
  attempts integer NOT NULL DEFAULT 0,
  queued_at timestamptz NOT NULL,
  due_at timestamptz NOT NULL,
  CONSTRAINT thumbnail_jobs_pkey PRIMARY KEY (blob_id)
);
-- Trigger log_thumbnail_jobs: feature.attachments

-- The received parts of resumable uploads.
CREATE TABLE upload_parts (
  upload_id bigint NOT NULL,
  first_byte bigint NOT NULL,
  part bigint NOT NULL,
  CONSTRAINT upload_parts_pkey PRIMARY KEY (upload_id, first_byte),
  CONSTRAINT upload_parts_upload_id_fkey FOREIGN KEY (upload_id) REFERENCES uploads(upload_id) ON DELETE CASCADE
);

-- Resumable uploads.
CREATE TABLE uploads (
  upload_id bigint NOT NULL,
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  length bigint NOT NULL,
  -- The Upload-Metadata header, with the file name in Base64.
  metadata text NOT NULL,
  received bigint NOT NULL DEFAULT 0,
  -- The fencing token of the request that may append.
  turn bigint NOT NULL DEFAULT 0,
  file_id bigint,
  expires_at timestamptz NOT NULL,
  CONSTRAINT uploads_pkey PRIMARY KEY (upload_id)
);
CREATE INDEX uploads_expiring ON uploads (expires_at);
CREATE INDEX uploads_of_user ON uploads (user_id, expires_at);

-- The text of each file, shared or its own.
CREATE VIEW file_passages AS
 SELECT t.file_id, t.number, COALESCE(d.passages, t.passages) AS passages, COALESCE(d.pages, t.pages) AS pages
   FROM file_texts t
     LEFT JOIN document_texts d USING (text_id);

CREATE FUNCTION delete_unsent_files()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE uploads SET metadata = '', expires_at = '-infinity' WHERE room_id = OLD.room_id;
  DELETE FROM files WHERE room_id = OLD.room_id AND seq IS NULL;
  RETURN NULL;
END
$function$;

-- Deletes the unsent files and ends the uploads of a deleted room. Purpose: cascade.
CREATE TRIGGER unsent_files_deleted AFTER DELETE ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION delete_unsent_files();

CREATE FUNCTION delete_unused_texts()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  -- Without the lock, two transactions that delete the last two files would each see the other file.
  PERFORM FROM document_texts WHERE text_id = ANY (ARRAY(SELECT text_id FROM gone)) ORDER BY text_id FOR UPDATE;
  IF FOUND THEN
    DELETE FROM document_texts d
    WHERE text_id = ANY (ARRAY(SELECT text_id FROM gone)) AND NOT EXISTS (SELECT FROM file_texts t WHERE t.text_id = d.text_id OFFSET 0);
  END IF;
  RETURN NULL;
END
$function$;

-- Deletes a shared text with its last file. Purpose: cascade.
CREATE TRIGGER file_texts_removed AFTER DELETE ON file_texts REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT
  EXECUTE FUNCTION delete_unused_texts();

CREATE FUNCTION forget_files()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM files WHERE room_id = OLD.room_id AND seq = OLD.seq;
  RETURN NULL;
END
$function$;

-- Deletes the files of a deleted message. Purpose: cascade.
CREATE TRIGGER message_files_deleted AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (old.files IS NOT NULL AND new.files IS NULL)
  EXECUTE FUNCTION forget_files();

-- Deletes the files of a removed message. Purpose: cascade.
CREATE TRIGGER message_files_removed AFTER DELETE ON message_changes
  FOR EACH ROW WHEN (old.files IS NOT NULL)
  EXECUTE FUNCTION forget_files();

CREATE FUNCTION hold_room_for_file(file bigint, sender bigint, at_least bigint, at_most bigint, seconds bigint, quota bigint, person_quota bigint, OUT got bigint, OUT is_left bigint, OUT is_left_to_person bigint)
 RETURNS record
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM set_config('synchronous_commit', 'off', true);
  PERFORM pg_advisory_xact_lock(hashtext('arriving_files'), CASE WHEN quota > 0 THEN 0 ELSE hashint8(sender) END);
  IF quota > 0 THEN
    SELECT quota - coalesce((SELECT bytes FROM file_figures WHERE kind = 'all' AND id = 0), 0)
      - coalesce((SELECT sum(bytes) FROM file_moves), 0)
      - coalesce((SELECT sum(bytes) FROM arriving_files WHERE file_id <> file AND until > now()), 0) INTO is_left;
  END IF;
  IF person_quota > 0 THEN
    SELECT person_quota - coalesce((SELECT bytes FROM file_figures WHERE kind = 'person' AND id = sender), 0)
      - coalesce((SELECT sum(bytes) FROM file_moves WHERE user_id = sender), 0)
      - coalesce((SELECT sum(bytes) FROM arriving_files WHERE user_id = sender AND file_id <> file AND until > now()), 0)
      INTO is_left_to_person;
  END IF;
  got := least(at_most, is_left, is_left_to_person);
  IF got < at_least OR got < 0 THEN
    got := -1;
    RETURN;
  END IF;
  INSERT INTO arriving_files (file_id, user_id, bytes, until) VALUES (file, sender, got, now() + seconds * interval '1 s')
  ON CONFLICT (file_id) DO UPDATE SET bytes = excluded.bytes, until = excluded.until;
END
$function$;

-- Logs the topic file_texts. Purpose: change signal.
CREATE TRIGGER log_file_texts AFTER INSERT OR UPDATE ON file_texts
  FOR EACH ROW
  EXECUTE FUNCTION log_change('file_texts');

-- Logs the topic files_awaiting_text. Purpose: change signal.
CREATE TRIGGER log_files_awaiting_text AFTER INSERT OR UPDATE OF seq, is_clean, text_attempts ON files
  FOR EACH ROW WHEN (new.seq IS NOT NULL AND (new.text_attempts = 0 OR new.text_attempts = '-1'::integer AND new.is_clean) AND new.content_type !~ '^(image|audio|video)/'::text)
  EXECUTE FUNCTION log_change('files_awaiting_text');

-- Logs the topic storage_usage. Purpose: change signal.
CREATE TRIGGER log_storage_usage AFTER INSERT ON file_moves
  FOR EACH ROW
  EXECUTE FUNCTION log_change('storage_usage');

-- Logs the topic text_retries. Purpose: change signal.
CREATE TRIGGER log_text_retries AFTER UPDATE OF text_retry_at ON files
  FOR EACH ROW WHEN (new.text_retry_at IS NOT NULL AND new.text_attempts = old.text_attempts)
  EXECUTE FUNCTION log_change('text_retries');

-- Logs the topic thumbnail_jobs. Purpose: change signal.
CREATE TRIGGER log_thumbnail_jobs AFTER INSERT OR DELETE OR UPDATE ON thumbnail_jobs
  FOR EACH ROW
  EXECUTE FUNCTION log_change('thumbnail_jobs');

-- Moves the storage usage of a file to its new room.
CREATE FUNCTION move_file_usage()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO file_moves (room_id, user_id, files, bytes) VALUES (OLD.room_id, OLD.user_id, -1, -OLD.size), (NEW.room_id, NEW.user_id, 1, NEW.size);
  RETURN NULL;
END
$function$;

-- Keeps the storage usage of each room equal to its files. Purpose: derived data.
CREATE TRIGGER file_room_changed AFTER UPDATE OF room_id ON files
  FOR EACH ROW WHEN (old.room_id <> new.room_id)
  EXECUTE FUNCTION move_file_usage();

CREATE FUNCTION note_file_moves()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  sign integer := CASE TG_OP WHEN 'INSERT' THEN 1 ELSE -1 END;
BEGIN
  INSERT INTO file_moves (room_id, user_id, files, bytes)
  SELECT room_id, user_id, sign * count(*), sign * sum(size) FROM moved GROUP BY room_id, user_id;
  IF TG_OP = 'INSERT' THEN
    DELETE FROM arriving_files WHERE file_id IN (SELECT file_id FROM moved);
  END IF;
  RETURN NULL;
END
$function$;

-- Adds to the storage usage in file_moves, and ends the quota reservation. Purpose: derived data.
CREATE TRIGGER files_come AFTER INSERT ON files REFERENCING NEW TABLE AS moved
  FOR EACH STATEMENT
  EXECUTE FUNCTION note_file_moves();

-- Adds to the storage usage in file_moves, and ends the quota reservation. Purpose: derived data.
CREATE TRIGGER held_files_come AFTER INSERT ON held_files REFERENCING NEW TABLE AS moved
  FOR EACH STATEMENT
  EXECUTE FUNCTION note_file_moves();

-- Subtracts from the storage usage in file_moves. Purpose: derived data.
CREATE TRIGGER held_files_go AFTER DELETE ON held_files REFERENCING OLD TABLE AS moved
  FOR EACH STATEMENT
  EXECUTE FUNCTION note_file_moves();

CREATE FUNCTION note_removed_files()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO file_moves (room_id, user_id, files, bytes) SELECT room_id, user_id, -count(*), -sum(size) FROM gone GROUP BY room_id, user_id;
  INSERT INTO held_files (file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews)
  SELECT file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews FROM gone
  WHERE seq IS NOT NULL AND is_held(room_id, user_id)
  ON CONFLICT DO NOTHING;
  INSERT INTO removed_files (file_id)
  SELECT file_id FROM gone g WHERE NOT EXISTS (SELECT FROM held_files h WHERE h.file_id = g.file_id)
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END $function$;

-- Subtracts from the storage usage in file_moves. Queues the blobs in removed_files, or moves the files to held_files under a legal hold. Purpose: cascade.
CREATE TRIGGER files_removed AFTER DELETE ON files REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT
  EXECUTE FUNCTION note_removed_files();

CREATE FUNCTION release_scheduled_files()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM FROM files WHERE file_id = ANY (OLD.file_ids) ORDER BY file_id FOR NO KEY UPDATE;
  UPDATE files f SET created_at = now()
  WHERE f.file_id = ANY (OLD.file_ids) AND f.created_at = 'infinity'
    AND NOT EXISTS (SELECT FROM scheduled_messages s WHERE s.user_id = f.user_id AND s.body IS NOT NULL AND f.file_id = ANY (s.file_ids))
    AND NOT EXISTS (SELECT FROM drafts d WHERE d.user_id = f.user_id AND f.file_id = ANY (d.file_ids));
  RETURN NULL;
END
$function$;

-- Lets files expire that no draft or scheduled message has. Purpose: derived data.
CREATE TRIGGER draft_files_released AFTER DELETE OR UPDATE OF file_ids ON drafts
  FOR EACH ROW WHEN (old.file_ids <> '{}'::bigint[])
  EXECUTE FUNCTION release_scheduled_files();

-- Lets the files expire when no scheduled message has them. Purpose: derived data.
CREATE TRIGGER scheduled_files_released AFTER DELETE OR UPDATE OF file_ids ON scheduled_messages
  FOR EACH ROW WHEN (old.file_ids <> '{}'::bigint[])
  EXECUTE FUNCTION release_scheduled_files();

CREATE FUNCTION retain_scheduled_files()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE files SET created_at = 'infinity'
  WHERE file_id = ANY (NEW.file_ids) AND room_id = NEW.room_id AND user_id = NEW.user_id AND seq IS NULL;
  RETURN NULL;
END
$function$;

-- Keeps the files of a draft from expiring. Purpose: derived data.
CREATE TRIGGER draft_files_retained AFTER INSERT OR UPDATE OF file_ids ON drafts
  FOR EACH ROW WHEN (new.file_ids <> '{}'::bigint[])
  EXECUTE FUNCTION retain_scheduled_files();

-- Keeps the message's files from expiring. Purpose: derived data.
CREATE TRIGGER scheduled_files_retained AFTER INSERT ON scheduled_messages
  FOR EACH ROW WHEN (new.file_ids <> '{}'::bigint[])
  EXECUTE FUNCTION retain_scheduled_files();
