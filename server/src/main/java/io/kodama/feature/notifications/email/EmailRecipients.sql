-- name: find_email_preferences
SELECT coalesce(e.enabled, true),
  coalesce(e.language, (SELECT language FROM push_devices d WHERE d.user_id = u.user_id ORDER BY created_at DESC LIMIT 1), 'en'),
  CASE WHEN NOT u.deactivated THEN u.email END
FROM users u LEFT JOIN email_recipients e ON e.user_id = u.user_id WHERE u.user_id = :user_id

-- name: update_email_preferences
INSERT INTO email_recipients AS e (user_id, enabled, language) VALUES (:user_id, coalesce(:enabled::boolean, true), :language)
ON CONFLICT (user_id) DO UPDATE SET enabled = coalesce(:enabled::boolean, e.enabled), language = coalesce(excluded.language, e.language)

-- name: find_unsubscribe_token
SELECT user_id FROM email_recipients WHERE unsubscribe_token = :token
