-- name: list_changed_rooms
-- Returns at least one row. A deleted room has only its ID. Above :max_joined changes, no room is looked up.
SELECT d.room_id, r.last_seq, r.last_rev, r.state_rev, r.archived_at IS NOT NULL AS archived, c.next_position, c.is_reset,
  coalesce(cardinality(c.changed_ids), 0) <= :max_joined AS is_joined
FROM read_changes(:position, :topic) c
LEFT JOIN LATERAL unnest(c.changed_ids) AS d (room_id) ON true
LEFT JOIN LATERAL (
  SELECT last_seq, last_rev, state_rev, archived_at FROM rooms
  WHERE room_id = d.room_id AND cardinality(c.changed_ids) <= :max_joined LIMIT 1) r ON true

-- name: list_rooms
SELECT room_id, r.* FROM unnest(:room_ids::bigint[]) AS d (room_id)
CROSS JOIN LATERAL (SELECT last_seq, last_rev, state_rev, archived_at IS NOT NULL AS archived FROM rooms WHERE room_id = d.room_id LIMIT 1) r

-- name: list_all_rooms
SELECT room_id, last_seq, last_rev, state_rev, archived_at IS NOT NULL AS archived
FROM rooms WHERE room_id > :after ORDER BY room_id LIMIT :limit

-- name: list_known_and_archived_rooms
SELECT room_id, last_seq, last_rev, state_rev, archived_at IS NOT NULL AS archived FROM rooms
WHERE room_id = ANY (:room_ids::bigint[]) OR archived_at IS NOT NULL
