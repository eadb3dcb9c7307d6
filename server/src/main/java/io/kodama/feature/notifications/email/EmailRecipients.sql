-- name: find_email_preferences
SELECT coalesce(e.enabled, true),
  coalesce(e.language, (SELECT language FROM push_devices d WHERE d.user_id = u.user_id ORDER BY created_at DESC LIMIT 1), 'en'),
  CASE WHEN NOT u.deactivated THEN u.email END, e.time_zone
FROM users u LEFT JOIN email_recipients e ON e.user_id = u.user_id WHERE u.user_id = :user_id

-- name: update_email_preferences
INSERT INTO email_recipients AS e (user_id, enabled, language) VALUES (:user_id, coalesce(:enabled::boolean, true), :language)
ON CONFLICT (user_id) DO UPDATE SET enabled = coalesce(:enabled::boolean, e.enabled), language = coalesce(excluded.language, e.language)

-- name: set_locale
INSERT INTO email_recipients (user_id, language, time_zone)
SELECT user_id, :language, :time_zone FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE
ON CONFLICT (user_id) DO UPDATE SET language = excluded.language, time_zone = excluded.time_zone

-- name: find_unsubscribe_token
SELECT user_id FROM email_recipients WHERE unsubscribe_token = :token
