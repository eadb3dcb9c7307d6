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
