-- name: lock_namespace
-- The trigger users_group_handles takes the same lock in shared mode.
SELECT pg_advisory_xact_lock(7205759403792793656)

-- name: find_taken
SELECT username_key FROM users WHERE username_key = ANY (:keys)
UNION ALL
SELECT username_key FROM former_usernames WHERE username_key = ANY (:keys)
UNION ALL
SELECT handle_key FROM user_groups WHERE handle_key = ANY (:keys)

-- name: set_username
-- A reserved name is not kept, because it would go on hiding @all or @here.
WITH account AS (SELECT username_key, user_id FROM users WHERE user_id = :user_id AND NOT former FOR UPDATE),
reclaimed AS (DELETE FROM former_usernames WHERE username_key = :username_key AND user_id = :user_id),
kept AS (
  INSERT INTO former_usernames (username_key, user_id)
  SELECT * FROM account WHERE username_key NOT IN (:username_key, ' ' || user_id) AND username_key <> ALL (:reserved::text[])
  ON CONFLICT DO NOTHING)
UPDATE users u SET username = :username, username_key = :username_key, self_renamed = :self_renamed
WHERE user_id = (SELECT user_id FROM account) RETURNING display_name, {changed_user}

-- name: vacate_usernames
-- The placeholder, which is not a valid name, lasts until set_username in the same transaction.
WITH accounts AS (SELECT username_key, user_id FROM users WHERE user_id = ANY (:user_ids) AND NOT former ORDER BY user_id FOR UPDATE),
kept AS (
  INSERT INTO former_usernames (username_key, user_id) SELECT * FROM accounts WHERE username_key <> ALL (:reserved::text[])
  ON CONFLICT DO NOTHING)
UPDATE users SET username_key = ' ' || user_id WHERE user_id = ANY (ARRAY (SELECT user_id FROM accounts))

-- name: release_directory_names
DELETE FROM former_usernames f WHERE username_key = ANY (:keys)
  AND (EXISTS (SELECT FROM ldap_users WHERE user_id = f.user_id) OR EXISTS (SELECT FROM scim_users WHERE user_id = f.user_id))
