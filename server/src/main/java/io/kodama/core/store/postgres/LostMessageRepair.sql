-- name: get_room_start_time
SELECT least(oldest_at, created_at) FROM rooms WHERE room_id = :room_id

-- name: mark_deleted
-- Marks the placeholders of messages that were deleted before they were lost. A placeholder has another ID and author, so each gets a new rev.
WITH marked AS (
  UPDATE messages m SET message_type = 'deleted' FROM message_changes c
  WHERE m.room_id = :room_id AND m.seq = ANY (:seqs) AND c.room_id = m.room_id AND c.seq = m.seq AND c.deleted RETURNING m.seq),
  room AS (UPDATE rooms SET last_rev = last_rev + (SELECT count(*) FROM marked) WHERE room_id = :room_id RETURNING last_rev)
UPDATE message_changes c SET rev = room.last_rev - d.later
FROM room, (SELECT seq, row_number() OVER (ORDER BY seq DESC) - 1 AS later FROM marked) d
WHERE c.room_id = :room_id AND c.seq = d.seq
