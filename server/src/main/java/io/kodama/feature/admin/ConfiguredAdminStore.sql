-- name: assign_names
-- An empty value means that the name had no account. Only an administrator's account replaces a stored value.
INSERT INTO installation AS i (key, value)
SELECT DISTINCT n.key, coalesce(u.user_id::text, '')
FROM unnest(:keys::text[], :username_keys::text[]) AS n (key, username_key) LEFT JOIN users u USING (username_key)
ORDER BY n.key
ON CONFLICT (key) DO UPDATE SET value = excluded.value
WHERE i.value <> excluded.value AND EXISTS (SELECT FROM users WHERE user_id = nullif(excluded.value, '')::bigint AND is_admin)

-- name: lock_assigned_accounts
-- The lock keeps an account from being renamed or deleted until it is promoted.
SELECT u.username_key
FROM unnest(:keys::text[], :username_keys::text[]) AS n (key, username_key)
JOIN users u USING (username_key) JOIN installation i ON i.key = n.key AND i.value = u.user_id::text
ORDER BY u.user_id FOR UPDATE OF u

-- name: assign_created_accounts
UPDATE installation i SET value = n.user_id::text FROM unnest(:keys::text[], :user_ids::bigint[]) AS n (key, user_id) WHERE i.key = n.key
