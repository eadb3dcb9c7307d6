-- name: count_unattached_files
-- Counts the given files that the user uploaded to the room and that are still unattached.
SELECT count(*) FROM files WHERE file_id = ANY (:file_ids) AND room_id = :room_id AND user_id = :user_id AND seq IS NULL
  AND created_at > :since

-- name: count_assignable_members
SELECT count(*) FROM room_members m JOIN users u ON u.user_id = m.user_id
WHERE m.room_id = :room_id AND m.user_id = ANY (:user_ids) AND m.left_at IS NULL AND NOT u.deactivated AND NOT u.is_bot

-- name: find_stored
-- The messages with the given keys. LIMIT: see append_messages.
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {details}
FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :client_ids::uuid[]) AS d (room_id, user_id, client_id)
CROSS JOIN LATERAL (
  SELECT * FROM messages WHERE room_id = d.room_id AND user_id = d.user_id AND client_id = d.client_id LIMIT 1) m
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true

-- name: find_room_heads
SELECT room_id, last_seq, last_rev FROM rooms WHERE room_id = ANY (:room_ids)

-- name: find_forward_room
-- Whether the room is a channel. Returns no row unless the user is a member and the message exists.
SELECT r.room_type = 'channel' FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.room_id = :room_id AND m.user_id = :user_id AND m.left_at IS NULL AND :seq BETWEEN 1 AND r.last_seq

-- name: insert_queued_forward
-- The lock: see copy_files.
INSERT INTO queued_forwards (room_id, user_id, client_id, file_ids, files)
SELECT :room_id, :user_id, :client_id::uuid, array_agg(f.file_id), jsonb_agg(f)
FROM (SELECT * FROM files WHERE file_id = ANY (:file_ids) FOR KEY SHARE SKIP LOCKED) f
ON CONFLICT DO NOTHING

-- name: is_queued_forward
SELECT EXISTS (SELECT FROM queued_forwards WHERE room_id = :room_id AND user_id = :user_id AND client_id = :client_id::uuid)
