-- name: read_runtime_settings
SELECT key, value, destination FROM runtime_settings

-- name: lock_runtime_settings
-- Serializes changes, without blocking readers or backups.
LOCK TABLE runtime_settings IN SHARE ROW EXCLUSIVE MODE

-- name: put_runtime_setting
INSERT INTO runtime_settings (key, value, destination) VALUES (:key, :value, :destination)
ON CONFLICT (key) DO UPDATE SET value = excluded.value, destination = excluded.destination

-- name: delete_runtime_setting
DELETE FROM runtime_settings WHERE key = :key
