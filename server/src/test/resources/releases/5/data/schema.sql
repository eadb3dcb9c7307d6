-- Flyway's history, which a migration refers to.
CREATE TABLE flyway_schema_history (installed_rank integer NOT NULL, version character varying(50), description character varying(200) NOT NULL, type character varying(20) NOT NULL, script character varying(1000) NOT NULL, checksum integer, installed_by character varying(100) NOT NULL, installed_on timestamp without time zone NOT NULL DEFAULT now(), execution_time integer NOT NULL, success boolean NOT NULL);
ALTER TABLE flyway_schema_history ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
CREATE INDEX flyway_schema_history_s_idx ON public.flyway_schema_history USING btree (success);
-- The whole schema of version 1. It must run on PostgreSQL 15 and later.
--
-- Upgrades are expand, then contract: a migration may add tables, columns with defaults and indexes, so that servers of
-- the version before keep working beside new ones; what is no longer used is dropped one release later. A migration that
-- stood in a release is never edited.
--
-- No foreign keys between rooms, members, messages and cursors: each row inserted would look up and lock the row it points
-- to (100,000 members are one statement), and deleting a room would have to remove millions of messages in one transaction.
-- Users are never deleted; rooms go by delete_room.sql alone, which takes what belongs to them along.

CREATE TABLE users (
  user_id       bigint      PRIMARY KEY,
  username      text        NOT NULL,
  username_key  text        NOT NULL,              -- lower case: names are unique without regard to case
  display_name  text        NOT NULL,
  display_key   text        NOT NULL,              -- lower case, for search by prefix
  password_hash text,                              -- null: cannot sign in with a password
  is_admin      boolean     NOT NULL DEFAULT false,
  created_at    timestamptz NOT NULL
);
CREATE UNIQUE INDEX users_username_key ON users (username_key text_pattern_ops);
CREATE INDEX users_display_key ON users (display_key text_pattern_ops);

CREATE TABLE refresh_families (
  family_id  bigint      PRIMARY KEY,
  user_id    bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  device_id  text        NOT NULL,
  created_at timestamptz NOT NULL,
  revoked_at timestamptz
);

-- Every token of a family that was ever given out and has not expired: a used one that comes back is a theft.
CREATE TABLE refresh_tokens (
  hash       text        PRIMARY KEY,              -- SHA-256, base64url
  family_id  bigint      NOT NULL REFERENCES refresh_families ON DELETE CASCADE,
  expires_at timestamptz NOT NULL,
  used_at    timestamptz
);
CREATE INDEX refresh_tokens_family ON refresh_tokens (family_id);
CREATE INDEX refresh_tokens_expiry ON refresh_tokens (expires_at);

CREATE TABLE api_keys (
  hash       text        PRIMARY KEY,              -- SHA-256, base64url
  name       text        NOT NULL,
  created_at timestamptz NOT NULL,
  revoked_at timestamptz
);
CREATE UNIQUE INDEX api_keys_live_name ON api_keys (name) WHERE revoked_at IS NULL;

-- The row that is locked to give a message its seq. It changes with every batch, so nothing that changes is indexed and
-- pages keep room for the next version of the row: updates stay on their page (heap-only tuples).
CREATE TABLE rooms (
  room_id         bigint      PRIMARY KEY,
  room_type       text        NOT NULL CHECK (room_type IN ('direct', 'group', 'channel')),
  name            text,
  name_key        text,                            -- lower case, for search by prefix
  direct_low      bigint,                          -- a direct room's pair, the lower id first
  direct_high     bigint,
  members_count   integer     NOT NULL DEFAULT 0,
  last_seq        bigint      NOT NULL DEFAULT 0,
  last_message_at timestamptz,
  created_at      timestamptz NOT NULL,
  CONSTRAINT rooms_pair CHECK (CASE WHEN room_type = 'direct' THEN direct_low < direct_high AND name IS NULL
                                    ELSE direct_low IS NULL AND direct_high IS NULL END IS TRUE)
) WITH (fillfactor = 70, autovacuum_vacuum_scale_factor = 0.02);
CREATE UNIQUE INDEX rooms_direct_pair ON rooms (direct_low, direct_high) WHERE room_type = 'direct';
CREATE INDEX rooms_channel_name ON rooms (name_key text_pattern_ops, room_id) WHERE room_type = 'channel';

-- Who is in a room, and who was: a row with left_at stays, so that a message acked before a removal is still stored
-- when its transaction comes after it, and a read marker outlives an absence.
CREATE TABLE room_members (
  room_id   bigint      NOT NULL,
  user_id   bigint      NOT NULL,
  role      text        NOT NULL CHECK (role IN ('member', 'admin', 'owner')),
  joined_at timestamptz NOT NULL,
  left_at   timestamptz,
  read_seq  bigint      NOT NULL DEFAULT 0,
  PRIMARY KEY (room_id, user_id)
) WITH (fillfactor = 90);
CREATE INDEX room_members_user ON room_members (user_id, room_id) WHERE left_at IS NULL;

CREATE TABLE messages (
  room_id      bigint      NOT NULL,
  seq          bigint      NOT NULL,
  message_id   bigint      NOT NULL,
  user_id      bigint      NOT NULL,
  client_id    uuid        NOT NULL,
  message_type text        NOT NULL,
  content      text        NOT NULL,
  accepted_at  timestamptz NOT NULL,
  PRIMARY KEY (room_id, seq),
  CONSTRAINT messages_client_key UNIQUE (room_id, user_id, client_id),
  CONSTRAINT messages_message_id_key UNIQUE (message_id)
) WITH (autovacuum_vacuum_insert_scale_factor = 0.05, autovacuum_analyze_scale_factor = 0.02);

-- Cheaper than pglz at about the same size; a server built without it keeps its default.
DO $$
BEGIN
  ALTER TABLE messages ALTER COLUMN content SET COMPRESSION lz4;
EXCEPTION WHEN feature_not_supported THEN
  NULL;
END
$$;

-- Rooms that are gone for everyone. Their messages, out of reach already, are removed a few thousand at a time.
CREATE TABLE deleted_rooms (
  room_id    bigint      PRIMARY KEY,
  deleted_at timestamptz NOT NULL DEFAULT now()
);

CREATE TABLE device_cursors (
  user_id   bigint NOT NULL,
  device_id text   NOT NULL,
  room_id   bigint NOT NULL,
  last_seq  bigint NOT NULL,
  PRIMARY KEY (user_id, device_id, room_id)
) WITH (fillfactor = 80);
CREATE INDEX device_cursors_room ON device_cursors (room_id);

-- Facts about this installation that must not change once they were used, such as the number of partitions.
CREATE TABLE installation (
  key   text PRIMARY KEY,
  value text NOT NULL
);

-- Gateways look every second who left a room lately.
CREATE INDEX room_members_left ON room_members (left_at) WHERE left_at IS NOT NULL;

-- Notifications: who wants them where, and what is still to be told.

-- What a member wants to hear of a room; null: what the user wants in general.
ALTER TABLE room_members ADD COLUMN notify text CHECK (notify IN ('all', 'mentions', 'none'));
ALTER TABLE room_members ADD COLUMN muted_until timestamptz;

-- What a user wants in general. Who never said has no row: everything, at any time.
CREATE TABLE notification_settings (
  user_id    bigint PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  notify     text   NOT NULL CHECK (notify IN ('all', 'mentions', 'none')),
  quiet_from time,                                 -- by the clock of time_zone; both or none
  quiet_to   time,
  time_zone  text   NOT NULL,
  CONSTRAINT notification_settings_quiet CHECK ((quiet_from IS NULL) = (quiet_to IS NULL))
);

-- Devices that notifications are sent to.
CREATE TABLE push_devices (
  user_id    bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  device_id  text        NOT NULL,
  kind       text        NOT NULL CHECK (kind IN ('webpush', 'fcm', 'apns', 'webhook', 'log')),
  address    text        NOT NULL,                 -- the URL or token that the service knows the device by
  public_key text,                                 -- Web Push: the browser's, and the secret it shares with us; base64url
  secret     text,
  language   text        NOT NULL,
  sign_in    text,                                 -- the device of the token that asked for it; null: of none
  created_at timestamptz NOT NULL,
  PRIMARY KEY (user_id, device_id)
);
-- A browser has one subscription, whoever signs in: it belongs to the last who did.
CREATE UNIQUE INDEX push_devices_address ON push_devices (kind, address) WHERE kind <> 'log';

-- The rooms of those devices' users, and up to which message it is decided who is to be told. What is in the messages
-- table beyond it is the work that is left: no server can forget it, and none has to be told.
CREATE TABLE push_rooms (
  room_id     bigint PRIMARY KEY REFERENCES rooms ON DELETE CASCADE,
  decided_seq bigint NOT NULL,
  taken_until timestamptz                          -- a server is deciding
) WITH (fillfactor = 70);

-- What is to be told to a device about a room, and when: the timer of retries, of quiet hours and of the pause between
-- two notifications. A row goes when that pause is over and nothing new came.
CREATE TABLE push_notices (
  room_id    bigint      NOT NULL,
  user_id    bigint      NOT NULL,
  device_id  text        NOT NULL,
  newest_seq bigint      NOT NULL,                 -- the newest message worth telling
  told_seq   bigint      NOT NULL DEFAULT 0,       -- the newest told; from newest_seq on there is nothing to tell
  since      timestamptz NOT NULL,                 -- when the oldest message not told was accepted
  due_at     timestamptz NOT NULL,
  attempts   integer     NOT NULL DEFAULT 0,
  PRIMARY KEY (room_id, user_id, device_id)
) WITH (fillfactor = 70);
CREATE INDEX push_notices_due ON push_notices (due_at);

CREATE INDEX refresh_families_user ON refresh_families (user_id, device_id);

-- Triggers, so that these hold whichever statement adds a member or ends a sign-in, also one of a server of the version
-- before. They cost nothing where nobody has a device here.

-- A room that somebody with a device joins is watched from its present end on.
CREATE FUNCTION push_watch_rooms() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO push_rooms (room_id, decided_seq)
  SELECT r.room_id, r.last_seq FROM rooms r
  WHERE r.room_id IN (SELECT a.room_id FROM added a JOIN push_devices d ON d.user_id = a.user_id)
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
CREATE TRIGGER push_member_added AFTER INSERT ON room_members
  REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION push_watch_rooms();

CREATE FUNCTION push_watch_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO push_rooms (room_id, decided_seq)
  SELECT r.room_id, r.last_seq FROM rooms r
  WHERE r.room_id = NEW.room_id AND EXISTS (SELECT FROM push_devices d WHERE d.user_id = NEW.user_id)
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
CREATE TRIGGER push_member_returned AFTER UPDATE OF left_at ON room_members
  FOR EACH ROW WHEN (OLD.left_at IS NOT NULL AND NEW.left_at IS NULL) EXECUTE FUNCTION push_watch_room();

-- What was asked for by a sign-in ends with it, unless the device has signed in again meanwhile.
CREATE FUNCTION push_forget_device() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM push_devices WHERE user_id = OLD.user_id AND OLD.device_id IN (device_id, sign_in)
    AND NOT EXISTS (SELECT FROM refresh_families f
                    WHERE f.user_id = OLD.user_id AND f.device_id = OLD.device_id AND f.revoked_at IS NULL);
  RETURN NULL;
END
$$;
CREATE TRIGGER push_signed_out AFTER UPDATE OF revoked_at ON refresh_families
  FOR EACH ROW WHEN (OLD.revoked_at IS NULL AND NEW.revoked_at IS NOT NULL) EXECUTE FUNCTION push_forget_device();
CREATE TRIGGER push_sign_in_expired AFTER DELETE ON refresh_families
  FOR EACH ROW EXECUTE FUNCTION push_forget_device();

-- Where somebody signed in from: for people to know their own sign-ins again, and for limits to tell them from strangers.
ALTER TABLE refresh_families ADD COLUMN client text NOT NULL DEFAULT '', ADD COLUMN network text NOT NULL DEFAULT '';

-- Servers look every second which sign-ins were revoked lately.
CREATE INDEX refresh_families_revoked ON refresh_families (revoked_at) WHERE revoked_at IS NOT NULL;

-- What an Android app is sent: a notification that the system shows, or data that the app shows itself. Servers of the
-- version before send notifications only.
ALTER TABLE push_devices ADD COLUMN payload text NOT NULL DEFAULT 'notification' CHECK (payload IN ('notification', 'data'));

-- What happened in a room besides its messages: who joined or left, and its names. The newest 500 of each room are kept; see
-- sql/room_events.sql. They go with their room, also when a server of the version before deletes it.
CREATE TABLE room_events (
  room_id    bigint      NOT NULL REFERENCES rooms ON DELETE CASCADE,
  number     bigint      NOT NULL,                 -- 1, 2, 3 … in each room
  after_seq  bigint      NOT NULL,                 -- the room's newest message at that moment
  kind       text        NOT NULL CHECK (kind IN ('joined', 'left', 'renamed')),
  user_id    bigint      NOT NULL,                 -- who joined, left or named the room
  by_user_id bigint,                               -- who added or removed them; null: they did it themselves
  name       text,                                 -- the room's from then on
  at         timestamptz NOT NULL,
  PRIMARY KEY (room_id, number)
);

-- People: who may come and how, who has left, and what administrators did.

-- What administrators chose for the whole server; null: the default. One row.
CREATE TABLE team_settings (
  only_row      boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  name          text,
  registration  text    CHECK (registration IN ('open', 'invite', 'closed')),
  invites       text    CHECK (invites IN ('admins', 'members')),
  emoji         text    CHECK (emoji IN ('admins', 'members')),
  edit_window_s bigint,
  max_file_size bigint
);
INSERT INTO team_settings DEFAULT VALUES;

CREATE TABLE audit_log (
  number      bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  at          timestamptz NOT NULL,
  user_id     bigint,                              -- who did it; null: nobody who was signed in
  application text,                                -- whose API key was used, or the command
  action      text        NOT NULL,
  target      text        NOT NULL,                -- an id or a name; empty: the server
  address     text        NOT NULL,                -- empty: this machine
  detail      text
);

CREATE INDEX audit_log_refusals ON audit_log (at) WHERE action = 'sign_in_refused'; -- they go after a while

-- Codes that somebody is given to do one thing with: to join, or to choose a new password.
CREATE TABLE codes (
  code_id    bigint      GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,
  kind       text        NOT NULL CHECK (kind IN ('invite', 'reset')),
  hash       text        NOT NULL UNIQUE,          -- SHA-256, base64url
  user_id    bigint      NOT NULL REFERENCES users ON DELETE CASCADE, -- who invites, or whose password it sets
  room_ids   bigint[]    NOT NULL DEFAULT '{}',
  uses_left  integer     CHECK (uses_left >= 0),   -- null: any number
  created_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL
);
CREATE INDEX codes_user ON codes (user_id);
CREATE INDEX codes_expiry ON codes (expires_at);

-- Who has used a code: to use it again changes nothing.
CREATE TABLE code_uses (
  code_id bigint NOT NULL REFERENCES codes ON DELETE CASCADE,
  user_id bigint NOT NULL,
  PRIMARY KEY (code_id, user_id)
);

ALTER TABLE users
  ADD COLUMN email       text,
  ADD COLUMN deactivated boolean NOT NULL DEFAULT false, -- no token and no password of theirs is good
  ADD COLUMN former      boolean NOT NULL DEFAULT false, -- removed: the row is left for what they wrote
  ADD COLUMN standing_at timestamptz;                    -- when deactivated or is_admin changed last; null: never

-- Servers look several times a second whose rights have changed, whichever statement did it.
CREATE INDEX users_standing ON users (standing_at) WHERE standing_at IS NOT NULL;
CREATE FUNCTION note_standing() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.standing_at := clock_timestamp();
  RETURN NEW;
END
$$;
CREATE TRIGGER users_standing_changed BEFORE UPDATE OF is_admin, deactivated ON users
  FOR EACH ROW WHEN (OLD.is_admin <> NEW.is_admin OR OLD.deactivated <> NEW.deactivated) EXECUTE FUNCTION note_standing();

-- Looking for people and rooms by any part of their names. The keys are made by the servers, those of existing rows too, in the
-- background; until then, and for what a server of the version before writes, the old keys find names by their beginning.
ALTER TABLE users ADD COLUMN search_key text;

-- The letters and pairs of letters in a text: what an index needs to find a part of it, in any script. (pg_trgm takes three letters,
-- which many Japanese names do not have, and its installation takes more rights than servers have.)
CREATE FUNCTION name_parts(names text) RETURNS text[] LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
RETURN string_to_array(names, NULL) || ARRAY(SELECT substr(names, i, 2) FROM generate_series(1, length(names) - 1) AS i);

CREATE INDEX users_names ON users USING gin (name_parts(search_key));

-- Last, because messages wait for this lock.
ALTER TABLE rooms ADD COLUMN search_key text;

-- Messages that change. Each room has a second counter beside last_seq; a message that nobody changed has no row here and
-- costs nothing. Servers of the version before read the present text, as that stands in the message itself.
ALTER TABLE rooms ADD COLUMN last_rev bigint NOT NULL DEFAULT 0;

-- The present state of what was changed, but for the text.
CREATE TABLE message_changes (
  room_id   bigint      NOT NULL,
  seq       bigint      NOT NULL,
  rev       bigint      NOT NULL,                  -- the room's last_rev when it was changed last
  edited_at timestamptz,
  pinned_at timestamptz,
  deleted   boolean     NOT NULL DEFAULT false,
  reactions jsonb,                                 -- in order of first use: reaction, count, the last three users
  PRIMARY KEY (room_id, seq),
  CONSTRAINT message_changes_rev UNIQUE (room_id, rev)
) WITH (fillfactor = 80);
CREATE INDEX message_changes_deleted ON message_changes (room_id, seq) WHERE deleted;
CREATE INDEX message_changes_pinned ON message_changes (room_id, pinned_at) WHERE pinned_at IS NOT NULL;

-- Who reacted how. One that was taken away stays as a row that is off: the user's other devices have to hear of it.
CREATE TABLE reactions (
  room_id  bigint  NOT NULL,
  seq      bigint  NOT NULL,
  user_id  bigint  NOT NULL,
  reaction text    NOT NULL,
  rev      bigint  NOT NULL,
  is_on    boolean NOT NULL,
  PRIMARY KEY (room_id, seq, user_id, reaction)
);
CREATE INDEX reactions_rev ON reactions (room_id, rev);
CREATE INDEX reactions_newest ON reactions (room_id, seq, reaction, rev) WHERE is_on;

-- They go with the messages, whichever version of the server removes those.
CREATE FUNCTION forget_message_changes() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM message_changes c USING gone g WHERE c.room_id = g.room_id AND c.seq = g.seq;
  DELETE FROM reactions r USING gone g WHERE r.room_id = g.room_id AND r.seq = g.seq;
  RETURN NULL;
END
$$;
CREATE TRIGGER messages_removed AFTER DELETE ON messages
  REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION forget_message_changes();

-- Messages that people keep for later, each for themselves. They go with their room, also when a server of the version before
-- deletes it.
CREATE TABLE saved_messages (
  room_id bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  seq     bigint NOT NULL,
  user_id bigint NOT NULL,
  number  bigint NOT NULL GENERATED ALWAYS AS IDENTITY, -- grows from one saved message to the next
  PRIMARY KEY (room_id, seq, user_id)
);
CREATE UNIQUE INDEX saved_messages_order ON saved_messages (user_id, number);

-- Who marks messages unread again: how far they had read before, which is what others go on seeing. Where read_seq is higher, that
-- counts.
ALTER TABLE room_members ADD COLUMN furthest_seq bigint;

-- Messages that are more than their text: answers, threads, quiet ones, and those that name somebody. What that is stands in
-- message_changes from the moment they are stored, without a rev until they are changed. A plain message has no row there.
ALTER TABLE message_changes
  ALTER COLUMN rev DROP NOT NULL,
  ADD COLUMN quote_seq  bigint,                    -- the message that it answers
  ADD COLUMN thread_seq bigint,                    -- the message that begins its thread
  ADD COLUMN in_room    boolean,                   -- the room shows it too, and not only its thread
  ADD COLUMN quiet      boolean,
  ADD COLUMN mentions   bigint[],                  -- from, to and who of each, in the order of the text; 0: everybody
  ADD COLUMN replies    bigint[],                  -- in the thread that it begins: count, newest seq, its time in ms, the last three users
  ADD COLUMN skipped    bigint,                    -- of a message that is never unread: how many of those the room has up to it
  ADD COLUMN shown_seq  bigint;                    -- of one that only its thread shows: the newest before it that the room shows
CREATE INDEX message_changes_thread ON message_changes (room_id, thread_seq, seq) WHERE thread_seq IS NOT NULL;
CREATE INDEX message_changes_skipped ON message_changes (room_id, seq) WHERE skipped IS NOT NULL;

-- Who follows a thread, and how far they have read it. Who answers follows; who wants to hear no more keeps a row that says so.
CREATE TABLE thread_followers (
  user_id    bigint  NOT NULL,
  room_id    bigint  NOT NULL,
  thread_seq bigint  NOT NULL,
  follows    boolean NOT NULL,
  read_seq   bigint  NOT NULL,
  PRIMARY KEY (room_id, thread_seq, user_id)
);
CREATE INDEX thread_followers_user ON thread_followers (user_id, room_id, thread_seq) WHERE follows;

CREATE OR REPLACE FUNCTION forget_message_changes() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM message_changes c USING gone g WHERE c.room_id = g.room_id AND c.seq = g.seq;
  DELETE FROM reactions r USING gone g WHERE r.room_id = g.room_id AND r.seq = g.seq;
  DELETE FROM thread_followers f USING gone g WHERE f.room_id = g.room_id AND f.thread_seq = g.seq;
  RETURN NULL;
END
$$;

-- How many messages of a room after one are not unread, whoever looks: those that were never to be, and deleted ones.
CREATE FUNCTION skipped_messages(room bigint, after_seq bigint) RETURNS bigint LANGUAGE sql STABLE PARALLEL SAFE
RETURN coalesce((SELECT skipped FROM message_changes WHERE room_id = room AND skipped IS NOT NULL ORDER BY seq DESC LIMIT 1), 0)
  - coalesce((SELECT skipped FROM message_changes WHERE room_id = room AND skipped IS NOT NULL AND seq <= after_seq
              ORDER BY seq DESC LIMIT 1), 0)
  + (SELECT count(*) FROM message_changes WHERE room_id = room AND deleted AND seq > after_seq AND skipped IS NULL);

-- Whether any message of the room has a row in message_changes: pages of the others need not look. Last, because messages wait
-- for this lock.
ALTER TABLE rooms ADD COLUMN has_details boolean NOT NULL DEFAULT false;
UPDATE rooms SET has_details = true WHERE last_rev > 0;

-- What people tell of themselves besides their names.
CREATE TABLE profiles (
  user_id      bigint      PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  reading      text,                               -- how the name is said, in kana
  status_emoji text,
  status_text  text,
  status_until timestamptz,                        -- null: until somebody changes it
  work_days    text,                               -- digits, 1 is Monday; these four together or none
  work_from    time,                               -- by the clock of time_zone
  work_to      time,
  time_zone    text,
  picture_id   text,
  CONSTRAINT profiles_hours CHECK (num_nonnulls(work_days, work_from, work_to, time_zone) IN (0, 4))
);
CREATE INDEX profiles_status ON profiles (status_until) WHERE status_until IS NOT NULL;

-- Pictures of people, as small squares made by the server. The id comes of the bytes: another picture has another one.
CREATE TABLE pictures (
  picture_id text   PRIMARY KEY,
  user_id    bigint NOT NULL UNIQUE REFERENCES users ON DELETE CASCADE,
  small      bytea  NOT NULL,
  large      bytea  NOT NULL
);
ALTER TABLE pictures ALTER COLUMN small SET STORAGE EXTERNAL, ALTER COLUMN large SET STORAGE EXTERNAL; -- JPEG is compressed

-- When what others see of somebody changed last, whichever statement of whichever server did it; null: never. Gateways look
-- several times a second who it is, and tell everybody.
ALTER TABLE users ADD COLUMN shown_at timestamptz;
CREATE INDEX users_shown ON users (shown_at) WHERE shown_at IS NOT NULL;

CREATE FUNCTION note_shown() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.shown_at := clock_timestamp();
  RETURN NEW;
END
$$;
CREATE TRIGGER users_name_changed BEFORE UPDATE OF username, display_name ON users
  FOR EACH ROW WHEN (OLD.username <> NEW.username OR OLD.display_name <> NEW.display_name) EXECUTE FUNCTION note_shown();

CREATE FUNCTION note_profile_shown() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE users SET shown_at = clock_timestamp() WHERE user_id = coalesce(NEW.user_id, OLD.user_id);
  RETURN NULL;
END
$$;
CREATE TRIGGER profiles_changed AFTER INSERT OR DELETE ON profiles FOR EACH ROW EXECUTE FUNCTION note_profile_shown();
CREATE TRIGGER profiles_updated AFTER UPDATE ON profiles
  FOR EACH ROW WHEN (OLD IS DISTINCT FROM NEW) EXECUTE FUNCTION note_profile_shown();

-- Whoever follows the store has places of their own here, one in each room that concerns them. Those of notifications were
-- push_rooms; servers of the version before go on with them under that name, so that each of both decides what the other has not.
ALTER TABLE push_rooms RENAME TO followers;
ALTER TABLE followers RENAME COLUMN decided_seq TO seq;
ALTER TABLE followers
  ADD COLUMN name text NOT NULL DEFAULT 'push',    -- the default is for those servers
  ADD COLUMN rev  bigint,                          -- up to which change of a message; null: as far as the room was when it is next dealt with
  DROP CONSTRAINT push_rooms_pkey,
  ADD CONSTRAINT followers_pkey PRIMARY KEY (room_id, name);
UPDATE followers f SET rev = r.last_rev FROM rooms r WHERE r.room_id = f.room_id;

CREATE VIEW push_rooms AS SELECT room_id, seq AS decided_seq, taken_until FROM followers WHERE name = 'push';

CREATE OR REPLACE FUNCTION push_watch_rooms() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO followers (name, room_id, seq, rev)
  SELECT 'push', r.room_id, r.last_seq, r.last_rev FROM rooms r
  WHERE r.room_id IN (SELECT a.room_id FROM added a JOIN push_devices d ON d.user_id = a.user_id)
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION push_watch_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO followers (name, room_id, seq, rev)
  SELECT 'push', r.room_id, r.last_seq, r.last_rev FROM rooms r
  WHERE r.room_id = NEW.room_id AND EXISTS (SELECT FROM push_devices d WHERE d.user_id = NEW.user_id)
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

-- Signing in with a company's provider. An account there opens one here, whatever its address: only issuer and subject say who
-- somebody is.
CREATE TABLE identities (
  identity_id  bigint      PRIMARY KEY,
  issuer       text        NOT NULL,
  subject      text        NOT NULL,
  user_id      bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  provider     text        NOT NULL,               -- its word in the settings
  label        text        NOT NULL,               -- what the person is called there
  created_at   timestamptz NOT NULL,
  last_used_at timestamptz,
  room_ids     bigint[]    NOT NULL DEFAULT '{}',  -- rooms that groups there have led into
  gave_admin   boolean     NOT NULL DEFAULT false, -- whether a group there made the user administrator
  UNIQUE (issuer, subject)
);
CREATE INDEX identities_user ON identities (user_id);

-- What was good once and has been used; forgotten when it would have expired.
CREATE TABLE spent_tickets (
  hash       text        PRIMARY KEY,              -- SHA-256, base64url
  expires_at timestamptz NOT NULL
);
CREATE INDEX spent_tickets_expiry ON spent_tickets (expires_at);

-- Where people are named, in the order in which they look for it. It follows from message_changes.mentions, in the same transaction,
-- whichever statement writes that.
CREATE TABLE mentions (
  room_id    bigint  NOT NULL,
  seq        bigint  NOT NULL,
  user_id    bigint  NOT NULL,                     -- 0: everybody but the writer
  message_id bigint  NOT NULL,
  rev        bigint,                               -- the change that first named them; null: the message did when it was sent
  is_on      boolean NOT NULL DEFAULT true,        -- not any more after an edit; the row stays, so that nobody is told twice
  PRIMARY KEY (room_id, seq, user_id)
);
CREATE INDEX mentions_of_user ON mentions (user_id, message_id) WHERE is_on AND user_id > 0;
CREATE INDEX mentions_of_all ON mentions (room_id, message_id) WHERE is_on AND user_id = 0;
CREATE INDEX mentions_by_edit ON mentions (room_id, rev) WHERE rev IS NOT NULL;

CREATE FUNCTION note_mentions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  named bigint[] := ARRAY(SELECT DISTINCT NEW.mentions[i] FROM generate_series(3, cardinality(NEW.mentions), 3) AS i);
BEGIN
  IF NEW.deleted THEN
    DELETE FROM mentions WHERE room_id = NEW.room_id AND seq = NEW.seq;
  ELSE
    UPDATE mentions SET is_on = user_id = ANY (named) WHERE room_id = NEW.room_id AND seq = NEW.seq;
    INSERT INTO mentions (room_id, seq, user_id, message_id, rev)
    SELECT m.room_id, m.seq, n.user_id, m.message_id, NEW.rev
    FROM messages m CROSS JOIN unnest(named) AS n (user_id) WHERE m.room_id = NEW.room_id AND m.seq = NEW.seq
    ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER message_names AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.mentions IS NOT NULL) EXECUTE FUNCTION note_mentions();
CREATE TRIGGER message_names_others AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (OLD.mentions IS DISTINCT FROM NEW.mentions OR OLD.deleted < NEW.deleted) EXECUTE FUNCTION note_mentions();

CREATE OR REPLACE FUNCTION forget_message_changes() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM message_changes c USING gone g WHERE c.room_id = g.room_id AND c.seq = g.seq;
  DELETE FROM reactions r USING gone g WHERE r.room_id = g.room_id AND r.seq = g.seq;
  DELETE FROM thread_followers f USING gone g WHERE f.room_id = g.room_id AND f.thread_seq = g.seq;
  DELETE FROM mentions n USING gone g WHERE n.room_id = g.room_id AND n.seq = g.seq;
  RETURN NULL;
END
$$;

-- Who is named by an edit is told of that message, also where everything after it is read. Servers of the version before tell nobody
-- of edits.
ALTER TABLE push_notices ADD COLUMN named_seq bigint; -- null: nothing of the kind is to be told

-- A code from an authenticator app after the password (RFC 6238).
CREATE TABLE second_steps (
  user_id    bigint      PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  secret     text        NOT NULL,                 -- shared with the app, hence readable; base 32
  last_code  bigint      NOT NULL,                 -- the time step of the code used last: none is good twice
  created_at timestamptz NOT NULL
);

-- For who has lost the app; each is good once.
CREATE TABLE recovery_codes (
  user_id bigint NOT NULL REFERENCES second_steps ON DELETE CASCADE,
  hash    text   NOT NULL,                         -- SHA-256, base64url
  PRIMARY KEY (user_id, hash)
);

-- E-mail: what is to be sent, and invitations to an address.

ALTER TABLE codes
  ADD COLUMN email         text,  -- whom it was sent to, and who comes by it has
  ADD COLUMN undeliverable text;  -- why the letter did not arrive, as the mail server said

-- Letters that wait. What is secret in them is made when they are written, so that nothing here opens anything.
CREATE TABLE letters (
  letter_id  bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  kind       text        NOT NULL CHECK (kind IN ('forgotten', 'reset', 'invite')),
  typed      text,                                         -- forgotten: a user name or an address, which somebody may have
  user_id    bigint      REFERENCES users ON DELETE CASCADE, -- reset: whose password
  code_id    bigint      REFERENCES codes ON DELETE CASCADE, -- invite: the invitation
  language   text        NOT NULL,
  attempts   integer     NOT NULL DEFAULT 0,
  created_at timestamptz NOT NULL,
  due_at     timestamptz NOT NULL
);
CREATE INDEX letters_due ON letters (due_at);
CREATE INDEX letters_user ON letters (user_id);
CREATE INDEX letters_code ON letters (code_id);

CREATE INDEX users_email ON users (lower(email)) WHERE email IS NOT NULL;

-- Passkeys (WebAuthn): keys that a device or a password manager keeps for a person.
CREATE TABLE passkeys (
  passkey_id      bigint      PRIMARY KEY,
  user_id         bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  credential_id   text        NOT NULL UNIQUE,       -- base64url
  public_key      text        NOT NULL,              -- with what belongs to it (attested credential data), base64url
  sign_count      bigint      NOT NULL,              -- where the key counts: one that was copied counts anew
  backup_eligible boolean     NOT NULL,
  name            text        NOT NULL,              -- of the browser that made it
  created_at      timestamptz NOT NULL,
  last_used_at    timestamptz
);
CREATE INDEX passkeys_user ON passkeys (user_id);

-- Administrators look for rooms that nobody owns any more.
CREATE INDEX room_members_owner ON room_members (room_id) WHERE role = 'owner';

-- A room that is only there to be read; null: people write in it. What these indexes look at changes with no message. Last, because
-- messages wait for this lock.
ALTER TABLE rooms ADD COLUMN archived_at timestamptz;
CREATE INDEX rooms_archived ON rooms (room_id) WHERE archived_at IS NOT NULL;
CREATE INDEX rooms_shared ON rooms (room_id) WHERE room_type <> 'direct';

-- Whose e-mail addresses open an account where anybody may register; null or empty: any, and none is asked for.
ALTER TABLE team_settings ADD COLUMN email_domains text[];

-- Who asks for an account gets a link as invited people do; nobody invites them.
ALTER TABLE codes ALTER COLUMN user_id DROP NOT NULL;
ALTER TABLE letters
  DROP CONSTRAINT letters_kind_check,
  ADD CONSTRAINT letters_kind_check CHECK (kind IN ('forgotten', 'reset', 'invite', 'join'));

-- Whose account here the first to come from a company's provider with this address or subject opens, as administrators said. It is an
-- identity from then on: addresses there can change hands.
CREATE TABLE expected_identities (
  identity_id bigint      PRIMARY KEY,
  provider    text        NOT NULL,                -- its word in the settings
  subject     text,
  email       text,                                -- in small letters, and only good when the provider has verified it
  user_id     bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  created_at  timestamptz NOT NULL,
  CONSTRAINT expected_identities_by_one CHECK (num_nonnulls(subject, email) = 1),
  UNIQUE (provider, subject),
  UNIQUE (provider, email)
);
CREATE INDEX expected_identities_user ON expected_identities (user_id);

-- How long messages are kept, and what is kept all the same because a court or an authority may ask for it.
ALTER TABLE team_settings
  ADD COLUMN retention_days integer CHECK (retention_days >= 0), -- 0: for good
  ADD COLUMN room_retention text    CHECK (room_retention IN ('admins', 'owners'));

-- Rooms with a rule of their own.
CREATE TABLE room_retention (
  room_id bigint  PRIMARY KEY REFERENCES rooms ON DELETE CASCADE,
  days    integer NOT NULL CHECK (days >= 0)         -- 0: for good
);

-- Legal holds: of a room, or of what a person wrote. They outlive both.
CREATE TABLE legal_holds (
  hold_id     bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id     bigint,
  user_id     bigint,
  name        text        NOT NULL,                  -- what the room or the person was called
  reason      text        NOT NULL,
  created_at  timestamptz NOT NULL,
  released_at timestamptz,                           -- over; what only it kept is being removed
  CONSTRAINT legal_holds_of_one CHECK (num_nonnulls(room_id, user_id) = 1)
);

-- What messages under a hold said before they were edited, deleted, or expired.
CREATE TABLE held_messages (
  number       bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id      bigint      NOT NULL,
  seq          bigint      NOT NULL,
  message_id   bigint      NOT NULL,
  user_id      bigint      NOT NULL,
  message_type text        NOT NULL,
  content      text        NOT NULL,
  accepted_at  timestamptz NOT NULL,
  replaced_at  timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX held_messages_room ON held_messages (room_id, seq, number);
CREATE INDEX held_messages_user ON held_messages (user_id, number);

-- Who wrote them, where that person was removed.
CREATE TABLE held_people (
  user_id      bigint PRIMARY KEY,
  username     text   NOT NULL,
  display_name text   NOT NULL,
  email        text
);

-- Triggers, so that a hold holds whichever statement of whichever server changes something. They cost nothing where nothing is
-- rewritten.
CREATE FUNCTION is_held(room bigint, writer bigint) RETURNS boolean LANGUAGE sql STABLE
RETURN EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL AND (room_id = room OR user_id = writer));

CREATE FUNCTION hold_rewritten_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_held(OLD.room_id, OLD.user_id) THEN
    INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
    VALUES (OLD.room_id, OLD.seq, OLD.message_id, OLD.user_id, OLD.message_type, OLD.content, OLD.accepted_at);
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER messages_rewritten AFTER UPDATE OF content ON messages
  FOR EACH ROW WHEN (OLD.content <> NEW.content AND OLD.message_type <> 'deleted') EXECUTE FUNCTION hold_rewritten_message();

CREATE FUNCTION hold_removed_messages() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL) THEN
    INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
    SELECT room_id, seq, message_id, user_id, message_type, content, accepted_at FROM gone
    WHERE message_type <> 'deleted' AND is_held(room_id, user_id);
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER messages_removed_under_hold AFTER DELETE ON messages
  REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION hold_removed_messages();

