-- name: find_email_preference_to_export
SELECT enabled, language FROM email_recipients WHERE user_id = :user_id

-- name: list_saved_to_export
SELECT room_id, s.seq, s.remind_at, s.reminded_at
FROM saved_messages s JOIN room_members m USING (room_id, user_id)
WHERE user_id = :user_id AND m.left_at IS NULL ORDER BY s.number

-- name: list_scheduled_to_export
SELECT room_id, s.client_id, s.send_at, s.body
FROM scheduled_messages s JOIN room_members m USING (room_id, user_id)
WHERE user_id = :user_id AND m.left_at IS NULL AND s.body IS NOT NULL AND s.state IN ('waiting', 'failed')
ORDER BY s.send_at, s.scheduled_id

-- name: import_email_preference
INSERT INTO email_recipients (user_id, enabled, language)
SELECT user_id, :enabled, :language FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE
ON CONFLICT DO NOTHING

-- name: import_saved
-- The row in imported_messages keeps a repeated import from restoring an entry that the user has removed.
WITH first_import AS (
  INSERT INTO imported_messages (room_id, client_id, seq) VALUES (:room_id, :source_id::uuid, :seq)
  ON CONFLICT DO NOTHING RETURNING room_id, seq)
INSERT INTO saved_messages (room_id, seq, user_id, remind_at, reminded_at)
SELECT room_id, seq, :user_id, :remind_at::timestamptz, :reminded_at::timestamptz FROM first_import
ON CONFLICT DO NOTHING

-- name: import_scheduled
INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, state, reason, body, file_ids)
VALUES (:room_id, :user_id, :client_id::uuid, :send_at, 'failed', 'imported', jsonb_strip_nulls(:body::jsonb), '{}')
ON CONFLICT DO NOTHING
