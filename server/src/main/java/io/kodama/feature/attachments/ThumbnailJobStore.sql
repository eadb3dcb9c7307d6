-- name: add_job
INSERT INTO thumbnail_jobs (blob_id, queued_at, due_at) VALUES (:blob_id, :now, :due_at) ON CONFLICT DO NOTHING

-- name: claim_job
-- Files that keep timing out wait for the others.
UPDATE thumbnail_jobs SET due_at = :lease_end, attempts = attempts + 1
WHERE blob_id = (SELECT blob_id FROM thumbnail_jobs WHERE due_at <= :now ORDER BY attempts, due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
RETURNING blob_id, attempts

-- name: postpone_job
UPDATE thumbnail_jobs SET due_at = :due_at WHERE blob_id = :blob_id

-- name: delete_job
DELETE FROM thumbnail_jobs WHERE blob_id = :blob_id

-- name: measure_backlog
SELECT count(*), min(queued_at), min(due_at) FROM thumbnail_jobs

-- name: list_files_of_blob
SELECT {file} FROM files f
WHERE f.file_id = ANY (ARRAY(SELECT file_id FROM file_copies WHERE blob_id = :blob_id) || :blob_id::bigint)

-- name: set_thumbnails
-- Waits for a transaction that is attaching the file, so a message either reads the new values or is returned here.
WITH updated AS (
  UPDATE files SET width = :width, height = :height, previews = :previews::bigint[]::integer[] WHERE file_id = :file_id RETURNING *
)
SELECT {file}, f.room_id, f.seq, f.user_id FROM updated f WHERE f.seq IS NOT NULL
