-- The current database objects of core.store. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The periods between restarts, failovers and restores that led to this database.
CREATE TABLE database_epochs (
  -- The start in microseconds since 1970, but always higher than all earlier epochs.
  epoch bigint NOT NULL,
  -- The value of database_instance() during the epoch.
  instance bigint NOT NULL,
  CONSTRAINT database_epochs_pkey PRIMARY KEY (epoch),
  CONSTRAINT database_epochs_instance_key UNIQUE (instance)
);
-- Trigger log_epochs: core.store

-- The followers of each thread that has had more than 16, in one row.
CREATE TABLE large_threads (
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  follower_ids bigint[] NOT NULL,
  CONSTRAINT large_threads_pkey PRIMARY KEY (room_id, thread_seq)
);

-- The users that each message mentions.
CREATE TABLE mentions (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  -- 0 is @all.
  user_id bigint NOT NULL,
  message_id bigint NOT NULL,
  rev bigint,
  -- False after an edit removed the mention, so that it never notifies twice.
  is_on boolean NOT NULL DEFAULT true,
  -- Replaces seq in the unread state: the room's next seq for an edit, and 0 for an import.
  "position" bigint,
  -- The author of the message, or the editor who added the mention to a note.
  author_id bigint,
  -- The mentioned groups that contained the user. 0 is @here.
  via_groups bigint[],
  -- The time of the message, or of the edit that added the mention to a note.
  sent_at timestamptz,
  -- Whether the message contains one of the user's keywords.
  via_keyword boolean NOT NULL DEFAULT false,
  CONSTRAINT mentions_pkey PRIMARY KEY (room_id, seq, user_id)
);
CREATE INDEX mentions_by_edit ON mentions (room_id, rev) WHERE rev IS NOT NULL;
CREATE INDEX mentions_by_position ON mentions (room_id, user_id, COALESCE("position", seq)) WHERE is_on;
CREATE INDEX mentions_of_all_by_time ON mentions (room_id, sent_at, message_id) WHERE is_on AND user_id = 0;
CREATE INDEX mentions_of_user_by_time ON mentions (user_id, sent_at, message_id) WHERE is_on AND user_id > 0;
-- Trigger log_state_mentions: core.store
-- Trigger log_state_mentions_removed: core.store
-- Trigger mention_timed: core.store

-- The current state of a message other than its text. A plain, unchanged message has no row.
CREATE TABLE message_changes (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  -- The room's revision at the last change. Null if unchanged since sending.
  rev bigint,
  edited_at timestamptz,
  pinned_at timestamptz,
  deleted boolean NOT NULL DEFAULT false,
  -- The count and the last three users of each reaction.
  reactions jsonb,
  quote_seq bigint,
  thread_seq bigint,
  -- Whether a thread reply also appears in the room.
  in_room boolean,
  quiet boolean,
  -- Triples of start, end and user ID. User 0 is @all.
  mentions bigint[],
  -- The thread's reply count, newest seq, its time in milliseconds, and the last three authors.
  replies bigint[],
  -- For a message that is never unread, the number of such messages up to it.
  skipped bigint,
  -- For a thread reply, the newest earlier message that appears in the room.
  shown_seq bigint,
  files jsonb,
  buttons jsonb,
  -- The author, if the message is in Cassandra.
  sent_by bigint,
  sent_at timestamptz,
  changed_at timestamptz,
  -- Polls, forwards, link previews and other properties, as MessageExtrasJson writes them.
  extras jsonb,
  CONSTRAINT message_changes_pkey PRIMARY KEY (room_id, seq),
  CONSTRAINT message_changes_rev UNIQUE (room_id, rev)
) WITH (fillfactor=80);
CREATE INDEX message_changes_deleted_in_room ON message_changes (room_id, seq) WHERE deleted AND skipped IS NULL;
CREATE INDEX message_changes_pinned ON message_changes (room_id, pinned_at) WHERE pinned_at IS NOT NULL;
CREATE INDEX message_changes_polls ON message_changes (room_id, seq) WHERE (extras -> 'poll'::text) IS NOT NULL;
CREATE INDEX message_changes_reply_runs ON message_changes (room_id, shown_seq, seq DESC) WHERE shown_seq IS NOT NULL;
CREATE INDEX message_changes_skipped ON message_changes (room_id, seq) WHERE skipped IS NOT NULL;
CREATE INDEX message_changes_streaming ON message_changes (room_id, seq) WHERE (extras -> 'streaming'::text) IS NOT NULL;
CREATE INDEX message_changes_thread ON message_changes (room_id, thread_seq, seq) WHERE thread_seq IS NOT NULL;
-- Trigger bot_message_changed: feature.slack
-- Trigger link_images_deleted: feature.linkpreviews
-- Trigger message_change_timed: core.store
-- Trigger message_details_cleared: core.store
-- Trigger message_files_deleted: feature.attachments
-- Trigger message_files_removed: feature.attachments
-- Trigger message_mentions_added: core.store
-- Trigger message_mentions_changed: core.store
-- Trigger message_reply_deleted: core.store
-- Trigger message_sent_extras_deleted: core.store
-- Trigger message_sent_extras_removed: core.store
-- Trigger message_version_held: feature.compliance
-- Trigger thread_replies_changed: core.store
-- Trigger thread_started: core.store

