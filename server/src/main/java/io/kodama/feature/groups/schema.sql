-- The current database objects of feature.groups. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Members of user groups.
CREATE TABLE group_members (
  group_id bigint NOT NULL,
  user_id bigint NOT NULL,
  CONSTRAINT group_members_pkey PRIMARY KEY (group_id, user_id),
  CONSTRAINT group_members_group_id_fkey FOREIGN KEY (group_id) REFERENCES user_groups(group_id) ON DELETE CASCADE,
  CONSTRAINT group_members_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
CREATE INDEX group_members_by_user ON group_members (user_id);
-- Trigger log_permission_holders: feature.groups

-- Group members that the sync has added to a room, so that one who leaves is not added again.
CREATE TABLE group_room_grants (
  room_id bigint NOT NULL,
  user_id bigint NOT NULL,
  CONSTRAINT group_room_grants_pkey PRIMARY KEY (room_id, user_id),
  CONSTRAINT group_room_grants_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE,
  CONSTRAINT group_room_grants_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);

-- The rooms that each user group is linked to.
CREATE TABLE group_rooms (
  group_id bigint NOT NULL,
  room_id bigint NOT NULL,
  CONSTRAINT group_rooms_pkey PRIMARY KEY (group_id, room_id),
  CONSTRAINT group_rooms_group_id_fkey FOREIGN KEY (group_id) REFERENCES user_groups(group_id) ON DELETE CASCADE,
  CONSTRAINT group_rooms_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);
CREATE INDEX group_rooms_by_room ON group_rooms (room_id);

-- Room memberships to compare with the user groups.
CREATE TABLE group_sync_queue (
  room_id bigint NOT NULL,
  entry_id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  user_id bigint NOT NULL,
  -- Whether no group linked the user to the room after the change.
  revoked boolean NOT NULL,
  queued_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT group_sync_queue_pkey PRIMARY KEY (room_id, entry_id)
);
-- Trigger log_group_sync_queue: feature.groups
-- Trigger state_rev_groups_synced: feature.groups

-- User groups.
CREATE TABLE user_groups (
  group_id bigint NOT NULL,
  handle text NOT NULL,
  handle_key text NOT NULL,
  name text NOT NULL,
  source text NOT NULL,
  external_id text,
  search_key text NOT NULL DEFAULT ''::text,
  created_at timestamptz NOT NULL DEFAULT now(),
  -- Whether the group ever had more members than a regular member may mention.
  is_large boolean NOT NULL DEFAULT false,
  CONSTRAINT user_groups_pkey PRIMARY KEY (group_id),
  CONSTRAINT user_groups_handle_key_key UNIQUE (handle_key),
  CONSTRAINT user_groups_source_external_id_key UNIQUE (source, external_id)
);
CREATE INDEX user_groups_large ON user_groups (handle_key) WHERE is_large;
CREATE INDEX user_groups_names ON user_groups USING gin (name_parts(search_key)) WITH (gin_pending_list_limit='64');
-- Trigger log_sending_rules: feature.groups
-- Trigger state_rev_group_renamed: feature.groups

-- The groups that give a user access to a room. group_id is null for the room mapping of an identity provider.
CREATE VIEW room_group_sources AS
 SELECT r.room_id, m.user_id, m.group_id
   FROM group_members m
     JOIN group_rooms r USING (group_id)
UNION ALL
 SELECT room_id.room_id, identities.user_id, NULL::bigint AS group_id
   FROM identities, LATERAL unnest(identities.room_ids) room_id(room_id);

-- Changes rooms.state_rev of the linked rooms, whose member lists show the handle. Purpose: change signal.
CREATE TRIGGER state_rev_group_renamed AFTER UPDATE OF handle ON user_groups
  FOR EACH ROW WHEN (old.handle <> new.handle)
  EXECUTE FUNCTION change_state_rev_of_linked_rooms();

-- Changes rooms.state_rev when a group change is applied, because member lists name the groups of each member. Purpose: change signal.
CREATE TRIGGER state_rev_groups_synced AFTER DELETE ON group_sync_queue REFERENCING OLD TABLE AS changed
  FOR EACH STATEMENT
  EXECUTE FUNCTION change_state_rev_of_rows();

-- Logs the topic group_sync_queue. Purpose: change signal.
CREATE TRIGGER log_group_sync_queue AFTER INSERT OR DELETE OR UPDATE ON group_sync_queue
  FOR EACH ROW
  EXECUTE FUNCTION log_change('group_sync_queue');

-- Logs the topic permission_holders. Purpose: change signal.
CREATE TRIGGER log_permission_holders AFTER INSERT OR DELETE OR UPDATE ON group_members
  FOR EACH ROW
  EXECUTE FUNCTION log_change('permission_holders');

-- Logs the topic sending_rules. Purpose: change signal.
CREATE TRIGGER log_sending_rules AFTER INSERT OR DELETE OR UPDATE ON user_groups
  FOR EACH ROW
  EXECUTE FUNCTION log_change('sending_rules');

CREATE FUNCTION protect_group_handles()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
END $function$;

-- Skips an insert or rename whose username is a group's handle. Purpose: invariant.
CREATE TRIGGER users_group_handles BEFORE INSERT OR UPDATE OF username_key ON users
  FOR EACH ROW WHEN (NOT new.former)
  EXECUTE FUNCTION protect_group_handles();

CREATE FUNCTION queue_rooms_of_identity()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO group_sync_queue (room_id, user_id, revoked)
  SELECT room_id, user_id, false FROM room_members WHERE user_id = OLD.user_id AND room_id = ANY (OLD.room_ids) AND left_at IS NULL;
  RETURN NULL;
END $function$;

-- Queues the memberships that an unlinked identity granted, so that the group sync ends them. Purpose: cascade.
CREATE TRIGGER identity_rooms_revoked AFTER DELETE ON identities
  FOR EACH ROW
  EXECUTE FUNCTION queue_rooms_of_identity();
