-- A message in an external store gets the time of its ID, whose upper bits are the milliseconds since 2026.
CALL backfill('user_mention_times', 'mentions', 'user_id > 0 AND sent_at IS NULL', $$
  UPDATE mentions n SET sent_at = coalesce(
    (SELECT accepted_at FROM messages WHERE room_id = n.room_id AND seq = n.seq),
    timestamptz '2026-01-01 00:00Z' + (n.message_id >> 22) * interval '1 millisecond')
  WHERE ctid = ANY ($1)
$$);

CREATE INDEX CONCURRENTLY IF NOT EXISTS mentions_of_user_by_time ON mentions (user_id, sent_at, message_id) WHERE is_on AND user_id > 0;
DROP INDEX CONCURRENTLY IF EXISTS mentions_of_user;
CREATE INDEX CONCURRENTLY IF NOT EXISTS mentions_of_all_by_time ON mentions (room_id, sent_at, message_id) WHERE is_on AND user_id = 0;
DROP INDEX CONCURRENTLY IF EXISTS mentions_of_all_members;
ANALYZE mentions;
