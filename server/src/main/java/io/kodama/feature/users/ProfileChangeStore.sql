-- name: list_profile_changes
-- Returns the epoch, the oldest running transaction and the changed users, or no row for a guest. The epoch changes
-- whenever transaction IDs can repeat: with another primary, or a restored table. The upper bound skips the IDs that a
-- restore brought from another cluster.
SELECT (extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint + pg_relation_filenode('users')::bigint,
  pg_snapshot_xmin(pg_current_snapshot())::text::bigint,
  ARRAY(SELECT user_id FROM users
        WHERE profile_xid >= :xid AND profile_xid < pg_snapshot_xmax(pg_current_snapshot())::text::bigint
        ORDER BY profile_xid LIMIT :limit)
FROM users WHERE user_id = :viewer AND NOT is_guest
