-- The current database objects of feature.signin. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Single sign-on links that take effect at the first sign-in.
CREATE TABLE expected_identities (
  identity_id bigint NOT NULL,
  provider text NOT NULL,
  subject text,
  email text,
  user_id bigint NOT NULL,
  created_at timestamptz NOT NULL,
  CONSTRAINT expected_identities_pkey PRIMARY KEY (identity_id),
  CONSTRAINT expected_identities_provider_email_key UNIQUE (provider, email),
  CONSTRAINT expected_identities_provider_subject_key UNIQUE (provider, subject),
  CONSTRAINT expected_identities_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE,
  CONSTRAINT expected_identities_by_one CHECK (num_nonnulls(subject, email) = 1)
);
CREATE INDEX expected_identities_user ON expected_identities (user_id);

-- Links between accounts and single sign-on identities.
CREATE TABLE identities (
  identity_id bigint NOT NULL,
  issuer text NOT NULL,
  subject text NOT NULL,
  user_id bigint NOT NULL,
  provider text NOT NULL,
  label text NOT NULL,
  created_at timestamptz NOT NULL,
  last_used_at timestamptz,
  -- The rooms that the provider's groups granted.
  room_ids bigint[] NOT NULL DEFAULT '{}'::bigint[],
  -- Whether a group of the provider made the user an administrator.
  gave_admin boolean NOT NULL DEFAULT false,
  CONSTRAINT identities_pkey PRIMARY KEY (identity_id),
  CONSTRAINT identities_issuer_subject_key UNIQUE (issuer, subject),
  CONSTRAINT identities_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
CREATE INDEX identities_user ON identities (user_id);
-- Trigger identity_rooms_revoked: feature.groups
-- Trigger state_rev_identity_mapped: feature.signin

-- Public keys of passkeys.
CREATE TABLE passkeys (
  passkey_id bigint NOT NULL,
  user_id bigint NOT NULL,
  credential_id text NOT NULL,
  public_key text NOT NULL,
  sign_count bigint NOT NULL,
  backup_eligible boolean NOT NULL,
  name text NOT NULL,
  created_at timestamptz NOT NULL,
  last_used_at timestamptz,
  CONSTRAINT passkeys_pkey PRIMARY KEY (passkey_id),
  CONSTRAINT passkeys_credential_id_key UNIQUE (credential_id),
  CONSTRAINT passkeys_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
CREATE INDEX passkeys_user ON passkeys (user_id);
-- Trigger log_credentials: feature.signin

-- Hashes of unused two-factor recovery codes.
CREATE TABLE recovery_codes (
  user_id bigint NOT NULL,
  hash text NOT NULL,
  CONSTRAINT recovery_codes_pkey PRIMARY KEY (user_id, hash),
  CONSTRAINT recovery_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES second_steps(user_id) ON DELETE CASCADE
);

-- TOTP secrets for two-factor authentication.
CREATE TABLE second_steps (
  user_id bigint NOT NULL,
  secret text NOT NULL,
  -- The time step of the last used code, to prevent replay.
  last_code bigint NOT NULL,
  created_at timestamptz NOT NULL,
  CONSTRAINT second_steps_pkey PRIMARY KEY (user_id),
  CONSTRAINT second_steps_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
-- Trigger log_credentials: feature.signin

-- The QR sign-in code of a session.
CREATE TABLE sign_in_codes (
  family_id bigint NOT NULL,
  hash text NOT NULL,
  epoch bigint NOT NULL,
  expires_at timestamptz NOT NULL,
  CONSTRAINT sign_in_codes_pkey PRIMARY KEY (family_id),
  CONSTRAINT sign_in_codes_hash_key UNIQUE (hash),
  CONSTRAINT sign_in_codes_family_id_fkey FOREIGN KEY (family_id) REFERENCES refresh_families(family_id) ON DELETE CASCADE
);

-- Who signed in, how and when, for each session and each token that can derive from one. A second factor counts only while the user has one.
CREATE VIEW credential_sign_ins AS
 SELECT credential_id, owner_id, user_id, active, authenticated_at, provider, provider_session_id,
        CASE
            WHEN (method = ANY (ARRAY['two_factor'::text, 'passkey'::text])) AND NOT (EXISTS ( SELECT
               FROM second_steps s
              WHERE s.user_id = c.user_id)) AND NOT (EXISTS ( SELECT
               FROM passkeys p
              WHERE p.user_id = c.user_id)) THEN 'password'::text
            ELSE COALESCE(method, 'unknown'::text)
        END AS method
   FROM ( SELECT refresh_families.family_id, refresh_families.user_id, refresh_families.user_id,
            refresh_families.revoked_at IS NULL AS "?column?",
            COALESCE(refresh_families.authenticated_at, refresh_families.created_at) AS "coalesce",
            refresh_families.provider, refresh_families.provider_session_id, refresh_families.sign_in_method
           FROM refresh_families
        UNION ALL
         SELECT t.token_id, t.user_id,
            COALESCE("substring"(t.issuer, '^.*i(\d+)'::text)::bigint, t.user_id) AS "coalesce", true,
            COALESCE(t.authenticated_at, t.created_at) AS "coalesce", NULL::text, NULL::text,
            COALESCE(t.sign_in_method,
                CASE
                    WHEN t.issuer ~~ '%k%'::text OR COALESCE(t.issuer, ''::text) = ''::text AND u.password_hash IS NULL AND NOT (EXISTS ( SELECT
                       FROM identities i
                      WHERE i.user_id = u.user_id)) AND NOT (EXISTS ( SELECT
                       FROM passkeys p
                      WHERE p.user_id = u.user_id)) AND NOT (EXISTS ( SELECT
                       FROM ldap_users l
                      WHERE l.user_id = u.user_id)) THEN 'application'::text
                    ELSE NULL::text
                END) AS "coalesce"
           FROM assistant_tokens t
             JOIN users u USING (user_id)
        UNION ALL
         SELECT t.token_id, t.user_id,
            COALESCE("substring"(t.issuer, '^.*i(\d+)'::text)::bigint, t.user_id) AS "coalesce",
            NOT t.revoked AND t.expires_at > now(), COALESCE(t.authenticated_at, t.created_at) AS "coalesce", NULL::text,
            NULL::text,
                CASE
                    WHEN u.is_bot THEN 'application'::text
                    ELSE COALESCE(t.sign_in_method,
                    CASE
                        WHEN t.issuer ~~ '%k%'::text OR COALESCE(t.issuer, ''::text) = ''::text AND NOT u.is_admin THEN 'application'::text
                        ELSE NULL::text
                    END)
                END AS "coalesce"
           FROM issued_tokens t
             JOIN users u USING (user_id)) c(credential_id, owner_id, user_id, active, authenticated_at, provider, provider_session_id, method);

-- Changes rooms.state_rev of the rooms that gain or lose this membership source. Purpose: change signal.
CREATE TRIGGER state_rev_identity_mapped AFTER UPDATE OF room_ids ON identities
  FOR EACH ROW WHEN (old.room_ids IS DISTINCT FROM new.room_ids)
  EXECUTE FUNCTION change_state_rev_of_linked_rooms();

-- Logs the topic credentials. Purpose: change signal.
CREATE TRIGGER log_credentials AFTER DELETE ON passkeys
  FOR EACH ROW
  EXECUTE FUNCTION log_change('credentials');

-- Logs the topic credentials. Purpose: change signal.
CREATE TRIGGER log_credentials AFTER DELETE ON second_steps
  FOR EACH ROW
  EXECUTE FUNCTION log_change('credentials');

-- The name of a constant of SignInPolicy.AccountKind.
CREATE FUNCTION sign_in_account_kind(admin boolean, user_manager boolean, guest boolean, emergency boolean)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT CASE WHEN admin AND emergency THEN 'EMERGENCY_ADMIN' WHEN admin OR user_manager THEN 'ADMIN' WHEN guest THEN 'GUEST' ELSE 'MEMBER' END
$function$;
