-- name: list_messages_after
-- If there are no messages, returns one row without a message, which holds the room's head. Because seq has no gaps, the
-- details are one index range as well. A full join is never planned as a nested loop, so each range is scanned once.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {selected_details}, r.last_rev, r.last_seq, {is_large}
FROM rooms r
LEFT JOIN (
  LATERAL (SELECT * FROM messages WHERE room_id = r.room_id AND seq > :seq ORDER BY seq LIMIT :limit) m
  FULL JOIN LATERAL (
    SELECT * FROM message_changes
    WHERE r.has_details AND room_id = r.room_id AND seq > :seq AND seq <= least(:seq, r.last_seq) + :limit
    ORDER BY seq LIMIT :limit) c ON c.seq = m.seq) ON true
WHERE r.room_id = :room_id ORDER BY m.seq

-- name: list_messages_before
-- The newest messages below a seq, newest first. Expired messages are skipped.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {selected_details}, r.last_rev, r.last_seq, {is_large}
FROM rooms r
LEFT JOIN (
  LATERAL (
    SELECT * FROM messages WHERE room_id = r.room_id AND seq < :seq AND seq > r.expired_seq ORDER BY seq DESC LIMIT :limit) m
  FULL JOIN LATERAL (
    SELECT * FROM message_changes
    WHERE r.has_details AND room_id = r.room_id AND seq < :seq AND seq > greatest(r.expired_seq, least(:seq - 1, r.last_seq) - :limit)
    ORDER BY seq LIMIT :limit) c ON c.seq = m.seq) ON true
WHERE r.room_id = :room_id ORDER BY m.seq DESC