-- Each user's votes and confirmations.
CREATE TABLE message_responses (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  user_id bigint NOT NULL,
  rev bigint NOT NULL,
  -- Bit i is option i. 1 is a confirmation, and 0 a withdrawal.
  choices integer NOT NULL,
  kind text NOT NULL,
  -- The value of users.vote_scope at the time of the vote.
  vote_scope uuid DEFAULT '00000000-0000-0000-0000-000000000000'::uuid,
  -- The ids of the session, token or API key that cast an anonymous vote. Not a secret.
  credential text,
  CONSTRAINT message_responses_pkey PRIMARY KEY (room_id, seq, user_id, kind)
);
CREATE INDEX message_responses_rev ON message_responses (room_id, rev);
-- Trigger log_confirmations: feature.requests
-- Trigger response_held: feature.compliance

-- Messages with their current text.
CREATE TABLE messages (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  message_id bigint NOT NULL,
  user_id bigint NOT NULL,
  -- The sender's idempotency key.
  client_id uuid NOT NULL,
  message_type text NOT NULL,
  content text NOT NULL,
  accepted_at timestamptz NOT NULL,
  CONSTRAINT messages_pkey PRIMARY KEY (room_id, seq),
  CONSTRAINT messages_client_key UNIQUE (room_id, user_id, client_id),
  CONSTRAINT messages_message_id_key UNIQUE (message_id)
) WITH (autovacuum_vacuum_insert_scale_factor=0.05, autovacuum_analyze_scale_factor=0.02);
-- Trigger imported_messages_removed: feature.importexport
-- Trigger messages_held: feature.compliance
-- Trigger messages_removed: core.store
-- Trigger messages_rewritten: feature.compliance

-- Large threads with recent replies, whose last_reply_ms and unread_replies in thread_followers are not valid.
CREATE TABLE outdated_threads (
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  changed_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT outdated_threads_pkey PRIMARY KEY (room_id, thread_seq)
);

-- Acknowledged forwards that may not be stored yet, which keep their source's files.
CREATE TABLE queued_forwards (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  client_id uuid NOT NULL,
  file_ids bigint[],
  files jsonb,
  queued_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT queued_forwards_pkey PRIMARY KEY (room_id, user_id, client_id)
);

-- Each user's reactions, including removed ones.
CREATE TABLE reactions (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  user_id bigint NOT NULL,
  reaction text NOT NULL,
  rev bigint NOT NULL,
  -- False after removal, so that the user's other devices learn of it.
  is_on boolean NOT NULL,
  CONSTRAINT reactions_pkey PRIMARY KEY (room_id, seq, user_id, reaction)
);
CREATE INDEX reactions_newest ON reactions (room_id, seq, reaction, rev) WHERE is_on;
CREATE INDEX reactions_rev ON reactions (room_id, rev);
-- Trigger bot_reaction_changed: feature.slack
-- Trigger reaction_held: feature.compliance

-- The authors of each room's messages in Cassandra.
CREATE TABLE remote_authors (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  -- The author's newest 100 to 150 messages in Cassandra, newest first, for unread counts.
  recent_seqs bigint[],
  CONSTRAINT remote_authors_pkey PRIMARY KEY (room_id, user_id),
  CONSTRAINT remote_authors_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);

-- Messages that are due to move to Cassandra.
CREATE TABLE remote_departures (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  since timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT remote_departures_pkey PRIMARY KEY (room_id, seq)
);
CREATE INDEX remote_departures_since ON remote_departures (since);

-- Outdated copies of messages to delete from Cassandra.
CREATE TABLE remote_erasures (
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  -- The write number of the deletion. Null while the message is moving.
  number bigint,
  since timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT plain_erasures_pkey PRIMARY KEY (room_id, seq)
);

