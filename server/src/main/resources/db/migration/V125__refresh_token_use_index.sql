-- Finds the last use of a session without reading all of its tokens.
CREATE INDEX CONCURRENTLY IF NOT EXISTS refresh_tokens_by_use ON refresh_tokens (family_id, used_at);
DROP INDEX CONCURRENTLY IF EXISTS refresh_tokens_family;