CREATE FUNCTION hold_removed_person() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_people (user_id, username, display_name, email)
  SELECT OLD.user_id, OLD.username, OLD.display_name, OLD.email
  WHERE EXISTS (
    SELECT FROM legal_holds h WHERE h.released_at IS NULL AND (h.user_id = OLD.user_id
      OR EXISTS (SELECT FROM room_members m WHERE m.room_id = h.room_id AND m.user_id = OLD.user_id)))
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
CREATE TRIGGER users_removed_under_hold AFTER UPDATE OF former ON users
  FOR EACH ROW WHEN (NEW.former AND NOT OLD.former) EXECUTE FUNCTION hold_removed_person();

-- Up to this one all messages of the room are deleted. Last, because messages wait for this lock.
ALTER TABLE rooms ADD COLUMN expired_seq bigint NOT NULL DEFAULT 0;

-- As before, but without counting what has expired one by one.
CREATE OR REPLACE FUNCTION skipped_messages(room bigint, after_seq bigint) RETURNS bigint LANGUAGE sql STABLE PARALLEL SAFE
RETURN (
  SELECT s.from_seq - after_seq
    + coalesce((SELECT skipped FROM message_changes WHERE room_id = room AND skipped IS NOT NULL ORDER BY seq DESC LIMIT 1), 0)
    - coalesce((SELECT skipped FROM message_changes WHERE room_id = room AND skipped IS NOT NULL AND seq <= s.from_seq
                ORDER BY seq DESC LIMIT 1), 0)
    + (SELECT count(*) FROM message_changes WHERE room_id = room AND deleted AND seq > s.from_seq AND skipped IS NULL)
  FROM (SELECT greatest(after_seq, expired_seq) AS from_seq FROM rooms WHERE room_id = room) s);

-- Days on which somebody hears nothing at all, beside their quiet hours.
ALTER TABLE notification_settings ADD COLUMN quiet_days text;                         -- digits, 1 is Monday; null: none

-- What people send besides text. The bytes lie elsewhere, by the file's id; a row is there before a message can name it.
CREATE TABLE files (
  file_id      bigint      PRIMARY KEY,
  room_id      bigint      NOT NULL,
  user_id      bigint      NOT NULL,               -- who sent it
  seq          bigint,                             -- the message that has it; null: none yet
  name         text        NOT NULL,
  content_type text        NOT NULL,
  size         bigint      NOT NULL,
  sha256       bytea       NOT NULL,
  width        integer,                            -- as shown
  height       integer,
  duration_ms  bigint,
  previews     integer[]   NOT NULL DEFAULT '{}',  -- how wide the smaller pictures of it are
  created_at   timestamptz NOT NULL
);
CREATE INDEX files_of_room ON files (room_id, seq DESC, file_id DESC) WHERE seq IS NOT NULL;
CREATE INDEX files_waiting ON files (created_at) WHERE seq IS NULL;

-- Bytes that nobody can reach any more, until they are removed.
CREATE TABLE removed_files (
  file_id    bigint      PRIMARY KEY,
  removed_at timestamptz NOT NULL DEFAULT now()
);

-- Files of messages that were deleted under a legal hold: their bytes stay until it is released.
CREATE TABLE held_files (
  file_id      bigint  PRIMARY KEY,
  room_id      bigint  NOT NULL,
  user_id      bigint  NOT NULL,
  name         text    NOT NULL,
  content_type text    NOT NULL,
  size         bigint  NOT NULL,
  width        integer,
  height       integer,
  duration_ms  bigint,
  previews     integer[] NOT NULL
);
CREATE INDEX held_files_room ON held_files (room_id, file_id);
CREATE INDEX held_files_user ON held_files (user_id, file_id);

CREATE FUNCTION note_removed_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_files (file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews)
  SELECT file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews
  FROM gone WHERE seq IS NOT NULL AND is_held(room_id, user_id) ON CONFLICT DO NOTHING;
  INSERT INTO removed_files (file_id)
  SELECT file_id FROM gone g WHERE NOT EXISTS (SELECT FROM held_files h WHERE h.file_id = g.file_id) ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
CREATE TRIGGER files_removed AFTER DELETE ON files
  REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION note_removed_files();

-- The files of a message as a page of history shows them: they are part of its present state.
ALTER TABLE message_changes ADD COLUMN files jsonb;

-- They go with their message, whichever statement deletes or removes that.
CREATE FUNCTION forget_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM files WHERE room_id = OLD.room_id AND seq = OLD.seq;
  RETURN NULL;
END
$$;
CREATE FUNCTION leave_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.files := NULL;
  RETURN NEW;
END
$$;
CREATE TRIGGER message_files_left BEFORE UPDATE ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND NEW.files IS NOT NULL) EXECUTE FUNCTION leave_files();
CREATE TRIGGER message_files_deleted AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (OLD.files IS NOT NULL AND NEW.files IS NULL) EXECUTE FUNCTION forget_files();
CREATE TRIGGER message_files_removed AFTER DELETE ON message_changes
  FOR EACH ROW WHEN (OLD.files IS NOT NULL) EXECUTE FUNCTION forget_files();

-- A message of files alone has no text for a moment: that is nothing to hold.
DROP TRIGGER messages_rewritten ON messages;
CREATE TRIGGER messages_rewritten AFTER UPDATE OF content ON messages
  FOR EACH ROW WHEN (OLD.content <> NEW.content AND OLD.content <> '' AND OLD.message_type <> 'deleted')
  EXECUTE FUNCTION hold_rewritten_message();

-- Files that arrive in parts. The bytes of the parts lie where files lie, by the numbers of upload and part.
CREATE TABLE uploads (
  upload_id  bigint      PRIMARY KEY,
  room_id    bigint      NOT NULL,
  user_id    bigint      NOT NULL,
  length     bigint      NOT NULL,             -- of the whole file, in bytes
  metadata   text        NOT NULL,             -- as its sender wrote it
  received   bigint      NOT NULL DEFAULT 0,   -- bytes, from the file's beginning
  turn       bigint      NOT NULL DEFAULT 0,   -- of the request that may add to it, the newest
  file_id    bigint,                           -- what became of it; null: it is not complete
  expires_at timestamptz NOT NULL
);
CREATE INDEX uploads_expiring ON uploads (expires_at);
CREATE INDEX uploads_of_user ON uploads (user_id, expires_at);

CREATE TABLE upload_parts (
  upload_id  bigint NOT NULL REFERENCES uploads ON DELETE CASCADE,
  first_byte bigint NOT NULL,
  part       bigint NOT NULL,
  PRIMARY KEY (upload_id, first_byte)
);

-- How many files there are and how many bytes they have: in all (id 0), of each room, and of each person who sent them. Smaller
-- pictures that the server makes of them do not count; what is under a legal hold does.
CREATE TABLE file_figures (
  kind  text   NOT NULL CHECK (kind IN ('all', 'room', 'person')),
  id    bigint NOT NULL,
  files bigint NOT NULL,
  bytes bigint NOT NULL,
  PRIMARY KEY (kind, id)
);
CREATE INDEX file_figures_of_nothing ON file_figures (kind, id) WHERE files = 0;

-- What came and went since the figures were added up. Rows are only ever added here, so that nobody who sends or deletes a file
-- waits for anybody else; every few seconds a server adds them to the figures.
CREATE TABLE file_moves (
  number  bigint  GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id bigint  NOT NULL,
  user_id bigint  NOT NULL,
  files   bigint  NOT NULL,
  bytes   bigint  NOT NULL
);

-- Room that is held for files on their way, under the ids that they will have.
CREATE TABLE arriving_files (
  file_id bigint      PRIMARY KEY,
  user_id bigint      NOT NULL,
  bytes   bigint      NOT NULL,
  until   timestamptz NOT NULL                     -- forgotten then, as its server has died
);

-- Triggers, so that the figures are right whichever statement of whichever server adds or removes a file. One whose message is
-- deleted under a legal hold moves from one table to the other, which adds up to nothing.
CREATE FUNCTION note_file_moves() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  sign integer := CASE TG_OP WHEN 'INSERT' THEN 1 ELSE -1 END;
BEGIN
  INSERT INTO file_moves (room_id, user_id, files, bytes)
  SELECT room_id, user_id, sign * count(*), sign * sum(size) FROM moved GROUP BY room_id, user_id;
  IF TG_OP = 'INSERT' THEN
    DELETE FROM arriving_files WHERE file_id IN (SELECT file_id FROM moved);
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER files_come AFTER INSERT ON files
  REFERENCING NEW TABLE AS moved FOR EACH STATEMENT EXECUTE FUNCTION note_file_moves();
CREATE TRIGGER files_go AFTER DELETE ON files
  REFERENCING OLD TABLE AS moved FOR EACH STATEMENT EXECUTE FUNCTION note_file_moves();
CREATE TRIGGER held_files_come AFTER INSERT ON held_files
  REFERENCING NEW TABLE AS moved FOR EACH STATEMENT EXECUTE FUNCTION note_file_moves();
CREATE TRIGGER held_files_go AFTER DELETE ON held_files
  REFERENCING OLD TABLE AS moved FOR EACH STATEMENT EXECUTE FUNCTION note_file_moves();

INSERT INTO file_moves (room_id, user_id, files, bytes)
SELECT room_id, user_id, count(*), sum(size)
FROM (SELECT room_id, user_id, size FROM files UNION ALL SELECT room_id, user_id, size FROM held_files) f GROUP BY room_id, user_id;

-- Holds between at_least and at_most bytes for a file on its way, or more for one that has some. Quotas are in bytes; 0: none. Answers
-- what it got, -1 where at_least is too much, and what was left before; null without a quota. Whoever asks at the same moment waits
-- until this one has added up a few rows: the lock ends with this one statement, and waits for no disk.
CREATE FUNCTION hold_room_for_file(file bigint, sender bigint, at_least bigint, at_most bigint, seconds bigint, quota bigint,
  person_quota bigint,
  OUT got bigint, OUT is_left bigint, OUT is_left_to_person bigint) LANGUAGE plpgsql AS $$
BEGIN
  PERFORM set_config('synchronous_commit', 'off', true);
  PERFORM pg_advisory_xact_lock(hashtext('arriving_files'), CASE WHEN quota > 0 THEN 0 ELSE hashint8(sender) END);
  IF quota > 0 THEN
    SELECT quota - coalesce((SELECT bytes FROM file_figures WHERE kind = 'all' AND id = 0), 0)
      - coalesce((SELECT sum(bytes) FROM file_moves), 0)
      - coalesce((SELECT sum(bytes) FROM arriving_files WHERE file_id <> file AND until > now()), 0) INTO is_left;
  END IF;
  IF person_quota > 0 THEN
    SELECT person_quota - coalesce((SELECT bytes FROM file_figures WHERE kind = 'person' AND id = sender), 0)
      - coalesce((SELECT sum(bytes) FROM file_moves WHERE user_id = sender), 0)
      - coalesce((SELECT sum(bytes) FROM arriving_files WHERE user_id = sender AND file_id <> file AND until > now()), 0)
      INTO is_left_to_person;
  END IF;
  got := least(at_most, is_left, is_left_to_person);
  IF got < at_least OR got < 0 THEN
    got := -1;
    RETURN;
  END IF;
  INSERT INTO arriving_files (file_id, user_id, bytes, until) VALUES (file, sender, got, now() + seconds * interval '1 s')
  ON CONFLICT (file_id) DO UPDATE SET bytes = excluded.bytes, until = excluded.until;
END
$$;

ALTER TABLE team_settings
  ADD COLUMN file_quota            bigint CHECK (file_quota >= 0),            -- in bytes, of the whole server; 0: none
  ADD COLUMN file_quota_per_person bigint CHECK (file_quota_per_person >= 0);

-- The server's own emoji.
CREATE TABLE emoji (
  name         text        PRIMARY KEY,            -- what stands between colons
  picture_id   text        NOT NULL UNIQUE,        -- comes of name and picture: another picture has another one
  content_type text        NOT NULL,
  picture      bytea       NOT NULL,
  user_id      bigint      NOT NULL,               -- who added it, and may be gone
  created_at   timestamptz NOT NULL
);
ALTER TABLE emoji ALTER COLUMN picture SET STORAGE EXTERNAL; -- they are compressed

-- What applications that embed chat need to run it.

-- Ids that an application has for the users and rooms that it made, so that a repeated call makes nothing twice.
CREATE TABLE external_ids (
  kind        text   NOT NULL CHECK (kind IN ('user', 'room')),
  external_id text   NOT NULL,
  id          bigint NOT NULL,                     -- of a user or room, which may be about to be made
  PRIMARY KEY (kind, external_id),
  UNIQUE (kind, id)
);

CREATE FUNCTION forget_external_id() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_TABLE_NAME = 'rooms' THEN
    DELETE FROM external_ids WHERE kind = 'room' AND id = OLD.room_id;
  ELSE
    DELETE FROM external_ids WHERE kind = 'user' AND id = OLD.user_id;
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER rooms_external_id AFTER DELETE ON rooms FOR EACH ROW EXECUTE FUNCTION forget_external_id();
CREATE TRIGGER users_external_id AFTER UPDATE OF former ON users FOR EACH ROW WHEN (NEW.former) EXECUTE FUNCTION forget_external_id();

-- What a key may do; null: everything, as all could before.
ALTER TABLE api_keys ADD COLUMN rights text[];

-- What was brought from elsewhere, by the ids that it had there: another import brings only what is new.
CREATE TABLE imported (
  kind        text   NOT NULL CHECK (kind IN ('user', 'room')),
  external_id text   NOT NULL,
  id          bigint NOT NULL,
  is_open     boolean NOT NULL DEFAULT true,       -- whether people are in a room, for then all of it was there once
  PRIMARY KEY (kind, external_id)
);
CREATE INDEX imported_rooms ON imported (id) WHERE kind = 'room';

CREATE TABLE imported_messages (
  room_id   bigint NOT NULL,
  client_id uuid   NOT NULL,                       -- comes of the id that it had
  seq       bigint NOT NULL,
  PRIMARY KEY (room_id, client_id)
);

-- They go with what they stand for. A person who was removed stays removed.
CREATE FUNCTION forget_imported_messages() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM imported_messages i USING gone g WHERE i.room_id = g.room_id AND i.client_id = g.client_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER imported_messages_removed AFTER DELETE ON messages
  REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION forget_imported_messages();

CREATE FUNCTION forget_imported_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM imported WHERE kind = 'room' AND id = OLD.room_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER imported_room_removed AFTER DELETE ON rooms FOR EACH ROW EXECUTE FUNCTION forget_imported_room();

-- Addresses at which programs write into a room.
CREATE TABLE webhooks (
  webhook_id bigint PRIMARY KEY,
  hash       text        NOT NULL UNIQUE,           -- of the secret in the address
  room_id    bigint      NOT NULL REFERENCES rooms ON DELETE CASCADE,
  name       text        NOT NULL,
  made_by    bigint      NOT NULL,
  created_at timestamptz NOT NULL,
  used_at    timestamptz                            -- to the hour
);
CREATE INDEX webhooks_of_room ON webhooks (room_id);

-- The accounts in whose names they write: one for each name that a program gives itself.
CREATE TABLE webhook_writers (
  webhook_id bigint NOT NULL REFERENCES webhooks ON DELETE CASCADE,
  name       text   NOT NULL,
  user_id    bigint NOT NULL,
  PRIMARY KEY (webhook_id, name)
);

-- What people let their assistants in with.
CREATE TABLE assistant_tokens (
  token_id   bigint PRIMARY KEY,
  hash       text        NOT NULL UNIQUE,
  user_id    bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  name       text        NOT NULL,
  created_at timestamptz NOT NULL,
  used_at    timestamptz                            -- to the hour
);
CREATE INDEX assistant_tokens_of_user ON assistant_tokens (user_id);

-- Addresses of other programs that hear what is said in a room.
CREATE TABLE listeners (
  listener_id bigint PRIMARY KEY,
  room_id     bigint      NOT NULL REFERENCES rooms ON DELETE CASCADE,
  url         text        NOT NULL,
  secret      text        NOT NULL,                 -- with which calls are signed
  made_by     bigint      NOT NULL,
  created_at  timestamptz NOT NULL,
  done_seq    bigint      NOT NULL,                 -- up to where everything was told
  done_rev    bigint      NOT NULL,
  due_at      timestamptz NOT NULL,
  attempts    integer     NOT NULL DEFAULT 0,       -- at what is told next
  error       text                                  -- of the last one
);
CREATE INDEX listeners_of_room ON listeners (room_id);

-- What could not be told within a day.
CREATE TABLE untold (
  listener_id bigint      NOT NULL REFERENCES listeners ON DELETE CASCADE,
  seq         bigint      NOT NULL,
  rev         bigint      NOT NULL,                 -- 0 for a new message
  given_up_at timestamptz NOT NULL,
  error       text        NOT NULL,
  again       boolean     NOT NULL DEFAULT false,   -- whether somebody asked for another attempt
  PRIMARY KEY (listener_id, seq, rev)
);
CREATE INDEX untold_again ON untold (listener_id) WHERE again;

-- Imports that administrators began in the page; any server tells how far they are.
CREATE TABLE import_runs (
  run_id     bigint PRIMARY KEY,
  state      text        NOT NULL CHECK (state IN ('running', 'done', 'failed')),
  told       text        NOT NULL,                  -- how far it is, or why it failed
  report     text        NOT NULL,                  -- JSON
  updated_at timestamptz NOT NULL
);

-- Accounts of programs. Nobody can sign in to one; it has a token of its own.
ALTER TABLE users ADD COLUMN is_bot boolean NOT NULL DEFAULT false;
UPDATE users u SET is_bot = true FROM webhook_writers w WHERE w.user_id = u.user_id;

CREATE TABLE bots (
  user_id    bigint      PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  url        text,                                  -- where its program is called; null: nowhere
  secret     text,                                  -- with which calls are signed
  rights     text[]      NOT NULL,
  commands   jsonb       NOT NULL,                  -- name, hint and description of each
  created_at timestamptz NOT NULL,
  used_at    timestamptz                            -- to the hour
);

-- One that has ended stays for a while, so that each server hears of it.
CREATE TABLE bot_tokens (
  token_id bigint PRIMARY KEY,                      -- of the same kind as a sign-in's
  hash     text   NOT NULL UNIQUE,
  user_id  bigint NOT NULL REFERENCES users ON DELETE CASCADE,
  ended_at timestamptz
);
CREATE INDEX bot_tokens_of_user ON bot_tokens (user_id);
CREATE INDEX bot_tokens_ended ON bot_tokens (ended_at) WHERE ended_at IS NOT NULL;

-- Where a webhook's program is called when somebody presses a button of its messages.
ALTER TABLE webhooks ADD COLUMN url text, ADD COLUMN secret text;
CREATE INDEX webhook_writers_user ON webhook_writers (user_id);

-- The buttons of a message are part of its present state: id, label and style of each. They go when it is deleted, whichever version
-- of the server does that.
ALTER TABLE message_changes ADD COLUMN buttons jsonb;
CREATE FUNCTION leave_buttons() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.buttons := NULL;
  RETURN NEW;
END
$$;
CREATE TRIGGER message_buttons_left BEFORE UPDATE ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND NEW.buttons IS NOT NULL) EXECUTE FUNCTION leave_buttons();

-- Which files of imported messages came, by ids that come of those of their messages: another import brings what is missing.
CREATE TABLE imported_files (
  file_id   bigint PRIMARY KEY REFERENCES files ON DELETE CASCADE,
  source_id uuid   NOT NULL
);
CREATE INDEX imported_files_source ON imported_files (source_id);

-- Who publishes live events in a room; null where nobody has chosen.
ALTER TABLE rooms ADD COLUMN events_from text CHECK (events_from IN ('members', 'admins', 'backend'));

-- Plain messages may lie in a store of their own (PlainMessageStore). This database goes on saying which messages there are, and what
-- has a row in messages is read here. Where there is no such store, nothing of this is ever written.

-- Writes to that store are numbered, and the greater number wins. Those of two writes to one room are taken under the room's lock. A
-- crash may take back what a sequence gave out last, so there are epochs too: each session begins one before its first write.
CREATE SEQUENCE plain_writes;
CREATE FUNCTION next_plain_write() RETURNS bigint LANGUAGE sql VOLATILE
RETURN (SELECT value::bigint FROM installation WHERE key = 'plain.epoch') * 1000 + nextval('plain_writes');

-- Places whose text is to be taken out of that store, since they have a row here.
CREATE TABLE plain_erasures (
  room_id bigint NOT NULL,
  seq     bigint NOT NULL,
  number  bigint NOT NULL,                         -- of the write that erases it
  PRIMARY KEY (room_id, seq)
);

-- Messages here that might as well lie there: nothing ever happened with them, and nobody has them on a list.
CREATE VIEW plain_rows AS
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at FROM messages m
WHERE NOT EXISTS (SELECT FROM message_changes c WHERE c.room_id = m.room_id AND c.seq = m.seq)
  AND NOT EXISTS (SELECT FROM saved_messages s WHERE s.room_id = m.room_id AND s.seq = m.seq)
  AND NOT EXISTS (SELECT FROM thread_followers f WHERE f.room_id = m.room_id AND f.thread_seq = m.seq);

-- What is to be removed of a deleted room there.
ALTER TABLE deleted_rooms
  ADD COLUMN last_seq bigint,                      -- its end; null: nothing lies there
  ADD COLUMN held_seq bigint NOT NULL DEFAULT 0;   -- up to where what a legal hold keeps was taken out

-- Messages that move between the two places are neither removed nor lost to a hold: whoever moves them says so. Last, because messages
-- wait for this lock.
CREATE OR REPLACE TRIGGER messages_removed AFTER DELETE ON messages REFERENCING OLD TABLE AS gone FOR EACH STATEMENT
  WHEN (current_setting('kodama.moving', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION forget_message_changes();
CREATE OR REPLACE TRIGGER messages_removed_under_hold AFTER DELETE ON messages REFERENCING OLD TABLE AS gone FOR EACH STATEMENT
  WHEN (current_setting('kodama.moving', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION hold_removed_messages();
CREATE OR REPLACE TRIGGER imported_messages_removed AFTER DELETE ON messages REFERENCING OLD TABLE AS gone FOR EACH STATEMENT
  WHEN (current_setting('kodama.moving', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION forget_imported_messages();

-- When the oldest message that is left of a room was accepted, if that lies elsewhere (V38). By itself, because whoever writes a message
-- locks its room first, and then what V38 locks.
ALTER TABLE rooms ADD COLUMN oldest_at timestamptz;

-- Any message may lie in the remote store (RemoteMessageStore), with all that happened to it, and not only a plain one. It is here while
-- it is changed, and for a while after.

ALTER SEQUENCE plain_writes RENAME TO remote_writes;
UPDATE installation SET key = replace(key, 'plain.', 'remote.') WHERE key IN ('plain.epoch', 'plain.used');
DROP FUNCTION next_plain_write();
CREATE FUNCTION next_remote_write() RETURNS bigint LANGUAGE sql VOLATILE
RETURN (SELECT value::bigint FROM installation WHERE key = 'remote.epoch') * 1000 + nextval('remote_writes');

-- Without a number: a message is about to be put there. If that comes to no commit the row is left, and gets its number.
ALTER TABLE plain_erasures RENAME TO remote_erasures;
ALTER TABLE remote_erasures ALTER COLUMN number DROP NOT NULL, ADD COLUMN since timestamptz NOT NULL DEFAULT now();

-- Messages here that are to go there.
CREATE TABLE remote_departures (
  room_id bigint      NOT NULL,
  seq     bigint      NOT NULL,
  since   timestamptz NOT NULL DEFAULT now(),      -- from when its stay is counted
  PRIMARY KEY (room_id, seq)
);
CREATE INDEX remote_departures_since ON remote_departures (since);

ALTER TABLE deleted_rooms ADD COLUMN last_rev bigint;

-- Messages that may go. Those stay that are pinned or saved, that name everybody, that an edit made name somebody who is yet to be told,
-- and that have more reactions than one row there should hold.
DROP VIEW plain_rows;
CREATE VIEW movable_messages AS
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at FROM messages m
WHERE EXISTS (SELECT FROM rooms r WHERE r.room_id = m.room_id)
  AND NOT EXISTS (SELECT FROM saved_messages s WHERE s.room_id = m.room_id AND s.seq = m.seq)
  AND NOT EXISTS (
    SELECT FROM message_changes c WHERE c.room_id = m.room_id AND c.seq = m.seq AND (c.pinned_at IS NOT NULL
      OR EXISTS (SELECT FROM reactions r WHERE r.room_id = c.room_id AND r.seq = c.seq OFFSET 200)
      OR EXISTS (
        SELECT FROM mentions n WHERE n.room_id = c.room_id AND n.seq = c.seq AND n.is_on
          AND (n.user_id = 0 OR n.rev > (SELECT f.rev FROM followers f WHERE f.name = 'push' AND f.room_id = n.room_id)))));

-- A message that lies there keeps this row where threads, lists of files or unread counts look for it. What they need of the message:
ALTER TABLE message_changes ADD COLUMN sent_by bigint, ADD COLUMN sent_at timestamptz;

-- No message that went to the remote store (V40) had a greater rev: changes after it are all here. By itself, as V39 is.
ALTER TABLE rooms ADD COLUMN remote_rev bigint NOT NULL DEFAULT 0;

-- Revocation of credentials that are signed instead of stored, and the origin of stored ones.

-- Signed credentials carry the epoch in which they were issued. Revoking all credentials of a user increments it.
ALTER TABLE users
  ADD COLUMN credential_epoch bigint NOT NULL DEFAULT 0,
  ADD COLUMN kept_credential  bigint NOT NULL DEFAULT 0; -- the session or token that the last revocation spared; 0: none

-- A name can be reused after a key is revoked; this id cannot.
ALTER TABLE api_keys ADD COLUMN key_id bigint GENERATED BY DEFAULT AS IDENTITY;

-- issuer: the administrators and the API key that the credential depends on, as store.Credential encodes them. Null: none.
ALTER TABLE assistant_tokens ADD COLUMN issuer text, ADD COLUMN expires_at timestamptz;
ALTER TABLE codes ADD COLUMN issuer text;

-- Access tokens from POST /admin/tokens that administrators can list and revoke. The token itself is not stored.
CREATE TABLE issued_tokens (
  token_id   bigint      PRIMARY KEY,
  user_id    bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  issuer     text        NOT NULL,
  created_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  revoked    boolean     NOT NULL DEFAULT false
);
CREATE INDEX issued_tokens_user ON issued_tokens (user_id);
CREATE INDEX issued_tokens_expiry ON issued_tokens (expires_at);
CREATE INDEX issued_tokens_revoked ON issued_tokens (expires_at) WHERE revoked;

-- Outgoing webhooks pause when their owner (made_by) loses access, or when the receiver answers 410. Triggers enforce this, so it
-- holds for every statement, including those of a server of the previous version.
ALTER TABLE listeners
  ADD COLUMN paused     text CHECK (paused IN ('owner_lost_access', 'gone')), -- null: active
  ADD COLUMN resumed_at timestamptz;                                          -- when the last pause ended
CREATE INDEX listeners_of_owner ON listeners (made_by);
CREATE INDEX webhooks_of_owner ON webhooks (made_by);

-- A paused webhook is never due. The previous version does not read the new column, but it does respect due_at.
CREATE FUNCTION hold_paused_listener() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.due_at := 'infinity';
  RETURN NEW;
END
$$;
CREATE TRIGGER listeners_held BEFORE UPDATE ON listeners
  FOR EACH ROW WHEN (NEW.paused IS NOT NULL) EXECUTE FUNCTION hold_paused_listener();

CREATE FUNCTION pause_listeners_of_user() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE listeners SET paused = 'owner_lost_access' WHERE made_by = OLD.user_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER users_listeners_paused AFTER UPDATE OF deactivated, former ON users
  FOR EACH ROW WHEN (NEW.deactivated AND NOT OLD.deactivated OR NEW.former AND NOT OLD.former)
  EXECUTE FUNCTION pause_listeners_of_user();

CREATE FUNCTION pause_listeners_of_member() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE listeners SET paused = 'owner_lost_access' WHERE made_by = OLD.user_id AND room_id = OLD.room_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER room_members_listeners_paused AFTER UPDATE OF role, left_at ON room_members
  FOR EACH ROW WHEN (OLD.role <> 'member' AND (NEW.role = 'member' OR NEW.left_at IS NOT NULL))
  EXECUTE FUNCTION pause_listeners_of_member();

-- Existing webhooks whose owner has no access now, or has rejoined or been reactivated since creating them.
UPDATE listeners l SET paused = 'owner_lost_access'
WHERE NOT EXISTS (
    SELECT FROM room_members m JOIN users u ON u.user_id = m.user_id
    WHERE m.room_id = l.room_id AND m.user_id = l.made_by AND m.left_at IS NULL AND m.role <> 'member'
      AND m.joined_at <= l.created_at AND NOT u.deactivated AND NOT u.former)
  OR l.listener_id IN (
    SELECT n.listener_id FROM listeners n JOIN audit_log a ON a.target = n.made_by::text
    WHERE a.action IN ('user_deactivated', 'user_reactivated') AND a.at > n.created_at);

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

-- When a message last changed, for the timestamp of message.changed in outgoing webhooks; null for changes older than this column.
-- Rows without a rev, which new messages write, do not fire the triggers.
ALTER TABLE message_changes ADD COLUMN changed_at timestamptz;

CREATE FUNCTION note_change_time() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.changed_at := coalesce(nullif(NEW.edited_at, OLD.edited_at), nullif(NEW.pinned_at, OLD.pinned_at), clock_timestamp());
  RETURN NEW;
END
$$;
CREATE TRIGGER message_changes_first BEFORE INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.rev IS NOT NULL) EXECUTE FUNCTION note_change_time();
CREATE TRIGGER message_changes_next BEFORE UPDATE OF rev ON message_changes
  FOR EACH ROW WHEN (NEW.rev IS DISTINCT FROM OLD.rev) EXECUTE FUNCTION note_change_time();

-- Recent emails that count against a per-user limit. A user's expired rows are deleted when that limit is next checked.
CREATE TABLE email_usage (
  user_id    bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  kind       text        NOT NULL CHECK (kind IN ('invite', 'reset')), -- invitations sent by the user, resets sent to the user
  expires_at timestamptz NOT NULL                                      -- when the email stops counting
);
CREATE INDEX email_usage_user ON email_usage (user_id, kind, expires_at);

-- Server-wide exports that administrators started through the API. Any API server can serve the download and report its progress.
CREATE TABLE export_runs (
  export_id  bigint PRIMARY KEY,
  format     text        NOT NULL,
  state      text        NOT NULL CHECK (state IN ('running', 'done', 'failed')),
  claimed    boolean     NOT NULL,                 -- a download has started; the link works once
  rooms      integer     NOT NULL,                 -- written so far
  all_rooms  integer     NOT NULL,
  messages   bigint      NOT NULL,
  updated_at timestamptz NOT NULL
);

-- The previous version stores an export in import_runs as 'export FORMAT unclaimed rooms all_rooms messages'. Its rows stay.
INSERT INTO export_runs (export_id, format, state, claimed, rooms, all_rooms, messages, updated_at)
SELECT run_id, lower(split_part(told, ' ', 2)), state, split_part(told, ' ', 3) = 'false', split_part(told, ' ', 4)::integer,
  split_part(told, ' ', 5)::integer, split_part(told, ' ', 6)::bigint, updated_at
FROM import_runs WHERE told ~ '^export [A-Z]+ (true|false) \d+ \d+ \d+$';

-- The name that a room had when a member left, stored when the room is next renamed. The member's account archive shows this name.
CREATE TABLE former_room_names (
  room_id bigint      NOT NULL,
  user_id bigint      NOT NULL,
  left_at timestamptz NOT NULL,                    -- the departure that the row belongs to
  name    text,                                    -- null: the room had no name, or the name is unknown
  PRIMARY KEY (room_id, user_id, left_at),
  FOREIGN KEY (room_id, user_id) REFERENCES room_members ON DELETE CASCADE
);

-- A trigger also covers servers of the previous version.
CREATE FUNCTION keep_former_room_name() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO former_room_names (room_id, user_id, left_at, name)
  SELECT room_id, user_id, left_at, OLD.name FROM room_members WHERE room_id = OLD.room_id AND left_at IS NOT NULL
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;

CREATE TRIGGER room_renamed AFTER UPDATE OF name ON rooms
FOR EACH ROW WHEN (OLD.name IS DISTINCT FROM NEW.name) EXECUTE FUNCTION keep_former_room_name();

-- Earlier renames are known from the room's events, which do not include the name that the room was created with.
INSERT INTO former_room_names (room_id, user_id, left_at, name)
SELECT m.room_id, m.user_id, m.left_at,
  (SELECT e.name FROM room_events e WHERE e.room_id = m.room_id AND e.kind = 'renamed' AND e.at <= m.left_at ORDER BY e.number DESC LIMIT 1)
FROM room_members m
WHERE m.left_at IS NOT NULL
  AND EXISTS (SELECT FROM room_events e WHERE e.room_id = m.room_id AND e.kind = 'renamed' AND e.at > m.left_at);

-- A mention stays unread until a client reports that its message was on screen, wherever the read markers are.

-- A member's mentions are unread if their position is above mention_floor and their seq is not in seen_mentions. The floor is null
-- until the member first reads something, and read_seq applies instead.
ALTER TABLE room_members ADD COLUMN mention_floor bigint, ADD COLUMN seen_mentions bigint[];

-- position is null for a mention that was sent with its message: seq applies. A mention that an edit added has the seq of the room's
-- next message, which is above every floor. An imported mention has 0.
ALTER TABLE mentions ADD COLUMN position bigint, ADD COLUMN author_id bigint;
CREATE INDEX mentions_by_position ON mentions (room_id, user_id, coalesce(position, seq)) WHERE is_on;

CREATE OR REPLACE FUNCTION note_mentions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  named bigint[] := ARRAY(SELECT DISTINCT NEW.mentions[i] FROM generate_series(3, cardinality(NEW.mentions), 3) AS i);
  edit_position bigint;
BEGIN
  IF NEW.deleted THEN
    DELETE FROM mentions WHERE room_id = NEW.room_id AND seq = NEW.seq;
    RETURN NULL;
  END IF;
  IF NEW.rev IS NOT NULL THEN
    SELECT last_seq + 1 INTO edit_position FROM rooms WHERE room_id = NEW.room_id;
  END IF;
  UPDATE mentions SET is_on = NOT is_on, position = edit_position
  WHERE room_id = NEW.room_id AND seq = NEW.seq AND is_on <> (user_id = ANY (named));
  INSERT INTO mentions (room_id, seq, user_id, message_id, rev, position, author_id)
  SELECT m.room_id, m.seq, n.user_id, m.message_id, NEW.rev, edit_position, m.user_id
  FROM messages m CROSS JOIN unnest(named) AS n (user_id) WHERE m.room_id = NEW.room_id AND m.seq = NEW.seq
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

-- The mentions of a member above a position, except the member's own messages and those in "seen". Returns the newest max_rows
-- direct mentions and as many of @all; a message with both has two rows. Rows of earlier versions have no author_id.
CREATE FUNCTION member_mentions(room bigint, member bigint, joined timestamptz, above bigint, seen bigint[], max_rows integer)
RETURNS TABLE (seq bigint, "position" bigint, author_id bigint) LANGUAGE sql STABLE PARALLEL SAFE AS $$
  SELECT found.* FROM (VALUES (member), (0)) AS named (user_id)
  CROSS JOIN LATERAL (
    SELECT n.seq, coalesce(n.position, n.seq), coalesce(n.author_id, m.user_id) FROM mentions n
    LEFT JOIN LATERAL (SELECT user_id, accepted_at FROM messages WHERE room_id = n.room_id AND seq = n.seq LIMIT 1) m ON true
    WHERE n.room_id = room AND n.user_id = named.user_id AND n.is_on AND coalesce(n.position, n.seq) > above
      AND n.seq NOT IN (SELECT unnest(seen))
      AND coalesce(n.author_id, m.user_id) IS DISTINCT FROM member AND (n.user_id > 0 OR m.accepted_at >= joined)
    ORDER BY coalesce(n.position, n.seq) DESC LIMIT max_rows) found
$$;

-- A guest sees only their own rooms and the members of those rooms. An account is deactivated at expires_at.
ALTER TABLE users ADD COLUMN is_guest boolean NOT NULL DEFAULT false, ADD COLUMN expires_at timestamptz;

ALTER TABLE users ADD CONSTRAINT guest_is_not_admin CHECK (NOT (is_guest AND is_admin));
CREATE INDEX users_guests ON users (user_id) WHERE is_guest AND NOT deactivated;
CREATE INDEX users_expiry ON users (expires_at) WHERE expires_at IS NOT NULL AND NOT deactivated;

-- An invitation that creates guest accounts, which expire guest_seconds after their registration.
ALTER TABLE codes ADD COLUMN for_guests boolean NOT NULL DEFAULT false, ADD COLUMN guest_seconds bigint;

-- The users that a viewer sees if the viewer is a guest. A pair has one row for each room that they share.
CREATE VIEW room_peers AS
SELECT own.user_id AS viewer_id, other.user_id
FROM room_members own JOIN room_members other ON other.room_id = own.room_id AND other.left_at IS NULL WHERE own.left_at IS NULL
UNION ALL
SELECT user_id, user_id FROM users;

-- The authors of the messages in the external message store, which has no index by author. The authors of its existing messages are
-- unknown, so every current and former member counts as one.
CREATE TABLE remote_authors (
  room_id bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  user_id bigint NOT NULL,
  PRIMARY KEY (room_id, user_id)
);
INSERT INTO remote_authors SELECT room_id, user_id FROM room_members JOIN rooms USING (room_id)
WHERE last_seq > 0 AND EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended');

-- User groups. Handles share the namespace of usernames.
CREATE TABLE user_groups (
  group_id   bigint PRIMARY KEY,
  handle     text NOT NULL,
  handle_key text NOT NULL UNIQUE,                 -- normalized like users.username_key
  name       text NOT NULL,
  source     text NOT NULL,                        -- local, ldap, scim or openid
  external_id text,                                -- the group's id at its source
  search_key text NOT NULL DEFAULT '',             -- the folded name and handle
  created_at timestamptz NOT NULL DEFAULT now(),
  UNIQUE (source, external_id)
);

CREATE TABLE group_members (
  group_id bigint NOT NULL REFERENCES user_groups ON DELETE CASCADE,
  user_id  bigint NOT NULL REFERENCES users ON DELETE CASCADE,
  PRIMARY KEY (group_id, user_id)
);
CREATE INDEX group_members_by_user ON group_members (user_id);

-- True while the user is in the room only because of a group. Joining or being added by hand clears it.
ALTER TABLE room_members ADD COLUMN via_group boolean NOT NULL DEFAULT false;

CREATE TABLE group_rooms (
  group_id bigint NOT NULL REFERENCES user_groups ON DELETE CASCADE,
  room_id  bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  PRIMARY KEY (group_id, room_id)
);
CREATE INDEX group_rooms_by_room ON group_rooms (room_id);

-- The room memberships to compare with the groups. Written in the transaction that changes a group.
CREATE TABLE group_sync_queue (
  room_id  bigint NOT NULL,
  entry_id bigint GENERATED ALWAYS AS IDENTITY,
  user_id  bigint NOT NULL,
  revoked  boolean NOT NULL,                       -- after the change, no group linked the user to the room
  PRIMARY KEY (room_id, entry_id)
);

-- The group members that the sync has handled for a room, so that one who leaves the room is not added again.
CREATE TABLE group_room_grants (
  room_id bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  user_id bigint NOT NULL REFERENCES users ON DELETE CASCADE,
  PRIMARY KEY (room_id, user_id)
);

-- Keeps usernames distinct from handles, also for servers of the previous release. An insert is skipped, as it is for a taken
-- username, and a rename keeps the old name. A transaction that assigns a handle holds the lock exclusively (Usernames.sql).
CREATE FUNCTION protect_group_handles() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock_shared(7205759403792793656);
  IF EXISTS (SELECT FROM user_groups WHERE handle_key = NEW.username_key) THEN
    IF TG_OP = 'INSERT' THEN
      RETURN NULL;
    END IF;
    NEW.username := OLD.username;
    NEW.username_key := OLD.username_key;
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER users_group_handles BEFORE INSERT OR UPDATE OF username_key ON users
  FOR EACH ROW WHEN (NOT NEW.former) EXECUTE FUNCTION protect_group_handles();

CREATE TABLE room_bans (
  room_id   bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  user_id   bigint NOT NULL REFERENCES users ON DELETE CASCADE,
  until     timestamptz,                           -- null: permanent
  banned_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (room_id, user_id)
);
CREATE INDEX room_bans_by_time ON room_bans (banned_at);

CREATE FUNCTION is_banned(room bigint, member bigint) RETURNS boolean LANGUAGE sql STABLE PARALLEL SAFE
RETURN EXISTS (SELECT FROM room_bans WHERE room_id = room AND user_id = member AND (until IS NULL OR until > now()));

CREATE TABLE user_blocks (
  user_id    bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  blocked_id bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  created_at timestamptz NOT NULL,
  PRIMARY KEY (user_id, blocked_id)
);
CREATE INDEX user_blocks_by_blocked ON user_blocks (blocked_id);

CREATE FUNCTION is_blocked_pair(one bigint, other bigint) RETURNS boolean LANGUAGE sql STABLE STRICT PARALLEL SAFE
RETURN EXISTS (SELECT FROM user_blocks WHERE (user_id, blocked_id) IN ((one, other), (other, one)));

-- As before, but without the messages of users whom the member has blocked.
CREATE OR REPLACE FUNCTION member_mentions(room bigint, member bigint, joined timestamptz, above bigint, seen bigint[], max_rows integer)
RETURNS TABLE (seq bigint, "position" bigint, author_id bigint) LANGUAGE sql STABLE PARALLEL SAFE AS $$
  SELECT found.* FROM (VALUES (member), (0)) AS named (user_id)
  CROSS JOIN LATERAL (
    SELECT n.seq, coalesce(n.position, n.seq), coalesce(n.author_id, m.user_id) FROM mentions n
    LEFT JOIN LATERAL (SELECT user_id, accepted_at FROM messages WHERE room_id = n.room_id AND seq = n.seq LIMIT 1) m ON true
    WHERE n.room_id = room AND n.user_id = named.user_id AND n.is_on AND coalesce(n.position, n.seq) > above
      AND n.seq NOT IN (SELECT unnest(seen))
      AND coalesce(n.author_id, m.user_id) IS DISTINCT FROM member AND (n.user_id > 0 OR m.accepted_at >= joined)
      AND NOT EXISTS (SELECT FROM user_blocks b WHERE b.user_id = member AND b.blocked_id = coalesce(n.author_id, m.user_id))
    ORDER BY coalesce(n.position, n.seq) DESC LIMIT max_rows) found
$$;

-- A report has its own copy of the message, and outlives the message and the room.
CREATE TABLE reports (
  report_id      bigint      PRIMARY KEY,
  room_id        bigint      NOT NULL,
  seq            bigint      NOT NULL,
  message_id     bigint      NOT NULL,
  author_id      bigint      NOT NULL,
  message_type   text        NOT NULL,
  content        text,                             -- null: erased
  accepted_at    timestamptz NOT NULL,
  reporter_id    bigint      NOT NULL,
  reason         text,                             -- null: erased with the reporter's account
  state          text        NOT NULL DEFAULT 'open' CHECK (state IN ('open', 'closed')),
  created_at     timestamptz NOT NULL,
  room_deleted   boolean     NOT NULL DEFAULT false,
  retention_days integer,                          -- the deleted room's own retention period
  UNIQUE (room_id, seq, reporter_id)
);
CREATE INDEX reports_by_state ON reports (state, report_id);
CREATE INDEX reports_of_deleted_rooms ON reports (accepted_at) WHERE room_deleted AND content IS NOT NULL;

-- These are triggers so that they also apply to the changes that a server of an earlier release makes.
CREATE FUNCTION expire_reports() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE reports SET content = NULL WHERE room_id = NEW.room_id AND seq <= NEW.expired_seq AND content IS NOT NULL;
  RETURN NULL;
END
$$;
CREATE TRIGGER reports_expired AFTER UPDATE OF expired_seq ON rooms FOR EACH ROW EXECUTE FUNCTION expire_reports();

CREATE FUNCTION detach_reports() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE reports SET room_deleted = true, retention_days = (SELECT days FROM room_retention WHERE room_id = OLD.room_id)
  WHERE room_id = OLD.room_id;
  RETURN OLD;
END
$$;
CREATE TRIGGER reports_detached BEFORE DELETE ON rooms FOR EACH ROW EXECUTE FUNCTION detach_reports();

-- A report can have the only copy of a text that was edited before a legal hold began. Deferred, so that a message that the same
-- transaction deletes is held only once.
CREATE FUNCTION hold_reported_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
  SELECT OLD.room_id, OLD.seq, OLD.message_id, OLD.author_id, OLD.message_type, OLD.content, OLD.accepted_at
  WHERE is_held(OLD.room_id, OLD.author_id)
    AND NOT EXISTS (SELECT FROM held_messages WHERE room_id = OLD.room_id AND seq = OLD.seq AND content = OLD.content);
  RETURN NULL;
END
$$;
CREATE CONSTRAINT TRIGGER reports_erased_under_hold AFTER UPDATE OF content ON reports INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.content IS NOT NULL) EXECUTE FUNCTION hold_reported_message();

-- Sending rules, which every server caches (SendingRules).
ALTER TABLE team_settings ADD COLUMN blocked_words text[] NOT NULL DEFAULT '{}';
ALTER TABLE rooms ADD COLUMN slow_mode_s integer NOT NULL DEFAULT 0;

-- Each member's last message in a room with slow mode.
CREATE TABLE slow_mode_posts (
  room_id     bigint      NOT NULL REFERENCES rooms ON DELETE CASCADE,
  user_id     bigint      NOT NULL,
  client_id   uuid        NOT NULL,
  accepted_at timestamptz NOT NULL,
  stored_at   timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (room_id, user_id)
);
CREATE INDEX slow_mode_posts_by_time ON slow_mode_posts (stored_at);

-- The latest change of each room that has or had rules. Room 0 stands for the blocked words.
CREATE TABLE sending_rule_changes (
  room_id bigint PRIMARY KEY,
  version bigint NOT NULL UNIQUE
);

-- The lock makes versions increase in commit order, and makes a concurrent block and new direct room see each other. The triggers are
-- deferred, so it is the transaction's last lock. Versions follow the clock, so that none is reused after a restore.
CREATE FUNCTION note_sending_rule_change() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  changed record;
  room bigint;
BEGIN
  IF TG_OP = 'DELETE' THEN changed := OLD; ELSE changed := NEW; END IF;
  IF TG_TABLE_NAME = 'room_members' THEN
    IF NOT EXISTS (SELECT FROM rooms WHERE room_id = changed.room_id AND slow_mode_s > 0) THEN
      RETURN NULL;
    END IF;
  END IF;
  PERFORM pg_advisory_xact_lock(7205759403792793657);
  IF TG_TABLE_NAME = 'team_settings' THEN
    room := 0;
  ELSIF TG_TABLE_NAME = 'user_blocks' THEN
    SELECT room_id INTO room FROM rooms WHERE room_type = 'direct'
      AND direct_low = least(changed.user_id, changed.blocked_id) AND direct_high = greatest(changed.user_id, changed.blocked_id);
  ELSIF TG_TABLE_NAME = 'rooms' AND TG_OP = 'INSERT' THEN
    SELECT NEW.room_id INTO room WHERE NEW.slow_mode_s > 0 OR is_blocked_pair(NEW.direct_low, NEW.direct_high);
  ELSE
    room := changed.room_id;
  END IF;
  IF room IS NOT NULL THEN
    INSERT INTO sending_rule_changes (room_id, version)
    SELECT room, greatest(max(version) + 1, extract(epoch FROM clock_timestamp()) * 1000000) FROM sending_rule_changes
    ON CONFLICT (room_id) DO UPDATE SET version = excluded.version;
  END IF;
  RETURN NULL;
END
$$;
CREATE CONSTRAINT TRIGGER blocked_words_changed AFTER INSERT OR UPDATE OF blocked_words ON team_settings INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER blocks_changed AFTER INSERT OR DELETE ON user_blocks INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_rules_created AFTER INSERT ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (NEW.room_type = 'direct' OR NEW.slow_mode_s > 0) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_rules_changed AFTER UPDATE OF slow_mode_s ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.slow_mode_s <> NEW.slow_mode_s) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_rules_deleted AFTER DELETE ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.slow_mode_s > 0) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_admin_added AFTER INSERT ON room_members INITIALLY DEFERRED
  FOR EACH ROW WHEN (NEW.role <> 'member') EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER room_admin_changed AFTER UPDATE OF role ON room_members INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.role <> NEW.role) EXECUTE FUNCTION note_sending_rule_change();

-- The accounts that an LDAP directory manages.
CREATE TABLE ldap_users (
  user_id       bigint  PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  external_id   text    NOT NULL UNIQUE,        -- entryUUID, or objectGUID in hexadecimal
  login         text    NOT NULL,               -- the name in the directory, which need not be a valid username
  suspended     boolean NOT NULL DEFAULT false, -- a sync deactivated the account, so a sync may reactivate it
  fallback_hash text                            -- an administrator's last verified password, for directory outages
);

-- At most one row: the lease of the running sync, and the latest reports as JSON.
CREATE TABLE ldap_sync (
  singleton    boolean PRIMARY KEY DEFAULT true CHECK (singleton),
  lease_owner  text,
  lease_until  timestamptz,
  synced_at    timestamptz, -- null: a sync is due
  last_sync    text,
  last_dry_run text
);

-- The accounts that a SCIM client manages. After a SCIM DELETE, the row remains without attributes.
CREATE TABLE scim_users (
  user_id       bigint PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  user_name_key text UNIQUE,                       -- userName in lowercase
  attributes    jsonb,                             -- as sent, except for active and password
  search        jsonb,                             -- the attributes as filters compare them
  modified_at   timestamptz NOT NULL
);
CREATE INDEX scim_users_search ON scim_users USING gin (search jsonb_path_ops) WITH (fastupdate = off);

-- The rarely used fields of a message, as MessageExtrasJson writes them.
ALTER TABLE message_changes ADD COLUMN extras jsonb;

-- Servers of the previous version do not know the column when they delete a message.
CREATE FUNCTION clear_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.extras := NULL;
  RETURN NEW;
END
$$;
CREATE TRIGGER message_extras_deleted BEFORE UPDATE ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND NEW.extras IS NOT NULL) EXECUTE FUNCTION clear_extras();

