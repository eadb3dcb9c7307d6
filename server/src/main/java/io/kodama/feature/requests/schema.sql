-- The current database objects of feature.requests. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The index of tasks, approvals and confirmation requests, whose state is in the messages.
CREATE TABLE request_entries (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  -- An assignee who owes a response, or 0 for the row of the request itself.
  assignee_id bigint NOT NULL,
  -- Whose list shows the row: the assignee, the requester, or the room admin who replaces an absent requester.
  user_id bigint NOT NULL,
  state text NOT NULL,
  -- Earlier due times cause no notification. For a confirmation request, when it was sent or last reminded of.
  since timestamptz NOT NULL,
  due_at timestamptz,
  -- Whether due_at stands for its date in UTC, which applies in every time zone.
  is_all_day boolean NOT NULL DEFAULT false,
  -- The notification that the next check sends.
  notice text,
  -- The user who caused the notification.
  actor_id bigint,
  -- When the job request-follow-ups examines the row. Each write that needs a check sets a new value.
  check_at timestamptz,
  reminded_at timestamptz,
  CONSTRAINT request_entries_pkey PRIMARY KEY (room_id, seq, assignee_id),
  CONSTRAINT request_entries_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE,
  CONSTRAINT request_entries_state_check CHECK (state = ANY (ARRAY['owed'::text, 'awaited'::text, 'returned'::text, 'finished'::text, 'announced'::text]))
);
CREATE INDEX request_entries_announced ON request_entries (since) WHERE state = 'announced'::text;
CREATE INDEX request_entries_by_room ON request_entries (room_id, (state = 'finished'::text), seq) WHERE assignee_id = 0 AND state <> 'announced'::text;
CREATE INDEX request_entries_checks ON request_entries (check_at) WHERE check_at IS NOT NULL;
CREATE INDEX request_entries_open ON request_entries (user_id, room_id) WHERE state <> 'finished'::text;
-- Trigger log_request_entries: feature.requests

-- Signals the author, and the member, who has no entry.
CREATE FUNCTION log_confirmation()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM log_topic_entry('state_requests', unnest(ARRAY[user_id, NEW.user_id]))
  FROM request_entries WHERE room_id = NEW.room_id AND seq = NEW.seq AND assignee_id = 0;
  RETURN NULL;
END $function$;

-- Logs the topic state_requests. Purpose: change signal.
CREATE TRIGGER log_confirmations AFTER INSERT OR UPDATE OF choices ON message_responses
  FOR EACH ROW WHEN (new.kind = '/confirmation'::text)
  EXECUTE FUNCTION log_confirmation();

-- Also logs on an embedded server, because no hint accompanies these changes.
CREATE FUNCTION log_request_entry()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NEW.check_at IS NOT NULL THEN
    PERFORM log_topic('request_entries');
  END IF;
  IF NEW.user_id IS DISTINCT FROM OLD.user_id AND coalesce(NEW.state, OLD.state) <> 'finished' THEN
    PERFORM log_topic_entry('state_requests', coalesce(NEW.user_id, OLD.user_id));
  END IF;
  RETURN NULL;
END $function$;

-- Logs the topics request_entries and state_requests. Purpose: change signal.
CREATE TRIGGER log_request_entries AFTER INSERT OR DELETE OR UPDATE ON request_entries
  FOR EACH ROW
  EXECUTE FUNCTION log_request_entry();
