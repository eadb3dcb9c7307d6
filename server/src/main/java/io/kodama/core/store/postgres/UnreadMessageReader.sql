-- name: list_newest_messages
-- The newest messages of several ranges, excluding deleted and silent ones, each with the ordinal of its range.
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {client_details}, d.number
FROM unnest(:room_ids::bigint[], :after::bigint[], :up_to::bigint[]) WITH ORDINALITY AS d (room_id, after_seq, to_seq,
  number)
CROSS JOIN LATERAL (
  SELECT * FROM messages w
  WHERE room_id = d.room_id AND seq > d.after_seq AND seq <= d.to_seq AND message_type <> 'deleted'
    AND NOT EXISTS (SELECT FROM message_changes q WHERE q.room_id = w.room_id AND q.seq = w.seq AND q.quiet)
  ORDER BY seq DESC LIMIT :limit_each) m
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true
ORDER BY d.number, m.seq DESC

-- name: count_unread
-- One count for each request, in order.
SELECT (
  SELECT count(*) FROM (
    SELECT user_id, message_type, accepted_at FROM messages w
    WHERE room_id = d.room_id AND seq > d.read_seq AND message_type <> 'deleted'
      AND NOT EXISTS (SELECT FROM message_changes c WHERE c.room_id = w.room_id AND c.seq = w.seq AND c.skipped IS NOT NULL)
    ORDER BY seq DESC LIMIT 100) newest
  WHERE newest.accepted_at >= d.not_before AND newest.user_id <> d.reader
    AND (newest.user_id <> ALL (d.blocked) OR newest.message_type = ANY (:notice_types::text[])))
FROM unnest(:room_ids::bigint[], :read_seqs::bigint[], :not_before::timestamptz[], :readers::bigint[], :blocked::text[]) WITH ORDINALITY
  AS r (room_id, read_seq, not_before, reader, blocked, number)
CROSS JOIN LATERAL (SELECT r.room_id, r.read_seq, r.not_before, r.reader, r.blocked::bigint[] OFFSET 0) d
ORDER BY r.number
