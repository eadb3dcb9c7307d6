-- Updates each room's last sequence number and message time.
-- 1: the room IDs
UPDATE rooms r SET last_seq = m.last_seq, last_message_at = m.last_at
FROM (SELECT room_id, max(seq) AS last_seq, max(accepted_at) AS last_at FROM messages WHERE room_id = ANY (?)
      GROUP BY room_id) m
WHERE r.room_id = m.room_id
