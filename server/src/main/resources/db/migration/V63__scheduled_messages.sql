-- Messages to send later. Sent and cancelled rows stay without their content, so that a repeated request is recognized.
CREATE TABLE scheduled_messages (
  scheduled_id bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id      bigint      NOT NULL REFERENCES rooms ON DELETE CASCADE,
  user_id      bigint      NOT NULL,
  client_id    uuid        NOT NULL,
  send_at      timestamptz NOT NULL,
  state        text        NOT NULL DEFAULT 'waiting' CHECK (state IN ('waiting', 'failed', 'sending', 'sent', 'cancelled')),
  version      bigint      NOT NULL DEFAULT 0, -- incremented by each edit
  body         jsonb,                          -- the message body of the HTTP API, as JSON
  file_ids     bigint[]    NOT NULL,
  reason       text,                           -- the error code, while failed
  draft        text,                           -- the draft that the intake accepted, as JSON, while sending
  appends      integer     NOT NULL DEFAULT 0, -- how often the ingest log has confirmed the draft
  due_at       timestamptz,                    -- the next attempt, while waiting or sending
  UNIQUE (room_id, user_id, client_id)
);
CREATE INDEX scheduled_messages_due ON scheduled_messages (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX scheduled_messages_of_user ON scheduled_messages (user_id, send_at, scheduled_id) WHERE body IS NOT NULL;

-- An unattached file expires by its created_at. The files of a scheduled message do not age, which also protects them from the
-- previous release's cleaner. They start to age again when no scheduled message refers to them.
CREATE FUNCTION retain_scheduled_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE files SET created_at = 'infinity'
  WHERE file_id = ANY (NEW.file_ids) AND room_id = NEW.room_id AND user_id = NEW.user_id AND seq IS NULL;
  RETURN NULL;
END
$$;
CREATE FUNCTION release_scheduled_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM files WHERE file_id = ANY (OLD.file_ids) ORDER BY file_id FOR NO KEY UPDATE;
  UPDATE files f SET created_at = now()
  WHERE f.file_id = ANY (OLD.file_ids) AND f.created_at = 'infinity' AND NOT EXISTS (
    SELECT FROM scheduled_messages s WHERE s.user_id = f.user_id AND s.body IS NOT NULL AND f.file_id = ANY (s.file_ids));
  RETURN NULL;
END
$$;
CREATE TRIGGER scheduled_files_retained AFTER INSERT ON scheduled_messages
  FOR EACH ROW WHEN (NEW.file_ids <> '{}') EXECUTE FUNCTION retain_scheduled_files();
CREATE TRIGGER scheduled_files_released AFTER DELETE OR UPDATE OF file_ids ON scheduled_messages
  FOR EACH ROW WHEN (OLD.file_ids <> '{}') EXECUTE FUNCTION release_scheduled_files();

ALTER TABLE saved_messages
  ADD COLUMN remind_at   timestamptz,  -- the pending reminder
  ADD COLUMN reminded_at timestamptz;  -- the time of the last reminder, until the user dismisses it
CREATE INDEX saved_messages_reminders ON saved_messages (remind_at) WHERE remind_at IS NOT NULL;

-- A forwarded file shares the blob of the original upload. The blob is deleted after its last copy.
CREATE TABLE file_copies (
  file_id bigint PRIMARY KEY,
  blob_id bigint NOT NULL      -- the file_id of the original upload
);
CREATE INDEX file_copies_blob ON file_copies (blob_id);
