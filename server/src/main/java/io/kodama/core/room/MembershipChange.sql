-- name: reference_user
-- The lock of a foreign key. The deletion of a user locks the user before the rooms, so this must come before lock_room.
SELECT FROM users WHERE user_id = :user_id FOR KEY SHARE

-- name: lock_room
SELECT room_id, room_type = 'channel' FROM rooms WHERE room_id = :room_id FOR NO KEY UPDATE

-- name: lock_membership
SELECT role, via_group FROM room_members WHERE room_id = :room_id AND user_id = :user_id AND left_at IS NULL FOR UPDATE

-- name: upsert_member
-- A new member has no unread messages. A returning member keeps the previous read marker. The room must be locked.
INSERT INTO room_members (room_id, user_id, role, joined_at, read_seq, via_group)
SELECT room_id, :user_id::bigint, :role::text, :now::timestamptz, last_seq, :via_group FROM rooms WHERE room_id = :room_id
ON CONFLICT (room_id, user_id) DO UPDATE SET role = excluded.role, joined_at = excluded.joined_at, left_at = NULL, via_group = excluded.via_group

-- name: set_role
UPDATE room_members SET role = :role WHERE room_id = :room_id AND user_id = :user_id

-- name: remove_member
-- The row remains and records the time of leaving.
UPDATE room_members SET left_at = :now, role = 'member' WHERE room_id = :room_id AND user_id = :user_id AND left_at IS NULL

-- name: adjust_member_count
UPDATE rooms SET members_count = members_count + :change WHERE room_id = :room_id

-- name: promote_successor
-- The longest-standing admin, else member, becomes owner. If only guests, bots and deactivated users are left, the room has no owner.
UPDATE room_members promoted SET role = 'owner' WHERE (room_id, user_id) = (
  SELECT m.room_id, m.user_id FROM room_members m JOIN users u ON u.user_id = m.user_id
  WHERE m.room_id = :room_id AND m.left_at IS NULL AND NOT u.is_bot AND NOT u.is_guest AND NOT u.deactivated
  ORDER BY (m.role = 'admin') DESC, m.joined_at, m.user_id LIMIT 1)
-- The subquery sees the row as it was before the update.
RETURNING user_id, (SELECT role FROM room_members WHERE room_id = :room_id AND user_id = promoted.user_id)

-- name: is_banned
SELECT is_banned(:room_id, :user_id)

-- name: set_via_group
UPDATE room_members SET via_group = :via_group WHERE room_id = :room_id AND user_id = :user_id

-- name: has_group_source
SELECT FROM room_group_sources WHERE room_id = :room_id AND user_id = :user_id LIMIT 1
