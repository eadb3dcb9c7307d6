-- name: save_message
-- Returns whether the message is deleted, or no row if the user may not see it. A message that is already saved keeps
-- its position in the list. A new entry gets :position only if the sequence has already passed that number, so that no
-- later entry collides with it.
WITH wanted AS (
  SELECT m.room_id, m.seq, m.message_type = 'deleted' AS deleted
  FROM messages m
  JOIN rooms r ON r.room_id = m.room_id
  JOIN room_members p ON p.room_id = m.room_id AND p.user_id = :user_id AND p.left_at IS NULL
  WHERE m.message_id = :message_id FOR KEY SHARE OF r
), saved AS (
  INSERT INTO saved_messages (room_id, seq, user_id, remind_at, reminded_at, number) OVERRIDING SYSTEM VALUE
  SELECT room_id, seq, :user_id, :remind_at, :reminded_at,
         CASE WHEN :position::bigint BETWEEN 1 AND pg_sequence_last_value(numbers)
                   AND NOT EXISTS (SELECT FROM saved_messages WHERE user_id = :user_id AND number = :position::bigint)
              THEN :position::bigint ELSE nextval(numbers) END
  FROM wanted, (SELECT pg_get_serial_sequence('saved_messages', 'number')::regclass AS numbers) s WHERE NOT deleted
  ON CONFLICT (room_id, seq, user_id) DO UPDATE SET remind_at = excluded.remind_at, reminded_at = excluded.reminded_at WHERE :replaces_reminder
)
SELECT deleted FROM wanted

-- name: delete_saved_message
DELETE FROM saved_messages WHERE room_id = :room_id AND seq = :seq AND user_id = :user_id

-- name: list_saved_messages
-- Most recently saved first. :before is the last number of the previous page, or the maximum value.
SELECT m.room_id, s.number AS sort_key, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {client_details}, s.remind_at, s.reminded_at, {is_large}
FROM (SELECT * FROM saved_messages WHERE user_id = :user_id AND number < :before AND {in_own_room} ORDER BY number DESC) s
CROSS JOIN LATERAL (
  SELECT * FROM messages WHERE room_id = s.room_id AND seq = s.seq AND message_type <> 'deleted' LIMIT 1) m
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = s.room_id AND seq = s.seq LIMIT 1) c ON true
ORDER BY s.number DESC LIMIT :limit

-- name: erase_user
DELETE FROM saved_messages WHERE user_id = :user_id
