-- name: find_profiles
SELECT {profile}
FROM users u
LEFT JOIN profiles p ON p.user_id = u.user_id
WHERE u.user_id = ANY (:user_ids) AND (u.is_bot OR u.deactivated OR u.is_guest OR p.user_id IS NOT NULL)

-- name: find_user_profiles
-- Also returns users without a profile.
SELECT {profile}, u.username, u.display_name, u.is_admin, u.created_at
FROM users u
LEFT JOIN profiles p ON p.user_id = u.user_id
WHERE u.user_id = ANY (:user_ids)

-- name: lock_profile
-- Locks the user's row, because the profile row may not exist yet.
SELECT user_id FROM users WHERE user_id = :user_id AND NOT former FOR NO KEY UPDATE

-- name: upsert_profile
INSERT INTO profiles AS p (user_id, reading, work_days, work_from, work_to, time_zone, picture_id, status_emoji, status_text,
  status_until)
VALUES (:user_id, :reading, :work_days, :work_from, :work_to, :time_zone, :picture_id, :status_emoji, :status_text, :status_until)
ON CONFLICT (user_id) DO UPDATE SET reading = excluded.reading, work_days = excluded.work_days, work_from = excluded.work_from,
  work_to = excluded.work_to, time_zone = excluded.time_zone, picture_id = excluded.picture_id,
  status_emoji = excluded.status_emoji, status_text = excluded.status_text, status_until = excluded.status_until
WHERE (p.reading, p.work_days, p.work_from, p.work_to, p.time_zone, p.picture_id, p.status_emoji, p.status_text, p.status_until)
  IS DISTINCT FROM (excluded.reading, excluded.work_days, excluded.work_from, excluded.work_to, excluded.time_zone, excluded.picture_id,
    excluded.status_emoji, excluded.status_text, excluded.status_until)

-- name: delete_avatar
DELETE FROM pictures WHERE user_id = :user_id

-- name: insert_avatar
INSERT INTO pictures (picture_id, user_id, small, large) VALUES (:picture_id, :user_id, :small, :large)

-- name: find_avatar
SELECT CASE WHEN :large THEN large ELSE small END FROM pictures WHERE picture_id = :picture_id

-- name: list_profiles_changed_after
-- Transaction IDs in the future are from a restored database.
SELECT user_id FROM users
WHERE profile_xid >= pg_snapshot_xmin(:snapshot::pg_snapshot)::text::bigint AND profile_xid < pg_snapshot_xmax(pg_current_snapshot())::text::bigint
  AND NOT pg_visible_in_snapshot(profile_xid::text::xid8, :snapshot::pg_snapshot)
