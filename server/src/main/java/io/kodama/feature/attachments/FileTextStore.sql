-- name: save_shared_text
-- The update only locks the row, if another process has stored the same content meanwhile.
INSERT INTO document_texts AS d (sha256, format, passages, pages, chars, is_complete, duration_ms)
SELECT sha256, :format, :passages::text[], :pages::bigint[]::integer[], :chars, :is_complete, :duration_ms FROM files WHERE file_id = :file_id
ON CONFLICT (sha256, format) DO UPDATE SET chars = d.chars
RETURNING text_id

-- name: find_shared_text
-- The user knows that the content exists if the user has sent it before, or has forwarded it from a file that has this text.
SELECT d.text_id, d.chars, d.is_complete, d.duration_ms, EXISTS (
  SELECT FROM file_texts t JOIN files other USING (file_id) LEFT JOIN file_copies c USING (file_id)
  WHERE t.text_id = d.text_id
    AND (other.user_id = f.user_id OR coalesce(c.blob_id, t.file_id) = (SELECT blob_id FROM file_copies WHERE file_id = f.file_id))
) AS is_known_to_user
FROM files f JOIN document_texts d ON d.sha256 = f.sha256 AND d.format = :format WHERE f.file_id = :file_id

-- name: lock_shared_text
SELECT FROM document_texts WHERE text_id = :text_id FOR KEY SHARE

-- name: measure_own_text
SELECT coalesce(sum(length(passage)), 0) FROM file_texts, unnest(passages) AS passage WHERE file_id = :file_id

-- name: lock_text_numbers
SELECT pg_advisory_xact_lock(hashtext('file_texts'), 0)

-- name: save_text
-- The clock keeps a number from being used again after a restore, or after the newest text was deleted.
-- A file keeps its number if its passages stay the same, so that its message is not indexed again.
INSERT INTO file_texts (file_id, number, text_id, passages, pages)
SELECT :file_id, greatest(max(number) + 1, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint), nullif(:text_id::bigint, 0),
  :passages::text[], :pages::bigint[]::integer[]
FROM file_texts
ON CONFLICT (file_id) DO UPDATE SET text_id = excluded.text_id, passages = excluded.passages, pages = excluded.pages,
  number = CASE WHEN EXISTS (SELECT FROM document_texts d WHERE d.text_id = excluded.text_id AND d.passages = file_texts.passages)
    THEN file_texts.number ELSE excluded.number END
WHERE file_texts.text_id IS NULL

-- name: save_transcript
-- Numbers the text like save_text. No text is extracted from audio, so an existing row is a transcript.
INSERT INTO file_texts (file_id, number, passages, pages, transcribed_by)
SELECT :file_id, greatest(max(number) + 1, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint), :passages::text[], '{}', :host
FROM file_texts
ON CONFLICT (file_id) DO NOTHING
