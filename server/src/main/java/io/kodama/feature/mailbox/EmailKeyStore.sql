-- name: find_email_keys
SELECT key, thread_seq FROM email_keys WHERE room_id = :room_id AND key = ANY (:keys)

-- name: insert_email_keys
-- A Message-ID stays with its first conversation, and a topic moves to its latest.
INSERT INTO email_keys (room_id, key, thread_seq)
SELECT :room_id, key, :thread_seq FROM unnest(CAST(:keys AS uuid[])) key ORDER BY key
ON CONFLICT (room_id, key) DO UPDATE SET thread_seq = excluded.thread_seq
WHERE excluded.key = ANY (:topics) AND excluded.thread_seq <> email_keys.thread_seq
