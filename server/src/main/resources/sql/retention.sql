-- How long messages are kept. :days is what holds for rooms without a rule of their own; 0 is for good.

-- name: rule_of_room
SELECT days FROM room_retention WHERE room_id = :room_id

-- name: set_rule
INSERT INTO room_retention (room_id, days) SELECT room_id, :days::integer FROM rooms WHERE room_id = :room_id FOR KEY SHARE
ON CONFLICT (room_id) DO UPDATE SET days = excluded.days

-- name: delete_rule
DELETE FROM room_retention WHERE room_id = :room_id

-- name: overdue_rooms
-- Rooms whose oldest message should be gone, with the moment since when; the longest overdue first. Where that lies
-- elsewhere (V39), its room says when it was accepted.
SELECT r.room_id, oldest.accepted_at + r.days * interval '24 hours' AS since
FROM (
  SELECT r.room_id, r.expired_seq, r.oldest_at, t.days FROM room_retention t JOIN rooms r ON r.room_id = t.room_id WHERE t.days > 0
  UNION ALL
  SELECT r.room_id, r.expired_seq, r.oldest_at, :days::integer FROM rooms r
  WHERE :days > 0 AND r.last_seq > r.expired_seq AND NOT EXISTS (SELECT FROM room_retention t WHERE t.room_id = r.room_id)
) r
CROSS JOIN LATERAL (
  SELECT coalesce((SELECT accepted_at FROM messages WHERE room_id = r.room_id AND seq = r.expired_seq + 1), r.oldest_at)
    AS accepted_at) oldest
WHERE oldest.accepted_at < :now::timestamptz - r.days * interval '24 hours'
ORDER BY since LIMIT :limit

-- name: take_turn
-- Until the transaction ends; answers whether no other server has it.
SELECT pg_try_advisory_xact_lock(7205759403792793622)

-- name: oldest_messages
-- The oldest messages of a room that are left, and whether the time of each is over.
SELECT m.seq, m.user_id, m.message_type = 'deleted', r.days > 0 AND m.accepted_at < :now::timestamptz - r.days * interval '24 hours'
FROM (
  SELECT r.room_id, r.expired_seq, coalesce(t.days, :days::integer) AS days
  FROM rooms r LEFT JOIN room_retention t ON t.room_id = r.room_id WHERE r.room_id = :room_id
) r
CROSS JOIN LATERAL (SELECT * FROM messages WHERE room_id = r.room_id AND seq > r.expired_seq ORDER BY seq LIMIT :limit) m
ORDER BY m.seq

-- name: pass_messages
-- Whoever kept them for later has nothing left of them.
WITH saved_gone AS (
  DELETE FROM saved_messages USING (SELECT expired_seq FROM rooms WHERE room_id = :room_id) r
  WHERE room_id = :room_id AND seq > r.expired_seq AND seq <= :seq)
UPDATE rooms SET expired_seq = :seq WHERE room_id = :room_id AND expired_seq < :seq
