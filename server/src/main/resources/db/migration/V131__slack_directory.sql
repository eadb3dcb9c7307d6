ALTER TABLE email_recipients ADD COLUMN time_zone text;
COMMENT ON COLUMN email_recipients.time_zone IS 'The time zone that a device of the user last reported with its language.';

-- A server of 0.3.0 fails on a new kind of event. It sends this one as user_change.
CREATE FUNCTION queue_bot_team_joins() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO bot_events (subscription_id, kind, user_id, detail)
  SELECT s.subscription_id, 'user_changed', a.user_id, 'joined' FROM added a, bot_subscriptions s
  WHERE s.room_id IS NULL AND s.user_events AND NOT a.is_bot;
  RETURN NULL;
END
$$;
CREATE TRIGGER bot_users_added AFTER INSERT ON users
  REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION queue_bot_team_joins();
COMMENT ON TRIGGER bot_users_added ON users IS 'Queues the Slack event of each new user, except the accounts of webhooks.';

-- Only for bots that list the event, which none can do while a server of 0.3.0 runs.
CREATE FUNCTION queue_bot_channel_creation() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO bot_events (subscription_id, kind, user_id, detail)
  SELECT s.subscription_id, 'channel_created',
    (SELECT m.user_id FROM room_members m WHERE m.room_id = NEW.room_id AND m.role = 'owner' LIMIT 1), NEW.room_id::text
  FROM bot_subscriptions s JOIN bots b USING (user_id) JOIN users u USING (user_id)
  WHERE s.room_id IS NULL AND b.features -> 'events' @> '"channel_created"' AND b.grants && '{rooms,list_channels}' AND NOT u.is_guest;
  RETURN NULL;
END
$$;
CREATE CONSTRAINT TRIGGER bot_channel_created AFTER INSERT ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (NEW.room_type = 'channel') EXECUTE FUNCTION queue_bot_channel_creation();
COMMENT ON TRIGGER bot_channel_created ON rooms IS 'Queues the Slack event of a new channel, at the commit, when its owner is known.';
