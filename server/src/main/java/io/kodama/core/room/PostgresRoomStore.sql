-- name: find_room
SELECT room_id, room_type, name, members_count, last_seq, last_rev, created_at, archived_at IS NOT NULL AS archived, slow_mode_s, topic,
  admins_only, members_manage, managed
FROM rooms WHERE room_id = :room_id

-- name: find_data
SELECT coalesce((SELECT data FROM rooms WHERE room_id = :room_id), '{}')

-- name: find_membership
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
       m.role, m.read_seq, r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed,
       r.expired_seq, r.state_rev, (SELECT database_instance()) AS database_instance
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.room_id = :room_id AND m.user_id = :user_id AND m.left_at IS NULL

-- name: find_preview
-- The columns of find_membership.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
       'member' AS role, r.last_seq AS read_seq, r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed,
       r.expired_seq, r.state_rev, (SELECT database_instance()) AS database_instance
FROM rooms r WHERE r.room_id = :room_id AND {may_preview}

-- name: find_outsider
-- The columns of find_membership.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
       'member' AS role, r.last_seq AS read_seq, r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed,
       r.expired_seq, r.state_rev, (SELECT database_instance()) AS database_instance
FROM rooms r, bots b JOIN users u USING (user_id)
WHERE r.room_id = :room_id AND r.room_type = 'channel' AND b.user_id = :user_id AND 'post_public' = ANY (b.grants)
  AND NOT u.is_guest AND NOT u.deactivated AND NOT is_banned(r.room_id, b.user_id)

-- name: admit_outsider
-- Records a former membership that ends in two minutes, so it writes at most once a minute. Locks the user before the room.
INSERT INTO room_members (room_id, user_id, role, joined_at, left_at, read_seq)
SELECT room_id, :user_id::bigint, 'member', :now::timestamptz, :now::timestamptz + interval '2 minutes', last_seq FROM rooms
WHERE room_id = :room_id
  AND NOT EXISTS (SELECT FROM room_members WHERE room_id = :room_id AND user_id = :user_id AND left_at > :now::timestamptz + interval '1 minute')
  AND EXISTS (SELECT FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE)
FOR NO KEY UPDATE
ON CONFLICT (room_id, user_id) DO UPDATE SET left_at = excluded.left_at WHERE room_members.left_at < excluded.left_at

-- name: count_unread
-- The columns of find_membership, followed by the number of unread messages.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
       m.role, m.read_seq, greatest(0, r.last_seq - m.read_seq - {skipped}) AS unread, r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed,
       r.expired_seq, r.state_rev, (SELECT database_instance()) AS database_instance
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.room_id = :room_id AND m.user_id = :user_id AND m.left_at IS NULL

-- name: list_channels
-- Excludes archived channels, which are found only by name. A guest's list starts from the guest's rooms.
WITH viewer AS (SELECT EXISTS (SELECT FROM users WHERE user_id = :viewer AND is_guest) AS is_guest)
SELECT room_id, room_type, name, members_count, last_seq, last_rev, created_at, archived_at IS NOT NULL AS archived, slow_mode_s, topic,
  admins_only, members_manage, managed
FROM (
  (SELECT * FROM rooms WHERE NOT (SELECT is_guest FROM viewer) AND room_type = 'channel' AND archived_at IS NULL
   ORDER BY name_key USING ~<~, room_id LIMIT :limit)
  UNION ALL
  SELECT r.* FROM room_members m CROSS JOIN LATERAL (SELECT * FROM rooms WHERE room_id = m.room_id OFFSET 0) r
  WHERE (SELECT is_guest FROM viewer) AND m.user_id = :viewer AND m.left_at IS NULL AND room_type = 'channel' AND archived_at IS NULL) r
ORDER BY name_key USING ~<~, room_id LIMIT :limit

