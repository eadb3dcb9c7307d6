-- name: list_drafts
SELECT room_id, thread_seq, rev, body, files FROM drafts WHERE user_id = :user_id AND body IS NOT NULL ORDER BY rev DESC

-- name: lock_user_drafts
SELECT pg_advisory_xact_lock(hashtext('drafts'), hashint8(user_id)) FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE

-- name: find_draft
SELECT room_id, thread_seq, rev, body, files, device_ids, write_seqs FROM drafts
WHERE user_id = :user_id AND room_id = :room_id AND thread_seq = :thread_seq

-- name: find_unsent_files
SELECT {file} FROM files f WHERE f.file_id = ANY (:file_ids) AND f.room_id = :room_id AND f.user_id = :user_id AND f.seq IS NULL
ORDER BY f.file_id FOR NO KEY UPDATE

-- name: save_draft
-- Returns no row if the user's drafts would exceed a limit.
INSERT INTO drafts (user_id, room_id, thread_seq, rev, body, files, file_ids, device_ids, write_seqs)
SELECT :user_id, :room_id, :thread_seq, coalesce(max(rev), 0) + 1, :body::text, :files::text, :file_ids::bigint[],
  :device_ids::text[], :write_seqs::bigint[]
FROM (
  SELECT rev, CASE WHEN (room_id, thread_seq) <> (:room_id, :thread_seq)
    THEN octet_length(body) + coalesce(octet_length(files), 0) END AS other_bytes
  FROM drafts WHERE user_id = :user_id
) d
HAVING :body::text IS NULL
  OR count(other_bytes) < :max_drafts AND coalesce(sum(other_bytes), 0) + octet_length(concat(:body::text, :files::text)) <= :max_bytes
ON CONFLICT (user_id, room_id, thread_seq) DO UPDATE SET rev = excluded.rev, body = excluded.body, files = excluded.files,
  file_ids = excluded.file_ids, device_ids = excluded.device_ids, write_seqs = excluded.write_seqs
RETURNING room_id, thread_seq, rev, body, files

-- name: prune_deleted_drafts
DELETE FROM drafts WHERE user_id = :user_id AND body IS NULL AND rev <= (
  SELECT rev FROM drafts WHERE user_id = :user_id AND body IS NULL ORDER BY rev DESC OFFSET 1000 LIMIT 1)

-- name: erase_user
DELETE FROM drafts WHERE user_id = :user_id
