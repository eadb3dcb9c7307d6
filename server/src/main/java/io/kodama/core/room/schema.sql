-- The current database objects of core.room. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The public channels that every new account joins.
CREATE TABLE default_channels (
  room_id bigint NOT NULL,
  CONSTRAINT default_channels_pkey PRIMARY KEY (room_id),
  CONSTRAINT default_channels_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);

-- Deleted rooms whose messages are not removed yet.
CREATE TABLE deleted_rooms (
  room_id bigint NOT NULL,
  deleted_at timestamptz NOT NULL DEFAULT now(),
  last_seq bigint,
  -- The messages in Cassandra up to this one were checked for legal holds.
  held_seq bigint NOT NULL DEFAULT 0,
  last_rev bigint,
  CONSTRAINT deleted_rooms_pkey PRIMARY KEY (room_id)
);

-- The position that each device has acknowledged with PUT /sync.
CREATE TABLE device_cursors (
  user_id bigint NOT NULL,
  device_id text NOT NULL,
  room_id bigint NOT NULL,
  last_seq bigint NOT NULL,
  updated_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT device_cursors_pkey PRIMARY KEY (user_id, device_id, room_id)
) WITH (fillfactor=80);
CREATE INDEX device_cursors_room ON device_cursors (room_id);

-- Joins, departures and renames.
CREATE TABLE room_events (
  room_id bigint NOT NULL,
  number bigint NOT NULL,
  -- The room's newest message at the time.
  after_seq bigint NOT NULL,
  kind text NOT NULL,
  user_id bigint NOT NULL,
  by_user_id bigint,
  name text,
  at timestamptz NOT NULL,
  CONSTRAINT room_events_pkey PRIMARY KEY (room_id, number),
  CONSTRAINT room_events_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE,
  CONSTRAINT room_events_kind_check CHECK (kind = ANY (ARRAY['joined'::text, 'left'::text, 'renamed'::text]))
);
-- Trigger bot_room_event_added: feature.slack
-- Trigger state_rev_events_added: core.room

-- Current and former memberships, with read markers and notification levels.
CREATE TABLE room_members (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  role text NOT NULL,
  joined_at timestamptz NOT NULL,
  -- Null for a current member.
  left_at timestamptz,
  read_seq bigint NOT NULL DEFAULT 0,
  notify text,
  muted_until timestamptz,
  -- The read marker before the user marked messages as unread.
  furthest_seq bigint,
  -- All mentions up to this position are read. If null, read_seq applies.
  mention_floor bigint,
  -- The read mentions above mention_floor.
  seen_mentions bigint[],
  -- The membership is not direct, so it ends with the last of its room_group_sources. Independent of the role.
  via_group boolean NOT NULL DEFAULT false,
  CONSTRAINT room_members_pkey PRIMARY KEY (room_id, user_id),
  CONSTRAINT room_members_notify_check CHECK (notify = ANY (ARRAY['all'::text, 'mentions'::text, 'none'::text])),
  CONSTRAINT room_members_role_check CHECK (role = ANY (ARRAY['member'::text, 'admin'::text, 'owner'::text]))
) WITH (fillfactor=90);
CREATE INDEX room_members_by_seniority ON room_members (room_id, role, joined_at, user_id) WHERE left_at IS NULL AND role <> 'owner'::text;
CREATE INDEX room_members_left ON room_members (left_at) WHERE left_at IS NOT NULL;
CREATE INDEX room_members_owners ON room_members (room_id) INCLUDE (user_id) WHERE role = 'owner'::text;
CREATE INDEX room_members_user ON room_members (user_id, room_id) WHERE left_at IS NULL;
-- Trigger bot_membership_changed: feature.slack
-- Trigger group_message_claimed: core.room
-- Trigger log_members_changed: core.room
-- Trigger push_member_added: feature.notifications
-- Trigger push_member_returned: feature.notifications
-- Trigger room_admin_added: core.rules
-- Trigger room_admin_changed: core.rules
-- Trigger room_members_bots_kept: core.room
-- Trigger room_members_held: feature.compliance
-- Trigger room_members_listeners_paused: feature.integrations
-- Trigger room_notifications_changed: feature.notifications
-- Trigger state_rev_member_changed: core.room
-- Trigger state_rev_members_added: core.room
-- Trigger state_rev_members_deleted: core.room

