-- name: find_invited_account
-- Only ASCII letters may differ in case, because lower() maps some other letters to them.
SELECT user_id, username, display_name, is_admin, created_at, {claimable} AS claimable FROM users u
WHERE lower(email) = lower(:email) AND lower(email COLLATE "C") = lower(:email::text COLLATE "C") AND NOT deactivated AND NOT is_bot
ORDER BY user_id LIMIT 1
