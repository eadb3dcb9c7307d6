-- name: find_account
SELECT username, is_bot FROM users WHERE user_id = :user_id AND NOT former

-- name: find_other_login
-- A local account with this username would receive the sign-ins of the directory user.
SELECT FROM ldap_users WHERE lower(login) = :key AND user_id <> :user_id AND NOT suspended LIMIT 1
