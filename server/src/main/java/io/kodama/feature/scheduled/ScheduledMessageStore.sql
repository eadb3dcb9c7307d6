-- name: lock_user_schedule
SELECT pg_advisory_xact_lock(hashtext('scheduled_messages'), hashint8(:user_id))

-- name: count_other_unsent
-- Failed messages do not count against an edit, because an earlier release or an import can have left more than the limit.
SELECT count(*) FROM scheduled_messages
WHERE user_id = :user_id AND body IS NOT NULL AND (state = 'waiting' OR state = 'failed' AND :is_new)
  AND (room_id, client_id) <> (:room_id, :client_id::uuid)

-- name: insert_scheduled
INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, due_at, body, file_ids, repeat_after)
SELECT room_id, :user_id, :client_id::uuid, :send_at, :send_at, jsonb_strip_nulls(:body::jsonb), :file_ids::bigint[],
  CASE WHEN :body::jsonb -> 'repeat' IS NOT NULL THEN now() END
FROM rooms WHERE room_id = :room_id FOR KEY SHARE
ON CONFLICT DO NOTHING
RETURNING scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason

-- name: find_scheduled
SELECT scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason FROM scheduled_messages
WHERE scheduled_id = :scheduled_id AND user_id = :user_id

-- name: find_scheduled_by_key
SELECT scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason FROM scheduled_messages
WHERE room_id = :room_id AND user_id = :user_id AND client_id = :client_id::uuid

-- name: list_scheduled
SELECT {budgeted} scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason FROM scheduled_messages
WHERE user_id = :user_id AND body IS NOT NULL AND state <> 'sending' AND (send_at, scheduled_id) > (:after_time, :after_id)
  AND :room_id::bigint IN (0, room_id) AND send_at BETWEEN coalesce(:oldest, send_at) AND coalesce(:latest, send_at)
ORDER BY send_at, scheduled_id LIMIT :limit

-- name: edit_scheduled
UPDATE scheduled_messages
SET body = (CASE WHEN :content::text IS NULL THEN body ELSE body - 'preset' END - 'previous_author_id')
    || jsonb_strip_nulls(jsonb_build_object('content', :content::text, 'repeat', :repeat::jsonb)),
  repeat_after = CASE WHEN :repeat::jsonb IS NULL THEN repeat_after ELSE now() END,
  repeat_date = CASE WHEN :repeat::jsonb IS NULL THEN repeat_date END,
  send_at = coalesce(:send_at, send_at),
  due_at = coalesce(:send_at, send_at), state = 'waiting', reason = NULL, version = version + 1
WHERE scheduled_id = :scheduled_id AND user_id = :user_id AND state IN ('waiting', 'failed')
RETURNING scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason

-- name: list_room_series
SELECT {budgeted} scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason FROM scheduled_messages
WHERE room_id = :room_id AND body -> 'repeat' IS NOT NULL AND scheduled_id < :before ORDER BY scheduled_id DESC LIMIT :limit

-- name: find_room_series
SELECT scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason FROM scheduled_messages
WHERE scheduled_id = :scheduled_id AND room_id = :room_id AND body -> 'repeat' IS NOT NULL

-- name: take_over_series
-- Keeps the stored rule, which the author may have changed since it was read.
UPDATE scheduled_messages SET user_id = :user_id, client_id = :client_id::uuid, body = :body::jsonb || jsonb_build_object('repeat', body -> 'repeat')
WHERE scheduled_id = :scheduled_id AND room_id = :room_id AND body -> 'repeat' IS NOT NULL

-- name: cancel_scheduled
UPDATE scheduled_messages SET state = 'cancelled', body = NULL, file_ids = '{}', reason = NULL, due_at = NULL
WHERE scheduled_id = :scheduled_id AND state IN ('waiting', 'failed', 'cancelled')

-- name: erase_user
DELETE FROM scheduled_messages WHERE user_id = :user_id

-- name: delete_finished
-- By then, a repeated request is rejected because its time has passed.
DELETE FROM scheduled_messages WHERE scheduled_id IN (
  SELECT scheduled_id FROM scheduled_messages WHERE state IN ('sent', 'cancelled') AND send_at < now() - interval '30 days' LIMIT 10000)
