-- name: copy_files
-- The lock keeps a source, and so its blob, until the copy is committed. A source that is being deleted is skipped,
-- because waiting for another room's transaction could deadlock. queued_forwards has the sources as of the ack.
WITH available AS (
  SELECT * FROM (SELECT * FROM files WHERE file_id = ANY (:source_ids::bigint[]) FOR KEY SHARE SKIP LOCKED) locked
  UNION ALL
  SELECT f.* FROM queued_forwards q, jsonb_populate_recordset(NULL::files, q.files) f
  WHERE q.room_id = :room_id AND q.user_id = :user_id AND q.client_id = :client_id::uuid
), source AS (
  SELECT DISTINCT ON (d.place) f.*, d.copy_id, d.place
  FROM unnest(:source_ids::bigint[], :copy_ids::bigint[]) WITH ORDINALITY AS d (file_id, copy_id, place)
  JOIN available f ON f.file_id = d.file_id
), shared AS (
  INSERT INTO file_copies (file_id, blob_id)
  SELECT s.copy_id, coalesce(c.blob_id, s.file_id) FROM source s LEFT JOIN file_copies c ON c.file_id = s.file_id
), copied AS (
  INSERT INTO files (file_id, room_id, user_id, seq, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, is_clean)
  SELECT copy_id, :room_id, :user_id, :seq, name, content_type, size, sha256, width, height, duration_ms, previews, now(), is_clean FROM source
  RETURNING *
)
SELECT {file} FROM copied f JOIN source s ON s.copy_id = f.file_id ORDER BY s.place
