-- A group sync inserts thousands of room events and audit entries, so their triggers run once per statement.
CREATE OR REPLACE FUNCTION queue_bot_room_event() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO bot_events (subscription_id, after_seq, kind, user_id, detail)
  SELECT s.subscription_id, e.after_seq, e.kind, e.user_id, coalesce(e.name, e.by_user_id::text)
  FROM added e JOIN bot_subscriptions s USING (room_id) ORDER BY e.number;
  RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER bot_room_event_added AFTER INSERT ON room_events
  REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION queue_bot_room_event();

CREATE OR REPLACE FUNCTION queue_audit_entry() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    INSERT INTO audit_log_queue (number) VALUES (NEW.number);
  ELSE
    INSERT INTO audit_log_queue (number) SELECT number FROM added ORDER BY number;
  END IF;
  RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER queue_audit_entry AFTER UPDATE OF repeats ON audit_log FOR EACH ROW EXECUTE FUNCTION queue_audit_entry();
COMMENT ON TRIGGER queue_audit_entry ON audit_log IS 'Adds a repeated entry to audit_log_queue.';

CREATE TRIGGER queue_audit_entries AFTER INSERT ON audit_log
  REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION queue_audit_entry();
COMMENT ON TRIGGER queue_audit_entries ON audit_log IS 'Adds new entries to audit_log_queue.';
