-- name: append_messages
-- Stores the drafts of a batch as messages, except duplicates and drafts whose sender was not a member. The rooms must
-- be locked, so that no other transaction can take their next seq before the commit. LIMIT keeps each subquery a single
-- index lookup, regardless of the planner's estimate of the table size. Returns, for each draft that is now a message,
-- its index in the batch, its seq and whether it is a duplicate.
WITH draft AS (
  SELECT d.*, r.last_seq, r.slow_mode_s, known.seq AS known_seq
  FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :client_ids::uuid[], :accepted::timestamptz[], :message_ids::bigint[],
              :types::text[], :contents::text[]) WITH ORDINALITY
    AS d (room_id, user_id, client_id, accepted_at, message_id, message_type, content, place)
  CROSS JOIN LATERAL (SELECT last_seq, slow_mode_s FROM rooms WHERE room_id = d.room_id LIMIT 1) r
  LEFT JOIN LATERAL (
    SELECT seq FROM messages WHERE room_id = d.room_id AND user_id = d.user_id AND client_id = d.client_id LIMIT 1) known ON true
), fresh AS (
  SELECT d.*, d.last_seq + row_number() OVER (PARTITION BY d.room_id ORDER BY d.place) AS seq
  FROM draft d
  CROSS JOIN LATERAL (SELECT left_at FROM room_members WHERE room_id = d.room_id AND user_id = d.user_id LIMIT 1) m
  WHERE d.known_seq IS NULL AND (m.left_at IS NULL OR m.left_at >= d.accepted_at)
), stored AS (
  INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
  SELECT room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at FROM fresh
), advanced AS (
  UPDATE rooms SET last_seq = newest.seq, last_message_at = newest.accepted_at
  FROM (SELECT DISTINCT ON (room_id) room_id, seq, accepted_at FROM fresh ORDER BY room_id, seq DESC) newest
  WHERE rooms.room_id = newest.room_id
)
SELECT place, seq, false, CASE WHEN slow_mode_s > 0 THEN record_slow_mode_post(room_id, user_id, client_id, accepted_at) END FROM fresh
UNION ALL
SELECT place, known_seq, true, NULL FROM draft WHERE known_seq IS NOT NULL
