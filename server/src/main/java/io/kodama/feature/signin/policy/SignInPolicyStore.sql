-- name: find_sign_in_account
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at,
  sign_in_account_kind(u.is_admin, u.is_user_manager, u.is_guest, u.user_id = ANY (:emergency_admins)) AS kind,
  u.password_hash IS NOT NULL OR EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id) AS has_password,
  EXISTS (SELECT FROM second_steps s WHERE s.user_id = u.user_id) AS has_authenticator_app,
  (SELECT count(*) FROM passkeys p WHERE p.user_id = u.user_id) AS passkeys,
  ARRAY(SELECT provider FROM identities i WHERE i.user_id = u.user_id) AS providers, c.method, c.authenticated_at, c.provider,
  c.provider_session_id
FROM users u LEFT JOIN credential_sign_ins c ON c.credential_id = :credential_id
WHERE u.user_id = :user_id AND NOT u.deactivated

-- name: list_sign_in_accounts
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at,
  sign_in_account_kind(u.is_admin, u.is_user_manager, u.is_guest, u.user_id = ANY (:emergency_admins)) AS kind,
  u.password_hash IS NOT NULL OR EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id) AS has_password,
  EXISTS (SELECT FROM second_steps s WHERE s.user_id = u.user_id) AS has_authenticator_app,
  (SELECT count(*) FROM passkeys p WHERE p.user_id = u.user_id) AS passkeys,
  ARRAY(SELECT provider FROM identities i WHERE i.user_id = u.user_id) AS providers, u.email IS NOT NULL AS has_email
FROM users u WHERE u.user_id > :after AND NOT u.deactivated AND NOT u.is_bot ORDER BY u.user_id LIMIT 1000

-- name: list_active_admins
SELECT user_id FROM users WHERE is_admin AND NOT deactivated

-- name: record_second_factor
UPDATE refresh_families SET sign_in_method = 'two_factor'
WHERE family_id = :family_id AND coalesce(sign_in_method, 'unknown') IN ('password', 'unknown')

-- name: find_oldest_sign_in
SELECT min(authenticated_at) FROM credential_sign_ins WHERE active AND method <> 'application'

-- name: revoke_violations
-- :rejected lists pairs of an account kind and a method. Skips locked rows, so that it cannot deadlock with another revocation.
WITH found AS (
  SELECT c.credential_id FROM credential_sign_ins c JOIN users u USING (user_id)
  WHERE c.active AND c.method <> 'application' AND (c.authenticated_at <= :expired_until OR
    sign_in_account_kind(u.is_admin, u.is_user_manager, u.is_guest, u.user_id = ANY (:emergency_admins)) || ' ' || c.method = ANY (:rejected))
  LIMIT 1000
), sessions AS (
  UPDATE refresh_families SET revoked_at = :now WHERE family_id IN (
    SELECT family_id FROM refresh_families WHERE family_id IN (TABLE found) AND revoked_at IS NULL FOR UPDATE SKIP LOCKED)
  RETURNING user_id
), access_tokens AS (
  UPDATE issued_tokens SET revoked = true, revoked_at = :now WHERE token_id IN (
    SELECT token_id FROM issued_tokens WHERE token_id IN (TABLE found) AND NOT revoked FOR UPDATE SKIP LOCKED)
  RETURNING user_id
), mcp_tokens AS (
  DELETE FROM assistant_tokens WHERE token_id IN (SELECT token_id FROM assistant_tokens WHERE token_id IN (TABLE found) FOR UPDATE SKIP LOCKED)
  RETURNING user_id
)
TABLE sessions UNION TABLE access_tokens UNION TABLE mcp_tokens
