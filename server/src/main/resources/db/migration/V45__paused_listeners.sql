-- Outgoing webhooks pause when their owner (made_by) loses access, or when the receiver answers 410. Triggers enforce this, so it
-- holds for every statement, including those of a server of the previous version.
ALTER TABLE listeners
  ADD COLUMN paused     text CHECK (paused IN ('owner_lost_access', 'gone')), -- null: active
  ADD COLUMN resumed_at timestamptz;                                          -- when the last pause ended
CREATE INDEX listeners_of_owner ON listeners (made_by);
CREATE INDEX webhooks_of_owner ON webhooks (made_by);

-- A paused webhook is never due. The previous version does not read the new column, but it does respect due_at.
CREATE FUNCTION hold_paused_listener() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.due_at := 'infinity';
  RETURN NEW;
END
$$;
CREATE TRIGGER listeners_held BEFORE UPDATE ON listeners
  FOR EACH ROW WHEN (NEW.paused IS NOT NULL) EXECUTE FUNCTION hold_paused_listener();

CREATE FUNCTION pause_listeners_of_user() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE listeners SET paused = 'owner_lost_access' WHERE made_by = OLD.user_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER users_listeners_paused AFTER UPDATE OF deactivated, former ON users
  FOR EACH ROW WHEN (NEW.deactivated AND NOT OLD.deactivated OR NEW.former AND NOT OLD.former)
  EXECUTE FUNCTION pause_listeners_of_user();

CREATE FUNCTION pause_listeners_of_member() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE listeners SET paused = 'owner_lost_access' WHERE made_by = OLD.user_id AND room_id = OLD.room_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER room_members_listeners_paused AFTER UPDATE OF role, left_at ON room_members
  FOR EACH ROW WHEN (OLD.role <> 'member' AND (NEW.role = 'member' OR NEW.left_at IS NOT NULL))
  EXECUTE FUNCTION pause_listeners_of_member();

-- Existing webhooks whose owner has no access now, or has rejoined or been reactivated since creating them.
UPDATE listeners l SET paused = 'owner_lost_access'
WHERE NOT EXISTS (
    SELECT FROM room_members m JOIN users u ON u.user_id = m.user_id
    WHERE m.room_id = l.room_id AND m.user_id = l.made_by AND m.left_at IS NULL AND m.role <> 'member'
      AND m.joined_at <= l.created_at AND NOT u.deactivated AND NOT u.former)
  OR l.listener_id IN (
    SELECT n.listener_id FROM listeners n JOIN audit_log a ON a.target = n.made_by::text
    WHERE a.action IN ('user_deactivated', 'user_reactivated') AND a.at > n.created_at);
