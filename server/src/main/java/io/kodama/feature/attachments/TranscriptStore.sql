-- name: find_transcript
SELECT array_to_string(passages, ''), transcribed_by FROM file_texts WHERE file_id = :file_id AND transcribed_by IS NOT NULL
UNION ALL
SELECT transcript, transcribed_by FROM held_files WHERE file_id = :file_id AND transcribed_by IS NOT NULL

-- name: find_readable_transcripts
SELECT file_id, array_to_string(t.passages, ''), t.transcribed_by FROM file_texts t JOIN files f USING (file_id) JOIN rooms r USING (room_id)
WHERE file_id = ANY (:file_ids) AND t.transcribed_by IS NOT NULL AND f.seq IS NOT NULL AND f.is_clean IS NOT FALSE
  AND (EXISTS (SELECT FROM room_members WHERE room_id = r.room_id AND user_id = :user_id AND left_at IS NULL) OR {may_preview})

-- name: is_untranscribed
SELECT FROM files WHERE file_id = :file_id AND NOT EXISTS (SELECT FROM file_texts WHERE file_id = :file_id AND transcribed_by IS NOT NULL)

-- name: lock_transcribed_file
SELECT FROM files WHERE file_id = :file_id FOR KEY SHARE
