-- name: insert_report
-- The lock orders this statement with retention and with the deletion of the room, which update the room's reports.
-- The reporter has not seen the Slack source.
INSERT INTO reports (report_id, room_id, seq, message_id, author_id, message_type, content, accepted_at, note_edited_at, snapshot, reporter_id,
  reason, created_at)
SELECT :report_id, room_id, seq, m.message_id, m.user_id, m.message_type,
  CASE WHEN seq > r.expired_seq OR note.edited_at IS NOT NULL THEN m.content END, m.accepted_at, note.edited_at,
  message_snapshot(m.client_id, c) #- ARRAY['details', 'extras', 'source'], :reporter_id, :reason, :now
FROM rooms r JOIN messages m USING (room_id) LEFT JOIN message_changes c USING (room_id, seq)
LEFT JOIN LATERAL (SELECT c.edited_at WHERE c.extras -> 'note' IS NOT NULL) note ON true
WHERE room_id = :room_id AND seq = :seq AND m.message_type <> 'deleted' FOR SHARE OF r
ON CONFLICT (room_id, seq, reporter_id) DO NOTHING

-- name: find_report_id
SELECT report_id FROM reports WHERE room_id = :room_id AND seq = :seq AND reporter_id = :reporter_id

-- name: find_report
SELECT s.room_id, s.seq, s.message_id, s.author_id, {snapshot}, s.snapshot IS NOT NULL AS has_snapshot, s.report_id, r.name, s.reporter_id,
  coalesce(s.reason, '—') AS reason, s.state, s.created_at
FROM reports s {snapshot_details} LEFT JOIN rooms r ON r.room_id = s.room_id
WHERE s.report_id = :report_id

-- name: list_reports
SELECT s.room_id, s.seq, s.message_id, s.author_id, {snapshot}, s.snapshot IS NOT NULL AS has_snapshot, s.report_id, r.name, s.reporter_id,
  coalesce(s.reason, '—') AS reason, s.state, s.created_at
FROM reports s {snapshot_details} LEFT JOIN rooms r ON r.room_id = s.room_id
WHERE s.state = :state AND s.report_id < :before ORDER BY s.report_id DESC LIMIT :limit

-- name: list_user_reports
SELECT room_id, seq, coalesce(reason, '—'), created_at FROM reports WHERE reporter_id = :user_id ORDER BY report_id

-- name: set_report_state
UPDATE reports SET state = :state, state_changed_at = now() WHERE report_id = :report_id AND state <> :state
RETURNING room_id, author_id, seq

-- name: count_open_reports
SELECT count(*) FROM reports WHERE state = 'open'

-- name: expire_copies
UPDATE reports r SET content = NULL WHERE (room_deleted OR note_edited_at IS NOT NULL) AND content IS NOT NULL
  AND coalesce(note_edited_at, accepted_at) < :now::timestamptz - interval '24 hours'
    * nullif(coalesce(retention_days, (SELECT days FROM room_retention WHERE room_id = r.room_id), :days::integer), 0)

-- name: erase_user
-- A reaction can be any word, so one that only this user made is removed as well.
UPDATE reports SET reason = CASE WHEN reporter_id <> :user_id THEN reason END, snapshot = (
  SELECT jsonb_set(rest, ARRAY['details', 'reactions'], to_jsonb(ARRAY(
    SELECT total FROM jsonb_array_elements(rest -> 'details' -> 'reactions') total
    WHERE rest -> 'responses' @> to_jsonb(ARRAY[[total ->> 0]]))), false)
  FROM snapshot_without_user(snapshot, :user_id) rest)
WHERE reporter_id = :user_id OR strpos(snapshot::text, :user_id::bigint::text) > 0

-- name: delete_closed
DELETE FROM reports WHERE report_id IN (
  SELECT report_id FROM reports WHERE state = 'closed' AND state_changed_at < now() - interval '365 days'
    AND NOT is_held(room_id, author_id) AND NOT is_held(room_id, reporter_id) LIMIT 1000 FOR UPDATE)
