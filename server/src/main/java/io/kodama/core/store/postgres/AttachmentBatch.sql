-- name: lock_unattached_files
-- Locks the unattached files of a batch until the batch is written.
SELECT {file}, f.room_id, f.user_id FROM files f
WHERE f.file_id = ANY (:file_ids) AND f.seq IS NULL ORDER BY f.file_id FOR UPDATE

-- name: attach_files
UPDATE files f SET seq = d.seq
FROM unnest(:taken_files::bigint[], :taken_seqs::bigint[]) AS d (file_id, seq) WHERE f.file_id = d.file_id

-- name: set_file_names_as_content
-- A message without text has its file names as its content.
UPDATE messages m SET content = d.content
FROM unnest(:named_rooms::bigint[], :named_seqs::bigint[], :contents::text[]) AS d (room_id, seq, content)
WHERE m.room_id = d.room_id AND m.seq = d.seq
