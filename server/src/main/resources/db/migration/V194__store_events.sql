-- The server now queues Slack's events itself. Processes of 0.5.0 do not, so one trigger for each table does it in their sessions.

CREATE FUNCTION lacks_store_events() RETURNS boolean LANGUAGE sql STABLE
RETURN current_setting('kodama.store_events', true) IS DISTINCT FROM 'on';
COMMENT ON FUNCTION lacks_store_events IS 'True in the sessions of 0.5.0. Drop it in 0.7.0, with its triggers and their functions. Owner: feature.slack.';

DROP TRIGGER bot_added ON bots;
DROP TRIGGER bot_changed ON bots;
DROP TRIGGER bot_url_changed ON bots;
DROP TRIGGER bot_status_changed ON users;
DROP TRIGGER bot_user_changed ON users;
DROP TRIGGER bot_users_added ON users;
DROP TRIGGER agent_threads_expired ON rooms;
DROP TRIGGER bot_channel_created ON rooms;
DROP TRIGGER bot_room_archived ON rooms;
DROP TRIGGER bot_room_deleted ON rooms;
DROP TRIGGER bot_room_made_private ON rooms;
DROP TRIGGER bot_room_renamed ON rooms;
DROP TRIGGER bot_member_left ON room_members;
DROP TRIGGER bot_members_added ON room_members;
DROP TRIGGER bot_membership_changed ON room_members;
DROP TRIGGER agent_threads_deleted ON message_changes;
DROP TRIGGER bot_message_changed ON message_changes;
DROP TRIGGER bot_message_first_changed ON message_changes;
DROP TRIGGER bot_reaction_added ON reactions;
DROP TRIGGER bot_reaction_changed ON reactions;
DROP FUNCTION delete_agent_threads, end_bot_backoff, queue_bot_channel_creation, queue_bot_departure, queue_bot_team_joins, subscribe_added_bots;

CREATE OR REPLACE FUNCTION sync_changed_bot() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF 'slack' IN (OLD.protocol, NEW.protocol) THEN
    PERFORM sync_bot_subscriptions(NEW.user_id, NULL);
  END IF;
  IF TG_OP = 'UPDATE' AND OLD.url IS DISTINCT FROM NEW.url THEN
    UPDATE bot_subscriptions SET due_at = '-infinity' WHERE user_id = NEW.user_id;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER bot_changed AFTER INSERT OR UPDATE ON bots FOR EACH ROW WHEN (lacks_store_events()) EXECUTE FUNCTION sync_changed_bot();
COMMENT ON TRIGGER bot_changed ON bots IS 'Updates the subscriptions of a Slack bot. Purpose: rolling upgrade, removed in 0.7.0.';

CREATE OR REPLACE FUNCTION queue_bot_user_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'UPDATE' AND NEW.is_bot AND (OLD.deactivated, OLD.is_guest) <> (NEW.deactivated, NEW.is_guest) THEN
    PERFORM sync_bot_subscriptions(NEW.user_id, NULL);
  END IF;
  IF (CASE WHEN TG_OP = 'INSERT' THEN NOT NEW.is_bot
    ELSE (OLD.shown_at, OLD.email, OLD.deactivated, OLD.is_admin, OLD.is_guest) IS DISTINCT FROM (NEW.shown_at, NEW.email, NEW.deactivated, NEW.is_admin, NEW.is_guest) END)
  THEN
    INSERT INTO bot_events (subscription_id, kind, user_id, detail)
    SELECT subscription_id, 'user_changed', NEW.user_id, CASE WHEN TG_OP = 'INSERT' THEN 'joined' END
    FROM bot_subscriptions WHERE room_id IS NULL AND user_events;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER bot_user_changed AFTER INSERT OR UPDATE ON users FOR EACH ROW WHEN (lacks_store_events()) EXECUTE FUNCTION queue_bot_user_change();
COMMENT ON TRIGGER bot_user_changed ON users IS 'Queues the Slack event of a new or changed user. Purpose: rolling upgrade, removed in 0.7.0.';

