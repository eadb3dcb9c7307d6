-- name: list_open_requests
-- Each confirmation request of the last 30 days takes one lookup of the membership. Above 100, a hash of the user's rooms filters them first.
WITH announced AS MATERIALIZED (
  SELECT room_id, seq, user_id, since FROM request_entries WHERE state = 'announced' AND since > now() - interval '30 days'
), candidates AS (
  SELECT room_id, seq, state, state = 'owed' AS is_owed, due_at, since FROM request_entries
  WHERE user_id = :user_id AND state <> 'finished' AND state <> 'announced'
  UNION ALL
  SELECT room_id, seq, 'announced', user_id <> :user_id, NULL, since FROM announced
  WHERE CASE WHEN (SELECT count(*) FROM announced) <= 100 THEN true ELSE {in_own_room} END
), listed AS (
  SELECT c.*, row_number() OVER (PARTITION BY c.is_owed ORDER BY c.due_at, c.since DESC, c.room_id, c.seq DESC) AS number
  FROM candidates c
  CROSS JOIN LATERAL (SELECT room_id, joined_at FROM room_members WHERE room_id = c.room_id AND user_id = :user_id AND left_at IS NULL OFFSET 0) m
  CROSS JOIN LATERAL (SELECT FROM rooms WHERE room_id = m.room_id AND archived_at IS NULL OFFSET 0) r
  WHERE CASE WHEN c.state <> 'announced' THEN true
    WHEN c.is_owed THEN date_trunc('milliseconds', m.joined_at) <= c.since AND NOT EXISTS (
      SELECT FROM message_responses WHERE room_id = m.room_id AND seq = c.seq AND user_id = :user_id AND kind = '/confirmation' AND choices <> 0 OFFSET 0)
    ELSE EXISTS (
      SELECT FROM room_members o
      WHERE o.room_id = m.room_id AND o.user_id <> :user_id AND o.left_at IS NULL AND date_trunc('milliseconds', o.joined_at) <= c.since
        AND NOT EXISTS (
          SELECT FROM message_responses WHERE room_id = o.room_id AND seq = c.seq AND user_id = o.user_id AND kind = '/confirmation' AND choices <> 0 OFFSET 0)
        AND EXISTS (SELECT FROM users WHERE user_id = o.user_id AND NOT deactivated AND NOT is_bot OFFSET 0) OFFSET 0) END
)
SELECT room_id, seq, is_owed FROM listed WHERE number <= :limit ORDER BY number

-- name: list_room_requests
SELECT room_id, seq FROM request_entries
WHERE room_id = :room_id AND (state = 'finished') = :is_finished AND seq < :before AND assignee_id = 0 AND state <> 'announced'
ORDER BY seq DESC LIMIT :limit

-- name: expire_announcements
DELETE FROM request_entries WHERE state = 'announced' AND since <= now() - interval '30 days'
