CREATE TABLE agent_threads (
  room_id    bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  thread_seq bigint NOT NULL,
  user_id    bigint NOT NULL REFERENCES users ON DELETE CASCADE,
  title      text,
  status     text   NOT NULL DEFAULT 'active',
  status_at  timestamptz,
  prompts    jsonb,
  PRIMARY KEY (room_id, thread_seq, user_id)
);
CREATE INDEX agent_threads_by_user ON agent_threads (user_id);
COMMENT ON TABLE agent_threads IS 'The title, status and suggested prompts that a bot has given a thread. Owner: feature.slack.';
COMMENT ON COLUMN agent_threads.thread_seq IS 'The root of the thread, or 0 for the prompts of a whole direct room.';

CREATE FUNCTION delete_agent_threads() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_TABLE_NAME = 'rooms' THEN
    DELETE FROM agent_threads WHERE room_id = NEW.room_id AND thread_seq <= NEW.expired_seq;
  ELSE
    DELETE FROM agent_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.seq;
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER agent_threads_expired AFTER UPDATE OF expired_seq ON rooms FOR EACH ROW EXECUTE FUNCTION delete_agent_threads();
CREATE TRIGGER agent_threads_deleted AFTER INSERT OR UPDATE OF deleted ON message_changes
  FOR EACH ROW WHEN (NEW.deleted) EXECUTE FUNCTION delete_agent_threads();
COMMENT ON TRIGGER agent_threads_expired ON rooms IS 'Deletes the titles and prompts of expired threads.';
COMMENT ON TRIGGER agent_threads_deleted ON message_changes IS 'Deletes the title and prompts of a thread with its first message, which a title often repeats.';