-- The mentioned groups that contained the user when they were mentioned. 0 is @here.
ALTER TABLE mentions ADD COLUMN via_groups bigint[];

CREATE OR REPLACE FUNCTION note_mentions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  named bigint[] := ARRAY(SELECT DISTINCT NEW.mentions[i] FROM generate_series(3, cardinality(NEW.mentions), 3) AS i);
  named_groups bigint[] := '{}';
  edit_position bigint;
BEGIN
  IF NEW.deleted THEN
    DELETE FROM mentions WHERE room_id = NEW.room_id AND seq = NEW.seq;
    RETURN NULL;
  END IF;
  IF NEW.extras IS NOT NULL THEN
    named_groups := ARRAY(SELECT (mention ->> 2)::bigint FROM jsonb_array_elements(NEW.extras -> 'groups') AS mention);
  END IF;
  IF NEW.rev IS NOT NULL THEN
    SELECT last_seq + 1 INTO edit_position FROM rooms WHERE room_id = NEW.room_id;
    UPDATE mentions SET via_groups = ARRAY(SELECT unnest(via_groups) INTERSECT SELECT unnest(named_groups))
    WHERE room_id = NEW.room_id AND seq = NEW.seq AND NOT via_groups <@ named_groups;
  END IF;
  UPDATE mentions SET is_on = NOT is_on, position = edit_position
  WHERE room_id = NEW.room_id AND seq = NEW.seq AND is_on <> (user_id = ANY (named) OR (via_groups && named_groups) IS TRUE);
  INSERT INTO mentions (room_id, seq, user_id, message_id, rev, position, author_id)
  SELECT m.room_id, m.seq, n.user_id, m.message_id, NEW.rev, edit_position, m.user_id
  FROM messages m CROSS JOIN unnest(named) AS n (user_id) WHERE m.room_id = NEW.room_id AND m.seq = NEW.seq
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE TRIGGER message_group_mentions_changed AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (OLD.extras -> 'groups' IS DISTINCT FROM NEW.extras -> 'groups') EXECUTE FUNCTION note_mentions();
CREATE TRIGGER message_group_mentions_added AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.rev IS NOT NULL AND NEW.extras -> 'groups' IS NOT NULL) EXECUTE FUNCTION note_mentions();

-- Whether the group ever had more members than a regular room member may mention. Only such a mention is checked before the ack.
ALTER TABLE user_groups ADD COLUMN is_large boolean NOT NULL DEFAULT false;
CREATE INDEX user_groups_large ON user_groups (handle_key) WHERE is_large;

-- Each user's vote and confirmation. The totals are in message_changes.extras. These rows never move to the external store.
CREATE TABLE message_responses (
  room_id bigint  NOT NULL,
  seq     bigint  NOT NULL,
  user_id bigint  NOT NULL,
  rev     bigint  NOT NULL,
  choices integer NOT NULL,  -- bit i is option i; 1 for a confirmation; 0 after withdrawal, which the user's other devices must learn
  kind    text    NOT NULL,  -- '/vote' or '/confirmation'
  PRIMARY KEY (room_id, seq, user_id, kind)
);
CREATE INDEX message_responses_rev ON message_responses (room_id, rev);

-- The forwards that a cluster has acknowledged and may not have stored yet. Their source can be deleted in the meantime.
CREATE TABLE queued_forwards (
  room_id   bigint      NOT NULL,
  user_id   bigint      NOT NULL,
  client_id uuid        NOT NULL,
  file_ids  bigint[],             -- the source's files, whose blobs must be kept
  files     jsonb,                -- their rows
  queued_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (room_id, user_id, client_id)
);

-- Whether a message was sent with a poll, a confirmation request or a forward. Only deletion removes these.
CREATE FUNCTION has_sent_extras(extras jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE
RETURN coalesce(extras -> 'poll', extras -> 'confirmations', extras -> 'forwarded') IS NOT NULL;

-- The forwarded text and the poll options that a legal hold keeps in addition to the content, or null.
CREATE FUNCTION extras_text(extras jsonb, content text) RETURNS text LANGUAGE sql STABLE
RETURN nullif(concat_ws(chr(10), nullif(extras -> 'forwarded' ->> 'content', content),
  (SELECT string_agg('- ' || (item ->> 0), chr(10)) FROM jsonb_array_elements(extras -> 'poll' -> 'options') AS item)), '');

-- The rest are triggers so that they also apply to the changes that a server of an earlier release makes.

-- An erased user's responses remain only in the totals.
CREATE FUNCTION erase_responses() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM message_responses WHERE user_id = OLD.user_id;
  RETURN NULL;
END
$$;
CREATE TRIGGER user_responses_erased AFTER UPDATE OF former ON users
  FOR EACH ROW WHEN (NEW.former AND NOT OLD.former) EXECUTE FUNCTION erase_responses();

CREATE FUNCTION hold_removed_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL) THEN
    INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
    SELECT m.room_id, m.seq, m.message_id, m.user_id, m.message_type, extras_text(c.extras, m.content), m.accepted_at
    FROM gone m JOIN message_changes c ON c.room_id = m.room_id AND c.seq = m.seq
    WHERE extras_text(c.extras, m.content) IS NOT NULL AND is_held(m.room_id, m.user_id);
  END IF;
  RETURN NULL;
END
$$;
-- Triggers run in name order, and messages_removed deletes the extras.
CREATE TRIGGER messages_extras_held AFTER DELETE ON messages REFERENCING OLD TABLE AS gone FOR EACH STATEMENT
  WHEN (current_setting('kodama.moving', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION hold_removed_extras();

CREATE FUNCTION delete_sent_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
  SELECT room_id, seq, message_id, user_id, message_type, extras_text(OLD.extras, content), accepted_at FROM messages
  WHERE room_id = OLD.room_id AND seq = OLD.seq AND extras_text(OLD.extras, content) IS NOT NULL AND is_held(room_id, user_id);
  DELETE FROM message_responses WHERE room_id = OLD.room_id AND seq = OLD.seq;
  DELETE FROM files WHERE room_id = OLD.room_id AND seq = OLD.seq;
  RETURN NULL;
END
$$;
CREATE TRIGGER message_sent_extras_deleted AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND has_sent_extras(OLD.extras)) EXECUTE FUNCTION delete_sent_extras();
CREATE TRIGGER message_sent_extras_removed AFTER DELETE ON message_changes
  FOR EACH ROW WHEN (has_sent_extras(OLD.extras) AND current_setting('kodama.moving', true) IS DISTINCT FROM 'on')
  EXECUTE FUNCTION delete_sent_extras();

-- An earlier server writes back only the group mentions when it changes a message.
CREATE FUNCTION keep_sent_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.extras := (OLD.extras - 'groups') || coalesce(NEW.extras, '{}');
  RETURN NEW;
END
$$;
CREATE TRIGGER message_sent_extras_kept BEFORE UPDATE ON message_changes
  FOR EACH ROW WHEN (NOT NEW.deleted AND has_sent_extras(OLD.extras) AND NOT has_sent_extras(NEW.extras))
  EXECUTE FUNCTION keep_sent_extras();

ALTER TABLE rooms
  ADD COLUMN topic       text    NOT NULL DEFAULT '',
  ADD COLUMN admins_only boolean NOT NULL DEFAULT false;  -- posts_from is admins

-- As before, with admins_only as another sending rule.
CREATE OR REPLACE FUNCTION note_sending_rule_change() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  changed record;
  room bigint;
BEGIN
  IF TG_OP = 'DELETE' THEN changed := OLD; ELSE changed := NEW; END IF;
  IF TG_TABLE_NAME = 'room_members' THEN
    IF NOT EXISTS (SELECT FROM rooms WHERE room_id = changed.room_id AND (slow_mode_s > 0 OR admins_only)) THEN
      RETURN NULL;
    END IF;
  END IF;
  PERFORM pg_advisory_xact_lock(7205759403792793657);
  IF TG_TABLE_NAME = 'team_settings' THEN
    room := 0;
  ELSIF TG_TABLE_NAME = 'user_blocks' THEN
    SELECT room_id INTO room FROM rooms WHERE room_type = 'direct'
      AND direct_low = least(changed.user_id, changed.blocked_id) AND direct_high = greatest(changed.user_id, changed.blocked_id);
  ELSIF TG_TABLE_NAME = 'rooms' AND TG_OP = 'INSERT' THEN
    SELECT NEW.room_id INTO room WHERE NEW.slow_mode_s > 0 OR NEW.admins_only OR is_blocked_pair(NEW.direct_low, NEW.direct_high);
  ELSE
    room := changed.room_id;
  END IF;
  IF room IS NOT NULL THEN
    INSERT INTO sending_rule_changes (room_id, version)
    SELECT room, greatest(max(version) + 1, extract(epoch FROM clock_timestamp()) * 1000000) FROM sending_rule_changes
    ON CONFLICT (room_id) DO UPDATE SET version = excluded.version;
  END IF;
  RETURN NULL;
END
$$;
CREATE CONSTRAINT TRIGGER admins_only_created AFTER INSERT ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (NEW.admins_only) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER admins_only_changed AFTER UPDATE OF admins_only ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.admins_only <> NEW.admins_only) EXECUTE FUNCTION note_sending_rule_change();
CREATE CONSTRAINT TRIGGER admins_only_deleted AFTER DELETE ON rooms INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.admins_only) EXECUTE FUNCTION note_sending_rule_change();

-- Lets the list of a message's readers exclude bots without looking up every member.
CREATE INDEX users_that_are_bots ON users (user_id) WHERE is_bot;

CREATE TABLE sidebars (
  user_id bigint PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  rev     bigint NOT NULL,
  layout  text   NOT NULL  -- sections and favorites, as JSON; can name rooms that the user has left
);

-- Messages to send later. Sent and cancelled rows stay without their content, so that a repeated request is recognized.
CREATE TABLE scheduled_messages (
  scheduled_id bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id      bigint      NOT NULL REFERENCES rooms ON DELETE CASCADE,
  user_id      bigint      NOT NULL,
  client_id    uuid        NOT NULL,
  send_at      timestamptz NOT NULL,
  state        text        NOT NULL DEFAULT 'waiting' CHECK (state IN ('waiting', 'failed', 'sending', 'sent', 'cancelled')),
  version      bigint      NOT NULL DEFAULT 0, -- incremented by each edit
  body         jsonb,                          -- the message body of the HTTP API, as JSON
  file_ids     bigint[]    NOT NULL,
  reason       text,                           -- the error code, while failed
  draft        text,                           -- the draft that the intake accepted, as JSON, while sending
  appends      integer     NOT NULL DEFAULT 0, -- how often the ingest log has confirmed the draft
  due_at       timestamptz,                    -- the next attempt, while waiting or sending
  UNIQUE (room_id, user_id, client_id)
);
CREATE INDEX scheduled_messages_due ON scheduled_messages (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX scheduled_messages_of_user ON scheduled_messages (user_id, send_at, scheduled_id) WHERE body IS NOT NULL;

-- An unattached file expires by its created_at. The files of a scheduled message do not age, which also protects them from the
-- previous release's cleaner. They start to age again when no scheduled message refers to them.
CREATE FUNCTION retain_scheduled_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE files SET created_at = 'infinity'
  WHERE file_id = ANY (NEW.file_ids) AND room_id = NEW.room_id AND user_id = NEW.user_id AND seq IS NULL;
  RETURN NULL;
END
$$;
CREATE FUNCTION release_scheduled_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM files WHERE file_id = ANY (OLD.file_ids) ORDER BY file_id FOR NO KEY UPDATE;
  UPDATE files f SET created_at = now()
  WHERE f.file_id = ANY (OLD.file_ids) AND f.created_at = 'infinity' AND NOT EXISTS (
    SELECT FROM scheduled_messages s WHERE s.user_id = f.user_id AND s.body IS NOT NULL AND f.file_id = ANY (s.file_ids));
  RETURN NULL;
END
$$;
CREATE TRIGGER scheduled_files_retained AFTER INSERT ON scheduled_messages
  FOR EACH ROW WHEN (NEW.file_ids <> '{}') EXECUTE FUNCTION retain_scheduled_files();
CREATE TRIGGER scheduled_files_released AFTER DELETE OR UPDATE OF file_ids ON scheduled_messages
  FOR EACH ROW WHEN (OLD.file_ids <> '{}') EXECUTE FUNCTION release_scheduled_files();

ALTER TABLE saved_messages
  ADD COLUMN remind_at   timestamptz,  -- the pending reminder
  ADD COLUMN reminded_at timestamptz;  -- the time of the last reminder, until the user dismisses it
CREATE INDEX saved_messages_reminders ON saved_messages (remind_at) WHERE remind_at IS NOT NULL;

-- A forwarded file shares the blob of the original upload. The blob is deleted after its last copy.
CREATE TABLE file_copies (
  file_id bigint PRIMARY KEY,
  blob_id bigint NOT NULL      -- the file_id of the original upload
);
CREATE INDEX file_copies_blob ON file_copies (blob_id);

-- Reminders and test notifications, one row per device. A test notification has no message.
CREATE TABLE direct_pushes (
  push_id    bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  user_id    bigint      NOT NULL,
  device_id  text        NOT NULL,
  room_id    bigint,
  seq        bigint,
  created_at timestamptz NOT NULL,
  due_at     timestamptz,                          -- null: finished
  attempts   integer     NOT NULL DEFAULT 0,
  outcome    text        NOT NULL DEFAULT 'pending',
  detail     text
);
CREATE INDEX direct_pushes_due ON direct_pushes (due_at) WHERE due_at IS NOT NULL;

-- The results of the last few notifications for a room on a device, oldest first. An entry is [outcome, detail, since, seq, at], with
-- times in milliseconds. It covers the messages from "since" up to "seq".
CREATE TABLE push_log (
  user_id    bigint      NOT NULL,
  room_id    bigint      NOT NULL,
  device_id  text        NOT NULL,
  entries    jsonb       NOT NULL,
  updated_at timestamptz NOT NULL,
  PRIMARY KEY (user_id, room_id, device_id)
) WITH (fillfactor = 70);

-- Recently replaced values of the rules that suppress notifications, so that a delivery report can name the rule that applied when a
-- message was stored. Triggers write it, so it also covers servers of the previous version.
CREATE TABLE notification_rule_history (
  user_id     bigint      NOT NULL,
  rule        text        NOT NULL,                -- the trigger's table
  subject_id  bigint,                              -- the room, or the blocked user
  thread_seq  bigint,
  notify      text,
  muted_until timestamptz,
  follows     boolean,
  valid_from  timestamptz,                         -- of a block or a subscription
  valid_until timestamptz NOT NULL DEFAULT clock_timestamp()
);
CREATE INDEX notification_rule_history_user ON notification_rule_history (user_id, valid_until);

-- When the row was inserted; null for rows that are older than the column.
ALTER TABLE notification_settings ADD COLUMN inserted_at timestamptz, ALTER COLUMN inserted_at SET DEFAULT now();
ALTER TABLE push_devices ADD COLUMN inserted_at timestamptz, ALTER COLUMN inserted_at SET DEFAULT now();
ALTER TABLE thread_followers ADD COLUMN inserted_at timestamptz, ALTER COLUMN inserted_at SET DEFAULT now();

CREATE FUNCTION keep_notification_rule() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM users WHERE user_id = OLD.user_id AND NOT former) THEN
    RETURN NULL;
  END IF;
  CASE TG_TABLE_NAME
  WHEN 'notification_settings' THEN
    INSERT INTO notification_rule_history (user_id, rule, notify) VALUES (OLD.user_id, TG_TABLE_NAME, OLD.notify);
  WHEN 'room_members' THEN
    INSERT INTO notification_rule_history (user_id, rule, subject_id, notify, muted_until)
    VALUES (OLD.user_id, TG_TABLE_NAME, OLD.room_id, OLD.notify, OLD.muted_until);
  WHEN 'thread_followers' THEN
    INSERT INTO notification_rule_history (user_id, rule, subject_id, thread_seq, follows)
    VALUES (OLD.user_id, TG_TABLE_NAME, OLD.room_id, OLD.thread_seq, OLD.follows);
  WHEN 'user_blocks' THEN
    INSERT INTO notification_rule_history (user_id, rule, subject_id, valid_from)
    VALUES (OLD.user_id, TG_TABLE_NAME, OLD.blocked_id, OLD.created_at);
  WHEN 'push_devices' THEN
    INSERT INTO notification_rule_history (user_id, rule, valid_from) VALUES (OLD.user_id, TG_TABLE_NAME, OLD.inserted_at);
  END CASE;
  RETURN NULL;
END
$$;
CREATE TRIGGER notification_level_changed AFTER UPDATE OF notify ON notification_settings
  FOR EACH ROW WHEN (OLD.notify <> NEW.notify) EXECUTE FUNCTION keep_notification_rule();
CREATE TRIGGER room_notifications_changed AFTER UPDATE OF notify, muted_until ON room_members
  FOR EACH ROW WHEN ((OLD.notify, OLD.muted_until) IS DISTINCT FROM (NEW.notify, NEW.muted_until)) EXECUTE FUNCTION keep_notification_rule();
CREATE TRIGGER thread_follow_changed AFTER UPDATE OF follows ON thread_followers
  FOR EACH ROW WHEN (OLD.follows <> NEW.follows) EXECUTE FUNCTION keep_notification_rule();
CREATE TRIGGER user_block_removed AFTER DELETE ON user_blocks FOR EACH ROW EXECUTE FUNCTION keep_notification_rule();
CREATE TRIGGER push_device_removed AFTER DELETE ON push_devices FOR EACH ROW EXECUTE FUNCTION keep_notification_rule();

-- Email for missed mentions and direct messages. A user without a row has the defaults.
CREATE TABLE email_recipients (
  user_id           bigint      PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  enabled           boolean     NOT NULL DEFAULT true,
  language          text,
  unsubscribe_token text        NOT NULL UNIQUE DEFAULT gen_random_uuid(),
  next_at           timestamptz NOT NULL DEFAULT 'epoch' -- the end of a lease, a retry delay or the pause after an email
);

-- How far each room is scanned for missed messages. Separate from "followers", which is read five times per second.
CREATE TABLE missed_message_checkpoints (
  room_id bigint PRIMARY KEY,
  seq     bigint NOT NULL,
  rev     bigint NOT NULL
) WITH (fillfactor = 70);

-- A mention, or a range of direct messages, to email if it is still unread when due.
CREATE TABLE missed_messages (
  missed_id  bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  user_id    bigint      NOT NULL,
  room_id    bigint      NOT NULL,
  after_seq  bigint      NOT NULL,
  to_seq     bigint      NOT NULL,
  not_before timestamptz NOT NULL,                 -- older messages are a backlog and are not emailed
  due_at     timestamptz NOT NULL
);
CREATE INDEX missed_messages_user ON missed_messages (user_id, due_at);

-- QR sign-in codes. A session has at most one, so expired codes need no sweep: they are deleted with their session.
CREATE TABLE sign_in_codes (
  family_id  bigint      PRIMARY KEY REFERENCES refresh_families ON DELETE CASCADE,
  hash       text        NOT NULL UNIQUE, -- SHA-256, base64url
  epoch      bigint      NOT NULL,        -- the user's credential epoch at creation
  expires_at timestamptz NOT NULL
);

ALTER TABLE team_settings ADD COLUMN link_previews boolean NOT NULL DEFAULT false;

-- Messages whose link previews must be fetched. The transaction that stores or edits a message adds the row.
CREATE TABLE link_preview_jobs (
  job_id    bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id   bigint      NOT NULL,
  seq       bigint      NOT NULL,
  queued_at timestamptz NOT NULL DEFAULT now(),
  due_at    timestamptz NOT NULL DEFAULT now()     -- in the future while a process works on the job
);
CREATE INDEX link_preview_jobs_due ON link_preview_jobs (due_at);
CREATE INDEX link_preview_jobs_by_message ON link_preview_jobs (room_id, seq);

-- Thumbnails of the images in link previews.
CREATE TABLE link_images (
  token   text   PRIMARY KEY,
  room_id bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  seq     bigint NOT NULL,
  jpeg    bytea  NOT NULL
);
CREATE INDEX link_images_by_message ON link_images (room_id, seq);

-- These are triggers so that they also apply to the changes that a server of an earlier release makes.
CREATE FUNCTION delete_link_images() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_TABLE_NAME = 'rooms' THEN
    DELETE FROM link_images WHERE room_id = NEW.room_id AND seq <= NEW.expired_seq;
  ELSE
    DELETE FROM link_images WHERE room_id = NEW.room_id AND seq = NEW.seq;
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER link_images_expired AFTER UPDATE OF expired_seq ON rooms FOR EACH ROW EXECUTE FUNCTION delete_link_images();
CREATE TRIGGER link_images_deleted AFTER UPDATE OF deleted ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND NOT OLD.deleted) EXECUTE FUNCTION delete_link_images();

-- A row lasts from the start of a call until its message is posted. It has no foreign key to its room: the call of a deleted
-- room ends like any other, so that the gateways are notified.
CREATE TABLE calls (
  call_id     bigint      PRIMARY KEY,
  room_id     bigint      NOT NULL,
  version     bigint      NOT NULL DEFAULT 0,    -- incremented by each change that clients see
  starter_id  bigint      NOT NULL,
  user_ids    bigint[]    NOT NULL,              -- all users who have joined, in order
  ringing_ids bigint[]    NOT NULL,              -- the users whose devices ring
  meeting_url text,                              -- null for a WebRTC call
  client_id   uuid        NOT NULL DEFAULT gen_random_uuid(), -- of the message at the end
  started_at  timestamptz NOT NULL DEFAULT now(),
  active_at   timestamptz,                       -- when a second user joined; in a channel, the start
  ended_at    timestamptz,
  posted_at   timestamptz                        -- when the ingest log confirmed the message
);
CREATE UNIQUE INDEX calls_current ON calls (room_id) WHERE ended_at IS NULL;

CREATE TABLE call_participants (
  call_id      bigint      NOT NULL REFERENCES calls ON DELETE CASCADE,
  user_id      bigint      NOT NULL,
  device_id    text        NOT NULL,
  session_id   text        NOT NULL,
  position     bigint      NOT NULL,               -- the call's version when the device joined
  member_since timestamptz NOT NULL,               -- room_members.joined_at, which changes if the user is removed and added again
  seen_at      timestamptz NOT NULL DEFAULT now(), -- renewed by the gateway while the connection is open
  PRIMARY KEY (call_id, user_id, device_id)
) WITH (fillfactor = 50);
CREATE INDEX call_participants_session ON call_participants (session_id);

ALTER TABLE team_settings ADD COLUMN meeting_url_template text;

