-- Gives each table with a holdable text one trigger, and files one trigger for their removal.

CREATE OR REPLACE FUNCTION hold_text() RETURNS trigger LANGUAGE plpgsql AS $$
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
END $$;
COMMENT ON FUNCTION hold_text IS
  'Copies a row of holdable_texts before it changes. The arguments are its kind, its ID column and the columns of the text. Owner: feature.compliance.';

DROP TRIGGER room_change_held ON rooms;
DROP TRIGGER room_deletion_held ON rooms;
CREATE TRIGGER room_held BEFORE DELETE OR UPDATE OF name, topic, data ON rooms
  FOR EACH ROW EXECUTE FUNCTION hold_text('rooms', 'room_id', 'name', 'topic', 'data');
COMMENT ON TRIGGER room_held ON rooms IS 'Copies the text to held_texts. Purpose: legal hold.';

DROP TRIGGER profile_change_held ON profiles;
DROP TRIGGER profile_deletion_held ON profiles;
CREATE TRIGGER profile_held BEFORE DELETE OR UPDATE ON profiles
  FOR EACH ROW EXECUTE FUNCTION hold_text('profiles', 'user_id', 'reading', 'status_emoji', 'status_text', 'job_title', 'department', 'phone', 'data');
COMMENT ON TRIGGER profile_held ON profiles IS 'Copies the text to held_texts. Purpose: legal hold.';

DROP TRIGGER thread_change_held ON agent_threads;
DROP TRIGGER thread_deletion_held ON agent_threads;
CREATE TRIGGER thread_held BEFORE DELETE OR UPDATE OF title, prompts ON agent_threads
  FOR EACH ROW WHEN (num_nonnulls(OLD.title, OLD.prompts) > 0) EXECUTE FUNCTION hold_text('threads', 'thread_seq', 'title', 'prompts');
COMMENT ON TRIGGER thread_held ON agent_threads IS 'Copies the text to held_texts. Purpose: legal hold.';

CREATE OR REPLACE TRIGGER report_change_held BEFORE UPDATE OF reason ON reports
  FOR EACH ROW EXECUTE FUNCTION hold_text('reports', 'report_id', 'reason');
CREATE OR REPLACE TRIGGER scheduled_change_held BEFORE UPDATE OF body ON scheduled_messages
  FOR EACH ROW WHEN (NEW.state <> 'sent') EXECUTE FUNCTION hold_text('scheduled', 'scheduled_id', 'body');

CREATE OR REPLACE FUNCTION note_removed_files() RETURNS trigger LANGUAGE plpgsql AS $$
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
END $$;
DROP TRIGGER files_go ON files;
COMMENT ON TRIGGER files_removed ON files IS
  'Subtracts from the storage usage in file_moves. Queues the blobs in removed_files, or moves the files to held_files under a legal hold. Purpose: cascade.';
