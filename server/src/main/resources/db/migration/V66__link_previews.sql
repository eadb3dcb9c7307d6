ALTER TABLE team_settings ADD COLUMN link_previews boolean NOT NULL DEFAULT false;

-- Messages whose link previews must be fetched. The transaction that stores or edits a message adds the row.
CREATE TABLE link_preview_jobs (
  job_id    bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id   bigint      NOT NULL,
  seq       bigint      NOT NULL,
  queued_at timestamptz NOT NULL DEFAULT now(),
  due_at    timestamptz NOT NULL DEFAULT now()     -- in the future while a process works on the job
);
CREATE INDEX link_preview_jobs_due ON link_preview_jobs (due_at);
CREATE INDEX link_preview_jobs_by_message ON link_preview_jobs (room_id, seq);

-- Thumbnails of the images in link previews.
CREATE TABLE link_images (
  token   text   PRIMARY KEY,
  room_id bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  seq     bigint NOT NULL,
  jpeg    bytea  NOT NULL
);
CREATE INDEX link_images_by_message ON link_images (room_id, seq);

-- These are triggers so that they also apply to the changes that a server of an earlier release makes.
CREATE FUNCTION delete_link_images() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_TABLE_NAME = 'rooms' THEN
    DELETE FROM link_images WHERE room_id = NEW.room_id AND seq <= NEW.expired_seq;
  ELSE
    DELETE FROM link_images WHERE room_id = NEW.room_id AND seq = NEW.seq;
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER link_images_expired AFTER UPDATE OF expired_seq ON rooms FOR EACH ROW EXECUTE FUNCTION delete_link_images();
CREATE TRIGGER link_images_deleted AFTER UPDATE OF deleted ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND NOT OLD.deleted) EXECUTE FUNCTION delete_link_images();
