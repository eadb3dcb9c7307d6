-- name: claim_new_file
-- The newest file of a user who is not busy. If busy users own all of the newest files, this compares the newest file of each
-- user, without reading the others. The lease is a retry, so the retry queue takes over after a crash.
WITH RECURSIVE waiting AS NOT MATERIALIZED (
  SELECT file_id, user_id, created_at FROM files
  WHERE seq IS NOT NULL AND (text_attempts = 0 OR (text_attempts = -1 AND is_clean)) AND content_type !~ '^(image|audio|video)/'
), newest_of_user AS (
  (SELECT * FROM waiting ORDER BY user_id DESC, created_at DESC LIMIT 1)
  UNION ALL
  SELECT w.* FROM newest_of_user n,
    LATERAL (SELECT * FROM waiting WHERE user_id < n.user_id ORDER BY user_id DESC, created_at DESC LIMIT 1) w
)
UPDATE files SET text_attempts = 1, text_retry_at = :lease_end
WHERE file_id = (
  SELECT file_id FROM files WHERE file_id = ANY (coalesce(
    (SELECT array_agg(file_id) FROM (SELECT * FROM waiting ORDER BY created_at DESC LIMIT 100) w WHERE user_id <> ALL (:busy_users)),
    (SELECT array_agg(file_id) FROM newest_of_user WHERE user_id <> ALL (:busy_users))))
    AND text_attempts <= 0
  ORDER BY created_at DESC LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED)
RETURNING file_id AS file, user_id AS sender, name, content_type, is_clean IS FALSE AS is_infected, text_attempts AS attempt

-- name: claim_retry
-- A file that the virus scanner rejected has an infinite time, and is due while scanning is off.
UPDATE files SET text_attempts = greatest(text_attempts, 0) + 1, text_retry_at = :lease_end
WHERE file_id = (
  SELECT file_id FROM files WHERE (text_retry_at <= :now OR (text_retry_at = 'infinity' AND NOT :is_scanning)) AND user_id <> ALL (:busy_users)
  ORDER BY text_retry_at LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED)
RETURNING file_id AS file, user_id AS sender, name, content_type, is_clean IS FALSE AS is_infected, text_attempts AS attempt

-- name: claim_outdated_file
-- Claims nothing while a new file waits. The conditions are those of files_with_outdated_text and files_awaiting_text.
UPDATE files SET text_attempts = 1, text_retry_at = :lease_end
WHERE file_id = (
  SELECT file_id FROM files WHERE text_version < 1 AND text_attempts > 0 AND text_retry_at IS NULL AND (
    SELECT max(created_at) FROM files
    WHERE seq IS NOT NULL AND (text_attempts = 0 OR (text_attempts = -1 AND is_clean)) AND content_type !~ '^(image|audio|video)/') IS NULL
  ORDER BY created_at DESC LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED)
RETURNING file_id AS file, user_id AS sender, name, content_type, is_clean IS FALSE AS is_infected, text_attempts AS attempt

-- name: measure_new_files
-- Counts at most 10,000. It reports no age, because the files of an upgraded server can be years old.
SELECT count(*), NULL::timestamptz, min(:now::timestamptz)
FROM (
  SELECT FROM files WHERE seq IS NOT NULL AND (text_attempts = 0 OR (text_attempts = -1 AND is_clean)) AND content_type !~ '^(image|audio|video)/'
  ORDER BY created_at DESC LIMIT 10000) f

-- name: measure_retries
SELECT count(*), NULL::timestamptz, min(CASE WHEN isfinite(text_retry_at) THEN text_retry_at ELSE :now END)
FROM (SELECT text_retry_at FROM files WHERE text_retry_at < 'infinity' OR (text_retry_at = 'infinity' AND NOT :is_scanning) ORDER BY text_retry_at LIMIT 10000) f

-- name: measure_outdated_files
SELECT count(*), NULL::timestamptz, min(:now::timestamptz)
FROM (SELECT FROM files WHERE text_version < 1 AND text_attempts > 0 AND text_retry_at IS NULL ORDER BY created_at DESC LIMIT 10000) f

-- name: end_attempt
-- Matches nothing if the file was deleted or claimed again.
UPDATE files SET text_retry_at = :retry_at, text_version = CASE WHEN :is_final THEN 1 ELSE 0 END
WHERE file_id = :file_id AND text_attempts = :attempt

-- name: await_clean_verdict
UPDATE files SET text_attempts = -1, text_retry_at = 'infinity' WHERE file_id = :file_id AND text_attempts = :attempt
