-- On 0.5.0, naming a group message made it a private channel with an owner. It remains one if an application or a user group manages it.
CALL backfill('named_group_messages', 'rooms', 'equal_rights AND name IS NOT NULL', $$
  UPDATE rooms r SET equal_rights = NULL
  WHERE ctid = ANY ($1) AND (data IS NOT NULL
    OR EXISTS (SELECT FROM external_ids WHERE kind = 'room' AND id = r.room_id)
    OR EXISTS (SELECT FROM group_rooms WHERE room_id = r.room_id))
$$);

-- Unnamed groups lose their roles, and the settings that depend on a role. Those that the administration API created, gave data or linked to
-- a user group are not group messages of users, and keep their owner.
CALL backfill('owned_group_messages', 'rooms', 'room_type = ''group'' AND name IS NULL AND equal_rights IS NULL AND NOT managed AND data IS NULL', $$
  WITH converted AS (
    UPDATE rooms r SET equal_rights = true, admins_only = false, slow_mode_s = 0, events_from = nullif(events_from, 'admins')
    WHERE ctid = ANY ($1)
      AND NOT EXISTS (SELECT FROM external_ids WHERE kind = 'room' AND id = r.room_id)
      AND NOT EXISTS (SELECT FROM group_rooms WHERE room_id = r.room_id)
      AND NOT EXISTS (
        SELECT FROM audit_log
        WHERE target = r.room_id::text AND length(target) < 20 AND action = 'room_created' AND operation = 'POST /admin/rooms')
    RETURNING room_id)
  UPDATE room_members SET role = 'member' WHERE room_id = ANY (ARRAY(SELECT room_id FROM converted)) AND role <> 'member'
$$);