-- Channels, private groups and direct conversations. A row's lock orders the room's messages and changes.
CREATE TABLE rooms (
  room_id bigint NOT NULL,
  room_type text NOT NULL,
  name text,
  name_key text,
  -- The lower user ID of a direct conversation.
  direct_low bigint,
  -- The higher user ID of a direct conversation.
  direct_high bigint,
  members_count integer NOT NULL DEFAULT 0,
  last_seq bigint NOT NULL DEFAULT 0,
  last_message_at timestamptz,
  created_at timestamptz NOT NULL,
  search_key text,
  last_rev bigint NOT NULL DEFAULT 0,
  -- Whether any message has a row in message_changes or mentions.
  has_details boolean NOT NULL DEFAULT false,
  archived_at timestamptz,
  -- Retention has deleted all messages up to this one.
  expired_seq bigint NOT NULL DEFAULT 0,
  -- Who may publish live events.
  events_from text,
  -- The time of the oldest unexpired message, if it is in Cassandra.
  oldest_at timestamptz,
  -- The highest rev of any message in Cassandra.
  remote_rev bigint NOT NULL DEFAULT 0,
  slow_mode_s integer NOT NULL DEFAULT 0,
  topic text NOT NULL DEFAULT ''::text,
  -- True for an announcement room.
  admins_only boolean NOT NULL DEFAULT false,
  -- Changes with the member list, the room events and new bans, but not with read markers or profiles. Compare it only for equality.
  state_rev bigint NOT NULL DEFAULT current_state_rev(),
  -- The time of the upgrade to 0.4.0, which changes no unread count: earlier messages still count for their authors. Null in newer rooms.
  own_unread_until timestamptz,
  -- The value of database_instance() when last_seq or last_rev was last written.
  written_instance bigint DEFAULT database_instance(),
  -- True for a room that began as a group message. It has no owner, even if it has a name.
  equal_rights boolean,
  -- True for a group that has no owner, and that only the backend of an application changes. Set at creation.
  managed boolean NOT NULL DEFAULT false,
  -- The application data, as a JSON object.
  data text,
  -- Non-members may have previewed the room until this time. Null if it never was a channel.
  made_private_at timestamptz,
  -- True if members may pin messages, set the topic and add users.
  members_manage boolean NOT NULL DEFAULT false,
  CONSTRAINT rooms_pkey PRIMARY KEY (room_id)
) WITH (fillfactor=70, autovacuum_vacuum_scale_factor=0.02);
CREATE INDEX rooms_archived ON rooms (room_id) WHERE archived_at IS NOT NULL;
CREATE INDEX rooms_channel_name ON rooms (name_key text_pattern_ops, room_id) WHERE room_type = 'channel'::text;
CREATE UNIQUE INDEX rooms_direct_pair ON rooms (direct_low, direct_high) WHERE room_type = 'direct'::text;
CREATE INDEX rooms_names ON rooms USING gin (name_parts(COALESCE(search_key, ('
'::text || name_key) || '
'::text))) WITH (gin_pending_list_limit='64') WHERE room_type <> 'direct'::text;
CREATE INDEX rooms_shared ON rooms (room_id) WHERE room_type <> 'direct'::text;
-- Trigger bot_room_changed: feature.slack
-- Trigger bot_room_committed: feature.slack
-- Trigger check_room: core.room
-- Trigger imported_room_removed: feature.importexport
-- Trigger link_images_expired: feature.linkpreviews
-- Trigger log_room_settings: core.room
-- Trigger log_rooms_added: core.room
-- Trigger log_rooms_changed: core.room
-- Trigger reports_detached: feature.moderation
-- Trigger reports_expired: feature.moderation
-- Trigger room_epoch_started: core.store
-- Trigger room_held: feature.compliance
-- Trigger room_renamed: core.room
-- Trigger room_rules_changed: core.rules
-- Trigger room_rules_created: core.rules
-- Trigger room_rules_deleted: core.rules
-- Trigger rooms_external_id: core.user
-- Trigger unsent_files_deleted: feature.attachments

CREATE FUNCTION change_state_rev(room_ids bigint[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  rev CONSTANT bigint := current_state_rev();
  room bigint;
BEGIN
  FOR room IN SELECT DISTINCT unnest(room_ids) ORDER BY 1 LOOP
    UPDATE rooms SET state_rev = rev WHERE room_id = room AND state_rev <> rev;
  END LOOP;
END $function$;

CREATE FUNCTION change_state_rev_of_linked_rooms()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
END $function$;

-- Changes rooms.state_rev of the user's rooms, whose member lists report whether they have active guests. Purpose: change signal.
CREATE CONSTRAINT TRIGGER state_rev_guest_changed AFTER UPDATE OF is_guest, deactivated ON users DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN ((old.is_guest AND NOT old.deactivated) <> (new.is_guest AND NOT new.deactivated))
  EXECUTE FUNCTION change_state_rev_of_linked_rooms();

CREATE FUNCTION change_state_rev_of_rows()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF TG_TABLE_NAME = 'room_members' THEN
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed WHERE left_at IS NULL));
  ELSE
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed));
  END IF;
  RETURN NULL;
END $function$;

-- Changes rooms.state_rev when events are added. Purpose: change signal.
CREATE TRIGGER state_rev_events_added AFTER INSERT ON room_events REFERENCING NEW TABLE AS changed
  FOR EACH STATEMENT
  EXECUTE FUNCTION change_state_rev_of_rows();

-- Changes rooms.state_rev when the rows of members are deleted. Purpose: change signal.
CREATE TRIGGER state_rev_members_deleted AFTER DELETE ON room_members REFERENCING OLD TABLE AS changed
  FOR EACH STATEMENT
  EXECUTE FUNCTION change_state_rev_of_rows();

CREATE FUNCTION check_room()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NEW.events_from NOT IN ('members', 'admins', 'backend') OR (CASE
      WHEN NEW.room_type = 'direct' THEN NEW.direct_low <= NEW.direct_high AND NEW.name IS NULL
      WHEN NEW.room_type IN ('group', 'channel') THEN NEW.direct_low IS NULL AND NEW.direct_high IS NULL END) IS NOT TRUE THEN
    RAISE check_violation USING MESSAGE = format('room %s has an invalid type, name, pair or events_from', NEW.room_id);
  END IF;
  RETURN NULL;
END $function$;

-- Rejects an invalid room. Replaces CHECK constraints, which would slow every batch of messages. Purpose: invariant.
CREATE TRIGGER check_room AFTER INSERT OR UPDATE OF room_type, name, direct_low, direct_high, events_from ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION check_room();

-- Makes a new unnamed group a group message.
CREATE FUNCTION convert_created_group()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM make_group_message(room_id) FROM rooms WHERE room_id = NEW.room_ids[1] AND name IS NULL;
  RETURN NULL;
END
$function$;

-- Removes the owner of a group message that 0.5.0 creates. Purpose: rolling upgrade, removed in 0.7.0.
CREATE TRIGGER group_message_created AFTER INSERT ON audit_log
  FOR EACH ROW WHEN (new.action = 'room_created'::text AND new.operation <> 'POST /admin/rooms'::text)
  EXECUTE FUNCTION convert_created_group();

CREATE FUNCTION current_state_rev()
 RETURNS bigint
 LANGUAGE sql
 STABLE
AS $function$
  SELECT ((extract(epoch FROM now()) * 1000)::bigint << 20) | (pg_current_xact_id()::text::bigint & 1048575)
$function$;

CREATE FUNCTION keep_bots_members()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF EXISTS (SELECT FROM users WHERE user_id = NEW.user_id AND is_bot) THEN
    NEW.role := 'member';
  END IF;
  RETURN NEW;
END
$function$;

-- Keeps bots from becoming room admins or owners. Purpose: invariant.
CREATE TRIGGER room_members_bots_kept BEFORE INSERT OR UPDATE OF role ON room_members
  FOR EACH ROW WHEN (new.role <> 'member'::text)
  EXECUTE FUNCTION keep_bots_members();

-- Keeps the role member in a group message.
CREATE FUNCTION keep_equal_rights()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF EXISTS (SELECT FROM rooms WHERE room_id = NEW.room_id AND equal_rights) THEN
    NEW.role := 'member';
  END IF;
  RETURN NEW;
END
$function$;

-- Keeps 0.5.0 from giving a named group message an owner. Purpose: rolling upgrade, removed in 0.7.0.
CREATE TRIGGER group_message_claimed BEFORE UPDATE OF role ON room_members
  FOR EACH ROW WHEN (new.role <> 'member'::text)
  EXECUTE FUNCTION keep_equal_rights();

CREATE FUNCTION keep_former_room_name()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO former_room_names (room_id, user_id, left_at, name)
  SELECT room_id, user_id, left_at, OLD.name FROM room_members WHERE room_id = OLD.room_id AND left_at IS NOT NULL
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END $function$;

-- Stores the old name in former_room_names for each former member. Purpose: history.
CREATE TRIGGER room_renamed AFTER UPDATE OF name ON rooms
  FOR EACH ROW WHEN (old.name IS DISTINCT FROM new.name)
  EXECUTE FUNCTION keep_former_room_name();

CREATE FUNCTION log_added_members()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO change_log (topic, ids)
  SELECT 'memberships', array_agg(ARRAY[user_id, room_id, read_seq]) FROM added WHERE left_at IS NULL HAVING count(*) > 0;
  PERFORM change_state_rev(ARRAY(SELECT room_id FROM added WHERE left_at IS NULL));
  RETURN NULL;
END $function$;

-- Logs the topic memberships, and changes rooms.state_rev. Purpose: change signal.
CREATE TRIGGER state_rev_members_added AFTER INSERT ON room_members REFERENCING NEW TABLE AS added
  FOR EACH STATEMENT
  EXECUTE FUNCTION log_added_members();

CREATE FUNCTION log_changed_member()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NEW.left_at IS NOT NULL THEN
    PERFORM log_topic('room_access');
  END IF;
  IF OLD.left_at IS NULL OR NEW.left_at IS NULL THEN
    PERFORM change_state_rev(ARRAY[room_id]) FROM rooms WHERE room_id = NEW.room_id AND state_rev <> current_state_rev();
  END IF;
  RETURN NULL;
END $function$;

-- Changes rooms.state_rev when a member leaves, returns, or gets another role or source. Logs the topic room_access for a former member. Purpose: change signal.
CREATE TRIGGER state_rev_member_changed AFTER UPDATE OF role, joined_at, left_at, via_group ON room_members
  FOR EACH ROW WHEN (old.role IS DISTINCT FROM new.role OR old.joined_at IS DISTINCT FROM new.joined_at OR old.left_at IS DISTINCT FROM new.left_at OR old.via_group IS DISTINCT FROM new.via_group)
  EXECUTE FUNCTION log_changed_member();

-- Logs one row per statement and topic.
CREATE FUNCTION log_member_changes()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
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
  RETURN NULL;
END $function$;

-- Logs memberships, roles and private state. Purpose: change signal.
CREATE TRIGGER log_members_changed AFTER UPDATE ON room_members REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows
  FOR EACH STATEMENT
  EXECUTE FUNCTION log_member_changes();

CREATE FUNCTION log_room_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO change_log (topic, ids) SELECT TG_ARGV[0], array_agg(room_id) FROM changed HAVING count(*) > 0;
  RETURN NULL;
END $function$;

-- Logs the topic rooms. Purpose: change signal.
CREATE TRIGGER log_rooms_added AFTER INSERT ON rooms REFERENCING NEW TABLE AS changed
  FOR EACH STATEMENT
  EXECUTE FUNCTION log_room_change('rooms');

-- Logs the topic rooms, with one row for a whole batch of messages. Purpose: change signal.
CREATE TRIGGER log_rooms_changed AFTER UPDATE ON rooms REFERENCING NEW TABLE AS changed
  FOR EACH STATEMENT
  EXECUTE FUNCTION log_room_change('rooms');

CREATE FUNCTION log_room_settings()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF (NEW.room_type, NEW.archived_at) IS DISTINCT FROM (OLD.room_type, OLD.archived_at) THEN
    INSERT INTO change_log (topic, ids) VALUES ('room_access', ARRAY[OLD.room_id]);
  END IF;
  IF TG_OP = 'DELETE' THEN
    INSERT INTO change_log (topic, ids) VALUES ('rooms', ARRAY[OLD.room_id]);
    RETURN NULL;
  END IF;
  IF (NEW.room_type, NEW.name, NEW.archived_at, NEW.slow_mode_s, NEW.topic, NEW.admins_only, NEW.members_manage)
    IS DISTINCT FROM (OLD.room_type, OLD.name, OLD.archived_at, OLD.slow_mode_s, OLD.topic, OLD.admins_only, OLD.members_manage) THEN
    PERFORM log_topic_entry('room_updates', 0, NEW.room_id);
  END IF;
  IF NEW.data IS DISTINCT FROM OLD.data THEN
    PERFORM log_topic_entry('room_data', 0, NEW.room_id);
  END IF;
  RETURN NULL;
END $function$;

-- Logs the topics room_access, room_updates and room_data, and rooms for a deletion. Purpose: change signal.
CREATE TRIGGER log_room_settings AFTER DELETE OR UPDATE OF room_type, name, archived_at, slow_mode_s, topic, admins_only, members_manage, data ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION log_room_settings();

-- Gives the members of a group equal rights, unless an application or a user group manages it. Drop it in 0.7.0.
CREATE FUNCTION make_group_message(id_of_room bigint)
 RETURNS void
 LANGUAGE sql
AS $function$
  WITH converted AS (
    UPDATE rooms r SET equal_rights = true, admins_only = false, slow_mode_s = 0, events_from = nullif(events_from, 'admins')
    WHERE room_id = id_of_room AND room_type = 'group' AND (equal_rights OR NOT managed AND data IS NULL
      AND NOT EXISTS (SELECT FROM external_ids WHERE kind = 'room' AND id = r.room_id)
      AND NOT EXISTS (SELECT FROM group_rooms WHERE room_id = r.room_id))
    RETURNING room_id)
  UPDATE room_members SET role = 'member' WHERE room_id = (SELECT room_id FROM converted) AND role <> 'member'
$function$;
