-- name: put_skipped_item
WITH expired AS (
  DELETE FROM job_skipped_items WHERE skipped_at < :now::timestamptz - interval '90 days' AND (job, item) <> (:job, :item)
)
INSERT INTO job_skipped_items (job, item, effect, skipped_at) VALUES (:job, :item, :effect, :now)
ON CONFLICT (job, item) DO UPDATE SET effect = excluded.effect, skipped_at = excluded.skipped_at

-- name: delete_skipped_item
DELETE FROM job_skipped_items WHERE job = :job AND item = :item

-- name: list_skipped_items
SELECT item, skipped_at FROM job_skipped_items WHERE job = :job

-- name: summarize_skipped_items
SELECT job, max(effect), count(*), array_to_string((array_agg(item ORDER BY skipped_at DESC, item))[1 : :limit::int], ', ')
FROM job_skipped_items WHERE skipped_at > :since GROUP BY job ORDER BY job
