-- Bots and the accounts of incoming webhooks are always plain members, whichever statement adds them. A room that would have
-- belonged to one has no owner, and an administrator hands it over.
CREATE FUNCTION keep_bots_members() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM users WHERE user_id = NEW.user_id AND is_bot) THEN
    NEW.role := 'member';
  END IF;
  RETURN NEW;
END
$$;
CREATE TRIGGER room_members_bots_kept BEFORE INSERT OR UPDATE OF role ON room_members
  FOR EACH ROW WHEN (NEW.role <> 'member') EXECUTE FUNCTION keep_bots_members();

UPDATE room_members m SET role = 'member' FROM users u WHERE u.user_id = m.user_id AND u.is_bot AND m.role <> 'member';

-- Frees the username of a webhook's account by appending the account's id. The account stays as the author of its messages.
CREATE FUNCTION release_username(account bigint) RETURNS void LANGUAGE sql AS $$
  UPDATE users u SET username = left(u.username, 40) || '-' || u.user_id, username_key = left(u.username_key, 40) || '-' || u.user_id
  WHERE u.user_id = account AND u.is_bot AND NOT u.former AND u.username NOT LIKE '%-' || u.user_id
    AND NOT EXISTS (SELECT FROM users WHERE username_key = left(u.username_key, 40) || '-' || u.user_id)
$$;

-- Fires when the webhook is deleted, or its room.
CREATE FUNCTION release_writer() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM release_username(OLD.user_id);
  RETURN NULL;
END
$$;
CREATE TRIGGER webhook_writers_released AFTER DELETE ON webhook_writers FOR EACH ROW EXECUTE FUNCTION release_writer();

-- Accounts of webhooks that are already deleted.
SELECT release_username(u.user_id) FROM users u
WHERE u.is_bot AND NOT EXISTS (SELECT FROM bots WHERE user_id = u.user_id)
  AND NOT EXISTS (SELECT FROM webhook_writers WHERE user_id = u.user_id);
