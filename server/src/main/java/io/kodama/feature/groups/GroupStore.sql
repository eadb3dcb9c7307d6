-- name: find_groups
SELECT g.group_id, g.handle, g.name, g.source, g.external_id,
  (SELECT count(*) FROM group_members m WHERE m.group_id = g.group_id) AS members_count,
  ARRAY(SELECT room_id FROM group_rooms r WHERE r.group_id = g.group_id ORDER BY room_id) AS room_ids, g.created_at
FROM unnest(:group_ids::bigint[]) WITH ORDINALITY AS wanted (group_id, position) JOIN user_groups g USING (group_id)
ORDER BY wanted.position

-- name: group_exists
SELECT FROM user_groups WHERE group_id = :group_id

-- name: find_by_handle
SELECT group_id FROM user_groups WHERE handle_key = :handle_key

-- name: search_groups
-- The newest groups, and the index of names if those do not fill the page.
WITH newest AS MATERIALIZED (
  SELECT group_id FROM (SELECT group_id, search_key FROM user_groups WHERE group_id < :before ORDER BY group_id DESC LIMIT 4 * :limit) g
  WHERE strpos(search_key, :part) > 0 LIMIT :limit)
SELECT group_id FROM newest
UNION
SELECT group_id FROM (SELECT group_id, search_key FROM user_groups WHERE name_parts(search_key) @> name_parts(:part) OFFSET 0) g
WHERE :part <> '' AND (SELECT count(*) FROM newest) < :limit AND group_id < :before AND strpos(search_key, :part) > 0
ORDER BY group_id DESC LIMIT :limit

-- name: list_by_member
SELECT group_id FROM group_members WHERE user_id = :user_id ORDER BY group_id DESC

-- name: list_members
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at
FROM group_members m CROSS JOIN LATERAL (SELECT * FROM users WHERE user_id = m.user_id OFFSET 0) u
WHERE m.group_id = :group_id AND m.user_id < :before ORDER BY m.user_id DESC LIMIT :limit

-- name: find_linkable_rooms
SELECT room_id FROM rooms r WHERE room_id = ANY (:room_ids) AND {administered}

-- name: erase_user
WITH deleted_grants AS (DELETE FROM group_room_grants WHERE user_id = :user_id)
DELETE FROM group_members WHERE user_id = :user_id
