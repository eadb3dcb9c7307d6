-- name: register_pending_file
-- The content is deleted after a day unless insert_file runs first.
INSERT INTO removed_files (file_id, removed_at) VALUES (:file_id, now() + interval '1 day')

-- name: insert_file
WITH expected AS (DELETE FROM removed_files WHERE file_id = :file_id RETURNING file_id)
INSERT INTO files (file_id, room_id, user_id, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, is_clean)
SELECT file_id, :room_id, :user_id, :name, :content_type, :size, :sum, :width, :height, :duration_ms,
  :previews::bigint[]::integer[], :created_at, nullif(:is_clean, false)
FROM expected

-- name: find_file
-- Visible to the members of its room. An unattached or staged file is visible only to its uploader.
SELECT {file}, f.sha256, f.is_clean FROM files f
JOIN room_members p ON p.room_id = f.room_id AND p.user_id = :user_id AND p.left_at IS NULL
JOIN rooms r ON r.room_id = f.room_id
WHERE f.file_id = :file_id AND (f.seq IS NOT NULL OR f.user_id = :user_id)
UNION ALL
SELECT {file}, f.sha256, f.is_clean FROM files f WHERE f.file_id = :file_id AND f.room_id = f.file_id AND f.user_id = :user_id

-- name: find_in_open_channels
SELECT {file}, f.sha256, f.is_clean FROM files f JOIN rooms r ON r.room_id = f.room_id
WHERE f.file_id = ANY (:file_ids) AND f.seq IS NOT NULL AND {may_preview}

-- name: find_visible_files
SELECT {file} FROM files f
JOIN room_members p ON p.room_id = f.room_id AND p.user_id = :user_id AND p.left_at IS NULL
JOIN rooms r ON r.room_id = f.room_id
WHERE f.file_id = ANY (:file_ids) AND (f.seq IS NOT NULL OR f.user_id = :user_id)

-- name: find_readable_files
-- The files of find_visible_files, and with :preview those of find_in_open_channels.
SELECT {file}, f.room_id, f.seq IS NOT NULL AS is_sent, f.is_clean, p.user_id IS NOT NULL AS is_member,
  f.content_type LIKE 'audio/%' AND EXISTS (SELECT FROM file_texts t WHERE t.file_id = f.file_id AND t.transcribed_by IS NOT NULL OFFSET 0) AS has_transcript
FROM files f JOIN rooms r ON r.room_id = f.room_id
LEFT JOIN room_members p ON p.room_id = f.room_id AND p.user_id = :user_id AND p.left_at IS NULL
WHERE f.file_id = ANY (:file_ids)
  AND CASE WHEN p.user_id IS NOT NULL THEN f.seq IS NOT NULL OR f.user_id = :user_id ELSE :preview AND f.seq IS NOT NULL AND {may_preview} END

-- name: delete_file
-- Deletes the file if it is unattached. Returns its uploader and whether it is attached.
WITH found AS (
  SELECT f.file_id, f.user_id, f.seq FROM files f
  JOIN room_members p ON p.room_id = f.room_id AND p.user_id = :user_id AND p.left_at IS NULL
  JOIN rooms r ON r.room_id = f.room_id
  WHERE f.file_id = :file_id AND (f.seq IS NOT NULL OR f.user_id = :user_id)
  FOR NO KEY UPDATE OF f
), gone AS (
  DELETE FROM files f USING found WHERE f.file_id = found.file_id AND found.user_id = :user_id AND found.seq IS NULL
)
SELECT user_id, seq IS NOT NULL FROM found

-- name: list_room_files
-- Newest message first. :before_seq and :before_file come from the last row of the previous page, or are the maximum
-- values.
SELECT {file}, f.seq, f.user_id, m.accepted_at FROM files f
CROSS JOIN LATERAL ({file_sent_at}) m
WHERE f.room_id = :room_id AND f.seq IS NOT NULL AND (f.seq, f.file_id) < (:before_seq, :before_file)
ORDER BY f.seq DESC, f.file_id DESC LIMIT :limit

