-- name: lock_sender
SELECT pg_advisory_xact_lock(7205759403792793678)

-- name: find_sender
-- An account that an administrator deleted or deactivated is replaced.
SELECT user_id FROM users
WHERE user_id = (SELECT value::bigint FROM installation WHERE key = 'health.sender') AND NOT former AND NOT deactivated

-- name: insert_sender
WITH account AS (
  INSERT INTO users (user_id, username, username_key, display_name, display_key, search_key, created_at, is_bot)
  VALUES (:user_id, :username, :username, :name, :display_key, :search_key, :now, true) RETURNING user_id)
INSERT INTO installation (key, value) SELECT 'health.sender', user_id::text FROM account
ON CONFLICT (key) DO UPDATE SET value = excluded.value