-- The argument is 'commit' for the changes that need the owner or the audit entry.
CREATE OR REPLACE FUNCTION queue_bot_room_change() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  change text;
BEGIN
  IF TG_OP = 'INSERT' THEN
    INSERT INTO bot_events (subscription_id, kind, user_id, detail)
    SELECT s.subscription_id, 'channel_created',
      (SELECT m.user_id FROM room_members m WHERE m.room_id = NEW.room_id AND m.role = 'owner' LIMIT 1), NEW.room_id::text
    FROM bot_subscriptions s JOIN bots b USING (user_id) JOIN users u USING (user_id)
    WHERE NEW.room_type = 'channel' AND s.room_id IS NULL AND b.features -> 'events' @> '"channel_created"'
      AND b.grants && '{rooms,list_channels}' AND NOT u.is_guest;
    RETURN NULL;
  END IF;
  IF TG_ARGV[0] = 'commit' THEN
    change := CASE WHEN (OLD.archived_at IS NULL) <> (NEW.archived_at IS NULL) THEN 'archive' END;
  ELSIF (OLD.expired_seq, OLD.oldest_at) IS DISTINCT FROM (NEW.expired_seq, NEW.oldest_at) AND TG_OP = 'UPDATE' THEN
    DELETE FROM agent_threads WHERE room_id = NEW.room_id AND thread_seq <= NEW.expired_seq;
  ELSE
    change := CASE WHEN TG_OP = 'DELETE' THEN 'deleted' WHEN OLD.room_type <> NEW.room_type THEN 'private'
      WHEN OLD.name IS DISTINCT FROM NEW.name THEN 'rename' END;
  END IF;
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
  WHERE change IS NOT NULL AND s.room_id IS NULL AND b.features -> 'events' @> to_jsonb(e.type)
    AND CASE WHEN EXISTS (SELECT FROM room_members m WHERE m.room_id = OLD.room_id AND m.user_id = s.user_id AND m.left_at IS NULL)
      THEN change <> 'private' AND CASE WHEN e.reads THEN change <> 'rename' ELSE e.lists END
      ELSE OLD.room_type = 'channel' AND e.lists AND NOT u.is_guest END;
  RETURN NULL;
END $$;
CREATE TRIGGER bot_room_changed AFTER DELETE OR UPDATE OF room_type, name, expired_seq ON rooms
  FOR EACH ROW WHEN (lacks_store_events()) EXECUTE FUNCTION queue_bot_room_change('statement');
COMMENT ON TRIGGER bot_room_changed ON rooms IS
  'Queues the Slack event of a renamed, private or deleted room, and deletes expired agent threads. Purpose: rolling upgrade, removed in 0.7.0.';
CREATE CONSTRAINT TRIGGER bot_room_committed AFTER INSERT OR UPDATE OF archived_at ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (lacks_store_events()) EXECUTE FUNCTION queue_bot_room_change('commit');
COMMENT ON TRIGGER bot_room_committed ON rooms IS
  'Queues the Slack event of a new, archived or restored room. Purpose: rolling upgrade, removed in 0.7.0.';

CREATE OR REPLACE FUNCTION sync_bot_member() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'UPDATE' AND OLD.left_at IS NOT DISTINCT FROM NEW.left_at OR NOT EXISTS (SELECT FROM bots WHERE user_id = NEW.user_id) THEN
    RETURN NULL;
  END IF;
  IF TG_OP = 'UPDATE' AND OLD.left_at IS NULL THEN
    INSERT INTO bot_events (subscription_id, kind, detail)
    SELECT s.subscription_id, 'renamed', r.room_type || '_left ' || r.room_id
    FROM bot_subscriptions s JOIN bots b USING (user_id), rooms r
    WHERE s.user_id = NEW.user_id AND s.room_id IS NULL AND r.room_id = NEW.room_id AND b.features -> 'events' @> to_jsonb(r.room_type || '_left');
  END IF;
  PERFORM sync_bot_subscriptions(NEW.user_id, NEW.room_id);
  IF TG_OP = 'INSERT' THEN
    INSERT INTO bot_events (subscription_id, kind, user_id)
    SELECT s.subscription_id, 'joined', s.user_id FROM bot_subscriptions s JOIN rooms r USING (room_id)
    WHERE s.user_id = NEW.user_id AND room_id = NEW.room_id AND r.room_type <> 'direct' AND r.created_at = NEW.joined_at;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER bot_membership_changed AFTER INSERT OR UPDATE OF left_at ON room_members
  FOR EACH ROW WHEN (lacks_store_events()) EXECUTE FUNCTION sync_bot_member();
