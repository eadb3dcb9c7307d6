-- name: begin_attempt
-- The count must survive a crash of the server, not of PostgreSQL, so no statement waits for the disk.
INSERT INTO job_attempts AS a (job, item) VALUES (:job, :item)
ON CONFLICT (job, item) DO UPDATE SET attempts = a.attempts + 1, started_at = now()
WHERE :overlap_s = 0 OR a.started_at < now() - :overlap_s * interval '1 s'
RETURNING attempts, set_config('synchronous_commit', 'off', true)

-- name: begin_batch
-- Counts the first attempts, and returns whether an earlier attempt of any item did not finish.
WITH begun AS (INSERT INTO job_attempts (job, item) SELECT :job, unnest(:items::text[]) ORDER BY 2 ON CONFLICT DO NOTHING)
SELECT count(*) > 0, set_config('synchronous_commit', 'off', true) FROM job_attempts
WHERE job = :job AND item = ANY (:items) AND (attempts > 1 OR started_at < now() - :overlap_s * interval '1 s')

-- name: end_attempts
DELETE FROM job_attempts WHERE job = :job AND item IN (
  SELECT item FROM job_attempts WHERE job = :job AND item = ANY (:items) FOR UPDATE SKIP LOCKED)
RETURNING set_config('synchronous_commit', 'off', true)
