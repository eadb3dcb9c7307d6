-- name: list_user_positions
-- All rooms of some users, most recently active first.
SELECT r.room_id, r.last_seq, r.last_rev, m.read_seq, r.archived_at IS NOT NULL AS archived, m.user_id
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = ANY (:user_ids) AND m.left_at IS NULL
ORDER BY coalesce(r.last_message_at, r.created_at) DESC, r.room_id DESC

-- name: find_positions_in_rooms
SELECT r.room_id, r.last_seq, r.last_rev, m.read_seq, r.archived_at IS NOT NULL AS archived
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND m.room_id = ANY (:room_ids)

-- name: advance_read_markers
-- Advances read markers, never past the newest message. Returns those that moved, and whether each is beyond the
-- furthest position that the user had ever read. The mentions that a marker passes stay unread.
UPDATE room_members m SET read_seq = least(d.seq, r.last_seq), mention_floor = coalesce(m.mention_floor, m.read_seq)
FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :seqs::bigint[]) AS d (room_id, user_id, seq)
  JOIN rooms r ON r.room_id = d.room_id
WHERE m.room_id = d.room_id AND m.user_id = d.user_id AND m.left_at IS NULL AND m.read_seq < least(d.seq, r.last_seq)
RETURNING m.room_id, m.user_id, m.read_seq, m.read_seq > coalesce(m.furthest_seq, 0)

-- name: find_opened_rooms
-- The last column has pairs of a user and the read marker that other members see, which "mark as unread" does not move back.
-- LIMIT keeps the joins index lookups.
SELECT d.room_id, d.user_id, r.last_seq, r.last_rev, r.expired_seq, r.state_rev, r.members_count,
  ARRAY(SELECT unnest(ARRAY[user_id, greatest(read_seq, furthest_seq)]) FROM room_members
        WHERE r.members_count <= :max_markers AND room_id = d.room_id AND left_at IS NULL) AS read_markers
FROM unnest(:opened_rooms::bigint[], :members::bigint[]) AS d (room_id, user_id)
CROSS JOIN LATERAL (SELECT FROM room_members WHERE room_id = d.room_id AND user_id = d.user_id AND left_at IS NULL LIMIT 1) m
CROSS JOIN LATERAL (SELECT * FROM rooms WHERE room_id = d.room_id LIMIT 1) r

-- name: find_highest_read_markers
-- An index on the markers would prevent heap-only updates of them, so the gateway caches this result instead.
SELECT d.room_id, m.user_id, m.seq FROM unnest(:room_ids::bigint[]) AS d (room_id)
CROSS JOIN LATERAL (
  SELECT user_id, greatest(read_seq, furthest_seq) AS seq FROM room_members
  WHERE room_id = d.room_id AND left_at IS NULL ORDER BY seq DESC, user_id LIMIT 2) m

-- name: find_current_read_markers
-- The markers of those of :user_ids who are still members, and of the newest members, who start at the newest message without a read signal.
SELECT user_id, greatest(read_seq, furthest_seq) FROM unnest(:user_ids::bigint[]) AS d (id)
CROSS JOIN LATERAL (SELECT * FROM room_members WHERE room_id = :room_id AND user_id = d.id AND left_at IS NULL LIMIT 1) m
UNION
SELECT user_id, greatest(read_seq, furthest_seq) FROM unnest(ARRAY['admin', 'member']) AS d (name)
CROSS JOIN LATERAL (
  SELECT * FROM room_members WHERE room_id = :room_id AND left_at IS NULL AND role <> 'owner' AND role = d.name
  ORDER BY joined_at DESC, user_id DESC LIMIT 10) m
ORDER BY 2 DESC, 1

-- name: mark_unread
UPDATE room_members SET furthest_seq = greatest(furthest_seq, read_seq), read_seq = :seq::bigint - 1
WHERE room_id = :room_id AND user_id = :user_id AND left_at IS NULL AND read_seq >= :seq
