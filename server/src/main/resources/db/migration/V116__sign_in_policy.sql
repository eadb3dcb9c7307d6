ALTER TABLE refresh_families ADD COLUMN sign_in_method text, ADD COLUMN authenticated_at timestamptz,
  ADD COLUMN provider text, ADD COLUMN provider_session_id text;
COMMENT ON COLUMN refresh_families.sign_in_method IS 'How the user authenticated. Null if a server up to 0.3.0 stored the row.';
COMMENT ON COLUMN refresh_families.authenticated_at IS 'When the user authenticated. A QR sign-in copies it from its source.';
COMMENT ON COLUMN refresh_families.provider IS 'The ID of the identity provider, after single sign-on.';
COMMENT ON COLUMN refresh_families.provider_session_id IS 'The sid claim of the ID token.';

ALTER TABLE assistant_tokens ADD COLUMN sign_in_method text, ADD COLUMN authenticated_at timestamptz;
COMMENT ON COLUMN assistant_tokens.sign_in_method IS 'Copied, with authenticated_at, from the credential that created the token.';

ALTER TABLE issued_tokens ADD COLUMN sign_in_method text, ADD COLUMN authenticated_at timestamptz;
COMMENT ON COLUMN issued_tokens.sign_in_method IS 'Copied, with authenticated_at, from the credential that created the token.';

-- In an issuer, k marks an API key and i an administrator, the last of whom signed in. The configured API key leaves no mark, so a
-- token of 0.3.0 without an issuer counts as an application's only if its owner could not have created it.
CREATE VIEW credential_sign_ins AS
SELECT c.credential_id, c.owner_id, c.user_id, c.active, c.authenticated_at, c.provider, c.provider_session_id,
  CASE WHEN c.method IN ('two_factor', 'passkey') AND NOT EXISTS (SELECT FROM second_steps s WHERE s.user_id = c.user_id)
    AND NOT EXISTS (SELECT FROM passkeys p WHERE p.user_id = c.user_id) THEN 'password' ELSE coalesce(c.method, 'unknown') END AS method
FROM (
  SELECT family_id, user_id, user_id, revoked_at IS NULL, coalesce(authenticated_at, created_at), provider, provider_session_id, sign_in_method
  FROM refresh_families
  UNION ALL
  SELECT t.token_id, t.user_id, coalesce(substring(t.issuer FROM '^.*i(\d+)')::bigint, t.user_id), true,
    coalesce(t.authenticated_at, t.created_at), NULL, NULL,
    coalesce(t.sign_in_method, CASE WHEN t.issuer LIKE '%k%' OR (coalesce(t.issuer, '') = '' AND u.password_hash IS NULL
      AND NOT EXISTS (SELECT FROM identities i WHERE i.user_id = u.user_id) AND NOT EXISTS (SELECT FROM passkeys p WHERE p.user_id = u.user_id)
      AND NOT EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id)) THEN 'application' END)
  FROM assistant_tokens t JOIN users u USING (user_id)
  UNION ALL
  SELECT t.token_id, t.user_id, coalesce(substring(t.issuer FROM '^.*i(\d+)')::bigint, t.user_id), NOT t.revoked AND t.expires_at > now(),
    coalesce(t.authenticated_at, t.created_at), NULL, NULL,
    CASE WHEN u.is_bot THEN 'application'
      ELSE coalesce(t.sign_in_method, CASE WHEN t.issuer LIKE '%k%' OR (coalesce(t.issuer, '') = '' AND NOT u.is_admin) THEN 'application' END) END
  FROM issued_tokens t JOIN users u USING (user_id)
) AS c (credential_id, owner_id, user_id, active, authenticated_at, provider, provider_session_id, method);
COMMENT ON VIEW credential_sign_ins IS 'Who signed in, how and when, for each session and each token that can derive from one. A second factor counts only while the user has one. Owner: feature.signin.';

CREATE TRIGGER log_credentials AFTER DELETE ON second_steps FOR EACH ROW EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON second_steps IS 'Logs the topic credentials.';

CREATE TRIGGER log_credentials AFTER DELETE ON passkeys FOR EACH ROW EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON passkeys IS 'Logs the topic credentials.';

CREATE FUNCTION sign_in_account_kind(admin boolean, user_manager boolean, guest boolean, emergency boolean) RETURNS text
LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN admin AND emergency THEN 'EMERGENCY_ADMIN' WHEN admin OR user_manager THEN 'ADMIN' WHEN guest THEN 'GUEST' ELSE 'MEMBER' END
$$;
COMMENT ON FUNCTION sign_in_account_kind IS 'The name of a constant of SignInPolicy.AccountKind.';
