-- The version of a room's member list and events. Triggers maintain it, so it also covers the CLI and servers of the previous release.

-- Constant within a transaction. A restore or a failover can repeat a transaction ID, but not together with its time.
CREATE FUNCTION current_state_rev() RETURNS bigint LANGUAGE sql STABLE AS $$
  SELECT ((extract(epoch FROM now()) * 1000)::bigint << 20) | (pg_current_xact_id()::text::bigint & 1048575)
$$;

ALTER TABLE rooms ADD COLUMN state_rev bigint NOT NULL DEFAULT current_state_rev();
COMMENT ON COLUMN rooms.state_rev IS
  'Changes with the member list, the room events and new bans, but not with read markers or profiles. Compare it only for equality.';

-- Writes each room at most once per transaction. Locks the lowest ID first, as message batches do.
CREATE FUNCTION change_state_rev(room_ids bigint[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  rev CONSTANT bigint := current_state_rev();
  room bigint;
BEGIN
  FOR room IN SELECT DISTINCT unnest(room_ids) ORDER BY 1 LOOP
    UPDATE rooms SET state_rev = rev WHERE room_id = room AND state_rev <> rev;
  END LOOP;
END $$;

CREATE FUNCTION change_state_rev_of_rows() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    PERFORM change_state_rev(ARRAY[NEW.room_id]);
  ELSIF TG_TABLE_NAME = 'room_members' THEN
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed WHERE left_at IS NULL));
  ELSE
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed));
  END IF;
  RETURN NULL;
END $$;

CREATE TRIGGER state_rev_members_added AFTER INSERT ON room_members
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_members_added ON room_members IS 'Changes rooms.state_rev when members are added.';

CREATE TRIGGER state_rev_members_deleted AFTER DELETE ON room_members
  REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_members_deleted ON room_members IS 'Changes rooms.state_rev when the rows of members are deleted.';

-- The column list keeps updates of read markers from evaluating the condition.
CREATE TRIGGER state_rev_member_changed AFTER UPDATE OF role, joined_at, left_at, via_group ON room_members FOR EACH ROW
  WHEN ((OLD.left_at IS NULL OR NEW.left_at IS NULL)
    AND (OLD.role, OLD.joined_at, OLD.left_at, OLD.via_group) IS DISTINCT FROM (NEW.role, NEW.joined_at, NEW.left_at, NEW.via_group))
  EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_member_changed ON room_members IS
  'Changes rooms.state_rev when a member leaves, returns, or gets another role or source.';

CREATE TRIGGER state_rev_events_added AFTER INSERT ON room_events
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_events_added ON room_events IS 'Changes rooms.state_rev when events are added.';

CREATE TRIGGER state_rev_user_banned AFTER INSERT OR UPDATE ON room_bans FOR EACH ROW EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_user_banned ON room_bans IS 'Changes rooms.state_rev, so that gateways unsubscribe the banned user.';

-- The sync holds the room's lock anyway. The transaction that changes a group can be long, and must not block the room's messages.
CREATE TRIGGER state_rev_groups_synced AFTER DELETE ON group_sync_queue
  REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_groups_synced ON group_sync_queue IS
  'Changes rooms.state_rev when a group change is applied, because member lists name the groups of each member.';

CREATE FUNCTION change_state_rev_of_linked_rooms() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  CASE TG_TABLE_NAME
    WHEN 'user_groups' THEN
      PERFORM change_state_rev(ARRAY(SELECT room_id FROM group_rooms WHERE group_id = NEW.group_id));
    WHEN 'identities' THEN
      PERFORM change_state_rev(ARRAY(
        SELECT id FROM unnest(OLD.room_ids || NEW.room_ids) AS id WHERE (id = ANY (OLD.room_ids) AND id = ANY (NEW.room_ids)) IS NOT TRUE));
    WHEN 'users' THEN
      PERFORM change_state_rev(ARRAY(SELECT room_id FROM room_members WHERE user_id = NEW.user_id AND left_at IS NULL));
  END CASE;
  RETURN NULL;
END $$;

CREATE TRIGGER state_rev_group_renamed AFTER UPDATE OF handle ON user_groups
  FOR EACH ROW WHEN (OLD.handle <> NEW.handle) EXECUTE FUNCTION change_state_rev_of_linked_rooms();
COMMENT ON TRIGGER state_rev_group_renamed ON user_groups IS 'Changes rooms.state_rev of the linked rooms, whose member lists show the handle.';

CREATE TRIGGER state_rev_identity_mapped AFTER UPDATE OF room_ids ON identities
  FOR EACH ROW WHEN (OLD.room_ids IS DISTINCT FROM NEW.room_ids) EXECUTE FUNCTION change_state_rev_of_linked_rooms();
COMMENT ON TRIGGER state_rev_identity_mapped ON identities IS 'Changes rooms.state_rev of the rooms that gain or lose this membership source.';

-- Deferred, so that a directory sync holds the locks of the rooms only while it commits.
CREATE CONSTRAINT TRIGGER state_rev_guest_changed AFTER UPDATE OF is_guest, deactivated ON users INITIALLY DEFERRED
  FOR EACH ROW WHEN ((OLD.is_guest AND NOT OLD.deactivated) <> (NEW.is_guest AND NOT NEW.deactivated))
  EXECUTE FUNCTION change_state_rev_of_linked_rooms();
COMMENT ON TRIGGER state_rev_guest_changed ON users IS
  'Changes rooms.state_rev of the user''s rooms, whose member lists report whether they have active guests.';
