-- name: attach_shown_files
UPDATE files f SET seq = :seq
WHERE f.file_id = ANY (:file_ids) AND f.room_id = :room_id AND f.user_id = :user_id AND f.seq IS NULL
RETURNING {file}

-- name: delete_replaced_copies
DELETE FROM files f USING file_copies c WHERE f.file_id = ANY (:file_ids) AND c.file_id = f.file_id RETURNING f.file_id
