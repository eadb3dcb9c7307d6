-- name: list_device_cursors
-- Each of the user's rooms, with its newest seq and the seq that the device has acknowledged.
SELECT r.room_id, r.last_seq, coalesce(c.last_seq, 0)
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN device_cursors c ON c.user_id = m.user_id AND c.device_id = :device_id AND c.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL ORDER BY r.room_id

-- name: advance_cursors
INSERT INTO device_cursors (user_id, device_id, room_id, last_seq)
SELECT :user_id, :device_id, r.room_id, least(d.seq, r.last_seq)
FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq) JOIN rooms r ON r.room_id = d.room_id
JOIN room_members m ON m.room_id = r.room_id AND m.user_id = :user_id AND m.left_at IS NULL
ORDER BY r.room_id
ON CONFLICT (user_id, device_id, room_id) DO UPDATE SET last_seq = excluded.last_seq, updated_at = now()
WHERE device_cursors.last_seq < excluded.last_seq

-- name: delete_unused
-- A device that is in use keeps its cursors in quiet rooms.
DELETE FROM device_cursors WHERE updated_at < now() - interval '365 days' AND (user_id, device_id) IN (
  SELECT user_id, device_id FROM device_cursors GROUP BY user_id, device_id HAVING max(updated_at) < now() - interval '365 days' LIMIT 500)
