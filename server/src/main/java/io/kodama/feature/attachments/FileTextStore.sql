-- name: claim_new_file
-- The condition is that of the index files_awaiting_text. The lease is a retry, so the retry queue takes over after a crash.
UPDATE files SET text_attempts = 1, text_retry_at = :lease_end
WHERE file_id = (
  SELECT file_id FROM files WHERE seq IS NOT NULL AND (text_attempts = 0 OR (text_attempts = -1 AND is_clean)) AND content_type !~ '^(image|audio|video)/'
  ORDER BY created_at DESC LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED)
RETURNING file_id AS file, name, content_type, is_clean IS FALSE AS is_infected, text_attempts AS attempt

-- name: claim_retry
-- A file that the virus scanner rejected has an infinite time, and is due while scanning is off.
UPDATE files SET text_attempts = greatest(text_attempts, 0) + 1, text_retry_at = :lease_end
WHERE file_id = (
  SELECT file_id FROM files WHERE text_retry_at <= :now OR (text_retry_at = 'infinity' AND NOT :is_scanning)
  ORDER BY text_retry_at LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED)
RETURNING file_id AS file, name, content_type, is_clean IS FALSE AS is_infected, text_attempts AS attempt

-- name: measure_new_files
-- Counts at most 10,000. It reports no age, because the files of an upgraded server can be years old.
SELECT count(*), NULL::timestamptz, min(:now::timestamptz)
FROM (
  SELECT FROM files WHERE seq IS NOT NULL AND (text_attempts = 0 OR (text_attempts = -1 AND is_clean)) AND content_type !~ '^(image|audio|video)/'
  ORDER BY created_at DESC LIMIT 10000) f

-- name: measure_retries
SELECT count(*), NULL::timestamptz, min(CASE WHEN isfinite(text_retry_at) THEN text_retry_at ELSE :now END)
FROM (SELECT text_retry_at FROM files WHERE text_retry_at < 'infinity' OR (text_retry_at = 'infinity' AND NOT :is_scanning) ORDER BY text_retry_at LIMIT 10000) f

-- name: end_attempt
-- Matches nothing if the file was deleted or claimed again.
UPDATE files SET text_retry_at = :retry_at WHERE file_id = :file_id AND text_attempts = :attempt

-- name: await_clean_verdict
UPDATE files SET text_attempts = -1, text_retry_at = 'infinity' WHERE file_id = :file_id AND text_attempts = :attempt

-- name: lock_text_numbers
SELECT pg_advisory_xact_lock(hashtext('file_texts'), 0)

-- name: save_text
-- The clock keeps a number from being used again after a restore, or after the newest text was deleted.
INSERT INTO file_texts (file_id, number, passages, pages)
SELECT :file_id, greatest(max(number) + 1, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint), :passages::text[], :pages::bigint[]::integer[]
FROM file_texts
ON CONFLICT (file_id) DO UPDATE SET number = excluded.number, passages = excluded.passages, pages = excluded.pages
WHERE cardinality(excluded.passages) >= cardinality(file_texts.passages)
