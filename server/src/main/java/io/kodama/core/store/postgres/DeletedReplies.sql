-- name: list_newest_replies
-- The newest replies in a thread, excluding deleted ones. :except lists those that this transaction deletes. A full join is never
-- planned as a nested loop, so the messages are read once.
WITH c AS (
  SELECT seq, sent_by, sent_at FROM message_changes
  WHERE room_id = :room_id AND thread_seq = :thread_seq AND NOT deleted AND seq <> ALL (:except::bigint[])
  ORDER BY seq DESC LIMIT :limit)
SELECT c.seq, coalesce(m.user_id, c.sent_by), coalesce(m.accepted_at, c.sent_at)
FROM c FULL JOIN {messages_of_changes} m ON m.seq = c.seq
ORDER BY c.seq DESC
