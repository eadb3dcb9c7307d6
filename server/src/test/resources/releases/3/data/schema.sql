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

-- Flyway's own.
CREATE TABLE flyway_schema_history (installed_rank integer NOT NULL, version character varying(50), description character varying(200) NOT NULL, type character varying(20) NOT NULL, script character varying(1000) NOT NULL, checksum integer, installed_by character varying(100) NOT NULL, installed_on timestamp without time zone NOT NULL DEFAULT now(), execution_time integer NOT NULL, success boolean NOT NULL);
ALTER TABLE flyway_schema_history ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
CREATE INDEX flyway_schema_history_s_idx ON public.flyway_schema_history USING btree (success);
