-- The current database objects of feature.email. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Email addresses that users have entered but not verified.
CREATE TABLE email_changes (
  user_id bigint NOT NULL,
  email text NOT NULL,
  language text NOT NULL,
  -- Null until the verification email is composed.
  code_hash text,
  expires_at timestamptz NOT NULL,
  CONSTRAINT email_changes_pkey PRIMARY KEY (user_id),
  CONSTRAINT email_changes_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);

-- Recent emails that count against a user's rate limit.
CREATE TABLE email_usage (
  user_id bigint NOT NULL,
  kind text NOT NULL,
  expires_at timestamptz NOT NULL,
  CONSTRAINT email_usage_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE,
  CONSTRAINT email_usage_kind_check CHECK (kind = ANY (ARRAY['invite'::text, 'reset'::text, 'verify'::text])) NOT VALID
);
CREATE INDEX email_usage_user ON email_usage (user_id, kind, expires_at);

-- The queue of outgoing email for invitations, password resets and address changes.
CREATE TABLE letters (
  letter_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  kind text NOT NULL,
  -- The username or address that was entered in the form.
  typed text,
  user_id bigint,
  code_id bigint,
  language text NOT NULL,
  attempts integer NOT NULL DEFAULT 0,
  created_at timestamptz NOT NULL,
  due_at timestamptz NOT NULL,
  CONSTRAINT letters_pkey PRIMARY KEY (letter_id),
  CONSTRAINT letters_code_id_fkey FOREIGN KEY (code_id) REFERENCES codes(code_id) ON DELETE CASCADE,
  CONSTRAINT letters_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE,
  CONSTRAINT letters_kind_check CHECK (kind = ANY (ARRAY['forgotten'::text, 'reset'::text, 'invite'::text, 'join'::text, 'verify'::text, 'changed'::text])) NOT VALID
);
CREATE INDEX letters_code ON letters (code_id);
CREATE INDEX letters_due ON letters (due_at);
CREATE INDEX letters_user ON letters (user_id);
-- Trigger log_letters: feature.email

-- Logs the topic letters. Purpose: change signal.
CREATE TRIGGER log_letters AFTER INSERT OR DELETE OR UPDATE ON letters
  FOR EACH ROW
  EXECUTE FUNCTION log_change('letters');

CREATE FUNCTION revoke_email_links()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM codes WHERE user_id = NEW.user_id AND kind = 'reset';
  DELETE FROM email_changes WHERE user_id = NEW.user_id;
  RETURN NULL;
END $function$;

-- Revokes the user's password reset and verification links. Purpose: cascade.
CREATE TRIGGER users_email_changed AFTER UPDATE OF email ON users
  FOR EACH ROW WHEN (lower(old.email) IS DISTINCT FROM lower(new.email))
  EXECUTE FUNCTION revoke_email_links();
