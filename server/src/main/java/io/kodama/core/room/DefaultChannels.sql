-- name: list_default_channels
SELECT room_id, name, archived_at IS NOT NULL FROM rooms WHERE room_id = ANY (ARRAY(SELECT room_id FROM default_channels))
ORDER BY name_key, room_id

-- name: lock_choice
SELECT pg_advisory_xact_lock(hashtext('default channels'), 0)

-- name: lock_channels
SELECT room_id FROM rooms WHERE room_id = ANY (:room_ids) AND room_type = 'channel' ORDER BY room_id FOR NO KEY UPDATE

-- name: replace_default_channels
WITH removed AS (DELETE FROM default_channels WHERE room_id <> ALL (:room_ids))
INSERT INTO default_channels SELECT unnest(:room_ids::bigint[]) ON CONFLICT DO NOTHING

-- name: lock_with_default_channels
-- In the order in which a batch of messages locks its rooms.
SELECT room_id FROM rooms WHERE room_id = ANY (:room_ids::bigint[] || ARRAY(SELECT room_id FROM default_channels))
ORDER BY room_id FOR NO KEY UPDATE

-- name: join_default_channels
-- Earlier messages do not count as unread. The rooms must be locked.
WITH added AS (
  INSERT INTO room_members (room_id, user_id, role, joined_at, read_seq)
  SELECT r.room_id, u.user_id, 'member', :now::timestamptz, r.last_seq FROM rooms r, users u
  WHERE r.room_id = ANY (:room_ids) AND r.room_type = 'channel' AND r.archived_at IS NULL
    AND u.user_id = ANY (:user_ids) AND NOT u.is_guest AND NOT u.is_bot
  ON CONFLICT DO NOTHING RETURNING room_id, user_id
), counted AS (
  UPDATE rooms r SET members_count = members_count + a.count
  FROM (SELECT room_id, count(*) FROM added GROUP BY room_id) a WHERE r.room_id = a.room_id
)
SELECT room_id, user_id FROM added
