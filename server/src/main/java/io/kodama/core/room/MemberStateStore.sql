-- name: find_member_states
-- One row for each unread mention, newest first, or one row without a mention.
SELECT p.room_id, p.notify, p.muted_until, t.unread, n.seq, n.author_id, c.thread_seq
FROM room_members p
CROSS JOIN LATERAL (
  SELECT count(*) AS unread FROM thread_followers f
  CROSS JOIN LATERAL (
    SELECT FROM message_changes
    WHERE room_id = f.room_id AND thread_seq = f.thread_seq AND seq > f.read_seq AND NOT deleted AND quiet IS NOT TRUE LIMIT 1) reply
  WHERE f.user_id = p.user_id AND f.room_id = p.room_id AND f.follows) t
LEFT JOIN LATERAL (
  SELECT DISTINCT seq, author_id
  FROM member_mentions(p.room_id, p.user_id, p.joined_at, coalesce(p.mention_floor, p.read_seq), p.seen_mentions, :limit)
  ORDER BY seq DESC LIMIT :limit) n ON true
LEFT JOIN LATERAL (SELECT thread_seq FROM message_changes WHERE room_id = p.room_id AND seq = n.seq LIMIT 1) c ON true
WHERE p.user_id = :user_id AND p.room_id = ANY (:room_ids) AND p.left_at IS NULL
ORDER BY n.seq DESC

-- name: lock_member
SELECT FROM room_members WHERE room_id = :room_id AND user_id = :user_id FOR NO KEY UPDATE

-- name: update_mentions
-- Marks :read_seqs as read, or everything if :disable_index_scans, and marks the mentions in the main timeline from :unread_from
-- on as unread. Raises the floor to just below the oldest unread mention, which keeps seen_mentions short. The member's
-- row must be locked.
WITH member AS (
  SELECT p.joined_at, coalesce(p.mention_floor, p.read_seq) AS floor, p.seen_mentions, r.last_seq
  FROM room_members p JOIN rooms r ON r.room_id = p.room_id WHERE p.room_id = :room_id AND p.user_id = :user_id
), candidates AS (
  SELECT n.seq, max(n.position) AS position,
    max(n.position) > p.floor AND NOT :read_all AND n.seq NOT IN (SELECT unnest(seen_mentions || :read_seqs::bigint[]) FROM member)
    OR n.seq >= :unread_from
      AND (SELECT shown_seq FROM message_changes WHERE room_id = :room_id AND seq = n.seq LIMIT 1) IS NULL AS is_unread
  FROM member p, member_mentions(:room_id, :user_id, p.joined_at, least(p.floor, :unread_from::bigint - 1), NULL, NULL) n
  GROUP BY n.seq, p.floor
), raised AS (
  SELECT coalesce((SELECT min(position) - 1 FROM candidates WHERE is_unread), last_seq) AS floor FROM member
)
UPDATE room_members
SET mention_floor = raised.floor, seen_mentions = (SELECT array_agg(seq) FROM candidates WHERE NOT is_unread AND position > raised.floor)
FROM raised WHERE room_id = :room_id AND user_id = :user_id
