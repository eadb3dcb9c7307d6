-- name: list_not_copied
SELECT user_id FROM scim_users WHERE copied_version IS DISTINCT FROM modified_at ORDER BY user_id LIMIT 200

-- name: lock_users_to_copy
-- Locks the users first, as every SCIM write does.
SELECT user_id FROM users WHERE user_id = ANY (:user_ids) ORDER BY user_id FOR NO KEY UPDATE

-- name: mark_copied
UPDATE scim_users SET copied_version = modified_at WHERE user_id = ANY (:user_ids) RETURNING user_id, coalesce(attributes::text, '{}')
