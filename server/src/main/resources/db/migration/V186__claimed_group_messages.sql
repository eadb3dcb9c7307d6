-- On 0.5.0, the member who named a group message became its owner. Such a room has an audit entry for its first name, but none for its
-- creation. Neither has a room from before 0.4.0, which always had an owner, so the room must also be newer than equal rights (V145).
-- An import backdates created_at, so the time is that of the ID. The day allows for the unknown time zone of installed_on.
CALL backfill('claimed_group_messages', 'rooms', 'room_type = ''group'' AND name IS NOT NULL AND equal_rights IS NULL', $$
  SELECT make_group_message(room_id) FROM rooms r
  WHERE ctid = ANY ($1)
    AND to_timestamp(1767225600 + (room_id >> 22) / 1000)
      > (SELECT min(installed_on) FROM flyway_schema_history WHERE version = '145') - interval '1 day'
    AND (
      SELECT bool_or(c ->> 'field' = 'name' AND c ->> 'before' IS NULL) AND NOT bool_or(action = 'room_created')
      FROM audit_log, jsonb_array_elements(changes) c
      WHERE target = r.room_id::text AND length(target) < 20 AND action IN ('room_created', 'room_changed'))
$$);

-- The group messages that 0.5.0 created or claimed between V172 and the triggers of V185.
CALL backfill('late_group_messages', 'rooms', 'room_type = ''group'' AND CASE WHEN equal_rights
  THEN EXISTS (SELECT FROM room_members m WHERE m.room_id = rooms.room_id AND m.role <> ''member'') ELSE name IS NULL END', $$
  SELECT make_group_message(room_id) FROM rooms r
  WHERE ctid = ANY ($1) AND NOT EXISTS (
    SELECT FROM audit_log
    WHERE target = r.room_id::text AND length(target) < 20 AND action = 'room_created' AND operation = 'POST /admin/rooms')
$$);
