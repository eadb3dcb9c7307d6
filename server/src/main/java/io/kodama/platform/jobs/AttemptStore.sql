-- name: list_failures
SELECT item, attempts, started_at FROM job_attempts WHERE job = :job AND item = ANY (:items) AND attempts > 0

-- name: begin_attempts
-- Keeps the name of another process, whose crash may not have been detected yet.
INSERT INTO job_attempts AS a (job, item, attempts, started_at, process)
SELECT :job, unnest(:items::text[]), 0, :now, :process ORDER BY 2
ON CONFLICT (job, item) DO UPDATE SET process = coalesce(a.process, excluded.process)

-- name: cancel_attempts
UPDATE job_attempts SET process = NULL WHERE job = :job AND item = ANY (:items) AND process = :process

-- name: set_failures
INSERT INTO job_attempts AS a (job, item, attempts, started_at)
SELECT :job, unnest(:items::text[]), :attempts, :now ORDER BY 2
ON CONFLICT (job, item) DO UPDATE SET attempts = greatest(a.attempts, excluded.attempts), started_at = excluded.started_at, process = NULL

-- name: delete_attempts
DELETE FROM job_attempts WHERE job = :job AND item IN (
  SELECT item FROM job_attempts WHERE job = :job AND item = ANY (:items) ORDER BY item FOR UPDATE)
