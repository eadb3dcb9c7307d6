-- name: index_announcement
-- A confirmation request has no row if that has expired, or if an earlier release stored the message.
INSERT INTO request_entries (room_id, seq, assignee_id, user_id, state, since)
SELECT room_id, :seq, 0, :user_id, 'announced', :since::timestamptz FROM rooms WHERE room_id = :room_id FOR KEY SHARE
ON CONFLICT DO NOTHING

-- name: lock_request
SELECT coalesce(reminded_at, 'epoch') FROM request_entries WHERE room_id = :room_id AND seq = :seq AND assignee_id = 0 FOR UPDATE

-- name: list_open_assignees
SELECT user_id FROM request_entries WHERE room_id = :room_id AND seq = :seq AND state = 'owed' AND user_id <> :user_id

-- name: list_unconfirmed_members
SELECT m.user_id FROM room_members m JOIN users u ON u.user_id = m.user_id
WHERE m.room_id = :room_id AND m.left_at IS NULL AND m.user_id NOT IN (:user_id, :author_id) AND NOT u.deactivated AND NOT u.is_bot
  AND NOT EXISTS (
    SELECT FROM message_responses WHERE room_id = :room_id AND seq = :seq AND user_id = m.user_id AND kind = '/confirmation' AND choices <> 0)

-- name: record_reminder
-- A confirmation request is listed anew, also for the members who have joined since it was sent.
WITH updated AS (
  UPDATE request_entries SET reminded_at = :now, since = CASE WHEN state = 'announced' THEN :now::timestamptz ELSE since END
  WHERE room_id = :room_id AND seq = :seq AND assignee_id = 0 RETURNING user_id, state)
SELECT log_topic_entry('state_requests', unnest(:user_ids::bigint[] || user_id)) FROM updated WHERE state = 'announced'
