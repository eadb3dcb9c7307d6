-- name: lock_group
SELECT FROM user_groups WHERE group_id = :group_id FOR UPDATE

-- name: insert_group
INSERT INTO user_groups (group_id, handle, handle_key, name, search_key, source, external_id, created_at)
VALUES (:group_id, :handle, :handle_key, :name, :search_key, :source, :external_id, :now)

-- name: rename_group
UPDATE user_groups SET handle = :handle, handle_key = :handle_key, name = :name, search_key = :search_key WHERE group_id = :group_id

-- name: delete_group
DELETE FROM user_groups WHERE group_id = :group_id

-- name: list_member_ids
SELECT user_id FROM group_members WHERE group_id = :group_id

-- name: add_members
-- The lock waits for a concurrent deletion of the user.
INSERT INTO group_members (group_id, user_id)
SELECT :group_id, user_id FROM users WHERE user_id = ANY (:user_ids) AND NOT former FOR KEY SHARE
ON CONFLICT DO NOTHING RETURNING user_id

-- name: remove_members
DELETE FROM group_members WHERE group_id = :group_id AND user_id = ANY (:user_ids) RETURNING user_id

-- name: replace_rooms
-- Returns the rooms that were linked or unlinked.
WITH unlinked AS (DELETE FROM group_rooms WHERE group_id = :group_id AND room_id <> ALL (:room_ids) RETURNING room_id),
  linked AS (
    INSERT INTO group_rooms (group_id, room_id)
    SELECT :group_id, room_id FROM rooms r WHERE room_id = ANY (:room_ids) AND {administered}
    ON CONFLICT DO NOTHING RETURNING room_id)
SELECT room_id FROM unlinked UNION ALL SELECT room_id FROM linked

-- name: enqueue
INSERT INTO group_sync_queue (room_id, user_id, revoked)
SELECT :room_id, changed.user_id, NOT EXISTS (
  SELECT FROM group_members m JOIN group_rooms r USING (group_id) WHERE m.user_id = changed.user_id AND r.room_id = :room_id)
FROM unnest(:user_ids::bigint[]) AS changed (user_id)

-- name: mark_if_large
UPDATE user_groups SET is_large = true
WHERE group_id = :group_id AND NOT is_large AND EXISTS (SELECT FROM group_members WHERE group_id = :group_id OFFSET :max_mentioned)