-- The summary of a call, like a poll, stays with its message until the message is deleted.
CREATE OR REPLACE FUNCTION has_sent_extras(extras jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE
RETURN coalesce(extras -> 'poll', extras -> 'confirmations', extras -> 'forwarded', extras -> 'call') IS NOT NULL;

-- A call has one row per device. The row is sent twice, to start and to stop the ringing, so its lease keeps the two in order.
ALTER TABLE direct_pushes
  ADD COLUMN call_id     bigint,
  ADD COLUMN caller_id   bigint,
  ADD COLUMN stop_reason text,                     -- 'answered', 'declined' or 'missed'; null while the call rings
  ADD COLUMN is_leased   boolean NOT NULL DEFAULT false;
CREATE UNIQUE INDEX direct_pushes_call ON direct_pushes (call_id, user_id, device_id) WHERE call_id IS NOT NULL;

-- What only the Slack-compatible API knows about a room. Most rooms have no row.
CREATE TABLE slack_channels (
  room_id      bigint  PRIMARY KEY REFERENCES rooms ON DELETE CASCADE,
  creator_id   bigint,                         -- the bot that created the room
  awaits_owner boolean NOT NULL DEFAULT false, -- no user that a bot invited has become its owner yet
  purpose      text    NOT NULL DEFAULT ''
);

-- Calls of Slack methods that Kodama does not support.
CREATE TABLE slack_unsupported_methods (
  user_id        bigint      NOT NULL REFERENCES bots ON DELETE CASCADE,
  method         text        NOT NULL,
  calls          bigint      NOT NULL,
  last_called_at timestamptz NOT NULL,
  PRIMARY KEY (user_id, method)
);

-- The title that a Slack bot gave a file.
ALTER TABLE files ADD COLUMN title text;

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

-- The rights `users` and `rooms` have their own column, because earlier releases fail on an unknown value in `rights`.
ALTER TABLE bots ADD COLUMN grants text[] NOT NULL DEFAULT '{}';

-- Finds the placeholders of streamed answers, so that abandoned ones are ended, also after a crash.
CREATE INDEX message_changes_streaming ON message_changes (room_id, seq) WHERE extras -> 'streaming' IS NOT NULL;

-- OAuth for MCP. A grant is a row of assistant_tokens, so every release lists and revokes it like an MCP token. Its hash is
-- that of the authorization code, which lacks the prefix of an MCP token and is therefore never accepted as one.
ALTER TABLE assistant_tokens
  ADD COLUMN scope        text NOT NULL DEFAULT 'write',
  ADD COLUMN redirect_uri text;                      -- null unless it is a grant

-- Dynamically registered clients.
CREATE TABLE oauth_clients (
  client_id     text        PRIMARY KEY,
  name          text        NOT NULL,
  redirect_uris text[]      NOT NULL,
  secret_hash   text,                                -- null for a public client
  expires_at    timestamptz NOT NULL
);
CREATE INDEX oauth_clients_expiry ON oauth_clients (expires_at);

CREATE TABLE oauth_grants (
  token_id       bigint  PRIMARY KEY REFERENCES assistant_tokens ON DELETE CASCADE,
  client_id      text    NOT NULL,                   -- a registered client, or the URL of a metadata document
  code_challenge text    NOT NULL,
  not_after      timestamptz,                        -- the expiry of the issued token that approved it
  family_hash    text    UNIQUE,                     -- the part that its refresh tokens share; null until the code is used
  generation     bigint  NOT NULL DEFAULT 0,         -- the number of rotations
  rotated_at     timestamptz,
  retries        integer NOT NULL DEFAULT 0          -- repetitions of the last rotation
);
CREATE INDEX oauth_grants_client ON oauth_grants (client_id);

-- The tokens of a grant's last two generations.
CREATE TABLE oauth_tokens (
  access_hash       text        PRIMARY KEY,
  refresh_hash      text        NOT NULL,
  token_id          bigint      NOT NULL REFERENCES oauth_grants ON DELETE CASCADE,
  generation        bigint      NOT NULL,
  scope             text        NOT NULL,
  access_expires_at timestamptz NOT NULL
);
CREATE INDEX oauth_tokens_grant ON oauth_tokens (token_id);

-- The unfinished attempts at an item of a job queue. A row that outlives its attempt means that the process crashed or the job threw.
CREATE TABLE job_attempts (
  job        text        NOT NULL,
  item       text        NOT NULL,
  attempts   integer     NOT NULL DEFAULT 1,
  started_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (job, item)
);

ALTER TABLE group_sync_queue ADD COLUMN queued_at timestamptz NOT NULL DEFAULT now();

-- Scripts of an existing installation may copy only the nightly archive, so it stays self-contained until backup.deduplicate is set.
-- A new database is migrated before its first server records the number of partitions.
INSERT INTO installation (key, value)
SELECT 'backup.full-archives', 'true'
WHERE EXISTS (SELECT FROM installation WHERE key = 'ingest.partitions') OR EXISTS (SELECT FROM users);

-- The problems that each process currently observes.
CREATE TABLE health_findings (
  node    text        NOT NULL,
  problem text        NOT NULL,
  detail  text        NOT NULL,
  cause   text        NOT NULL,
  since   timestamptz NOT NULL,
  seen_at timestamptz NOT NULL,
  PRIMARY KEY (node, problem)
);

-- The problems whose beginning was reported to administrators, and whose end was not.
CREATE TABLE health_incidents (
  problem      text PRIMARY KEY,
  absent_since timestamptz -- null while a process observes the problem
);

-- Undelivered notifications. The table "letters" cannot hold the email, because servers of 0.3.0 would discard it.
CREATE TABLE health_notifications (
  notification_id bigint      GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,
  user_id         bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  is_email        boolean     NOT NULL,
  client_id       uuid        NOT NULL DEFAULT gen_random_uuid(),
  subject         text        NOT NULL,
  body            text        NOT NULL,
  is_disk_full    boolean     NOT NULL,
  created_at      timestamptz NOT NULL,
  due_at          timestamptz NOT NULL
);

-- Files whose thumbnails must be generated again. There is no foreign key, because forwarded copies can outlive the upload.
CREATE TABLE thumbnail_jobs (
  blob_id   bigint      PRIMARY KEY,
  attempts  integer     NOT NULL DEFAULT 0,
  queued_at timestamptz NOT NULL,
  due_at    timestamptz NOT NULL
);

-- The meaning and owner of each table. Its lifecycle is in the file tables.yaml of the owning package.

COMMENT ON TABLE users IS 'Accounts of users, guests, bots and incoming webhooks. Owner: core.user.';
COMMENT ON COLUMN users.username_key IS 'The lowercase username, which is unique.';
COMMENT ON COLUMN users.display_key IS 'The lowercase display name, for prefix search.';
COMMENT ON COLUMN users.search_key IS 'The folded names, for substring search.';
COMMENT ON COLUMN users.former IS 'True for a deleted user.';
COMMENT ON COLUMN users.standing_at IS 'The last change of rights or credentials. Every process polls it.';
COMMENT ON COLUMN users.shown_at IS 'The last change of the name or profile. Gateways poll it.';
COMMENT ON COLUMN users.credential_epoch IS 'Signed credentials of an earlier epoch are revoked.';
COMMENT ON COLUMN users.kept_credential IS 'The session or token that the last revocation spared, or 0.';
COMMENT ON TRIGGER users_standing_changed ON users IS 'Sets standing_at when the role or the deactivation changes.';
COMMENT ON TRIGGER users_name_changed ON users IS 'Sets shown_at when a name changes.';
COMMENT ON TRIGGER users_removed_under_hold ON users IS 'Copies a deleted user''s names to held_people under a legal hold.';
COMMENT ON TRIGGER users_external_id ON users IS 'Deletes the external ID of a deleted user.';
COMMENT ON TRIGGER users_listeners_paused ON users IS 'Pauses the outgoing webhooks of a deactivated or deleted user.';
COMMENT ON TRIGGER users_group_handles ON users IS 'Skips an insert or rename whose username is a group''s handle.';
COMMENT ON TRIGGER user_responses_erased ON users IS 'Deletes the votes and confirmations of a deleted user.';
COMMENT ON TRIGGER bot_status_changed ON users IS 'Updates a Slack bot''s subscriptions when its deactivation or guest status changes.';
COMMENT ON TRIGGER bot_user_changed ON users IS 'Queues the Slack event of a changed user.';

COMMENT ON TABLE profiles IS 'Phonetic names, statuses and working hours. Owner: core.user.';
COMMENT ON COLUMN profiles.reading IS 'The phonetic name.';
COMMENT ON COLUMN profiles.work_days IS 'One digit for each day. 1 is Monday.';
COMMENT ON TRIGGER profiles_changed ON profiles IS 'Sets users.shown_at when a profile is added or deleted.';
COMMENT ON TRIGGER profiles_updated ON profiles IS 'Sets users.shown_at when a profile changes.';

COMMENT ON TABLE pictures IS 'Profile pictures in two sizes. Owner: core.user.';

COMMENT ON TABLE refresh_families IS 'Sessions. Owner: core.user.';
COMMENT ON COLUMN refresh_families.network IS 'The client''s IP network at sign-in.';
COMMENT ON TRIGGER push_signed_out ON refresh_families IS 'Deletes the push subscription of a revoked session.';
COMMENT ON TRIGGER push_sign_in_expired ON refresh_families IS 'Deletes the push subscription of a deleted session.';

COMMENT ON TABLE refresh_tokens IS 'Hashes of refresh tokens, including used ones to detect theft. Owner: core.user.';

COMMENT ON TABLE issued_tokens IS 'Records of the access tokens that administrators issued. Owner: core.user.';
COMMENT ON COLUMN issued_tokens.issuer IS 'See codes.issuer.';

COMMENT ON TABLE api_keys IS 'Hashes and rights of API keys. Owner: core.user.';
COMMENT ON COLUMN api_keys.rights IS 'Null grants all rights.';

COMMENT ON TABLE codes IS 'Invitations and password reset codes. Owner: core.user.';
COMMENT ON COLUMN codes.user_id IS 'The inviter, or the user whose password is reset. Null for a self-registration.';
COMMENT ON COLUMN codes.undeliverable IS 'The mail server''s reason for rejecting the invitation.';
COMMENT ON COLUMN codes.issuer IS 'The administrators and the API key whose revocation also ends this credential.';

COMMENT ON TABLE spent_tickets IS 'Hashes of used single-use tickets. Owner: core.user.';

COMMENT ON TABLE external_ids IS 'The IDs that an embedding application gave to users and rooms. Owner: core.user.';

COMMENT ON TABLE team_settings IS 'Server settings that administrators change at run time. Owner: core.user.';
COMMENT ON TRIGGER blocked_words_changed ON team_settings IS 'Invalidates the cached sending rules when the blocked words change.';

COMMENT ON TABLE audit_log IS 'The audit log. Owner: core.audit.';
COMMENT ON COLUMN audit_log.application IS 'The API key or command that acted.';
COMMENT ON COLUMN audit_log.target IS 'An ID or a name. Empty for the server.';

COMMENT ON TABLE rooms IS 'Channels, private groups and direct conversations. A row''s lock orders the room''s messages and changes. Owner: core.room.';
COMMENT ON COLUMN rooms.direct_low IS 'The lower user ID of a direct conversation.';
COMMENT ON COLUMN rooms.direct_high IS 'The higher user ID of a direct conversation.';
COMMENT ON COLUMN rooms.has_details IS 'Whether any message has a row in message_changes.';
COMMENT ON COLUMN rooms.expired_seq IS 'Retention has deleted all messages up to this one.';
COMMENT ON COLUMN rooms.events_from IS 'Who may publish live events.';
COMMENT ON COLUMN rooms.oldest_at IS 'The time of the oldest unexpired message, if it is in Cassandra.';
COMMENT ON COLUMN rooms.remote_rev IS 'The highest rev of any message in Cassandra.';
COMMENT ON COLUMN rooms.admins_only IS 'True for an announcement room.';
COMMENT ON TRIGGER rooms_external_id ON rooms IS 'Deletes the external ID of a deleted room.';
COMMENT ON TRIGGER imported_room_removed ON rooms IS 'Deletes the source ID of a deleted room.';
COMMENT ON TRIGGER room_renamed ON rooms IS 'Stores the old name in former_room_names for each former member.';
COMMENT ON TRIGGER reports_expired ON rooms IS 'Clears the copies of expired messages in reports.';
COMMENT ON TRIGGER reports_detached ON rooms IS 'Stores a deleted room''s retention period in its reports.';
COMMENT ON TRIGGER room_rules_created ON rooms IS 'Invalidates the cached sending rules for a new room with slow mode or a block.';
COMMENT ON TRIGGER room_rules_changed ON rooms IS 'Invalidates the cached sending rules when slow mode changes.';
COMMENT ON TRIGGER room_rules_deleted ON rooms IS 'Invalidates the cached sending rules of a deleted room with slow mode.';
COMMENT ON TRIGGER admins_only_created ON rooms IS 'Invalidates the cached sending rules for a new announcement room.';
COMMENT ON TRIGGER admins_only_changed ON rooms IS 'Invalidates the cached sending rules when admins_only changes.';
COMMENT ON TRIGGER admins_only_deleted ON rooms IS 'Invalidates the cached sending rules of a deleted announcement room.';
COMMENT ON TRIGGER link_images_expired ON rooms IS 'Deletes the link preview images of expired messages.';

COMMENT ON TABLE room_members IS 'Current and former memberships, with read markers and notification levels. Owner: core.room.';
COMMENT ON COLUMN room_members.left_at IS 'Null for a current member.';
COMMENT ON COLUMN room_members.furthest_seq IS 'The read marker before the user marked messages as unread.';
COMMENT ON COLUMN room_members.mention_floor IS 'All mentions up to this position are read. If null, read_seq applies.';
COMMENT ON COLUMN room_members.seen_mentions IS 'The read mentions above mention_floor.';
COMMENT ON COLUMN room_members.via_group IS 'Whether the user is a member only through a user group.';
COMMENT ON TRIGGER push_member_added ON room_members IS 'Starts the room''s push checkpoint if a new member has a subscription.';
COMMENT ON TRIGGER push_member_returned ON room_members IS 'Starts the room''s push checkpoint if a returning member has a subscription.';
COMMENT ON TRIGGER room_members_listeners_paused ON room_members IS 'Pauses the outgoing webhooks of a user who is no longer a room admin.';
COMMENT ON TRIGGER room_members_bots_kept ON room_members IS 'Keeps bots from becoming room admins or owners.';
COMMENT ON TRIGGER room_admin_added ON room_members IS 'Invalidates the cached sending rules when a room admin is added.';
COMMENT ON TRIGGER room_admin_changed ON room_members IS 'Invalidates the cached sending rules when a role changes.';
COMMENT ON TRIGGER room_notifications_changed ON room_members IS 'Stores the replaced rule in notification_rule_history.';
COMMENT ON TRIGGER bot_membership_changed ON room_members IS 'Updates a Slack bot''s subscription when it leaves or rejoins.';
COMMENT ON TRIGGER bot_members_added ON room_members IS 'Subscribes added Slack bots, and queues their join event in a new room.';

COMMENT ON TABLE room_events IS 'Joins, departures and renames. Owner: core.room.';
COMMENT ON COLUMN room_events.after_seq IS 'The room''s newest message at the time.';
COMMENT ON TRIGGER bot_room_event_added ON room_events IS 'Queues the Slack event of a join, departure or rename.';

COMMENT ON TABLE device_cursors IS 'The position that each device has acknowledged with PUT /sync. Owner: core.room.';

COMMENT ON TABLE deleted_rooms IS 'Deleted rooms whose messages are not removed yet. Owner: core.room.';
COMMENT ON COLUMN deleted_rooms.held_seq IS 'The messages in Cassandra up to this one were checked for legal holds.';

COMMENT ON TABLE slow_mode_posts IS 'Each member''s last message in a room with slow mode. Owner: core.rules.';

COMMENT ON TABLE sending_rule_changes IS 'The version of each room''s sending rules, for cache invalidation. Room 0 has the version of the blocked words. Owner: core.rules.';

COMMENT ON TABLE messages IS 'Messages with their current text. Owner: core.store.';
COMMENT ON COLUMN messages.client_id IS 'The sender''s idempotency key.';
COMMENT ON TRIGGER messages_removed ON messages IS 'Deletes the state, reactions, followers and mentions of removed messages.';
COMMENT ON TRIGGER messages_rewritten ON messages IS 'Copies the previous version to held_messages under a legal hold.';
COMMENT ON TRIGGER messages_removed_under_hold ON messages IS 'Copies removed messages to held_messages under a legal hold.';
COMMENT ON TRIGGER imported_messages_removed ON messages IS 'Deletes the source IDs of removed messages.';
COMMENT ON TRIGGER messages_extras_held ON messages IS 'Copies the poll options and forwarded text of removed messages to held_messages under a legal hold.';

COMMENT ON TABLE message_changes IS 'The current state of a message other than its text. A plain, unchanged message has no row. Owner: core.store.';
COMMENT ON COLUMN message_changes.rev IS 'The room''s revision at the last change. Null if unchanged since sending.';
COMMENT ON COLUMN message_changes.reactions IS 'The count and the last three users of each reaction.';
COMMENT ON COLUMN message_changes.in_room IS 'Whether a thread reply also appears in the room.';
COMMENT ON COLUMN message_changes.mentions IS 'Triples of start, end and user ID. User 0 is @all.';
COMMENT ON COLUMN message_changes.replies IS 'The thread''s reply count, newest seq, its time in milliseconds, and the last three authors.';
COMMENT ON COLUMN message_changes.skipped IS 'For a message that is never unread, the number of such messages up to it.';
COMMENT ON COLUMN message_changes.shown_seq IS 'For a thread reply, the newest earlier message that appears in the room.';
COMMENT ON COLUMN message_changes.sent_by IS 'The author, if the message is in Cassandra.';
COMMENT ON COLUMN message_changes.extras IS 'Polls, forwards, link previews and other properties, as MessageExtrasJson writes them.';
COMMENT ON TRIGGER message_names ON message_changes IS 'Adds the rows in mentions for a new message.';
COMMENT ON TRIGGER message_names_others ON message_changes IS 'Updates mentions after an edit or deletion.';
COMMENT ON TRIGGER message_files_left ON message_changes IS 'Clears the file list of a deleted message.';
COMMENT ON TRIGGER message_files_deleted ON message_changes IS 'Deletes the files of a deleted message.';
COMMENT ON TRIGGER message_files_removed ON message_changes IS 'Deletes the files of a removed message.';
COMMENT ON TRIGGER message_buttons_left ON message_changes IS 'Clears the buttons of a deleted message.';
COMMENT ON TRIGGER message_changes_first ON message_changes IS 'Sets changed_at at the first change.';
COMMENT ON TRIGGER message_changes_next ON message_changes IS 'Sets changed_at at later changes.';
COMMENT ON TRIGGER message_extras_deleted ON message_changes IS 'Clears the extras of a deleted message.';
COMMENT ON TRIGGER message_group_mentions_changed ON message_changes IS 'Updates mentions when the mentioned groups change.';
COMMENT ON TRIGGER message_group_mentions_added ON message_changes IS 'Updates mentions when a message''s first change mentions a group.';
COMMENT ON TRIGGER message_sent_extras_deleted ON message_changes IS 'Deletes the votes, confirmations and forwarded files of a deleted message.';
COMMENT ON TRIGGER message_sent_extras_removed ON message_changes IS 'Deletes the votes, confirmations and forwarded files of a removed message.';
COMMENT ON TRIGGER message_sent_extras_kept ON message_changes IS 'Restores the extras that a server that does not know them omits in a change.';
COMMENT ON TRIGGER link_images_deleted ON message_changes IS 'Deletes the link preview images of a deleted message.';
COMMENT ON TRIGGER bot_message_first_changed ON message_changes IS 'Queues the Slack event of a message''s first edit, deletion or pin.';
COMMENT ON TRIGGER bot_message_changed ON message_changes IS 'Queues the Slack event of a later edit, deletion or pin.';

COMMENT ON TABLE reactions IS 'Each user''s reactions, including removed ones. Owner: core.store.';
COMMENT ON COLUMN reactions.is_on IS 'False after removal, so that the user''s other devices learn of it.';
COMMENT ON TRIGGER bot_reaction_added ON reactions IS 'Queues the Slack event of a new reaction.';
COMMENT ON TRIGGER bot_reaction_changed ON reactions IS 'Queues the Slack event of a removed or restored reaction.';

COMMENT ON TABLE message_responses IS 'Each user''s votes and confirmations. Owner: core.store.';
COMMENT ON COLUMN message_responses.choices IS 'Bit i is option i. 1 is a confirmation, and 0 a withdrawal.';

COMMENT ON TABLE mentions IS 'The users that each message mentions. Owner: core.store.';
COMMENT ON COLUMN mentions.user_id IS '0 is @all.';
COMMENT ON COLUMN mentions.is_on IS 'False after an edit removed the mention, so that it never notifies twice.';
COMMENT ON COLUMN mentions.position IS 'Replaces seq in the unread state: the room''s next seq for an edit, and 0 for an import.';
COMMENT ON COLUMN mentions.via_groups IS 'The mentioned groups that contained the user. 0 is @here.';

COMMENT ON TABLE thread_followers IS 'Followers of threads and their read markers. Owner: core.store.';
COMMENT ON TRIGGER thread_follow_changed ON thread_followers IS 'Stores the replaced rule in notification_rule_history.';

COMMENT ON TABLE queued_forwards IS 'Acknowledged forwards that may not be stored yet, which keep their source''s files. Owner: core.store.';

COMMENT ON TABLE remote_authors IS 'The authors of each room''s messages in Cassandra. Owner: core.store.';

COMMENT ON TABLE remote_departures IS 'Messages that are due to move to Cassandra. Owner: core.store.';

COMMENT ON TABLE remote_erasures IS 'Outdated copies of messages to delete from Cassandra. Owner: core.store.';
COMMENT ON COLUMN remote_erasures.number IS 'The write number of the deletion. Null while the message is moving.';

COMMENT ON TABLE installation IS 'Facts about this installation, and the catalog of nightly backups. Owner: platform.db.';

COMMENT ON TABLE flyway_schema_history IS 'Applied migrations. Owner: platform.db.';

COMMENT ON TABLE job_attempts IS 'Unfinished attempts at the items of job queues. Owner: platform.jobs.';

COMMENT ON TABLE files IS 'Uploaded files. The content is in the blob store. Owner: feature.attachments.';
COMMENT ON COLUMN files.seq IS 'Null until a message has the file.';
COMMENT ON COLUMN files.room_id IS 'Equals file_id for a Slack upload that has no room yet.';
COMMENT ON COLUMN files.previews IS 'The widths of the thumbnails.';
COMMENT ON COLUMN files.created_at IS 'Infinity while a scheduled message has the file.';
COMMENT ON TRIGGER files_removed ON files IS 'Queues the blobs in removed_files, or moves the files to held_files under a legal hold.';
COMMENT ON TRIGGER files_come ON files IS 'Adds to the storage usage in file_moves, and ends the quota reservation.';
COMMENT ON TRIGGER files_go ON files IS 'Subtracts from the storage usage in file_moves.';

COMMENT ON TABLE file_copies IS 'Forwarded files, which share the blob of the original. Owner: feature.attachments.';

COMMENT ON TABLE removed_files IS 'Blobs to delete. Owner: feature.attachments.';

COMMENT ON TABLE uploads IS 'Resumable uploads. Owner: feature.attachments.';
COMMENT ON COLUMN uploads.turn IS 'The fencing token of the request that may append.';
COMMENT ON COLUMN uploads.metadata IS 'The Upload-Metadata header, with the file name in Base64.';

COMMENT ON TABLE upload_parts IS 'The received parts of resumable uploads. Owner: feature.attachments.';

COMMENT ON TABLE arriving_files IS 'Quota reservations of running uploads. Owner: feature.attachments.';

COMMENT ON TABLE file_figures IS 'Storage usage of the server, each room and each user. Owner: feature.attachments.';

COMMENT ON TABLE file_moves IS 'Changes of storage usage that are not added to file_figures yet. Owner: feature.attachments.';

COMMENT ON TABLE thumbnail_jobs IS 'Files whose thumbnails must be generated again. Owner: feature.attachments.';

COMMENT ON TABLE calls IS 'Running calls, and ended ones until their message is posted. Owner: feature.calls.';
COMMENT ON COLUMN calls.active_at IS 'When a second user joined. In a channel, the start.';

COMMENT ON TABLE call_participants IS 'The devices in each call. Owner: feature.calls.';
COMMENT ON COLUMN call_participants.position IS 'The call''s version when the device joined.';

COMMENT ON TABLE room_retention IS 'Retention periods of single rooms. Owner: feature.compliance.';

COMMENT ON TABLE legal_holds IS 'Legal holds on rooms and users. Owner: feature.compliance.';

COMMENT ON TABLE held_messages IS 'Versions of messages that were changed or deleted under a legal hold. Owner: feature.compliance.';

COMMENT ON TABLE held_files IS 'Files that were deleted under a legal hold. Owner: feature.compliance.';
COMMENT ON TRIGGER held_files_come ON held_files IS 'Adds to the storage usage in file_moves, and ends the quota reservation.';
COMMENT ON TRIGGER held_files_go ON held_files IS 'Subtracts from the storage usage in file_moves.';

COMMENT ON TABLE held_people IS 'Names and addresses of users who were deleted under a legal hold. Owner: feature.compliance.';

COMMENT ON TABLE former_room_names IS 'The name that a room had when a member left, for that user''s data export. Owner: feature.compliance.';

COMMENT ON TABLE letters IS 'The queue of outgoing invitation and password reset emails. Owner: feature.email.';
COMMENT ON COLUMN letters.typed IS 'The username or address that was entered in the form.';

COMMENT ON TABLE email_usage IS 'Recent emails that count against a user''s rate limit. Owner: feature.email.';

COMMENT ON TABLE emoji IS 'Custom emoji with their images. Owner: feature.emoji.';

COMMENT ON TABLE user_groups IS 'User groups. Owner: feature.groups.';
COMMENT ON COLUMN user_groups.is_large IS 'Whether the group ever had more members than a regular member may mention.';

COMMENT ON TABLE group_members IS 'Members of user groups. Owner: feature.groups.';

COMMENT ON TABLE group_rooms IS 'The rooms that each user group is linked to. Owner: feature.groups.';

COMMENT ON TABLE group_room_grants IS 'Group members that the sync has added to a room, so that one who leaves is not added again. Owner: feature.groups.';

COMMENT ON TABLE group_sync_queue IS 'Room memberships to compare with the user groups. Owner: feature.groups.';
COMMENT ON COLUMN group_sync_queue.revoked IS 'Whether no group linked the user to the room after the change.';

COMMENT ON TABLE health_findings IS 'The health problems that each process observes. Owner: feature.health.';

COMMENT ON TABLE health_incidents IS 'Health problems that were reported to administrators. Owner: feature.health.';

COMMENT ON TABLE health_notifications IS 'Undelivered health notifications. Owner: feature.health.';

COMMENT ON TABLE imported IS 'The source IDs of imported users and rooms. Owner: feature.importexport.';
COMMENT ON COLUMN imported.is_open IS 'False until the room''s first import is complete.';

COMMENT ON TABLE imported_messages IS 'The source IDs of imported messages. Owner: feature.importexport.';

COMMENT ON TABLE imported_files IS 'The source IDs of imported files. Owner: feature.importexport.';

COMMENT ON TABLE import_runs IS 'Progress and reports of imports. Owner: feature.importexport.';
COMMENT ON COLUMN import_runs.told IS 'The progress, or the failure reason.';

COMMENT ON TABLE export_runs IS 'Progress of server exports. Owner: feature.importexport.';
COMMENT ON COLUMN export_runs.claimed IS 'Whether the single-use download has started.';

COMMENT ON TABLE bots IS 'Endpoints, rights and commands of bots. Owner: feature.integrations.';
COMMENT ON COLUMN bots.grants IS 'The rights users and rooms.';
COMMENT ON TRIGGER bot_added ON bots IS 'Adds the subscriptions of a new Slack bot.';
COMMENT ON TRIGGER bot_changed ON bots IS 'Updates the subscriptions of a changed Slack bot.';
COMMENT ON TRIGGER bot_url_changed ON bots IS 'Ends the delivery backoff when the URL changes.';

COMMENT ON TABLE bot_tokens IS 'Hashes of bot tokens. Owner: feature.integrations.';

COMMENT ON TABLE webhooks IS 'Incoming webhooks. Owner: feature.integrations.';
COMMENT ON COLUMN webhooks.url IS 'The endpoint for button presses.';

COMMENT ON TABLE webhook_writers IS 'The account for each sender name of an incoming webhook. Owner: feature.integrations.';
COMMENT ON TRIGGER webhook_writers_released ON webhook_writers IS 'Frees the username of the account.';

COMMENT ON TABLE listeners IS 'Outgoing webhooks and their checkpoints. Owner: feature.integrations.';
COMMENT ON COLUMN listeners.made_by IS 'The owner, whose access the webhook depends on.';
COMMENT ON COLUMN listeners.streaming_seqs IS 'Unfinished streamed answers below the checkpoint.';
COMMENT ON TRIGGER listeners_held ON listeners IS 'Keeps a paused webhook from becoming due.';

COMMENT ON TABLE untold IS 'Failed deliveries of outgoing webhooks. Owner: feature.integrations.';
COMMENT ON COLUMN untold.again IS 'Whether a redelivery was requested.';

COMMENT ON TABLE code_uses IS 'The users who accepted each invitation. Owner: feature.invitations.';

COMMENT ON TABLE ldap_users IS 'Links between accounts and LDAP entries. Owner: feature.ldap.';
COMMENT ON COLUMN ldap_users.suspended IS 'Whether the sync deactivated the account, and so may reactivate it.';
COMMENT ON COLUMN ldap_users.fallback_hash IS 'An administrator''s last verified password, for directory outages.';

COMMENT ON TABLE ldap_sync IS 'The lease and the latest reports of the directory sync. Owner: feature.ldap.';

COMMENT ON TABLE link_images IS 'Thumbnails in link previews. Owner: feature.linkpreviews.';

COMMENT ON TABLE link_preview_jobs IS 'Messages whose link previews must be fetched. Owner: feature.linkpreviews.';

COMMENT ON TABLE assistant_tokens IS 'MCP tokens, and one row for each OAuth grant. Owner: feature.mcp.';
COMMENT ON COLUMN assistant_tokens.issuer IS 'See codes.issuer.';

COMMENT ON TABLE oauth_clients IS 'Dynamically registered OAuth clients. Owner: feature.mcp.';

COMMENT ON TABLE oauth_grants IS 'The OAuth state of an MCP token. Owner: feature.mcp.';
COMMENT ON COLUMN oauth_grants.family_hash IS 'The hash of the part that all refresh tokens share. Null until the code is used.';

COMMENT ON TABLE oauth_tokens IS 'Hashes of the last two generations of a grant''s tokens. Owner: feature.mcp.';

COMMENT ON TABLE user_blocks IS 'Blocks between users. Owner: feature.moderation.';
COMMENT ON TRIGGER blocks_changed ON user_blocks IS 'Invalidates the cached sending rules of the two users'' direct conversation.';
COMMENT ON TRIGGER user_block_removed ON user_blocks IS 'Stores the replaced rule in notification_rule_history.';

COMMENT ON TABLE room_bans IS 'Bans from rooms. Owner: feature.moderation.';

COMMENT ON TABLE reports IS 'Message reports, each with a copy that outlives the message and its room. Owner: feature.moderation.';
COMMENT ON COLUMN reports.retention_days IS 'The retention period of the deleted room.';
COMMENT ON TRIGGER reports_erased_under_hold ON reports IS 'Copies a cleared message to held_messages under a legal hold.';

COMMENT ON TABLE notification_settings IS 'Each user''s notification level and quiet hours. Owner: feature.notifications.';
COMMENT ON TRIGGER notification_level_changed ON notification_settings IS 'Stores the replaced rule in notification_rule_history.';

COMMENT ON TABLE push_devices IS 'Push subscriptions. Owner: feature.notifications.';
COMMENT ON COLUMN push_devices.sign_in IS 'The device ID of the session that subscribed.';
COMMENT ON TRIGGER push_device_removed ON push_devices IS 'Stores the replaced rule in notification_rule_history.';

COMMENT ON TABLE followers IS 'The checkpoint of push notifications in each room. Owner: feature.notifications.';
COMMENT ON COLUMN followers.taken_until IS 'The end of the lease.';

COMMENT ON TABLE push_notices IS 'Pending push notifications of messages, by room and device. Owner: feature.notifications.';
COMMENT ON COLUMN push_notices.told_seq IS 'The newest message that was notified.';
COMMENT ON COLUMN push_notices.named_seq IS 'A message whose edit mentioned the user.';

COMMENT ON TABLE direct_pushes IS 'Pending push notifications of reminders, calls and tests. Owner: feature.notifications.';

COMMENT ON TABLE push_log IS 'Results of recent push notifications, for delivery reports. Owner: feature.notifications.';
COMMENT ON COLUMN push_log.entries IS 'Arrays of outcome, detail, start time, seq and time.';

COMMENT ON TABLE notification_rule_history IS 'Replaced notification rules, for delivery reports. Owner: feature.notifications.';
COMMENT ON COLUMN notification_rule_history.rule IS 'The table that held the rule.';
COMMENT ON COLUMN notification_rule_history.subject_id IS 'The room, or the blocked user.';

COMMENT ON TABLE email_recipients IS 'Each user''s preference and schedule for missed-message email. Owner: feature.notifications.';

COMMENT ON TABLE missed_messages IS 'Mentions and direct messages to email if they stay unread. Owner: feature.notifications.';

COMMENT ON TABLE missed_message_checkpoints IS 'The checkpoint of the scan for missed messages in each room. Owner: feature.notifications.';

COMMENT ON TABLE saved_messages IS 'Saved messages and their reminders. Owner: feature.saved.';

COMMENT ON TABLE scheduled_messages IS 'Scheduled messages. Sent and cancelled ones have no content, and detect a repeated request. Owner: feature.scheduled.';
COMMENT ON COLUMN scheduled_messages.draft IS 'The accepted draft, while it is being sent.';
COMMENT ON COLUMN scheduled_messages.appends IS 'How often the ingest log has confirmed the draft.';
COMMENT ON TRIGGER scheduled_files_retained ON scheduled_messages IS 'Keeps the message''s files from expiring.';
COMMENT ON TRIGGER scheduled_files_released ON scheduled_messages IS 'Lets the files expire when no scheduled message has them.';

COMMENT ON TABLE scim_users IS 'The SCIM attributes of provisioned accounts. Owner: feature.scim.';

COMMENT ON TABLE sidebars IS 'Favorites and sidebar sections. Owner: feature.sidebar.';

COMMENT ON TABLE identities IS 'Links between accounts and single sign-on identities. Owner: feature.signin.';
COMMENT ON COLUMN identities.room_ids IS 'The rooms that the provider''s groups granted.';
COMMENT ON COLUMN identities.gave_admin IS 'Whether a group of the provider made the user an administrator.';

COMMENT ON TABLE expected_identities IS 'Single sign-on links that take effect at the first sign-in. Owner: feature.signin.';

COMMENT ON TABLE passkeys IS 'Public keys of passkeys. Owner: feature.signin.';

COMMENT ON TABLE second_steps IS 'TOTP secrets for two-factor authentication. Owner: feature.signin.';
COMMENT ON COLUMN second_steps.last_code IS 'The time step of the last used code, to prevent replay.';

COMMENT ON TABLE recovery_codes IS 'Hashes of unused two-factor recovery codes. Owner: feature.signin.';

COMMENT ON TABLE sign_in_codes IS 'The QR sign-in code of a session. Owner: feature.signin.';

COMMENT ON TABLE slack_channels IS 'Room properties that only the Slack API has. Owner: feature.slack.';
COMMENT ON COLUMN slack_channels.awaits_owner IS 'Whether the next user that a bot invites becomes the owner.';

COMMENT ON TABLE slack_unsupported_methods IS 'Counts of calls to unsupported Slack methods. Owner: feature.slack.';

COMMENT ON TABLE bot_subscriptions IS 'The event checkpoint of each Slack bot in each room. Owner: feature.slack.';

COMMENT ON TABLE bot_events IS 'Slack events that a bot has not acknowledged, without message text. Owner: feature.slack.';
COMMENT ON COLUMN bot_events.detail IS 'The reaction, the inviter''s ID or the room''s name.';

COMMENT ON TABLE bot_socket_tickets IS 'Single-use credentials of Socket Mode URLs. Owner: feature.slack.';

COMMENT ON TABLE bot_socket_calls IS 'Commands and button presses in transit to a Socket Mode connection on another node. Owner: feature.slack.';

COMMENT ON VIEW push_rooms IS 'The push checkpoints in followers, for servers of 0.1.0.';
COMMENT ON VIEW movable_messages IS 'The messages that may move to Cassandra.';
COMMENT ON VIEW room_peers IS 'The users that each viewer sees as a guest.';
COMMENT ON VIEW deliverable_bot_events IS 'The Slack events that do not wait for an earlier message or a streamed answer.';

-- Existing rows get the time of the upgrade, so none expires earlier than a full period after it.
ALTER TABLE reports ADD COLUMN state_changed_at timestamptz NOT NULL DEFAULT now();
ALTER TABLE device_cursors ADD COLUMN updated_at timestamptz NOT NULL DEFAULT now();

CREATE FUNCTION hashed_source_id(source_id text) RETURNS text LANGUAGE sql STABLE STRICT
RETURN 'erased:' || encode(sha256(convert_to(source_id, 'UTF8')), 'hex');

CREATE TABLE user_erasures (
  user_id bigint PRIMARY KEY,
  due_at  timestamptz NOT NULL
);
COMMENT ON TABLE user_erasures IS 'Deleted users whose erasure must be repeated, to catch what concurrent requests or 0.3.0 and older left. Owner: feature.users.';

CREATE FUNCTION queue_user_erasure() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO user_erasures (user_id, due_at) VALUES (NEW.user_id, now() + interval '1 minute') ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE TRIGGER user_erasure_queued AFTER UPDATE OF former ON users
  FOR EACH ROW WHEN (NEW.former AND NOT OLD.former) EXECUTE FUNCTION queue_user_erasure();
COMMENT ON TRIGGER user_erasure_queued ON users IS 'Adds a deleted user to user_erasures.';

CREATE FUNCTION delete_unsent_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE uploads SET metadata = '', expires_at = '-infinity' WHERE room_id = OLD.room_id;
  DELETE FROM files WHERE room_id = OLD.room_id AND seq IS NULL;
  RETURN NULL;
END
$$;

CREATE TRIGGER unsent_files_deleted AFTER DELETE ON rooms FOR EACH ROW EXECUTE FUNCTION delete_unsent_files();
COMMENT ON TRIGGER unsent_files_deleted ON rooms IS 'Deletes the unsent files and ends the uploads of a deleted room.';

-- A membership is direct unless room_members.via_group is set. This view lists its other sources.
CREATE VIEW room_group_sources AS
  SELECT r.room_id, m.user_id, group_id FROM group_members m JOIN group_rooms r USING (group_id)
  UNION ALL
  SELECT room_id, user_id, NULL FROM identities, unnest(room_ids) AS room_id;
COMMENT ON VIEW room_group_sources IS
  'The groups that give a user access to a room. group_id is null for the room mapping of an identity provider.';
COMMENT ON COLUMN room_members.via_group IS
  'The membership is not direct, so it ends with the last of its room_group_sources. Independent of the role.';

CREATE FUNCTION queue_rooms_of_identity() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO group_sync_queue (room_id, user_id, revoked)
  SELECT room_id, user_id, false FROM room_members WHERE user_id = OLD.user_id AND room_id = ANY (OLD.room_ids) AND left_at IS NULL;
  RETURN NULL;
END $$;
CREATE TRIGGER identity_rooms_revoked AFTER DELETE ON identities FOR EACH ROW EXECUTE FUNCTION queue_rooms_of_identity();
COMMENT ON TRIGGER identity_rooms_revoked ON identities IS
  'Queues the memberships that an unlinked identity granted, so that the group sync ends them.';

-- Earlier votes have no credential and the first scope, so only the voter's sessions see them. Constant defaults rewrite no rows.
ALTER TABLE users ADD COLUMN vote_scope uuid DEFAULT '00000000-0000-0000-0000-000000000000';
ALTER TABLE message_responses ADD COLUMN vote_scope uuid DEFAULT '00000000-0000-0000-0000-000000000000', ADD COLUMN credential text;

COMMENT ON COLUMN users.vote_scope IS
  'Changes when another person may have gained access to the account. Null if its sessions do not share anonymous votes.';
COMMENT ON COLUMN message_responses.vote_scope IS 'The value of users.vote_scope at the time of the vote.';
COMMENT ON COLUMN message_responses.credential IS 'The ids of the session, token or API key that cast an anonymous vote. Not a secret.';

-- Legal holds and reports keep a snapshot of the whole message. A snapshot contains the message_changes row as JSON, so it includes
-- any column or extra that is added later. Triggers take the snapshots of holds, whichever statement or release changes a message.

-- Writers lock their room first, so none holds a lock that the statements below wait for.
LOCK TABLE rooms IN EXCLUSIVE MODE;

ALTER TABLE held_messages ADD COLUMN snapshot jsonb;
ALTER TABLE reports ADD COLUMN snapshot jsonb;

CREATE TABLE held_responses (
  number    bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  room_id   bigint      NOT NULL,
  seq       bigint      NOT NULL,
  author_id bigint,
  user_id   bigint      NOT NULL,
  kind      text        NOT NULL,
  choices   integer     NOT NULL,
  rev       bigint      NOT NULL,
  ended_at  timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX held_responses_message ON held_responses (room_id, seq, ended_at);

CREATE TABLE held_members (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  PRIMARY KEY (room_id, user_id)
);

CREATE FUNCTION has_holds() RETURNS boolean LANGUAGE sql STABLE
RETURN EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL);

-- Whether the user of a response may be named. A vote is anonymous unless its poll says otherwise.
CREATE FUNCTION is_named_response(kind text, extras jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE
RETURN kind <> '/vote' OR (extras -> 'poll' ->> 'anonymous' = 'false') IS TRUE;

-- The reactions, confirmations and named votes of one revision, including those that this transaction has already ended.
CREATE FUNCTION named_responses(c message_changes) RETURNS TABLE (user_id bigint, kind text, choices integer, rev bigint)
LANGUAGE sql STABLE AS $$
  SELECT r.user_id, r.kind, r.choices, r.rev FROM (
    SELECT user_id, kind, choices, rev FROM message_responses WHERE room_id = c.room_id AND seq = c.seq
    UNION SELECT user_id, reaction, is_on::integer, rev FROM reactions WHERE room_id = c.room_id AND seq = c.seq
    UNION SELECT user_id, kind, choices, rev FROM held_responses WHERE room_id = c.room_id AND seq = c.seq AND ended_at = now()) r
  WHERE r.choices <> 0 AND r.rev <= c.rev AND is_named_response(r.kind, c.extras)
$$;

-- MessageRecordReader reads this form. A plain message has no details.
CREATE FUNCTION message_snapshot(client_id uuid, c message_changes) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
DECLARE
  responses jsonb;
BEGIN
  IF c.rev IS NOT NULL THEN
    SELECT jsonb_agg(jsonb_build_array(user_id, kind, choices) ORDER BY rev) INTO responses FROM named_responses(c);
  END IF;
  RETURN jsonb_strip_nulls(jsonb_build_object('version', 1, 'client_id', client_id, 'details', c, 'responses', responses));
END
$$;

-- Keeps a message that is being replaced or removed. A hold on a user also keeps that user's responses to other users' messages.
CREATE FUNCTION hold_message(m messages, c message_changes, is_removed boolean) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF m.message_type <> 'deleted' AND is_held(m.room_id, m.user_id) THEN
    INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at, snapshot)
    VALUES (m.room_id, m.seq, m.message_id, m.user_id, m.message_type, m.content, m.accepted_at, message_snapshot(m.client_id, c));
  END IF;
  IF is_removed AND c.rev IS NOT NULL THEN
    INSERT INTO held_responses (room_id, seq, author_id, user_id, kind, choices, rev)
    SELECT c.room_id, c.seq, m.user_id, r.* FROM named_responses(c) r WHERE is_held(NULL, r.user_id);
  END IF;
END
$$;

-- A change that only adds something loses nothing. The totals of responses and replies follow from other held rows.
CREATE FUNCTION hold_changed_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF has_holds() AND (NEW.edited_at IS DISTINCT FROM OLD.edited_at OR NOT to_jsonb(NEW) @> jsonb_strip_nulls(
      (to_jsonb(OLD) - '{rev,changed_at,reactions,replies}'::text[]) #- '{extras,poll}' #- '{extras,confirmations}')) THEN
    PERFORM hold_message(m, OLD, NEW.deleted) FROM messages m WHERE m.room_id = OLD.room_id AND m.seq = OLD.seq;
  END IF;
  RETURN NEW;
END
$$;
-- Triggers run in name order, and this one must follow those that change NEW. Sending a message updates none of these columns.
CREATE TRIGGER message_version_held BEFORE UPDATE OF deleted, edited_at, pinned_at, buttons, extras ON message_changes
  FOR EACH ROW WHEN (NOT OLD.deleted) EXECUTE FUNCTION hold_changed_message();

-- The details are written before the content. If message_version_held has not kept this version, it had no details.
CREATE OR REPLACE FUNCTION hold_rewritten_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_held(OLD.room_id, OLD.user_id) AND NOT EXISTS (
      SELECT FROM held_messages WHERE room_id = OLD.room_id AND seq = OLD.seq AND replaced_at = now() AND content = OLD.content) THEN
    PERFORM hold_message(OLD, NULL, false);
  END IF;
  RETURN NULL;
END
$$;
-- Also covers a message whose text is the dash that replaces deleted content.
CREATE OR REPLACE TRIGGER messages_rewritten AFTER UPDATE OF content ON messages FOR EACH ROW
  WHEN ((OLD.content <> NEW.content OR NEW.message_type = 'deleted') AND OLD.content <> '' AND OLD.message_type <> 'deleted')
  EXECUTE FUNCTION hold_rewritten_message();

CREATE OR REPLACE FUNCTION hold_removed_messages() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  m messages;
BEGIN
  IF has_holds() THEN
    FOR m IN SELECT * FROM gone ORDER BY room_id, seq LOOP
      PERFORM hold_message(m, (SELECT c FROM message_changes c WHERE room_id = m.room_id AND seq = m.seq), true);
    END LOOP;
  END IF;
  RETURN NULL;
END
$$;
-- The new name runs it before messages_removed, which deletes the details.
ALTER TRIGGER messages_removed_under_hold ON messages RENAME TO messages_held;
DROP FUNCTION hold_removed_extras CASCADE;

CREATE OR REPLACE FUNCTION delete_sent_extras() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM message_responses WHERE room_id = OLD.room_id AND seq = OLD.seq;
  DELETE FROM files WHERE room_id = OLD.room_id AND seq = OLD.seq;
  RETURN NULL;
END
$$;

-- Keeps a response that ends while its message remains. If an earlier release has moved the message to the external store, its
-- author is unknown, and each held author of the room counts.
CREATE FUNCTION hold_response() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  ended record;
BEGIN
  IF NOT has_holds() OR current_setting('kodama.moving', true) = 'on' THEN
    RETURN NULL;
  ELSIF TG_TABLE_NAME = 'reactions' THEN
    SELECT OLD.reaction AS kind, 1 AS choices INTO ended;
  ELSE
    SELECT OLD.kind, OLD.choices INTO ended;
  END IF;
  INSERT INTO held_responses (room_id, seq, author_id, user_id, kind, choices, rev)
  SELECT c.room_id, c.seq, coalesce(m.user_id, c.sent_by, a.user_id), OLD.user_id, ended.kind, ended.choices, OLD.rev
  FROM message_changes c LEFT JOIN messages m USING (room_id, seq)
  LEFT JOIN remote_authors a ON a.room_id = c.room_id AND coalesce(m.user_id, c.sent_by) IS NULL
    AND a.user_id IN (SELECT user_id FROM legal_holds WHERE released_at IS NULL)
  WHERE c.room_id = OLD.room_id AND c.seq = OLD.seq AND NOT c.deleted AND is_named_response(ended.kind, c.extras)
    AND (is_held(c.room_id, coalesce(m.user_id, c.sent_by, a.user_id)) OR is_held(NULL, OLD.user_id));
  RETURN NULL;
END
$$;
CREATE TRIGGER response_held AFTER UPDATE OF choices OR DELETE ON message_responses
  FOR EACH ROW WHEN (OLD.choices <> 0) EXECUTE FUNCTION hold_response();
CREATE TRIGGER reaction_held AFTER UPDATE OF is_on OR DELETE ON reactions
  FOR EACH ROW WHEN (OLD.is_on) EXECUTE FUNCTION hold_response();

CREATE FUNCTION hold_removed_members() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_members SELECT g.room_id, g.user_id FROM gone g JOIN legal_holds h USING (room_id) WHERE h.released_at IS NULL
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
CREATE TRIGGER room_members_held AFTER DELETE ON room_members
  REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION hold_removed_members();

-- The given users whom the archive of a hold can name, with repetitions and the cheapest sources first. IDs are unique across all
-- kinds of objects, so a snapshot names a user if it contains the ID anywhere.
CREATE FUNCTION held_users(candidates bigint[]) RETURNS SETOF bigint LANGUAGE sql STABLE AS $$
  WITH holds AS (SELECT room_id, user_id FROM legal_holds WHERE released_at IS NULL),
  written AS (
    SELECT m.room_id, h.user_id FROM holds h JOIN room_members m USING (user_id)
    UNION ALL SELECT d.room_id, h.user_id FROM holds h, deleted_rooms d WHERE h.user_id IS NOT NULL),
  details AS NOT MATERIALIZED (
    SELECT c.* FROM written JOIN messages USING (room_id, user_id) JOIN message_changes c USING (room_id, seq)),
  snapshots AS (
    SELECT snapshot FROM held_messages WHERE snapshot -> 'details' IS NOT NULL
    UNION ALL SELECT c.extras FROM holds JOIN message_changes c USING (room_id) WHERE c.extras IS NOT NULL
    UNION ALL SELECT jsonb_build_array(mentions, replies, extras) FROM details WHERE num_nonnulls(mentions, replies, extras) > 0
    UNION ALL SELECT c.extras FROM written w JOIN message_changes c ON c.room_id = w.room_id AND c.sent_by = w.user_id
      WHERE EXISTS (SELECT FROM remote_authors))
  SELECT user_id FROM (
    SELECT user_id FROM holds
    UNION ALL SELECT m.user_id FROM holds JOIN room_members m USING (room_id)
    UNION ALL SELECT m.user_id FROM holds JOIN held_members m USING (room_id)
    UNION ALL SELECT user_id FROM held_messages
    UNION ALL SELECT user_id FROM held_responses
    UNION ALL SELECT user_id FROM details JOIN reactions USING (room_id, seq) WHERE is_on
    UNION ALL SELECT user_id FROM details JOIN message_responses USING (room_id, seq) WHERE choices <> 0 AND is_named_response(kind, extras)
    -- A message in the external store can name any member of its room. The members of a deleted room are unknown.
    UNION ALL SELECT m.user_id FROM written JOIN remote_authors USING (room_id, user_id) JOIN room_members m USING (room_id)
    UNION ALL SELECT unnest(candidates) FROM written JOIN deleted_rooms USING (room_id)
      WHERE EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended')
    UNION ALL SELECT id::bigint FROM snapshots, jsonb_path_query(snapshot, 'strict $.** ? (@.type() == "number")') id
  ) named WHERE user_id = ANY (candidates)
$$;

CREATE OR REPLACE FUNCTION hold_removed_person() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF has_holds() THEN
    INSERT INTO held_people (user_id, username, display_name, email)
    SELECT OLD.user_id, OLD.username, OLD.display_name, OLD.email WHERE EXISTS (SELECT FROM held_users(ARRAY[OLD.user_id]))
    ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END
$$;

CREATE FUNCTION erase_report_snapshot() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.snapshot := NULL;
  RETURN NEW;
END
$$;
CREATE TRIGGER report_snapshot_erased BEFORE INSERT OR UPDATE OF content ON reports
  FOR EACH ROW WHEN (NEW.content IS NULL) EXECUTE FUNCTION erase_report_snapshot();

CREATE OR REPLACE FUNCTION hold_reported_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at, snapshot)
  SELECT OLD.room_id, OLD.seq, OLD.message_id, OLD.author_id, OLD.message_type, OLD.content, OLD.accepted_at, OLD.snapshot
  WHERE is_held(OLD.room_id, OLD.author_id) AND NOT EXISTS (
    SELECT FROM held_messages WHERE room_id = OLD.room_id AND seq = OLD.seq AND content = OLD.content
      AND (OLD.snapshot IS NULL OR snapshot @> (OLD.snapshot #- '{details,changed_at}')));
  RETURN NULL;
END
$$;

-- Removes a user from all lists of users in a snapshot, and the responses, which start with their user. The totals remain.
CREATE FUNCTION snapshot_without_user(part jsonb, erased bigint) RETURNS jsonb LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN CASE jsonb_typeof(part)
    WHEN 'object' THEN (
      SELECT coalesce(jsonb_object_agg(key, CASE key WHEN 'mentions' THEN value ELSE snapshot_without_user(value, erased) END), '{}')
      FROM jsonb_each(part))
    WHEN 'array' THEN (
      SELECT coalesce(jsonb_agg(snapshot_without_user(value, erased) ORDER BY ordinality), '[]')
      FROM jsonb_array_elements(part) WITH ORDINALITY
      WHERE value <> to_jsonb(erased) AND (value -> 0 = to_jsonb(erased) AND jsonb_typeof(value -> 1) = 'string') IS NOT TRUE)
    ELSE part END;
END
$$;

-- A repeated import recognizes its groups, blocks and bans.
ALTER TABLE imported DROP CONSTRAINT imported_kind_check,
  ADD CONSTRAINT imported_kind_check CHECK (kind IN ('user', 'room', 'access')) NOT VALID;

COMMENT ON COLUMN held_messages.snapshot IS 'The result of message_snapshot(). Null in rows of 0.3.0 and earlier.';
COMMENT ON COLUMN reports.snapshot IS 'The result of message_snapshot(). Null once the content is erased, and in rows of 0.3.0.';
COMMENT ON TABLE held_responses IS 'Reactions, confirmations and named votes that ended under a legal hold. Owner: feature.compliance.';
COMMENT ON COLUMN held_responses.author_id IS 'The author of the message.';
COMMENT ON COLUMN held_responses.kind IS 'The reaction, /vote or /confirmation.';
COMMENT ON TABLE held_members IS 'The members of rooms that were deleted under a legal hold. Owner: feature.compliance.';
COMMENT ON TRIGGER message_version_held ON message_changes IS 'Copies a version that a change would lose to held_messages under a legal hold.';
COMMENT ON TRIGGER message_sent_extras_deleted ON message_changes IS 'Deletes the votes, confirmations and forwarded files of a deleted message.';
COMMENT ON TRIGGER response_held ON message_responses IS 'Copies an ended confirmation or named vote to held_responses under a legal hold.';
COMMENT ON TRIGGER reaction_held ON reactions IS 'Copies a removed reaction to held_responses under a legal hold.';
COMMENT ON TRIGGER room_members_held ON room_members IS 'Copies the members of a deleted room to held_members under a legal hold.';
COMMENT ON TRIGGER report_snapshot_erased ON reports IS 'Erases the snapshot with the content.';

ALTER TABLE audit_log
  ADD COLUMN operation        text,                           -- the endpoint, Slack method or command; null for background work
  ADD COLUMN issuer_id        bigint,                         -- the administrator who issued the actor's token
  ADD COLUMN room_ids         bigint[] NOT NULL DEFAULT '{}', -- the affected rooms
  ADD COLUMN changes          jsonb,                          -- [{field, before, after}]
  ADD COLUMN repeats          integer  NOT NULL DEFAULT 0,    -- similar later actions that have no entry of their own
  ADD COLUMN last_repeated_at timestamptz;

ALTER TABLE team_settings ADD COLUMN audit_retention_days integer NOT NULL DEFAULT 0; -- 0: entries never expire

-- The version of a room's member list and events. Triggers maintain it, so it also covers the CLI and servers of the previous release.

-- Constant within a transaction. A restore or a failover can repeat a transaction ID, but not together with its time.
CREATE FUNCTION current_state_rev() RETURNS bigint LANGUAGE sql STABLE AS $$
  SELECT ((extract(epoch FROM now()) * 1000)::bigint << 20) | (pg_current_xact_id()::text::bigint & 1048575)
$$;

ALTER TABLE rooms ADD COLUMN state_rev bigint NOT NULL DEFAULT current_state_rev();
COMMENT ON COLUMN rooms.state_rev IS
  'Changes with the member list, the room events and new bans, but not with read markers or profiles. Compare it only for equality.';

-- Writes each room at most once per transaction. Locks the lowest ID first, as message batches do.
CREATE FUNCTION change_state_rev(room_ids bigint[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  rev CONSTANT bigint := current_state_rev();
  room bigint;
BEGIN
  FOR room IN SELECT DISTINCT unnest(room_ids) ORDER BY 1 LOOP
    UPDATE rooms SET state_rev = rev WHERE room_id = room AND state_rev <> rev;
  END LOOP;
END $$;

CREATE FUNCTION change_state_rev_of_rows() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    PERFORM change_state_rev(ARRAY[NEW.room_id]);
  ELSIF TG_TABLE_NAME = 'room_members' THEN
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed WHERE left_at IS NULL));
  ELSE
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed));
  END IF;
  RETURN NULL;
END $$;

CREATE TRIGGER state_rev_members_added AFTER INSERT ON room_members
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_members_added ON room_members IS 'Changes rooms.state_rev when members are added.';

CREATE TRIGGER state_rev_members_deleted AFTER DELETE ON room_members
  REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_members_deleted ON room_members IS 'Changes rooms.state_rev when the rows of members are deleted.';

-- The column list keeps updates of read markers from evaluating the condition.
CREATE TRIGGER state_rev_member_changed AFTER UPDATE OF role, joined_at, left_at, via_group ON room_members FOR EACH ROW
  WHEN ((OLD.left_at IS NULL OR NEW.left_at IS NULL)
    AND (OLD.role, OLD.joined_at, OLD.left_at, OLD.via_group) IS DISTINCT FROM (NEW.role, NEW.joined_at, NEW.left_at, NEW.via_group))
  EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_member_changed ON room_members IS
  'Changes rooms.state_rev when a member leaves, returns, or gets another role or source.';

CREATE TRIGGER state_rev_events_added AFTER INSERT ON room_events
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_events_added ON room_events IS 'Changes rooms.state_rev when events are added.';

CREATE TRIGGER state_rev_user_banned AFTER INSERT OR UPDATE ON room_bans FOR EACH ROW EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_user_banned ON room_bans IS 'Changes rooms.state_rev, so that gateways unsubscribe the banned user.';

-- The sync holds the room's lock anyway. The transaction that changes a group can be long, and must not block the room's messages.
CREATE TRIGGER state_rev_groups_synced AFTER DELETE ON group_sync_queue
  REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION change_state_rev_of_rows();
COMMENT ON TRIGGER state_rev_groups_synced ON group_sync_queue IS
  'Changes rooms.state_rev when a group change is applied, because member lists name the groups of each member.';

CREATE FUNCTION change_state_rev_of_linked_rooms() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  CASE TG_TABLE_NAME
    WHEN 'user_groups' THEN
      PERFORM change_state_rev(ARRAY(SELECT room_id FROM group_rooms WHERE group_id = NEW.group_id));
    WHEN 'identities' THEN
      PERFORM change_state_rev(ARRAY(
        SELECT id FROM unnest(OLD.room_ids || NEW.room_ids) AS id WHERE (id = ANY (OLD.room_ids) AND id = ANY (NEW.room_ids)) IS NOT TRUE));
    WHEN 'users' THEN
      PERFORM change_state_rev(ARRAY(SELECT room_id FROM room_members WHERE user_id = NEW.user_id AND left_at IS NULL));
  END CASE;
  RETURN NULL;
END $$;

CREATE TRIGGER state_rev_group_renamed AFTER UPDATE OF handle ON user_groups
  FOR EACH ROW WHEN (OLD.handle <> NEW.handle) EXECUTE FUNCTION change_state_rev_of_linked_rooms();
COMMENT ON TRIGGER state_rev_group_renamed ON user_groups IS 'Changes rooms.state_rev of the linked rooms, whose member lists show the handle.';

CREATE TRIGGER state_rev_identity_mapped AFTER UPDATE OF room_ids ON identities
  FOR EACH ROW WHEN (OLD.room_ids IS DISTINCT FROM NEW.room_ids) EXECUTE FUNCTION change_state_rev_of_linked_rooms();
COMMENT ON TRIGGER state_rev_identity_mapped ON identities IS 'Changes rooms.state_rev of the rooms that gain or lose this membership source.';

-- Deferred, so that a directory sync holds the locks of the rooms only while it commits.
CREATE CONSTRAINT TRIGGER state_rev_guest_changed AFTER UPDATE OF is_guest, deactivated ON users INITIALLY DEFERRED
  FOR EACH ROW WHEN ((OLD.is_guest AND NOT OLD.deactivated) <> (NEW.is_guest AND NOT NEW.deactivated))
  EXECUTE FUNCTION change_state_rev_of_linked_rooms();
COMMENT ON TRIGGER state_rev_guest_changed ON users IS
  'Changes rooms.state_rev of the user''s rooms, whose member lists report whether they have active guests.';

-- Each follower's row holds what the room list and the thread list need, so that neither visits every followed thread.
-- Triggers maintain the columns, which also covers servers of the previous release.
ALTER TABLE thread_followers ADD COLUMN last_reply_ms bigint, ADD COLUMN unread_replies integer NOT NULL DEFAULT 0;
COMMENT ON COLUMN thread_followers.last_reply_ms IS 'The time of the newest reply, in Unix milliseconds. Null without replies, or unless the user follows.';
COMMENT ON COLUMN thread_followers.unread_replies IS 'The replies after read_seq that are neither deleted nor silent. 0 unless the user follows.';

CREATE FUNCTION counted_replies(room bigint, thread bigint, after_seq bigint) RETURNS TABLE (seq bigint) LANGUAGE sql STABLE AS $$
  SELECT seq FROM message_changes WHERE room_id = room AND thread_seq = thread AND seq > after_seq AND NOT deleted AND quiet IS NOT TRUE
$$;

-- A transaction that adds or deletes replies holds the room's lock, and writes the root's summary once, with or after the replies.
-- New replies are added to the counts. After a deletion, the thread is read once for all followers.
CREATE FUNCTION update_thread_followers() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  counted_seq bigint := CASE WHEN NEW.replies[1] > OLD.replies[1] THEN OLD.replies[2] ELSE 0 END;
  seqs bigint[] := ARRAY(SELECT seq FROM counted_replies(NEW.room_id, NEW.seq, counted_seq) ORDER BY seq);
BEGIN
  -- width_bucket is a binary search: it returns how many of the replies the follower has read.
  UPDATE thread_followers SET last_reply_ms = NEW.replies[3],
    unread_replies = CASE WHEN counted_seq > 0 THEN unread_replies ELSE 0 END + cardinality(seqs) - width_bucket(read_seq, seqs)
  WHERE room_id = NEW.room_id AND thread_seq = NEW.seq AND follows;
  RETURN NULL;
END
$$;
CREATE TRIGGER thread_started AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.replies IS NOT NULL) EXECUTE FUNCTION update_thread_followers();
CREATE TRIGGER thread_replies_changed AFTER UPDATE OF replies ON message_changes
  FOR EACH ROW WHEN (OLD.replies IS DISTINCT FROM NEW.replies) EXECUTE FUNCTION update_thread_followers();

-- A concurrent reply cannot see a new follower, so following waits for the room's lock. Following is always an upsert, whose INSERT
-- trigger runs before it locks an existing row: the room comes first, as in a reply. Reading and unfollowing lock only their own row.
CREATE FUNCTION load_thread_state() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' THEN
    PERFORM FROM rooms WHERE room_id = NEW.room_id FOR NO KEY UPDATE;
  END IF;
  SELECT (SELECT replies[3] FROM message_changes WHERE NEW.follows AND room_id = NEW.room_id AND seq = NEW.thread_seq), count(*)
  INTO NEW.last_reply_ms, NEW.unread_replies
  FROM counted_replies(NEW.room_id, NEW.thread_seq, NEW.read_seq) WHERE NEW.follows;
  RETURN NEW;
END
$$;
CREATE TRIGGER thread_follower_added BEFORE INSERT ON thread_followers
  FOR EACH ROW WHEN (NEW.follows) EXECUTE FUNCTION load_thread_state();
CREATE TRIGGER thread_follower_changed BEFORE UPDATE OF follows, read_seq ON thread_followers
  FOR EACH ROW WHEN (OLD.follows <> NEW.follows OR NEW.follows AND OLD.read_seq <> NEW.read_seq) EXECUTE FUNCTION load_thread_state();

COMMENT ON TRIGGER thread_started ON message_changes IS 'Updates the followers of a thread after its first reply.';
COMMENT ON TRIGGER thread_replies_changed ON message_changes IS 'Updates the followers of a thread after replies are added or deleted.';
COMMENT ON TRIGGER thread_follower_added ON thread_followers IS 'Locks the room, and sets last_reply_ms and unread_replies.';
COMMENT ON TRIGGER thread_follower_changed ON thread_followers IS 'Recomputes last_reply_ms and unread_replies.';

-- @all applies only to the users who had joined by then. With its time in the index, a list skips the others without reading them.
ALTER TABLE mentions ADD COLUMN sent_at timestamptz;
COMMENT ON COLUMN mentions.sent_at IS 'The time of the message, for a mention of all members.';

CREATE FUNCTION load_mention_time() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  SELECT accepted_at, user_id INTO NEW.sent_at, NEW.author_id FROM messages WHERE room_id = NEW.room_id AND seq = NEW.seq;
  RETURN NEW;
END
$$;
CREATE TRIGGER all_members_mentioned BEFORE INSERT OR UPDATE OF is_on ON mentions
  FOR EACH ROW WHEN (NEW.user_id = 0 AND NEW.sent_at IS NULL) EXECUTE FUNCTION load_mention_time();
COMMENT ON TRIGGER all_members_mentioned ON mentions IS 'Copies the time and the author of the message.';

-- The result of member_mentions as rows of {seq, author_id, thread_seq}, newest first; null if there is none. PL/pgSQL is never
-- inlined, so the room list starts this plan only for rooms that have mentions.
CREATE FUNCTION unread_mentions(room bigint, member bigint, max_rows integer) RETURNS bigint[] LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (
    SELECT array_agg(ARRAY[n.seq, n.author_id, (SELECT thread_seq FROM message_changes WHERE room_id = room AND seq = n.seq)] ORDER BY n.seq DESC)
    FROM room_members p CROSS JOIN LATERAL (
      SELECT DISTINCT seq, author_id
      FROM member_mentions(room, member, p.joined_at, coalesce(p.mention_floor, p.read_seq), p.seen_mentions, max_rows)
      ORDER BY seq DESC LIMIT max_rows) n
    WHERE p.room_id = room AND p.user_id = member);
END
$$;

ALTER TABLE users ADD COLUMN profile_xid bigint;
COMMENT ON COLUMN users.profile_xid IS 'The transaction that last changed what other users see. Null if there was no change.';

CREATE FUNCTION set_profile_xid() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.profile_xid := pg_current_xact_id()::text::bigint;
  RETURN NEW;
END
$$;

-- The triggers of the table profiles set shown_at.
CREATE TRIGGER users_profile_changed BEFORE UPDATE ON users FOR EACH ROW
  WHEN ((OLD.shown_at, OLD.username, OLD.display_name, OLD.deactivated, OLD.former, OLD.is_guest, OLD.is_bot)
    IS DISTINCT FROM (NEW.shown_at, NEW.username, NEW.display_name, NEW.deactivated, NEW.former, NEW.is_guest, NEW.is_bot))
  EXECUTE FUNCTION set_profile_xid();
COMMENT ON TRIGGER users_profile_changed ON users IS 'Sets profile_xid.';

-- Every search by name scans the whole pending list. With the default of 4 MB, that is most of its cost after many users changed.
ALTER INDEX users_names SET (gin_pending_list_limit = 64);

ALTER TABLE team_settings ADD COLUMN offline_storage boolean;
COMMENT ON COLUMN team_settings.offline_storage IS 'Whether clients may store messages on the device. Null means true.';

-- Walks a table in primary key order, with one transaction for each batch. It locks the rows that match the condition, and then runs
-- the statement with their ctids as $1, so the statement sees every earlier writer of these rows. The position is stored under the
-- name in the same transaction, so a repeated call resumes.
CREATE PROCEDURE backfill(name text, target regclass, condition text, statement text) LANGUAGE plpgsql AS $$
DECLARE
  progress_key CONSTANT text := 'backfill.' || name;
  progress text := (SELECT value FROM installation WHERE key = progress_key);
  keys text[];
  remaining text;
  last_key text[];
  locked tid[];
  batch_size integer := 100;
BEGIN
  IF progress = 'done' THEN
    RETURN;
  END IF;
  SELECT array_agg(quote_ident(attname) ORDER BY n) INTO STRICT keys
  FROM pg_constraint, unnest(conkey) WITH ORDINALITY AS k (number, n), pg_attribute
  WHERE conrelid = target AND contype = 'p' AND attrelid = target AND attnum = k.number GROUP BY conrelid;

  LOOP
    -- Writers wait for the rows that the batch has locked, so the batch must not wait long itself.
    SET LOCAL lock_timeout = '20ms';
    SET LOCAL enable_seqscan = off;
    SET LOCAL jit = off;
    BEGIN
      SELECT coalesce('(' || array_to_string(keys, ', ') || ') > (' || string_agg(quote_literal(part), ', ') || ')', 'true') INTO remaining
      FROM unnest(progress::text[]) AS part;
      EXECUTE format($batch$
        WITH batch AS MATERIALIZED (SELECT %1$s FROM %2$s WHERE %3$s ORDER BY %1$s LIMIT %4$s)
        SELECT (SELECT ARRAY[%5$s] FROM batch ORDER BY batch DESC LIMIT 1), ARRAY(
          SELECT matching.id FROM batch, LATERAL (SELECT ctid AS id FROM %2$s WHERE (%1$s) = (%6$s) AND (%7$s) FOR NO KEY UPDATE) matching)
        $batch$, array_to_string(keys, ', '), target, remaining, batch_size, array_to_string(keys, '::text, ') || '::text',
        'batch.' || array_to_string(keys, ', batch.'), condition) INTO last_key, locked;
      EXIT WHEN last_key IS NULL;
      EXECUTE statement USING locked;
      INSERT INTO installation (key, value) VALUES (progress_key, last_key::text) ON CONFLICT (key) DO UPDATE SET value = excluded.value;
      progress := last_key::text;
      batch_size := CASE WHEN clock_timestamp() - now() < '50ms' THEN least(batch_size * 2, 1000) ELSE (batch_size + 1) / 2 END;
    EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
      batch_size := (batch_size + 1) / 2;
      PERFORM pg_sleep(0.05);
    END;
    COMMIT;
  END LOOP;
  UPDATE installation SET value = 'done' WHERE key = progress_key;
END
$$;

-- The backfills and indexes for V77 to V91.

CALL backfill('user_erasures', 'users', 'former', $$
  INSERT INTO user_erasures (user_id, due_at) SELECT user_id, now() FROM users WHERE ctid = ANY ($1) ON CONFLICT DO NOTHING
$$);

-- The memberships that an identity provider granted were stored like direct ones.
CALL backfill('membership_sources', 'room_members', $$
  left_at IS NULL AND NOT via_group
  AND EXISTS (SELECT FROM identities i WHERE i.user_id = room_members.user_id AND room_members.room_id = ANY (i.room_ids))
$$, $$
  UPDATE room_members SET via_group = true WHERE ctid = ANY ($1)
$$);

-- Includes the rows that a new reply has updated, because its trigger only adds to the count.
CALL backfill('followed_thread_state', 'thread_followers', 'follows', $$
  UPDATE thread_followers f
  SET last_reply_ms = (SELECT replies[3] FROM message_changes WHERE room_id = f.room_id AND seq = f.thread_seq),
    unread_replies = (SELECT count(*) FROM counted_replies(f.room_id, f.thread_seq, f.read_seq))
  WHERE ctid = ANY ($1)
$$);

CALL backfill('mention_times', 'mentions', 'user_id = 0 AND is_on AND sent_at IS NULL', $$
  UPDATE mentions n SET (sent_at, author_id) = (SELECT accepted_at, user_id FROM messages WHERE room_id = n.room_id AND seq = n.seq)
  WHERE ctid = ANY ($1)
$$);

CREATE INDEX IF NOT EXISTS thread_followers_by_room ON thread_followers (user_id, room_id, last_reply_ms, thread_seq) WHERE follows;
CREATE INDEX IF NOT EXISTS thread_followers_recent ON thread_followers (user_id, last_reply_ms, room_id, thread_seq)
  WHERE last_reply_ms IS NOT NULL;
CREATE INDEX IF NOT EXISTS thread_followers_unread ON thread_followers (user_id, room_id) WHERE unread_replies > 0;
DROP INDEX IF EXISTS thread_followers_user;
ANALYZE thread_followers;

CREATE INDEX IF NOT EXISTS mentions_of_all_members ON mentions (room_id, message_id, sent_at) WHERE is_on AND user_id = 0;
DROP INDEX IF EXISTS mentions_of_all;

CREATE INDEX IF NOT EXISTS users_admins ON users (user_id) WHERE is_admin;
CREATE INDEX IF NOT EXISTS users_profile_xid ON users (profile_xid) WHERE profile_xid IS NOT NULL;

CREATE INDEX IF NOT EXISTS audit_log_by_actor ON audit_log (user_id, action, at) WHERE user_id IS NOT NULL AND operation IS NOT NULL;
CREATE INDEX IF NOT EXISTS audit_log_by_time ON audit_log USING brin (at) WITH (autosummarize = on);

-- Writers only insert, so they never wait for each other. Triggers also cover the CLI and servers of earlier releases.
CREATE TABLE change_log (
  xid   xid8 NOT NULL DEFAULT pg_current_xact_id(),
  topic text NOT NULL,
  ids   bigint[]
);
CREATE INDEX change_log_xid ON change_log (xid);
COMMENT ON TABLE change_log IS 'The topics that recent transactions changed, which wake background jobs. Owner: platform.db.';
COMMENT ON COLUMN change_log.ids IS 'The changed rooms, if the topic lists them. For the topic pruned, the highest deleted xid.';

-- Returns the changes that were committed after a position, and the next position. is_reset means that changes may be missing.
-- The log is nearly empty after a quiet period, and a cached plan must not rely on that.
CREATE FUNCTION read_changes(previous text, ids_topic text, OUT next_position text, OUT is_reset boolean, OUT topics text[], OUT changed_ids bigint[])
LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$
DECLARE
  -- Transaction IDs can repeat after a failover, a crash (which resets the statistics) or a restore.
  source CONSTANT text := concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
    extract(epoch FROM pg_stat_get_bgwriter_stat_reset_time()), pg_relation_filenode('change_log'));
  visible CONSTANT pg_snapshot := pg_current_snapshot();
  seen CONSTANT pg_snapshot := split_part(previous, '/', 2);
BEGIN
  next_position := source || '/' || visible::text;
  is_reset := split_part(previous, '/', 1) IS DISTINCT FROM source OR pg_snapshot_xmax(seen) > pg_snapshot_xmax(visible);
  topics := '{}';
  changed_ids := '{}';
  IF is_reset OR next_position = previous THEN
    RETURN;
  END IF;
  SELECT coalesce(array_agg(DISTINCT topic), '{}'), coalesce(array_agg(DISTINCT id) FILTER (WHERE id IS NOT NULL), '{}'),
    bool_or(topic = 'pruned' AND ids[1] >= pg_snapshot_xmin(seen)::text::bigint) IS TRUE
  INTO topics, changed_ids, is_reset
  FROM (
    SELECT topic, ids, unnest(CASE WHEN topic = ids_topic AND ids IS NOT NULL THEN ids ELSE '{NULL}' END) AS id FROM change_log
    WHERE xid >= pg_snapshot_xmax(seen) AND xid < pg_snapshot_xmax(visible) OR xid = ANY (ARRAY(SELECT pg_snapshot_xip(seen)))) c;
END $$;

-- Logs the topic in the trigger's argument, once per transaction. Use it FOR EACH ROW, so that a job's empty poll does not wake it again.
CREATE FUNCTION log_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('kodama.logged_' || TG_ARGV[0], true) IS DISTINCT FROM 'on' THEN
    INSERT INTO change_log (topic) VALUES (TG_ARGV[0]);
    PERFORM set_config('kodama.logged_' || TG_ARGV[0], 'on', true);
  END IF;
  RETURN NULL;
END $$;

CREATE FUNCTION log_room_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    INSERT INTO change_log (topic, ids) VALUES (TG_ARGV[0], ARRAY[OLD.room_id]);
  ELSE
    INSERT INTO change_log (topic, ids) SELECT TG_ARGV[0], array_agg(room_id) FROM changed HAVING count(*) > 0;
  END IF;
  RETURN NULL;
END $$;

CREATE TRIGGER log_rooms_added AFTER INSERT ON rooms
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION log_room_change('rooms');
COMMENT ON TRIGGER log_rooms_added ON rooms IS 'Logs the topic rooms.';

CREATE TRIGGER log_rooms_changed AFTER UPDATE ON rooms
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION log_room_change('rooms');
COMMENT ON TRIGGER log_rooms_changed ON rooms IS 'Logs the topic rooms, with one row for a whole batch of messages.';

CREATE TRIGGER log_rooms_deleted AFTER DELETE ON rooms FOR EACH ROW EXECUTE FUNCTION log_room_change('rooms');
COMMENT ON TRIGGER log_rooms_deleted ON rooms IS 'Logs the topic rooms.';

CREATE TRIGGER log_room_access AFTER UPDATE OF archived_at OR DELETE ON rooms FOR EACH ROW EXECUTE FUNCTION log_room_change('room_access');
COMMENT ON TRIGGER log_room_access ON rooms IS 'Logs the topic room_access.';

CREATE TRIGGER log_room_access AFTER UPDATE OF left_at ON room_members
  FOR EACH ROW WHEN (NEW.left_at IS NOT NULL) EXECUTE FUNCTION log_change('room_access');
COMMENT ON TRIGGER log_room_access ON room_members IS 'Logs the topic room_access.';

CREATE TRIGGER log_room_access AFTER INSERT OR UPDATE ON room_bans
  FOR EACH ROW EXECUTE FUNCTION log_change('room_access');
COMMENT ON TRIGGER log_room_access ON room_bans IS 'Logs the topic room_access.';

CREATE TRIGGER log_credentials AFTER INSERT OR UPDATE ON refresh_families
  FOR EACH ROW WHEN (NEW.revoked_at IS NOT NULL) EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON refresh_families IS 'Logs the topic credentials.';

CREATE TRIGGER log_credentials AFTER INSERT OR UPDATE ON bot_tokens
  FOR EACH ROW WHEN (NEW.ended_at IS NOT NULL) EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON bot_tokens IS 'Logs the topic credentials.';

CREATE TRIGGER log_credentials AFTER INSERT OR UPDATE ON issued_tokens
  FOR EACH ROW WHEN (NEW.revoked) EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON issued_tokens IS 'Logs the topic credentials.';

CREATE TRIGGER log_credentials AFTER INSERT OR UPDATE ON users
  FOR EACH ROW WHEN (NEW.standing_at IS NOT NULL) EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON users IS 'Logs the topic credentials.';

CREATE TRIGGER log_credentials AFTER INSERT OR UPDATE OF rights OR DELETE ON bots
  FOR EACH ROW EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON bots IS 'Logs the topic credentials.';

CREATE TRIGGER log_credentials AFTER INSERT OR UPDATE OR DELETE ON api_keys
  FOR EACH ROW EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON api_keys IS 'Logs the topic credentials.';

CREATE TRIGGER log_profiles AFTER UPDATE ON users
  FOR EACH ROW WHEN (NEW.shown_at IS DISTINCT FROM OLD.shown_at) EXECUTE FUNCTION log_change('profiles');
COMMENT ON TRIGGER log_profiles ON users IS 'Logs the topic profiles.';

CREATE TRIGGER log_account_expiry AFTER INSERT OR UPDATE OF expires_at, deactivated ON users
  FOR EACH ROW WHEN (NEW.expires_at IS NOT NULL) EXECUTE FUNCTION log_change('account_expiry');
COMMENT ON TRIGGER log_account_expiry ON users IS 'Logs the topic account_expiry.';

CREATE TRIGGER log_sending_rules AFTER INSERT OR UPDATE OR DELETE ON sending_rule_changes
  FOR EACH ROW EXECUTE FUNCTION log_change('sending_rules');
COMMENT ON TRIGGER log_sending_rules ON sending_rule_changes IS 'Logs the topic sending_rules.';

CREATE TRIGGER log_sending_rules AFTER INSERT OR UPDATE ON slow_mode_posts
  FOR EACH ROW EXECUTE FUNCTION log_change('sending_rules');
COMMENT ON TRIGGER log_sending_rules ON slow_mode_posts IS 'Logs the topic sending_rules.';

CREATE TRIGGER log_sending_rules AFTER INSERT OR UPDATE OR DELETE ON user_groups
  FOR EACH ROW EXECUTE FUNCTION log_change('sending_rules');
COMMENT ON TRIGGER log_sending_rules ON user_groups IS 'Logs the topic sending_rules.';

CREATE TRIGGER log_storage_usage AFTER INSERT ON file_moves
  FOR EACH ROW EXECUTE FUNCTION log_change('storage_usage');
COMMENT ON TRIGGER log_storage_usage ON file_moves IS 'Logs the topic storage_usage.';

CREATE TRIGGER log_storage_usage AFTER INSERT OR UPDATE OR DELETE ON team_settings
  FOR EACH ROW EXECUTE FUNCTION log_change('storage_usage');
COMMENT ON TRIGGER log_storage_usage ON team_settings IS 'Logs the topic storage_usage.';

CREATE TRIGGER log_calls AFTER INSERT OR UPDATE OR DELETE ON calls
  FOR EACH ROW EXECUTE FUNCTION log_change('calls');
COMMENT ON TRIGGER log_calls ON calls IS 'Logs the topic calls.';

CREATE TRIGGER log_direct_pushes AFTER INSERT OR UPDATE OR DELETE ON direct_pushes
  FOR EACH ROW EXECUTE FUNCTION log_change('direct_pushes');
COMMENT ON TRIGGER log_direct_pushes ON direct_pushes IS 'Logs the topic direct_pushes.';

CREATE TRIGGER log_group_sync_queue AFTER INSERT OR UPDATE OR DELETE ON group_sync_queue
  FOR EACH ROW EXECUTE FUNCTION log_change('group_sync_queue');
COMMENT ON TRIGGER log_group_sync_queue ON group_sync_queue IS 'Logs the topic group_sync_queue.';

CREATE TRIGGER log_health_notifications AFTER INSERT OR UPDATE OR DELETE ON health_notifications
  FOR EACH ROW EXECUTE FUNCTION log_change('health_notifications');
COMMENT ON TRIGGER log_health_notifications ON health_notifications IS 'Logs the topic health_notifications.';

CREATE TRIGGER log_letters AFTER INSERT OR UPDATE OR DELETE ON letters
  FOR EACH ROW EXECUTE FUNCTION log_change('letters');
COMMENT ON TRIGGER log_letters ON letters IS 'Logs the topic letters.';

CREATE TRIGGER log_link_preview_jobs AFTER INSERT OR UPDATE OR DELETE ON link_preview_jobs
  FOR EACH ROW EXECUTE FUNCTION log_change('link_preview_jobs');
COMMENT ON TRIGGER log_link_preview_jobs ON link_preview_jobs IS 'Logs the topic link_preview_jobs.';

CREATE TRIGGER log_push_notices AFTER INSERT OR UPDATE OR DELETE ON push_notices
  FOR EACH ROW EXECUTE FUNCTION log_change('push_notices');
COMMENT ON TRIGGER log_push_notices ON push_notices IS 'Logs the topic push_notices.';

CREATE TRIGGER log_saved_messages AFTER INSERT OR UPDATE OR DELETE ON saved_messages
  FOR EACH ROW EXECUTE FUNCTION log_change('saved_messages');
COMMENT ON TRIGGER log_saved_messages ON saved_messages IS 'Logs the topic saved_messages.';

CREATE TRIGGER log_scheduled_messages AFTER INSERT OR UPDATE OR DELETE ON scheduled_messages
  FOR EACH ROW EXECUTE FUNCTION log_change('scheduled_messages');
COMMENT ON TRIGGER log_scheduled_messages ON scheduled_messages IS 'Logs the topic scheduled_messages.';

CREATE TRIGGER log_thumbnail_jobs AFTER INSERT OR UPDATE OR DELETE ON thumbnail_jobs
  FOR EACH ROW EXECUTE FUNCTION log_change('thumbnail_jobs');
COMMENT ON TRIGGER log_thumbnail_jobs ON thumbnail_jobs IS 'Logs the topic thumbnail_jobs.';

CREATE TABLE job_leases (
  job        text        PRIMARY KEY,
  holder     uuid        NOT NULL,
  expires_at timestamptz NOT NULL
);
COMMENT ON TABLE job_leases IS 'The process that runs each cluster-wide job. Owner: platform.jobs.';

CREATE TABLE search_replicas (
  instance    text PRIMARY KEY,
  state       text NOT NULL,
  acquired_at timestamptz NOT NULL DEFAULT now(),
  renewed_at  timestamptz NOT NULL DEFAULT now()
);

COMMENT ON TABLE search_replicas IS 'Leases of the API servers of a cluster that keep a search index. Owner: feature.search.';
COMMENT ON COLUMN search_replicas.state IS 'complete, building or failed.';

-- A user's own messages do not count as unread.
ALTER TABLE rooms ADD COLUMN own_unread_until timestamptz DEFAULT now();
ALTER TABLE rooms ALTER COLUMN own_unread_until DROP DEFAULT;
COMMENT ON COLUMN rooms.own_unread_until IS 'The time of the upgrade to 0.4.0, which changes no unread count: earlier messages still count for their authors. Null in newer rooms.';

ALTER TABLE remote_authors ADD COLUMN recent_seqs bigint[];
COMMENT ON COLUMN remote_authors.recent_seqs IS 'The author''s newest 100 to 150 messages in Cassandra, newest first, for unread counts.';

-- Counts a member's own messages in (after_seq, up_to], except those that skipped_messages counts. No index has an author's messages
-- in order, because every send would pay for it. So this reads the smaller set: the member's messages if they are few, or else the range,
-- of which it checks the newest 1,000. ORDER BY and adding zero select the index.
CREATE FUNCTION own_messages(room bigint, member bigint, after_seq bigint, up_to bigint) RETURNS bigint
LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
DECLARE
  few CONSTANT integer := 20;
  seqs bigint[];
BEGIN
  IF up_to - after_seq > few THEN
    seqs := ARRAY(SELECT seq FROM messages WHERE room_id = room AND user_id = member ORDER BY client_id LIMIT 20);
  END IF;
  IF seqs IS NULL OR cardinality(seqs) = few THEN
    seqs := ARRAY(
      SELECT seq FROM messages
      WHERE room_id = room AND seq > greatest(after_seq, up_to - 1000) AND seq <= up_to AND user_id + 0 = member ORDER BY seq);
  END IF;
  seqs := seqs || (SELECT recent_seqs FROM remote_authors WHERE room_id = room AND user_id = member);
  IF after_seq >= ALL (seqs) THEN
    RETURN 0;
  END IF;
  RETURN (
    SELECT count(DISTINCT own.seq) FROM rooms r, unnest(seqs) AS own (seq)
    WHERE r.room_id = room AND own.seq > greatest(after_seq, r.expired_seq) AND own.seq <= up_to
      AND (NOT r.has_details OR NOT EXISTS (
        SELECT FROM message_changes WHERE room_id = room AND seq = own.seq AND (deleted OR skipped IS NOT NULL) OFFSET 0))
      AND (r.own_unread_until IS NULL OR NOT EXISTS (
        SELECT FROM messages WHERE room_id = room AND seq = own.seq AND accepted_at < r.own_unread_until OFFSET 0)));
END
$$;

-- A follower's own reply is after the read marker if it was scheduled, or if the follower marked an earlier one as unread.
CREATE FUNCTION reply_authors(room bigint, thread bigint, after_seq bigint) RETURNS TABLE (seq bigint, author_id bigint) LANGUAGE sql STABLE AS $$
  SELECT c.seq, coalesce(c.sent_by, (SELECT m.user_id FROM messages m WHERE m.room_id = room AND m.seq = c.seq))
  FROM message_changes c WHERE c.room_id = room AND c.thread_seq = thread AND c.seq > after_seq AND NOT c.deleted AND c.quiet IS NOT TRUE
$$;

-- As in V89, without each follower's own replies.
CREATE OR REPLACE FUNCTION update_thread_followers() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  counted_seq bigint := CASE WHEN NEW.replies[1] > OLD.replies[1] THEN OLD.replies[2] ELSE 0 END;
  seqs bigint[];
  authors bigint[];
BEGIN
  SELECT coalesce(array_agg(seq ORDER BY seq), '{}'), coalesce(array_agg(author_id ORDER BY seq), '{}') INTO seqs, authors
  FROM reply_authors(NEW.room_id, NEW.seq, counted_seq);
  -- width_bucket is a binary search: it returns how many of the replies the follower has read.
  UPDATE thread_followers SET last_reply_ms = NEW.replies[3],
    unread_replies = CASE WHEN counted_seq > 0 THEN unread_replies ELSE 0 END
      + cardinality(array_remove(authors[width_bucket(read_seq, seqs) + 1:], user_id))
  WHERE room_id = NEW.room_id AND thread_seq = NEW.seq AND follows;
  RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION load_thread_state() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' THEN
    PERFORM FROM rooms WHERE room_id = NEW.room_id FOR NO KEY UPDATE;
  END IF;
  SELECT (SELECT replies[3] FROM message_changes WHERE NEW.follows AND room_id = NEW.room_id AND seq = NEW.thread_seq), count(*)
  INTO NEW.last_reply_ms, NEW.unread_replies
  FROM reply_authors(NEW.room_id, NEW.thread_seq, NEW.read_seq) WHERE NEW.follows AND author_id IS DISTINCT FROM NEW.user_id;
  RETURN NEW;
END
$$;
COMMENT ON COLUMN thread_followers.unread_replies IS 'The replies of other users after read_seq that are neither deleted nor silent. 0 unless the user follows.';

CREATE TABLE default_channels (room_id bigint PRIMARY KEY REFERENCES rooms ON DELETE CASCADE);
COMMENT ON TABLE default_channels IS 'The public channels that every new account joins. Owner: core.room.';

CREATE TRIGGER log_room_type AFTER UPDATE OF room_type ON rooms FOR EACH ROW EXECUTE FUNCTION log_room_change('room_access');
COMMENT ON TRIGGER log_room_type ON rooms IS 'Logs the topic room_access.';

-- Notes to self are a direct room whose pair is one user.
ALTER TABLE rooms DROP CONSTRAINT rooms_pair;
ALTER TABLE rooms ADD CONSTRAINT rooms_pair CHECK (CASE WHEN room_type = 'direct' THEN direct_low <= direct_high AND name IS NULL
                                                        ELSE direct_low IS NULL AND direct_high IS NULL END IS TRUE) NOT VALID;

ALTER TABLE rooms VALIDATE CONSTRAINT rooms_pair;

CREATE TABLE drafts (
  user_id    bigint   NOT NULL REFERENCES users ON DELETE CASCADE,
  room_id    bigint   NOT NULL,
  thread_seq bigint   NOT NULL,
  rev        bigint   NOT NULL,
  body       text,
  files      text,
  file_ids   bigint[] NOT NULL,
  device_ids text[]   NOT NULL,
  write_seqs bigint[] NOT NULL,
  PRIMARY KEY (user_id, room_id, thread_seq)
);
COMMENT ON TABLE drafts IS 'Unsent messages that a user''s devices share. Owner: feature.drafts.';
COMMENT ON COLUMN drafts.room_id IS 'Not a foreign key: the user can still copy the text after the room is deleted.';
COMMENT ON COLUMN drafts.thread_seq IS 'The root of the thread, or 0.';
COMMENT ON COLUMN drafts.rev IS 'Increases with each write of this user.';
COMMENT ON COLUMN drafts.body IS 'The text, options and poll as JSON. Null after deletion; the row stays to recognize retries.';
COMMENT ON COLUMN drafts.files IS 'The metadata of file_ids, in the format of a message''s files.';
COMMENT ON COLUMN drafts.device_ids IS 'The last 20 devices that wrote this row, newest last.';
COMMENT ON COLUMN drafts.write_seqs IS 'The number of the last accepted write of each of device_ids.';

-- The files of a draft do not age, like those of a scheduled message. One file can be in both.
CREATE OR REPLACE FUNCTION release_scheduled_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM files WHERE file_id = ANY (OLD.file_ids) ORDER BY file_id FOR NO KEY UPDATE;
  UPDATE files f SET created_at = now()
  WHERE f.file_id = ANY (OLD.file_ids) AND f.created_at = 'infinity'
    AND NOT EXISTS (SELECT FROM scheduled_messages s WHERE s.user_id = f.user_id AND s.body IS NOT NULL AND f.file_id = ANY (s.file_ids))
    AND NOT EXISTS (SELECT FROM drafts d WHERE d.user_id = f.user_id AND f.file_id = ANY (d.file_ids));
  RETURN NULL;
END
$$;
CREATE TRIGGER draft_files_retained AFTER INSERT OR UPDATE OF file_ids ON drafts
  FOR EACH ROW WHEN (NEW.file_ids <> '{}') EXECUTE FUNCTION retain_scheduled_files();
CREATE TRIGGER draft_files_released AFTER DELETE OR UPDATE OF file_ids ON drafts
  FOR EACH ROW WHEN (OLD.file_ids <> '{}') EXECUTE FUNCTION release_scheduled_files();
COMMENT ON TRIGGER draft_files_retained ON drafts IS 'Keeps the files of a draft from expiring.';
COMMENT ON TRIGGER draft_files_released ON drafts IS 'Lets files expire that no draft or scheduled message has.';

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

ALTER TABLE mentions ADD COLUMN via_keyword boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN mentions.via_keyword IS 'Whether the message contains one of the user''s keywords.';

CREATE OR REPLACE FUNCTION note_mentions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  named bigint[] := ARRAY(SELECT DISTINCT NEW.mentions[i] FROM generate_series(3, cardinality(NEW.mentions), 3) AS i);
  named_groups bigint[] := '{}';
  edit_position bigint;
BEGIN
  IF NEW.deleted THEN
    DELETE FROM mentions WHERE room_id = NEW.room_id AND seq = NEW.seq;
    RETURN NULL;
  END IF;
  IF NEW.extras IS NOT NULL THEN
    named_groups := ARRAY(SELECT (mention ->> 2)::bigint FROM jsonb_array_elements(NEW.extras -> 'groups') AS mention);
  END IF;
  IF NEW.rev IS NOT NULL THEN
    SELECT last_seq + 1 INTO edit_position FROM rooms WHERE room_id = NEW.room_id;
    UPDATE mentions SET via_groups = ARRAY(SELECT unnest(via_groups) INTERSECT SELECT unnest(named_groups))
    WHERE room_id = NEW.room_id AND seq = NEW.seq AND NOT via_groups <@ named_groups;
  END IF;
  UPDATE mentions SET is_on = NOT is_on, position = edit_position
  WHERE room_id = NEW.room_id AND seq = NEW.seq AND is_on <> (via_keyword OR user_id = ANY (named) OR (via_groups && named_groups) IS TRUE);
  INSERT INTO mentions (room_id, seq, user_id, message_id, rev, position, author_id, sent_at)
  SELECT m.room_id, m.seq, n.user_id, m.message_id, NEW.rev, edit_position, m.user_id, m.accepted_at
  FROM messages m CROSS JOIN unnest(named) AS n (user_id) WHERE m.room_id = NEW.room_id AND m.seq = NEW.seq
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE TRIGGER plain_message_deleted AFTER INSERT ON message_changes FOR EACH ROW WHEN (NEW.deleted) EXECUTE FUNCTION note_mentions();
COMMENT ON TRIGGER plain_message_deleted ON message_changes IS 'Deletes the keyword mentions of a message whose first change is its deletion.';
COMMENT ON COLUMN rooms.has_details IS 'Whether any message has a row in message_changes or mentions.';

ALTER TABLE calls ADD COLUMN declined_ids bigint[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN calls.declined_ids IS 'The users who declined, including those who joined later.';

-- An imported message has a new ID and an old time, so the list of mentions is ordered by time.
COMMENT ON COLUMN mentions.sent_at IS 'The time of the message.';

CREATE FUNCTION default_mention_time() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.sent_at := coalesce((SELECT accepted_at FROM messages WHERE room_id = NEW.room_id AND seq = NEW.seq), date_trunc('milliseconds', now()));
  RETURN NEW;
END
$$;
CREATE TRIGGER user_mentioned BEFORE INSERT ON mentions
  FOR EACH ROW WHEN (NEW.user_id > 0 AND NEW.sent_at IS NULL) EXECUTE FUNCTION default_mention_time();
COMMENT ON TRIGGER user_mentioned ON mentions IS 'Copies the time of the message, unless the insert has set it.';

-- A message in an external store gets the time of its ID, whose upper bits are the milliseconds since 2026.
CALL backfill('user_mention_times', 'mentions', 'user_id > 0 AND sent_at IS NULL', $$
  UPDATE mentions n SET sent_at = coalesce(
    (SELECT accepted_at FROM messages WHERE room_id = n.room_id AND seq = n.seq),
    timestamptz '2026-01-01 00:00Z' + (n.message_id >> 22) * interval '1 millisecond')
  WHERE ctid = ANY ($1)
$$);

CREATE INDEX IF NOT EXISTS mentions_of_user_by_time ON mentions (user_id, sent_at, message_id) WHERE is_on AND user_id > 0;
DROP INDEX IF EXISTS mentions_of_user;
CREATE INDEX IF NOT EXISTS mentions_of_all_by_time ON mentions (room_id, sent_at, message_id) WHERE is_on AND user_id = 0;
DROP INDEX IF EXISTS mentions_of_all_members;
ANALYZE mentions;

CREATE TABLE runtime_settings (
  key text PRIMARY KEY,
  value text NOT NULL,
  destination text NOT NULL DEFAULT ''
);
COMMENT ON TABLE runtime_settings IS 'Settings that administrators have stored, in the syntax of the configuration file. Owner: core.settings.';
COMMENT ON COLUMN runtime_settings.destination IS 'For a secret, the host and transport settings that it was entered for. It is not used with any others.';

CREATE TRIGGER log_runtime_settings AFTER INSERT OR UPDATE OR DELETE ON runtime_settings
  FOR EACH ROW EXECUTE FUNCTION log_change('runtime_settings');
COMMENT ON TRIGGER log_runtime_settings ON runtime_settings IS 'Logs the topic runtime_settings.';

ALTER TABLE refresh_families ADD COLUMN sign_in_method text, ADD COLUMN authenticated_at timestamptz,
  ADD COLUMN provider text, ADD COLUMN provider_session_id text;
COMMENT ON COLUMN refresh_families.sign_in_method IS 'How the user authenticated. Null if a server up to 0.3.0 stored the row.';
COMMENT ON COLUMN refresh_families.authenticated_at IS 'When the user authenticated. A QR sign-in copies it from its source.';
COMMENT ON COLUMN refresh_families.provider IS 'The ID of the identity provider, after single sign-on.';
COMMENT ON COLUMN refresh_families.provider_session_id IS 'The sid claim of the ID token.';

ALTER TABLE assistant_tokens ADD COLUMN sign_in_method text, ADD COLUMN authenticated_at timestamptz;
COMMENT ON COLUMN assistant_tokens.sign_in_method IS 'Copied, with authenticated_at, from the credential that created the token.';

ALTER TABLE issued_tokens ADD COLUMN sign_in_method text, ADD COLUMN authenticated_at timestamptz;
COMMENT ON COLUMN issued_tokens.sign_in_method IS 'Copied, with authenticated_at, from the credential that created the token.';

-- In an issuer, k marks an API key and i an administrator, the last of whom signed in. The configured API key leaves no mark, so a
-- token of 0.3.0 without an issuer counts as an application's only if its owner could not have created it.
CREATE VIEW credential_sign_ins AS
SELECT c.credential_id, c.owner_id, c.user_id, c.active, c.authenticated_at, c.provider, c.provider_session_id,
  CASE WHEN c.method IN ('two_factor', 'passkey') AND NOT EXISTS (SELECT FROM second_steps s WHERE s.user_id = c.user_id)
    AND NOT EXISTS (SELECT FROM passkeys p WHERE p.user_id = c.user_id) THEN 'password' ELSE coalesce(c.method, 'unknown') END AS method
FROM (
  SELECT family_id, user_id, user_id, revoked_at IS NULL, coalesce(authenticated_at, created_at), provider, provider_session_id, sign_in_method
  FROM refresh_families
  UNION ALL
  SELECT t.token_id, t.user_id, coalesce(substring(t.issuer FROM '^.*i(\d+)')::bigint, t.user_id), true,
    coalesce(t.authenticated_at, t.created_at), NULL, NULL,
    coalesce(t.sign_in_method, CASE WHEN t.issuer LIKE '%k%' OR (coalesce(t.issuer, '') = '' AND u.password_hash IS NULL
      AND NOT EXISTS (SELECT FROM identities i WHERE i.user_id = u.user_id) AND NOT EXISTS (SELECT FROM passkeys p WHERE p.user_id = u.user_id)
      AND NOT EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id)) THEN 'application' END)
  FROM assistant_tokens t JOIN users u USING (user_id)
  UNION ALL
  SELECT t.token_id, t.user_id, coalesce(substring(t.issuer FROM '^.*i(\d+)')::bigint, t.user_id), NOT t.revoked AND t.expires_at > now(),
    coalesce(t.authenticated_at, t.created_at), NULL, NULL,
    CASE WHEN u.is_bot THEN 'application'
      ELSE coalesce(t.sign_in_method, CASE WHEN t.issuer LIKE '%k%' OR (coalesce(t.issuer, '') = '' AND NOT u.is_admin) THEN 'application' END) END
  FROM issued_tokens t JOIN users u USING (user_id)
) AS c (credential_id, owner_id, user_id, active, authenticated_at, provider, provider_session_id, method);
COMMENT ON VIEW credential_sign_ins IS 'Who signed in, how and when, for each session and each token that can derive from one. A second factor counts only while the user has one. Owner: feature.signin.';

CREATE TRIGGER log_credentials AFTER DELETE ON second_steps FOR EACH ROW EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON second_steps IS 'Logs the topic credentials.';

CREATE TRIGGER log_credentials AFTER DELETE ON passkeys FOR EACH ROW EXECUTE FUNCTION log_change('credentials');
COMMENT ON TRIGGER log_credentials ON passkeys IS 'Logs the topic credentials.';

CREATE FUNCTION sign_in_account_kind(admin boolean, user_manager boolean, guest boolean, emergency boolean) RETURNS text
LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN admin AND emergency THEN 'EMERGENCY_ADMIN' WHEN admin OR user_manager THEN 'ADMIN' WHEN guest THEN 'GUEST' ELSE 'MEMBER' END
$$;
COMMENT ON FUNCTION sign_in_account_kind IS 'The name of a constant of SignInPolicy.AccountKind.';

ALTER TABLE api_keys ADD COLUMN expires_at timestamptz;
COMMENT ON COLUMN api_keys.expires_at IS 'Null if the key has no expiry of its own. Job api-key-expiry sets revoked_at to the same time.';

-- Entries commit out of order, so a cursor on audit_log.number would skip some. A trigger also covers commands and 0.3.0 servers.
CREATE TABLE audit_log_queue (
  id        bigint      GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,
  number    bigint      NOT NULL,
  queued_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE audit_log_queue IS 'The audit entries that no server has written to its log yet. Owner: core.audit.';
COMMENT ON COLUMN audit_log_queue.number IS 'The entry in audit_log.';

CREATE FUNCTION queue_audit_entry() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO audit_log_queue (number) VALUES (NEW.number);
  RETURN NULL;
END $$;

CREATE TRIGGER queue_audit_entry AFTER INSERT OR UPDATE OF repeats ON audit_log FOR EACH ROW EXECUTE FUNCTION queue_audit_entry();
COMMENT ON TRIGGER queue_audit_entry ON audit_log IS 'Adds a new or repeated entry to audit_log_queue.';

CREATE TRIGGER log_audit AFTER INSERT ON audit_log_queue FOR EACH ROW EXECUTE FUNCTION log_change('audit');
COMMENT ON TRIGGER log_audit ON audit_log_queue IS 'Logs the topic audit.';

CREATE INDEX IF NOT EXISTS refresh_families_by_provider_session ON refresh_families USING hash (provider_session_id)
  WHERE provider_session_id IS NOT NULL;

ALTER TABLE users ADD COLUMN is_user_manager boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN users.is_user_manager IS 'True for a user who manages accounts without being an administrator.';

CREATE FUNCTION note_user_manager() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.is_user_manager := NEW.is_user_manager AND NOT NEW.is_guest AND NOT NEW.former;
  NEW.standing_at := clock_timestamp();
  RETURN NEW;
END
$$;
CREATE TRIGGER users_manager_changed BEFORE UPDATE OF is_user_manager, is_guest, former ON users
  FOR EACH ROW WHEN (OLD.is_user_manager OR NEW.is_user_manager) EXECUTE FUNCTION note_user_manager();
COMMENT ON TRIGGER users_manager_changed ON users IS 'Sets standing_at for a user manager, and removes the role from a guest or deleted user.';

CREATE TRIGGER log_permission_holders AFTER INSERT OR UPDATE OR DELETE ON group_members
  FOR EACH ROW EXECUTE FUNCTION log_change('permission_holders');
COMMENT ON TRIGGER log_permission_holders ON group_members IS 'Logs the topic permission_holders.';

CREATE TRIGGER log_permission_holders AFTER INSERT OR UPDATE OF is_admin ON users
  FOR EACH ROW WHEN (NEW.is_admin OR NEW.standing_at IS NOT NULL) EXECUTE FUNCTION log_change('permission_holders');
COMMENT ON TRIGGER log_permission_holders ON users IS 'Logs the topic permission_holders.';

ALTER TABLE files ADD COLUMN is_clean boolean;
COMMENT ON COLUMN files.is_clean IS 'The verdict of the virus scanner. Null if the file has not been scanned.';

ALTER TABLE users ADD COLUMN self_renamed boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN users.self_renamed IS 'The user made the last change of the username, so nothing links the account by that name.';

CREATE TABLE former_usernames (
  username_key text        PRIMARY KEY,
  user_id      bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  replaced_at  timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX former_usernames_by_user ON former_usernames (user_id);
COMMENT ON TABLE former_usernames IS 'Replaced usernames. They stay reserved, and still mention their user. Owner: core.user.';

CREATE FUNCTION protect_former_usernames() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock_shared(7205759403792793656);
  IF EXISTS (SELECT FROM former_usernames WHERE username_key = NEW.username_key) THEN
    RETURN NULL;
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER users_former_usernames BEFORE INSERT ON users FOR EACH ROW EXECUTE FUNCTION protect_former_usernames();
COMMENT ON TRIGGER users_former_usernames ON users IS 'Skips a new account that has a former username, as if the name were taken.';

CREATE TABLE email_changes (
  user_id    bigint      PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  email      text        NOT NULL,
  language   text        NOT NULL,
  code_hash  text,
  expires_at timestamptz NOT NULL
);
COMMENT ON TABLE email_changes IS 'Email addresses that users have entered but not verified. Owner: feature.email.';
COMMENT ON COLUMN email_changes.code_hash IS 'Null until the verification email is composed.';

CREATE FUNCTION revoke_email_links() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM codes WHERE user_id = NEW.user_id AND kind = 'reset';
  DELETE FROM email_changes WHERE user_id = NEW.user_id;
  RETURN NULL;
END $$;
CREATE TRIGGER users_email_changed AFTER UPDATE OF email ON users
  FOR EACH ROW WHEN (lower(OLD.email) IS DISTINCT FROM lower(NEW.email)) EXECUTE FUNCTION revoke_email_links();
COMMENT ON TRIGGER users_email_changed ON users IS 'Revokes the user''s password reset and verification links.';

ALTER TABLE letters DROP CONSTRAINT letters_kind_check;
ALTER TABLE letters ADD CONSTRAINT letters_kind_check CHECK (kind IN ('forgotten', 'reset', 'invite', 'join', 'verify', 'changed')) NOT VALID;
COMMENT ON TABLE letters IS 'The queue of outgoing email for invitations, password resets and address changes. Owner: feature.email.';
ALTER TABLE email_usage DROP CONSTRAINT email_usage_kind_check;
ALTER TABLE email_usage ADD CONSTRAINT email_usage_kind_check CHECK (kind IN ('invite', 'reset', 'verify')) NOT VALID;

ALTER TABLE scim_users ADD COLUMN deleted_external_id text;
COMMENT ON COLUMN scim_users.deleted_external_id IS 'The externalId before a SCIM DELETE, which identifies a returning user.';

ALTER TABLE ldap_users ADD COLUMN has_email boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN ldap_users.has_email IS 'The entry had an email address at the last sync. If it loses it, so does the account.';

CREATE TABLE usage_days (
  day            date PRIMARY KEY,
  active_users   bigint NOT NULL DEFAULT 0,
  messages       bigint NOT NULL DEFAULT 0,
  file_bytes     bigint,
  database_bytes bigint
);
COMMENT ON TABLE usage_days IS 'Usage statistics for each day in UTC. Owner: feature.usage.';
COMMENT ON COLUMN usage_days.file_bytes IS 'The last sample of the day, like database_bytes. Null if there was none.';

-- No foreign key, which would lock the rooms that are receiving messages.
CREATE TABLE usage_cursors (
  room_id bigint PRIMARY KEY,
  seq     bigint NOT NULL
);
COMMENT ON TABLE usage_cursors IS 'The last message of each room that usage_days includes. Owner: feature.usage.';

CREATE TABLE user_activity (
  user_id      bigint PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  days         datemultirange NOT NULL,
  last_seen_at timestamptz
);
COMMENT ON TABLE user_activity IS 'The days on which each user was active. Owner: feature.usage.';
COMMENT ON COLUMN user_activity.last_seen_at IS 'The last sign-in, token refresh or connection. It outlives sessions and presence.';

CREATE VIEW user_summaries AS
SELECT u.user_id,
  CASE WHEN u.is_bot THEN 'bot' WHEN u.is_admin THEN 'admin' WHEN u.is_user_manager THEN 'user_manager'
    WHEN u.is_guest THEN 'guest' ELSE 'member' END AS role,
  EXISTS (SELECT FROM second_steps s WHERE s.user_id = u.user_id)
    OR EXISTS (SELECT FROM passkeys p WHERE p.user_id = u.user_id) AS two_factor,
  CASE WHEN EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id) THEN 'ldap'
    WHEN EXISTS (SELECT FROM scim_users s WHERE s.user_id = u.user_id) THEN 'scim'
    WHEN EXISTS (SELECT FROM identities i WHERE i.user_id = u.user_id) THEN 'sso' ELSE 'local' END AS source,
  greatest(a.last_seen_at,
    (SELECT max(greatest(f.created_at, (SELECT max(t.used_at) FROM refresh_tokens t WHERE t.family_id = f.family_id)))
     FROM refresh_families f WHERE f.user_id = u.user_id)) AS last_used_at
FROM users u LEFT JOIN user_activity a USING (user_id);
COMMENT ON VIEW user_summaries IS 'The derived columns by which administrators filter and sort users.';

-- Finds the last use of a session without reading all of its tokens.
CREATE INDEX IF NOT EXISTS refresh_tokens_by_use ON refresh_tokens (family_id, used_at);
DROP INDEX IF EXISTS refresh_tokens_family;

CREATE TABLE bot_views (
  view_id          bigint      PRIMARY KEY,
  bot_id           bigint      NOT NULL REFERENCES bots ON DELETE CASCADE,
  user_id          bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  root_id          bigint      NOT NULL,
  previous_id      bigint,
  position         bigint      GENERATED ALWAYS AS IDENTITY,
  tab_id           text,
  room_id          bigint,
  trigger_id       bigint      UNIQUE,
  external_id      text,
  version          bigint      NOT NULL DEFAULT 1,
  source           text,
  content          text,
  submitting_until timestamptz NOT NULL DEFAULT '-infinity',
  expires_at       timestamptz
);
CREATE UNIQUE INDEX bot_views_external_id ON bot_views (bot_id, external_id);
CREATE UNIQUE INDEX bot_views_home ON bot_views (bot_id, user_id) WHERE tab_id IS NULL;
CREATE INDEX bot_views_user ON bot_views (user_id);
CREATE INDEX bot_views_expiry ON bot_views (expires_at) WHERE expires_at IS NOT NULL;

COMMENT ON TABLE bot_views IS 'The modals and Home tabs of Slack bots, without the input of users. Owner: feature.slack.';
COMMENT ON COLUMN bot_views.root_id IS 'The first view of the modal''s stack.';
COMMENT ON COLUMN bot_views.position IS 'The order of opening, which IDs from different nodes do not guarantee.';
COMMENT ON COLUMN bot_views.tab_id IS 'The browser tab that shows the modal. Empty for a client that sent none, and null for a Home tab.';
COMMENT ON COLUMN bot_views.room_id IS 'The room in which the user opened the modal.';
COMMENT ON COLUMN bot_views.source IS 'The view in Slack''s JSON. Null once it is closed: the row then only prevents the reuse of its trigger.';
COMMENT ON COLUMN bot_views.content IS 'The labels and blocks that clients receive, as JSON.';
COMMENT ON COLUMN bot_views.submitting_until IS 'The end of the lease of a submission that the bot has not acknowledged.';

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

-- The trigger bot_changed adds the subscription without a room.
CALL backfill('bot_subscriptions', 'bots', 'protocol = ''slack''', $$
  UPDATE bots SET protocol = protocol WHERE ctid = ANY ($1)
$$);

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

CREATE TABLE block_image_key (
  only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  secret   text    NOT NULL
);
COMMENT ON TABLE block_image_key IS 'The key that signs the paths of images in blocks. Messages store these paths, so it is independent of the signing keys. Owner: feature.linkpreviews.';

ALTER TABLE files ADD COLUMN embedded_at timestamptz;
COMMENT ON COLUMN files.embedded_at IS 'When a bot last used this unattached file as an image in blocks, which postpones its deletion.';

CREATE TABLE agent_threads (
  room_id    bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  thread_seq bigint NOT NULL,
  user_id    bigint NOT NULL REFERENCES users ON DELETE CASCADE,
  title      text,
  status     text   NOT NULL DEFAULT 'active',
  status_at  timestamptz,
  prompts    jsonb,
  PRIMARY KEY (room_id, thread_seq, user_id)
);
CREATE INDEX agent_threads_by_user ON agent_threads (user_id);
COMMENT ON TABLE agent_threads IS 'The title, status and suggested prompts that a bot has given a thread. Owner: feature.slack.';
COMMENT ON COLUMN agent_threads.thread_seq IS 'The root of the thread, or 0 for the prompts of a whole direct room.';

CREATE FUNCTION delete_agent_threads() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_TABLE_NAME = 'rooms' THEN
    DELETE FROM agent_threads WHERE room_id = NEW.room_id AND thread_seq <= NEW.expired_seq;
  ELSE
    DELETE FROM agent_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.seq;
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER agent_threads_expired AFTER UPDATE OF expired_seq ON rooms FOR EACH ROW EXECUTE FUNCTION delete_agent_threads();
CREATE TRIGGER agent_threads_deleted AFTER INSERT OR UPDATE OF deleted ON message_changes
  FOR EACH ROW WHEN (NEW.deleted) EXECUTE FUNCTION delete_agent_threads();
COMMENT ON TRIGGER agent_threads_expired ON rooms IS 'Deletes the titles and prompts of expired threads.';
COMMENT ON TRIGGER agent_threads_deleted ON message_changes IS 'Deletes the title and prompts of a thread with its first message, which a title often repeats.';

-- Applies the new rules of SearchFolding: apostrophes, one Chinese variant, Arabic letters and digits, and no tatweel.
-- SearchKeyRepair updates the keys of users and rooms.
CALL backfill('group_search_keys', 'user_groups', 'octet_length(search_key) > length(search_key)', $$
  UPDATE user_groups SET search_key = translate(search_key,
    U&'\2019\81FA\0671\0649\0629\0660\0661\0662\0663\0664\0665\0666\0667\0668\0669\06F0\06F1\06F2\06F3\06F4\06F5\06F6\06F7\06F8\06F9\0640',
    U&'\0027\53F0\0627\064A\0647' || '01234567890123456789')
  WHERE ctid = ANY ($1)
$$);

-- Skips the update of a room that the transaction has already changed. Even an UPDATE of no rows runs the statement triggers of rooms.
CREATE OR REPLACE FUNCTION change_state_rev_of_rows() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    PERFORM change_state_rev(ARRAY[room_id]) FROM rooms WHERE room_id = NEW.room_id AND state_rev <> current_state_rev();
  ELSIF TG_TABLE_NAME = 'room_members' THEN
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed WHERE left_at IS NULL));
  ELSE
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed));
  END IF;
  RETURN NULL;
