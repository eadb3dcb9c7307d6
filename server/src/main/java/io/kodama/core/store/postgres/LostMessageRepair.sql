-- name: get_room_start_time
SELECT least(oldest_at, created_at) FROM rooms WHERE room_id = :room_id

-- name: mark_deleted
-- Marks the placeholders of messages that were deleted before they were lost.
UPDATE messages m SET message_type = 'deleted' FROM message_changes c
WHERE m.room_id = :room_id AND m.seq = ANY (:seqs) AND c.room_id = m.room_id AND c.seq = m.seq AND c.deleted
