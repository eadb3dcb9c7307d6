-- Separate from notification_settings, which clients replace as a whole.
CREATE TABLE notification_options (
  user_id             bigint PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  paused_until        timestamptz,
  large_channel_level text CHECK (large_channel_level IN ('all', 'mentions')),
  keywords            text[],
  keywords_since      timestamptz,
  keywords_changed_at timestamptz,
  keywords_rev        bigint
);
CREATE INDEX notification_options_keywords ON notification_options (user_id) WHERE keywords IS NOT NULL;
CREATE INDEX notification_options_rev ON notification_options (keywords_rev);
COMMENT ON TABLE notification_options IS 'Each user''s keywords, notification pause and level for large channels. Owner: feature.notifications.';
COMMENT ON COLUMN notification_options.keywords IS 'As typed. Null if there are none.';
COMMENT ON COLUMN notification_options.keywords_since IS 'When the user added the first keyword. Older messages never match.';
COMMENT ON COLUMN notification_options.keywords_rev IS 'Orders the changes of all users'' keywords by commit.';

CREATE TRIGGER log_keywords AFTER UPDATE OF keywords OR DELETE ON notification_options FOR EACH ROW EXECUTE FUNCTION log_change('keywords');
COMMENT ON TRIGGER log_keywords ON notification_options IS 'Logs the topic keywords.';

CREATE FUNCTION keep_notification_options() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO notification_rule_history (user_id, rule, notify, muted_until)
  VALUES (OLD.user_id, TG_TABLE_NAME, OLD.large_channel_level, OLD.paused_until);
  RETURN NULL;
END
$$;
CREATE TRIGGER notification_options_changed AFTER UPDATE ON notification_options FOR EACH ROW
  WHEN ((OLD.large_channel_level, OLD.paused_until) IS DISTINCT FROM (NEW.large_channel_level, NEW.paused_until))
  EXECUTE FUNCTION keep_notification_options();
COMMENT ON TRIGGER notification_options_changed ON notification_options IS 'Stores the replaced rule in notification_rule_history.';

-- The level that applies to a member. In a direct room, every message addresses the member.
CREATE FUNCTION notification_level(room_level text, user_level text, large_channel_level text, room_type text, members bigint)
RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN CASE WHEN room_type = 'direct' THEN coalesce(nullif(coalesce(room_level, user_level), 'mentions'), 'all')
  ELSE coalesce(room_level, nullif(user_level, 'all'), CASE WHEN room_type = 'channel' AND members > 100 THEN large_channel_level END, 'all') END;

COMMENT ON TABLE followers IS 'The checkpoints of push notifications and keyword matching in each room. Owner: feature.notifications.';

-- Matching stops while no user has keywords, and its checkpoints are then stale.
CREATE VIEW keyword_checkpoints AS
SELECT room_id, seq, rev FROM followers WHERE name = 'keywords' AND EXISTS (SELECT FROM notification_options WHERE keywords IS NOT NULL);
COMMENT ON VIEW keyword_checkpoints IS 'How far the keywords of each room are matched. Push notifications and email do not pass this position.';

CREATE OR REPLACE FUNCTION push_watch_rooms() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO followers (name, room_id, seq, rev)
  SELECT 'push', r.room_id, r.last_seq, r.last_rev FROM rooms r
  WHERE r.room_id IN (SELECT a.room_id FROM added a JOIN push_devices d ON d.user_id = a.user_id)
  UNION ALL
  SELECT 'keywords', r.room_id, r.last_seq, r.last_rev FROM rooms r
  WHERE r.room_id IN (SELECT a.room_id FROM added a JOIN notification_options o ON o.user_id = a.user_id AND o.keywords IS NOT NULL)
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION push_watch_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO followers (name, room_id, seq, rev)
  SELECT c.name, r.room_id, r.last_seq, r.last_rev FROM rooms r, (
    SELECT 'push' FROM push_devices WHERE user_id = NEW.user_id
    UNION SELECT 'keywords' FROM notification_options WHERE user_id = NEW.user_id AND keywords IS NOT NULL) c (name)
  WHERE r.room_id = NEW.room_id
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
