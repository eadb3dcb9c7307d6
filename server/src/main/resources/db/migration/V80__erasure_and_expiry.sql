-- Existing rows get the time of the upgrade, so none expires earlier than a full period after it.
ALTER TABLE reports ADD COLUMN state_changed_at timestamptz NOT NULL DEFAULT now();
ALTER TABLE device_cursors ADD COLUMN updated_at timestamptz NOT NULL DEFAULT now();

CREATE FUNCTION hashed_source_id(source_id text) RETURNS text LANGUAGE sql STABLE STRICT
RETURN 'erased:' || encode(sha256(convert_to(source_id, 'UTF8')), 'hex');

CREATE TABLE user_erasures (
  user_id bigint PRIMARY KEY,
  due_at  timestamptz NOT NULL
);
COMMENT ON TABLE user_erasures IS 'Deleted users whose erasure must be repeated, to catch what concurrent requests or 0.3.0 and older left. Owner: feature.users.';

CREATE FUNCTION queue_user_erasure() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO user_erasures (user_id, due_at) VALUES (NEW.user_id, now() + interval '1 minute') ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE TRIGGER user_erasure_queued AFTER UPDATE OF former ON users
  FOR EACH ROW WHEN (NEW.former AND NOT OLD.former) EXECUTE FUNCTION queue_user_erasure();
COMMENT ON TRIGGER user_erasure_queued ON users IS 'Adds a deleted user to user_erasures.';

CREATE FUNCTION delete_unsent_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE uploads SET metadata = '', expires_at = '-infinity' WHERE room_id = OLD.room_id;
  DELETE FROM files WHERE room_id = OLD.room_id AND seq IS NULL;
  RETURN NULL;
END
$$;

CREATE TRIGGER unsent_files_deleted AFTER DELETE ON rooms FOR EACH ROW EXECUTE FUNCTION delete_unsent_files();
COMMENT ON TRIGGER unsent_files_deleted ON rooms IS 'Deletes the unsent files and ends the uploads of a deleted room.';
