ALTER TABLE users ADD COLUMN self_renamed boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN users.self_renamed IS 'The user made the last change of the username, so nothing links the account by that name.';

CREATE TABLE former_usernames (
  username_key text        PRIMARY KEY,
  user_id      bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  replaced_at  timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX former_usernames_by_user ON former_usernames (user_id);
COMMENT ON TABLE former_usernames IS 'Replaced usernames. They stay reserved, and still mention their user. Owner: core.user.';

CREATE FUNCTION protect_former_usernames() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock_shared(7205759403792793656);
  IF EXISTS (SELECT FROM former_usernames WHERE username_key = NEW.username_key) THEN
    RETURN NULL;
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER users_former_usernames BEFORE INSERT ON users FOR EACH ROW EXECUTE FUNCTION protect_former_usernames();
COMMENT ON TRIGGER users_former_usernames ON users IS 'Skips a new account that has a former username, as if the name were taken.';

CREATE TABLE email_changes (
  user_id    bigint      PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  email      text        NOT NULL,
  language   text        NOT NULL,
  code_hash  text,
  expires_at timestamptz NOT NULL
);
COMMENT ON TABLE email_changes IS 'Email addresses that users have entered but not verified. Owner: feature.email.';
COMMENT ON COLUMN email_changes.code_hash IS 'Null until the verification email is composed.';

CREATE FUNCTION revoke_email_links() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM codes WHERE user_id = NEW.user_id AND kind = 'reset';
  DELETE FROM email_changes WHERE user_id = NEW.user_id;
  RETURN NULL;
END $$;
CREATE TRIGGER users_email_changed AFTER UPDATE OF email ON users
  FOR EACH ROW WHEN (lower(OLD.email) IS DISTINCT FROM lower(NEW.email)) EXECUTE FUNCTION revoke_email_links();
COMMENT ON TRIGGER users_email_changed ON users IS 'Revokes the user''s password reset and verification links.';

ALTER TABLE letters DROP CONSTRAINT letters_kind_check;
ALTER TABLE letters ADD CONSTRAINT letters_kind_check CHECK (kind IN ('forgotten', 'reset', 'invite', 'join', 'verify', 'changed')) NOT VALID;
COMMENT ON TABLE letters IS 'The queue of outgoing email for invitations, password resets and address changes. Owner: feature.email.';
ALTER TABLE email_usage DROP CONSTRAINT email_usage_kind_check;
ALTER TABLE email_usage ADD CONSTRAINT email_usage_kind_check CHECK (kind IN ('invite', 'reset', 'verify')) NOT VALID;

ALTER TABLE scim_users ADD COLUMN deleted_external_id text;
COMMENT ON COLUMN scim_users.deleted_external_id IS 'The externalId before a SCIM DELETE, which identifies a returning user.';

ALTER TABLE ldap_users ADD COLUMN has_email boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN ldap_users.has_email IS 'The entry had an email address at the last sync. If it loses it, so does the account.';
