-- name: list_unread_rooms
-- As in count_unread: the rooms with unread messages that each user is notified of, and the time from which messages
-- count.
SELECT u.user_id, m.room_id, m.read_seq, greatest(m.joined_at, :not_before::timestamptz),
  ARRAY(SELECT blocked_id FROM user_blocks WHERE user_id = u.user_id)
FROM unnest(:user_ids::bigint[]) AS u (user_id)
CROSS JOIN LATERAL (
  SELECT m.room_id, m.read_seq, m.joined_at
  FROM room_members m
  JOIN rooms r ON r.room_id = m.room_id
  LEFT JOIN notification_settings s ON s.user_id = m.user_id
  WHERE m.user_id = u.user_id AND m.left_at IS NULL AND r.last_seq > m.read_seq
    AND coalesce(m.muted_until, '-infinity') <= :now::timestamptz AND r.last_message_at >= :not_before::timestamptz
    AND (coalesce(m.notify, s.notify, 'all') = 'all' OR r.room_type = 'direct' AND coalesce(m.notify, s.notify) = 'mentions')
  ORDER BY r.last_message_at DESC LIMIT 50) m
