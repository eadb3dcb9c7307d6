-- name: next_room
SELECT room_id FROM (
  (SELECT room_id FROM group_sync_queue WHERE room_id > :after ORDER BY room_id LIMIT 1)
  UNION ALL
  (SELECT room_id FROM group_sync_queue ORDER BY room_id LIMIT 1)
) AS candidates ORDER BY room_id DESC LIMIT 1

-- name: dequeue
-- Returns each user, whether the grant was revoked in the meantime, and whether a group links the user to the room now.
WITH taken AS (
  DELETE FROM group_sync_queue WHERE room_id = :room_id AND entry_id = ANY (ARRAY(
    SELECT entry_id FROM group_sync_queue WHERE room_id = :room_id ORDER BY entry_id LIMIT :limit))
  RETURNING user_id, revoked)
SELECT user_id, bool_or(revoked),
  ARRAY(SELECT group_id FROM group_members m WHERE m.user_id = taken.user_id)
    && ARRAY(SELECT group_id FROM group_rooms WHERE room_id = :room_id)
FROM taken GROUP BY user_id

-- name: delete_grants
DELETE FROM group_room_grants WHERE room_id = :room_id AND user_id = ANY (:user_ids)

-- name: add_members
-- Adds only users whose grant is new. As in MembershipChange.sql, a returning member keeps the previous read marker.
WITH granted AS (
  INSERT INTO group_room_grants (room_id, user_id)
  SELECT :room_id, user_id FROM users WHERE user_id = ANY (:user_ids) AND NOT former FOR KEY SHARE
  ON CONFLICT DO NOTHING RETURNING user_id)
INSERT INTO room_members (room_id, user_id, role, joined_at, read_seq, via_group)
SELECT r.room_id, g.user_id, 'member', :now, r.last_seq, true FROM granted g, rooms r
WHERE r.room_id = :room_id AND NOT EXISTS (
  SELECT FROM room_bans b WHERE b.room_id = :room_id AND b.user_id = g.user_id AND (b.until IS NULL OR b.until > :now))
ON CONFLICT (room_id, user_id) DO UPDATE SET role = 'member', joined_at = excluded.joined_at, left_at = NULL, via_group = true
WHERE room_members.left_at IS NOT NULL
RETURNING user_id

-- name: remove_members
-- Removes the members who have no source left, whatever their role.
UPDATE room_members m SET left_at = :now, role = 'member'
WHERE room_id = :room_id AND user_id = ANY (:user_ids) AND via_group AND left_at IS NULL
  AND (SELECT count(*) FROM room_group_sources s WHERE s.room_id = :room_id AND s.user_id = m.user_id) = 0
RETURNING user_id

-- name: find_owner
SELECT user_id FROM room_members WHERE room_id = :room_id AND role = 'owner'

-- name: record_changes
-- Updates the member count and appends to the room's events, as RoomEventLog.sql does for one user.
WITH room AS (UPDATE rooms SET members_count = members_count + :change WHERE room_id = :room_id RETURNING last_seq),
  added AS (
    INSERT INTO room_events (room_id, number, after_seq, kind, user_id, at)
    SELECT :room_id, coalesce((SELECT max(number) FROM room_events WHERE room_id = :room_id), 0) + u.position,
      room.last_seq, :kind, u.user_id, :now
    FROM room, unnest(:user_ids::bigint[]) WITH ORDINALITY AS u (user_id, position)
    RETURNING number)
DELETE FROM room_events WHERE room_id = :room_id AND number <= (SELECT max(number) FROM added) - :kept

-- name: get_backlog
SELECT count(*), min(queued_at), min(queued_at) FROM group_sync_queue
