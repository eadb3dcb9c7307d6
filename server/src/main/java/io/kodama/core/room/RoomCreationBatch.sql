-- name: filter_existing_users
SELECT user_id FROM users WHERE user_id = ANY (:user_ids) AND NOT former

-- name: insert_rooms
-- Inserts nothing for two users who already have a direct room, and waits for a transaction that is creating it.
-- :lower_ids and :higher_ids hold the pairs of direct rooms, and null for other rooms.
INSERT INTO rooms (room_id, room_type, name, name_key, search_key, direct_low, direct_high, members_count, created_at, managed, data, equal_rights)
SELECT d.*, nullif(d.room_id = ANY (:equal_ids::bigint[]), false)
FROM unnest(:room_ids::bigint[], :types::text[], :names::text[], :name_keys::text[], :search_keys::text[],
            :lower_ids::bigint[], :higher_ids::bigint[], :members_counts::integer[], :now::timestamptz[], :managed::boolean[], :data::text[])
  AS d (room_id, room_type, name, name_key, search_key, low, high, members_count, created_at, managed, data)
ORDER BY d.low, d.high, d.room_id
ON CONFLICT (direct_low, direct_high) WHERE room_type = 'direct' DO NOTHING
RETURNING room_id

-- name: insert_members
INSERT INTO room_members (room_id, user_id, role, joined_at)
SELECT * FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :roles::text[], :now::timestamptz[])

-- name: find_direct_rooms
-- The lower id of each pair comes first.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
       r.direct_low, r.direct_high, r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed
FROM unnest(:lower_ids::bigint[], :higher_ids::bigint[]) AS d (low, high)
JOIN rooms r ON r.room_type = 'direct' AND r.direct_low = d.low AND r.direct_high = d.high
