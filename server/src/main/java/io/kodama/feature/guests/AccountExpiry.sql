-- name: list_expired
SELECT user_id FROM users WHERE expires_at <= :now AND NOT deactivated LIMIT 1

-- name: lock_expired
-- The lock makes a concurrent extension either visible here or wait for the deactivation.
SELECT user_id FROM users WHERE expires_at <= :now AND NOT deactivated ORDER BY expires_at LIMIT :limit FOR NO KEY UPDATE SKIP LOCKED
