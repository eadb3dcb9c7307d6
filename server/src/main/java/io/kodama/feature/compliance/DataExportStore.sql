-- name: find_user_email
SELECT email FROM users WHERE user_id = :user_id AND NOT former

-- name: list_user_memberships
-- The rooms of which the user is or was a member.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL,
  m.role, m.joined_at, m.left_at, CASE WHEN f.room_id IS NULL THEN r.name ELSE f.name END, r.slow_mode_s, r.topic, r.admins_only
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN former_room_names f ON f.room_id = m.room_id AND f.user_id = m.user_id AND f.left_at = m.left_at
WHERE m.user_id = :user_id ORDER BY m.room_id

-- name: list_user_responses
-- Excludes anonymous votes. The details of a poll stay in this database when its message moves to the external store.
SELECT r.seq, r.kind, r.choices FROM message_responses r
CROSS JOIN LATERAL (SELECT extras FROM message_changes WHERE room_id = r.room_id AND seq = r.seq LIMIT 1) c
WHERE r.room_id = :room_id AND r.seq > :after AND r.seq <= :up_to AND r.user_id = :user_id AND r.choices <> 0
  AND (r.kind <> '/vote' OR c.extras -> 'poll' ->> 'anonymous' = 'false')
ORDER BY r.seq, r.kind

-- name: list_room_authors
-- Current and former members, with the names that they had.
SELECT m.user_id, coalesce(h.username, u.username), coalesce(h.display_name, u.display_name), coalesce(h.email, u.email)
FROM room_members m JOIN users u ON u.user_id = m.user_id LEFT JOIN held_people h ON h.user_id = m.user_id
WHERE m.room_id = :room_id AND m.user_id > :after ORDER BY m.user_id LIMIT :limit

-- name: find_held_user
SELECT u.user_id, coalesce(h.username, u.username), coalesce(h.display_name, u.display_name), coalesce(h.email, u.email)
FROM users u LEFT JOIN held_people h ON h.user_id = u.user_id WHERE u.user_id = :user_id

-- name: list_held_versions
-- The versions of held messages from before they were edited, deleted or expired.
SELECT {budgeted} number, room_id, seq, message_id, user_id, message_type, content, accepted_at, replaced_at FROM held_messages
WHERE number > :after AND (room_id = :room_id OR user_id = :user_id) ORDER BY number LIMIT :limit

-- name: list_held_files
-- The files of messages that were deleted under a hold.
SELECT {file} FROM held_files f
WHERE (f.room_id = :room_id OR f.user_id = :user_id) AND f.file_id > :after ORDER BY f.file_id LIMIT :limit

-- name: erase_user
DELETE FROM former_room_names WHERE user_id = :user_id

-- name: delete_outdated_room_names
-- Only the name at a member's latest departure is read.
DELETE FROM former_room_names f USING room_members m
WHERE m.room_id = f.room_id AND m.user_id = f.user_id AND m.left_at IS DISTINCT FROM f.left_at
