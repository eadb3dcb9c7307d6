ALTER TABLE users ADD COLUMN is_user_manager boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN users.is_user_manager IS 'True for a user who manages accounts without being an administrator.';

CREATE FUNCTION note_user_manager() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.is_user_manager := NEW.is_user_manager AND NOT NEW.is_guest AND NOT NEW.former;
  NEW.standing_at := clock_timestamp();
  RETURN NEW;
END
$$;
CREATE TRIGGER users_manager_changed BEFORE UPDATE OF is_user_manager, is_guest, former ON users
  FOR EACH ROW WHEN (OLD.is_user_manager OR NEW.is_user_manager) EXECUTE FUNCTION note_user_manager();
COMMENT ON TRIGGER users_manager_changed ON users IS 'Sets standing_at for a user manager, and removes the role from a guest or deleted user.';
