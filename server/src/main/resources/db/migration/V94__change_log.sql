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

DO $$
DECLARE
  any_write CONSTANT text := 'INSERT OR UPDATE OR DELETE';
  t record;
BEGIN
  FOR t IN SELECT * FROM (VALUES
    ('room_access', 'room_members', 'UPDATE OF left_at', 'NEW.left_at IS NOT NULL'),
    ('room_access', 'room_bans', 'INSERT OR UPDATE', NULL),
    ('credentials', 'refresh_families', 'INSERT OR UPDATE', 'NEW.revoked_at IS NOT NULL'),
    ('credentials', 'bot_tokens', 'INSERT OR UPDATE', 'NEW.ended_at IS NOT NULL'),
    ('credentials', 'issued_tokens', 'INSERT OR UPDATE', 'NEW.revoked'),
    ('credentials', 'users', 'INSERT OR UPDATE', 'NEW.standing_at IS NOT NULL'),
    ('credentials', 'bots', 'INSERT OR UPDATE OF rights OR DELETE', NULL),
    ('credentials', 'api_keys', any_write, NULL),
    ('profiles', 'users', 'UPDATE', 'NEW.shown_at IS DISTINCT FROM OLD.shown_at'),
    ('account_expiry', 'users', 'INSERT OR UPDATE OF expires_at, deactivated', 'NEW.expires_at IS NOT NULL'),
    ('sending_rules', 'sending_rule_changes', any_write, NULL),
    ('sending_rules', 'slow_mode_posts', 'INSERT OR UPDATE', NULL),
    ('sending_rules', 'user_groups', any_write, NULL),
    ('storage_usage', 'file_moves', 'INSERT', NULL),
    ('storage_usage', 'team_settings', any_write, NULL),
    ('calls', 'calls', any_write, NULL),
    ('direct_pushes', 'direct_pushes', any_write, NULL),
    ('group_sync_queue', 'group_sync_queue', any_write, NULL),
    ('health_notifications', 'health_notifications', any_write, NULL),
    ('letters', 'letters', any_write, NULL),
    ('link_preview_jobs', 'link_preview_jobs', any_write, NULL),
    ('push_notices', 'push_notices', any_write, NULL),
    ('saved_messages', 'saved_messages', any_write, NULL),
    ('scheduled_messages', 'scheduled_messages', any_write, NULL),
    ('thumbnail_jobs', 'thumbnail_jobs', any_write, NULL)
  ) AS v (topic, source, events, condition) LOOP
    EXECUTE format('CREATE TRIGGER log_%s AFTER %s ON %I FOR EACH ROW %s EXECUTE FUNCTION log_change(%1$L)',
      t.topic, t.events, t.source, 'WHEN (' || t.condition || ')');
    EXECUTE format('COMMENT ON TRIGGER log_%s ON %I IS %L', t.topic, t.source, 'Logs the topic ' || t.topic || '.');
  END LOOP;
END $$;
