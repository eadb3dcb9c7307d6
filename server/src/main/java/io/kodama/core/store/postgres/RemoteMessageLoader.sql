-- name: find_missing_messages
-- The given messages, and the root messages of their threads, that are not in the database.
WITH d AS (SELECT * FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq))
SELECT w.room_id, w.seq FROM (
  SELECT room_id, seq FROM d
  UNION
  SELECT d.room_id, c.thread_seq FROM d
  CROSS JOIN LATERAL (SELECT thread_seq FROM message_changes WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) c) w
CROSS JOIN LATERAL (SELECT last_seq FROM rooms WHERE room_id = w.room_id LIMIT 1) r
LEFT JOIN LATERAL (SELECT seq FROM messages WHERE room_id = w.room_id AND seq = w.seq LIMIT 1) m ON true
WHERE w.seq BETWEEN 1 AND r.last_seq AND m.seq IS NULL

-- name: insert_details
-- Keeps a row that delete_details retained.
INSERT INTO message_changes (room_id, seq, rev, edited_at, deleted, reactions, quote_seq, mentions, buttons, extras)
SELECT room_id, seq, nullif(rev, 0), edited_at, deleted, reactions, quote_seq, mentions::bigint[], buttons::jsonb, extras::jsonb
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :revs::bigint[], :edited::timestamptz[], :deleted::boolean[], :summaries::jsonb[],
            :quotes::bigint[], :mentions::text[], :buttons::text[], :extras::text[])
  AS d (room_id, seq, rev, edited_at, deleted, reactions, quote_seq, mentions, buttons, extras)
ON CONFLICT (room_id, seq) DO NOTHING
