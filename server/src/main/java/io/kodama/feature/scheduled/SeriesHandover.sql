-- name: hand_over_series
-- Pauses the series that the user can no longer send, and gives each to the highest-ranking member of its room.
-- A paused series is due until that member has been notified.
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
SET user_id = h.user_id, client_id = h.client_id, state = 'failed', due_at = now(), version = version + 1,
  reason = CASE WHEN reason = 'author_deleted' THEN reason ELSE 'author_left' END,
  body = jsonb_build_object('previous_author_id', s.user_id::text) || (body - 'buttons') || jsonb_build_object('client_id', h.client_id)
FROM heirs h WHERE s.scheduled_id = h.scheduled_id AND s.user_id = :user_id AND s.state IN ('waiting', 'failed')

-- name: erase_previous_author
-- Keeps the rule, so that the new owner learns what has stopped.
UPDATE scheduled_messages
SET reason = 'author_deleted', version = version + 1, body = jsonb_strip_nulls(jsonb_build_object(
  'client_id', client_id, 'content', '', 'repeat', body -> 'repeat', 'thread_seq', body -> 'thread_seq'))
WHERE body -> 'repeat' IS NOT NULL AND body ->> 'previous_author_id' = :user_id::bigint::text

-- name: mark_series_announced
UPDATE scheduled_messages SET due_at = NULL WHERE scheduled_id IN (
  SELECT scheduled_id FROM scheduled_messages
  WHERE room_id = :room_id AND user_id = :user_id AND state = 'failed' AND due_at IS NOT NULL FOR NO KEY UPDATE SKIP LOCKED)
