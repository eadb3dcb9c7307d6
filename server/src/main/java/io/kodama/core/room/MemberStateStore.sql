-- name: lock_member
SELECT FROM room_members WHERE room_id = :room_id AND user_id = :user_id FOR NO KEY UPDATE

-- name: update_mentions
-- Marks :read_seqs as read, or everything if :read_all, and marks the mentions in the main timeline from :unread_from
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