END $$;

-- PostgreSQL parses every CHECK constraint of a table again for each UPDATE, whichever columns it sets, and each batch of messages updates rooms.
CREATE FUNCTION check_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.events_from NOT IN ('members', 'admins', 'backend') OR (CASE
      WHEN NEW.room_type = 'direct' THEN NEW.direct_low <= NEW.direct_high AND NEW.name IS NULL
      WHEN NEW.room_type IN ('group', 'channel') THEN NEW.direct_low IS NULL AND NEW.direct_high IS NULL END) IS NOT TRUE THEN
    RAISE check_violation USING MESSAGE = format('room %s has an invalid type, name, pair or events_from', NEW.room_id);
  END IF;
  RETURN NULL;
END $$;

CREATE TRIGGER check_room AFTER INSERT OR UPDATE OF room_type, name, direct_low, direct_high, events_from ON rooms
  FOR EACH ROW EXECUTE FUNCTION check_room();
COMMENT ON TRIGGER check_room ON rooms IS 'Rejects an invalid room. Replaces CHECK constraints, which would slow every batch of messages.';

ALTER TABLE rooms DROP CONSTRAINT rooms_room_type_check, DROP CONSTRAINT rooms_pair, DROP CONSTRAINT rooms_events_from_check;

-- A function, so that a batch without slow mode does not initialize this statement's plan.
CREATE FUNCTION record_slow_mode_post(room bigint, author bigint, client uuid, accepted timestamptz) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO slow_mode_posts AS p (room_id, user_id, client_id, accepted_at) VALUES (room, author, client, accepted)
  ON CONFLICT (room_id, user_id) DO UPDATE
  SET client_id = excluded.client_id, accepted_at = excluded.accepted_at, stored_at = excluded.stored_at
  WHERE p.accepted_at <= excluded.accepted_at;
