-- name: claim_job
-- Leases the oldest job for longer than its downloads can take. The jobs of one message run one after another. Nothing is downloaded
-- for a job that has waited an hour, which bounds the queue. Links to slow sites must not delay other previews. A room therefore
-- holds at most half of a process's slots, and the last quarter is for senders without a running job.
WITH running AS (SELECT room_id, sender_bucket FROM link_preview_jobs WHERE due_at > now())
UPDATE link_preview_jobs SET due_at = now() + :seconds * interval '1 s'
WHERE job_id = (
  SELECT job_id FROM link_preview_jobs j
  WHERE due_at <= now()
    AND NOT EXISTS (SELECT FROM link_preview_jobs e WHERE e.room_id = j.room_id AND e.seq = j.seq AND e.job_id < j.job_id)
    AND room_id NOT IN (SELECT room_id FROM running GROUP BY room_id HAVING count(*) >= :slots / 2)
    AND ((SELECT count(*) FROM running) < :slots * 3 / 4 OR NOT EXISTS (SELECT FROM running r WHERE r.sender_bucket = j.sender_bucket))
  ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
RETURNING job_id, room_id, seq, queued_at > now() - interval '1 hour' AND EXISTS (SELECT FROM team_settings WHERE link_previews)

-- name: delete_job
DELETE FROM link_preview_jobs WHERE job_id = :job_id

-- name: insert_image
INSERT INTO link_images (token, room_id, seq, jpeg) SELECT :token, room_id, :seq, :jpeg FROM rooms WHERE room_id = :room_id

-- name: find_image
SELECT room_id, seq, jpeg FROM link_images WHERE token = :token

-- name: delete_unused_images
DELETE FROM link_images WHERE room_id = :room_id AND seq = :seq AND token <> ALL (:used::text[])

-- name: get_backlog
SELECT count(*), min(queued_at), min(due_at) FROM link_preview_jobs
