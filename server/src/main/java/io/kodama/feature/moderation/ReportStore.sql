-- name: insert_report
-- The lock orders this statement with retention and with the deletion of the room, which update the room's reports.
INSERT INTO reports (report_id, room_id, seq, message_id, author_id, message_type, content, accepted_at, reporter_id, reason, created_at)
SELECT :report_id, room_id, :seq, :message_id, :author_id, :type, CASE WHEN :seq > expired_seq THEN :content END, :accepted_at,
  :reporter_id, :reason, :now
FROM rooms WHERE room_id = :room_id FOR SHARE
ON CONFLICT (room_id, seq, reporter_id) DO NOTHING

-- name: find_report_id
SELECT report_id FROM reports WHERE room_id = :room_id AND seq = :seq AND reporter_id = :reporter_id

-- name: find_report
SELECT p.report_id, p.room_id, r.name, p.seq, coalesce(p.content, '—'), p.author_id, p.reporter_id, coalesce(p.reason, '—'), p.state,
  p.created_at
FROM reports p LEFT JOIN rooms r ON r.room_id = p.room_id WHERE p.report_id = :report_id

-- name: list_reports
SELECT {budgeted} p.report_id, p.room_id, r.name, p.seq, coalesce(p.content, '—'), p.author_id, p.reporter_id, coalesce(p.reason, '—'), p.state,
  p.created_at
FROM reports p LEFT JOIN rooms r ON r.room_id = p.room_id
WHERE p.state = :state AND p.report_id < :before ORDER BY p.report_id DESC LIMIT :limit

-- name: list_user_reports
SELECT room_id, seq, coalesce(reason, '—'), created_at FROM reports WHERE reporter_id = :user_id ORDER BY report_id

-- name: set_report_state
UPDATE reports SET state = :state, state_changed_at = now() WHERE report_id = :report_id AND state <> :state

-- name: count_open_reports
SELECT count(*) FROM reports WHERE state = 'open'

-- name: expire_in_deleted_rooms
UPDATE reports SET content = NULL WHERE room_deleted AND content IS NOT NULL
  AND accepted_at < :now::timestamptz - nullif(coalesce(retention_days, :days::integer), 0) * interval '24 hours'

-- name: erase_user
UPDATE reports SET reason = NULL WHERE reporter_id = :user_id

-- name: delete_closed
DELETE FROM reports WHERE report_id IN (
  SELECT report_id FROM reports WHERE state = 'closed' AND state_changed_at < now() - interval '365 days'
    AND NOT is_held(room_id, author_id) AND NOT is_held(room_id, reporter_id) LIMIT 1000 FOR UPDATE)
