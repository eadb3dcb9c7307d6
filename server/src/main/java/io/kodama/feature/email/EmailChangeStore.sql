-- name: find_addresses
SELECT u.email, c.email FROM users u LEFT JOIN email_changes c ON c.user_id = u.user_id AND c.expires_at > :now
WHERE u.user_id = :user_id AND NOT u.former

-- name: save_change
WITH replaced AS (DELETE FROM letters WHERE user_id = :user_id AND kind = 'verify')
INSERT INTO email_changes (user_id, email, language, expires_at)
SELECT user_id, :email, :language, :expires_at FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE
ON CONFLICT (user_id) DO UPDATE SET email = excluded.email, language = excluded.language, expires_at = excluded.expires_at, code_hash = NULL

-- name: set_code
UPDATE email_changes SET code_hash = :hash WHERE user_id = :user_id AND email = :email AND expires_at > :now

-- name: redeem_code
DELETE FROM email_changes WHERE user_id = :user_id AND code_hash = :hash AND expires_at > :now RETURNING email, language

-- name: find_other_owner
SELECT FROM users WHERE lower(email) = lower(:email) AND user_id <> :user_id LIMIT 1

-- name: erase_user
DELETE FROM email_changes WHERE user_id = :user_id

-- name: delete_expired
DELETE FROM email_changes WHERE expires_at < now()
