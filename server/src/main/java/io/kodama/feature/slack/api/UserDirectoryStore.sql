-- name: list_users
SELECT u.user_id FROM users u WHERE u.user_id < :before AND NOT u.former AND {user_visible} ORDER BY u.user_id DESC LIMIT :limit

-- name: find_user_by_email
SELECT u.user_id FROM users u
WHERE lower(u.email) = lower(:email) AND NOT u.former AND NOT u.deactivated AND {user_visible} ORDER BY u.user_id LIMIT 1

-- name: find_emails
SELECT user_id, email FROM users WHERE user_id = ANY (:user_ids) AND email IS NOT NULL