END $$;

-- A group sync inserts thousands of room events and audit entries, so their triggers run once per statement.
CREATE OR REPLACE FUNCTION queue_bot_room_event() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO bot_events (subscription_id, after_seq, kind, user_id, detail)
  SELECT s.subscription_id, e.after_seq, e.kind, e.user_id, coalesce(e.name, e.by_user_id::text)
  FROM added e JOIN bot_subscriptions s USING (room_id) ORDER BY e.number;
  RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER bot_room_event_added AFTER INSERT ON room_events
  REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION queue_bot_room_event();

CREATE OR REPLACE FUNCTION queue_audit_entry() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    INSERT INTO audit_log_queue (number) VALUES (NEW.number);
  ELSE
    INSERT INTO audit_log_queue (number) SELECT number FROM added ORDER BY number;
  END IF;
  RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER queue_audit_entry AFTER UPDATE OF repeats ON audit_log FOR EACH ROW EXECUTE FUNCTION queue_audit_entry();
COMMENT ON TRIGGER queue_audit_entry ON audit_log IS 'Adds a repeated entry to audit_log_queue.';

CREATE TRIGGER queue_audit_entries AFTER INSERT ON audit_log
  REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION queue_audit_entry();
COMMENT ON TRIGGER queue_audit_entries ON audit_log IS 'Adds new entries to audit_log_queue.';

