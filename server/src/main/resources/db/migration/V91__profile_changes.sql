ALTER TABLE users ADD COLUMN profile_xid bigint;
COMMENT ON COLUMN users.profile_xid IS 'The transaction that last changed what other users see. Null if there was no change.';

CREATE FUNCTION set_profile_xid() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.profile_xid := pg_current_xact_id()::text::bigint;
  RETURN NEW;
END
$$;

-- The triggers of the table profiles set shown_at.
CREATE TRIGGER users_profile_changed BEFORE UPDATE ON users FOR EACH ROW
  WHEN ((OLD.shown_at, OLD.username, OLD.display_name, OLD.deactivated, OLD.former, OLD.is_guest, OLD.is_bot)
    IS DISTINCT FROM (NEW.shown_at, NEW.username, NEW.display_name, NEW.deactivated, NEW.former, NEW.is_guest, NEW.is_bot))
  EXECUTE FUNCTION set_profile_xid();
COMMENT ON TRIGGER users_profile_changed ON users IS 'Sets profile_xid.';

-- Every search by name scans the whole pending list. With the default of 4 MB, that is most of its cost after many users changed.
ALTER INDEX users_names SET (gin_pending_list_limit = 64);
