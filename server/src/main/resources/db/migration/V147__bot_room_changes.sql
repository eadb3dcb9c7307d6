-- The kind is "renamed" because 0.4.0 fails on an unknown kind, but skips this one in a subscription without a room.
CREATE FUNCTION queue_bot_room_change() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  change text := TG_ARGV[0];
BEGIN
  INSERT INTO bot_events (subscription_id, kind, user_id, detail)
  SELECT s.subscription_id, 'renamed',
    CASE WHEN change = 'archive' THEN (
      SELECT a.user_id FROM (SELECT * FROM audit_log ORDER BY number DESC LIMIT 1000) a
      WHERE a.action IN ('room_archived', 'room_restored') AND a.target = OLD.room_id::text ORDER BY a.number DESC LIMIT 1) END,
    e.type || ' ' || OLD.room_id
  FROM bot_subscriptions s JOIN bots b USING (user_id) JOIN users u USING (user_id), LATERAL (
    SELECT OLD.room_type || '_' || CASE
        WHEN change = 'private' THEN 'deleted' WHEN change = 'archive' AND NEW.archived_at IS NULL THEN 'unarchive' ELSE change END AS type,
      'read' = ANY (b.rights) AS reads, b.grants && '{rooms,list_channels}' AS lists) e
  WHERE s.room_id IS NULL AND b.features -> 'events' @> to_jsonb(e.type)
    AND CASE WHEN EXISTS (SELECT FROM room_members m WHERE m.room_id = OLD.room_id AND m.user_id = s.user_id AND m.left_at IS NULL)
      -- A member that reads the room receives a rename in order with its messages.
      THEN change <> 'private' AND CASE WHEN e.reads THEN change <> 'rename' ELSE e.lists END
      ELSE OLD.room_type = 'channel' AND e.lists AND NOT u.is_guest END;
  RETURN OLD;
END $$;
COMMENT ON FUNCTION queue_bot_room_change IS 'Queues a Slack event for each subscribed bot that can list the room. Owner: feature.slack.';

CREATE CONSTRAINT TRIGGER bot_room_archived AFTER UPDATE OF archived_at ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN ((OLD.archived_at IS NULL) <> (NEW.archived_at IS NULL)) EXECUTE FUNCTION queue_bot_room_change('archive');
COMMENT ON TRIGGER bot_room_archived ON rooms IS 'Queues the Slack event at the commit, when the audit log has the actor. Purpose: change signal.';

CREATE TRIGGER bot_room_renamed AFTER UPDATE OF name ON rooms
  FOR EACH ROW WHEN (OLD.name IS DISTINCT FROM NEW.name) EXECUTE FUNCTION queue_bot_room_change('rename');
COMMENT ON TRIGGER bot_room_renamed ON rooms IS 'Queues the Slack event for bots that do not read the room. Purpose: change signal.';

CREATE TRIGGER bot_room_made_private AFTER UPDATE OF room_type ON rooms
  FOR EACH ROW WHEN (OLD.room_type <> NEW.room_type) EXECUTE FUNCTION queue_bot_room_change('private');
COMMENT ON TRIGGER bot_room_made_private ON rooms IS 'Queues channel_deleted for bots that can no longer list the room. Purpose: change signal.';

CREATE TRIGGER bot_room_deleted BEFORE DELETE ON rooms FOR EACH ROW EXECUTE FUNCTION queue_bot_room_change('deleted');
COMMENT ON TRIGGER bot_room_deleted ON rooms IS 'Queues the Slack event while the room still has its members. Purpose: change signal.';

CREATE FUNCTION queue_bot_departure() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO bot_events (subscription_id, kind, detail)
  SELECT s.subscription_id, 'renamed', r.room_type || '_left ' || r.room_id
  FROM bot_subscriptions s JOIN bots b USING (user_id), rooms r
  WHERE s.user_id = NEW.user_id AND s.room_id IS NULL AND r.room_id = NEW.room_id AND b.features -> 'events' @> to_jsonb(r.room_type || '_left');
  RETURN NULL;
END $$;
COMMENT ON FUNCTION queue_bot_departure IS 'Queues channel_left or group_left. Owner: feature.slack.';

CREATE TRIGGER bot_member_left AFTER UPDATE OF left_at ON room_members
  FOR EACH ROW WHEN (OLD.left_at IS NULL AND NEW.left_at IS NOT NULL) EXECUTE FUNCTION queue_bot_departure();
COMMENT ON TRIGGER bot_member_left ON room_members IS 'Queues the Slack event of a bot''s own departure. Purpose: change signal.';
