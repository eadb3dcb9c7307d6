-- name: find_users
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at, u.email, u.deactivated, u.deactivated_by,
  s.last_used_at, u.is_bot, u.is_guest, u.expires_at, u.is_user_manager, s.role, s.two_factor, s.source, {profile_details},
  u.is_managed, p.data, (SELECT external_id FROM external_ids WHERE kind = 'user' AND id = u.user_id) AS external_id
FROM users u JOIN user_summaries s USING (user_id) LEFT JOIN LATERAL (SELECT * FROM profiles WHERE user_id = u.user_id OFFSET 0) p ON true
WHERE u.user_id = ANY (:user_ids) AND NOT u.former ORDER BY array_position(:user_ids, u.user_id)

-- name: find_email_statuses
-- Addresses that have an invitation or an account. If an address has both, the account row comes last and wins.
-- An imported user who needs an email invitation does not count as having an account.
SELECT lower(c.email), false FROM codes c
WHERE c.kind = 'invite' AND c.expires_at > :now AND c.uses_left > 0 AND c.undeliverable IS NULL AND c.user_id IS NOT NULL
  AND lower(c.email) = ANY (:emails)
UNION ALL
SELECT lower(email), true FROM users u WHERE lower(email) = ANY (:emails) AND NOT former AND NOT (:sends_email AND {invitable})
ORDER BY 2

-- name: lock_user_details
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at, u.email, u.deactivated, u.deactivated_by,
  s.last_used_at, u.is_bot, u.is_guest, u.expires_at, u.is_user_manager, s.role, s.two_factor, s.source, {profile_details},
  u.is_managed, p.data, (SELECT external_id FROM external_ids WHERE kind = 'user' AND id = u.user_id) AS external_id
FROM users u JOIN user_summaries s USING (user_id) LEFT JOIN LATERAL (SELECT * FROM profiles WHERE user_id = u.user_id OFFSET 0) p ON true
WHERE u.user_id = :user_id AND NOT u.former FOR NO KEY UPDATE OF u

-- name: update_user
-- A new shown_at makes the gateways publish the change in a `people` frame. A new standing_at makes every process load the status.
UPDATE users u SET email = :email, is_admin = :is_admin, deactivated = :deactivated, deactivated_by = CASE WHEN :deactivated THEN :sources::text[] END,
  is_guest = :is_guest, is_managed = is_managed AND :is_guest, expires_at = :expires_at, is_user_manager = :is_user_manager,
  standing_at = CASE WHEN is_guest <> :is_guest THEN clock_timestamp() ELSE standing_at END,
  shown_at = CASE WHEN deactivated <> :deactivated OR is_guest <> :is_guest THEN clock_timestamp() ELSE shown_at END
WHERE user_id = :user_id
RETURNING {changed_user}
