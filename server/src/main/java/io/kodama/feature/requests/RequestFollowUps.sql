-- name: list_due_checks
SELECT room_id, seq, user_id, state, due_at, is_all_day, since, notice, actor_id AS actor, check_at, now() AS now
FROM request_entries WHERE check_at <= now() ORDER BY check_at LIMIT :limit

-- name: lock_active_member
-- The lock waits for a deactivation that began before the row existed, and so could not mark it. A departure needs no lock: it and
-- the assignment both lock the room.
SELECT NOT deactivated AND NOT is_bot
  AND EXISTS (SELECT FROM room_members WHERE room_id = :room_id AND user_id = :user_id AND left_at IS NULL)
FROM users WHERE user_id = :user_id FOR SHARE

-- name: finish_check
UPDATE request_entries SET check_at = :next_at::timestamptz, notice = NULL, since = CASE WHEN :is_due THEN now() ELSE since END
WHERE room_id = :room_id AND seq = :seq AND assignee_id = :assignee_id AND check_at = :check_at

-- name: hand_over
-- Moves a returned request to the list of the room's owner, or else of its longest-standing admin.
UPDATE request_entries e SET user_id = successor.user_id, notice = 'returned', check_at = clock_timestamp()
FROM (
  SELECT m.user_id FROM room_members m JOIN users u ON u.user_id = m.user_id
  WHERE m.room_id = :room_id AND m.left_at IS NULL AND m.role <> 'member' AND NOT u.deactivated AND NOT u.is_bot
  ORDER BY m.role = 'owner' DESC, m.joined_at, m.user_id LIMIT 1) successor
WHERE e.room_id = :room_id AND e.seq = :seq AND e.assignee_id = :assignee_id

-- name: get_backlog
SELECT count(*), min(check_at), :now::timestamptz + ((SELECT min(check_at) FROM request_entries) - now())
FROM request_entries WHERE check_at <= now()
