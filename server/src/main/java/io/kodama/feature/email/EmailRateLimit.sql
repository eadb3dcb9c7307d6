-- name: lock_email_usage
SELECT FROM users WHERE user_id = :user_id FOR NO KEY UPDATE

-- name: list_email_usage
-- Deletes the user's expired rows and returns the rest, earliest first.
WITH expired AS (DELETE FROM email_usage WHERE user_id = :user_id AND kind = :kind AND expires_at <= :now)
SELECT expires_at FROM email_usage WHERE user_id = :user_id AND kind = :kind AND expires_at > :now ORDER BY expires_at

-- name: insert_email_usage
INSERT INTO email_usage (user_id, kind, expires_at) SELECT :user_id, :kind, :expires_at FROM generate_series(1, :count)
