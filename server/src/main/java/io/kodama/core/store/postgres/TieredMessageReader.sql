-- name: read_local_ranges
-- The local messages of room ranges. A range is a number of positions after one seq, up to and including another: the
-- first ones, or the last ones, excluding expired messages. A range without local messages yields one row without a
-- message, which holds the range's bounds and the room's head.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type,
       CASE :fields::text WHEN 'metadata' THEN '' ELSE m.content END, m.accepted_at,
       {selected_details}, r.last_rev, r.last_seq, d.number, p.after_seq, p.up_to
FROM unnest(:room_ids::bigint[], :after_seqs::bigint[], :up_to::bigint[], :sizes::bigint[], :are_last::boolean[]) WITH ORDINALITY
  AS d (room_id, after_seq, up_to, size, is_last, number)
CROSS JOIN LATERAL (SELECT * FROM rooms WHERE room_id = d.room_id LIMIT 1) r
CROSS JOIN LATERAL (
  SELECT CASE WHEN d.is_last THEN greatest(d.after_seq, r.expired_seq, least(d.up_to, r.last_seq) - d.size) ELSE d.after_seq END
           AS after_seq,
         CASE WHEN d.is_last THEN least(d.up_to, r.last_seq) ELSE least(d.up_to, r.last_seq, d.after_seq + d.size) END AS up_to) p
LEFT JOIN LATERAL (
  SELECT * FROM messages WHERE room_id = d.room_id AND seq > p.after_seq AND seq <= p.up_to ORDER BY seq LIMIT d.size) m ON true
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = d.room_id AND seq = m.seq LIMIT 1) c ON true
ORDER BY d.number, m.seq
