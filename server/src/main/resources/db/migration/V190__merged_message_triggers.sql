-- Merges the triggers of message_changes and mentions that do one job.

CREATE FUNCTION clear_deleted_details() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.buttons := NULL;
  NEW.extras := NULL;
  NEW.files := NULL;
  RETURN NEW;
END $$;
COMMENT ON FUNCTION clear_deleted_details IS 'Owner: core.store.';
DROP TRIGGER message_buttons_left ON message_changes;
DROP TRIGGER message_extras_deleted ON message_changes;
DROP TRIGGER message_files_left ON message_changes;
DROP FUNCTION leave_buttons, clear_extras, leave_files;
CREATE TRIGGER message_details_cleared BEFORE UPDATE ON message_changes
  FOR EACH ROW WHEN (NEW.deleted) EXECUTE FUNCTION clear_deleted_details();
COMMENT ON TRIGGER message_details_cleared ON message_changes IS 'Clears the buttons, extras and file list of a deleted message. Purpose: invariant.';

-- Every supported release writes back all extras.
DROP TRIGGER message_sent_extras_kept ON message_changes;
DROP FUNCTION keep_sent_extras;

CREATE OR REPLACE FUNCTION note_change_time() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.rev IS DISTINCT FROM OLD.rev THEN
    NEW.changed_at := coalesce(nullif(NEW.edited_at, OLD.edited_at), nullif(NEW.pinned_at, OLD.pinned_at), clock_timestamp());
  END IF;
  RETURN NEW;
END $$;
DROP TRIGGER message_changes_first ON message_changes;
DROP TRIGGER message_changes_next ON message_changes;
CREATE TRIGGER message_change_timed BEFORE INSERT OR UPDATE OF rev ON message_changes
  FOR EACH ROW WHEN (NEW.rev IS NOT NULL) EXECUTE FUNCTION note_change_time();
COMMENT ON TRIGGER message_change_timed ON message_changes IS 'Sets changed_at for each new rev. Purpose: derived data.';

DROP TRIGGER message_names ON message_changes;
DROP TRIGGER message_group_mentions_added ON message_changes;
DROP TRIGGER plain_message_deleted ON message_changes;
CREATE TRIGGER message_mentions_added AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.mentions IS NOT NULL OR NEW.deleted OR NEW.rev IS NOT NULL AND NEW.extras -> 'groups' IS NOT NULL)
  EXECUTE FUNCTION note_mentions();
COMMENT ON TRIGGER message_mentions_added ON message_changes IS 'Updates mentions for a new message, and at the first change of a plain one. Purpose: derived data.';

DROP TRIGGER message_names_others ON message_changes;
DROP TRIGGER message_group_mentions_changed ON message_changes;
CREATE TRIGGER message_mentions_changed AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (OLD.mentions IS DISTINCT FROM NEW.mentions OR OLD.deleted < NEW.deleted OR OLD.extras -> 'groups' IS DISTINCT FROM NEW.extras -> 'groups')
  EXECUTE FUNCTION note_mentions();
COMMENT ON TRIGGER message_mentions_changed ON message_changes IS 'Updates mentions after an edit or deletion. Purpose: derived data.';

CREATE OR REPLACE FUNCTION load_mention_time() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.user_id = 0 THEN
    SELECT accepted_at, user_id INTO NEW.sent_at, NEW.author_id FROM messages WHERE room_id = NEW.room_id AND seq = NEW.seq;
  ELSIF NEW.user_id > 0 AND TG_OP = 'INSERT' THEN
    NEW.sent_at := coalesce((SELECT accepted_at FROM messages WHERE room_id = NEW.room_id AND seq = NEW.seq), date_trunc('milliseconds', now()));
  END IF;
  RETURN NEW;
END $$;
DROP TRIGGER all_members_mentioned ON mentions;
DROP TRIGGER user_mentioned ON mentions;
DROP FUNCTION default_mention_time;
CREATE TRIGGER mention_timed BEFORE INSERT OR UPDATE OF is_on ON mentions
  FOR EACH ROW WHEN (NEW.sent_at IS NULL) EXECUTE FUNCTION load_mention_time();
COMMENT ON TRIGGER mention_timed ON mentions IS 'Copies the time of the message, and its author for @all, unless the statement has set them. Purpose: derived data.';
