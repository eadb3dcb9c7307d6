-- Invitations, which are codes.

-- name: insert_invite
-- Unless the user has :most that are good. :issuer is null for one that the operator creates with a command.
INSERT INTO codes (code_id, kind, hash, user_id, room_ids, uses_left, email, created_at, expires_at, issuer)
SELECT :code_id, 'invite', :hash, :user_id, :room_ids::bigint[], :uses_left, :email, :now, :expires_at, :issuer
WHERE (SELECT count(*) FROM codes WHERE user_id = :user_id AND kind = 'invite' AND expires_at > :now
  AND uses_left IS DISTINCT FROM 0) < :most

-- name: list_invites
-- Those that are good, the newest first; of everybody when :of_user is 0, but without what people asked for themselves.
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
-- Those to which the inviter could still add members.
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
-- Gives one that goes by e-mail another code, as long as it is good; answers whom it is for.
UPDATE codes c SET hash = :hash
WHERE c.code_id = :code_id AND c.email IS NOT NULL AND c.expires_at > :now AND c.uses_left > 0
RETURNING c.email, (SELECT display_name FROM users u WHERE u.user_id = c.user_id), c.expires_at

-- name: end_invite
-- It stays for a while, so that to end it again is no mistake. Whoever's it is when :of_user is 0.
UPDATE codes c SET expires_at = least(o.expires_at, :now)
FROM (SELECT code_id, expires_at FROM codes WHERE code_id = :code_id AND kind = 'invite' AND :of_user::bigint IN (0, user_id)
  FOR UPDATE) o
WHERE c.code_id = o.code_id RETURNING o.expires_at > :now
