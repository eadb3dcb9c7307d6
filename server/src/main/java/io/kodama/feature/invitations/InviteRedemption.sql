-- name: find_invite
SELECT c.code_id AS id, c.uses_left, c.expires_at, c.user_id AS inviter, u.display_name AS invited_by, c.email, c.issuer,
  u.is_admin AS by_admin, c.for_guests AS guest, c.guest_seconds AS guest_expires_in,
  u.is_user_manager AS by_user_manager
FROM codes c LEFT JOIN users u ON u.user_id = c.user_id
WHERE c.hash = :hash AND c.kind = 'invite' AND c.expires_at > :now AND u.is_guest IS NOT TRUE

-- name: lock_invite
SELECT c.code_id AS id, c.uses_left, c.expires_at, c.user_id AS inviter, u.display_name AS invited_by, c.email, c.issuer,
  u.is_admin AS by_admin, c.for_guests AS guest, c.guest_seconds AS guest_expires_in,
  u.is_user_manager AS by_user_manager
FROM codes c LEFT JOIN users u ON u.user_id = c.user_id
WHERE c.hash = :hash AND c.kind = 'invite' AND c.expires_at > :now AND u.is_guest IS NOT TRUE FOR NO KEY UPDATE OF c

-- name: list_invite_rooms
-- The rooms to which the inviter may still add members.
SELECT r.room_id, r.name FROM codes c
JOIN room_members m ON m.room_id = ANY (c.room_ids) AND m.user_id = c.user_id AND m.left_at IS NULL AND m.role <> 'member'
JOIN rooms r ON r.room_id = m.room_id
WHERE c.code_id = :code_id ORDER BY r.room_id

-- name: has_used_invite
SELECT EXISTS (SELECT FROM code_uses WHERE code_id = :code_id AND user_id = :user_id)

-- name: record_invite_use
WITH used AS (INSERT INTO code_uses (code_id, user_id) VALUES (:code_id, :user_id))
UPDATE codes SET uses_left = uses_left - 1 WHERE code_id = :code_id
