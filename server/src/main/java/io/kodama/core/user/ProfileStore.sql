-- name: find_profiles
-- Omits expired statuses.
SELECT u.user_id, p.reading, p.work_days, p.work_from, p.work_to, p.time_zone, p.picture_id,
  s.status_emoji, s.status_text, s.status_until, u.is_bot, u.deactivated AND NOT u.former
FROM users u
LEFT JOIN profiles p ON p.user_id = u.user_id
LEFT JOIN LATERAL (SELECT p.status_emoji, p.status_text, p.status_until WHERE p.status_until IS NULL OR p.status_until > now()) s
  ON true
WHERE u.user_id = ANY (:user_ids) AND (u.is_bot OR u.deactivated OR p.user_id IS NOT NULL)

-- name: find_user_profiles
-- The columns of find_profiles, followed by the user's. Also returns users without a profile.
SELECT u.user_id, p.reading, p.work_days, p.work_from, p.work_to, p.time_zone, p.picture_id,
  s.status_emoji, s.status_text, s.status_until, u.is_bot, u.deactivated AND NOT u.former,
  u.user_id, u.username, u.display_name, u.is_admin, u.created_at
FROM users u
LEFT JOIN profiles p ON p.user_id = u.user_id
LEFT JOIN LATERAL (SELECT p.status_emoji, p.status_text, p.status_until WHERE p.status_until IS NULL OR p.status_until > now()) s
  ON true
WHERE u.user_id = ANY (:user_ids)

-- name: lock_profile
-- Locks the user's row, because the profile row may not exist yet.
SELECT user_id FROM users WHERE user_id = :user_id AND NOT former FOR NO KEY UPDATE

-- name: upsert_profile
INSERT INTO profiles (user_id, reading, work_days, work_from, work_to, time_zone, picture_id, status_emoji, status_text,
  status_until)
VALUES (:user_id, :reading, :work_days, :work_from, :work_to, :time_zone, :picture_id, :status_emoji, :status_text, :status_until)
ON CONFLICT (user_id) DO UPDATE SET reading = excluded.reading, work_days = excluded.work_days, work_from = excluded.work_from,
  work_to = excluded.work_to, time_zone = excluded.time_zone, picture_id = excluded.picture_id,
  status_emoji = excluded.status_emoji, status_text = excluded.status_text, status_until = excluded.status_until

-- name: delete_avatar
DELETE FROM pictures WHERE user_id = :user_id

-- name: insert_avatar
INSERT INTO pictures (picture_id, user_id, small, large) VALUES (:picture_id, :user_id, :small, :large)

-- name: find_avatar
SELECT CASE WHEN :large THEN large ELSE small END FROM pictures WHERE picture_id = :picture_id

-- name: list_recent_profile_changes
-- Users whose name or profile changed in the last :millis milliseconds, by the database's clock.
SELECT user_id, shown_at FROM users WHERE shown_at >= clock_timestamp() - :millis * interval '1 ms' ORDER BY shown_at LIMIT :limit
