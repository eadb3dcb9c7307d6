ALTER TABLE bots ADD COLUMN protocol text NOT NULL DEFAULT 'kodama' CHECK (protocol IN ('kodama', 'slack'));

-- The streamed answers below an outgoing webhook's checkpoint. Each is sent when it ends.
ALTER TABLE listeners ADD COLUMN streaming_seqs bigint[] NOT NULL DEFAULT '{}';

-- A Slack bot has one subscription for each room that it may read, and one without a room if it may list users. Triggers maintain
-- this table and the next, so changes by servers of earlier releases count too.
CREATE TABLE bot_subscriptions (
  subscription_id bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  user_id         bigint      NOT NULL REFERENCES bots ON DELETE CASCADE,
  room_id         bigint      REFERENCES rooms ON DELETE CASCADE,
  queued_seq      bigint      NOT NULL DEFAULT 0,           -- the newest message whose events were queued
  due_at          timestamptz NOT NULL DEFAULT '-infinity'  -- the end of a lease or a backoff
) WITH (fillfactor = 70);
CREATE UNIQUE INDEX bot_subscriptions_bot ON bot_subscriptions (user_id, coalesce(room_id, 0));
CREATE INDEX bot_subscriptions_room ON bot_subscriptions (room_id);

-- Events that a bot has not acknowledged. Holds no message text. New messages are queued by the dispatcher, after their commit.
-- There is no foreign key, so removing a bot cannot block or fail a user's change. Rows expire after a day.
CREATE TABLE bot_events (
  event_id        bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  subscription_id bigint      NOT NULL,
  after_seq       bigint      NOT NULL DEFAULT 0,           -- the room's newest message at that moment
  kind            text        NOT NULL,
  seq             bigint,
  user_id         bigint,
  detail          text,                                     -- the reaction, the inviter's id or the room's name
  happened_at     timestamptz NOT NULL DEFAULT clock_timestamp(),
  attempts        integer     NOT NULL DEFAULT 0,
  retry_reason    text        NOT NULL DEFAULT '',
  due_at          timestamptz NOT NULL DEFAULT '-infinity'
);
CREATE INDEX bot_events_due ON bot_events (subscription_id, due_at);

-- Single-use credentials of Socket Mode URLs.
CREATE TABLE bot_socket_tickets (
  hash       text        PRIMARY KEY,
  token_id   bigint      NOT NULL REFERENCES bot_tokens ON DELETE CASCADE,
  expires_at timestamptz NOT NULL
);

-- Commands and button presses in transit to a socket on another node. A row exists while the user waits.
CREATE TABLE bot_socket_calls (
  call_id    bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  token_id   bigint      NOT NULL,
  type       text        NOT NULL,
  payload    text        NOT NULL,
  claimed    boolean     NOT NULL DEFAULT false,
  response   text,
  expires_at timestamptz NOT NULL
);

