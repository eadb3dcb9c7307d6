CREATE TABLE drafts (
  user_id    bigint   NOT NULL REFERENCES users ON DELETE CASCADE,
  room_id    bigint   NOT NULL,
  thread_seq bigint   NOT NULL,
  rev        bigint   NOT NULL,
  body       text,
  files      text,
  file_ids   bigint[] NOT NULL,
  device_ids text[]   NOT NULL,
  write_seqs bigint[] NOT NULL,
  PRIMARY KEY (user_id, room_id, thread_seq)
);
COMMENT ON TABLE drafts IS 'Unsent messages that a user''s devices share. Owner: feature.drafts.';
COMMENT ON COLUMN drafts.room_id IS 'Not a foreign key: the user can still copy the text after the room is deleted.';
COMMENT ON COLUMN drafts.thread_seq IS 'The root of the thread, or 0.';
COMMENT ON COLUMN drafts.rev IS 'Increases with each write of this user.';
COMMENT ON COLUMN drafts.body IS 'The text, options and poll as JSON. Null after deletion; the row stays to recognize retries.';
COMMENT ON COLUMN drafts.files IS 'The metadata of file_ids, in the format of a message''s files.';
COMMENT ON COLUMN drafts.device_ids IS 'The last 20 devices that wrote this row, newest last.';
COMMENT ON COLUMN drafts.write_seqs IS 'The number of the last accepted write of each of device_ids.';

-- The files of a draft do not age, like those of a scheduled message. One file can be in both.
CREATE OR REPLACE FUNCTION release_scheduled_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM files WHERE file_id = ANY (OLD.file_ids) ORDER BY file_id FOR NO KEY UPDATE;
  UPDATE files f SET created_at = now()
  WHERE f.file_id = ANY (OLD.file_ids) AND f.created_at = 'infinity'
    AND NOT EXISTS (SELECT FROM scheduled_messages s WHERE s.user_id = f.user_id AND s.body IS NOT NULL AND f.file_id = ANY (s.file_ids))
    AND NOT EXISTS (SELECT FROM drafts d WHERE d.user_id = f.user_id AND f.file_id = ANY (d.file_ids));
  RETURN NULL;
END
$$;
CREATE TRIGGER draft_files_retained AFTER INSERT OR UPDATE OF file_ids ON drafts
  FOR EACH ROW WHEN (NEW.file_ids <> '{}') EXECUTE FUNCTION retain_scheduled_files();
CREATE TRIGGER draft_files_released AFTER DELETE OR UPDATE OF file_ids ON drafts
  FOR EACH ROW WHEN (OLD.file_ids <> '{}') EXECUTE FUNCTION release_scheduled_files();
COMMENT ON TRIGGER draft_files_retained ON drafts IS 'Keeps the files of a draft from expiring.';
COMMENT ON TRIGGER draft_files_released ON drafts IS 'Lets files expire that no draft or scheduled message has.';
