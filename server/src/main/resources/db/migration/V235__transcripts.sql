ALTER TABLE file_texts ADD COLUMN transcribed_by text;
COMMENT ON TABLE file_texts IS 'The extracted texts of attached files, and the transcripts of voice messages. Owner: feature.attachments.';
COMMENT ON COLUMN file_texts.text_id IS 'Null if the file has its own passages: those of a transcript, of an earlier release, or of an attempt that crashed.';
COMMENT ON COLUMN file_texts.transcribed_by IS 'The host of the speech model, if the concatenated passages are a transcript. Silence has no passages.';

ALTER TABLE held_files ADD COLUMN transcript text, ADD COLUMN transcribed_by text;

CREATE FUNCTION hold_transcript() RETURNS trigger LANGUAGE plpgsql AS $$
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
$$;
COMMENT ON FUNCTION hold_transcript IS 'Runs before the deletion, because the foreign key removes the transcript before files_removed fires. Owner: feature.compliance.';

CREATE TRIGGER transcript_held BEFORE DELETE ON files
  FOR EACH ROW WHEN (old.seq IS NOT NULL AND old.content_type LIKE 'audio/%') EXECUTE FUNCTION hold_transcript();
COMMENT ON TRIGGER transcript_held ON files IS 'Copies a voice message with its transcript to held_files. Purpose: legal hold.';
