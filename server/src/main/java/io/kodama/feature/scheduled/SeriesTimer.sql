-- name: lock_due_series
-- Never waits for a lock, so that it cannot deadlock with the deletion of the room.
SELECT scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason, repeat_after, repeat_date, now()
FROM scheduled_messages s JOIN rooms r USING (room_id)
WHERE scheduled_id = :scheduled_id AND state = 'waiting' AND due_at <= now() AND user_id = :user_id
FOR NO KEY UPDATE OF s SKIP LOCKED FOR KEY SHARE OF r SKIP LOCKED

-- name: list_available_assignees
SELECT user_id FROM room_members JOIN users USING (user_id)
WHERE room_id = :room_id AND user_id = ANY (:user_ids::bigint[]) AND left_at IS NULL AND NOT deactivated AND NOT is_bot

-- name: insert_occurrence
INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, due_at, body, file_ids, series_id)
VALUES (:room_id, :user_id, :client_id::uuid, :send_at, :send_at, :body::jsonb, '{}', :scheduled_id)
ON CONFLICT DO NOTHING

-- name: cancel_occurrences
UPDATE scheduled_messages SET state = 'cancelled', body = NULL, reason = NULL, due_at = NULL
WHERE series_id = :scheduled_id AND body IS NOT NULL AND state IN ('waiting', 'failed') AND client_id IS DISTINCT FROM :kept_id::uuid

-- name: move_series
-- Fails the series if it has no next occurrence.
UPDATE scheduled_messages
SET send_at = coalesce(:next, send_at), due_at = :next, repeat_after = :after, repeat_date = :last_date::date, version = version + 1,
  state = CASE WHEN :next::timestamptz IS NULL THEN 'failed' ELSE state END, reason = CASE WHEN :next::timestamptz IS NULL THEN 'invalid' END
WHERE scheduled_id = :scheduled_id AND version = :version AND state = 'waiting'

-- name: list_pending_series
SELECT scheduled_id, room_id, user_id, client_id, send_at, state, version, jsonb_build_object('repeat', body -> 'repeat') AS body, reason,
  repeat_after, repeat_date, now()
FROM scheduled_messages WHERE body -> 'repeat' IS NOT NULL AND state = 'waiting' AND due_at > now()

-- name: hand_over_series
-- Pauses the series that the user can no longer send, and gives each to the highest-ranking member of its room.
WITH heirs AS (
  SELECT s.scheduled_id, gen_random_uuid() AS client_id, heir.user_id
  FROM scheduled_messages s JOIN rooms r USING (room_id) CROSS JOIN LATERAL (
    SELECT m.user_id FROM room_members m JOIN users u USING (user_id)
    WHERE m.room_id = s.room_id AND m.left_at IS NULL AND NOT (u.deactivated OR u.is_bot OR u.is_guest)
    ORDER BY m.role = 'owner' DESC, m.role = 'admin' DESC, m.joined_at, m.user_id LIMIT 1) heir
  WHERE s.user_id = :user_id AND s.body IS NOT NULL AND s.body -> 'repeat' IS NOT NULL AND r.room_type <> 'direct' AND NOT EXISTS (
    SELECT FROM room_members m JOIN users u USING (user_id)
    WHERE m.room_id = s.room_id AND m.user_id = s.user_id AND m.left_at IS NULL AND NOT u.deactivated)
)
UPDATE scheduled_messages s
SET user_id = h.user_id, client_id = h.client_id, state = 'failed', due_at = NULL, version = version + 1,
  reason = CASE WHEN reason = 'author_deleted' THEN reason ELSE 'author_left' END,
  body = jsonb_build_object('previous_author_id', s.user_id::text) || (body - 'buttons') || jsonb_build_object('client_id', h.client_id)
FROM heirs h WHERE s.scheduled_id = h.scheduled_id AND s.user_id = :user_id AND s.state IN ('waiting', 'failed')
RETURNING s.user_id

-- name: erase_previous_author
-- Keeps the rule, so that the new owner learns what has stopped.
UPDATE scheduled_messages
SET reason = 'author_deleted', version = version + 1, body = jsonb_strip_nulls(jsonb_build_object(
  'client_id', client_id, 'content', '', 'repeat', body -> 'repeat', 'thread_seq', body -> 'thread_seq'))
WHERE body -> 'repeat' IS NOT NULL AND body ->> 'previous_author_id' = :user_id::bigint::text
