-- name: write_entries
-- Writes the changed rows of a message, and deletes those that it no longer has. An existing row keeps its user and an unsent notice.
-- Each open part is checked, because its assignee may have left or been deactivated since the caller validated it.
WITH deleted AS (DELETE FROM request_entries WHERE room_id = :room_id AND seq = :seq AND assignee_id <> ALL (:kept_ids::bigint[]))
INSERT INTO request_entries AS e (room_id, seq, assignee_id, user_id, state, since, due_at, is_all_day, notice, actor_id, check_at)
SELECT :room_id, :seq, assignee_id, user_id, state, CASE WHEN state = 'owed' THEN now() ELSE :at::timestamptz END, due_at, is_all_day,
  notice, :actor_id, CASE WHEN NOT :is_imported AND (state IN ('owed', 'returned') OR notice IS NOT NULL) THEN clock_timestamp() END
FROM unnest(:assignee_ids::bigint[], :user_ids::bigint[], :states::text[], :due_times::timestamptz[], :all_day::boolean[], :notices::text[])
  AS d (assignee_id, user_id, state, due_at, is_all_day, notice)
ON CONFLICT (room_id, seq, assignee_id) DO UPDATE SET state = excluded.state, since = excluded.since, due_at = excluded.due_at,
  is_all_day = excluded.is_all_day, notice = coalesce(excluded.notice, e.notice), actor_id = excluded.actor_id,
  check_at = coalesce(excluded.check_at, e.check_at)

-- name: check_imported_room
-- An import stores a room's members after its messages. An earlier check would return every open part to its requester.
UPDATE request_entries SET check_at = clock_timestamp() WHERE room_id = :room_id AND state IN ('owed', 'returned') AND check_at IS NULL

-- name: check_users
-- A null :room_id means all rooms.
UPDATE request_entries SET check_at = clock_timestamp()
WHERE user_id = ANY (:user_ids) AND state <> 'finished' AND state IN ('owed', 'returned') AND room_id = coalesce(:room_id::bigint, room_id)

-- name: check_erased_user
UPDATE request_entries SET check_at = clock_timestamp() WHERE user_id = :user_id AND state <> 'finished' AND state IN ('owed', 'returned')

-- name: signal_messages
-- An assignee who has responded has no row.
SELECT log_topic_entry('state_requests', user_id) FROM (
  SELECT e.user_id FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
  CROSS JOIN LATERAL (SELECT user_id FROM request_entries WHERE room_id = d.room_id AND seq = d.seq OFFSET 0) e
  UNION SELECT unnest(:actor_ids::bigint[])) users

-- name: signal_room
SELECT log_topic_entry('state_requests', user_id)
FROM (SELECT DISTINCT user_id FROM request_entries WHERE room_id = :room_id AND state <> 'finished') users
