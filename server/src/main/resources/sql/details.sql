-- Message details: mentions, quotes and threads, and their effects.

-- name: named_users
-- Resolves names, identified by ordinal, to the members with that username. 'all' means all members; in a room with
-- more than :max_named other members only admins may use it. LIMIT: see append_messages.
SELECT d.number, u.user_id, true
FROM unnest(:named_rooms::bigint[], :names::text[]) WITH ORDINALITY AS d (room_id, name, number)
CROSS JOIN LATERAL (SELECT user_id FROM users WHERE username_key = d.name LIMIT 1) u
CROSS JOIN LATERAL (
  SELECT FROM room_members WHERE room_id = d.room_id AND user_id = u.user_id AND left_at IS NULL LIMIT 1) m
WHERE d.name <> 'all'
UNION ALL
SELECT d.number, NULL, r.members_count - 1 <= :max_named OR m.role <> 'member'
FROM unnest(:named_rooms::bigint[], :writers::bigint[], :names::text[]) WITH ORDINALITY AS d (room_id, writer_id, name, number)
JOIN rooms r ON r.room_id = d.room_id
JOIN room_members m ON m.room_id = d.room_id AND m.user_id = d.writer_id
WHERE d.name = 'all'

-- name: answered_messages
-- For each referenced message: whether it is deleted, and the thread that a reply to it belongs to (its thread if it is
-- a reply, otherwise its own), with that thread's author and reply summary.
SELECT d.room_id, d.seq, a.message_type = 'deleted', t.seq, t.user_id, c.replies
FROM unnest(:answered_rooms::bigint[], :answered_seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT message_type FROM messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) a
LEFT JOIN LATERAL (SELECT thread_seq FROM message_changes WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) p ON true
CROSS JOIN LATERAL (
  SELECT seq, user_id FROM messages WHERE room_id = d.room_id AND seq = coalesce(p.thread_seq, d.seq) LIMIT 1) t
LEFT JOIN LATERAL (SELECT replies FROM message_changes WHERE room_id = d.room_id AND seq = t.seq LIMIT 1) c ON true

-- name: room_ends
-- For each room: the number of messages that never count as unread, and the newest message in the main timeline.
SELECT r.room_id,
  coalesce((SELECT skipped FROM message_changes WHERE room_id = r.room_id AND skipped IS NOT NULL ORDER BY seq DESC LIMIT 1), 0),
  coalesce((SELECT shown_seq FROM message_changes WHERE room_id = r.room_id AND seq = r.last_seq), r.last_seq)
FROM rooms r WHERE r.room_id = ANY (:ending_rooms)

-- name: write_details
-- The details of newly stored messages.
INSERT INTO message_changes (room_id, seq, quote_seq, thread_seq, in_room, quiet, mentions, files, buttons, skipped,
  shown_seq)
SELECT room_id, seq, quote_seq, thread_seq, in_room, quiet, mentions::bigint[], files::jsonb, buttons::jsonb, skipped, shown_seq
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :quotes::bigint[], :threads::bigint[], :in_rooms::boolean[], :quiet::boolean[],
            :mentions::text[], :files::text[], :buttons::text[], :skipped::bigint[], :shown_seqs::bigint[])
  AS d (room_id, seq, quote_seq, thread_seq, in_room, quiet, mentions, files, buttons, skipped, shown_seq)

-- name: write_replies
-- A reply is a change of its thread's root message.
INSERT INTO message_changes (room_id, seq, rev, replies)
SELECT room_id, seq, rev, replies::bigint[]
FROM unnest(:thread_rooms::bigint[], :thread_seqs::bigint[], :revs::bigint[], :replies::text[]) AS d (room_id, seq, rev, replies)
ON CONFLICT (room_id, seq) DO UPDATE SET rev = excluded.rev, replies = excluded.replies

-- name: follow_threads
-- The author of a reply follows the thread regardless of any earlier choice, and has read the earlier replies. The
-- author of the root message follows it from the first reply on, unless that user has chosen otherwise.
INSERT INTO thread_followers (user_id, room_id, thread_seq, follows, read_seq)
SELECT user_id, room_id, thread_seq, true, read_seq
FROM unnest(:followers::bigint[], :followed_rooms::bigint[], :followed_threads::bigint[], :read_seqs::bigint[])
  AS d (user_id, room_id, thread_seq, read_seq)
ON CONFLICT (room_id, thread_seq, user_id) DO UPDATE SET follows = true, read_seq = greatest(thread_followers.read_seq, excluded.read_seq)
WHERE excluded.read_seq > excluded.thread_seq

-- name: newest_answers
-- The newest replies in a thread, excluding deleted ones. :except lists those that this transaction deletes.
SELECT c.seq, coalesce(m.user_id, c.sent_by), coalesce(m.accepted_at, c.sent_at)
FROM (
  SELECT seq, sent_by, sent_at FROM message_changes
  WHERE room_id = :room_id AND thread_seq = :thread_seq AND NOT deleted AND seq <> ALL (:except::bigint[])
  ORDER BY seq DESC LIMIT :limit) c