-- The replies of long threads that are neither deleted nor silent, for unread counts.
CREATE TABLE reply_blocks (
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  -- The block has the replies from here up to the next block. 0 in the first block.
  first_seq bigint NOT NULL,
  -- In the last block: later replies are in no block yet.
  covered_seq bigint NOT NULL,
  -- At most 112, so that the row is stored inline. Ascending.
  seqs bigint[] NOT NULL,
  author_ids bigint[] NOT NULL,
  CONSTRAINT reply_blocks_pkey PRIMARY KEY (room_id, thread_seq, first_seq),
  CONSTRAINT reply_blocks_room_id_thread_seq_fkey FOREIGN KEY (room_id, thread_seq) REFERENCES message_changes(room_id, seq) ON DELETE CASCADE
) WITH (fillfactor=50);

-- The position of a room before its first message or change in an epoch.
CREATE TABLE room_epochs (
  room_id bigint NOT NULL,
  epoch bigint NOT NULL,
  last_seq bigint NOT NULL,
  last_rev bigint NOT NULL,
  CONSTRAINT room_epochs_pkey PRIMARY KEY (room_id, epoch),
  CONSTRAINT room_epochs_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);

-- Followers of threads and their read markers.
CREATE TABLE thread_followers (
  user_id bigint NOT NULL,
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  follows boolean NOT NULL,
  read_seq bigint NOT NULL,
  inserted_at timestamptz DEFAULT now(),
  -- The time of the newest reply, in Unix milliseconds. Null without replies, or unless the user follows.
  last_reply_ms bigint,
  -- The replies of other users after read_seq that are neither deleted nor silent. 0 unless the user follows.
  unread_replies integer NOT NULL DEFAULT 0,
  CONSTRAINT thread_followers_pkey PRIMARY KEY (room_id, thread_seq, user_id)
);
CREATE INDEX thread_followers_by_room ON thread_followers (user_id, room_id, last_reply_ms, thread_seq) WHERE follows;
CREATE INDEX thread_followers_recent ON thread_followers (user_id, last_reply_ms, room_id, thread_seq) WHERE last_reply_ms IS NOT NULL;
CREATE INDEX thread_followers_unread ON thread_followers (user_id, room_id) WHERE unread_replies > 0;
-- Trigger large_thread_follower_added: core.store
-- Trigger large_thread_follower_changed: core.store
-- Trigger large_thread_followers_removed: core.store
-- Trigger log_followers_added: core.store
-- Trigger log_followers_changed: core.store
-- Trigger thread_follow_changed: feature.notifications
-- Trigger thread_follower_added: core.store
-- Trigger thread_follower_changed: core.store

CREATE SEQUENCE remote_writes START 1 INCREMENT 1;

-- The messages that may move to Cassandra.
CREATE VIEW movable_messages AS
 SELECT room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at
   FROM messages m
  WHERE (EXISTS ( SELECT
           FROM rooms r
          WHERE r.room_id = m.room_id)) AND NOT (EXISTS ( SELECT
           FROM saved_messages s
          WHERE s.room_id = m.room_id AND s.seq = m.seq)) AND NOT (EXISTS ( SELECT
           FROM message_changes c
          WHERE c.room_id = m.room_id AND c.seq = m.seq AND (c.pinned_at IS NOT NULL OR (EXISTS ( SELECT
                   FROM reactions r
                  WHERE r.room_id = c.room_id AND r.seq = c.seq
                 OFFSET 200)) OR (EXISTS ( SELECT
                   FROM mentions n
                  WHERE n.room_id = c.room_id AND n.seq = c.seq AND n.is_on AND (n.user_id = 0 OR n.rev > (( SELECT f.rev
                           FROM followers f
                          WHERE f.name = 'push'::text AND f.room_id = n.room_id))))))));

CREATE FUNCTION clear_deleted_details()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  NEW.buttons := NULL;
  NEW.extras := NULL;
  NEW.files := NULL;
  RETURN NEW;
END $function$;

-- Clears the buttons, extras and file list of a deleted message. Purpose: invariant.
CREATE TRIGGER message_details_cleared BEFORE UPDATE ON message_changes
  FOR EACH ROW WHEN (new.deleted)
  EXECUTE FUNCTION clear_deleted_details();

CREATE FUNCTION count_unread_replies(room bigint, thread bigint, member bigint, after_seq bigint)
 RETURNS integer
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN (SELECT coalesce(sum(cardinality(array_remove(author_ids, member))), 0) FROM reply_blocks_after(room, thread, after_seq));
END
$function$;

