-- Sessions (refresh token families) and their refresh tokens.

-- name: insert_family
-- Inserts nothing for a bot or a deactivated user, or if the credentials were revoked after :epoch. Waits for a
-- transaction that is revoking them.
INSERT INTO refresh_families (family_id, user_id, device_id, client, network, created_at)
SELECT :family_id, user_id, :device_id, :client, :network, :now FROM users
WHERE user_id = :user_id AND NOT deactivated AND NOT is_bot AND credential_epoch <= :epoch FOR SHARE

-- name: insert_refresh_token
INSERT INTO refresh_tokens (hash, family_id, expires_at) VALUES (:hash, :family_id, :expires_at)

-- name: lock_refresh_token
-- Locks the family, so that the second of two concurrent exchanges sees the first.
SELECT t.family_id, t.expires_at, t.used_at, f.user_id, f.device_id, f.revoked_at
FROM refresh_families f JOIN refresh_tokens t ON t.family_id = f.family_id
WHERE t.hash = :hash FOR UPDATE OF f, t

-- name: use_refresh_token
-- Marks a token and its siblings from the same exchange as used. The timestamp is later than all earlier ones,
-- regardless of clock skew between servers.
UPDATE refresh_tokens SET used_at = greatest(:now, (SELECT max(used_at) + interval '1 microsecond' FROM refresh_tokens
  WHERE family_id = :family_id))
WHERE family_id = :family_id AND used_at IS NULL

-- name: last_refresh
-- The time of a family's last token exchange.
SELECT max(used_at) FROM refresh_tokens WHERE family_id = :family_id

-- name: revoke_family
UPDATE refresh_families SET revoked_at = coalesce(revoked_at, :now) WHERE family_id = :family_id

-- name: revoke_family_of_token
UPDATE refresh_families f SET revoked_at = coalesce(f.revoked_at, :now)
FROM refresh_tokens t WHERE t.hash = :hash AND f.family_id = t.family_id

-- name: sign_ins_of_user
-- Sessions that can still be refreshed, most recently used first.
SELECT f.family_id, f.device_id, f.client, f.network, f.created_at, coalesce(max(t.used_at), f.created_at) AS last_used_at
FROM refresh_families f JOIN refresh_tokens t ON t.family_id = f.family_id
WHERE f.user_id = :user_id AND f.revoked_at IS NULL
GROUP BY f.family_id
HAVING max(t.expires_at) > :now
ORDER BY last_used_at DESC, f.family_id DESC
LIMIT 200

-- name: revoke_sign_in
UPDATE refresh_families SET revoked_at = :now WHERE user_id = :user_id AND family_id = :family_id AND revoked_at IS NULL

-- name: revoked_since
-- Sessions, bot tokens and recorded access tokens. Access tokens are returned with their expiry time until they expire.
SELECT family_id, revoked_at FROM refresh_families WHERE revoked_at >= :time
UNION ALL
SELECT token_id, ended_at FROM bot_tokens WHERE ended_at >= :time
UNION ALL
SELECT token_id, expires_at FROM issued_tokens WHERE revoked AND expires_at >= :time

-- name: has_signed_in_from
SELECT EXISTS (SELECT FROM users u JOIN refresh_families f ON f.user_id = u.user_id
  WHERE u.username_key = :username AND f.network = :place)

-- name: has_signed_in_on
SELECT EXISTS (SELECT FROM users u JOIN refresh_families f ON f.user_id = u.user_id
  WHERE u.username_key = :username AND f.device_id = :place)

-- name: delete_expired_tokens
-- Deletes a family's expired tokens.
DELETE FROM refresh_tokens WHERE family_id = :family_id AND expires_at < :now

-- name: delete_expired_families
-- Deletes sessions whose tokens all expired before a time, together with those tokens.
DELETE FROM refresh_families WHERE family_id IN (
  SELECT t.family_id FROM refresh_tokens t
  WHERE t.expires_at < :time
    AND NOT EXISTS (SELECT FROM refresh_tokens s WHERE s.family_id = t.family_id AND s.expires_at > t.expires_at)
  LIMIT :limit)

-- name: spend_ticket
INSERT INTO spent_tickets (hash, expires_at) VALUES (:hash, :until) ON CONFLICT DO NOTHING

-- name: delete_spent_tickets
DELETE FROM spent_tickets WHERE expires_at < :now
