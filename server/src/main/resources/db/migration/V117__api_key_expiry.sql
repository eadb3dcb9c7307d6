ALTER TABLE api_keys ADD COLUMN expires_at timestamptz;
COMMENT ON COLUMN api_keys.expires_at IS 'Null if the key has no expiry of its own. Job api-key-expiry sets revoked_at to the same time.';