CREATE FUNCTION counted_replies(room bigint, thread bigint, after_seq bigint)
 RETURNS TABLE(seq bigint)
 LANGUAGE sql
 STABLE
AS $function$
  SELECT seq FROM message_changes WHERE room_id = room AND thread_seq = thread AND seq > after_seq AND NOT deleted AND quiet IS NOT TRUE
$function$;

-- Returns the current epoch, and starts it if necessary.
CREATE FUNCTION current_epoch()
 RETURNS bigint
 LANGUAGE plpgsql
AS $function$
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
END $function$;

-- Returns a number that changes with each restart, failover and restore, without reading a table.
CREATE FUNCTION database_instance()
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE PARALLEL SAFE
AS $function$
BEGIN
  -- A physical copy has another start time, a cloned database another directory, and a restored dump another table OID.
  RETURN hashtextextended(concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
    rtrim(pg_relation_filepath('pg_catalog.pg_class'), '0123456789'), 'rooms'::regclass::oid), 0);
END $function$;

CREATE FUNCTION delete_sent_extras()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM message_responses WHERE room_id = OLD.room_id AND seq = OLD.seq;
  DELETE FROM files WHERE room_id = OLD.room_id AND seq = OLD.seq;
  RETURN NULL;
END
$function$;

-- Deletes the votes, confirmations and forwarded files of a deleted message. Purpose: cascade.
CREATE TRIGGER message_sent_extras_deleted AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (new.deleted AND has_sent_extras(old.extras))
  EXECUTE FUNCTION delete_sent_extras();

-- Deletes the votes, confirmations and forwarded files of a removed message. Purpose: cascade.
CREATE TRIGGER message_sent_extras_removed AFTER DELETE ON message_changes
  FOR EACH ROW WHEN (has_sent_extras(old.extras) AND current_setting('kodama.moving'::text, true) IS DISTINCT FROM 'on'::text)
  EXECUTE FUNCTION delete_sent_extras();

