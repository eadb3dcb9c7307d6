-- name: insert_mcp_token
-- Inserts nothing if the user already has :most tokens.
INSERT INTO assistant_tokens (token_id, hash, user_id, name, created_at, issuer, expires_at, scope, redirect_uri, sign_in_method,
  authenticated_at)
SELECT :token_id, :hash, :user_id, :name, :now, :issuer, :expires_at, :scope, :redirect_uri, coalesce(s.method, 'application'),
  s.authenticated_at
FROM (SELECT) AS one LEFT JOIN credential_sign_ins s ON s.credential_id = :source_id
WHERE (SELECT count(*) FROM assistant_tokens WHERE user_id = :user_id) < :most

-- name: list_mcp_tokens
SELECT token_id, user_id, name, created_at, used_at, issuer, expires_at, scope, redirect_uri
FROM assistant_tokens WHERE user_id = :user_id ORDER BY token_id

-- name: find_mcp_token
SELECT t.token_id, t.user_id, t.name, t.created_at, t.used_at, t.issuer, t.expires_at, t.scope, t.redirect_uri
FROM assistant_tokens t JOIN users u ON u.user_id = t.user_id
WHERE t.hash = :hash AND NOT u.deactivated AND NOT u.former

-- name: record_mcp_token_use
UPDATE assistant_tokens SET used_at = :now WHERE token_id = :token_id

-- name: delete_mcp_token
DELETE FROM assistant_tokens WHERE token_id = :token_id AND user_id = :user_id
