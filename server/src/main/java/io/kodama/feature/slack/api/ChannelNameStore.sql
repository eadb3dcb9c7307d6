-- name: list_joined_by_name
SELECT r.room_id FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND replace(r.name_key, ' ', '-') = :name
ORDER BY r.archived_at IS NOT NULL LIMIT 2

-- name: find_channel_by_name
SELECT room_id FROM rooms WHERE room_type = 'channel' AND replace(name_key, ' ', '-') = :name LIMIT 1
