-- The current database objects of feature.scheduled. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Scheduled messages. A row whose body has a repeat rule is a series, which adds a row for each occurrence. Sent and cancelled ones have no content, and detect a repeated request.
CREATE TABLE scheduled_messages (
  scheduled_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  client_id uuid NOT NULL,
  send_at timestamptz NOT NULL,
  state text NOT NULL DEFAULT 'waiting'::text,
  version bigint NOT NULL DEFAULT 0,
  body jsonb,
  file_ids bigint[] NOT NULL,
  reason text,
  -- The accepted draft, while it is being sent.
  draft text,
  -- How often the ingest log has confirmed the draft.
  appends integer NOT NULL DEFAULT 0,
  due_at timestamptz,
  -- For an occurrence, the scheduled_id of its series.
  series_id bigint,
  -- For a series, the time of its last occurrence or of the last change of its rule.
  repeat_after timestamptz,
  -- For a series, the date of its last occurrence, before any move to a working day.
  repeat_date date,
  CONSTRAINT scheduled_messages_pkey PRIMARY KEY (scheduled_id),
  CONSTRAINT scheduled_messages_room_id_user_id_client_id_key UNIQUE (room_id, user_id, client_id),
  CONSTRAINT scheduled_messages_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE,
  CONSTRAINT scheduled_messages_state_check CHECK (state = ANY (ARRAY['waiting'::text, 'failed'::text, 'sending'::text, 'sent'::text, 'cancelled'::text]))
);
CREATE INDEX scheduled_messages_due ON scheduled_messages (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX scheduled_messages_occurrences ON scheduled_messages (series_id) WHERE series_id IS NOT NULL AND body IS NOT NULL;
CREATE INDEX scheduled_messages_of_user ON scheduled_messages (user_id, send_at, scheduled_id) WHERE body IS NOT NULL;
CREATE INDEX scheduled_messages_series ON scheduled_messages (room_id, scheduled_id) WHERE (body -> 'repeat'::text) IS NOT NULL;
-- Trigger log_scheduled_messages: feature.scheduled
-- Trigger scheduled_change_held: feature.compliance
-- Trigger scheduled_deletion_held: feature.compliance
-- Trigger scheduled_files_released: feature.attachments
-- Trigger scheduled_files_retained: feature.attachments

CREATE FUNCTION log_scheduled_message()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM log_topic('scheduled_messages');
  IF TG_OP <> 'DELETE' AND logs_private_state() THEN
    PERFORM log_topic_entry('state_scheduled', NEW.user_id);
  END IF;
  RETURN NULL;
END $function$;

-- Logs the topics scheduled_messages and state_scheduled. Purpose: change signal.
CREATE TRIGGER log_scheduled_messages AFTER INSERT OR DELETE OR UPDATE ON scheduled_messages
  FOR EACH ROW
  EXECUTE FUNCTION log_scheduled_message();
