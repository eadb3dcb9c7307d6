-- name: list_followed_threads
-- The threads that a user follows, most recent reply first, with their unread counts. :before_at, :before_room and
-- :before_seq come from the last row of the previous page, or are the maximum values.
-- Only one of the first two branches runs: each has its own index. :room_id is null for all rooms. The third has the threads whose
-- rows in thread_followers are outdated.
SELECT f.room_id, f.last_reply_ms, f.read_seq,
       coalesce(f.unread_replies, count_unread_replies(f.room_id, f.thread_seq, :user_id, f.read_seq)) AS unread_replies,
       f.thread_seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {client_details}, {is_large}
FROM (
  (SELECT room_id, thread_seq, read_seq, last_reply_ms, unread_replies FROM thread_followers
   WHERE :room_id::bigint IS NULL AND user_id = :user_id AND last_reply_ms IS NOT NULL AND {in_own_room}
     AND (last_reply_ms, room_id, thread_seq) < (:before_at, :before_room, :before_seq)
     AND (room_id, thread_seq) NOT IN (SELECT room_id, thread_seq FROM outdated_threads)
   ORDER BY last_reply_ms DESC, room_id DESC, thread_seq DESC LIMIT :limit)
  UNION ALL
  (SELECT room_id, thread_seq, read_seq, last_reply_ms, unread_replies FROM thread_followers
   WHERE room_id = :room_id AND user_id = :user_id AND follows AND (last_reply_ms, thread_seq) < (:before_at, :before_seq)
     AND EXISTS (SELECT FROM room_members WHERE room_id = :room_id AND user_id = :user_id AND left_at IS NULL)
     AND (room_id, thread_seq) NOT IN (SELECT room_id, thread_seq FROM outdated_threads)
   ORDER BY last_reply_ms DESC, thread_seq DESC LIMIT :limit)
  UNION ALL
  SELECT o.room_id, o.thread_seq, t.read_seq, c.replies[3], CASE WHEN t.read_seq >= c.replies[2] THEN 0 END
  FROM (SELECT * FROM outdated_threads WHERE room_id = coalesce(:room_id, room_id) AND {in_own_room} OFFSET 0) o
  CROSS JOIN LATERAL (
    SELECT follows, read_seq FROM thread_followers WHERE room_id = o.room_id AND thread_seq = o.thread_seq AND user_id = :user_id OFFSET 0) t
  CROSS JOIN LATERAL (SELECT replies FROM message_changes WHERE t.follows AND room_id = o.room_id AND seq = o.thread_seq OFFSET 0) c
  WHERE (c.replies[3], CASE WHEN :room_id::bigint IS NULL THEN o.room_id ELSE :before_room END, o.thread_seq) < (:before_at, :before_room, :before_seq)
  ORDER BY last_reply_ms DESC, room_id DESC, thread_seq DESC LIMIT :limit
) f
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = f.room_id AND seq = f.thread_seq LIMIT 1) m ON true
CROSS JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = f.room_id AND seq = f.thread_seq LIMIT 1) c
ORDER BY f.last_reply_ms DESC, f.room_id DESC, f.thread_seq DESC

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

-- name: mark_thread_unread
-- Follows the thread, because only followed threads can be unread. A follower's marker never moves forward.
INSERT INTO thread_followers AS f (user_id, room_id, thread_seq, follows, read_seq)
SELECT u.user_id, m.room_id, coalesce(c.thread_seq, m.seq), true, CASE WHEN c.thread_seq IS NULL THEN m.seq ELSE m.seq - 1 END
FROM (SELECT user_id FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE) u, messages m
LEFT JOIN message_changes c ON c.room_id = m.room_id AND c.seq = m.seq
WHERE m.room_id = :room_id AND m.seq = :seq
ON CONFLICT (room_id, thread_seq, user_id) DO UPDATE
SET follows = true, read_seq = least(CASE WHEN f.follows THEN f.read_seq END, excluded.read_seq)
RETURNING thread_seq
