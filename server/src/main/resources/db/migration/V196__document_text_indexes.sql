CREATE INDEX CONCURRENTLY IF NOT EXISTS file_texts_by_text ON file_texts (text_id);
ALTER TABLE file_texts VALIDATE CONSTRAINT file_texts_text_id_fkey;
CREATE INDEX CONCURRENTLY IF NOT EXISTS files_awaiting_text_by_user ON files (user_id, created_at)
WHERE seq IS NOT NULL AND (text_attempts = 0 OR (text_attempts = -1 AND is_clean)) AND content_type !~ '^(image|audio|video)/';
CREATE INDEX CONCURRENTLY IF NOT EXISTS files_with_outdated_text ON files (created_at)
WHERE text_version < 1 AND text_attempts > 0 AND text_retry_at IS NULL;
ANALYZE files;
