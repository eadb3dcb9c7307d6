-- name: find_users
-- Includes accounts that no SCIM client has written yet, but not those that one has deleted.
SELECT {budgeted} u.user_id, u.username, u.display_name, u.email, u.deactivated, u.deactivated_by, u.expires_at, u.created_at, s.attributes::text,
  coalesce(s.modified_at, u.created_at) AS modified_at
FROM users u LEFT JOIN scim_users s USING (user_id)
WHERE u.user_id = ANY (:user_ids) AND NOT u.former AND NOT u.is_bot AND (s.user_id IS NULL OR s.attributes IS NOT NULL)
ORDER BY u.user_id

-- name: match_users
-- Returns the total and the ids of one page. Only :first can use the index.
WITH matches AS (
  SELECT user_id FROM scim_users s JOIN users u USING (user_id)
  WHERE s.search @> :first::jsonb AND s.search @> ALL (:fragments::text[]::jsonb[]) AND u.deactivated <> ALL (:active) AND NOT u.former)
SELECT (SELECT count(*) FROM matches), ARRAY(SELECT user_id FROM matches ORDER BY user_id OFFSET :offset LIMIT :count)

-- name: lock_user
SELECT FROM users WHERE user_id = :user_id FOR NO KEY UPDATE

-- name: find_user_name
SELECT FROM scim_users WHERE user_name_key = :user_name_key AND user_id <> :user_id

-- name: save_user
INSERT INTO scim_users (user_id, user_name_key, attributes, search, modified_at, copied_version)
VALUES (:user_id, :user_name_key, :attributes::jsonb, :search::jsonb, :now, :now)
ON CONFLICT (user_id) DO UPDATE SET user_name_key = excluded.user_name_key, attributes = excluded.attributes,
  search = excluded.search, modified_at = excluded.modified_at, copied_version = excluded.copied_version

-- name: mark_deleted
INSERT INTO scim_users (user_id, modified_at, copied_version) VALUES (:user_id, :now, :now)
ON CONFLICT (user_id) DO UPDATE SET deleted_external_id = nullif(scim_users.attributes ->> 'externalId', ''),
  user_name_key = NULL, attributes = NULL, search = NULL, modified_at = excluded.modified_at, copied_version = excluded.copied_version

-- name: list_groups
SELECT group_id FROM group_members JOIN user_groups USING (group_id) WHERE user_id = :user_id AND source = 'scim' ORDER BY group_id

-- name: erase_user
DELETE FROM scim_users WHERE user_id = :user_id
