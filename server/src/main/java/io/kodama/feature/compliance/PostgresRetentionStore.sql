-- name: lock_room_expiry
-- The last expired seq and the retention period in days; 0 means forever. :days is the default for rooms without their
-- own period.
SELECT r.expired_seq, coalesce(t.days, :days::integer) FROM rooms r LEFT JOIN room_retention t ON t.room_id = r.room_id
WHERE r.room_id = :room_id FOR NO KEY UPDATE OF r

-- name: find_retention_days
SELECT days FROM room_retention WHERE room_id = :room_id

-- name: upsert_retention_days
INSERT INTO room_retention (room_id, days) SELECT room_id, :days::integer FROM rooms WHERE room_id = :room_id FOR KEY SHARE
ON CONFLICT (room_id) DO UPDATE SET days = excluded.days

-- name: delete_retention_days
DELETE FROM room_retention WHERE room_id = :room_id

-- name: list_overdue_rooms
-- Rooms whose oldest message has expired, with the time of expiry, longest overdue first. A note that has outlived its neighbors
-- counts from its last edit.
SELECT r.room_id, oldest.accepted_at + r.days * interval '24 hours' AS since
FROM (
  SELECT r.room_id, r.expired_seq, r.oldest_at, t.days FROM room_retention t JOIN rooms r ON r.room_id = t.room_id WHERE t.days > 0
  UNION ALL
  SELECT r.room_id, r.expired_seq, r.oldest_at, :days::integer FROM rooms r
  WHERE :days > 0 AND r.last_seq > 0 AND NOT EXISTS (SELECT FROM room_retention t WHERE t.room_id = r.room_id)
) r
CROSS JOIN LATERAL (
  SELECT least({oldest_message_at}, min(edited_at)) AS accepted_at FROM (
    SELECT max(edited_at) AS edited_at FROM note_versions WHERE room_id = r.room_id AND seq <= r.expired_seq GROUP BY seq) n) oldest
WHERE oldest.accepted_at < :now::timestamptz - r.days * interval '24 hours'
ORDER BY since LIMIT :limit

-- name: list_note_edits
-- The last edit of each note up to :seq.
SELECT seq, max(edited_at) AS edited_at FROM note_versions WHERE room_id = :room_id AND seq <= :seq GROUP BY seq ORDER BY seq

-- name: delete_saved_notes
DELETE FROM saved_messages WHERE room_id = :room_id AND seq = ANY (:seqs::bigint[])

-- name: try_retention_lock
-- One lock for all rooms, held until the transaction ends. Returns false if another server has it.
SELECT pg_try_advisory_xact_lock(7205759403792793622)

-- name: advance_expired_seq
-- Also removes the expired messages from users' saved messages, except for the :kept notes. :oldest_at is the time of the
-- first message after :seq.
WITH saved_gone AS (
  DELETE FROM saved_messages USING (SELECT expired_seq FROM rooms WHERE room_id = :room_id) r
  WHERE room_id = :room_id AND seq > r.expired_seq AND seq <= :seq AND seq <> ALL (:kept::bigint[]))
UPDATE rooms SET expired_seq = :seq, oldest_at = :oldest_at
WHERE room_id = :room_id AND (expired_seq < :seq OR oldest_at IS DISTINCT FROM :oldest_at)
