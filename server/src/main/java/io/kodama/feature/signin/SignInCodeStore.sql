-- name: upsert_sign_in_code
INSERT INTO sign_in_codes (family_id, hash, epoch, expires_at)
SELECT f.family_id, :hash, u.credential_epoch, :expires_at FROM refresh_families f JOIN users u ON u.user_id = f.user_id
WHERE f.family_id = :family_id
ON CONFLICT (family_id) DO UPDATE SET hash = excluded.hash, epoch = excluded.epoch, expires_at = excluded.expires_at

-- name: find_sign_in_code
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at, c.epoch, s.method, s.authenticated_at, s.provider,
  s.provider_session_id
FROM sign_in_codes c JOIN refresh_families f ON f.family_id = c.family_id JOIN users u ON u.user_id = f.user_id
  JOIN credential_sign_ins s ON s.credential_id = (SELECT family_id FROM sign_in_codes WHERE hash = :hash)
WHERE c.hash = :hash AND c.expires_at > :now AND f.revoked_at IS NULL AND NOT u.deactivated AND u.credential_epoch = c.epoch

-- name: consume_sign_in_code
-- The second of two concurrent uses deletes nothing.
DELETE FROM sign_in_codes WHERE hash = :hash

-- name: revoke_sign_in_code
DELETE FROM sign_in_codes WHERE family_id = :family_id
