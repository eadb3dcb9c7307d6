ALTER TABLE reports ADD COLUMN note_edited_at timestamptz;
COMMENT ON COLUMN reports.note_edited_at IS 'For an edited note, the time of the reported version, from which the retention of the copy counts.';

CREATE OR REPLACE FUNCTION expire_reports() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE reports SET content = NULL WHERE room_id = NEW.room_id AND seq <= NEW.expired_seq AND content IS NOT NULL AND note_edited_at IS NULL;
  RETURN NULL;
END
$$;
