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
-- Trigger thread_held: feature.compliance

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

-- True in the sessions of 0.5.0. Drop it in 0.7.0, with its triggers and their functions.
CREATE FUNCTION lacks_store_events()
 RETURNS boolean
 LANGUAGE sql
 STABLE
RETURN (current_setting('kodama.store_events'::text, true) IS DISTINCT FROM 'on'::text);

CREATE FUNCTION log_bot_view()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM log_topic_entry(CASE WHEN NEW.tab_id IS NULL THEN 'state_home' ELSE 'state_views' END, NEW.user_id);
  RETURN NULL;
END $function$;

-- Logs the topic state_home or state_views. Purpose: change signal.
CREATE TRIGGER log_state_views AFTER INSERT OR UPDATE OF content ON bot_views
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_bot_view();

CREATE FUNCTION queue_bot_message_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
END $function$;

-- Queues the Slack event of an edit, deletion or pin, and deletes the agent thread of a deleted message. Purpose: rolling upgrade, removed in 0.7.0.
CREATE TRIGGER bot_message_changed AFTER INSERT OR UPDATE OF deleted, edited_at, pinned_at ON message_changes
  FOR EACH ROW WHEN (lacks_store_events() AND (new.rev IS NOT NULL OR new.deleted))
  EXECUTE FUNCTION queue_bot_message_change();

CREATE FUNCTION queue_bot_reaction()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NEW.is_on <> coalesce(OLD.is_on, false) AND EXISTS (SELECT FROM bot_subscriptions WHERE room_id = NEW.room_id) THEN
    INSERT INTO bot_events (subscription_id, after_seq, kind, seq, user_id, detail)
    SELECT s.subscription_id, r.last_seq, CASE WHEN NEW.is_on THEN 'reaction_added' ELSE 'reaction_removed' END, NEW.seq, NEW.user_id, NEW.reaction
    FROM bot_subscriptions s JOIN rooms r USING (room_id) WHERE room_id = NEW.room_id AND NEW.rev > r.remote_rev;
  END IF;
  RETURN NULL;
END $function$;

-- Queues the Slack event of a reaction. Purpose: rolling upgrade, removed in 0.7.0.
CREATE TRIGGER bot_reaction_changed AFTER INSERT OR UPDATE OF is_on ON reactions
  FOR EACH ROW WHEN (lacks_store_events())
  EXECUTE FUNCTION queue_bot_reaction();

-- Queues a Slack event for each subscribed bot that can list the room.
CREATE FUNCTION queue_bot_room_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
END $function$;

-- Queues the Slack event of a renamed, private or deleted room, and deletes expired agent threads. Purpose: rolling upgrade, removed in 0.7.0.
CREATE TRIGGER bot_room_changed AFTER DELETE OR UPDATE OF room_type, name, expired_seq ON rooms
  FOR EACH ROW WHEN (lacks_store_events())
  EXECUTE FUNCTION queue_bot_room_change('statement');

-- Queues the Slack event of a new, archived or restored room. Purpose: rolling upgrade, removed in 0.7.0.
CREATE CONSTRAINT TRIGGER bot_room_committed AFTER INSERT OR UPDATE OF archived_at ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (lacks_store_events())
  EXECUTE FUNCTION queue_bot_room_change('commit');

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

-- Queues the Slack event of a join, departure or rename. Purpose: rolling upgrade, removed in 0.7.0.
CREATE TRIGGER bot_room_event_added AFTER INSERT ON room_events REFERENCING NEW TABLE AS added
  FOR EACH STATEMENT WHEN (lacks_store_events())
  EXECUTE FUNCTION queue_bot_room_event();

CREATE FUNCTION queue_bot_user_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
END $function$;

-- Queues the Slack event of a new or changed user. Purpose: rolling upgrade, removed in 0.7.0.
CREATE TRIGGER bot_user_changed AFTER INSERT OR UPDATE ON users
  FOR EACH ROW WHEN (lacks_store_events())
  EXECUTE FUNCTION queue_bot_user_change();

CREATE FUNCTION sync_bot_member()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
END $function$;

-- Updates the subscription of a Slack bot, and queues its departure or its join of a new room. Purpose: rolling upgrade, removed in 0.7.0.
CREATE TRIGGER bot_membership_changed AFTER INSERT OR UPDATE OF left_at ON room_members
  FOR EACH ROW WHEN (lacks_store_events())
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
  IF 'slack' IN (OLD.protocol, NEW.protocol) THEN
    PERFORM sync_bot_subscriptions(NEW.user_id, NULL);
  END IF;
  IF TG_OP = 'UPDATE' AND OLD.url IS DISTINCT FROM NEW.url THEN
    UPDATE bot_subscriptions SET due_at = '-infinity' WHERE user_id = NEW.user_id;
  END IF;
  RETURN NULL;
END $function$;

-- Updates the subscriptions of a Slack bot. Purpose: rolling upgrade, removed in 0.7.0.
CREATE TRIGGER bot_changed AFTER INSERT OR UPDATE ON bots
  FOR EACH ROW WHEN (lacks_store_events())
  EXECUTE FUNCTION sync_changed_bot();
