-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
-- In room 1, $me has requested every eighth message, and owes the first five. Ten other rooms have a recent confirmation request.
UPDATE message_changes SET extras = jsonb_build_object('request', jsonb_build_object('kind', 'TASK', 'requester', $me,
  'assignees', jsonb_build_array(jsonb_build_array($me, CASE WHEN seq < 50 THEN 'OPEN' ELSE 'DONE' END))))
WHERE room_id = 1 AND seq % 8 = 7;
INSERT INTO request_entries (room_id, seq, assignee_id, user_id, state, since)
SELECT 1, seq, 0, $me, CASE WHEN seq < 50 THEN 'awaited' ELSE 'finished' END, now() FROM message_changes WHERE extras -> 'request' IS NOT NULL
UNION ALL SELECT 1, seq, $me, $me, 'owed', now() FROM message_changes WHERE extras -> 'request' IS NOT NULL AND seq < 50
UNION ALL SELECT 1, 3, 0, $me, 'announced', now()
UNION ALL SELECT id, 1, 0, id, 'announced', now() - CASE WHEN id <= 40 THEN interval '1 day' ELSE interval '31 days' END FROM ids WHERE id BETWEEN 31 AND $n / 2;
