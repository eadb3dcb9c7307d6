-- name: revoke_provider_sessions
-- The subject's sessions without a sid or a recorded method may belong to the provider's session, so they end too.
UPDATE refresh_families SET revoked_at = :now
WHERE revoked_at IS NULL AND family_id = ANY (ARRAY(
  SELECT family_id FROM refresh_families WHERE provider = :provider AND provider_session_id = :sid
  UNION
  SELECT f.family_id FROM identities i JOIN refresh_families f USING (user_id)
  WHERE i.issuer = :issuer AND i.subject = :subject AND (f.provider = :provider OR f.sign_in_method IS NULL)
    AND (:sid::text IS NULL OR f.provider_session_id IS NULL)))
RETURNING user_id

-- name: lock_for_logout
SELECT pg_advisory_xact_lock(hashtext('provider logouts'), hashtext(:provider))

-- name: lock_for_sign_in
-- A concurrent logout either revokes the new session, or is visible to the next statement.
SELECT pg_advisory_xact_lock_shared(hashtext('provider logouts'), hashtext(:provider))

-- name: remember_logout
INSERT INTO spent_tickets (hash, expires_at) SELECT encode(sha256(convert_to(key, 'UTF8')), 'hex'), :until FROM unnest(:keys::text[]) AS key
ON CONFLICT (hash) DO UPDATE SET expires_at = greatest(spent_tickets.expires_at, excluded.expires_at)

-- name: find_logout
SELECT FROM spent_tickets
WHERE hash = ANY (ARRAY(SELECT encode(sha256(convert_to(key, 'UTF8')), 'hex') FROM unnest(:keys::text[]) AS key)) AND expires_at >= :until LIMIT 1

-- name: list_subjects
SELECT subject FROM identities WHERE user_id = :user_id
