-- A membership is direct unless room_members.via_group is set. This view lists its other sources.
CREATE VIEW room_group_sources AS
  SELECT r.room_id, m.user_id, group_id FROM group_members m JOIN group_rooms r USING (group_id)
  UNION ALL
  SELECT room_id, user_id, NULL FROM identities, unnest(room_ids) AS room_id;
COMMENT ON VIEW room_group_sources IS
  'The groups that give a user access to a room. group_id is null for the room mapping of an identity provider.';
COMMENT ON COLUMN room_members.via_group IS
  'The membership is not direct, so it ends with the last of its room_group_sources. Independent of the role.';

CREATE FUNCTION queue_rooms_of_identity() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO group_sync_queue (room_id, user_id, revoked)
  SELECT room_id, user_id, false FROM room_members WHERE user_id = OLD.user_id AND room_id = ANY (OLD.room_ids) AND left_at IS NULL;
  RETURN NULL;
END $$;
CREATE TRIGGER identity_rooms_revoked AFTER DELETE ON identities FOR EACH ROW EXECUTE FUNCTION queue_rooms_of_identity();
COMMENT ON TRIGGER identity_rooms_revoked ON identities IS
  'Queues the memberships that an unlinked identity granted, so that the group sync ends them.';
