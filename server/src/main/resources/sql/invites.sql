-- Invitations, stored in the codes table.

-- name: insert_invite
-- Inserts nothing if the user already has :most active invitations. :issuer is null for one that the operator creates
-- with a command.
INSERT INTO codes (code_id, kind, hash, user_id, room_ids, uses_left, email, created_at, expires_at, issuer)
SELECT :code_id, 'invite', :hash, :user_id, :room_ids::bigint[], :uses_left, :email, :now, :expires_at, :issuer
WHERE (SELECT count(*) FROM codes WHERE user_id = :user_id AND kind = 'invite' AND expires_at > :now
  AND uses_left IS DISTINCT FROM 0) < :most

-- name: list_invites
-- Active invitations, newest first. If :of_user is 0, returns those of all users, excluding self-registrations.
SELECT code_id, user_id, room_ids, uses_left, created_at, expires_at, email, undeliverable FROM codes
WHERE kind = 'invite' AND expires_at > :now AND uses_left IS DISTINCT FROM 0 AND user_id IS NOT NULL AND :of_user::bigint IN (0, user_id)
ORDER BY code_id DESC LIMIT :limit

-- name: find_invite
SELECT c.code_id, c.uses_left, c.expires_at, c.user_id, u.display_name, c.email, c.issuer, u.is_admin
FROM codes c LEFT JOIN users u ON u.user_id = c.user_id
WHERE c.hash = :hash AND c.kind = 'invite' AND c.expires_at > :now

-- name: lock_invite
SELECT c.code_id, c.uses_left, c.expires_at, c.user_id, u.display_name, c.email, c.issuer, u.is_admin
FROM codes c LEFT JOIN users u ON u.user_id = c.user_id
WHERE c.hash = :hash AND c.kind = 'invite' AND c.expires_at > :now FOR NO KEY UPDATE OF c

-- name: rooms_of_invite
-- The rooms to which the inviter may still add members.
SELECT r.room_id, r.name FROM codes c
JOIN room_members m ON m.room_id = ANY (c.room_ids) AND m.user_id = c.user_id AND m.left_at IS NULL AND m.role <> 'member'
JOIN rooms r ON r.room_id = m.room_id
WHERE c.code_id = :code_id ORDER BY r.room_id

-- name: has_used
SELECT EXISTS (SELECT FROM code_uses WHERE code_id = :code_id AND user_id = :user_id)

-- name: use_invite
WITH used AS (INSERT INTO code_uses (code_id, user_id) VALUES (:code_id, :user_id))
UPDATE codes SET uses_left = uses_left - 1 WHERE code_id = :code_id

-- name: renew_invite
-- Replaces the code of a valid email invitation and returns its recipient.
UPDATE codes c SET hash = :hash
WHERE c.code_id = :code_id AND c.email IS NOT NULL AND c.expires_at > :now AND c.uses_left > 0
RETURNING c.email, (SELECT display_name FROM users u WHERE u.user_id = c.user_id), c.expires_at

-- name: end_invite
-- The row remains for a while, so that revoking it again is not an error. If :of_user is 0, the inviter is not checked.
UPDATE codes c SET expires_at = least(o.expires_at, :now)
FROM (SELECT code_id, expires_at FROM codes WHERE code_id = :code_id AND kind = 'invite' AND :of_user::bigint IN (0, user_id)
  FOR UPDATE) o
WHERE c.code_id = o.code_id RETURNING o.expires_at > :now
