-- name: lock_namespace
-- The trigger users_group_handles takes the same lock in shared mode.
SELECT pg_advisory_xact_lock(7205759403792793656)

-- name: find_taken
SELECT username_key FROM users WHERE username_key = ANY (:keys)
UNION ALL
SELECT handle_key FROM user_groups WHERE handle_key = ANY (:keys)

-- name: set_username
UPDATE users SET username = :username, username_key = :username_key WHERE user_id = :user_id AND NOT former
RETURNING display_name
