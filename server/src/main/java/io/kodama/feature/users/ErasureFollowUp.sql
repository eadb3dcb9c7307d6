-- name: lease_erasure
-- An erasure that fails, or that a legal hold delays, is due again after a day.
UPDATE user_erasures SET due_at = now() + interval '1 day'
WHERE user_id = (SELECT user_id FROM user_erasures WHERE due_at <= now() ORDER BY due_at DESC LIMIT 1 FOR UPDATE SKIP LOCKED)
RETURNING user_id

-- name: find_hold
-- A hold on the room, or on a user who may have written or voted in it.
SELECT FROM legal_holds h WHERE released_at IS NULL
  AND (room_id = :room_id OR EXISTS (SELECT FROM room_members m WHERE m.room_id = :room_id AND m.user_id = h.user_id))

-- name: finish_erasure
DELETE FROM user_erasures WHERE user_id = :user_id
