-- name: lock_due_series
-- Never waits for a lock, so that it cannot deadlock with the deletion of the room.
SELECT scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason, repeat_after, repeat_date, now()
FROM scheduled_messages s JOIN rooms r USING (room_id)
WHERE scheduled_id = :scheduled_id AND state = 'waiting' AND due_at <= now() AND user_id = :user_id
FOR NO KEY UPDATE OF s SKIP LOCKED FOR KEY SHARE OF r SKIP LOCKED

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
