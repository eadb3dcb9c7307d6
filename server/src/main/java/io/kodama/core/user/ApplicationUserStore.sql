-- name: find_application_fields
SELECT d.user_id, (SELECT external_id FROM external_ids WHERE kind = 'user' AND id = d.user_id) AS external_id,
  (SELECT data FROM profiles WHERE user_id = d.user_id) AS data
FROM unnest(:user_ids::bigint[]) AS d (user_id)

-- name: filter_managed_users
SELECT user_id FROM users WHERE user_id = ANY (:user_ids) AND is_managed

-- name: set_managed
UPDATE users SET is_managed = true WHERE user_id = ANY (:user_ids)

-- name: set_user_data
-- Returns the users whose data has changed. The lock waits for a concurrent deletion, which would not see a new profile.
INSERT INTO profiles (user_id, data)
SELECT user_id, d.data FROM unnest(:user_ids::bigint[], :data::text[]) AS d (user_id, data) JOIN users u USING (user_id)
WHERE NOT u.former AND d.data IS DISTINCT FROM (SELECT data FROM profiles WHERE user_id = d.user_id)
ORDER BY user_id FOR NO KEY UPDATE OF u
ON CONFLICT (user_id) DO UPDATE SET data = excluded.data
RETURNING user_id
