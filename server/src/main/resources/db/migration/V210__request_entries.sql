CREATE TABLE request_entries (
  room_id bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  seq bigint NOT NULL,
  assignee_id bigint NOT NULL,
  user_id bigint NOT NULL,
  state text NOT NULL CHECK (state IN ('owed', 'awaited', 'returned', 'finished', 'announced')),
  since timestamptz NOT NULL,
  due_at timestamptz,
  is_all_day boolean NOT NULL DEFAULT false,
  notice text,
  actor_id bigint,
  check_at timestamptz,
  reminded_at timestamptz,
  PRIMARY KEY (room_id, seq, assignee_id)
);
CREATE INDEX request_entries_open ON request_entries (user_id, room_id) WHERE state <> 'finished';
CREATE INDEX request_entries_by_room ON request_entries (room_id, (state = 'finished'), seq) WHERE assignee_id = 0 AND state <> 'announced';
CREATE INDEX request_entries_announced ON request_entries (since) WHERE state = 'announced';
CREATE INDEX request_entries_checks ON request_entries (check_at) WHERE check_at IS NOT NULL;

COMMENT ON TABLE request_entries IS 'The index of tasks, approvals and confirmation requests, whose state is in the messages. Owner: feature.requests.';
COMMENT ON COLUMN request_entries.assignee_id IS 'An assignee who owes a response, or 0 for the row of the request itself.';
COMMENT ON COLUMN request_entries.user_id IS 'Whose list shows the row: the assignee, the requester, or the room admin who replaces an absent requester.';
COMMENT ON COLUMN request_entries.since IS 'Earlier due times cause no notification. For a confirmation request, when it was sent or last reminded of.';
COMMENT ON COLUMN request_entries.is_all_day IS 'Whether due_at stands for its date in UTC, which applies in every time zone.';
COMMENT ON COLUMN request_entries.notice IS 'The notification that the next check sends.';
COMMENT ON COLUMN request_entries.actor_id IS 'The user who caused the notification.';
COMMENT ON COLUMN request_entries.check_at IS 'When the job request-follow-ups examines the row. Each write that needs a check sets a new value.';

CREATE FUNCTION log_request_entry() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.check_at IS NOT NULL THEN
    PERFORM log_topic('request_entries');
  END IF;
  IF NEW.user_id IS DISTINCT FROM OLD.user_id AND coalesce(NEW.state, OLD.state) <> 'finished' THEN
    PERFORM log_topic_entry('state_requests', coalesce(NEW.user_id, OLD.user_id));
  END IF;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_request_entry IS 'Also logs on an embedded server, because no hint accompanies these changes. Owner: feature.requests.';

CREATE TRIGGER log_request_entries AFTER INSERT OR UPDATE OR DELETE ON request_entries FOR EACH ROW EXECUTE FUNCTION log_request_entry();
COMMENT ON TRIGGER log_request_entries ON request_entries IS 'Logs the topics request_entries and state_requests. Purpose: change signal.';

CREATE FUNCTION log_confirmation() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_topic_entry('state_requests', unnest(ARRAY[user_id, NEW.user_id]))
  FROM request_entries WHERE room_id = NEW.room_id AND seq = NEW.seq AND assignee_id = 0;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_confirmation IS 'Signals the author, and the member, who has no entry. Owner: feature.requests.';

CREATE TRIGGER log_confirmations AFTER INSERT OR UPDATE OF choices ON message_responses FOR EACH ROW
  WHEN (NEW.kind = '/confirmation') EXECUTE FUNCTION log_confirmation();
COMMENT ON TRIGGER log_confirmations ON message_responses IS 'Logs the topic state_requests. Purpose: change signal.';

ALTER TABLE direct_pushes ADD COLUMN notice text;
COMMENT ON COLUMN direct_pushes.notice IS 'What happened to a task, an approval or a confirmation request. Null for other notifications.';
ALTER TABLE missed_messages ADD COLUMN notice text;
COMMENT ON COLUMN missed_messages.notice IS 'What happened to a task, an approval or a confirmation request. Null for mentions and direct messages.';