-- name: find_scan_state
SELECT room_id, is_clean IS TRUE, is_clean IS FALSE FROM files WHERE file_id = :file_id

-- name: save_verdict
UPDATE files SET is_clean = :is_clean WHERE file_id = :file_id

-- name: find_shared_blob
SELECT blob_id FROM file_copies WHERE file_id = :file_id

-- name: list_all_files
-- Includes deleted files under a legal hold, which have no checksum. A shared blob is listed once, under its own id.
WITH kept AS NOT MATERIALIZED (
  SELECT file_id, name, content_type, size, width, height, duration_ms, previews, sha256 FROM files
  UNION ALL
  SELECT file_id, name, content_type, size, width, height, duration_ms, previews, NULL::bytea FROM held_files
)
SELECT DISTINCT ON (f.file_id) {file}, f.sha256 FROM (
  (SELECT * FROM kept k WHERE file_id > :after AND NOT EXISTS (SELECT FROM file_copies c WHERE c.file_id = k.file_id)
   ORDER BY file_id LIMIT :limit)
  UNION ALL
  (SELECT DISTINCT ON (blob_id) blob_id, name, content_type, size, width, height, duration_ms, previews, sha256
   FROM file_copies JOIN kept USING (file_id) WHERE blob_id > :after ORDER BY blob_id LIMIT :limit)
) f ORDER BY f.file_id LIMIT :limit

-- name: count_files
SELECT count(DISTINCT coalesce(blob_id, file_id))
FROM (SELECT file_id FROM files UNION ALL SELECT file_id FROM held_files) f LEFT JOIN file_copies USING (file_id)

-- name: list_deleted_files
-- Files that were deleted at least :millis ago, by the database's clock. A shared blob waits until its copies are purged.
SELECT file_id FROM removed_files r
WHERE removed_at <= now() - :millis * interval '1 ms' AND NOT EXISTS (SELECT FROM file_copies c WHERE c.blob_id = r.file_id)
  AND file_id NOT IN (SELECT unnest(file_ids) FROM queued_forwards)
ORDER BY removed_at LIMIT :limit

-- name: mark_files_purged
WITH copies AS (DELETE FROM file_copies WHERE file_id = ANY (:file_ids))
DELETE FROM removed_files WHERE file_id = ANY (:file_ids)

-- name: delete_unattached_files
-- Files that were uploaded before :before and never attached. An image in blocks stays for a year, or for the retention period.
DELETE FROM files WHERE file_id IN (SELECT file_id FROM files WHERE seq IS NULL AND created_at < :before
  AND (embedded_at IS NULL OR embedded_at < :before::timestamptz - least(365, (SELECT nullif(retention_days, 0) FROM team_settings)) * interval '1 day')
  LIMIT :limit)

-- name: postpone_overdue_files
-- Selects files like delete_unattached_files and list_deleted_files. The trigger on files keeps the rows inserted here.
WITH unattached AS (DELETE FROM files WHERE seq IS NULL AND created_at < :before
  AND (embedded_at IS NULL OR embedded_at < :before::timestamptz - least(365, (SELECT nullif(retention_days, 0) FROM team_settings)) * interval '1 day')
  RETURNING file_id)
INSERT INTO removed_files (file_id, removed_at)
SELECT file_id, now() + :delay_millis * interval '1 ms' FROM (
  SELECT file_id FROM unattached
  UNION
  SELECT file_id FROM removed_files r
  WHERE removed_at <= now() - :millis * interval '1 ms' AND NOT EXISTS (SELECT FROM file_copies c WHERE c.blob_id = r.file_id)
) overdue ORDER BY file_id
ON CONFLICT (file_id) DO UPDATE SET removed_at = excluded.removed_at

-- name: erase_user
-- Does nothing when it is repeated, because an import may then be about to attach the files of a deleted user.
DELETE FROM files f USING users u WHERE u.user_id = :user_id AND NOT u.former AND f.user_id = u.user_id AND f.seq IS NULL
