-- name: find_mentioned_members
-- The members whom a message mentions, by the rules of list_user_mentions and the function member_mentions. The user 0 is @all.
-- OFFSET keeps the members of @all from being read for any other mention.
SELECT m.user_id, bool_or(
    coalesce(n.position, n.seq) > coalesce(m.mention_floor, m.read_seq) AND n.author_id IS DISTINCT FROM m.user_id
    AND (n.seq = ANY (m.seen_mentions)) IS NOT TRUE) AS is_unread
FROM mentions n
CROSS JOIN LATERAL (
  SELECT user_id, mention_floor, read_seq, seen_mentions FROM room_members
  WHERE n.user_id > 0 AND room_id = n.room_id AND user_id = n.user_id AND left_at IS NULL
  UNION ALL
  SELECT user_id, mention_floor, read_seq, seen_mentions FROM room_members
  WHERE n.user_id = 0 AND room_id = n.room_id AND left_at IS NULL AND user_id <> n.author_id AND joined_at <= n.sent_at
  OFFSET 0) m
WHERE n.room_id = :room_id AND n.seq = :seq AND n.is_on
  AND NOT EXISTS (SELECT FROM user_blocks b WHERE b.user_id = m.user_id AND b.blocked_id = n.author_id)
GROUP BY m.user_id
