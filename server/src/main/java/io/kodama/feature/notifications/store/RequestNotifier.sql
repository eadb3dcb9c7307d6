-- name: list_request_recipients
-- With :is_new, omits the users whom the message itself notifies as a mention or a direct message.
SELECT m.user_id, greatest(:now::timestamptz, o.paused_until) AS earliest, s.quiet_from, s.quiet_to, s.time_zone, s.quiet_days
FROM rooms r JOIN room_members m ON m.room_id = r.room_id
JOIN users u ON u.user_id = m.user_id
LEFT JOIN notification_settings s ON s.user_id = m.user_id
LEFT JOIN notification_options o ON o.user_id = m.user_id
WHERE r.room_id = :room_id AND r.archived_at IS NULL AND m.user_id = ANY (:user_ids) AND m.left_at IS NULL AND NOT u.deactivated
  AND coalesce(m.notify, s.notify, 'all') <> 'none' AND (m.muted_until > :now) IS NOT TRUE
  AND NOT EXISTS (SELECT FROM user_blocks b WHERE b.user_id = m.user_id AND b.blocked_id = :actor_id::bigint)
  AND NOT (:is_new AND (
    EXISTS (SELECT FROM mentions WHERE room_id = :room_id AND seq = :seq AND user_id IN (0, m.user_id) AND is_on)
    OR {notification_type} = 'direct'
      AND NOT EXISTS (SELECT FROM message_changes WHERE room_id = :room_id AND seq = :seq AND thread_seq IS NOT NULL AND NOT in_room)))

-- name: enqueue_request_pushes
-- A notification expires some time after created_at, so a postponed one counts as created when it is due.
INSERT INTO direct_pushes (user_id, device_id, room_id, seq, notice, created_at, due_at)
SELECT user_id, device_id, :room_id, :seq, :notice, due_at, due_at
FROM unnest(:user_ids::bigint[], :times::timestamptz[]) AS d (user_id, due_at) JOIN push_devices USING (user_id)

-- name: enqueue_request_emails
WITH queued AS (
  INSERT INTO missed_messages (user_id, room_id, after_seq, to_seq, notice, not_before, due_at)
  SELECT user_id, :room_id, :seq::bigint - 1, :seq, :notice, 'epoch', :due_at::timestamptz
  FROM users u LEFT JOIN email_recipients e USING (user_id)
  WHERE user_id = ANY (:user_ids) AND u.email IS NOT NULL AND e.enabled IS NOT FALSE
  RETURNING user_id)
INSERT INTO email_recipients (user_id) SELECT user_id FROM queued ORDER BY user_id ON CONFLICT DO NOTHING

-- name: find_time_zone
SELECT coalesce(
  (SELECT time_zone FROM email_recipients WHERE user_id = :user_id), (SELECT time_zone FROM profiles WHERE user_id = :user_id),
  (SELECT time_zone FROM notification_settings WHERE user_id = :user_id), 'UTC')
