-- The current database objects of feature.linkpreviews. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The key that signs the paths of images in blocks. Messages store these paths, so it is independent of the signing keys.
CREATE TABLE block_image_key (
  only_row boolean NOT NULL DEFAULT true,
  secret text NOT NULL,
  -- Whether messages of 0.4.0 may show files that are not attached to them.
  needs_upgrade boolean NOT NULL DEFAULT true,
  -- The last room that the job block-image-upgrade has finished.
  upgraded_room_id bigint NOT NULL DEFAULT 0,
  CONSTRAINT block_image_key_pkey PRIMARY KEY (only_row),
  CONSTRAINT block_image_key_only_row_check CHECK (only_row)
);

-- Thumbnails in link previews.
CREATE TABLE link_images (
  token text NOT NULL,
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  jpeg bytea NOT NULL,
  CONSTRAINT link_images_pkey PRIMARY KEY (token),
  CONSTRAINT link_images_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);
CREATE INDEX link_images_by_message ON link_images (room_id, seq);

-- Messages whose link previews must be fetched.
CREATE TABLE link_preview_jobs (
  job_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  queued_at timestamptz NOT NULL DEFAULT now(),
  due_at timestamptz NOT NULL DEFAULT now(),
  -- A short hash of the sender, by which jobs share the download slots. Null if 0.5.0 queued the job.
  sender_bucket smallint,
  CONSTRAINT link_preview_jobs_pkey PRIMARY KEY (job_id)
);
CREATE INDEX link_preview_jobs_by_message ON link_preview_jobs (room_id, seq);
CREATE INDEX link_preview_jobs_due ON link_preview_jobs (due_at);
-- Trigger log_link_preview_jobs: feature.linkpreviews

CREATE FUNCTION delete_link_images()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF TG_TABLE_NAME = 'rooms' THEN
    DELETE FROM link_images WHERE room_id = NEW.room_id AND seq <= NEW.expired_seq;
  ELSE
    DELETE FROM link_images WHERE room_id = NEW.room_id AND seq = NEW.seq;
  END IF;
  RETURN NULL;
END
$function$;

-- Deletes the link preview images of a deleted message. Purpose: cascade.
CREATE TRIGGER link_images_deleted AFTER UPDATE OF deleted ON message_changes
  FOR EACH ROW WHEN (new.deleted AND NOT old.deleted)
  EXECUTE FUNCTION delete_link_images();

-- Deletes the link preview images of expired messages. Purpose: cascade.
CREATE TRIGGER link_images_expired AFTER UPDATE OF expired_seq ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION delete_link_images();

-- Logs the topic link_preview_jobs. Purpose: change signal.
CREATE TRIGGER log_link_preview_jobs AFTER INSERT OR DELETE OR UPDATE ON link_preview_jobs
  FOR EACH ROW
  EXECUTE FUNCTION log_change('link_preview_jobs');
