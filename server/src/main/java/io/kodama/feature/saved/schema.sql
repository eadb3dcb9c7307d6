-- The current database objects of feature.saved. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Saved messages and their reminders.
CREATE TABLE saved_messages (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  user_id bigint NOT NULL,
  number bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  remind_at timestamptz,
  reminded_at timestamptz,
  CONSTRAINT saved_messages_pkey PRIMARY KEY (room_id, seq, user_id),
  CONSTRAINT saved_messages_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);
CREATE UNIQUE INDEX saved_messages_order ON saved_messages (user_id, number);
CREATE INDEX saved_messages_reminders ON saved_messages (remind_at) WHERE remind_at IS NOT NULL;
-- Trigger log_saved_messages: feature.saved

CREATE FUNCTION log_saved_message()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM log_topic('saved_messages');
  IF logs_private_state() THEN
    PERFORM log_topic_entry('state_saved', coalesce(NEW.user_id, OLD.user_id));
    IF TG_OP = 'UPDATE' AND NEW.reminded_at IS NOT NULL AND NEW.reminded_at IS DISTINCT FROM OLD.reminded_at THEN
      PERFORM log_topic_entry('state_reminders', NEW.user_id);
    END IF;
  END IF;
  RETURN NULL;
END $function$;

-- Logs the topics saved_messages, state_saved and state_reminders. Purpose: change signal.
CREATE TRIGGER log_saved_messages AFTER INSERT OR DELETE OR UPDATE ON saved_messages
  FOR EACH ROW
  EXECUTE FUNCTION log_saved_message();
