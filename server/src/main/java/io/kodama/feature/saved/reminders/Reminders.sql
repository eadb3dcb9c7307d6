-- name: list_due_reminders
SELECT user_id, room_id, seq, remind_at FROM saved_messages WHERE remind_at <= now() ORDER BY remind_at LIMIT :limit

-- name: take_due_reminders
-- Removes due reminders and moves their messages to the top of the list.
WITH due AS (
  SELECT room_id, seq, user_id FROM saved_messages
  JOIN unnest(:room_ids::bigint[], :seqs::bigint[], :user_ids::bigint[]) AS listed (room_id, seq, user_id) USING (room_id, seq, user_id)
  WHERE remind_at <= now() ORDER BY remind_at FOR UPDATE OF saved_messages SKIP LOCKED
)
UPDATE saved_messages s SET reminded_at = remind_at, remind_at = NULL, number = DEFAULT
FROM due WHERE (s.room_id, s.seq, s.user_id) = (due.room_id, due.seq, due.user_id)
RETURNING s.user_id, s.room_id, s.seq, s.reminded_at

-- name: get_backlog
SELECT count(*), min(remind_at), :now::timestamptz + ((SELECT min(remind_at) FROM saved_messages) - now()) FROM saved_messages WHERE remind_at <= now()
