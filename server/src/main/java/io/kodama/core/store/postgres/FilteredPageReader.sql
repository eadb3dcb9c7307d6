-- name: list_replies_after
-- The oldest replies between two seqs in a thread, which may be given by any of its replies. If there are none, returns
-- one row without a message, which holds the room's head. For a message in the external store, returns only its
-- position.
SELECT r.room_id, c.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {selected_details}, r.last_rev, r.last_seq, {is_large}
FROM rooms r
LEFT JOIN LATERAL (
  SELECT thread_seq FROM message_changes WHERE room_id = r.room_id AND seq = :thread_seq AND thread_seq IS NOT NULL LIMIT 1) t ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes
  WHERE room_id = r.room_id AND thread_seq = coalesce(t.thread_seq, :thread_seq) AND seq > :after AND seq < :before
  ORDER BY seq LIMIT :limit) c ON true
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = r.room_id AND seq = c.seq LIMIT 1) m ON true
WHERE r.room_id = :room_id ORDER BY c.seq

-- name: list_replies_before
-- The newest replies, newest first.
SELECT r.room_id, c.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {selected_details}, r.last_rev, r.last_seq, {is_large}
FROM rooms r
LEFT JOIN LATERAL (
  SELECT thread_seq FROM message_changes WHERE room_id = r.room_id AND seq = :thread_seq AND thread_seq IS NOT NULL LIMIT 1) t ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes
  WHERE room_id = r.room_id AND thread_seq = coalesce(t.thread_seq, :thread_seq) AND seq > greatest(:after, r.expired_seq) AND seq < :before
  ORDER BY seq DESC LIMIT :limit) c ON true
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = r.room_id AND seq = c.seq LIMIT 1) m ON true
WHERE r.room_id = :room_id ORDER BY c.seq DESC

-- name: list_timeline_after
-- The oldest messages between two seqs, excluding replies that appear only in their thread.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {selected_details}, r.last_rev, r.last_seq, {is_large}
FROM rooms r
LEFT JOIN LATERAL (
  SELECT * FROM messages a WHERE room_id = r.room_id AND seq > :after AND seq < :before
    AND (NOT r.has_details OR (SELECT shown_seq FROM message_changes WHERE room_id = r.room_id AND seq = a.seq LIMIT 1) IS NULL)
  ORDER BY seq LIMIT :limit) m ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes WHERE r.has_details AND room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true
WHERE r.room_id = :room_id ORDER BY m.seq

-- name: list_timeline_before
-- The newest messages of the main timeline, newest first.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {selected_details}, r.last_rev, r.last_seq, {is_large}
FROM rooms r
LEFT JOIN LATERAL (
  SELECT * FROM messages a WHERE room_id = r.room_id AND seq > greatest(:after, r.expired_seq) AND seq < :before
    AND (NOT r.has_details OR (SELECT shown_seq FROM message_changes WHERE room_id = r.room_id AND seq = a.seq LIMIT 1) IS NULL)
  ORDER BY seq DESC LIMIT :limit) m ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes WHERE r.has_details AND room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true
WHERE r.room_id = :room_id ORDER BY m.seq DESC
