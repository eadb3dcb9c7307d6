-- Merges the triggers of accounts and credentials. The topics and entries in change_log stay the same.

CREATE FUNCTION log_topic(changed text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('kodama.logged_' || changed, true) IS DISTINCT FROM 'on' THEN
    INSERT INTO change_log (topic) VALUES (changed);
    PERFORM set_config('kodama.logged_' || changed, 'on', true);
  END IF;
END $$;
COMMENT ON FUNCTION log_topic IS 'Logs a topic, once per transaction. Owner: platform.db.';

CREATE OR REPLACE FUNCTION log_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_topic(TG_ARGV[0]);
  RETURN NULL;
END $$;

CREATE FUNCTION log_topic_entry(changed text, user_id bigint, room_id bigint DEFAULT 0, value bigint DEFAULT 0) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO change_log (topic, ids) VALUES (changed, ARRAY[[user_id, room_id, value]]);
END $$;
COMMENT ON FUNCTION log_topic_entry IS 'Logs an entry. Owner: platform.db.';

CREATE FUNCTION log_revocation() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_topic('credentials'), log_topic_entry('revocations', 0, 0, (to_jsonb(NEW) ->> TG_ARGV[0])::bigint);
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_revocation IS 'The argument is the column with the ID of the credential. Owner: core.user.';

DROP TRIGGER log_credentials ON bot_tokens;
CREATE OR REPLACE TRIGGER log_revocations AFTER INSERT OR UPDATE ON bot_tokens
  FOR EACH ROW WHEN (NEW.ended_at IS NOT NULL) EXECUTE FUNCTION log_revocation('token_id');
COMMENT ON TRIGGER log_revocations ON bot_tokens IS 'Logs the topics credentials and revocations. Purpose: change signal.';

DROP TRIGGER log_credentials ON issued_tokens;
CREATE OR REPLACE TRIGGER log_revocations AFTER INSERT OR UPDATE ON issued_tokens
  FOR EACH ROW WHEN (NEW.revoked) EXECUTE FUNCTION log_revocation('token_id');
COMMENT ON TRIGGER log_revocations ON issued_tokens IS 'Logs the topics credentials and revocations. Purpose: change signal.';

DROP TRIGGER log_credentials ON refresh_families;
CREATE OR REPLACE TRIGGER log_revocations AFTER INSERT OR UPDATE ON refresh_families
  FOR EACH ROW WHEN (NEW.revoked_at IS NOT NULL) EXECUTE FUNCTION log_revocation('family_id');
COMMENT ON TRIGGER log_revocations ON refresh_families IS 'Logs the topics credentials and revocations. Purpose: change signal.';

CREATE OR REPLACE FUNCTION push_forget_device() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'DELETE' OR OLD.revoked_at IS NULL AND NEW.revoked_at IS NOT NULL THEN
    DELETE FROM push_devices WHERE user_id = OLD.user_id AND OLD.device_id IN (device_id, sign_in)
      AND NOT EXISTS (SELECT FROM refresh_families f WHERE f.user_id = OLD.user_id AND f.device_id = OLD.device_id AND f.revoked_at IS NULL);
  END IF;
  RETURN NULL;
END $$;
DROP TRIGGER push_sign_in_expired ON refresh_families;
CREATE OR REPLACE TRIGGER push_signed_out AFTER DELETE OR UPDATE OF revoked_at ON refresh_families
  FOR EACH ROW EXECUTE FUNCTION push_forget_device();
COMMENT ON TRIGGER push_signed_out ON refresh_families IS 'Deletes the push subscription of a revoked or deleted session. Purpose: cascade.';

CREATE FUNCTION log_account() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.expires_at IS NOT NULL AND (NEW.expires_at, NEW.deactivated) IS DISTINCT FROM (OLD.expires_at, OLD.deactivated) THEN
    PERFORM log_topic('account_expiry');
  END IF;
  IF NEW.standing_at IS NOT NULL THEN
    PERFORM log_topic('credentials'), log_topic_entry('account_statuses', NEW.user_id);
  END IF;
  IF NEW.is_admin <> coalesce(OLD.is_admin, false) THEN
    PERFORM log_topic('permission_holders');
  END IF;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_account IS 'Owner: core.user.';
DROP TRIGGER log_account_expiry ON users;
DROP TRIGGER log_account_statuses ON users;
DROP TRIGGER log_credentials ON users;
DROP TRIGGER log_permission_holders ON users;
CREATE TRIGGER log_account AFTER INSERT OR UPDATE ON users
  FOR EACH ROW WHEN (NEW.standing_at IS NOT NULL OR NEW.is_admin OR NEW.expires_at IS NOT NULL) EXECUTE FUNCTION log_account();
COMMENT ON TRIGGER log_account ON users IS 'Logs the topics account_expiry, account_statuses, credentials and permission_holders. Purpose: change signal.';

CREATE FUNCTION log_profile() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_topic('profiles'), log_topic_entry('user_profiles', NEW.user_id);
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_profile IS 'Owner: core.user.';
DROP TRIGGER log_user_profiles ON users;
CREATE OR REPLACE TRIGGER log_profiles AFTER UPDATE ON users
  FOR EACH ROW WHEN (NEW.shown_at IS DISTINCT FROM OLD.shown_at) EXECUTE FUNCTION log_profile();
COMMENT ON TRIGGER log_profiles ON users IS 'Logs the topics profiles and user_profiles. Purpose: change signal.';

CREATE FUNCTION stamp_user() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF (NEW.is_admin, NEW.deactivated) <> (OLD.is_admin, OLD.deactivated) THEN
    NEW.standing_at := clock_timestamp();
  END IF;
  IF (OLD.is_user_manager OR NEW.is_user_manager)
    AND (NEW.is_user_manager, NEW.is_guest, NEW.former) IS DISTINCT FROM (OLD.is_user_manager, OLD.is_guest, OLD.former) THEN
    NEW.is_user_manager := NEW.is_user_manager AND NOT NEW.is_guest AND NOT NEW.former;
    NEW.standing_at := clock_timestamp();
  END IF;
  IF (NEW.username, NEW.display_name) <> (OLD.username, OLD.display_name) THEN
    NEW.shown_at := clock_timestamp();
  END IF;
  IF (NEW.shown_at, NEW.deactivated, NEW.former, NEW.is_guest, NEW.is_bot) IS DISTINCT FROM (OLD.shown_at, OLD.deactivated, OLD.former, OLD.is_guest, OLD.is_bot) THEN
    NEW.profile_xid := pg_current_xact_id()::text::bigint;
  END IF;
  RETURN NEW;
END $$;
COMMENT ON FUNCTION stamp_user IS 'Owner: core.user.';
DROP TRIGGER users_manager_changed ON users;
DROP TRIGGER users_name_changed ON users;
DROP TRIGGER users_profile_changed ON users;
DROP TRIGGER users_standing_changed ON users;
DROP FUNCTION note_user_manager, note_shown, set_profile_xid, note_standing;
CREATE TRIGGER users_stamped BEFORE UPDATE ON users FOR EACH ROW EXECUTE FUNCTION stamp_user();
COMMENT ON TRIGGER users_stamped ON users IS
  'Sets standing_at, shown_at and profile_xid, and removes the user manager role from a guest or deleted user. Purpose: derived data.';

CREATE OR REPLACE FUNCTION note_profile_shown() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF OLD IS DISTINCT FROM NEW THEN
    UPDATE users SET shown_at = clock_timestamp() WHERE user_id = coalesce(NEW.user_id, OLD.user_id);
  END IF;
  RETURN NULL;
END $$;
DROP TRIGGER profiles_updated ON profiles;
CREATE OR REPLACE TRIGGER profiles_changed AFTER INSERT OR UPDATE OR DELETE ON profiles FOR EACH ROW EXECUTE FUNCTION note_profile_shown();
COMMENT ON TRIGGER profiles_changed ON profiles IS 'Sets users.shown_at. Purpose: change signal.';
