-- name: find_call_starter
-- The worker rejects a draft that is dated after its sender left the room.
SELECT least(:ended_at::timestamptz, m.left_at), r.room_type = 'channel'
FROM room_members m JOIN rooms r ON r.room_id = m.room_id WHERE m.room_id = :room_id AND m.user_id = :user_id
