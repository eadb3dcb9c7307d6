-- name: list_ringable_members
SELECT m.user_id, s.quiet_from, s.quiet_to, s.time_zone, s.quiet_days
FROM room_members m
JOIN users u ON u.user_id = m.user_id
LEFT JOIN notification_settings s ON s.user_id = m.user_id
WHERE m.room_id = :room_id AND m.left_at IS NULL AND m.user_id <> :caller_id AND NOT u.deactivated
  AND coalesce(m.notify, s.notify, 'all') <> 'none' AND (m.muted_until > :now) IS NOT TRUE
  AND NOT EXISTS (SELECT FROM notification_options o WHERE o.user_id = m.user_id AND o.paused_until > :now)
  AND NOT EXISTS (SELECT FROM user_blocks b WHERE b.user_id = m.user_id AND b.blocked_id = :caller_id)
ORDER BY m.user_id

-- name: enqueue_call_pushes
INSERT INTO direct_pushes (user_id, device_id, room_id, call_id, caller_id, created_at, due_at)
SELECT user_id, device_id, :room_id, :call_id, :caller_id, :now::timestamptz, :now::timestamptz
FROM push_devices WHERE user_id = ANY (:user_ids)
ON CONFLICT DO NOTHING

-- name: stop_call_pushes
-- A null :user_id means all users. A ring that is in flight keeps its lease, and release_direct_push then makes the stop due.
-- A ring that was never attempted needs no stop.
UPDATE direct_pushes SET stop_reason = :reason,
  due_at = CASE WHEN is_leased THEN due_at WHEN attempts > 0 THEN :now::timestamptz END
WHERE call_id = :call_id AND user_id = coalesce(:user_id::bigint, user_id) AND stop_reason IS NULL AND due_at IS NOT NULL
