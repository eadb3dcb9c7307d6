CREATE INDEX CONCURRENTLY IF NOT EXISTS files_awaiting_text ON files (created_at)
WHERE seq IS NOT NULL AND (text_attempts = 0 OR (text_attempts = -1 AND is_clean)) AND content_type !~ '^(image|audio|video)/';
CREATE INDEX CONCURRENTLY IF NOT EXISTS files_text_retries ON files (text_retry_at) WHERE text_retry_at IS NOT NULL;
ANALYZE files;
