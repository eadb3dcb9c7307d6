-- name: scan_rooms
-- Finds rooms by the ID of the transaction that last wrote their row, so no column that changes with every message needs an index.
-- The horizon is the oldest transaction ID that a scan cannot see. Returns at least one row. A deleted room has only its ID.
WITH scan AS MATERIALIZED (
  SELECT pg_snapshot_xmin(pg_current_snapshot())::text::bigint AS horizon, count(*) AS total,
    array_agg(room_id) FILTER (WHERE age(xmin) <= (SELECT coalesce(age(:horizon::text::xid8::xid), 2147483647))) AS written
  FROM rooms)
SELECT s.horizon, pg_postmaster_start_time(), s.total, d.room_id, r.last_seq, r.last_rev, r.state_rev, r.archived_at IS NOT NULL
FROM scan s
LEFT JOIN LATERAL unnest(s.written || ARRAY(SELECT room_id FROM deleted_rooms)) AS d (room_id) ON true
LEFT JOIN LATERAL (SELECT last_seq, last_rev, state_rev, archived_at FROM rooms WHERE room_id = d.room_id LIMIT 1) r ON true
