-- The current database objects of feature.integrations. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Hashes of bot tokens.
CREATE TABLE bot_tokens (
  token_id bigint NOT NULL,
  hash text NOT NULL,
  user_id bigint NOT NULL,
  ended_at timestamptz,
  CONSTRAINT bot_tokens_pkey PRIMARY KEY (token_id),
  CONSTRAINT bot_tokens_hash_key UNIQUE (hash),
  CONSTRAINT bot_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
CREATE INDEX bot_tokens_ended ON bot_tokens (ended_at) WHERE ended_at IS NOT NULL;
CREATE INDEX bot_tokens_of_user ON bot_tokens (user_id);
-- Trigger log_revocations: feature.integrations

-- Endpoints, rights and commands of bots.
CREATE TABLE bots (
  user_id bigint NOT NULL,
  url text,
  secret text,
  rights text[] NOT NULL,
  commands jsonb NOT NULL,
  created_at timestamptz NOT NULL,
  used_at timestamptz,
  protocol text NOT NULL DEFAULT 'kodama'::text,
  -- The rights other than read and write.
  grants text[] NOT NULL DEFAULT '{}'::text[],
  -- The event subscriptions, shortcuts, tabs and agent settings of a Slack bot.
  features jsonb NOT NULL DEFAULT '{}'::jsonb,
  CONSTRAINT bots_pkey PRIMARY KEY (user_id),
  CONSTRAINT bots_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE,
  CONSTRAINT bots_protocol_check CHECK (protocol = ANY (ARRAY['kodama'::text, 'slack'::text]))
);
-- Trigger bot_changed: feature.slack
-- Trigger log_credentials: feature.integrations

-- Outgoing webhooks and their checkpoints.
CREATE TABLE listeners (
  listener_id bigint NOT NULL,
  room_id bigint NOT NULL,
  url text NOT NULL,
  secret text NOT NULL,
  -- The owner, whose access the webhook depends on. 0 for the checkpoint of the backend's webhook in a managed room.
  made_by bigint NOT NULL,
  created_at timestamptz NOT NULL,
  done_seq bigint NOT NULL,
  done_rev bigint NOT NULL,
  due_at timestamptz NOT NULL,
  attempts integer NOT NULL DEFAULT 0,
  error text,
  paused text,
  resumed_at timestamptz,
  -- Unfinished streamed answers below the checkpoint.
  streaming_seqs bigint[] NOT NULL DEFAULT '{}'::bigint[],
  CONSTRAINT listeners_pkey PRIMARY KEY (listener_id),
  CONSTRAINT listeners_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE,
  CONSTRAINT listeners_paused_check CHECK (paused = ANY (ARRAY['owner_lost_access'::text, 'gone'::text]))
);
CREATE INDEX listeners_due ON listeners (due_at);
CREATE INDEX listeners_of_owner ON listeners (made_by);
CREATE INDEX listeners_of_room ON listeners (room_id);
-- Trigger listeners_held: feature.integrations

-- Failed deliveries of outgoing webhooks.
CREATE TABLE untold (
  listener_id bigint NOT NULL,
  seq bigint NOT NULL,
  rev bigint NOT NULL,
  given_up_at timestamptz NOT NULL,
  error text NOT NULL,
  -- Whether a redelivery was requested.
  again boolean NOT NULL DEFAULT false,
  CONSTRAINT untold_pkey PRIMARY KEY (listener_id, seq, rev),
  CONSTRAINT untold_listener_id_fkey FOREIGN KEY (listener_id) REFERENCES listeners(listener_id) ON DELETE CASCADE
);
CREATE INDEX untold_again ON untold (listener_id) WHERE again;

-- The account for each sender name of an incoming webhook.
CREATE TABLE webhook_writers (
  webhook_id bigint NOT NULL,
  name text NOT NULL,
  user_id bigint NOT NULL,
  CONSTRAINT webhook_writers_pkey PRIMARY KEY (webhook_id, name),
  CONSTRAINT webhook_writers_webhook_id_fkey FOREIGN KEY (webhook_id) REFERENCES webhooks(webhook_id) ON DELETE CASCADE
);
CREATE INDEX webhook_writers_user ON webhook_writers (user_id);
-- Trigger webhook_writers_released: feature.integrations

-- Incoming webhooks.
CREATE TABLE webhooks (
  webhook_id bigint NOT NULL,
  hash text NOT NULL,
  room_id bigint NOT NULL,
  name text NOT NULL,
  made_by bigint NOT NULL,
  created_at timestamptz NOT NULL,
  used_at timestamptz,
  -- The endpoint for button presses.
  url text,
  secret text,
  CONSTRAINT webhooks_pkey PRIMARY KEY (webhook_id),
  CONSTRAINT webhooks_hash_key UNIQUE (hash),
  CONSTRAINT webhooks_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);
CREATE INDEX webhooks_of_owner ON webhooks (made_by);
CREATE INDEX webhooks_of_room ON webhooks (room_id);

CREATE FUNCTION hold_paused_listener()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  NEW.due_at := 'infinity';
  RETURN NEW;
END
$function$;

-- Keeps a paused webhook from becoming due. Purpose: invariant.
CREATE TRIGGER listeners_held BEFORE UPDATE ON listeners
  FOR EACH ROW WHEN (new.paused IS NOT NULL)
  EXECUTE FUNCTION hold_paused_listener();

-- Logs the topic credentials. Purpose: change signal.
CREATE TRIGGER log_credentials AFTER INSERT OR DELETE OR UPDATE OF rights ON bots
  FOR EACH ROW
  EXECUTE FUNCTION log_change('credentials');

-- Logs the topics credentials and revocations. Purpose: change signal.
CREATE TRIGGER log_revocations AFTER INSERT OR UPDATE ON bot_tokens
  FOR EACH ROW WHEN (new.ended_at IS NOT NULL)
  EXECUTE FUNCTION log_revocation('token_id');

CREATE FUNCTION pause_listeners_of_member()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE listeners SET paused = 'owner_lost_access' WHERE made_by = OLD.user_id AND room_id = OLD.room_id;
  RETURN NULL;
END
$function$;

-- Pauses the outgoing webhooks of a user who is no longer a room admin. Purpose: cascade.
CREATE TRIGGER room_members_listeners_paused AFTER UPDATE OF role, left_at ON room_members
  FOR EACH ROW WHEN (old.role <> 'member'::text AND (new.role = 'member'::text OR new.left_at IS NOT NULL))
  EXECUTE FUNCTION pause_listeners_of_member();

CREATE FUNCTION pause_listeners_of_user()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE listeners SET paused = 'owner_lost_access' WHERE made_by = OLD.user_id;
  RETURN NULL;
END
$function$;

-- Pauses the outgoing webhooks of a user who is deactivated, deleted or made a guest. Purpose: cascade.
CREATE TRIGGER users_listeners_paused AFTER UPDATE OF deactivated, former, is_guest ON users
  FOR EACH ROW WHEN (new.deactivated AND NOT old.deactivated OR new.former AND NOT old.former OR new.is_guest AND NOT old.is_guest)
  EXECUTE FUNCTION pause_listeners_of_user();

CREATE FUNCTION release_username(account bigint)
 RETURNS void
 LANGUAGE sql
AS $function$
  UPDATE users u SET username = left(u.username, 40) || '-' || u.user_id, username_key = left(u.username_key, 40) || '-' || u.user_id
  WHERE u.user_id = account AND u.is_bot AND NOT u.former AND u.username NOT LIKE '%-' || u.user_id
    AND NOT EXISTS (SELECT FROM users WHERE username_key = left(u.username_key, 40) || '-' || u.user_id)
$function$;

CREATE FUNCTION release_writer()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM release_username(OLD.user_id);
  RETURN NULL;
END
$function$;

-- Frees the username of the account. Purpose: cascade.
CREATE TRIGGER webhook_writers_released AFTER DELETE ON webhook_writers
  FOR EACH ROW
  EXECUTE FUNCTION release_writer();
