-- name: find_user_email
SELECT email FROM users WHERE user_id = :user_id AND NOT former

-- name: list_user_memberships
-- The rooms of which the user is or was a member.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
  m.role, m.joined_at, m.left_at, CASE WHEN f.room_id IS NULL THEN r.name ELSE f.name END AS visible_name, r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN former_room_names f ON f.room_id = m.room_id AND f.user_id = m.user_id AND f.left_at = m.left_at
WHERE m.user_id = :user_id ORDER BY m.room_id

-- name: list_user_responses
-- Excludes anonymous votes. The details of a poll stay in this database when its message moves to the external store.
SELECT r.seq, r.kind, r.choices FROM message_responses r
CROSS JOIN LATERAL (SELECT extras FROM message_changes WHERE room_id = r.room_id AND seq = r.seq LIMIT 1) c
WHERE r.room_id = :room_id AND r.seq > :after AND r.seq <= :up_to AND r.user_id = :user_id AND r.choices <> 0
  AND is_named_response(r.kind, c.extras)
ORDER BY r.seq, r.kind

-- name: list_user_calls
-- Like those of a poll, the details of a call stay in this database.
SELECT seq FROM message_changes
WHERE room_id = :room_id AND seq > :after AND seq <= :up_to AND extras -> 'call' -> 'users' @> to_jsonb(:user_id::bigint) ORDER BY seq

-- name: list_user_requests
-- The requests to which the user has responded. Their details also stay in this database.
SELECT seq FROM message_changes
WHERE room_id = :room_id AND seq > :after AND seq <= :up_to AND extras -> 'request' IS NOT NULL AND :user_id = ANY (request_responders(extras))
ORDER BY seq

-- name: describe_user_activity
-- The content of activity.json. The URL of a webhook is a credential.
SELECT json_build_object(
  'room_settings', ARRAY(
    SELECT json_build_object('room_id', room_id::text, 'read_seq', read_seq, 'level', notify, 'muted_until', muted_until)
    FROM room_members WHERE user_id = :user_id ORDER BY room_id),
  'followed_threads', ARRAY(
    SELECT json_build_object('room_id', room_id::text, 'seq', thread_seq) FROM thread_followers WHERE user_id = :user_id AND follows),
  'custom_emoji', ARRAY(SELECT name FROM emoji WHERE user_id = :user_id ORDER BY name),
  'incoming_webhooks', ARRAY(
    SELECT json_build_object('room_id', room_id::text, 'name', name, 'created_at', created_at) FROM webhooks WHERE made_by = :user_id),
  'outgoing_webhooks', ARRAY(
    SELECT json_build_object('room_id', room_id::text, 'created_at', created_at) FROM listeners WHERE made_by = :user_id),
  'invitations', ARRAY(
    SELECT json_build_object('created_at', created_at, 'expires_at', expires_at) FROM codes WHERE user_id = :user_id AND kind = 'invite'))

-- name: erase_user
DELETE FROM former_room_names WHERE user_id = :user_id

-- name: delete_outdated_room_names
-- Only the name at a member's latest departure is read.
DELETE FROM former_room_names f USING room_members m
WHERE m.room_id = f.room_id AND m.user_id = f.user_id AND m.left_at IS DISTINCT FROM f.left_at
