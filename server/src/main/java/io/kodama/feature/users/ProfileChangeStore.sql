-- name: list_profile_changes
-- Returns the epoch, the oldest running transaction and the changed users, or no row for a guest.
SELECT {profile_epoch}, pg_snapshot_xmin(pg_current_snapshot())::text::bigint, ARRAY({changed_profiles} LIMIT :limit)
FROM users WHERE user_id = :viewer AND NOT is_guest
