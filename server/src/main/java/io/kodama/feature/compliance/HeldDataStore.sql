-- name: list_held_members
-- Current and former members, also of a deleted room.
SELECT user_id FROM room_members WHERE room_id = :room_id UNION SELECT user_id FROM held_members WHERE room_id = :room_id

-- name: find_held_people
SELECT user_id, coalesce(h.username, u.username), coalesce(h.display_name, u.display_name), coalesce(h.email, u.email)
FROM users u LEFT JOIN held_people h USING (user_id) WHERE user_id = ANY (:user_ids) ORDER BY user_id

-- name: list_held_versions
SELECT s.room_id, s.seq, s.message_id, s.user_id, {snapshot}, s.number, s.replaced_at
FROM (
  SELECT * FROM held_messages
  WHERE number > :after AND (room_id = :room_id OR :user_id::bigint = ANY (user_id || request_responders(snapshot -> 'details' -> 'extras')))
  ORDER BY number LIMIT :limit) s
{snapshot_details} ORDER BY s.number

-- name: list_held_responses
SELECT number, room_id, seq, kind, user_id, choices, rev, ended_at FROM held_responses
WHERE number > :after AND (room_id = :room_id OR author_id = :user_id OR user_id = :user_id) ORDER BY number LIMIT :limit

-- name: list_held_files
-- The files of messages that were deleted under a hold.
SELECT {file} FROM held_files f
WHERE (f.room_id = :room_id OR f.user_id = :user_id) AND f.file_id > :after ORDER BY f.file_id LIMIT :limit