COMMENT ON TRIGGER bot_membership_changed ON room_members IS
  'Updates the subscription of a Slack bot, and queues its departure or its join of a new room. Purpose: rolling upgrade, removed in 0.7.0.';

CREATE OR REPLACE TRIGGER bot_room_event_added AFTER INSERT ON room_events REFERENCING NEW TABLE AS added
  FOR EACH STATEMENT WHEN (lacks_store_events()) EXECUTE FUNCTION queue_bot_room_event();
COMMENT ON TRIGGER bot_room_event_added ON room_events IS
  'Queues the Slack event of a join, departure or rename. Purpose: rolling upgrade, removed in 0.7.0.';

CREATE OR REPLACE FUNCTION queue_bot_message_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.deleted THEN
    DELETE FROM agent_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.seq;
  END IF;
  IF (coalesce(OLD.deleted, false), OLD.edited_at, OLD.pinned_at) IS DISTINCT FROM (NEW.deleted, NEW.edited_at, NEW.pinned_at) THEN
    INSERT INTO bot_events (subscription_id, after_seq, kind, seq, user_id)
    SELECT s.subscription_id, r.last_seq, c.kind, NEW.seq, c.user_id
    FROM bot_subscriptions s JOIN rooms r USING (room_id), (VALUES
      ('deleted', NEW.deleted AND OLD.extras -> 'streaming' IS NULL, NULL),
      ('edited', NOT NEW.deleted AND NEW.edited_at IS DISTINCT FROM OLD.edited_at, NULL),
      (CASE WHEN NEW.pinned_at IS NULL THEN 'unpinned' ELSE 'pinned' END, NOT NEW.deleted AND NEW.pinned_at IS DISTINCT FROM OLD.pinned_at,
        (nullif(current_setting('kodama.pinned_by', true), '')::jsonb ->> (NEW.room_id || '/' || NEW.seq))::bigint)
      ) AS c (kind, happened, user_id)
    WHERE room_id = NEW.room_id AND NEW.rev > r.remote_rev AND c.happened;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER bot_message_changed AFTER INSERT OR UPDATE OF deleted, edited_at, pinned_at ON message_changes
  FOR EACH ROW WHEN (lacks_store_events() AND (NEW.rev IS NOT NULL OR NEW.deleted)) EXECUTE FUNCTION queue_bot_message_change();
COMMENT ON TRIGGER bot_message_changed ON message_changes IS
  'Queues the Slack event of an edit, deletion or pin, and deletes the agent thread of a deleted message. Purpose: rolling upgrade, removed in 0.7.0.';

CREATE OR REPLACE FUNCTION queue_bot_reaction() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.is_on <> coalesce(OLD.is_on, false) AND EXISTS (SELECT FROM bot_subscriptions WHERE room_id = NEW.room_id) THEN
    INSERT INTO bot_events (subscription_id, after_seq, kind, seq, user_id, detail)
    SELECT s.subscription_id, r.last_seq, CASE WHEN NEW.is_on THEN 'reaction_added' ELSE 'reaction_removed' END, NEW.seq, NEW.user_id, NEW.reaction
    FROM bot_subscriptions s JOIN rooms r USING (room_id) WHERE room_id = NEW.room_id AND NEW.rev > r.remote_rev;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER bot_reaction_changed AFTER INSERT OR UPDATE OF is_on ON reactions
  FOR EACH ROW WHEN (lacks_store_events()) EXECUTE FUNCTION queue_bot_reaction();
COMMENT ON TRIGGER bot_reaction_changed ON reactions IS 'Queues the Slack event of a reaction. Purpose: rolling upgrade, removed in 0.7.0.';
