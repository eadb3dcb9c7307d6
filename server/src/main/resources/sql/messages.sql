-- Appending and reading messages, and deleting those of deleted rooms.

-- name: lock_rooms
-- Locks the rooms of a batch, lowest id first so that two batches cannot deadlock.
SELECT room_id FROM rooms WHERE room_id = ANY (:locked_rooms) ORDER BY room_id FOR NO KEY UPDATE

-- name: wait_hardly
-- Makes the following statements fail if a room stays locked for longer.
SET LOCAL lock_timeout = '50ms'

-- name: append_messages
-- Stores the drafts of a batch as messages, except duplicates and drafts whose sender was not a member. The rooms must
-- be locked, so that no other transaction can take their next seq before the commit. LIMIT keeps each subquery a single
-- index lookup, regardless of the planner's estimate of the table size. Returns, for each draft that is now a message,
-- its index in the batch, its seq and whether it is a duplicate.
WITH draft AS (
  SELECT d.*, r.last_seq, known.seq AS known_seq
  FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :client_ids::uuid[], :accepted::timestamptz[], :message_ids::bigint[],
              :types::text[], :contents::text[]) WITH ORDINALITY
    AS d (room_id, user_id, client_id, accepted_at, message_id, message_type, content, place)
  CROSS JOIN LATERAL (SELECT last_seq FROM rooms WHERE room_id = d.room_id LIMIT 1) r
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
SELECT place, seq, false FROM fresh
UNION ALL
SELECT place, known_seq, true FROM draft WHERE known_seq IS NOT NULL

-- name: commit
-- Commits in the same round trip as the last write.
COMMIT

-- name: messages_at
-- The current state of the messages at some positions. LIMIT: see append_messages.
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {details}
FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT * FROM messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) c ON true

-- name: messages_after
-- If there are no messages, returns one row without a message, which holds the room's head. Details are looked up only
-- in rooms that have any.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {details}, r.last_rev, r.last_seq
FROM rooms r
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = r.room_id AND seq > :seq ORDER BY seq LIMIT :limit) m ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes WHERE r.has_details AND room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true
WHERE r.room_id = :room_id ORDER BY m.seq

-- name: messages_before
-- The newest messages below a seq, newest first. Expired messages are skipped.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {details}, r.last_rev, r.last_seq
FROM rooms r
LEFT JOIN LATERAL (
  SELECT * FROM messages WHERE room_id = r.room_id AND seq < :seq AND seq > r.expired_seq ORDER BY seq DESC LIMIT :limit) m ON true
LEFT JOIN LATERAL (
  SELECT * FROM message_changes WHERE r.has_details AND room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true
WHERE r.room_id = :room_id ORDER BY m.seq DESC

-- name: stored_messages
-- Returns the given keys whose messages are stored. LIMIT: see append_messages.
SELECT d.room_id, d.user_id, d.client_id
FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :client_ids::uuid[]) AS d (room_id, user_id, client_id)
CROSS JOIN LATERAL (
  SELECT 1 FROM messages WHERE room_id = d.room_id AND user_id = d.user_id AND client_id = d.client_id LIMIT 1) m

-- name: room_heads
SELECT room_id, last_seq, last_rev FROM rooms WHERE room_id = ANY (:room_ids)

-- name: next_deleted_room
-- A deleted room that no other server is processing. If an external store is in use, returns nothing: the servers that
-- are configured for that store delete all of the room's messages.
SELECT room_id FROM deleted_rooms WHERE NOT EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended')
ORDER BY deleted_at LIMIT 1 FOR UPDATE SKIP LOCKED

-- name: delete_some_messages
-- The oldest messages of a deleted room.
DELETE FROM messages WHERE room_id = :room_id AND seq IN (SELECT seq FROM messages WHERE room_id = :room_id
  ORDER BY seq LIMIT :limit)

-- name: forget_deleted_room
DELETE FROM deleted_rooms WHERE room_id = :room_id
