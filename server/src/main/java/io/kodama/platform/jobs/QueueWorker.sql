-- name: begin_attempt
-- The count must survive a crash of the server, not of PostgreSQL, so neither statement waits for the disk.
INSERT INTO job_attempts AS a (job, item) VALUES (:job, :item)
ON CONFLICT (job, item) DO UPDATE SET attempts = a.attempts + 1, started_at = now()
RETURNING attempts, set_config('synchronous_commit', 'off', true)

-- name: end_attempt
DELETE FROM job_attempts WHERE job = :job AND item = :item RETURNING set_config('synchronous_commit', 'off', true)