CREATE TABLE ingest_ledger (
  installation text           NOT NULL,
  publisher    bigint         NOT NULL,
  partition    integer        NOT NULL,
  confirmed    bigint         NOT NULL,
  confirmed_at timestamptz    NOT NULL,
  dequeued     bigint         NOT NULL DEFAULT 0,
  dequeued_at  timestamptz    NOT NULL,
  settled      int8multirange NOT NULL DEFAULT '{}',
  audited      bigint         NOT NULL DEFAULT 0,
  gap_from     timestamptz,
  gap_until    timestamptz,
  updated_at   timestamptz    NOT NULL DEFAULT now(),
  PRIMARY KEY (installation, publisher, partition)
);

COMMENT ON TABLE ingest_ledger IS 'The numbers of the drafts that RabbitMQ confirmed and that workers settled. Owner: core.ingest.';
COMMENT ON COLUMN ingest_ledger.publisher IS 'A random number for one run of a process.';
COMMENT ON COLUMN ingest_ledger.confirmed IS 'RabbitMQ has accepted all drafts below this number.';
COMMENT ON COLUMN ingest_ledger.dequeued IS 'All drafts below this number have left the queue.';
COMMENT ON COLUMN ingest_ledger.audited IS 'Unsettled drafts below this number are reported as lost.';
COMMENT ON COLUMN ingest_ledger.gap_from IS 'No lost draft was published earlier, by the clock of the publisher.';

-- Logs who is affected by a change, so that readers need no time window. The topics of 0.4.0 stay as they are.
COMMENT ON COLUMN change_log.ids IS
  'Depends on the topic: room IDs, or entries of a user ID, a room ID and a value, each 0 if unused. For pruned, the highest deleted xid.';

CREATE FUNCTION read_change_entries(previous text, wanted text[], max_entries integer)
RETURNS TABLE (next_position text, is_reset boolean, topic text, entries bigint[])
LANGUAGE plpgsql STABLE SET enable_seqscan = off SET jit = off AS $$
DECLARE
  seen CONSTANT pg_snapshot := split_part(previous, '/', 2);
  has_entries boolean;
  total bigint := 0;
BEGIN
  SELECT c.next_position, c.is_reset, c.topics && wanted INTO next_position, is_reset, has_entries FROM read_changes(previous, NULL) c;
  RETURN NEXT;
  IF has_entries AND NOT is_reset THEN
    next_position := NULL;
    FOR topic, entries IN
      SELECT l.topic, l.ids FROM change_log l WHERE l.topic = ANY (wanted) AND (
        l.xid >= pg_snapshot_xmax(seen) AND l.xid < pg_snapshot_xmax(pg_current_snapshot()) OR l.xid = ANY (ARRAY(SELECT pg_snapshot_xip(seen))))
    LOOP
      total := total + array_length(entries, 1);
      is_reset := total > max_entries;
      RETURN NEXT;
      EXIT WHEN is_reset;
    END LOOP;
  END IF;
END $$;
COMMENT ON FUNCTION read_change_entries IS
  'Like read_changes. The first row has the position, and the others have entries. Too many entries are a reset. Owner: platform.db.';

CREATE FUNCTION logs_private_state() RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT current_setting('kodama.local_hints', true) IS DISTINCT FROM 'on'
$$;
COMMENT ON FUNCTION logs_private_state IS 'False in the sessions of an embedded server, whose hints never leave the process. Owner: platform.db.';

CREATE FUNCTION log_entry() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  changed record;
  entry bigint[] := '{0,0,0}';
  field text;
BEGIN
  IF TG_OP = 'DELETE' THEN changed := OLD; ELSE changed := NEW; END IF;
  FOREACH field IN ARRAY TG_ARGV[1:] LOOP
    CASE field
      WHEN 'user_id' THEN entry[1] := changed.user_id;
      WHEN 'room_id' THEN entry[2] := changed.room_id;
      ELSE entry[3] := to_jsonb(changed) ->> field;
    END CASE;
  END LOOP;
  INSERT INTO change_log (topic, ids) VALUES (TG_ARGV[0], ARRAY[entry]);
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_entry IS 'Logs an entry for a row. The arguments are the topic and the columns of the entry. Owner: platform.db.';

CREATE FUNCTION log_member_changes() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' THEN
    INSERT INTO change_log (topic, ids)
    SELECT 'memberships', array_agg(ARRAY[user_id, room_id, read_seq]) FROM new_rows WHERE left_at IS NULL HAVING count(*) > 0;
  ELSE
    -- A full join is never a nested loop, so a plan that was cached for one row also suits 20,000.
    INSERT INTO change_log (topic, ids)
    SELECT topic, array_agg(ARRAY[user_id, room_id, CASE
      WHEN topic IN ('read', 'unread') THEN read_seq
      WHEN topic = 'memberships' AND left_at IS NULL THEN coalesce((SELECT last_seq FROM rooms WHERE room_id = c.room_id), 0)
      ELSE 0 END])
    FROM (
      SELECT user_id, room_id, n.read_seq, n.left_at, unnest(CASE
        WHEN (n.left_at IS NULL) <> (o.left_at IS NULL) THEN ARRAY['memberships']
        WHEN n.left_at IS NULL THEN ARRAY[
          CASE WHEN n.role <> o.role THEN 'roles' END,
          CASE WHEN n.read_seq > o.read_seq THEN 'read' WHEN n.read_seq < o.read_seq THEN 'unread' END,
          CASE WHEN (n.notify, n.muted_until) IS DISTINCT FROM (o.notify, o.muted_until) THEN 'state_room_settings' END,
          CASE WHEN coalesce(n.mention_floor, o.read_seq) <> coalesce(o.mention_floor, o.read_seq)
            OR n.seen_mentions IS DISTINCT FROM o.seen_mentions THEN 'state_mentions' END] END) AS topic
      FROM new_rows n FULL JOIN old_rows o USING (user_id, room_id)) c
    WHERE topic IN ('memberships', 'roles') OR topic IS NOT NULL AND logs_private_state()
    GROUP BY topic;
  END IF;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_member_changes IS 'Logs one row per statement and topic. Owner: core.room.';

CREATE FUNCTION log_thread_followers() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO change_log (topic, ids) SELECT 'state_threads', array_agg(DISTINCT ARRAY[user_id, room_id, 0]) FROM new_rows HAVING count(*) > 0;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_thread_followers IS 'Logs one row per statement. Owner: core.store.';

CREATE TRIGGER log_members_added AFTER INSERT ON room_members
  REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT EXECUTE FUNCTION log_member_changes();
COMMENT ON TRIGGER log_members_added ON room_members IS 'Logs the topic memberships. Purpose: change signal.';

CREATE TRIGGER log_members_changed AFTER UPDATE ON room_members
  REFERENCING NEW TABLE AS new_rows OLD TABLE AS old_rows FOR EACH STATEMENT EXECUTE FUNCTION log_member_changes();
COMMENT ON TRIGGER log_members_changed ON room_members IS 'Logs memberships, roles and private state. Purpose: change signal.';

CREATE TRIGGER log_followers_added AFTER INSERT ON thread_followers
  REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT WHEN (logs_private_state()) EXECUTE FUNCTION log_thread_followers();
COMMENT ON TRIGGER log_followers_added ON thread_followers IS 'Logs the topic state_threads. Purpose: change signal.';

CREATE TRIGGER log_followers_changed AFTER UPDATE ON thread_followers
  REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT WHEN (logs_private_state()) EXECUTE FUNCTION log_thread_followers();
COMMENT ON TRIGGER log_followers_changed ON thread_followers IS 'Logs the topic state_threads. Purpose: change signal.';

CREATE TRIGGER log_memberships AFTER INSERT OR UPDATE ON room_bans
  FOR EACH ROW EXECUTE FUNCTION log_entry('memberships', 'user_id', 'room_id');
COMMENT ON TRIGGER log_memberships ON room_bans IS 'Logs the topic memberships. Purpose: change signal.';

CREATE TRIGGER log_room_updates AFTER UPDATE OF room_type, name, archived_at, slow_mode_s, topic, admins_only ON rooms
  FOR EACH ROW WHEN ((NEW.room_type, NEW.name, NEW.archived_at, NEW.slow_mode_s, NEW.topic, NEW.admins_only)
    IS DISTINCT FROM (OLD.room_type, OLD.name, OLD.archived_at, OLD.slow_mode_s, OLD.topic, OLD.admins_only))
  EXECUTE FUNCTION log_entry('room_updates', 'room_id');
COMMENT ON TRIGGER log_room_updates ON rooms IS 'Logs the topic room_updates. Purpose: change signal.';

CREATE TRIGGER log_revocations AFTER INSERT OR UPDATE ON refresh_families
  FOR EACH ROW WHEN (NEW.revoked_at IS NOT NULL)
  EXECUTE FUNCTION log_entry('revocations', 'family_id');
COMMENT ON TRIGGER log_revocations ON refresh_families IS 'Logs the topic revocations. Purpose: change signal.';

CREATE TRIGGER log_revocations AFTER INSERT OR UPDATE ON bot_tokens
  FOR EACH ROW WHEN (NEW.ended_at IS NOT NULL)
  EXECUTE FUNCTION log_entry('revocations', 'token_id');
COMMENT ON TRIGGER log_revocations ON bot_tokens IS 'Logs the topic revocations. Purpose: change signal.';

CREATE TRIGGER log_revocations AFTER INSERT OR UPDATE ON issued_tokens
  FOR EACH ROW WHEN (NEW.revoked)
  EXECUTE FUNCTION log_entry('revocations', 'token_id');
COMMENT ON TRIGGER log_revocations ON issued_tokens IS 'Logs the topic revocations. Purpose: change signal.';

CREATE TRIGGER log_account_statuses AFTER INSERT OR UPDATE ON users
  FOR EACH ROW WHEN (NEW.standing_at IS NOT NULL)
  EXECUTE FUNCTION log_entry('account_statuses', 'user_id');
COMMENT ON TRIGGER log_account_statuses ON users IS 'Logs the topic account_statuses. Purpose: change signal.';

CREATE TRIGGER log_user_profiles AFTER UPDATE ON users
  FOR EACH ROW WHEN (NEW.shown_at IS DISTINCT FROM OLD.shown_at)
  EXECUTE FUNCTION log_entry('user_profiles', 'user_id');
COMMENT ON TRIGGER log_user_profiles ON users IS 'Logs the topic user_profiles. Purpose: change signal.';

CREATE TRIGGER log_slow_mode_posts AFTER INSERT OR UPDATE ON slow_mode_posts
  FOR EACH ROW EXECUTE FUNCTION log_entry('slow_mode_posts', 'user_id', 'room_id');
COMMENT ON TRIGGER log_slow_mode_posts ON slow_mode_posts IS 'Logs the topic slow_mode_posts. Purpose: change signal.';

CREATE TRIGGER log_state_drafts AFTER INSERT OR UPDATE ON drafts
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_drafts', 'user_id');
COMMENT ON TRIGGER log_state_drafts ON drafts IS 'Logs the topic state_drafts. Purpose: change signal.';

CREATE TRIGGER log_state_saved AFTER INSERT OR UPDATE OR DELETE ON saved_messages
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_saved', 'user_id');
COMMENT ON TRIGGER log_state_saved ON saved_messages IS 'Logs the topic state_saved. Purpose: change signal.';

