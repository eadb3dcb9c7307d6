-- name: lock_admins
-- Locks in a fixed order, so that two concurrent demotions are serialized and the second sees the result of the first.
SELECT user_id FROM users WHERE is_admin AND NOT deactivated ORDER BY user_id FOR NO KEY UPDATE

-- name: deactivate_users
-- A new shown_at makes the gateways publish the change in a `people` frame.
UPDATE users SET deactivated = true, deactivated_by = ARRAY[:source::text], shown_at = clock_timestamp()
WHERE user_id = ANY (:user_ids) AND NOT deactivated RETURNING user_id

-- name: add_source
UPDATE users SET deactivated_by = coalesce(deactivated_by, ARRAY['unknown']) || :source::text
WHERE user_id = ANY (:user_ids) AND deactivated AND NOT former AND array_position(deactivated_by, :source::text) IS NULL RETURNING user_id

-- name: reactivate_users
UPDATE users SET deactivated = false, deactivated_by = NULL, shown_at = clock_timestamp()
WHERE user_id = ANY (:user_ids) AND deactivated_by = ARRAY[:source::text] AND NOT former RETURNING user_id

-- name: remove_source
UPDATE users SET deactivated_by = array_remove(deactivated_by, :source::text)
WHERE user_id = ANY (:user_ids) AND :source::text = ANY (deactivated_by) AND cardinality(deactivated_by) > 1 RETURNING user_id
