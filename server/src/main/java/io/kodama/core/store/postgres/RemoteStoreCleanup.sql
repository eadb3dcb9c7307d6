-- name: find_last_seqs
-- The last seq of each room and a write number for it. The rooms must be locked.
SELECT room_id, last_seq, next_remote_write() FROM rooms WHERE room_id = ANY (:room_ids)

-- name: list_abandoned_moves
-- Rooms in which a move was announced some time ago but did not complete.
SELECT DISTINCT room_id FROM remote_erasures WHERE number IS NULL AND since < now() - interval '5 seconds' LIMIT :limit

-- name: schedule_abandoned_erasures
-- Turns the announcements of messages that are still in the database into erasures. The rooms must be locked.
WITH void AS (
  DELETE FROM remote_erasures e WHERE e.room_id = ANY (:room_ids) AND e.number IS NULL
    AND NOT EXISTS (SELECT FROM messages m WHERE m.room_id = e.room_id AND m.seq = e.seq))
UPDATE remote_erasures e SET number = (SELECT next_remote_write()) WHERE e.room_id = ANY (:room_ids) AND e.number IS NULL
  AND EXISTS (SELECT FROM messages m WHERE m.room_id = e.room_id AND m.seq = e.seq)

-- name: claim_erasures
DELETE FROM remote_erasures WHERE (room_id, seq) IN (
  SELECT room_id, seq FROM remote_erasures WHERE number IS NOT NULL LIMIT :limit FOR UPDATE SKIP LOCKED)
RETURNING room_id, seq, number

-- name: lock_next_deleted_room
-- A deleted room that no other server is processing.
SELECT room_id, coalesce(last_seq, 0), coalesce(last_rev, 0), held_seq, EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL)
FROM deleted_rooms ORDER BY deleted_at LIMIT 1 FOR UPDATE SKIP LOCKED

-- name: preserve_held_messages
-- Preserves the held messages of a deleted room, as the trigger does for local messages.
WITH looked_at AS (UPDATE deleted_rooms SET held_seq = :held_seq WHERE room_id = :room_id)
INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
SELECT room_id, seq, message_id, user_id, message_type, held.text, accepted_at
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :message_ids::bigint[], :user_ids::bigint[], :client_ids::uuid[],
            :types::text[], :contents::text[], :accepted::timestamptz[])
  AS d (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
CROSS JOIN LATERAL (
  SELECT d.content
  UNION ALL
  SELECT extras_text(c.extras, d.content) FROM message_changes c WHERE c.room_id = d.room_id AND c.seq = d.seq) AS held (text)
WHERE message_type <> 'deleted' AND held.text IS NOT NULL AND is_held(room_id, user_id)
  AND NOT EXISTS (SELECT FROM messages m WHERE m.room_id = d.room_id AND m.seq = d.seq)

-- name: delete_imported_messages
-- The remaining data about a deleted room's messages. For local messages, triggers delete it.
DELETE FROM imported_messages WHERE room_id = :room_id AND client_id IN (
  SELECT client_id FROM imported_messages WHERE room_id = :room_id LIMIT :limit)

-- name: delete_thread_followers
DELETE FROM thread_followers WHERE room_id = :room_id

-- name: delete_details
DELETE FROM message_changes WHERE room_id = :room_id AND seq IN (SELECT seq FROM message_changes WHERE room_id = :room_id LIMIT :limit)

-- name: delete_mentions
DELETE FROM mentions WHERE room_id = :room_id AND seq IN (SELECT seq FROM mentions WHERE room_id = :room_id LIMIT :limit)
