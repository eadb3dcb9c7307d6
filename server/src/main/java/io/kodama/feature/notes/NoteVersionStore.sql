-- name: list_note_versions
SELECT {budgeted} rev, user_id AS editor_id, edited_at, content FROM note_versions
WHERE room_id = :room_id AND seq = :seq AND rev < :before ORDER BY rev DESC LIMIT :limit

-- name: list_editor_versions
SELECT number, room_id, seq, rev, edited_at, content FROM note_versions
WHERE user_id = :user_id AND number < :before ORDER BY number DESC LIMIT :limit
