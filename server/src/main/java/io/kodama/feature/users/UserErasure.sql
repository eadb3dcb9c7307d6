-- name: list_rooms_to_leave
-- Direct rooms are kept, so that the other user still has the conversation.
SELECT r.room_id FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND r.room_type <> 'direct' ORDER BY r.room_id

-- name: anonymize_user
-- Leaves only an ID that messages can reference. The keys sort after every searchable value, so no prefix range
-- includes them and no input matches them.
UPDATE users u SET username = '', username_key = chr(1114111) || user_id, display_name = '—', display_key = chr(1114111),
  search_key = NULL, password_hash = NULL, email = NULL, is_admin = false, deactivated = true, former = true
WHERE user_id = :user_id
RETURNING {changed_user}

-- name: delete_personal_data
-- Deletes the user's sessions, read state and profile. Each feature deletes the rest: see Feature.userErasureStatements.
WITH deleted_sessions AS (DELETE FROM refresh_families WHERE user_id = :user_id),
  deleted_cursors AS (DELETE FROM device_cursors WHERE user_id = :user_id),
  deleted_follows AS (DELETE FROM thread_followers WHERE user_id = :user_id),
  deleted_avatars AS (DELETE FROM pictures WHERE user_id = :user_id)
DELETE FROM profiles WHERE user_id = :user_id

-- name: list_all_user_rooms
SELECT room_id FROM room_members WHERE user_id = :user_id ORDER BY room_id

-- name: lock_user
SELECT former FROM users WHERE user_id = :user_id FOR UPDATE

-- name: erase_reported_messages
-- The copies of a user's messages in reports. The copy of a note belongs to the editor of that version.
UPDATE reports SET content = NULL
WHERE coalesce((snapshot #>> ARRAY['details', 'extras', 'note', 'editor'])::bigint, author_id) = :user_id AND content IS NOT NULL
