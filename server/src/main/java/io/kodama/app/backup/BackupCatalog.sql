-- name: list_backups
SELECT substr(key, length('backup.written.') + 1), value FROM installation WHERE key LIKE 'backup.written.%'

-- name: remove_backup
DELETE FROM installation WHERE key = 'backup.written.' || :name

-- name: was_in_use_at
-- Whether the time is between the creation of the first user and the newest message.
SELECT EXISTS (SELECT FROM users WHERE created_at < :time)
  AND EXISTS (SELECT FROM rooms r JOIN messages m ON m.room_id = r.room_id AND m.seq = r.last_seq WHERE m.accepted_at > :time)
