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
