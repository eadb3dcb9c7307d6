-- The group messages whose member became the owner by naming them on 0.5.0, and those that 0.5.0 created between V172 and the triggers of V185.
CALL backfill('claimed_group_messages', 'rooms', 'room_type = ''group'' AND CASE WHEN equal_rights THEN name IS NOT NULL ELSE name IS NULL END', $$
  SELECT make_group_message(room_id) FROM rooms r
  WHERE ctid = ANY ($1) AND NOT EXISTS (
    SELECT FROM audit_log
    WHERE target = r.room_id::text AND length(target) < 20 AND action = 'room_created' AND operation = 'POST /admin/rooms')
$$);
