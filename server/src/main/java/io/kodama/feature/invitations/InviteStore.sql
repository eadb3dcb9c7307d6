-- name: insert_invite
-- Inserts nothing if the user already has :most active invitations. :issuer is null for one that the operator creates
-- with a command.
INSERT INTO codes (code_id, kind, hash, user_id, room_ids, uses_left, email, created_at, expires_at, issuer, for_guests, guest_seconds)
SELECT :code_id, 'invite', :hash, :user_id, :room_ids::bigint[], :uses_left, :email, :now, :expires_at, :issuer, :for_guests, :guest_seconds
WHERE (SELECT count(*) FROM codes WHERE user_id = :user_id AND kind = 'invite' AND expires_at > :now
  AND uses_left IS DISTINCT FROM 0) < :most

-- name: list_invites
-- Active invitations, newest first. If :of_user is 0, returns those of all users, excluding self-registrations.
WITH active AS NOT MATERIALIZED (
  SELECT code_id, user_id, room_ids, uses_left, created_at, expires_at, email, undeliverable, for_guests, guest_seconds FROM codes
  WHERE kind = 'invite' AND expires_at > :now AND uses_left IS DISTINCT FROM 0 AND user_id IS NOT NULL)
(SELECT * FROM active WHERE :of_user::bigint = 0 ORDER BY code_id DESC LIMIT :limit)
UNION ALL
SELECT * FROM active WHERE user_id = :of_user
ORDER BY code_id DESC LIMIT :limit

-- name: replace_invite_code
-- Replaces the code of a valid email invitation and returns its recipient.
UPDATE codes c SET hash = :hash
WHERE c.code_id = :code_id AND c.email IS NOT NULL AND c.expires_at > :now AND c.uses_left > 0
RETURNING c.email, (SELECT display_name FROM users u WHERE u.user_id = c.user_id), c.expires_at

-- name: revoke_invite
-- The row remains for a while, so that revoking it again is not an error. If :of_user is 0, the inviter is not checked.
UPDATE codes c SET expires_at = least(o.expires_at, :now)
FROM (SELECT code_id, expires_at FROM codes WHERE code_id = :code_id AND kind = 'invite' AND :of_user::bigint IN (0, user_id)
  FOR UPDATE) o
WHERE c.code_id = o.code_id RETURNING o.expires_at > :now

-- name: erase_user
-- The email invitations that the user accepted or received. Those that the user created are revoked as credentials.
WITH used AS (DELETE FROM code_uses WHERE user_id = :user_id RETURNING code_id)
DELETE FROM codes WHERE email IS NOT NULL
  AND (code_id IN (SELECT code_id FROM used) OR lower(email) = (SELECT lower(email) FROM users WHERE user_id = :user_id))
