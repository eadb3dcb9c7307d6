-- name: delete_old_rejected_sign_ins
DELETE FROM audit_log WHERE action = 'sign_in_refused' AND at < :time

-- name: delete_expired_tokens
DELETE FROM issued_tokens WHERE expires_at < :time

-- name: lock_next_deleted_room
-- A deleted room that no other server is processing. If an external store is in use, returns nothing: the servers that
-- are configured for that store delete all of the room's messages.
SELECT room_id FROM deleted_rooms WHERE NOT EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended')
ORDER BY deleted_at LIMIT 1 FOR UPDATE SKIP LOCKED

-- name: delete_message_batch
-- The oldest messages of a deleted room.
DELETE FROM messages WHERE room_id = :room_id AND seq IN (SELECT seq FROM messages WHERE room_id = :room_id
  ORDER BY seq LIMIT :limit)

-- name: finish_room_deletion
DELETE FROM deleted_rooms WHERE room_id = :room_id

-- name: delete_old_codes
DELETE FROM codes WHERE expires_at < :time

-- name: delete_finished_forwards
-- The age limit covers those that a worker has rejected.
DELETE FROM queued_forwards q WHERE queued_at < now() - interval '2 days'
  OR (SELECT true FROM messages m WHERE m.room_id = q.room_id AND m.user_id = q.user_id AND m.client_id = q.client_id)

-- name: delete_orphaned_job_attempts
-- An item can be deleted between an unfinished attempt and the next one.
DELETE FROM job_attempts WHERE started_at < now() - interval '30 days'

-- name: clear_expired_statuses
UPDATE profiles SET status_emoji = NULL, status_text = NULL, status_until = NULL WHERE status_until <= now() RETURNING user_id

-- name: delete_expired_sessions
-- Deletes sessions whose tokens all expired before a time, together with those tokens.
DELETE FROM refresh_families WHERE family_id IN (
  SELECT t.family_id FROM refresh_tokens t
  WHERE t.expires_at < :time
    AND NOT EXISTS (SELECT FROM refresh_tokens s WHERE s.family_id = t.family_id AND s.expires_at > t.expires_at)
  LIMIT :limit)

-- name: delete_spent_tickets
DELETE FROM spent_tickets WHERE expires_at < :now

-- name: list_deleted_rooms
SELECT room_id FROM deleted_rooms WHERE room_id = coalesce(:room_id::bigint, room_id)

-- name: await_deleted_room
-- Waits for the batch that another server is deleting. Returns nothing once the room is purged.
SELECT FROM deleted_rooms WHERE room_id = :room_id FOR UPDATE