LEFT JOIN LATERAL (SELECT user_id, accepted_at FROM messages WHERE room_id = :room_id AND seq = c.seq LIMIT 1) m ON true
ORDER BY c.seq DESC

-- name: thread_after
-- The oldest replies between two seqs in a thread, which may be given by any of its replies. If there are none, returns
-- one row without a message, which holds the room's head. For a message in the external store, returns only its
-- position.
SELECT r.room_id, c.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {details}, r.last_rev, r.last_seq
FROM rooms r
LEFT JOIN LATERAL (
  SELECT thread_seq FROM message_changes WHERE room_id = r.room_id AND seq = :thread_seq AND thread_seq IS NOT NULL LIMIT 1) t ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes
  WHERE room_id = r.room_id AND thread_seq = coalesce(t.thread_seq, :thread_seq) AND seq > :after AND seq < :before
  ORDER BY seq LIMIT :limit) c ON true
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = r.room_id AND seq = c.seq LIMIT 1) m ON true
WHERE r.room_id = :room_id ORDER BY c.seq

-- name: thread_before
-- The newest replies, newest first.
SELECT r.room_id, c.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {details}, r.last_rev, r.last_seq
FROM rooms r
LEFT JOIN LATERAL (
  SELECT thread_seq FROM message_changes WHERE room_id = r.room_id AND seq = :thread_seq AND thread_seq IS NOT NULL LIMIT 1) t ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes
  WHERE room_id = r.room_id AND thread_seq = coalesce(t.thread_seq, :thread_seq) AND seq > greatest(:after, r.expired_seq) AND seq < :before
  ORDER BY seq DESC LIMIT :limit) c ON true
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = r.room_id AND seq = c.seq LIMIT 1) m ON true
WHERE r.room_id = :room_id ORDER BY c.seq DESC

-- name: shown_after
-- The oldest messages between two seqs, excluding replies that appear only in their thread.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {details}, r.last_rev, r.last_seq
FROM rooms r
LEFT JOIN LATERAL (
  SELECT * FROM messages a WHERE room_id = r.room_id AND seq > :after AND seq < :before
    AND (NOT r.has_details OR (SELECT shown_seq FROM message_changes WHERE room_id = r.room_id AND seq = a.seq LIMIT 1) IS NULL)
  ORDER BY seq LIMIT :limit) m ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes WHERE r.has_details AND room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true
WHERE r.room_id = :room_id ORDER BY m.seq

-- name: shown_before
-- The newest messages of the main timeline, newest first.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {details}, r.last_rev, r.last_seq
FROM rooms r
LEFT JOIN LATERAL (
  SELECT * FROM messages a WHERE room_id = r.room_id AND seq > greatest(:after, r.expired_seq) AND seq < :before
    AND (NOT r.has_details OR (SELECT shown_seq FROM message_changes WHERE room_id = r.room_id AND seq = a.seq LIMIT 1) IS NULL)
  ORDER BY seq DESC LIMIT :limit) m ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes WHERE r.has_details AND room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true
WHERE r.room_id = :room_id ORDER BY m.seq DESC

-- name: threads_of_user
-- The threads that a user follows, most recent reply first, with their unread counts. :before_at, :before_room and
-- :before_seq come from the last row of the previous page, or are the maximum values.
SELECT f.room_id, f.last_at, f.read_seq,
       (SELECT count(*) FROM message_changes
        WHERE room_id = f.room_id AND thread_seq = f.thread_seq AND seq > f.read_seq AND NOT deleted AND quiet IS NOT TRUE),
       f.thread_seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {details}
FROM (
  SELECT f.room_id, f.thread_seq, f.read_seq, c.replies[3] AS last_at
  FROM thread_followers f
  JOIN room_members p ON p.room_id = f.room_id AND p.user_id = f.user_id AND p.left_at IS NULL
  CROSS JOIN LATERAL (SELECT replies FROM message_changes WHERE room_id = f.room_id AND seq = f.thread_seq LIMIT 1) c
  WHERE f.user_id = :user_id AND f.follows AND (c.replies[3], f.room_id, f.thread_seq) < (:before_at, :before_room, :before_seq)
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

-- name: read_thread
-- Advances the read marker, never backward or past the newest message. Does not make the user a follower.
INSERT INTO thread_followers AS f (user_id, room_id, thread_seq, follows, read_seq)
SELECT :user_id::bigint, m.room_id, coalesce(c.thread_seq, m.seq), false, least(:read_seq::bigint, r.last_seq)
FROM messages m JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN message_changes c ON c.room_id = m.room_id AND c.seq = m.seq
WHERE m.room_id = :room_id AND m.seq = :seq
ON CONFLICT (room_id, thread_seq, user_id) DO UPDATE SET read_seq = greatest(f.read_seq, excluded.read_seq)
RETURNING thread_seq
