-- name: list_expired
-- Without ORDER BY, the generic plan expects an early match and scans the table instead of the index.
SELECT user_id FROM users WHERE expires_at <= :now AND NOT deactivated ORDER BY expires_at LIMIT :limit

-- name: lock_expired
-- The lock makes a concurrent extension either visible here or wait for the deactivation.
SELECT user_id FROM users WHERE user_id = ANY (:user_ids) AND expires_at <= :now AND NOT deactivated ORDER BY expires_at FOR NO KEY UPDATE SKIP LOCKED
