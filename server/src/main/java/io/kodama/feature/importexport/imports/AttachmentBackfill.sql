-- name: upsert_message_files
INSERT INTO message_changes (room_id, seq, rev, files) VALUES (:room_id, :seq, :rev, :files::jsonb)
ON CONFLICT (room_id, seq) DO UPDATE SET rev = excluded.rev, files = excluded.files
