-- name: find_last_messages
-- For each room's last seq, the newest message of the main timeline. A reply that is only in its thread refers to that message.
-- Also reads the gaps of UnreadCounts. An index scan for a null position reads nothing.
SELECT d.room_id, coalesce(tail.shown_seq, d.seq) AS message_seq, m.*, {client_details}, authors.*, skipped.*, {is_large}
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :authors_after::bigint[], :skipped_after::bigint[], :last_seqs::bigint[], :own_until::timestamptz[])
  AS d (room_id, seq, authors_after, skipped_after, last_seq, own_until)
CROSS JOIN LATERAL (
  SELECT array_agg(seq) AS author_seqs, array_agg(user_id) AS author_ids FROM (
    SELECT seq, user_id, accepted_at FROM messages
    WHERE d.authors_after < d.last_seq AND room_id = d.room_id AND seq > d.authors_after AND seq <= d.last_seq ORDER BY seq) sent
  WHERE accepted_at >= coalesce(d.own_until, '-infinity')) authors
CROSS JOIN LATERAL (
  SELECT array_agg(seq) AS skipped_seqs, max(rev) AS skipped_rev FROM (
    SELECT seq, rev, deleted, skipped FROM message_changes
    WHERE room_id = d.room_id AND seq > d.skipped_after AND seq <= d.last_seq ORDER BY seq OFFSET 0) changed
  WHERE deleted OR skipped IS NOT NULL) skipped
LEFT JOIN LATERAL (SELECT seq, shown_seq FROM message_changes WHERE room_id = d.room_id AND seq = d.seq OFFSET 0) tail ON true
LEFT JOIN LATERAL (
  SELECT message_id, user_id, client_id, message_type, content, accepted_at FROM messages
  WHERE room_id = d.room_id AND seq = coalesce(tail.shown_seq, d.seq) OFFSET 0) m ON true
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = d.room_id AND seq = coalesce(tail.shown_seq, tail.seq) OFFSET 0) c ON true

-- name: has_version
SELECT FROM rooms WHERE room_id = :room_id AND last_rev = :last_rev AND expired_seq = :expired_seq
