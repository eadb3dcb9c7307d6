-- name: list_users
SELECT u.user_id FROM users u WHERE u.user_id < :before AND NOT u.former AND {user_visible} ORDER BY u.user_id DESC LIMIT :limit

-- name: find_user_by_email
SELECT u.user_id FROM users u
WHERE lower(u.email) = lower(:email) AND NOT u.former AND NOT u.deactivated AND {user_visible} ORDER BY u.user_id LIMIT 1

-- name: find_users_by_name
SELECT u.username_key, u.user_id FROM users u WHERE u.username_key = ANY (:names) AND NOT u.former AND {user_visible}

-- name: find_bot_authors
SELECT user_id, u.display_name, NOT u.former AND b.user_id IS NULL
FROM users u LEFT JOIN bots b USING (user_id) WHERE user_id = ANY (:user_ids) AND u.is_bot

-- name: find_details
SELECT user_id, u.email, greatest(u.created_at, u.shown_at) AS updated_at, coalesce(e.time_zone, 'UTC') AS time_zone,
  coalesce(e.language, 'en') AS language,
  EXISTS (SELECT FROM user_blocks b WHERE b.user_id = u.user_id AND b.blocked_id = :viewer)
    OR EXISTS (SELECT FROM users viewer WHERE viewer.user_id = :viewer AND viewer.is_guest) AS hides_contact
FROM users u LEFT JOIN email_recipients e USING (user_id) WHERE user_id = ANY (:user_ids)
