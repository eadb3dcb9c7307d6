-- name: find_room_name
-- A direct room has no name.
SELECT coalesce(name, '') FROM rooms WHERE room_id = :room_id

-- name: find_user_name
SELECT display_name || ' (@' || username || ')' FROM users WHERE user_id = :user_id AND NOT former

-- name: insert_hold
INSERT INTO legal_holds (room_id, user_id, name, reason, created_at) VALUES (:room_id, :user_id, :name, :reason, :now)
RETURNING hold_id, room_id, user_id, name, reason, created_at

-- name: list_holds
SELECT hold_id, room_id, user_id, name, reason, created_at FROM legal_holds WHERE released_at IS NULL ORDER BY hold_id DESC

-- name: find_hold
SELECT hold_id, room_id, user_id, name, reason, created_at FROM legal_holds WHERE released_at IS NULL AND hold_id = :hold_id

-- name: release_hold
UPDATE legal_holds SET released_at = :now WHERE hold_id = :hold_id AND released_at IS NULL

-- name: lock_next_released_hold
-- A released hold that no other server is processing.
SELECT hold_id, room_id, user_id FROM legal_holds WHERE released_at IS NOT NULL ORDER BY hold_id LIMIT 1 FOR UPDATE SKIP LOCKED

-- name: delete_held_messages
-- Deletes a batch of messages that no other hold retains.
DELETE FROM held_messages WHERE number IN (
  SELECT number FROM (SELECT number, room_id, user_id || request_responders(snapshot -> 'details' -> 'extras') AS custodian_ids FROM held_messages) m
  WHERE (room_id = :room_id OR :user_id::bigint = ANY (custodian_ids)) AND NOT is_text_held(room_id, custodian_ids) LIMIT :limit)

-- name: delete_held_files
-- Deletes a batch of files that no other hold retains, and queues their content for deletion.
WITH gone AS (
  DELETE FROM held_files WHERE file_id IN (
    SELECT file_id FROM held_files
    WHERE (room_id = :room_id OR user_id = :user_id) AND NOT is_held(room_id, user_id) LIMIT :limit)
  RETURNING file_id)
INSERT INTO removed_files (file_id) SELECT file_id FROM gone ON CONFLICT DO NOTHING

-- name: delete_held_responses
-- Deletes a batch of responses that no hold retains.
DELETE FROM held_responses WHERE number IN (
  SELECT number FROM held_responses r WHERE NOT EXISTS (
    SELECT FROM legal_holds h WHERE h.released_at IS NULL AND (h.room_id = r.room_id OR h.user_id IN (r.author_id, r.user_id)))
  LIMIT :limit)

-- name: delete_hold
-- Also deletes the members and user names that no held data needs any longer.
WITH members_gone AS (DELETE FROM held_members WHERE NOT is_held(room_id, NULL)),
  names_gone AS (DELETE FROM held_people WHERE user_id NOT IN (SELECT DISTINCT held_users(ARRAY(SELECT user_id FROM held_people))))
DELETE FROM legal_holds WHERE hold_id = :hold_id
