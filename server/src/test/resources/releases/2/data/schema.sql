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

-- Flyway's own.
CREATE TABLE flyway_schema_history (installed_rank integer NOT NULL, version character varying(50), description character varying(200) NOT NULL, type character varying(20) NOT NULL, script character varying(1000) NOT NULL, checksum integer, installed_by character varying(100) NOT NULL, installed_on timestamp without time zone NOT NULL DEFAULT now(), execution_time integer NOT NULL, success boolean NOT NULL);
ALTER TABLE flyway_schema_history ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
CREATE INDEX flyway_schema_history_s_idx ON public.flyway_schema_history USING btree (success);
