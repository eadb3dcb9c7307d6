-- Merges the change signals of rooms, their members and their bans.

CREATE OR REPLACE FUNCTION log_room_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO change_log (topic, ids) SELECT TG_ARGV[0], array_agg(room_id) FROM changed HAVING count(*) > 0;
  RETURN NULL;
END $$;

CREATE FUNCTION log_room_settings() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF (NEW.room_type, NEW.archived_at) IS DISTINCT FROM (OLD.room_type, OLD.archived_at) THEN
    INSERT INTO change_log (topic, ids) VALUES ('room_access', ARRAY[OLD.room_id]);
  END IF;
  IF TG_OP = 'DELETE' THEN
    INSERT INTO change_log (topic, ids) VALUES ('rooms', ARRAY[OLD.room_id]);
  ELSIF (NEW.room_type, NEW.name, NEW.archived_at, NEW.slow_mode_s, NEW.topic, NEW.admins_only)
    IS DISTINCT FROM (OLD.room_type, OLD.name, OLD.archived_at, OLD.slow_mode_s, OLD.topic, OLD.admins_only) THEN
    PERFORM log_topic_entry('room_updates', 0, NEW.room_id);
  END IF;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_room_settings IS 'Owner: core.room.';
DROP TRIGGER log_room_access ON rooms;
DROP TRIGGER log_room_type ON rooms;
DROP TRIGGER log_room_updates ON rooms;
DROP TRIGGER log_rooms_deleted ON rooms;
CREATE TRIGGER log_room_settings AFTER DELETE OR UPDATE OF room_type, name, archived_at, slow_mode_s, topic, admins_only ON rooms
  FOR EACH ROW EXECUTE FUNCTION log_room_settings();
COMMENT ON TRIGGER log_room_settings ON rooms IS 'Logs the topics room_access and room_updates, and rooms for a deletion. Purpose: change signal.';

DROP TRIGGER admins_only_created ON rooms;
DROP TRIGGER admins_only_changed ON rooms;
DROP TRIGGER admins_only_deleted ON rooms;
DROP TRIGGER room_rules_created ON rooms;
DROP TRIGGER room_rules_changed ON rooms;
DROP TRIGGER room_rules_deleted ON rooms;
CREATE CONSTRAINT TRIGGER room_rules_created AFTER INSERT ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (NEW.room_type = 'direct' OR NEW.slow_mode_s > 0 OR NEW.admins_only) EXECUTE FUNCTION note_sending_rule_change();
COMMENT ON TRIGGER room_rules_created ON rooms IS 'Invalidates the cached sending rules for a new room with slow mode, admins_only or a block. Purpose: change signal.';
CREATE CONSTRAINT TRIGGER room_rules_changed AFTER UPDATE OF slow_mode_s, admins_only ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.slow_mode_s <> NEW.slow_mode_s OR OLD.admins_only <> NEW.admins_only) EXECUTE FUNCTION note_sending_rule_change();
COMMENT ON TRIGGER room_rules_changed ON rooms IS 'Invalidates the cached sending rules when slow mode or admins_only changes. Purpose: change signal.';
CREATE CONSTRAINT TRIGGER room_rules_deleted AFTER DELETE ON rooms DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (OLD.slow_mode_s > 0 OR OLD.admins_only) EXECUTE FUNCTION note_sending_rule_change();
COMMENT ON TRIGGER room_rules_deleted ON rooms IS 'Invalidates the cached sending rules of a deleted room with slow mode or admins_only. Purpose: change signal.';

CREATE FUNCTION log_added_members() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO change_log (topic, ids)
  SELECT 'memberships', array_agg(ARRAY[user_id, room_id, read_seq]) FROM added WHERE left_at IS NULL HAVING count(*) > 0;
  PERFORM change_state_rev(ARRAY(SELECT room_id FROM added WHERE left_at IS NULL));
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_added_members IS 'Owner: core.room.';
DROP TRIGGER log_members_added ON room_members;
CREATE OR REPLACE TRIGGER state_rev_members_added AFTER INSERT ON room_members REFERENCING NEW TABLE AS added
  FOR EACH STATEMENT EXECUTE FUNCTION log_added_members();
COMMENT ON TRIGGER state_rev_members_added ON room_members IS 'Logs the topic memberships, and changes rooms.state_rev. Purpose: change signal.';

CREATE OR REPLACE FUNCTION log_member_changes() RETURNS trigger LANGUAGE plpgsql AS $$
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
END $$;

CREATE FUNCTION log_changed_member() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.left_at IS NOT NULL THEN
    PERFORM log_topic('room_access');
  END IF;
  IF OLD.left_at IS NULL OR NEW.left_at IS NULL THEN
    PERFORM change_state_rev(ARRAY[room_id]) FROM rooms WHERE room_id = NEW.room_id AND state_rev <> current_state_rev();
  END IF;
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_changed_member IS 'Owner: core.room.';
DROP TRIGGER log_room_access ON room_members;
CREATE OR REPLACE TRIGGER state_rev_member_changed AFTER UPDATE OF role, joined_at, left_at, via_group ON room_members
  FOR EACH ROW WHEN ((OLD.role, OLD.joined_at, OLD.left_at, OLD.via_group) IS DISTINCT FROM (NEW.role, NEW.joined_at, NEW.left_at, NEW.via_group))
  EXECUTE FUNCTION log_changed_member();
COMMENT ON TRIGGER state_rev_member_changed ON room_members IS
  'Changes rooms.state_rev when a member leaves, returns, or gets another role or source. Logs the topic room_access for a former member. Purpose: change signal.';

CREATE FUNCTION log_room_ban() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_topic('room_access'), log_topic_entry('memberships', NEW.user_id, NEW.room_id), change_state_rev(ARRAY[NEW.room_id]);
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_room_ban IS 'Owner: feature.moderation.';
DROP TRIGGER log_memberships ON room_bans;
DROP TRIGGER log_room_access ON room_bans;
CREATE OR REPLACE TRIGGER state_rev_user_banned AFTER INSERT OR UPDATE ON room_bans FOR EACH ROW EXECUTE FUNCTION log_room_ban();
COMMENT ON TRIGGER state_rev_user_banned ON room_bans IS
  'Logs the topics memberships and room_access, and changes rooms.state_rev, so that gateways unsubscribe the banned user. Purpose: change signal.';

CREATE OR REPLACE FUNCTION change_state_rev_of_rows() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_TABLE_NAME = 'room_members' THEN
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed WHERE left_at IS NULL));
  ELSE
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed));
  END IF;
  RETURN NULL;
END $$;

CREATE FUNCTION log_slow_mode_post() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_topic('sending_rules'), log_topic_entry('slow_mode_posts', NEW.user_id, NEW.room_id);
  RETURN NULL;
END $$;
COMMENT ON FUNCTION log_slow_mode_post IS 'Owner: core.rules.';
DROP TRIGGER log_sending_rules ON slow_mode_posts;
CREATE OR REPLACE TRIGGER log_slow_mode_posts AFTER INSERT OR UPDATE ON slow_mode_posts FOR EACH ROW EXECUTE FUNCTION log_slow_mode_post();
COMMENT ON TRIGGER log_slow_mode_posts ON slow_mode_posts IS 'Logs the topics sending_rules and slow_mode_posts. Purpose: change signal.';
