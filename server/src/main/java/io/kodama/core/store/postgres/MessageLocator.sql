-- name: find_message_position
SELECT m.room_id, m.seq FROM messages m JOIN room_members p ON p.room_id = m.room_id AND p.user_id = :user_id AND p.left_at IS NULL
WHERE m.message_id = :message_id

-- name: list_rooms_with_messages
-- A user's rooms that have messages, most recently active first.
SELECT r.room_id, r.last_seq FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND r.last_seq > 0 ORDER BY r.last_message_at DESC, r.room_id DESC
