-- name: upsert_ban
-- Changes nothing if the same ban exists or the room was deleted.
INSERT INTO room_bans (room_id, user_id, until, banned_at)
SELECT room_id, :user_id, :until::timestamptz, :now FROM rooms WHERE room_id = :room_id
ON CONFLICT (room_id, user_id) DO UPDATE SET until = excluded.until, banned_at = excluded.banned_at
WHERE room_bans.until IS DISTINCT FROM excluded.until

-- name: delete_ban
DELETE FROM room_bans WHERE room_id = :room_id AND user_id = :user_id AND (until IS NULL OR until > now())

-- name: list_room_bans
SELECT b.user_id, b.until FROM room_bans b JOIN users u ON u.user_id = b.user_id
WHERE b.room_id = :room_id AND (b.until IS NULL OR b.until > now()) AND {user_visible} ORDER BY b.banned_at DESC, b.user_id

-- name: list_user_bans
SELECT room_id, banned_at, until FROM room_bans WHERE user_id = :user_id ORDER BY room_id

-- name: erase_user
DELETE FROM room_bans WHERE user_id = :user_id

-- name: delete_expired
DELETE FROM room_bans WHERE until < now()
