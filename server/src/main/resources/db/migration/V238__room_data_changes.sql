CREATE OR REPLACE FUNCTION log_room_settings() RETURNS trigger LANGUAGE plpgsql AS $$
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
END $$;
CREATE OR REPLACE TRIGGER log_room_settings
  AFTER DELETE OR UPDATE OF room_type, name, archived_at, slow_mode_s, topic, admins_only, members_manage, data ON rooms
  FOR EACH ROW EXECUTE FUNCTION log_room_settings();
COMMENT ON TRIGGER log_room_settings ON rooms IS
  'Logs the topics room_access, room_updates and room_data, and rooms for a deletion. Purpose: change signal.';
