-- Sign-ins ("families") and their refresh tokens.

-- name: insert_family
-- Not for a bot or a deactivated user, nor if the credentials were revoked after :epoch; waits for a transaction that does so.
INSERT INTO refresh_families (family_id, user_id, device_id, client, network, created_at)
SELECT :family_id, user_id, :device_id, :client, :network, :now FROM users
WHERE user_id = :user_id AND NOT deactivated AND NOT is_bot AND credential_epoch <= :epoch FOR SHARE

-- name: insert_refresh_token
INSERT INTO refresh_tokens (hash, family_id, expires_at) VALUES (:hash, :family_id, :expires_at)

-- name: lock_refresh_token
-- Locks the family, so that of two exchanges of one token the second sees the first.
SELECT t.family_id, t.expires_at, t.used_at, f.user_id, f.device_id, f.revoked_at
FROM refresh_families f JOIN refresh_tokens t ON t.family_id = f.family_id
WHERE t.hash = :hash FOR UPDATE OF f, t

-- name: use_refresh_token
-- Uses a token, and with it the others that came of the same exchange, at a time later than all before it, whatever the
-- servers' clocks say.
UPDATE refresh_tokens SET used_at = greatest(:now, (SELECT max(used_at) + interval '1 microsecond' FROM refresh_tokens
  WHERE family_id = :family_id))
WHERE family_id = :family_id AND used_at IS NULL

-- name: last_refresh
-- When a family's tokens were exchanged last.
SELECT max(used_at) FROM refresh_tokens WHERE family_id = :family_id

-- name: revoke_family
UPDATE refresh_families SET revoked_at = coalesce(revoked_at, :now) WHERE family_id = :family_id

-- name: revoke_family_of_token
UPDATE refresh_families f SET revoked_at = coalesce(f.revoked_at, :now)
FROM refresh_tokens t WHERE t.hash = :hash AND f.family_id = t.family_id

-- name: sign_ins_of_user
-- Sign-ins that can still be renewed, the one used last first.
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
-- Sessions, bot tokens and recorded access tokens. The last are returned until they expire, with that time.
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
-- What of a family can no longer be used.
DELETE FROM refresh_tokens WHERE family_id = :family_id AND expires_at < :now

-- name: delete_expired_families
-- Sign-ins that are over: no token of theirs lived after a time. The tokens go with them.
DELETE FROM refresh_families WHERE family_id IN (
  SELECT t.family_id FROM refresh_tokens t
  WHERE t.expires_at < :time
    AND NOT EXISTS (SELECT FROM refresh_tokens s WHERE s.family_id = t.family_id AND s.expires_at > t.expires_at)
  LIMIT :limit)

-- name: spend_ticket
INSERT INTO spent_tickets (hash, expires_at) VALUES (:hash, :until) ON CONFLICT DO NOTHING

-- name: delete_spent_tickets
DELETE FROM spent_tickets WHERE expires_at < :now
