-- name: list_followed_threads
-- The threads that a user follows, most recent reply first, with their unread counts. :before_at, :before_room and
-- :before_seq come from the last row of the previous page, or are the maximum values.
SELECT f.room_id, f.last_at, f.read_seq,
       (SELECT count(*) FROM message_changes
        WHERE room_id = f.room_id AND thread_seq = f.thread_seq AND seq > f.read_seq AND NOT deleted AND quiet IS NOT TRUE),
       f.thread_seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {client_details}
FROM (
  SELECT f.room_id, f.thread_seq, f.read_seq, c.replies[3] AS last_at
  FROM thread_followers f
  JOIN room_members p ON p.room_id = f.room_id AND p.user_id = f.user_id AND p.left_at IS NULL
  CROSS JOIN LATERAL (SELECT replies FROM message_changes WHERE room_id = f.room_id AND seq = f.thread_seq LIMIT 1) c
  WHERE f.user_id = :user_id AND f.follows AND (c.replies[3], f.room_id, f.thread_seq) < (:before_at, :before_room, :before_seq)
    AND (:room_id::bigint IS NULL OR f.room_id = :room_id)
  ORDER BY last_at DESC, f.room_id DESC, f.thread_seq DESC LIMIT :limit
) f
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = f.room_id AND seq = f.thread_seq LIMIT 1) m ON true
CROSS JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = f.room_id AND seq = f.thread_seq LIMIT 1) c
ORDER BY f.last_at DESC, f.room_id DESC, f.thread_seq DESC

-- name: follow_thread
-- Given a reply, applies to its thread. A new follower has read all existing replies. Returns no row if the room has no
-- such message.
INSERT INTO thread_followers (user_id, room_id, thread_seq, follows, read_seq)
SELECT :user_id::bigint, m.room_id, coalesce(c.thread_seq, m.seq), :follows::boolean, r.last_seq
FROM messages m JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN message_changes c ON c.room_id = m.room_id AND c.seq = m.seq
WHERE m.room_id = :room_id AND m.seq = :seq
ON CONFLICT (room_id, thread_seq, user_id) DO UPDATE SET follows = excluded.follows
RETURNING thread_seq

-- name: mark_thread_read
-- Advances the read marker, never backward or past the newest message. Does not make the user a follower.
INSERT INTO thread_followers AS f (user_id, room_id, thread_seq, follows, read_seq)
SELECT :user_id::bigint, m.room_id, coalesce(c.thread_seq, m.seq), false, least(:read_seq::bigint, r.last_seq)
FROM messages m JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN message_changes c ON c.room_id = m.room_id AND c.seq = m.seq
WHERE m.room_id = :room_id AND m.seq = :seq
ON CONFLICT (room_id, thread_seq, user_id) DO UPDATE SET read_seq = greatest(f.read_seq, excluded.read_seq)
RETURNING thread_seq
