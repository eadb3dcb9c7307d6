-- name: count_crashes
-- An attempt of a process that has shut down is not a failure.
WITH crashed AS (
  UPDATE job_processes SET seen_at = NULL, crashed_at = :now
  WHERE seen_at IS NOT NULL AND CASE WHEN name = :process THEN :is_start ELSE NOT :is_cluster OR seen_at < :silent_since END
  RETURNING name
)
UPDATE job_attempts SET attempts = attempts + (process IN (SELECT name FROM crashed))::int, process = NULL, started_at = :now
WHERE process IN (SELECT name FROM crashed) OR (process IS NOT NULL AND process NOT IN (SELECT name FROM job_processes))

-- name: delete_old_processes
DELETE FROM job_processes WHERE seen_at IS NULL AND crashed_at < :now::timestamptz - interval '1 day'

-- name: put_process
INSERT INTO job_processes (name, seen_at) VALUES (:process, :now) ON CONFLICT (name) DO UPDATE SET seen_at = excluded.seen_at

-- name: find_last_crash
SELECT crashed_at FROM job_processes WHERE crashed_at IS NOT NULL ORDER BY crashed_at DESC LIMIT 1

-- name: delete_process
DELETE FROM job_processes WHERE name = :process
