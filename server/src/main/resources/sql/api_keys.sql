-- API keys.

-- name: insert_api_key
INSERT INTO api_keys (hash, name, rights, created_at) VALUES (:hash, :name, :rights::text[], :now)

-- name: find_api_key
SELECT name, rights, created_at, revoked_at, key_id FROM api_keys WHERE hash = :hash AND revoked_at IS NULL

-- name: list_api_keys
SELECT name, rights, created_at, revoked_at, key_id FROM api_keys ORDER BY created_at, name

-- name: revoke_api_key
UPDATE api_keys SET revoked_at = :now WHERE name = :name AND revoked_at IS NULL
