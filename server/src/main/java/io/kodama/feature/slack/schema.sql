-- The current database objects of feature.slack. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The title, status and suggested prompts that a bot has given a thread.
CREATE TABLE agent_threads (
  room_id bigint NOT NULL,
  -- The root of the thread, or 0 for the prompts of a whole direct room.
  thread_seq bigint NOT NULL,
  user_id bigint NOT NULL,
  title text,
  status text NOT NULL DEFAULT 'active'::text,
  status_at timestamptz,
  prompts jsonb,
  CONSTRAINT agent_threads_pkey PRIMARY KEY (room_id, thread_seq, user_id),
  CONSTRAINT agent_threads_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE,
  CONSTRAINT agent_threads_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
CREATE INDEX agent_threads_by_user ON agent_threads (user_id);
-- Trigger thread_change_held: feature.compliance
-- Trigger thread_deletion_held: feature.compliance

-- Slack events that a bot has not acknowledged, without message text.
CREATE TABLE bot_events (
  event_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  subscription_id bigint NOT NULL,
  after_seq bigint NOT NULL DEFAULT 0,
  kind text NOT NULL,
  seq bigint,
  user_id bigint,
  -- The reaction, the inviter's ID, the room's name, or the JSON of a prepared event.
  detail text,
  happened_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  attempts integer NOT NULL DEFAULT 0,
  retry_reason text NOT NULL DEFAULT ''::text,
  due_at timestamptz NOT NULL DEFAULT '-infinity'::timestamp with time zone,
  CONSTRAINT bot_events_pkey PRIMARY KEY (event_id)
);
CREATE INDEX bot_events_due ON bot_events (subscription_id, due_at);

-- Commands and button presses in transit to a Socket Mode connection on another node.
CREATE TABLE bot_socket_calls (
  call_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  token_id bigint NOT NULL,
  type text NOT NULL,
  payload text NOT NULL,
  claimed boolean NOT NULL DEFAULT false,
  response text,
  expires_at timestamptz NOT NULL,
  CONSTRAINT bot_socket_calls_pkey PRIMARY KEY (call_id)
);

-- Single-use credentials of Socket Mode URLs.
CREATE TABLE bot_socket_tickets (
  hash text NOT NULL,
  token_id bigint NOT NULL,
  expires_at timestamptz NOT NULL,
  CONSTRAINT bot_socket_tickets_pkey PRIMARY KEY (hash),
  CONSTRAINT bot_socket_tickets_token_id_fkey FOREIGN KEY (token_id) REFERENCES bot_tokens(token_id) ON DELETE CASCADE
);

-- The event checkpoint of each Slack bot in each room.
CREATE TABLE bot_subscriptions (
  subscription_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  user_id bigint NOT NULL,
  room_id bigint,
  queued_seq bigint NOT NULL DEFAULT 0,
  due_at timestamptz NOT NULL DEFAULT '-infinity'::timestamp with time zone,
  -- Whether a subscription without a room receives changes of users.
  user_events boolean NOT NULL DEFAULT true,
  CONSTRAINT bot_subscriptions_pkey PRIMARY KEY (subscription_id),
  CONSTRAINT bot_subscriptions_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE,
  CONSTRAINT bot_subscriptions_user_id_fkey FOREIGN KEY (user_id) REFERENCES bots(user_id) ON DELETE CASCADE
) WITH (fillfactor=70);
CREATE UNIQUE INDEX bot_subscriptions_bot ON bot_subscriptions (user_id, COALESCE(room_id, 0::bigint));
CREATE INDEX bot_subscriptions_room ON bot_subscriptions (room_id);

-- The modals and Home tabs of Slack bots, without the input of users.
CREATE TABLE bot_views (
  view_id bigint NOT NULL,
  bot_id bigint NOT NULL,
  user_id bigint NOT NULL,
  -- The first view of the modal's stack.
  root_id bigint NOT NULL,
  previous_id bigint,
  -- The order of opening, which IDs from different nodes do not guarantee.
  "position" bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  -- The browser tab that shows the modal. Empty for a client that sent none, and null for a Home tab.
  tab_id text,
  -- The room in which the user opened the modal.
  room_id bigint,
  trigger_id bigint,
  external_id text,
  version bigint NOT NULL DEFAULT 1,
  -- The view in Slack's JSON. Null once it is closed: the row then only prevents the reuse of its trigger.
  source text,
  -- The labels and blocks that clients receive, as JSON.
  content text,
  -- The end of the lease of a submission that the bot has not acknowledged.
  submitting_until timestamptz NOT NULL DEFAULT '-infinity'::timestamp with time zone,
  expires_at timestamptz,
  CONSTRAINT bot_views_pkey PRIMARY KEY (view_id),
  CONSTRAINT bot_views_trigger_id_key UNIQUE (trigger_id),
  CONSTRAINT bot_views_bot_id_fkey FOREIGN KEY (bot_id) REFERENCES bots(user_id) ON DELETE CASCADE,
  CONSTRAINT bot_views_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
CREATE INDEX bot_views_expiry ON bot_views (expires_at) WHERE expires_at IS NOT NULL;
CREATE UNIQUE INDEX bot_views_external_id ON bot_views (bot_id, external_id);
CREATE UNIQUE INDEX bot_views_home ON bot_views (bot_id, user_id) WHERE tab_id IS NULL;
CREATE INDEX bot_views_user ON bot_views (user_id);
-- Trigger log_state_home: feature.slack
-- Trigger log_state_views: feature.slack

-- Room properties that only the Slack API has.
CREATE TABLE slack_channels (
  room_id bigint NOT NULL,
  creator_id bigint,
  -- Whether the next user that a bot invites becomes the owner.
  awaits_owner boolean NOT NULL DEFAULT false,
  purpose text NOT NULL DEFAULT ''::text,
  CONSTRAINT slack_channels_pkey PRIMARY KEY (room_id),
  CONSTRAINT slack_channels_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);

-- Counts of calls to unsupported Slack methods.
CREATE TABLE slack_unsupported_methods (
  user_id bigint NOT NULL,
  method text NOT NULL,
  calls bigint NOT NULL,
  last_called_at timestamptz NOT NULL,
  CONSTRAINT slack_unsupported_methods_pkey PRIMARY KEY (user_id, method),
  CONSTRAINT slack_unsupported_methods_user_id_fkey FOREIGN KEY (user_id) REFERENCES bots(user_id) ON DELETE CASCADE
);

-- The Slack events that do not wait for an earlier message or a streamed answer.
CREATE VIEW deliverable_bot_events AS
 SELECT e.event_id, e.subscription_id, e.after_seq, e.kind, e.seq, e.user_id, e.detail, e.happened_at, e.attempts,
    e.retry_reason, e.due_at
   FROM bot_events e
     JOIN bot_subscriptions s USING (subscription_id)
  WHERE e.after_seq <= s.queued_seq AND (( SELECT message_changes.extras -> 'streaming'::text
           FROM message_changes
          WHERE message_changes.room_id = s.room_id AND message_changes.seq = e.seq)) IS NULL;

CREATE FUNCTION delete_agent_threads()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF TG_TABLE_NAME = 'rooms' THEN
    DELETE FROM agent_threads WHERE room_id = NEW.room_id AND thread_seq <= NEW.expired_seq;
  ELSE
    DELETE FROM agent_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.seq;
  END IF;
  RETURN NULL;
END
$function$;

-- Deletes the title and prompts of a thread with its first message, which a title often repeats.
CREATE TRIGGER agent_threads_deleted AFTER INSERT OR UPDATE OF deleted ON message_changes
  FOR EACH ROW WHEN (new.deleted)
  EXECUTE FUNCTION delete_agent_threads();

-- Deletes the titles and prompts of expired threads.
CREATE TRIGGER agent_threads_expired AFTER UPDATE OF expired_seq ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION delete_agent_threads();

CREATE FUNCTION end_bot_backoff()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE bot_subscriptions SET due_at = '-infinity' WHERE user_id = NEW.user_id;
  RETURN NULL;
END
$function$;

-- Ends the delivery backoff when the URL changes.
CREATE TRIGGER bot_url_changed AFTER UPDATE OF url ON bots
  FOR EACH ROW WHEN (old.url IS DISTINCT FROM new.url)
  EXECUTE FUNCTION end_bot_backoff();

-- Logs the topic state_home. Purpose: change signal.
CREATE TRIGGER log_state_home AFTER INSERT OR UPDATE OF content ON bot_views
  FOR EACH ROW WHEN (new.tab_id IS NULL AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_home', 'user_id');

-- Logs the topic state_views. Purpose: change signal.
CREATE TRIGGER log_state_views AFTER INSERT OR UPDATE OF content ON bot_views
  FOR EACH ROW WHEN (new.tab_id IS NOT NULL AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_views', 'user_id');

CREATE FUNCTION queue_bot_channel_creation()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO bot_events (subscription_id, kind, user_id, detail)
  SELECT s.subscription_id, 'channel_created',
    (SELECT m.user_id FROM room_members m WHERE m.room_id = NEW.room_id AND m.role = 'owner' LIMIT 1), NEW.room_id::text
  FROM bot_subscriptions s JOIN bots b USING (user_id) JOIN users u USING (user_id)
  WHERE s.room_id IS NULL AND b.features -> 'events' @> '"channel_created"' AND b.grants && '{rooms,list_channels}' AND NOT u.is_guest;
  RETURN NULL;
END
$function$;

-- Queues the Slack event of a new channel, at the commit, when its owner is known.
CREATE CONSTRAINT TRIGGER bot_channel_created AFTER INSERT ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (new.room_type = 'channel'::text)
  EXECUTE FUNCTION queue_bot_channel_creation();

-- Queues channel_left or group_left.
CREATE FUNCTION queue_bot_departure()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO bot_events (subscription_id, kind, detail)
  SELECT s.subscription_id, 'renamed', r.room_type || '_left ' || r.room_id
  FROM bot_subscriptions s JOIN bots b USING (user_id), rooms r
  WHERE s.user_id = NEW.user_id AND s.room_id IS NULL AND r.room_id = NEW.room_id AND b.features -> 'events' @> to_jsonb(r.room_type || '_left');
  RETURN NULL;
END $function$;

-- Queues the Slack event of a bot's own departure. Purpose: change signal.
CREATE TRIGGER bot_member_left AFTER UPDATE OF left_at ON room_members
  FOR EACH ROW WHEN (old.left_at IS NULL AND new.left_at IS NOT NULL)
  EXECUTE FUNCTION queue_bot_departure();

CREATE FUNCTION queue_bot_message_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF EXISTS (SELECT FROM bot_subscriptions WHERE room_id = NEW.room_id) THEN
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
END
$function$;

-- Queues the Slack event of a later edit, deletion or pin.
CREATE TRIGGER bot_message_changed AFTER UPDATE OF deleted, edited_at, pinned_at ON message_changes
  FOR EACH ROW WHEN (old.deleted IS DISTINCT FROM new.deleted OR old.edited_at IS DISTINCT FROM new.edited_at OR old.pinned_at IS DISTINCT FROM new.pinned_at)
  EXECUTE FUNCTION queue_bot_message_change();

-- Queues the Slack event of a message's first edit, deletion or pin.
CREATE TRIGGER bot_message_first_changed AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (new.deleted OR new.edited_at IS NOT NULL OR new.pinned_at IS NOT NULL)
  EXECUTE FUNCTION queue_bot_message_change();

CREATE FUNCTION queue_bot_reaction()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF EXISTS (SELECT FROM bot_subscriptions WHERE room_id = NEW.room_id) THEN
    INSERT INTO bot_events (subscription_id, after_seq, kind, seq, user_id, detail)
    SELECT s.subscription_id, r.last_seq, CASE WHEN NEW.is_on THEN 'reaction_added' ELSE 'reaction_removed' END,
      NEW.seq, NEW.user_id, NEW.reaction
    FROM bot_subscriptions s JOIN rooms r USING (room_id) WHERE room_id = NEW.room_id AND NEW.rev > r.remote_rev;
  END IF;
  RETURN NULL;
END
$function$;

-- Queues the Slack event of a new reaction.
CREATE TRIGGER bot_reaction_added AFTER INSERT ON reactions
  FOR EACH ROW WHEN (new.is_on)
  EXECUTE FUNCTION queue_bot_reaction();

-- Queues the Slack event of a removed or restored reaction.
CREATE TRIGGER bot_reaction_changed AFTER UPDATE OF is_on ON reactions
  FOR EACH ROW WHEN (old.is_on <> new.is_on)
  EXECUTE FUNCTION queue_bot_reaction();

-- Queues a Slack event for each subscribed bot that can list the room.
CREATE FUNCTION queue_bot_room_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
END $function$;

-- Queues the Slack event at the commit, when the audit log has the actor. Purpose: change signal.
CREATE CONSTRAINT TRIGGER bot_room_archived AFTER UPDATE OF archived_at ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN ((old.archived_at IS NULL) <> (new.archived_at IS NULL))
  EXECUTE FUNCTION queue_bot_room_change('archive');

-- Queues the Slack event while the room still has its members. Purpose: change signal.
CREATE TRIGGER bot_room_deleted BEFORE DELETE ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION queue_bot_room_change('deleted');

-- Queues channel_deleted for bots that can no longer list the room. Purpose: change signal.
CREATE TRIGGER bot_room_made_private AFTER UPDATE OF room_type ON rooms
  FOR EACH ROW WHEN (old.room_type <> new.room_type)
  EXECUTE FUNCTION queue_bot_room_change('private');

-- Queues the Slack event for bots that do not read the room. Purpose: change signal.
CREATE TRIGGER bot_room_renamed AFTER UPDATE OF name ON rooms
  FOR EACH ROW WHEN (old.name IS DISTINCT FROM new.name)
  EXECUTE FUNCTION queue_bot_room_change('rename');

CREATE FUNCTION queue_bot_room_event()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO bot_events (subscription_id, after_seq, kind, user_id, detail)
  SELECT s.subscription_id, e.after_seq, e.kind, e.user_id, coalesce(e.name, e.by_user_id::text)
  FROM added e JOIN bot_subscriptions s USING (room_id) ORDER BY e.number;
  RETURN NULL;
END $function$;

-- Queues the Slack event of a join, departure or rename.
CREATE TRIGGER bot_room_event_added AFTER INSERT ON room_events REFERENCING NEW TABLE AS added
  FOR EACH STATEMENT
  EXECUTE FUNCTION queue_bot_room_event();

CREATE FUNCTION queue_bot_team_joins()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO bot_events (subscription_id, kind, user_id, detail)
  SELECT s.subscription_id, 'user_changed', a.user_id, 'joined' FROM added a, bot_subscriptions s
  WHERE s.room_id IS NULL AND s.user_events AND NOT a.is_bot;
  RETURN NULL;
END
$function$;

-- Queues the Slack event of each new user, except the accounts of webhooks.
CREATE TRIGGER bot_users_added AFTER INSERT ON users REFERENCING NEW TABLE AS added
  FOR EACH STATEMENT
  EXECUTE FUNCTION queue_bot_team_joins();

CREATE FUNCTION queue_bot_user_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO bot_events (subscription_id, kind, user_id)
  SELECT subscription_id, 'user_changed', NEW.user_id FROM bot_subscriptions WHERE room_id IS NULL AND user_events;
  RETURN NULL;
END
$function$;

-- Queues the Slack event of a changed user.
CREATE TRIGGER bot_user_changed AFTER UPDATE ON users
  FOR EACH ROW WHEN (old.shown_at IS DISTINCT FROM new.shown_at OR old.email IS DISTINCT FROM new.email OR old.deactivated IS DISTINCT FROM new.deactivated OR old.is_admin IS DISTINCT FROM new.is_admin OR old.is_guest IS DISTINCT FROM new.is_guest)
  EXECUTE FUNCTION queue_bot_user_change();

CREATE FUNCTION subscribe_added_bots()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM sync_bot_subscriptions(user_id, room_id) FROM added JOIN bots USING (user_id);
  IF FOUND THEN
    INSERT INTO bot_events (subscription_id, kind, user_id)
    SELECT s.subscription_id, 'joined', user_id FROM added a JOIN bot_subscriptions s USING (user_id, room_id) JOIN rooms r USING (room_id)
    WHERE r.room_type <> 'direct' AND r.created_at = a.joined_at;
  END IF;
  RETURN NULL;
END
$function$;

-- Subscribes added Slack bots, and queues their join event in a new room.
CREATE TRIGGER bot_members_added AFTER INSERT ON room_members REFERENCING NEW TABLE AS added
  FOR EACH STATEMENT
  EXECUTE FUNCTION subscribe_added_bots();

CREATE FUNCTION sync_bot_member()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM sync_bot_subscriptions(NEW.user_id, NEW.room_id);
  RETURN NULL;
END
$function$;

-- Updates a Slack bot's subscription when it leaves or rejoins.
CREATE TRIGGER bot_membership_changed AFTER UPDATE OF left_at ON room_members
  FOR EACH ROW WHEN (old.left_at IS DISTINCT FROM new.left_at)
  EXECUTE FUNCTION sync_bot_member();

CREATE FUNCTION sync_bot_subscriptions(bot bigint, room bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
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
$function$;

CREATE FUNCTION sync_changed_bot()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM sync_bot_subscriptions(NEW.user_id, NULL);
  RETURN NULL;
END
$function$;

-- Adds the subscriptions of a new Slack bot.
CREATE TRIGGER bot_added AFTER INSERT ON bots
  FOR EACH ROW WHEN (new.protocol = 'slack'::text)
  EXECUTE FUNCTION sync_changed_bot();

-- Updates the subscriptions of a changed Slack bot.
CREATE TRIGGER bot_changed AFTER UPDATE ON bots
  FOR EACH ROW WHEN ('slack'::text = old.protocol OR 'slack'::text = new.protocol)
  EXECUTE FUNCTION sync_changed_bot();

-- Updates a Slack bot's subscriptions when its deactivation or guest status changes.
CREATE TRIGGER bot_status_changed AFTER UPDATE OF deactivated, is_guest ON users
  FOR EACH ROW WHEN (new.is_bot)
  EXECUTE FUNCTION sync_changed_bot();
