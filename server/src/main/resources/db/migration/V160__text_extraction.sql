-- The default queues the existing files, and those that a server of 0.4.0 attaches.
ALTER TABLE files
  ADD COLUMN text_attempts integer NOT NULL DEFAULT 0,
  ADD COLUMN text_retry_at timestamptz;
COMMENT ON COLUMN files.text_attempts IS 'The number of attempts to extract the text. -1 if the virus scanner rejected the file, which is queued again once it is clean.';
COMMENT ON COLUMN files.text_retry_at IS 'When the text extraction is repeated. Null before the first attempt and after the last.';

CREATE TRIGGER log_files_awaiting_text AFTER INSERT OR UPDATE OF seq, is_clean, text_attempts ON files FOR EACH ROW
  WHEN (NEW.seq IS NOT NULL AND (NEW.text_attempts = 0 OR (NEW.text_attempts = -1 AND NEW.is_clean)) AND NEW.content_type !~ '^(image|audio|video)/')
  EXECUTE FUNCTION log_change('files_awaiting_text');
COMMENT ON TRIGGER log_files_awaiting_text ON files IS 'Logs the topic files_awaiting_text. Purpose: change signal.';

-- A claim also changes text_attempts. Its lease is long enough for the periodic run to find it.
CREATE TRIGGER log_text_retries AFTER UPDATE OF text_retry_at ON files FOR EACH ROW
  WHEN (NEW.text_retry_at IS NOT NULL AND NEW.text_attempts = OLD.text_attempts)
  EXECUTE FUNCTION log_change('text_retries');
COMMENT ON TRIGGER log_text_retries ON files IS 'Logs the topic text_retries. Purpose: change signal.';
