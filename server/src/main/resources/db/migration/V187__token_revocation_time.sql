ALTER TABLE issued_tokens ADD COLUMN revoked_at timestamptz;
COMMENT ON COLUMN issued_tokens.revoked_at IS 'Null if the token is valid, or if a release before 0.6.0 revoked it.';
