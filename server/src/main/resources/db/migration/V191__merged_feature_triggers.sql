-- Merges the change signals of the features' tables, and of the audit log.

CREATE FUNCTION log_saved_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_topic('saved_messages');
  IF logs_private_state() THEN
    PERFORM log_topic_entry('state_saved', coalesce(NEW.user_id, OLD.user_id));
    IF TG_OP = 'UPDATE' AND NEW.reminded_at IS NOT NULL AND NEW.reminded_at IS DISTINCT FROM OLD.reminded_at THEN
      PERFORM log_topic_entry('state_reminders', NEW.user_id);
    END IF;
  END IF;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_saved_message IS 'Owner: feature.saved.';
DROP TRIGGER log_state_reminders ON saved_messages;
DROP TRIGGER log_state_saved ON saved_messages;
CREATE OR REPLACE TRIGGER log_saved_messages AFTER INSERT OR UPDATE OR DELETE ON saved_messages FOR EACH ROW EXECUTE FUNCTION log_saved_message();
COMMENT ON TRIGGER log_saved_messages ON saved_messages IS 'Logs the topics saved_messages, state_saved and state_reminders. Purpose: change signal.';

CREATE FUNCTION log_scheduled_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_topic('scheduled_messages');
  IF TG_OP <> 'DELETE' AND logs_private_state() THEN
    PERFORM log_topic_entry('state_scheduled', NEW.user_id);
  END IF;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_scheduled_message IS 'Owner: feature.scheduled.';
DROP TRIGGER log_state_scheduled ON scheduled_messages;
CREATE OR REPLACE TRIGGER log_scheduled_messages AFTER INSERT OR UPDATE OR DELETE ON scheduled_messages
  FOR EACH ROW EXECUTE FUNCTION log_scheduled_message();
COMMENT ON TRIGGER log_scheduled_messages ON scheduled_messages IS 'Logs the topics scheduled_messages and state_scheduled. Purpose: change signal.';

CREATE FUNCTION log_notification_options() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.keywords IS DISTINCT FROM OLD.keywords THEN
    PERFORM log_topic('keywords');
  END IF;
  IF TG_OP <> 'DELETE' AND logs_private_state() THEN
    PERFORM log_topic_entry('state_settings', NEW.user_id);
  END IF;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_notification_options IS 'Owner: feature.notifications.';
DROP TRIGGER log_keywords ON notification_options;
DROP TRIGGER log_state_settings ON notification_options;
CREATE TRIGGER log_notification_options AFTER INSERT OR UPDATE OR DELETE ON notification_options
  FOR EACH ROW EXECUTE FUNCTION log_notification_options();
COMMENT ON TRIGGER log_notification_options ON notification_options IS 'Logs the topics keywords and state_settings. Purpose: change signal.';

CREATE FUNCTION log_email_recipient() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'UPDATE' OR NOT NEW.enabled THEN
    PERFORM log_topic_entry('state_settings', NEW.user_id);
  END IF;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_email_recipient IS 'Owner: feature.notifications.';
DROP TRIGGER log_state_settings_added ON email_recipients;
CREATE OR REPLACE TRIGGER log_state_settings AFTER INSERT OR UPDATE OF enabled ON email_recipients
  FOR EACH ROW WHEN (logs_private_state()) EXECUTE FUNCTION log_email_recipient();
COMMENT ON TRIGGER log_state_settings ON email_recipients IS 'Logs the topic state_settings. Purpose: change signal.';

CREATE FUNCTION log_bot_view() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_topic_entry(CASE WHEN NEW.tab_id IS NULL THEN 'state_home' ELSE 'state_views' END, NEW.user_id);
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_bot_view IS 'Owner: feature.slack.';
DROP TRIGGER log_state_home ON bot_views;
CREATE OR REPLACE TRIGGER log_state_views AFTER INSERT OR UPDATE OF content ON bot_views
  FOR EACH ROW WHEN (logs_private_state()) EXECUTE FUNCTION log_bot_view();
COMMENT ON TRIGGER log_state_views ON bot_views IS 'Logs the topic state_home or state_views. Purpose: change signal.';

CREATE OR REPLACE FUNCTION queue_audit_entry() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    INSERT INTO audit_log_queue (number) VALUES (NEW.number);
  ELSE
    INSERT INTO audit_log_queue (number) SELECT number FROM added ORDER BY number;
  END IF;
  IF FOUND THEN
    PERFORM log_topic('audit');
  END IF;
  RETURN NULL;
END $$;
DROP TRIGGER log_audit ON audit_log_queue;
COMMENT ON TRIGGER queue_audit_entries ON audit_log IS 'Adds new entries to audit_log_queue, and logs the topic audit. Purpose: change signal.';
COMMENT ON TRIGGER queue_audit_entry ON audit_log IS 'Adds a repeated entry to audit_log_queue, and logs the topic audit. Purpose: change signal.';
