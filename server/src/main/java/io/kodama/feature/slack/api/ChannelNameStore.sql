-- name: list_joined_by_name
SELECT r.room_id FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND replace(r.name_key, ' ', '-') = :name
ORDER BY r.archived_at IS NOT NULL LIMIT 2

-- name: list_channels_by_name
SELECT room_id FROM rooms WHERE room_type = 'channel' AND replace(name_key, ' ', '-') = :name ORDER BY archived_at IS NOT NULL LIMIT 2

-- name: list_referenced_channels
SELECT r.room_id, r.name FROM rooms r
WHERE r.room_type = 'channel' AND (r.room_id = ANY (:room_ids) OR replace(r.name_key, ' ', '-') = ANY (:names)) AND {channel_visible}
ORDER BY r.archived_at IS NOT NULL,
  NOT EXISTS (SELECT FROM room_members m WHERE m.room_id = r.room_id AND m.user_id = :viewer AND m.left_at IS NULL), r.room_id
LIMIT 10000
