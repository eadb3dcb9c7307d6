-- Fails the commit of a transaction that changes what clients see of a room without changing the room's version. The page cache and
-- the clients' copies would stay stale. TestPostgres installs it. The exceptions:
--
--   deleted rooms and new messages   no cached page has them
--   moves between the two stores     the messages stay the same
--   rows of removed reactions        clients do not see them
--   responses of an erased user      only that user sees them; the totals remain
--   /* unversioned */                a test statement with this comment
CREATE SCHEMA version_audit;

-- Keeps the version with which a room entered the transaction.
CREATE FUNCTION version_audit.remember() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  setting CONSTANT text := 'version_audit.room' || NEW.room_id;
BEGIN
  IF coalesce(current_setting(setting, true), '') = '' THEN
    PERFORM set_config(setting, ARRAY[OLD.last_seq, OLD.last_rev, OLD.expired_seq]::text, true);
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER version_audit AFTER UPDATE OF last_seq, last_rev, expired_seq ON rooms
  FOR EACH ROW EXECUTE FUNCTION version_audit.remember();

-- A new last_seq does not cover older messages, because it is not in the key of an older page.
CREATE FUNCTION version_audit.check_message() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  room CONSTANT bigint := coalesce(NEW.room_id, OLD.room_id);
  changed_seq CONSTANT bigint := coalesce(NEW.seq, OLD.seq);
  initial bigint[] := nullif(current_setting('version_audit.room' || room, true), '');
  final bigint[];
BEGIN
  IF changed_seq > initial[1] OR current_setting('kodama.moving', true) = 'on' THEN
    RETURN NULL;
  END IF;
  SELECT ARRAY[last_seq, last_rev, expired_seq] INTO final FROM rooms WHERE room_id = room;
  IF NOT FOUND OR changed_seq > final[1] OR final[2:3] <> initial[2:3] OR OLD IS NOT DISTINCT FROM NEW THEN
    RETURN NULL;
  END IF;
  IF (CASE
    WHEN TG_OP = 'INSERT' THEN
      EXISTS (SELECT FROM remote_erasures WHERE room_id = room AND seq = changed_seq AND xmin = pg_current_xact_id()::xid)
    WHEN TG_OP = 'DELETE' AND TG_TABLE_NAME = 'reactions' THEN to_jsonb(OLD) ->> 'is_on' = 'false'
    WHEN TG_OP = 'DELETE' AND TG_TABLE_NAME = 'message_responses' THEN
      (SELECT former FROM users WHERE user_id = (to_jsonb(OLD) ->> 'user_id')::bigint)
  END) THEN
    RETURN NULL;
  END IF;
  RAISE EXCEPTION 'Version audit: % on % changed message % of room % without a new last_rev', TG_OP, TG_TABLE_NAME, changed_seq, room;
END $$;

DO $$
DECLARE
  audited text;
BEGIN
  FOREACH audited IN ARRAY ARRAY['messages', 'message_changes', 'reactions', 'message_responses'] LOOP
    EXECUTE format('CREATE CONSTRAINT TRIGGER version_audit AFTER INSERT OR UPDATE OR DELETE ON %I INITIALLY DEFERRED FOR EACH ROW
      WHEN (strpos(current_query(), ''/* unversioned */'') = 0) EXECUTE FUNCTION version_audit.check_message()', audited);
  END LOOP;
END $$;

CREATE FUNCTION version_audit.check_member() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  room CONSTANT bigint := coalesce(NEW.room_id, OLD.room_id);
BEGIN
  IF (TG_OP <> 'INSERT' AND OLD.left_at IS NULL OR TG_OP <> 'DELETE' AND NEW.left_at IS NULL) AND OLD IS DISTINCT FROM NEW
    AND (SELECT state_rev FROM rooms WHERE room_id = room) <> current_state_rev() THEN
    RAISE EXCEPTION 'Version audit: % changed a member of room % without a new state_rev', TG_OP, room;
  END IF;
  RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER version_audit AFTER INSERT OR UPDATE OF role, joined_at, left_at, via_group OR DELETE ON room_members
  INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION version_audit.check_member();
