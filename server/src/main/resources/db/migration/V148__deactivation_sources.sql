ALTER TABLE users ADD COLUMN deactivated_by text[];
COMMENT ON COLUMN users.deactivated_by IS 'The sources of the deactivation. Null for an active account, and for an unknown source in 0.4.0 or earlier.';
COMMENT ON COLUMN ldap_users.suspended IS 'Whether a sync of 0.4.0 or earlier deactivated the account. Later releases use users.deactivated_by.';

CREATE FUNCTION clear_deactivation_sources() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.deactivated_by := NULL;
  RETURN NEW;
END
$$;
COMMENT ON FUNCTION clear_deactivation_sources IS 'Clears deactivated_by. Owner: core.user.';
CREATE TRIGGER users_reactivated BEFORE UPDATE OF deactivated ON users
  FOR EACH ROW WHEN (NOT NEW.deactivated AND NEW.deactivated_by IS NOT NULL) EXECUTE FUNCTION clear_deactivation_sources();
COMMENT ON TRIGGER users_reactivated ON users IS 'Clears deactivated_by. Purpose: rolling upgrade, removed in 0.6.0.';

CREATE FUNCTION record_ldap_deactivation() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE users SET deactivated_by = '{ldap}' WHERE user_id = NEW.user_id AND deactivated AND deactivated_by IS NULL;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION record_ldap_deactivation IS 'Sets users.deactivated_by. Owner: feature.ldap.';
CREATE TRIGGER ldap_user_suspended AFTER UPDATE OF suspended ON ldap_users
  FOR EACH ROW WHEN (NEW.suspended) EXECUTE FUNCTION record_ldap_deactivation();
COMMENT ON TRIGGER ldap_user_suspended ON ldap_users IS 'Sets users.deactivated_by. Purpose: rolling upgrade, removed in 0.6.0.';

CREATE OR REPLACE TRIGGER users_listeners_paused AFTER UPDATE OF deactivated, former, is_guest ON users
  FOR EACH ROW WHEN (NEW.deactivated AND NOT OLD.deactivated OR NEW.former AND NOT OLD.former OR NEW.is_guest AND NOT OLD.is_guest)
  EXECUTE FUNCTION pause_listeners_of_user();
COMMENT ON TRIGGER users_listeners_paused ON users IS 'Pauses the outgoing webhooks of a user who is deactivated, deleted or made a guest.';
