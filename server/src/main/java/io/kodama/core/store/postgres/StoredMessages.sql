-- name: scan_messages
-- One user's messages, or all messages for null, in a range of a room, excluding deleted ones. Adding zero stops the
-- planner from collecting all of the user's messages for each range.
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {details}
FROM (
  SELECT * FROM messages
  WHERE room_id = :room_id AND seq > :after AND seq <= :up_to AND message_type <> 'deleted'
    AND (:user_id::bigint IS NULL OR user_id + 0 = :user_id)
  ORDER BY seq LIMIT :limit) m
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true
ORDER BY m.seq

-- name: scan_reactions
SELECT seq, reaction FROM reactions
WHERE room_id = :room_id AND seq > :after AND seq <= :up_to AND user_id = :user_id AND is_on ORDER BY seq, reaction

-- name: count_daily_messages
SELECT d.room_id, m.user_id, m.day, m.count
FROM unnest(:room_ids::bigint[], :after::bigint[], :up_to::bigint[]) AS d (room_id, after, up_to)
CROSS JOIN LATERAL (
  SELECT user_id, date_bin('1 day', accepted_at, 'epoch') AS day, count(*) FROM messages
  WHERE room_id = d.room_id AND seq > d.after AND seq <= d.up_to GROUP BY 1, 2) m

-- name: list_changed_messages
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {client_details}
FROM unnest(:room_ids::bigint[], :after::bigint[], :up_to::bigint[]) AS d (room_id, after, up_to)
CROSS JOIN LATERAL (
  SELECT * FROM message_changes WHERE room_id = d.room_id AND rev > d.after AND rev <= d.up_to ORDER BY rev LIMIT 10000) c
CROSS JOIN LATERAL (SELECT * FROM messages WHERE room_id = d.room_id AND seq = c.seq LIMIT 1) m

-- name: list_user_message_seqs
-- A batch of a user's messages in a room, excluding deleted ones.
SELECT seq FROM messages WHERE room_id = :room_id AND user_id = :user_id AND message_type <> 'deleted' AND seq <> ALL (:kept::bigint[])
LIMIT :limit