-- Adds and removes a bot's subscription to one room, or all of its subscriptions if `room` is null. The lock orders a membership
-- change and a concurrent change of the bot.
CREATE FUNCTION sync_bot_subscriptions(bot bigint, room bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM bots WHERE user_id = bot FOR SHARE;
  IF NOT FOUND THEN
    RETURN;
  END IF;
  WITH active AS (
      SELECT b.*, u.is_guest FROM bots b JOIN users u USING (user_id) WHERE user_id = bot AND b.protocol = 'slack' AND NOT u.deactivated),
    allowed AS (
      SELECT room_id, r.last_seq FROM active b JOIN room_members m USING (user_id) JOIN rooms r USING (room_id)
      WHERE 'read' = ANY (b.rights) AND m.left_at IS NULL AND (room IS NULL OR room_id = room)
      UNION ALL
      SELECT NULL, 0 FROM active WHERE 'users' = ANY (grants) AND NOT is_guest AND room IS NULL),
    removed AS (
      DELETE FROM bot_subscriptions WHERE user_id = bot AND (room IS NULL OR room_id = room)
        AND coalesce(room_id, 0) NOT IN (SELECT coalesce(a.room_id, 0) FROM allowed a))
  INSERT INTO bot_subscriptions (user_id, room_id, queued_seq) SELECT bot, room_id, last_seq FROM allowed ON CONFLICT DO NOTHING;
END
$$;

CREATE FUNCTION sync_changed_bot() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM sync_bot_subscriptions(NEW.user_id, NULL);
  RETURN NULL;
END
$$;
CREATE TRIGGER bot_added AFTER INSERT ON bots FOR EACH ROW WHEN (NEW.protocol = 'slack') EXECUTE FUNCTION sync_changed_bot();
CREATE TRIGGER bot_changed AFTER UPDATE ON bots
  FOR EACH ROW WHEN ('slack' IN (OLD.protocol, NEW.protocol)) EXECUTE FUNCTION sync_changed_bot();
CREATE TRIGGER bot_status_changed AFTER UPDATE OF deactivated, is_guest ON users
  FOR EACH ROW WHEN (NEW.is_bot) EXECUTE FUNCTION sync_changed_bot();

CREATE FUNCTION end_bot_backoff() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE bot_subscriptions SET due_at = '-infinity' WHERE user_id = NEW.user_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER bot_url_changed AFTER UPDATE OF url ON bots FOR EACH ROW WHEN (OLD.url IS DISTINCT FROM NEW.url) EXECUTE FUNCTION end_bot_backoff();

CREATE FUNCTION sync_bot_member() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM sync_bot_subscriptions(NEW.user_id, NEW.room_id);
  RETURN NULL;
END
$$;
CREATE TRIGGER bot_membership_changed AFTER UPDATE OF left_at ON room_members
  FOR EACH ROW WHEN (OLD.left_at IS DISTINCT FROM NEW.left_at) EXECUTE FUNCTION sync_bot_member();

-- The initial members of a room have no row in room_events, so their join is queued here.
CREATE FUNCTION subscribe_added_bots() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM sync_bot_subscriptions(user_id, room_id) FROM added JOIN bots USING (user_id);
  IF FOUND THEN
    INSERT INTO bot_events (subscription_id, kind, user_id)
    SELECT s.subscription_id, 'joined', user_id FROM added a JOIN bot_subscriptions s USING (user_id, room_id) JOIN rooms r USING (room_id)
    WHERE r.room_type <> 'direct' AND r.created_at = a.joined_at;
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER bot_members_added AFTER INSERT ON room_members
  REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION subscribe_added_bots();

CREATE FUNCTION queue_bot_room_event() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO bot_events (subscription_id, after_seq, kind, user_id, detail)
  SELECT subscription_id, NEW.after_seq, NEW.kind, NEW.user_id, coalesce(NEW.name, NEW.by_user_id::text)
  FROM bot_subscriptions WHERE room_id = NEW.room_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER bot_room_event_added AFTER INSERT ON room_events FOR EACH ROW EXECUTE FUNCTION queue_bot_room_event();

-- A rev up to remote_rev is no change: its row is being copied back from Cassandra. ChangeBatch sets kodama.pinned_by.
CREATE FUNCTION queue_bot_message_change() RETURNS trigger LANGUAGE plpgsql AS $$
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
$$;
CREATE TRIGGER bot_message_first_changed AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.deleted OR NEW.edited_at IS NOT NULL OR NEW.pinned_at IS NOT NULL) EXECUTE FUNCTION queue_bot_message_change();
CREATE TRIGGER bot_message_changed AFTER UPDATE OF deleted, edited_at, pinned_at ON message_changes
  FOR EACH ROW WHEN ((OLD.deleted, OLD.edited_at, OLD.pinned_at) IS DISTINCT FROM (NEW.deleted, NEW.edited_at, NEW.pinned_at))
  EXECUTE FUNCTION queue_bot_message_change();

CREATE FUNCTION queue_bot_reaction() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM bot_subscriptions WHERE room_id = NEW.room_id) THEN
    INSERT INTO bot_events (subscription_id, after_seq, kind, seq, user_id, detail)
    SELECT s.subscription_id, r.last_seq, CASE WHEN NEW.is_on THEN 'reaction_added' ELSE 'reaction_removed' END,
      NEW.seq, NEW.user_id, NEW.reaction
    FROM bot_subscriptions s JOIN rooms r USING (room_id) WHERE room_id = NEW.room_id AND NEW.rev > r.remote_rev;
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER bot_reaction_added AFTER INSERT ON reactions FOR EACH ROW WHEN (NEW.is_on) EXECUTE FUNCTION queue_bot_reaction();
CREATE TRIGGER bot_reaction_changed AFTER UPDATE OF is_on ON reactions
  FOR EACH ROW WHEN (OLD.is_on <> NEW.is_on) EXECUTE FUNCTION queue_bot_reaction();

CREATE FUNCTION queue_bot_user_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO bot_events (subscription_id, kind, user_id)
  SELECT subscription_id, 'user_changed', NEW.user_id FROM bot_subscriptions WHERE room_id IS NULL;
  RETURN NULL;
END
$$;
CREATE TRIGGER bot_user_changed AFTER UPDATE ON users
  FOR EACH ROW WHEN ((OLD.shown_at, OLD.email, OLD.deactivated, OLD.is_admin, OLD.is_guest)
    IS DISTINCT FROM (NEW.shown_at, NEW.email, NEW.deactivated, NEW.is_admin, NEW.is_guest))
  EXECUTE FUNCTION queue_bot_user_change();

-- The events of a streamed answer wait for its final text, without blocking later events.
CREATE VIEW deliverable_bot_events AS
SELECT e.* FROM bot_events e JOIN bot_subscriptions s USING (subscription_id)
WHERE e.after_seq <= s.queued_seq
  AND (SELECT extras -> 'streaming' FROM message_changes WHERE room_id = s.room_id AND seq = e.seq) IS NULL;
