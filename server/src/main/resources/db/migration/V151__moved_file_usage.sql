CREATE FUNCTION move_file_usage() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO file_moves (room_id, user_id, files, bytes) VALUES (OLD.room_id, OLD.user_id, -1, -OLD.size), (NEW.room_id, NEW.user_id, 1, NEW.size);
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION move_file_usage IS 'Moves the storage usage of a file to its new room. Owner: feature.attachments.';

CREATE TRIGGER file_room_changed AFTER UPDATE OF room_id ON files
  FOR EACH ROW WHEN (OLD.room_id <> NEW.room_id) EXECUTE FUNCTION move_file_usage();
COMMENT ON TRIGGER file_room_changed ON files IS 'Keeps the storage usage of each room equal to its files. Purpose: invariant.';