-- name: search_channels
-- Channels whose name contains a folded text: exact matches first, then names that start with it, then names with a
-- word that starts with it. Archived channels come last. If the names that start with the text fill the page, only exact matches can
-- precede them. A guest's search starts from the guest's rooms. OFFSET keeps the planner from reading all channels by another index.
WITH viewer AS (SELECT EXISTS (SELECT FROM users WHERE user_id = :viewer AND is_guest) AS is_guest),
starting AS (
  SELECT room_id FROM rooms
  WHERE NOT (SELECT is_guest FROM viewer) AND room_type = 'channel' AND archived_at IS NULL
    AND name_key ~>=~ :part AND name_key ~<~ (:part || chr(1114111)) AND strpos(coalesce(search_key, name_key), :part) > 0
  ORDER BY name_key USING ~<~, room_id LIMIT :limit),
wanted AS (SELECT CASE WHEN count(*) < :limit THEN :part ELSE E'\n' || :part || E'\n' END AS part FROM starting),
candidates AS (
  SELECT r.* FROM (
    SELECT room_id FROM starting WHERE (SELECT part <> :part FROM wanted)
    UNION ALL SELECT room_id FROM room_members WHERE (SELECT is_guest FROM viewer) AND user_id = :viewer AND left_at IS NULL) c
  CROSS JOIN LATERAL (SELECT * FROM rooms WHERE room_id = c.room_id OFFSET 0) r
  UNION ALL
  SELECT * FROM (
    SELECT * FROM rooms r WHERE NOT (SELECT is_guest FROM viewer) AND room_type <> 'direct'
      AND name_parts(coalesce(search_key, E'\n' || name_key || E'\n')) @> name_parts((SELECT part FROM wanted)) OFFSET 0) r
  WHERE (SELECT part = :part FROM wanted) OR room_id NOT IN (SELECT room_id FROM starting))
SELECT room_id, room_type, name, members_count, last_seq, last_rev, created_at, archived_at IS NOT NULL AS archived, slow_mode_s, topic,
  admins_only, members_manage, managed
FROM (SELECT *, coalesce(search_key, E'\n' || name_key || E'\n') AS names FROM candidates) r
WHERE room_type = 'channel' AND strpos(names, :part) > 0
ORDER BY archived_at IS NOT NULL,
         CASE WHEN strpos(names, E'\n' || :part || E'\n') > 0 THEN 0 WHEN strpos(names, E'\n' || :part) > 0 THEN 1
              WHEN strpos(names, ' ' || :part) > 0 THEN 2 ELSE 3 END, name_key USING ~<~, room_id LIMIT :limit

-- name: filter_current_and_former_members
SELECT user_id FROM room_members WHERE room_id = :room_id AND user_id = ANY (:user_ids)

-- name: filter_members
SELECT user_id FROM room_members WHERE room_id = :room_id AND user_id = ANY (:user_ids) AND left_at IS NULL

-- name: has_equal_rights
SELECT FROM rooms r WHERE room_id = :room_id AND {equal_rights}

-- name: rename_room
-- Changes nothing if the room already has that name.
UPDATE rooms SET name = :name, name_key = :name_key, search_key = :search_key WHERE room_id = :room_id AND name IS DISTINCT FROM :name

-- name: get_totals
-- seq has no gaps, so a room's last seq is its message count.
SELECT coalesce(sum(last_seq), 0), count(*) FILTER (WHERE last_seq > 0) FROM rooms

-- name: delete_room
-- The room disappears for all users at commit. A row in deleted_rooms remains until its messages are deleted.
WITH gone AS (DELETE FROM rooms WHERE room_id = :room_id RETURNING room_id, name, room_type, last_seq, last_rev),
  noted AS (INSERT INTO deleted_rooms (room_id, last_seq, last_rev) SELECT room_id, last_seq, last_rev FROM gone)
SELECT coalesce(name, '') AS name, upper(room_type) AS type FROM gone

-- name: delete_cursors
DELETE FROM device_cursors WHERE room_id = :room_id

-- name: delete_members
-- Deletes current and former members.
DELETE FROM room_members WHERE room_id = :room_id RETURNING user_id, left_at
