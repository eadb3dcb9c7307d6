ALTER TABLE bots ADD COLUMN features jsonb NOT NULL DEFAULT '{}';
COMMENT ON COLUMN bots.features IS 'The event subscriptions, shortcuts, tabs and agent settings of a Slack bot.';
COMMENT ON COLUMN bots.grants IS 'The rights other than read and write.';

ALTER TABLE bot_subscriptions ADD COLUMN user_events boolean NOT NULL DEFAULT true;
COMMENT ON COLUMN bot_subscriptions.user_events IS 'Whether a subscription without a room receives changes of users.';
COMMENT ON COLUMN bot_events.detail IS 'The reaction, the inviter''s ID, the room''s name, or the JSON of a prepared event.';

-- Every Slack bot has a subscription without a room. It is replaced when the right to list users changes, which drops its events.
CREATE OR REPLACE FUNCTION sync_bot_subscriptions(bot bigint, room bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  active      boolean;
  reads       boolean;
  lists_users boolean;
BEGIN
  PERFORM FROM bots WHERE user_id = bot FOR SHARE;
  IF NOT FOUND THEN
    RETURN;
  END IF;
  SELECT b.protocol = 'slack' AND NOT u.deactivated, 'read' = ANY (b.rights), 'users' = ANY (b.grants) AND NOT u.is_guest
  INTO active, reads, lists_users FROM bots b JOIN users u USING (user_id) WHERE user_id = bot;
  IF room IS NULL THEN
    DELETE FROM bot_subscriptions WHERE user_id = bot AND room_id IS NULL AND (NOT active OR user_events <> lists_users);
    INSERT INTO bot_subscriptions (user_id, user_events) SELECT bot, lists_users WHERE active ON CONFLICT DO NOTHING;
  END IF;
  WITH allowed AS (
      SELECT room_id, r.last_seq FROM room_members m JOIN rooms r USING (room_id)
      WHERE active AND reads AND m.user_id = bot AND m.left_at IS NULL AND (room IS NULL OR room_id = room)),
    removed AS (
      DELETE FROM bot_subscriptions WHERE user_id = bot AND room_id = coalesce(room, room_id)
        AND room_id NOT IN (SELECT a.room_id FROM allowed a))
  INSERT INTO bot_subscriptions (user_id, room_id, queued_seq) SELECT bot, room_id, last_seq FROM allowed ON CONFLICT DO NOTHING;
END
$$;

CREATE OR REPLACE FUNCTION queue_bot_user_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO bot_events (subscription_id, kind, user_id)
  SELECT subscription_id, 'user_changed', NEW.user_id FROM bot_subscriptions WHERE room_id IS NULL AND user_events;
  RETURN NULL;
END
$$;
