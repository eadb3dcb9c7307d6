-- When a message last changed, for the timestamp of message.changed in outgoing webhooks; null for changes older than this column.
-- Rows without a rev, which new messages write, do not fire the triggers.
ALTER TABLE message_changes ADD COLUMN changed_at timestamptz;

CREATE FUNCTION note_change_time() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.changed_at := coalesce(nullif(NEW.edited_at, OLD.edited_at), nullif(NEW.pinned_at, OLD.pinned_at), clock_timestamp());
  RETURN NEW;
END
$$;
CREATE TRIGGER message_changes_first BEFORE INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.rev IS NOT NULL) EXECUTE FUNCTION note_change_time();
CREATE TRIGGER message_changes_next BEFORE UPDATE OF rev ON message_changes
  FOR EACH ROW WHEN (NEW.rev IS DISTINCT FROM OLD.rev) EXECUTE FUNCTION note_change_time();
