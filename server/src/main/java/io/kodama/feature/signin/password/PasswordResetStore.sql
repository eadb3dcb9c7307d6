-- name: insert_reset
INSERT INTO codes (kind, hash, user_id, uses_left, created_at, expires_at, issuer)
SELECT 'reset', :hash, user_id, 1, :now, :expires_at, :issuer FROM users WHERE user_id = :user_id AND NOT former AND NOT is_bot FOR KEY SHARE

-- name: find_reset
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at, c.issuer FROM codes c JOIN users u ON u.user_id = c.user_id
WHERE c.hash = :hash AND c.kind = 'reset' AND c.expires_at > :now AND NOT u.deactivated

-- name: redeem_reset
-- The second of two concurrent uses finds nothing.
DELETE FROM codes c USING users u
WHERE c.hash = :hash AND c.kind = 'reset' AND c.expires_at > :now AND u.user_id = c.user_id AND NOT u.deactivated
RETURNING u.user_id, u.username, u.display_name, u.is_admin, u.created_at, c.issuer