-- Returns whether a thread has many followers, and then adds it to large_threads.
CREATE FUNCTION detect_large_thread(room bigint, thread bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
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
$function$;

CREATE FUNCTION erase_responses()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM message_responses WHERE user_id = OLD.user_id;
  RETURN NULL;
END
$function$;

-- Deletes the votes and confirmations of a deleted user. Purpose: cascade.
CREATE TRIGGER user_responses_erased AFTER UPDATE OF former ON users
  FOR EACH ROW WHEN (new.former AND NOT old.former)
  EXECUTE FUNCTION erase_responses();

CREATE FUNCTION extras_text(extras jsonb, content text)
 RETURNS text
 LANGUAGE sql
 STABLE
RETURN NULLIF(concat_ws(chr(10), NULLIF(((extras -> 'forwarded'::text) ->> 'content'::text), content), (SELECT string_agg(('- '::text || (item.value ->> 0)), chr(10)) AS string_agg FROM jsonb_array_elements(((extras_text.extras -> 'poll'::text) -> 'options'::text)) item(value))), ''::text);

CREATE FUNCTION forget_message_changes()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM message_changes c USING gone g WHERE c.room_id = g.room_id AND c.seq = g.seq;
  DELETE FROM reactions r USING gone g WHERE r.room_id = g.room_id AND r.seq = g.seq;
  DELETE FROM thread_followers f USING gone g WHERE f.room_id = g.room_id AND f.thread_seq = g.seq;
  DELETE FROM mentions n USING gone g WHERE n.room_id = g.room_id AND n.seq = g.seq;
  RETURN NULL;
END
$function$;

-- Deletes the state, reactions, followers and mentions of removed messages. Purpose: cascade.
CREATE TRIGGER messages_removed AFTER DELETE ON messages REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT WHEN (current_setting('kodama.moving'::text, true) IS DISTINCT FROM 'on'::text)
  EXECUTE FUNCTION forget_message_changes();

-- Unused. Drop it in 0.7.0, because 0.5.0 calls it.
CREATE FUNCTION has_legacy_thread_readers()
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
AS $function$ SELECT false $function$;

CREATE FUNCTION has_sent_extras(extras jsonb)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
RETURN (COALESCE((extras -> 'poll'::text), (extras -> 'confirmations'::text), (extras -> 'forwarded'::text), (extras -> 'call'::text)) IS NOT NULL);

CREATE FUNCTION is_named_response(kind text, extras jsonb)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
RETURN ((kind <> '/vote'::text) OR ((((extras -> 'poll'::text) ->> 'anonymous'::text) = 'false'::text) IS TRUE));

CREATE FUNCTION list_follower()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
$function$;

-- Keeps large_threads equal to the followers. Purpose: derived data.
CREATE TRIGGER large_thread_follower_added AFTER INSERT ON thread_followers
  FOR EACH ROW WHEN (new.follows AND current_setting('kodama.importing'::text, true) IS DISTINCT FROM 'on'::text)
  EXECUTE FUNCTION list_follower();

-- Keeps large_threads equal to the followers. Purpose: derived data.
CREATE TRIGGER large_thread_follower_changed AFTER UPDATE OF follows ON thread_followers
  FOR EACH ROW WHEN (old.follows <> new.follows)
  EXECUTE FUNCTION list_follower();

CREATE FUNCTION load_mention_time()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NEW.user_id = 0 THEN
    SELECT accepted_at, user_id INTO NEW.sent_at, NEW.author_id FROM messages WHERE room_id = NEW.room_id AND seq = NEW.seq;
  ELSIF NEW.user_id > 0 AND TG_OP = 'INSERT' THEN
    NEW.sent_at := coalesce((SELECT accepted_at FROM messages WHERE room_id = NEW.room_id AND seq = NEW.seq), date_trunc('milliseconds', now()));
  END IF;
  RETURN NEW;
END $function$;

-- Copies the time of the message, and its author for @all, unless the statement has set them. Purpose: derived data.
CREATE TRIGGER mention_timed BEFORE INSERT OR UPDATE OF is_on ON mentions
  FOR EACH ROW WHEN (new.sent_at IS NULL)
  EXECUTE FUNCTION load_mention_time();

CREATE FUNCTION load_thread_state()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
$function$;

-- Locks the room, and sets last_reply_ms and unread_replies. Purpose: derived data.
CREATE TRIGGER thread_follower_added BEFORE INSERT ON thread_followers
  FOR EACH ROW WHEN (new.follows AND new.last_reply_ms IS NULL)
  EXECUTE FUNCTION load_thread_state();

-- Recomputes last_reply_ms and unread_replies. Purpose: derived data.
CREATE TRIGGER thread_follower_changed BEFORE UPDATE OF follows, read_seq ON thread_followers
  FOR EACH ROW WHEN ((old.follows <> new.follows OR new.follows AND old.read_seq <> new.read_seq) AND NOT old.last_reply_ms IS DISTINCT FROM new.last_reply_ms)
  EXECUTE FUNCTION load_thread_state();

-- Logs the topic epochs. Purpose: change signal.
CREATE TRIGGER log_epochs AFTER INSERT ON database_epochs
  FOR EACH ROW
  EXECUTE FUNCTION log_change('epochs');

-- Logs the topic state_mentions. Purpose: change signal.
CREATE TRIGGER log_state_mentions AFTER INSERT OR UPDATE OF via_keyword ON mentions
  FOR EACH ROW WHEN (new.via_keyword AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_mentions', 'user_id', 'room_id');

-- Logs the topic state_mentions. Purpose: change signal.
CREATE TRIGGER log_state_mentions_removed AFTER UPDATE OF via_keyword ON mentions
  FOR EACH ROW WHEN (old.via_keyword AND NOT new.via_keyword AND logs_private_state())
  EXECUTE FUNCTION log_entry('state_mentions', 'user_id', 'room_id');

-- Logs one row per statement.
CREATE FUNCTION log_thread_followers()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO change_log (topic, ids) SELECT 'state_threads', array_agg(DISTINCT ARRAY[user_id, room_id, 0]) FROM new_rows HAVING count(*) > 0;
  RETURN NULL;
END $function$;

-- Logs the topic state_threads. Purpose: change signal.
CREATE TRIGGER log_followers_added AFTER INSERT ON thread_followers REFERENCING NEW TABLE AS new_rows
  FOR EACH STATEMENT WHEN (logs_private_state())
  EXECUTE FUNCTION log_thread_followers();

-- Logs the topic state_threads. Purpose: change signal.
CREATE TRIGGER log_followers_changed AFTER UPDATE ON thread_followers REFERENCING NEW TABLE AS new_rows
  FOR EACH STATEMENT WHEN (logs_private_state())
  EXECUTE FUNCTION log_thread_followers();

CREATE FUNCTION member_mentions(room bigint, member bigint, joined timestamp with time zone, above bigint, seen bigint[], max_rows integer)
 RETURNS TABLE(seq bigint, "position" bigint, author_id bigint)
 LANGUAGE sql
 STABLE PARALLEL SAFE
AS $function$
  SELECT found.* FROM (VALUES (member), (0)) AS named (user_id)
  CROSS JOIN LATERAL (
    SELECT n.seq, coalesce(n.position, n.seq), coalesce(n.author_id, m.user_id) FROM mentions n
    LEFT JOIN LATERAL (SELECT user_id, accepted_at FROM messages WHERE room_id = n.room_id AND seq = n.seq LIMIT 1) m ON true
    WHERE n.room_id = room AND n.user_id = named.user_id AND n.is_on AND coalesce(n.position, n.seq) > above
      AND n.seq NOT IN (SELECT unnest(seen))
      AND coalesce(n.author_id, m.user_id) IS DISTINCT FROM member AND (n.user_id > 0 OR m.accepted_at >= joined)
      AND NOT EXISTS (SELECT FROM user_blocks b WHERE b.user_id = member AND b.blocked_id = coalesce(n.author_id, m.user_id))
    ORDER BY coalesce(n.position, n.seq) DESC LIMIT max_rows) found
$function$;

CREATE FUNCTION message_snapshot(client_id uuid, c message_changes)
 RETURNS jsonb
 LANGUAGE plpgsql
 STABLE
AS $function$
DECLARE
  responses jsonb;
BEGIN
  IF c.rev IS NOT NULL THEN
    SELECT jsonb_agg(jsonb_build_array(user_id, kind, choices) ORDER BY rev) INTO responses FROM named_responses(c);
  END IF;
  RETURN jsonb_strip_nulls(jsonb_build_object('version', 1, 'client_id', client_id, 'details', c, 'responses', responses));
END
$function$;

CREATE FUNCTION name_parts(names text)
 RETURNS text[]
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE STRICT
RETURN (string_to_array(names, NULL::text) || ARRAY(SELECT substr(name_parts.names, i.i, 2) AS substr FROM generate_series(1, (length(name_parts.names) - 1)) i(i)));

CREATE FUNCTION named_responses(c message_changes)
 RETURNS TABLE(user_id bigint, kind text, choices integer, rev bigint)
 LANGUAGE sql
 STABLE
AS $function$
  SELECT r.user_id, r.kind, r.choices, r.rev FROM (
    SELECT user_id, kind, choices, rev FROM message_responses WHERE room_id = c.room_id AND seq = c.seq
    UNION SELECT user_id, reaction, is_on::integer, rev FROM reactions WHERE room_id = c.room_id AND seq = c.seq
    UNION SELECT user_id, kind, choices, rev FROM held_responses WHERE room_id = c.room_id AND seq = c.seq AND ended_at = now()) r
  WHERE r.choices <> 0 AND r.rev <= c.rev AND is_named_response(r.kind, c.extras)
$function$;

CREATE FUNCTION next_remote_write()
 RETURNS bigint
 LANGUAGE sql
RETURN (((SELECT (installation.value)::bigint AS value FROM installation WHERE (installation.key = 'remote.epoch'::text)) * 1000) + nextval('remote_writes'::regclass));

CREATE FUNCTION note_change_time()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NEW.rev IS DISTINCT FROM OLD.rev THEN
    NEW.changed_at := coalesce(nullif(NEW.edited_at, OLD.edited_at), nullif(NEW.pinned_at, OLD.pinned_at), clock_timestamp());
  END IF;
  RETURN NEW;
END $function$;

-- Sets changed_at for each new rev. Purpose: derived data.
CREATE TRIGGER message_change_timed BEFORE INSERT OR UPDATE OF rev ON message_changes
  FOR EACH ROW WHEN (new.rev IS NOT NULL)
  EXECUTE FUNCTION note_change_time();

CREATE FUNCTION note_mentions()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  named bigint[] := ARRAY(SELECT DISTINCT NEW.mentions[i] FROM generate_series(3, cardinality(NEW.mentions), 3) AS i);
  named_groups bigint[] := '{}';
  edit_position bigint;
  editor CONSTANT bigint := NEW.extras #>> '{note,editor}';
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
  SELECT m.room_id, m.seq, n.user_id, m.message_id, NEW.rev, edit_position, coalesce(editor, m.user_id),
    coalesce(CASE WHEN editor IS NOT NULL THEN NEW.edited_at END, m.accepted_at)
  FROM messages m CROSS JOIN unnest(named) AS n (user_id) WHERE m.room_id = NEW.room_id AND m.seq = NEW.seq
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$function$;

-- Updates mentions for a new message, and at the first change of a plain one. Purpose: derived data.
CREATE TRIGGER message_mentions_added AFTER INSERT ON message_changes
  FOR EACH ROW WHEN ((new.mentions IS NOT NULL OR new.deleted OR new.rev IS NOT NULL AND (new.extras -> 'groups'::text) IS NOT NULL) AND current_setting('kodama.importing'::text, true) IS DISTINCT FROM 'on'::text)
  EXECUTE FUNCTION note_mentions();

-- Updates mentions after an edit or deletion. Purpose: derived data.
CREATE TRIGGER message_mentions_changed AFTER UPDATE ON message_changes
  FOR EACH ROW WHEN (old.mentions IS DISTINCT FROM new.mentions OR old.deleted < new.deleted OR (old.extras -> 'groups'::text) IS DISTINCT FROM (new.extras -> 'groups'::text))
  EXECUTE FUNCTION note_mentions();

CREATE FUNCTION own_messages(room bigint, member bigint, after_seq bigint, up_to bigint)
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE PARALLEL SAFE
AS $function$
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
$function$;

-- Adds the newest replies to reply_blocks. The root's row of message_changes must be locked.
CREATE FUNCTION pack_replies(room bigint, thread bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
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
$function$;

-- Sets last_reply_ms and unread_replies of all followers. The room must be locked.
CREATE FUNCTION recount_thread(room bigint, thread bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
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
$function$;

CREATE FUNCTION reply_authors(room bigint, thread bigint, after_seq bigint)
 RETURNS TABLE(seq bigint, author_id bigint)
 LANGUAGE sql
 STABLE
AS $function$
  SELECT c.seq, coalesce(c.sent_by, (SELECT m.user_id FROM messages m WHERE m.room_id = room AND m.seq = c.seq))
  FROM message_changes c WHERE c.room_id = room AND c.thread_seq = thread AND c.seq > after_seq AND NOT c.deleted AND c.quiet IS NOT TRUE
$function$;

-- Returns the replies of reply_authors, as arrays.
CREATE FUNCTION reply_blocks_after(room bigint, thread bigint, after_seq bigint)
 RETURNS TABLE(seqs bigint[], author_ids bigint[])
 LANGUAGE sql
 STABLE
AS $function$
  WITH packed AS (
    SELECT * FROM reply_blocks WHERE room_id = room AND thread_seq = thread AND first_seq >= coalesce((
      SELECT first_seq FROM reply_blocks WHERE room_id = room AND thread_seq = thread AND first_seq <= after_seq
      ORDER BY first_seq DESC LIMIT 1), 0))
  SELECT seqs[width_bucket(after_seq, seqs) + 1 :], author_ids[width_bucket(after_seq, seqs) + 1 :] FROM packed
  UNION ALL
  SELECT ARRAY[r.seq], ARRAY[r.author_id]
  FROM (SELECT greatest(after_seq, max(covered_seq)) AS seq FROM packed) covered
  CROSS JOIN LATERAL (SELECT * FROM reply_authors(room, thread, covered.seq) OFFSET 0) r
$function$;

CREATE FUNCTION skipped_messages(room bigint, after_seq bigint)
 RETURNS bigint
 LANGUAGE sql
 STABLE PARALLEL SAFE
RETURN (SELECT ((((s.from_seq - skipped_messages.after_seq) + COALESCE((SELECT message_changes.skipped FROM message_changes WHERE ((message_changes.room_id = skipped_messages.room) AND (message_changes.skipped IS NOT NULL)) ORDER BY message_changes.seq DESC LIMIT 1), (0)::bigint)) - COALESCE((SELECT message_changes.skipped FROM message_changes WHERE ((message_changes.room_id = skipped_messages.room) AND (message_changes.skipped IS NOT NULL) AND (message_changes.seq <= s.from_seq)) ORDER BY message_changes.seq DESC LIMIT 1), (0)::bigint)) + (SELECT count(*) AS count FROM message_changes WHERE ((message_changes.room_id = skipped_messages.room) AND message_changes.deleted AND (message_changes.seq > s.from_seq) AND (message_changes.skipped IS NULL)))) FROM (SELECT GREATEST(skipped_messages.after_seq, rooms.expired_seq) AS from_seq FROM rooms WHERE (rooms.room_id = skipped_messages.room)) s);

CREATE FUNCTION snapshot_without_user(part jsonb, erased bigint)
 RETURNS jsonb
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
BEGIN
  RETURN CASE jsonb_typeof(part)
    WHEN 'object' THEN (
      SELECT coalesce(jsonb_object_agg(key, CASE WHEN key IN ('mentions', 'assignees') THEN value ELSE snapshot_without_user(value, erased) END), '{}')
      FROM jsonb_each(part))
    WHEN 'array' THEN (
      SELECT coalesce(jsonb_agg(snapshot_without_user(value, erased) ORDER BY ordinality), '[]')
      FROM jsonb_array_elements(part) WITH ORDINALITY
      WHERE value <> to_jsonb(erased) AND (value -> 0 = to_jsonb(erased) AND jsonb_typeof(value -> 1) = 'string') IS NOT TRUE)
    ELSE part END;
END
$function$;

-- Records the position at which a room entered the current epoch.
CREATE FUNCTION start_room_epoch()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO room_epochs (room_id, epoch, last_seq, last_rev) VALUES (OLD.room_id, current_epoch(), OLD.last_seq, OLD.last_rev)
  ON CONFLICT DO NOTHING;
  DELETE FROM room_epochs WHERE room_id = OLD.room_id AND epoch < (SELECT min(epoch) FROM database_epochs);
  NEW.written_instance := database_instance();
  RETURN NEW;
END $function$;

-- Stores the position of a room in room_epochs before its first write in a new epoch. Purpose: history.
CREATE TRIGGER room_epoch_started BEFORE UPDATE OF last_seq, last_rev ON rooms
  FOR EACH ROW WHEN (old.written_instance IS DISTINCT FROM database_instance())
  EXECUTE FUNCTION start_room_epoch();

CREATE FUNCTION unlist_followers()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
$function$;

-- Keeps large_threads equal to the followers. Purpose: derived data.
CREATE TRIGGER large_thread_followers_removed AFTER DELETE ON thread_followers REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT
  EXECUTE FUNCTION unlist_followers();

CREATE FUNCTION unpack_reply()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
$function$;

-- Removes a deleted reply from reply_blocks. Purpose: derived data.
CREATE TRIGGER message_reply_deleted BEFORE UPDATE OF deleted ON message_changes
  FOR EACH ROW WHEN (new.deleted AND NOT old.deleted AND old.thread_seq IS NOT NULL)
  EXECUTE FUNCTION unpack_reply();

CREATE FUNCTION unread_mentions(room bigint, member bigint, max_rows integer)
 RETURNS bigint[]
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN (
    SELECT array_agg(ARRAY[n.seq, n.author_id, (SELECT thread_seq FROM message_changes WHERE room_id = room AND seq = n.seq)] ORDER BY n.seq DESC)
    FROM room_members p CROSS JOIN LATERAL (
      SELECT DISTINCT seq, author_id
      FROM member_mentions(room, member, p.joined_at, coalesce(p.mention_floor, p.read_seq), p.seen_mentions, max_rows)
      ORDER BY seq DESC LIMIT max_rows) n
    WHERE p.room_id = room AND p.user_id = member);
END
$function$;

-- Returns the followed threads of a room that have unread replies.
CREATE FUNCTION unread_threads(room bigint, member bigint)
 RETURNS bigint[]
 LANGUAGE plpgsql
 STABLE
AS $function$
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
$function$;

CREATE FUNCTION update_thread_followers()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
    INSERT INTO outdated_threads (room_id, thread_seq) VALUES (NEW.room_id, NEW.seq)
    ON CONFLICT (room_id, thread_seq) DO UPDATE SET changed_at = excluded.changed_at;
    INSERT INTO change_log (topic, ids)
    SELECT 'state_threads', array_agg(ARRAY[user_id, room_id, 0]) FROM large_threads, unnest(follower_ids) AS user_id
    WHERE logs_private_state() AND room_id = NEW.room_id AND thread_seq = NEW.seq HAVING count(*) > 0;
    RETURN NULL;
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
$function$;

-- Updates the followers of a thread after replies are added or deleted. Purpose: derived data.
CREATE TRIGGER thread_replies_changed AFTER UPDATE OF replies ON message_changes
  FOR EACH ROW WHEN (old.replies IS DISTINCT FROM new.replies)
  EXECUTE FUNCTION update_thread_followers();

-- Updates the followers of a thread after its first reply. Purpose: derived data.
CREATE TRIGGER thread_started AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (new.replies IS NOT NULL AND current_setting('kodama.importing'::text, true) IS DISTINCT FROM 'on'::text)
  EXECUTE FUNCTION update_thread_followers();