CREATE TRIGGER log_state_reminders AFTER UPDATE OF reminded_at ON saved_messages
  FOR EACH ROW WHEN (NEW.reminded_at IS NOT NULL AND NEW.reminded_at IS DISTINCT FROM OLD.reminded_at AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_reminders', 'user_id');
COMMENT ON TRIGGER log_state_reminders ON saved_messages IS 'Logs the topic state_reminders. Purpose: change signal.';

CREATE TRIGGER log_state_scheduled AFTER INSERT OR UPDATE ON scheduled_messages
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_scheduled', 'user_id');
COMMENT ON TRIGGER log_state_scheduled ON scheduled_messages IS 'Logs the topic state_scheduled. Purpose: change signal.';

CREATE TRIGGER log_state_blocks AFTER INSERT OR DELETE ON user_blocks
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_blocks', 'user_id');
COMMENT ON TRIGGER log_state_blocks ON user_blocks IS 'Logs the topic state_blocks. Purpose: change signal.';

CREATE TRIGGER log_state_sidebar AFTER INSERT OR UPDATE ON sidebars
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_sidebar', 'user_id', 'rev');
COMMENT ON TRIGGER log_state_sidebar ON sidebars IS 'Logs the topic state_sidebar. Purpose: change signal.';

CREATE TRIGGER log_state_mentions AFTER INSERT OR UPDATE OF via_keyword ON mentions
  FOR EACH ROW WHEN (NEW.via_keyword AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_mentions', 'user_id', 'room_id');
COMMENT ON TRIGGER log_state_mentions ON mentions IS 'Logs the topic state_mentions. Purpose: change signal.';

CREATE TRIGGER log_state_mentions_removed AFTER UPDATE OF via_keyword ON mentions
  FOR EACH ROW WHEN (OLD.via_keyword AND NOT NEW.via_keyword AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_mentions', 'user_id', 'room_id');
COMMENT ON TRIGGER log_state_mentions_removed ON mentions IS 'Logs the topic state_mentions. Purpose: change signal.';

CREATE TRIGGER log_state_settings AFTER INSERT OR UPDATE ON notification_settings
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_settings', 'user_id');
COMMENT ON TRIGGER log_state_settings ON notification_settings IS 'Logs the topic state_settings. Purpose: change signal.';

CREATE TRIGGER log_state_settings AFTER INSERT OR UPDATE ON notification_options
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_settings', 'user_id');
COMMENT ON TRIGGER log_state_settings ON notification_options IS 'Logs the topic state_settings. Purpose: change signal.';

CREATE TRIGGER log_state_settings_added AFTER INSERT ON email_recipients
  FOR EACH ROW WHEN (NOT NEW.enabled AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_settings', 'user_id');
COMMENT ON TRIGGER log_state_settings_added ON email_recipients IS 'Logs the topic state_settings. Purpose: change signal.';

CREATE TRIGGER log_state_settings AFTER UPDATE OF enabled ON email_recipients
  FOR EACH ROW WHEN (logs_private_state())
  EXECUTE FUNCTION log_entry('state_settings', 'user_id');
COMMENT ON TRIGGER log_state_settings ON email_recipients IS 'Logs the topic state_settings. Purpose: change signal.';

CREATE TRIGGER log_state_views AFTER INSERT OR UPDATE OF content ON bot_views
  FOR EACH ROW WHEN (NEW.tab_id IS NOT NULL AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_views', 'user_id');
COMMENT ON TRIGGER log_state_views ON bot_views IS 'Logs the topic state_views. Purpose: change signal.';

CREATE TRIGGER log_state_home AFTER INSERT OR UPDATE OF content ON bot_views
  FOR EACH ROW WHEN (NEW.tab_id IS NULL AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_home', 'user_id');
COMMENT ON TRIGGER log_state_home ON bot_views IS 'Logs the topic state_home. Purpose: change signal.';

COMMENT ON COLUMN users.standing_at IS 'The last change of rights or credentials. If set, every process caches the status.';
COMMENT ON COLUMN users.shown_at IS 'The last change of the name or profile. A new value makes the gateways publish the profile.';

CREATE FUNCTION database_instance() RETURNS bigint LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
BEGIN
  -- A physical copy has another start time, a cloned database another directory, and a restored dump another table OID.
  RETURN hashtextextended(concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
    rtrim(pg_relation_filepath('pg_catalog.pg_class'), '0123456789'), 'rooms'::regclass::oid), 0);
END $$;
COMMENT ON FUNCTION database_instance() IS
  'Returns a number that changes with each restart, failover and restore, without reading a table. Owner: core.store.';

CREATE TABLE database_epochs (
  epoch bigint PRIMARY KEY,
  instance bigint NOT NULL UNIQUE
);
COMMENT ON TABLE database_epochs IS 'The periods between restarts, failovers and restores that led to this database. Owner: core.store.';
COMMENT ON COLUMN database_epochs.epoch IS 'The start in microseconds since 1970, but always higher than all earlier epochs.';
COMMENT ON COLUMN database_epochs.instance IS 'The value of database_instance() during the epoch.';

CREATE TRIGGER log_epochs AFTER INSERT ON database_epochs FOR EACH ROW EXECUTE FUNCTION log_change('epochs');
COMMENT ON TRIGGER log_epochs ON database_epochs IS 'Logs the topic epochs. Purpose: change signal.';

CREATE TABLE room_epochs (
  room_id bigint NOT NULL REFERENCES rooms (room_id) ON DELETE CASCADE,
  epoch bigint NOT NULL,
  last_seq bigint NOT NULL,
  last_rev bigint NOT NULL,
  PRIMARY KEY (room_id, epoch)
);
COMMENT ON TABLE room_epochs IS 'The position of a room before its first message or change in an epoch. Owner: core.store.';

ALTER TABLE rooms ADD COLUMN written_instance bigint;
ALTER TABLE rooms ALTER COLUMN written_instance SET DEFAULT database_instance();
COMMENT ON COLUMN rooms.written_instance IS 'The value of database_instance() when last_seq or last_rev was last written.';

CREATE FUNCTION current_epoch() RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  running CONSTANT bigint := database_instance();
  result bigint := (SELECT epoch FROM database_epochs WHERE instance = running);
BEGIN
  IF result IS NOT NULL THEN
    RETURN result;
  END IF;
  -- pg_restore creates the triggers after it has loaded all rows.
  IF NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = 'rooms'::regclass AND tgname = 'room_epoch_started') THEN
    RAISE object_not_in_prerequisite_state USING MESSAGE = 'The database is incomplete. Wait until its restore has finished.';
  END IF;
  -- If the clock is behind, the random step keeps two copies of one backup apart.
  INSERT INTO database_epochs (epoch, instance)
  SELECT greatest((extract(epoch FROM clock_timestamp()) * 1000000)::bigint, max(epoch) + 1 + (random() * 1000000)::bigint), running
  FROM database_epochs ON CONFLICT DO NOTHING;
  DELETE FROM database_epochs WHERE epoch <= (SELECT epoch FROM database_epochs ORDER BY epoch DESC OFFSET 100 LIMIT 1);
  RETURN (SELECT epoch FROM database_epochs WHERE instance = running);
END $$;
COMMENT ON FUNCTION current_epoch() IS 'Returns the current epoch, and starts it if necessary. Owner: core.store.';

CREATE FUNCTION start_room_epoch() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO room_epochs (room_id, epoch, last_seq, last_rev) VALUES (OLD.room_id, current_epoch(), OLD.last_seq, OLD.last_rev)
  ON CONFLICT DO NOTHING;
  DELETE FROM room_epochs WHERE room_id = OLD.room_id AND epoch < (SELECT min(epoch) FROM database_epochs);
  NEW.written_instance := database_instance();
  RETURN NEW;
END $$;
COMMENT ON FUNCTION start_room_epoch() IS 'Records the position at which a room entered the current epoch. Owner: core.store.';

CREATE TRIGGER room_epoch_started BEFORE UPDATE OF last_seq, last_rev ON rooms FOR EACH ROW
  WHEN (OLD.written_instance IS DISTINCT FROM database_instance()) EXECUTE FUNCTION start_room_epoch();
COMMENT ON TRIGGER room_epoch_started ON rooms IS
  'No writer advances a room in a new epoch before its position is in room_epochs. Purpose: invariant. Owner: core.store.';

-- PostgreSQL rejects updates and deletions in a published table that has neither a primary key nor a replica identity.
-- FULL needs no index, and adds to the WAL only with wal_level = logical.
ALTER TABLE change_log REPLICA IDENTITY FULL;
ALTER TABLE email_usage REPLICA IDENTITY FULL;
ALTER TABLE notification_rule_history REPLICA IDENTITY FULL;

-- Existing unnamed groups keep their owner: nothing shows whether a program manages them.
ALTER TABLE rooms ADD COLUMN equal_rights boolean;
COMMENT ON COLUMN rooms.equal_rights IS 'True for a group message that was created without an owner. Has no effect once the room has a name.';

ALTER TABLE block_image_key
  ADD COLUMN needs_upgrade boolean NOT NULL DEFAULT true,
  ADD COLUMN upgraded_room_id bigint NOT NULL DEFAULT 0;

COMMENT ON COLUMN block_image_key.needs_upgrade IS 'Whether messages of 0.4.0 may show files that are not attached to them.';
COMMENT ON COLUMN block_image_key.upgraded_room_id IS 'The last room that the job block-image-upgrade has finished.';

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

ALTER TABLE users ADD COLUMN deactivated_by text[];
COMMENT ON COLUMN users.deactivated_by IS 'The sources of the deactivation. Null for an active account, and for an unknown source in 0.4.0 or earlier.';
COMMENT ON COLUMN ldap_users.suspended IS 'Whether a sync of 0.4.0 or earlier deactivated the account. Later releases use users.deactivated_by.';

CREATE FUNCTION clear_deactivation_sources() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.deactivated_by := NULL;
  RETURN NEW;
END
$$;
COMMENT ON FUNCTION clear_deactivation_sources IS 'Clears deactivated_by. Owner: core.user.';
CREATE TRIGGER users_reactivated BEFORE UPDATE OF deactivated ON users
  FOR EACH ROW WHEN (NOT NEW.deactivated AND NEW.deactivated_by IS NOT NULL) EXECUTE FUNCTION clear_deactivation_sources();
COMMENT ON TRIGGER users_reactivated ON users IS 'Clears deactivated_by. Purpose: rolling upgrade, removed in 0.6.0.';

CREATE FUNCTION record_ldap_deactivation() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE users SET deactivated_by = '{ldap}' WHERE user_id = NEW.user_id AND deactivated AND deactivated_by IS NULL;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION record_ldap_deactivation IS 'Sets users.deactivated_by. Owner: feature.ldap.';
CREATE TRIGGER ldap_user_suspended AFTER UPDATE OF suspended ON ldap_users
  FOR EACH ROW WHEN (NEW.suspended) EXECUTE FUNCTION record_ldap_deactivation();
COMMENT ON TRIGGER ldap_user_suspended ON ldap_users IS 'Sets users.deactivated_by. Purpose: rolling upgrade, removed in 0.6.0.';

CREATE OR REPLACE TRIGGER users_listeners_paused AFTER UPDATE OF deactivated, former, is_guest ON users
  FOR EACH ROW WHEN (NEW.deactivated AND NOT OLD.deactivated OR NEW.former AND NOT OLD.former OR NEW.is_guest AND NOT OLD.is_guest)
  EXECUTE FUNCTION pause_listeners_of_user();
COMMENT ON TRIGGER users_listeners_paused ON users IS 'Pauses the outgoing webhooks of a user who is deactivated, deleted or made a guest.';

-- The latest entry of the audit log names the source of a deactivation. Without one, the source stays unknown.
CALL backfill('audited_deactivations', 'audit_log', 'action = ''user_deactivated'' AND target ~ ''^[0-9]{1,18}$''', $$
  UPDATE users u SET deactivated_by = CASE
    WHEN a.operation ~ '^[A-Z]+ /Users' THEN ARRAY['scim']
    WHEN a.detail = 'expired' THEN ARRAY['expiry']
    WHEN EXISTS (SELECT FROM users m WHERE m.user_id = a.user_id AND m.is_user_manager AND NOT m.is_admin) THEN ARRAY['user_manager'] END
  FROM (SELECT DISTINCT ON (target) * FROM audit_log WHERE ctid = ANY ($1) ORDER BY target, number DESC) a
  WHERE u.user_id = a.target::bigint AND u.deactivated
$$);

CALL backfill('ldap_deactivations', 'users', 'deactivated AND deactivated_by IS NULL', $$
  UPDATE users u SET deactivated_by = '{ldap}'
  WHERE ctid = ANY ($1) AND EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id AND l.suspended)
$$);

CALL backfill('guest_webhooks', 'listeners', 'paused IS NULL', $$
  UPDATE listeners l SET paused = 'owner_lost_access'
  WHERE ctid = ANY ($1) AND EXISTS (SELECT FROM users u WHERE u.user_id = l.made_by AND u.is_guest)
$$);

-- Like held messages, these texts are copied by triggers, so that neither a cascade nor a server of the previous release can lose them.
CREATE VIEW holdable_texts AS
SELECT 'scheduled' AS kind, room_id, scheduled_id AS id, user_id, ARRAY[user_id] AS custodian_ids, file_ids,
  body || jsonb_build_object('scheduled_id', scheduled_id::text, 'send_at', to_char(send_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')) AS content
FROM scheduled_messages WHERE body IS NOT NULL
UNION ALL
-- The author of a name or topic is not stored, so it counts for every member.
SELECT 'rooms', room_id, room_id, 0::bigint,
  ARRAY(SELECT user_id FROM legal_holds h JOIN room_members m USING (user_id) WHERE m.room_id = r.room_id), '{}'::bigint[],
  jsonb_build_object('name', name, 'topic', topic)
FROM rooms r WHERE room_type <> 'direct'
UNION ALL
-- A title often repeats the first message, so it also counts for that message's author.
SELECT 'threads', room_id, thread_seq, user_id,
  ARRAY[user_id, coalesce(
    (SELECT m.user_id FROM messages m WHERE m.room_id = t.room_id AND m.seq = t.thread_seq),
    (SELECT c.sent_by FROM message_changes c WHERE c.room_id = t.room_id AND c.seq = t.thread_seq), user_id)], '{}'::bigint[],
  jsonb_build_object('thread_seq', thread_seq, 'title', title, 'prompts', prompts)
FROM agent_threads t WHERE num_nonnulls(title, prompts) > 0
UNION ALL
SELECT 'reports', room_id, report_id, reporter_id, ARRAY[reporter_id], '{}'::bigint[], jsonb_build_object('seq', seq, 'reason', reason)
FROM reports WHERE reason IS NOT NULL
UNION ALL
SELECT 'profiles', 0::bigint, user_id, user_id, ARRAY[user_id], '{}'::bigint[],
  jsonb_build_object('reading', reading, 'status_emoji', status_emoji, 'status_text', status_text)
FROM profiles WHERE num_nonnulls(reading, status_emoji, status_text) > 0;
COMMENT ON VIEW holdable_texts IS 'The current texts other than messages that legal holds cover, with the columns of held_texts. Owner: feature.compliance.';

CREATE TABLE held_texts (
  number        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  kind          text NOT NULL,
  room_id       bigint NOT NULL,
  user_id       bigint NOT NULL,
  custodian_ids bigint[] NOT NULL,
  file_ids      bigint[] NOT NULL,
  content       jsonb NOT NULL,
  replaced_at   timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE held_texts IS 'Texts other than messages that were changed or deleted under a legal hold. Owner: feature.compliance.';
COMMENT ON COLUMN held_texts.room_id IS '0 for a profile.';
COMMENT ON COLUMN held_texts.user_id IS 'The author, or 0 if unknown.';
COMMENT ON COLUMN held_texts.custodian_ids IS 'The users whose holds cover the text.';

CREATE FUNCTION is_text_held(room bigint, custodians bigint[]) RETURNS boolean LANGUAGE sql STABLE
RETURN EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL AND (room_id = room OR user_id = ANY (custodians)));
COMMENT ON FUNCTION is_text_held IS 'Whether the room or one of the users is under a legal hold. Owner: feature.compliance.';

CREATE FUNCTION hold_text() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  old_row jsonb;
BEGIN
  IF has_holds() THEN
    old_row := to_jsonb(OLD);
    INSERT INTO held_texts (kind, room_id, user_id, custodian_ids, file_ids, content)
    SELECT kind, room_id, user_id, custodian_ids, file_ids, content FROM holdable_texts
    WHERE kind = TG_ARGV[0] AND id = (old_row ->> TG_ARGV[1])::bigint AND room_id = coalesce((old_row ->> 'room_id')::bigint, 0)
      AND user_id = coalesce((old_row ->> 'user_id')::bigint, user_id) AND is_text_held(room_id, custodian_ids);
  END IF;
  RETURN coalesce(NEW, OLD);
END
$$;
COMMENT ON FUNCTION hold_text IS 'Copies a row of holdable_texts before it changes. The arguments are its kind and its ID column. Owner: feature.compliance.';

CREATE TRIGGER scheduled_change_held BEFORE UPDATE OF body ON scheduled_messages
  FOR EACH ROW WHEN (OLD.body IS DISTINCT FROM NEW.body AND NEW.state <> 'sent')
  EXECUTE FUNCTION hold_text('scheduled', 'scheduled_id');
COMMENT ON TRIGGER scheduled_change_held ON scheduled_messages IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';
CREATE TRIGGER scheduled_deletion_held BEFORE DELETE ON scheduled_messages
  FOR EACH ROW WHEN (OLD.body IS NOT NULL)
  EXECUTE FUNCTION hold_text('scheduled', 'scheduled_id');
COMMENT ON TRIGGER scheduled_deletion_held ON scheduled_messages IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE TRIGGER room_change_held BEFORE UPDATE OF name, topic ON rooms
  FOR EACH ROW WHEN ((OLD.name, OLD.topic) IS DISTINCT FROM (NEW.name, NEW.topic))
  EXECUTE FUNCTION hold_text('rooms', 'room_id');
COMMENT ON TRIGGER room_change_held ON rooms IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';
CREATE TRIGGER room_deletion_held BEFORE DELETE ON rooms
  FOR EACH ROW WHEN (OLD.room_type <> 'direct')
  EXECUTE FUNCTION hold_text('rooms', 'room_id');
COMMENT ON TRIGGER room_deletion_held ON rooms IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE TRIGGER thread_change_held BEFORE UPDATE OF title, prompts ON agent_threads
  FOR EACH ROW WHEN ((OLD.title, OLD.prompts) IS DISTINCT FROM (NEW.title, NEW.prompts))
  EXECUTE FUNCTION hold_text('threads', 'thread_seq');
COMMENT ON TRIGGER thread_change_held ON agent_threads IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';
CREATE TRIGGER thread_deletion_held BEFORE DELETE ON agent_threads
  FOR EACH ROW WHEN (num_nonnulls(OLD.title, OLD.prompts) > 0)
  EXECUTE FUNCTION hold_text('threads', 'thread_seq');
COMMENT ON TRIGGER thread_deletion_held ON agent_threads IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE TRIGGER report_change_held BEFORE UPDATE OF reason ON reports
  FOR EACH ROW WHEN (OLD.reason IS DISTINCT FROM NEW.reason)
  EXECUTE FUNCTION hold_text('reports', 'report_id');
COMMENT ON TRIGGER report_change_held ON reports IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE TRIGGER profile_change_held BEFORE UPDATE OF reading, status_emoji, status_text ON profiles
  FOR EACH ROW WHEN ((OLD.reading, OLD.status_emoji, OLD.status_text) IS DISTINCT FROM (NEW.reading, NEW.status_emoji, NEW.status_text))
  EXECUTE FUNCTION hold_text('profiles', 'user_id');
COMMENT ON TRIGGER profile_change_held ON profiles IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';
CREATE TRIGGER profile_deletion_held BEFORE DELETE ON profiles
  FOR EACH ROW WHEN (num_nonnulls(OLD.reading, OLD.status_emoji, OLD.status_text) > 0)
  EXECUTE FUNCTION hold_text('profiles', 'user_id');
COMMENT ON TRIGGER profile_deletion_held ON profiles IS 'Copies the text to held_texts under a legal hold. Purpose: invariant.';

CREATE FUNCTION hold_scheduled_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF has_holds() AND EXISTS (SELECT FROM gone WHERE seq IS NULL) THEN
    INSERT INTO held_files (file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews)
    SELECT file_id, s.room_id, user_id, name, content_type, size, width, height, duration_ms, previews
    FROM gone JOIN (
      SELECT room_id, user_id, unnest(file_ids) AS file_id FROM scheduled_messages WHERE body IS NOT NULL
      UNION ALL SELECT room_id, user_id, unnest(file_ids) FROM held_texts) s USING (file_id, user_id)
    WHERE seq IS NULL AND is_held(s.room_id, user_id) ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION hold_scheduled_files IS 'Copies the deleted files of held scheduled messages to held_files. Owner: feature.compliance.';
CREATE TRIGGER files_of_scheduled_held AFTER DELETE ON files REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT EXECUTE FUNCTION hold_scheduled_files();
COMMENT ON TRIGGER files_of_scheduled_held ON files IS 'Copies the files of scheduled messages to held_files under a legal hold. Purpose: invariant.';

CREATE FUNCTION move_file_usage() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO file_moves (room_id, user_id, files, bytes) VALUES (OLD.room_id, OLD.user_id, -1, -OLD.size), (NEW.room_id, NEW.user_id, 1, NEW.size);
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION move_file_usage IS 'Moves the storage usage of a file to its new room. Owner: feature.attachments.';

CREATE TRIGGER file_room_changed AFTER UPDATE OF room_id ON files
  FOR EACH ROW WHEN (OLD.room_id <> NEW.room_id) EXECUTE FUNCTION move_file_usage();
COMMENT ON TRIGGER file_room_changed ON files IS 'Keeps the storage usage of each room equal to its files. Purpose: invariant.';

-- Bounds the cost of threads with many replies or followers. Triggers maintain all of it, so earlier releases can keep writing.

-- Many replies: counts read blocks of replies instead of single ones.

CREATE TABLE reply_blocks (
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  first_seq bigint NOT NULL,
  covered_seq bigint NOT NULL,
  seqs bigint[] NOT NULL,
  author_ids bigint[] NOT NULL,
  PRIMARY KEY (room_id, thread_seq, first_seq),
  FOREIGN KEY (room_id, thread_seq) REFERENCES message_changes ON DELETE CASCADE
) WITH (fillfactor = 50);
COMMENT ON TABLE reply_blocks IS 'The replies of long threads that are neither deleted nor silent, for unread counts. Owner: core.store.';
COMMENT ON COLUMN reply_blocks.first_seq IS 'The block has the replies from here up to the next block. 0 in the first block.';
COMMENT ON COLUMN reply_blocks.covered_seq IS 'In the last block: later replies are in no block yet.';
COMMENT ON COLUMN reply_blocks.seqs IS 'At most 112, so that the row is stored inline. Ascending.';

CREATE FUNCTION pack_replies(room bigint, thread bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  size CONSTANT integer := 112;
  newest CONSTANT bigint := (SELECT seq FROM message_changes WHERE room_id = room AND thread_seq = thread ORDER BY seq DESC LIMIT 1);
  last reply_blocks;
  all_seqs bigint[];
  all_authors bigint[];
BEGIN
  SELECT * INTO last FROM reply_blocks WHERE room_id = room AND thread_seq = thread ORDER BY first_seq DESC LIMIT 1;
  IF newest > coalesce(last.covered_seq, 0) THEN
    SELECT last.seqs || coalesce(array_agg(seq ORDER BY seq), '{}'), last.author_ids || coalesce(array_agg(author_id ORDER BY seq), '{}')
    INTO all_seqs, all_authors FROM reply_authors(room, thread, coalesce(last.covered_seq, 0));
    INSERT INTO reply_blocks (room_id, thread_seq, first_seq, covered_seq, seqs, author_ids)
    SELECT room, thread, CASE i WHEN 1 THEN coalesce(last.first_seq, 0) ELSE all_seqs[i] END, newest,
      all_seqs[i : i + size - 1], all_authors[i : i + size - 1]
    FROM generate_series(1, greatest(1, cardinality(all_seqs)), size) i
    ON CONFLICT (room_id, thread_seq, first_seq) DO UPDATE
    SET covered_seq = excluded.covered_seq, seqs = excluded.seqs, author_ids = excluded.author_ids;
  END IF;
END
$$;
COMMENT ON FUNCTION pack_replies IS 'Adds the newest replies to reply_blocks. The root''s row of message_changes must be locked. Owner: core.store.';

CREATE FUNCTION unpack_reply() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  -- The backfill packs replies without the room's lock.
  PERFORM FROM message_changes WHERE room_id = OLD.room_id AND seq = OLD.thread_seq FOR NO KEY UPDATE;
  UPDATE reply_blocks SET seqs = array_remove(seqs, OLD.seq),
    author_ids = author_ids[: array_position(seqs, OLD.seq) - 1] || author_ids[array_position(seqs, OLD.seq) + 1 :]
  WHERE room_id = OLD.room_id AND thread_seq = OLD.thread_seq AND OLD.seq = ANY (seqs) AND first_seq = (
    SELECT first_seq FROM reply_blocks WHERE room_id = OLD.room_id AND thread_seq = OLD.thread_seq AND first_seq <= OLD.seq
    ORDER BY first_seq DESC LIMIT 1);
  RETURN NEW;
END
$$;
COMMENT ON FUNCTION unpack_reply IS 'Owner: core.store.';
CREATE TRIGGER message_reply_deleted BEFORE UPDATE OF deleted ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND NOT OLD.deleted AND OLD.thread_seq IS NOT NULL) EXECUTE FUNCTION unpack_reply();
COMMENT ON TRIGGER message_reply_deleted ON message_changes IS 'No writer leaves a deleted reply in reply_blocks. Purpose: invariant.';

CREATE FUNCTION reply_blocks_after(room bigint, thread bigint, after_seq bigint) RETURNS TABLE (seqs bigint[], author_ids bigint[])
LANGUAGE sql STABLE AS $$
  WITH packed AS (
    SELECT * FROM reply_blocks WHERE room_id = room AND thread_seq = thread AND first_seq >= coalesce((
      SELECT first_seq FROM reply_blocks WHERE room_id = room AND thread_seq = thread AND first_seq <= after_seq
      ORDER BY first_seq DESC LIMIT 1), 0))
  SELECT seqs[width_bucket(after_seq, seqs) + 1 :], author_ids[width_bucket(after_seq, seqs) + 1 :] FROM packed
  UNION ALL
  SELECT ARRAY[r.seq], ARRAY[r.author_id]
  FROM (SELECT greatest(after_seq, max(covered_seq)) AS seq FROM packed) covered
  CROSS JOIN LATERAL (SELECT * FROM reply_authors(room, thread, covered.seq) OFFSET 0) r
$$;
COMMENT ON FUNCTION reply_blocks_after IS 'Returns the replies of reply_authors, as arrays. Owner: core.store.';

CREATE FUNCTION count_unread_replies(room bigint, thread bigint, member bigint, after_seq bigint) RETURNS integer
LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (SELECT coalesce(sum(cardinality(array_remove(author_ids, member))), 0) FROM reply_blocks_after(room, thread, after_seq));
END
$$;
COMMENT ON FUNCTION count_unread_replies IS 'Owner: core.store.';

CREATE OR REPLACE FUNCTION load_thread_state() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  summary bigint[];
BEGIN
  IF TG_OP = 'INSERT' THEN
    PERFORM FROM rooms WHERE room_id = NEW.room_id FOR NO KEY UPDATE;
  END IF;
  SELECT replies INTO summary FROM message_changes WHERE NEW.follows AND room_id = NEW.room_id AND seq = NEW.thread_seq;
  NEW.last_reply_ms := summary[3];
  NEW.unread_replies := CASE WHEN summary[2] > NEW.read_seq
    THEN count_unread_replies(NEW.room_id, NEW.thread_seq, NEW.user_id, NEW.read_seq) ELSE 0 END;
  RETURN NEW;
END
$$;

-- The statement for the author of a reply sets both columns itself.
CREATE OR REPLACE TRIGGER thread_follower_added BEFORE INSERT ON thread_followers
  FOR EACH ROW WHEN (NEW.follows AND NEW.last_reply_ms IS NULL) EXECUTE FUNCTION load_thread_state();
CREATE OR REPLACE TRIGGER thread_follower_changed BEFORE UPDATE OF follows, read_seq ON thread_followers
  FOR EACH ROW WHEN ((OLD.follows <> NEW.follows OR NEW.follows AND OLD.read_seq <> NEW.read_seq)
    AND OLD.last_reply_ms IS NOT DISTINCT FROM NEW.last_reply_ms) EXECUTE FUNCTION load_thread_state();

-- Many followers: a reply marks the thread as outdated instead of updating each of them.

CREATE TABLE large_threads (
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  follower_ids bigint[] NOT NULL,
  PRIMARY KEY (room_id, thread_seq)
);
COMMENT ON TABLE large_threads IS 'The followers of each thread that has had more than 16, in one row. Owner: core.store.';

CREATE TABLE outdated_threads (
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  changed_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (room_id, thread_seq)
);
COMMENT ON TABLE outdated_threads IS 'Large threads with recent replies, whose last_reply_ms and unread_replies in thread_followers are not valid. Owner: core.store.';

CREATE FUNCTION detect_large_thread(room bigint, thread bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM thread_followers WHERE room_id = room AND thread_seq = thread AND follows OFFSET 16) THEN
    RETURN false;
  END IF;
  -- Unfollowing does not lock the room, so the rows are locked.
  INSERT INTO large_threads (room_id, thread_seq, follower_ids)
  VALUES (room, thread, ARRAY(SELECT user_id FROM thread_followers WHERE room_id = room AND thread_seq = thread AND follows FOR SHARE))
  ON CONFLICT DO NOTHING;
  RETURN true;
END
$$;
COMMENT ON FUNCTION detect_large_thread IS 'Returns whether a thread has many followers, and then adds it to large_threads. Owner: core.store.';

CREATE FUNCTION list_follower() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT NEW.follows THEN
    UPDATE large_threads SET follower_ids = array_remove(follower_ids, NEW.user_id) WHERE room_id = NEW.room_id AND thread_seq = NEW.thread_seq;
    RETURN NULL;
  END IF;
  PERFORM FROM large_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.thread_seq;
  IF FOUND OR detect_large_thread(NEW.room_id, NEW.thread_seq) THEN
    UPDATE large_threads SET follower_ids = follower_ids || NEW.user_id
    WHERE room_id = NEW.room_id AND thread_seq = NEW.thread_seq AND NEW.user_id <> ALL (follower_ids);
  END IF;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION list_follower IS 'Owner: core.store.';
CREATE TRIGGER large_thread_follower_added AFTER INSERT ON thread_followers FOR EACH ROW WHEN (NEW.follows) EXECUTE FUNCTION list_follower();
COMMENT ON TRIGGER large_thread_follower_added ON thread_followers IS 'Keeps large_threads equal to the followers. Purpose: invariant.';
CREATE TRIGGER large_thread_follower_changed AFTER UPDATE OF follows ON thread_followers
  FOR EACH ROW WHEN (OLD.follows <> NEW.follows) EXECUTE FUNCTION list_follower();
COMMENT ON TRIGGER large_thread_follower_changed ON thread_followers IS 'Keeps large_threads equal to the followers. Purpose: invariant.';

CREATE FUNCTION unlist_followers() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  thread record;
BEGIN
  FOR thread IN SELECT room_id, thread_seq, array_agg(user_id) AS user_ids FROM gone GROUP BY 1, 2 ORDER BY 1, 2 LOOP
    UPDATE large_threads SET follower_ids = ARRAY(SELECT unnest(follower_ids) EXCEPT SELECT unnest(thread.user_ids))
    WHERE room_id = thread.room_id AND thread_seq = thread.thread_seq;
    DELETE FROM large_threads WHERE FOUND AND room_id = thread.room_id AND thread_seq = thread.thread_seq AND follower_ids = '{}';
  END LOOP;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION unlist_followers IS 'Owner: core.store.';
CREATE TRIGGER large_thread_followers_removed AFTER DELETE ON thread_followers REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT EXECUTE FUNCTION unlist_followers();
COMMENT ON TRIGGER large_thread_followers_removed ON thread_followers IS 'Keeps large_threads equal to the followers. Purpose: invariant.';

CREATE FUNCTION has_legacy_thread_readers() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name ~ '^kodama($| |-server($| )|/0\.[0-4]\.)');
END
$$;
COMMENT ON FUNCTION has_legacy_thread_readers IS 'Whether a process of 0.4.0 or earlier is connected. It ignores outdated_threads, and sends state frames to former members. Owner: core.store.';

CREATE FUNCTION recount_thread(room bigint, thread bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  reply_ms CONSTANT bigint := (SELECT replies[3] FROM message_changes WHERE room_id = room AND seq = thread);
  all_seqs bigint[];
  all_authors bigint[];
BEGIN
  SELECT coalesce(array_agg(seq ORDER BY seq), '{}'), coalesce(array_agg(author_id ORDER BY seq), '{}') INTO all_seqs, all_authors
  FROM reply_blocks_after(room, thread, 0), unnest(seqs, author_ids) AS r (seq, author_id);
  -- width_bucket is a binary search: it returns how many of the replies the follower has read.
  UPDATE thread_followers
  SET last_reply_ms = reply_ms, unread_replies = cardinality(array_remove(all_authors[width_bucket(read_seq, all_seqs) + 1 :], user_id))
  WHERE room_id = room AND thread_seq = thread AND follows;
END
$$;
COMMENT ON FUNCTION recount_thread IS 'Sets last_reply_ms and unread_replies of all followers. The room must be locked. Owner: core.store.';

CREATE OR REPLACE FUNCTION update_thread_followers() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  has_grown CONSTANT boolean := coalesce(NEW.replies[1], 0) > coalesce(OLD.replies[1], 0);
  seqs bigint[];
  authors bigint[];
  updated bigint;
BEGIN
  -- Leaves at most 15 replies of a long thread unpacked.
  IF NEW.replies[1] >= 32 AND NOT (has_grown AND NEW.replies[1] / 16 = coalesce(OLD.replies[1], 0) / 16) THEN
    PERFORM pack_replies(NEW.room_id, NEW.seq);
  END IF;
  IF EXISTS (SELECT FROM large_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.seq) THEN
    IF NOT has_legacy_thread_readers() THEN
      INSERT INTO outdated_threads (room_id, thread_seq) VALUES (NEW.room_id, NEW.seq)
      ON CONFLICT (room_id, thread_seq) DO UPDATE SET changed_at = excluded.changed_at;
      INSERT INTO change_log (topic, ids)
      SELECT 'state_threads', array_agg(ARRAY[user_id, room_id, 0]) FROM large_threads, unnest(follower_ids) AS user_id
      WHERE logs_private_state() AND room_id = NEW.room_id AND thread_seq = NEW.seq HAVING count(*) > 0;
      RETURN NULL;
    END IF;
    DELETE FROM outdated_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.seq;
    IF FOUND THEN
      PERFORM recount_thread(NEW.room_id, NEW.seq);
      RETURN NULL;
    END IF;
  END IF;
  IF NOT has_grown THEN
    PERFORM recount_thread(NEW.room_id, NEW.seq);
    RETURN NULL;
  END IF;
  SELECT coalesce(array_agg(seq ORDER BY seq), '{}'), coalesce(array_agg(author_id ORDER BY seq), '{}') INTO seqs, authors
  FROM reply_authors(NEW.room_id, NEW.seq, coalesce(OLD.replies[2], 0));
  -- The row of the last reply's author is already current.
  UPDATE thread_followers SET last_reply_ms = NEW.replies[3],
    unread_replies = CASE WHEN OLD.replies IS NULL THEN 0 ELSE unread_replies END
      + cardinality(array_remove(authors[width_bucket(read_seq, seqs) + 1 :], user_id))
  WHERE room_id = NEW.room_id AND thread_seq = NEW.seq AND follows
    AND (read_seq < NEW.replies[2] OR last_reply_ms IS DISTINCT FROM NEW.replies[3]);
  -- The backfill omits threads without replies.
  GET DIAGNOSTICS updated = ROW_COUNT;
  IF updated > 16 AND OLD.replies IS NULL THEN
    PERFORM detect_large_thread(NEW.room_id, NEW.seq);
  END IF;
  RETURN NULL;
END
$$;

CREATE FUNCTION unread_threads(room bigint, member bigint) RETURNS bigint[] LANGUAGE plpgsql STABLE AS $$
DECLARE
  outdated CONSTANT bigint[] := ARRAY(SELECT thread_seq FROM outdated_threads WHERE room_id = room);
BEGIN
  RETURN ARRAY(
    SELECT thread_seq FROM thread_followers WHERE user_id = member AND room_id = room AND unread_replies > 0 AND thread_seq <> ALL (outdated)
    UNION ALL
    SELECT o.seq FROM unnest(outdated) AS o (seq)
    CROSS JOIN LATERAL (SELECT follows, read_seq FROM thread_followers WHERE room_id = room AND thread_seq = o.seq AND user_id = member OFFSET 0) f
    WHERE f.follows AND EXISTS (SELECT FROM reply_blocks_after(room, o.seq, f.read_seq) WHERE array_remove(author_ids, member) <> '{}'));
END
$$;
COMMENT ON FUNCTION unread_threads IS 'Returns the followed threads of a room that have unread replies. Owner: core.store.';

-- As in V97, but skips a final run of replies, and reads the details of consecutive own messages in one index scan.
CREATE OR REPLACE FUNCTION own_messages(room bigint, member bigint, after_seq bigint, up_to bigint) RETURNS bigint
LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
DECLARE
  few CONSTANT integer := 20;
  last_shown bigint;
  seqs bigint[];
BEGIN
  IF up_to - after_seq > few THEN
    seqs := ARRAY(SELECT seq FROM messages WHERE room_id = room AND user_id = member ORDER BY client_id LIMIT 20);
  END IF;
  IF seqs IS NULL OR cardinality(seqs) = few THEN
    IF up_to - after_seq > 200 THEN
      SELECT shown_seq INTO last_shown FROM message_changes WHERE room_id = room AND seq = up_to;
    END IF;
    seqs := ARRAY(
      SELECT seq FROM messages
      WHERE room_id = room AND seq > greatest(after_seq, up_to - 1000) AND seq <= least(up_to, last_shown) AND user_id + 0 = member ORDER BY seq);
  END IF;
  seqs := seqs || (SELECT recent_seqs FROM remote_authors WHERE room_id = room AND user_id = member);
  IF after_seq >= ALL (seqs) THEN
    RETURN 0;
  END IF;
  seqs := ARRAY(SELECT seq FROM unnest(seqs) AS seq WHERE seq > after_seq AND seq <= least(up_to, last_shown));
  RETURN (
    SELECT count(DISTINCT own.seq) FROM rooms r, unnest(seqs) AS own (seq)
    WHERE r.room_id = room AND own.seq > r.expired_seq
      AND (NOT r.has_details OR own.seq NOT IN (
        SELECT c.seq FROM unnest((SELECT range_agg(int8range(seq, seq + 1)) FROM unnest(seqs) AS seq)) AS run, LATERAL (
          SELECT seq FROM message_changes
          WHERE room_id = room AND seq >= lower(run) AND seq < upper(run) AND (deleted OR skipped IS NOT NULL) ORDER BY seq OFFSET 0) c))
      AND (r.own_unread_until IS NULL OR NOT EXISTS (
        SELECT FROM messages WHERE room_id = room AND seq = own.seq AND accepted_at < r.own_unread_until OFFSET 0)));
END
$$;

-- The backfill and indexes for V152.

CALL backfill('long_threads', 'message_changes', 'replies IS NOT NULL', $$
  SELECT CASE WHEN replies[1] >= 32 THEN pack_replies(room_id, seq) END, detect_large_thread(room_id, seq)
  FROM message_changes WHERE ctid = ANY ($1)
$$);

-- The first entry of a run of thread replies is its last reply.
CREATE INDEX IF NOT EXISTS message_changes_reply_runs ON message_changes (room_id, shown_seq, seq DESC) WHERE shown_seq IS NOT NULL;

-- Unread counts do not need the deleted thread replies.
CREATE INDEX IF NOT EXISTS message_changes_deleted_in_room ON message_changes (room_id, seq) WHERE deleted AND skipped IS NULL;
DROP INDEX IF EXISTS message_changes_deleted;

-- The orders and the text search of the administrators' user list. The expressions are the fragments of Sql.sql.
CREATE INDEX IF NOT EXISTS users_by_name
ON users (left(coalesce(split_part(search_key, E'\n', 2), display_key), 40), user_id);
CREATE INDEX IF NOT EXISTS users_by_username ON users (left(username_key, 40), user_id);
CREATE INDEX IF NOT EXISTS users_by_role
ON users ((CASE WHEN is_bot THEN '5' WHEN is_admin THEN '1' WHEN is_user_manager THEN '2' WHEN is_guest THEN '4' ELSE '3' END), user_id)
INCLUDE (is_bot, is_admin, is_user_manager, is_guest, deactivated, former);
CREATE INDEX IF NOT EXISTS users_by_status ON users ((deactivated::text), user_id) INCLUDE (deactivated);
CREATE INDEX IF NOT EXISTS users_account_texts
ON users USING gin (name_parts(username_key || display_key || coalesce(lower(email), ''))) WITH (gin_pending_list_limit = 64);
CREATE INDEX IF NOT EXISTS refresh_families_starts ON refresh_families (family_id) INCLUDE (user_id, created_at);

-- A message changes no indexed column of its room, so that update stays heap-only.
CREATE INDEX IF NOT EXISTS rooms_names
ON rooms USING gin (name_parts(coalesce(search_key, E'\n' || name_key || E'\n'))) WITH (gin_pending_list_limit = 64) WHERE room_type <> 'direct';
CREATE INDEX IF NOT EXISTS user_groups_names ON user_groups USING gin (name_parts(search_key)) WITH (gin_pending_list_limit = 64);
CREATE INDEX IF NOT EXISTS file_figures_by_size ON file_figures (bytes, id) WHERE kind = 'room' AND bytes > 0;
CREATE INDEX IF NOT EXISTS room_bans_by_user ON room_bans (user_id);

-- The condition keeps the planner from choosing this index for other statements about a room's members.
CREATE INDEX IF NOT EXISTS room_members_by_seniority ON room_members (room_id, role, joined_at, user_id)
WHERE left_at IS NULL AND role <> 'owner';
CREATE INDEX IF NOT EXISTS room_members_owners ON room_members (room_id) INCLUDE (user_id) WHERE role = 'owner';
DROP INDEX IF EXISTS room_members_owner;

-- One index for each filter of the audit log. A target or detail is indexed only if it is short enough to be an ID.
CREATE INDEX IF NOT EXISTS audit_log_by_action ON audit_log (action, number);
CREATE INDEX IF NOT EXISTS audit_log_by_user ON audit_log (user_id, number) WHERE user_id IS NOT NULL;
CREATE INDEX IF NOT EXISTS audit_log_by_issuer ON audit_log (issuer_id, number) WHERE issuer_id IS NOT NULL;
CREATE INDEX IF NOT EXISTS audit_log_by_target ON audit_log (target, number) WHERE length(target) < 20;
CREATE INDEX IF NOT EXISTS audit_log_by_detail ON audit_log (detail, number) WHERE length(detail) < 20;
CREATE INDEX IF NOT EXISTS audit_log_by_first_room ON audit_log ((room_ids[1]), number) WHERE room_ids[1] IS NOT NULL;
CREATE INDEX IF NOT EXISTS audit_log_by_other_rooms ON audit_log USING gin ((room_ids[2:])) WITH (fastupdate = off)
WHERE room_ids[2] IS NOT NULL;
CREATE INDEX IF NOT EXISTS audit_log_times ON audit_log (at) INCLUDE (number);
DROP INDEX IF EXISTS audit_log_by_time;

-- Generic plans do not use the statistics of these expressions. Without this, every ANALYZE would split up to 30,000 names.
ALTER INDEX rooms_names ALTER COLUMN 1 SET STATISTICS 0;
ALTER INDEX users_account_texts ALTER COLUMN 1 SET STATISTICS 0;
ALTER INDEX user_groups_names ALTER COLUMN 1 SET STATISTICS 0;

-- A server of 0.4.0 leaves these columns unchanged when it updates a profile, and deletes them with the row when it erases a user.
ALTER TABLE profiles
  ADD COLUMN job_title text,
  ADD COLUMN department text,
  ADD COLUMN phone text,
  ADD COLUMN job_title_source text,
  ADD COLUMN department_source text,
  ADD COLUMN phone_source text,
  ADD COLUMN job_key text;
COMMENT ON TABLE profiles IS 'Phonetic names, job titles, departments, phone numbers, statuses and working hours. Owner: core.user.';
COMMENT ON COLUMN profiles.job_title_source IS 'ldap or scim if the value is synced, and otherwise null. The other sources are alike.';
COMMENT ON COLUMN profiles.job_key IS 'The folded job title and department, for substring search.';

ALTER TABLE scim_users ADD COLUMN copied_version timestamptz;
COMMENT ON COLUMN scim_users.copied_version IS 'The modified_at of the attributes that were last copied to the profile. A server of 0.4.0 does not set it.';

CREATE OR REPLACE VIEW holdable_texts AS
SELECT 'scheduled' AS kind, room_id, scheduled_id AS id, user_id, ARRAY[user_id] AS custodian_ids, file_ids,
  body || jsonb_build_object('scheduled_id', scheduled_id::text, 'send_at', to_char(send_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')) AS content
FROM scheduled_messages WHERE body IS NOT NULL
UNION ALL
-- The author of a name or topic is not stored, so it counts for every member.
SELECT 'rooms', room_id, room_id, 0::bigint,
  ARRAY(SELECT user_id FROM legal_holds h JOIN room_members m USING (user_id) WHERE m.room_id = r.room_id), '{}'::bigint[],
  jsonb_build_object('name', name, 'topic', topic)
FROM rooms r WHERE room_type <> 'direct'
UNION ALL
-- A title often repeats the first message, so it also counts for that message's author.
SELECT 'threads', room_id, thread_seq, user_id,
  ARRAY[user_id, coalesce(
    (SELECT m.user_id FROM messages m WHERE m.room_id = t.room_id AND m.seq = t.thread_seq),
    (SELECT c.sent_by FROM message_changes c WHERE c.room_id = t.room_id AND c.seq = t.thread_seq), user_id)], '{}'::bigint[],
  jsonb_build_object('thread_seq', thread_seq, 'title', title, 'prompts', prompts)
FROM agent_threads t WHERE num_nonnulls(title, prompts) > 0
UNION ALL
SELECT 'reports', room_id, report_id, reporter_id, ARRAY[reporter_id], '{}'::bigint[], jsonb_build_object('seq', seq, 'reason', reason)
FROM reports WHERE reason IS NOT NULL
UNION ALL
SELECT 'profiles', 0::bigint, user_id, user_id, ARRAY[user_id], '{}'::bigint[],
  jsonb_build_object('reading', reading, 'status_emoji', status_emoji, 'status_text', status_text)
    || jsonb_strip_nulls(jsonb_build_object('job_title', job_title, 'department', department, 'phone', phone))
FROM profiles WHERE num_nonnulls(reading, status_emoji, status_text, job_title, department, phone) > 0;

CREATE OR REPLACE TRIGGER profile_change_held BEFORE UPDATE OF reading, status_emoji, status_text, job_title, department, phone ON profiles
  FOR EACH ROW WHEN ((OLD.reading, OLD.status_emoji, OLD.status_text, OLD.job_title, OLD.department, OLD.phone)
    IS DISTINCT FROM (NEW.reading, NEW.status_emoji, NEW.status_text, NEW.job_title, NEW.department, NEW.phone))
  EXECUTE FUNCTION hold_text('profiles', 'user_id');
CREATE OR REPLACE TRIGGER profile_deletion_held BEFORE DELETE ON profiles
  FOR EACH ROW WHEN (num_nonnulls(OLD.reading, OLD.status_emoji, OLD.status_text, OLD.job_title, OLD.department, OLD.phone) > 0)
  EXECUTE FUNCTION hold_text('profiles', 'user_id');

-- The order of the user directory. The expression is the fragment directory_order of Sql.sql.
CREATE INDEX IF NOT EXISTS users_in_directory_order ON users (
  left(coalesce(split_part(search_key, E'\n', CASE WHEN ascii(substr(search_key, 2)) BETWEEN 13312 AND 40959 THEN -2 ELSE 2 END), display_key), 40),
  user_id);
CREATE INDEX IF NOT EXISTS profiles_jobs ON profiles USING gin (name_parts(job_key)) WITH (gin_pending_list_limit = 64)
WHERE job_key IS NOT NULL;
CREATE INDEX IF NOT EXISTS scim_users_not_copied ON scim_users (user_id) WHERE copied_version IS DISTINCT FROM modified_at;

-- See V155.
ALTER INDEX profiles_jobs ALTER COLUMN 1 SET STATISTICS 0;

CREATE TABLE file_texts (
  file_id bigint PRIMARY KEY REFERENCES files ON DELETE CASCADE,
  number bigint NOT NULL UNIQUE,
  passages text[] NOT NULL,
  pages integer[] NOT NULL
);
COMMENT ON TABLE file_texts IS 'The text that was extracted from attached files, for search. Owner: feature.attachments.';
COMMENT ON COLUMN file_texts.number IS 'Increases in commit order, also across a restore. Search indexers follow it.';
COMMENT ON COLUMN file_texts.pages IS 'The page number of each passage. Empty for a format without pages.';

CREATE TRIGGER log_file_texts AFTER INSERT OR UPDATE ON file_texts FOR EACH ROW EXECUTE FUNCTION log_change('file_texts');
COMMENT ON TRIGGER log_file_texts ON file_texts IS 'Logs the topic file_texts. Purpose: change signal.';

-- The default queues the existing files, and those that a server of 0.4.0 attaches.
ALTER TABLE files
  ADD COLUMN text_attempts integer NOT NULL DEFAULT 0,
  ADD COLUMN text_retry_at timestamptz;
COMMENT ON COLUMN files.text_attempts IS 'The number of attempts to extract the text. -1 if the virus scanner rejected the file, which is queued again once it is clean.';
COMMENT ON COLUMN files.text_retry_at IS 'When the text extraction is repeated. Null before the first attempt and after the last.';

CREATE TRIGGER log_files_awaiting_text AFTER INSERT OR UPDATE OF seq, is_clean, text_attempts ON files FOR EACH ROW
  WHEN (NEW.seq IS NOT NULL AND (NEW.text_attempts = 0 OR (NEW.text_attempts = -1 AND NEW.is_clean)) AND NEW.content_type !~ '^(image|audio|video)/')
  EXECUTE FUNCTION log_change('files_awaiting_text');
COMMENT ON TRIGGER log_files_awaiting_text ON files IS 'Logs the topic files_awaiting_text. Purpose: change signal.';

-- A claim also changes text_attempts. Its lease is long enough for the periodic run to find it.
CREATE TRIGGER log_text_retries AFTER UPDATE OF text_retry_at ON files FOR EACH ROW
  WHEN (NEW.text_retry_at IS NOT NULL AND NEW.text_attempts = OLD.text_attempts)
  EXECUTE FUNCTION log_change('text_retries');
COMMENT ON TRIGGER log_text_retries ON files IS 'Logs the topic text_retries. Purpose: change signal.';

CREATE INDEX IF NOT EXISTS files_awaiting_text ON files (created_at)
WHERE seq IS NOT NULL AND (text_attempts = 0 OR (text_attempts = -1 AND is_clean)) AND content_type !~ '^(image|audio|video)/';
CREATE INDEX IF NOT EXISTS files_text_retries ON files (text_retry_at) WHERE text_retry_at IS NOT NULL;
ANALYZE files;

ALTER TABLE rooms
  ADD COLUMN managed boolean NOT NULL DEFAULT false,
  ADD COLUMN data text;
COMMENT ON COLUMN rooms.managed IS 'True for a group that has no owner, and that only the backend of an application changes. Set at creation.';
COMMENT ON COLUMN rooms.data IS 'The application data, as a JSON object.';

ALTER TABLE users ADD COLUMN is_managed boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN users.is_managed IS 'True for a guest whose profile only the backend of an application changes.';

-- A server of 0.4.0 deletes the data with the row when it erases a user.
ALTER TABLE profiles ADD COLUMN data text;
COMMENT ON COLUMN profiles.data IS 'The application data, as a JSON object.';

CREATE OR REPLACE VIEW holdable_texts AS
SELECT 'scheduled' AS kind, room_id, scheduled_id AS id, user_id, ARRAY[user_id] AS custodian_ids, file_ids,
  body || jsonb_build_object('scheduled_id', scheduled_id::text, 'send_at', to_char(send_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')) AS content
FROM scheduled_messages WHERE body IS NOT NULL
UNION ALL
-- The author of a name or topic is not stored, so it counts for every member.
SELECT 'rooms', room_id, room_id, 0::bigint,
  ARRAY(SELECT user_id FROM legal_holds h JOIN room_members m USING (user_id) WHERE m.room_id = r.room_id), '{}'::bigint[],
  jsonb_build_object('name', name, 'topic', topic)
    || CASE WHEN data IS NULL THEN '{}' ELSE jsonb_build_object('data', data::jsonb) END
FROM rooms r WHERE room_type <> 'direct'
UNION ALL
-- A title often repeats the first message, so it also counts for that message's author.
SELECT 'threads', room_id, thread_seq, user_id,
  ARRAY[user_id, coalesce(
    (SELECT m.user_id FROM messages m WHERE m.room_id = t.room_id AND m.seq = t.thread_seq),
    (SELECT c.sent_by FROM message_changes c WHERE c.room_id = t.room_id AND c.seq = t.thread_seq), user_id)], '{}'::bigint[],
  jsonb_build_object('thread_seq', thread_seq, 'title', title, 'prompts', prompts)
FROM agent_threads t WHERE num_nonnulls(title, prompts) > 0
UNION ALL
SELECT 'reports', room_id, report_id, reporter_id, ARRAY[reporter_id], '{}'::bigint[], jsonb_build_object('seq', seq, 'reason', reason)
FROM reports WHERE reason IS NOT NULL
UNION ALL
SELECT 'profiles', 0::bigint, user_id, user_id, ARRAY[user_id], '{}'::bigint[],
  jsonb_build_object('reading', reading, 'status_emoji', status_emoji, 'status_text', status_text)
    || jsonb_strip_nulls(jsonb_build_object('job_title', job_title, 'department', department, 'phone', phone))
    || CASE WHEN data IS NULL THEN '{}' ELSE jsonb_build_object('data', data::jsonb) END
FROM profiles WHERE num_nonnulls(reading, status_emoji, status_text, job_title, department, phone, data) > 0;

CREATE OR REPLACE TRIGGER room_change_held BEFORE UPDATE OF name, topic, data ON rooms
  FOR EACH ROW WHEN ((OLD.name, OLD.topic, OLD.data) IS DISTINCT FROM (NEW.name, NEW.topic, NEW.data))
  EXECUTE FUNCTION hold_text('rooms', 'room_id');
CREATE OR REPLACE TRIGGER profile_change_held BEFORE UPDATE OF reading, status_emoji, status_text, job_title, department, phone, data ON profiles
  FOR EACH ROW WHEN ((OLD.reading, OLD.status_emoji, OLD.status_text, OLD.job_title, OLD.department, OLD.phone, OLD.data)
    IS DISTINCT FROM (NEW.reading, NEW.status_emoji, NEW.status_text, NEW.job_title, NEW.department, NEW.phone, NEW.data))
  EXECUTE FUNCTION hold_text('profiles', 'user_id');
CREATE OR REPLACE TRIGGER profile_deletion_held BEFORE DELETE ON profiles
  FOR EACH ROW WHEN (num_nonnulls(OLD.reading, OLD.status_emoji, OLD.status_text, OLD.job_title, OLD.department, OLD.phone, OLD.data) > 0)
  EXECUTE FUNCTION hold_text('profiles', 'user_id');

COMMENT ON COLUMN listeners.made_by IS 'The owner, whose access the webhook depends on. 0 for the checkpoint of the backend''s webhook in a managed room.';

CREATE INDEX IF NOT EXISTS listeners_due ON listeners (due_at);
