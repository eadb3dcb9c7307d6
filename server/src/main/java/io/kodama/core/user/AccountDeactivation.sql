-- name: lock_admins
-- Locks in a fixed order, so that two concurrent demotions are serialized and the second sees the result of the first.
SELECT user_id FROM users WHERE is_admin AND NOT deactivated ORDER BY user_id FOR NO KEY UPDATE

-- name: deactivate_users
-- A new shown_at makes the gateways publish the change in a `people` frame.
UPDATE users SET deactivated = true, shown_at = clock_timestamp() WHERE user_id = ANY (:user_ids) AND NOT deactivated RETURNING user_id
