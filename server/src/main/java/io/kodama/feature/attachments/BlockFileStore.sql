-- name: claim_upload
-- The intake rejects a file after a day. One that is scheduled has an infinite created_at.
UPDATE files SET room_id = :room_id, embedded_at = now()
WHERE file_id = :file_id AND user_id = :user_id AND seq IS NULL AND embedded_at IS NULL
  AND isfinite(created_at) AND created_at > now() - interval '23 hours'

-- name: copy_image
-- The lock keeps the blob until the copy is committed. A bot can reuse its upload from a channel that it has not joined.
WITH source AS (
  SELECT f.*, coalesce(c.blob_id, f.file_id) AS blob_id
  FROM files f JOIN bots b ON b.user_id = :user_id
  LEFT JOIN file_copies c ON c.file_id = f.file_id
  LEFT JOIN rooms r ON r.room_id = f.room_id
  LEFT JOIN room_members m ON m.room_id = r.room_id AND m.user_id = b.user_id AND m.left_at IS NULL
  WHERE f.file_id = :file_id AND f.content_type = ANY (:types::text[])
    AND CASE WHEN f.user_id = b.user_id AND c.file_id IS NULL
      THEN f.seq IS NULL OR m.user_id IS NOT NULL OR r.room_type = 'channel'
      ELSE f.seq IS NOT NULL AND m.user_id IS NOT NULL AND 'read' = ANY (b.rights) END
  FOR KEY SHARE OF f
), shared AS (
  INSERT INTO file_copies (file_id, blob_id) SELECT :copy_id, blob_id FROM source
)
INSERT INTO files (file_id, room_id, user_id, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, is_clean)
SELECT :copy_id, :room_id, :user_id, name, content_type, size, sha256, width, height, duration_ms, previews, now(), is_clean FROM source
RETURNING file_id

-- name: find_attached
SELECT f.file_id FROM files f LEFT JOIN file_copies c ON c.file_id = f.file_id
WHERE f.room_id = :room_id AND f.seq = :seq
  AND coalesce(c.blob_id, f.file_id) = coalesce((SELECT blob_id FROM file_copies WHERE file_id = :file_id), :file_id)
ORDER BY f.file_id LIMIT 1
