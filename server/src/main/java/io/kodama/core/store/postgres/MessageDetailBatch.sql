-- name: find_reply_targets
-- For each referenced message: whether it is deleted, and the thread that a reply to it belongs to (its thread if it is
-- a reply, otherwise its own), with that thread's author, reply summary and followers. The followers are current members
-- of the room, and include the thread's author unless that user has chosen otherwise (see follow_threads). Those of a large thread
-- can include former members, whom the gateways skip.
SELECT d.room_id, d.seq, a.message_type = 'deleted', t.seq, t.user_id, c.replies, coalesce(
  (SELECT follower_ids || author.ids FROM large_threads WHERE room_id = d.room_id AND thread_seq = t.seq),
  ARRAY(
    SELECT f.user_id
    FROM (SELECT user_id FROM thread_followers WHERE room_id = d.room_id AND thread_seq = t.seq AND follows UNION ALL SELECT unnest(author.ids)) f
    CROSS JOIN LATERAL (SELECT FROM room_members WHERE room_id = d.room_id AND user_id = f.user_id AND left_at IS NULL LIMIT 1) m))
FROM unnest(:answered_rooms::bigint[], :answered_seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT message_type FROM messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) a
LEFT JOIN LATERAL (SELECT thread_seq FROM message_changes WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) p ON true
CROSS JOIN LATERAL (
  SELECT seq, user_id FROM messages WHERE room_id = d.room_id AND seq = coalesce(p.thread_seq, d.seq) LIMIT 1) t
LEFT JOIN LATERAL (SELECT replies FROM message_changes WHERE room_id = d.room_id AND seq = t.seq LIMIT 1) c ON true
CROSS JOIN LATERAL (
  SELECT ARRAY(SELECT t.user_id WHERE NOT EXISTS (
    SELECT FROM thread_followers WHERE room_id = d.room_id AND thread_seq = t.seq AND user_id = t.user_id)) AS ids) author

-- name: find_room_tails
-- For each room: the number of messages that never count as unread, and the newest message in the main timeline.
-- For a managed room of at most :max_implicit_followers members, also the members.
SELECT r.room_id,
  coalesce((SELECT skipped FROM message_changes WHERE room_id = r.room_id AND skipped IS NOT NULL ORDER BY seq DESC LIMIT 1), 0),
  coalesce((SELECT shown_seq FROM message_changes WHERE room_id = r.room_id AND seq = r.last_seq), r.last_seq),
  CASE WHEN r.managed AND r.members_count <= :max_implicit_followers
    THEN ARRAY(SELECT user_id FROM room_members WHERE room_id = r.room_id AND left_at IS NULL) ELSE '{}' END
FROM rooms r WHERE r.room_id = ANY (:ending_rooms)

-- name: upsert_thread_summaries
-- A reply is a change of its thread's root message.
INSERT INTO message_changes (room_id, seq, rev, replies)
SELECT room_id, seq, rev, replies::bigint[]
FROM unnest(:thread_rooms::bigint[], :thread_seqs::bigint[], :revs::bigint[], :replies::text[]) AS d (room_id, seq, rev, replies)
ON CONFLICT (room_id, seq) DO UPDATE SET rev = excluded.rev, replies = excluded.replies

-- name: follow_threads
-- The author of a reply follows the thread regardless of any earlier choice, and has read the earlier replies. The
-- author of the root message follows it from the first reply on, unless that user has chosen otherwise. So does an implicit follower.
-- Runs before the replies are added, so nothing is unread yet. It sets last_reply_ms, which spares the row a second update.
INSERT INTO thread_followers (user_id, room_id, thread_seq, follows, read_seq, last_reply_ms)
SELECT user_id, room_id, thread_seq, true, read_seq, last_reply_ms
FROM unnest(:followers::bigint[], :followed_rooms::bigint[], :followed_threads::bigint[], :read_seqs::bigint[], :reply_times::bigint[],
            :implicit::boolean[]) AS d (user_id, room_id, thread_seq, read_seq, last_reply_ms, is_implicit)
WHERE NOT is_implicit OR (
  SELECT true FROM thread_followers f WHERE (f.room_id, f.thread_seq, f.user_id) = (d.room_id, d.thread_seq, d.user_id)) IS NULL
ON CONFLICT (room_id, thread_seq, user_id) DO UPDATE
SET follows = true, read_seq = greatest(thread_followers.read_seq, excluded.read_seq), last_reply_ms = excluded.last_reply_ms, unread_replies = 0
WHERE excluded.read_seq > excluded.thread_seq
