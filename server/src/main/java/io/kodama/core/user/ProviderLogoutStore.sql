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
