-- name: find_value
SELECT value FROM installation WHERE key = :key

-- name: get_or_set_value
-- Stores a value for a key unless one exists, and returns the stored value.
INSERT INTO installation (key, value) VALUES (:key, :value)
ON CONFLICT (key) DO UPDATE SET value = installation.value RETURNING value

-- name: add_key
INSERT INTO installation (key, value) VALUES (:key, '')

-- name: delete_keys
DELETE FROM installation WHERE starts_with(key, :prefix)
