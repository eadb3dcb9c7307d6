-- name: list_newest_replies
-- The newest replies in a thread, excluding deleted ones. :except lists those that this transaction deletes.
SELECT c.seq, coalesce(m.user_id, c.sent_by), coalesce(m.accepted_at, c.sent_at)
FROM (
  SELECT seq, sent_by, sent_at FROM message_changes
  WHERE room_id = :room_id AND thread_seq = :thread_seq AND NOT deleted AND seq <> ALL (:except::bigint[])
  ORDER BY seq DESC LIMIT :limit) c
LEFT JOIN LATERAL (SELECT user_id, accepted_at FROM messages WHERE room_id = :room_id AND seq = c.seq LIMIT 1) m ON true
ORDER BY c.seq DESC
