-- Uploaded files. {file} expands to the public columns of a row with the alias f.

-- name: expect_file
-- The content is deleted after a day unless insert_file runs first.
INSERT INTO removed_files (file_id, removed_at) VALUES (:file_id, now() + interval '1 day')

-- name: add_file
WITH expected AS (DELETE FROM removed_files WHERE file_id = :file_id RETURNING file_id)
INSERT INTO files (file_id, room_id, user_id, name, content_type, size, sha256, width, height, duration_ms, previews, created_at)
SELECT file_id, :room_id, :user_id, :name, :content_type, :size, :sum, :width, :height, :duration_ms,
  :previews::bigint[]::integer[], :created_at
FROM expected

-- name: find_file
-- Visible to the members of its room. An unattached file is visible only to its uploader.
SELECT {file}, f.sha256 FROM files f
JOIN room_members p ON p.room_id = f.room_id AND p.user_id = :user_id AND p.left_at IS NULL
JOIN rooms r ON r.room_id = f.room_id
WHERE f.file_id = :file_id AND (f.seq IS NOT NULL OR f.user_id = :user_id)

-- name: visible_files
SELECT {file} FROM files f
JOIN room_members p ON p.room_id = f.room_id AND p.user_id = :user_id AND p.left_at IS NULL
JOIN rooms r ON r.room_id = f.room_id
WHERE f.file_id = ANY (:file_ids) AND (f.seq IS NOT NULL OR f.user_id = :user_id)

-- name: remove_file
-- Deletes the file if it is unattached. Returns its uploader and whether it is attached.
WITH found AS (
  SELECT f.file_id, f.user_id, f.seq FROM files f
  JOIN room_members p ON p.room_id = f.room_id AND p.user_id = :user_id AND p.left_at IS NULL
  JOIN rooms r ON r.room_id = f.room_id
  WHERE f.file_id = :file_id AND (f.seq IS NOT NULL OR f.user_id = :user_id)
  FOR UPDATE OF f
), gone AS (
  DELETE FROM files f USING found WHERE f.file_id = found.file_id AND found.user_id = :user_id AND found.seq IS NULL
)
SELECT user_id, seq IS NOT NULL FROM found

-- name: waiting_files
-- Counts the given files that the user uploaded to the room and that are still unattached.
SELECT count(*) FROM files WHERE file_id = ANY (:file_ids) AND room_id = :room_id AND user_id = :user_id AND seq IS NULL
  AND created_at > :since

-- name: files_of_room
-- Newest message first. :before_seq and :before_file come from the last row of the previous page, or are the maximum
-- values.
SELECT {file}, f.seq, f.user_id, m.accepted_at FROM files f
CROSS JOIN LATERAL (
  SELECT accepted_at FROM messages WHERE room_id = f.room_id AND seq = f.seq
  UNION ALL
  SELECT sent_at FROM message_changes WHERE room_id = f.room_id AND seq = f.seq AND sent_at IS NOT NULL LIMIT 1) m
WHERE f.room_id = :room_id AND f.seq IS NOT NULL AND (f.seq, f.file_id) < (:before_seq, :before_file)
ORDER BY f.seq DESC, f.file_id DESC LIMIT :limit

-- name: files_to_take
-- Locks the unattached files of a batch until the batch is written.
SELECT {file}, f.room_id, f.user_id FROM files f
WHERE f.file_id = ANY (:file_ids) AND f.seq IS NULL ORDER BY f.file_id FOR UPDATE

-- name: take_files
UPDATE files f SET seq = d.seq
FROM unnest(:taken_files::bigint[], :taken_seqs::bigint[]) AS d (file_id, seq) WHERE f.file_id = d.file_id

-- name: name_files
-- A message without text has its file names as its content.
UPDATE messages m SET content = d.content
FROM unnest(:named_rooms::bigint[], :named_seqs::bigint[], :contents::text[]) AS d (room_id, seq, content)
WHERE m.room_id = d.room_id AND m.seq = d.seq

-- name: all_files
-- Includes deleted files under a legal hold, which have no checksum.
SELECT {file}, f.sha256 FROM (
  (SELECT file_id, name, content_type, size, width, height, duration_ms, previews, sha256 FROM files
   WHERE file_id > :after ORDER BY file_id LIMIT :limit)
  UNION ALL
  (SELECT file_id, name, content_type, size, width, height, duration_ms, previews, NULL FROM held_files
   WHERE file_id > :after ORDER BY file_id LIMIT :limit)
) f ORDER BY f.file_id LIMIT :limit

-- name: count_files
SELECT (SELECT count(*) FROM files) + (SELECT count(*) FROM held_files)

-- name: removed_files
-- Files that were deleted at least :millis ago, by the database's clock.
SELECT file_id FROM removed_files WHERE removed_at <= now() - :millis * interval '1 ms' ORDER BY removed_at LIMIT :limit

-- name: forget_removed_files
DELETE FROM removed_files WHERE file_id = ANY (:file_ids)

-- name: drop_waiting_files
-- Files that were uploaded before :before and never attached.
DELETE FROM files WHERE file_id IN (SELECT file_id FROM files WHERE seq IS NULL AND created_at < :before LIMIT :limit)
