CREATE FUNCTION make_group_message(id_of_room bigint) RETURNS void LANGUAGE sql AS $$
  WITH converted AS (
    UPDATE rooms r SET equal_rights = true, admins_only = false, slow_mode_s = 0, events_from = nullif(events_from, 'admins')
    WHERE room_id = id_of_room AND room_type = 'group' AND (equal_rights OR NOT managed AND data IS NULL
      AND NOT EXISTS (SELECT FROM external_ids WHERE kind = 'room' AND id = r.room_id)
      AND NOT EXISTS (SELECT FROM group_rooms WHERE room_id = r.room_id))
    RETURNING room_id)
  UPDATE room_members SET role = 'member' WHERE room_id = (SELECT room_id FROM converted) AND role <> 'member'
$$;
COMMENT ON FUNCTION make_group_message IS 'Gives the members of a group equal rights, unless an application or a user group manages it. Drop it in 0.7.0. Owner: core.room.';

-- Only the audit entry shows which operation created a group. It is written after the members. This release writes none for a group message.
CREATE FUNCTION convert_created_group() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM make_group_message(room_id) FROM rooms WHERE room_id = NEW.room_ids[1] AND name IS NULL;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION convert_created_group IS 'Makes a new unnamed group a group message. Owner: core.room.';
CREATE TRIGGER group_message_created AFTER INSERT ON audit_log
  FOR EACH ROW WHEN (NEW.action = 'room_created' AND NEW.operation <> 'POST /admin/rooms') EXECUTE FUNCTION convert_created_group();
COMMENT ON TRIGGER group_message_created ON audit_log IS 'Removes the owner of a group message that 0.5.0 creates. Purpose: rolling upgrade, removed in 0.7.0.';

CREATE FUNCTION keep_equal_rights() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM rooms WHERE room_id = NEW.room_id AND equal_rights) THEN
    NEW.role := 'member';
  END IF;
  RETURN NEW;
END
$$;
COMMENT ON FUNCTION keep_equal_rights IS 'Keeps the role member in a group message. Owner: core.room.';
CREATE TRIGGER group_message_claimed BEFORE UPDATE OF role ON room_members
  FOR EACH ROW WHEN (NEW.role <> 'member') EXECUTE FUNCTION keep_equal_rights();
COMMENT ON TRIGGER group_message_claimed ON room_members IS 'Keeps 0.5.0 from giving a named group message an owner. Purpose: rolling upgrade, removed in 0.7.0.';
