-- name: list_linked
SELECT u.user_id AS id, u.username, u.display_name, u.email, u.is_admin AS admin, u.deactivated, u.expires_at,
  l.external_id, l.login, l.fallback_hash, l.has_email, CASE p.job_title_source WHEN 'ldap' THEN p.job_title END AS job_title,
  CASE p.department_source WHEN 'ldap' THEN p.department END AS department, CASE p.phone_source WHEN 'ldap' THEN p.phone END AS phone,
  ('ldap' = ANY (u.deactivated_by)) IS TRUE AS suspended, (cardinality(u.deactivated_by) > 1) IS TRUE AS has_several_sources
FROM ldap_users l JOIN users u USING (user_id) LEFT JOIN profiles p USING (user_id) WHERE NOT u.former ORDER BY u.user_id

-- name: find_linked
-- Two of the three parameters are null.
SELECT u.user_id AS id, u.username, u.display_name, u.email, u.is_admin AS admin, u.deactivated, u.expires_at,
  l.external_id, l.login, l.fallback_hash, l.has_email, CASE p.job_title_source WHEN 'ldap' THEN p.job_title END AS job_title,
  CASE p.department_source WHEN 'ldap' THEN p.department END AS department, CASE p.phone_source WHEN 'ldap' THEN p.phone END AS phone,
  ('ldap' = ANY (u.deactivated_by)) IS TRUE AS suspended, (cardinality(u.deactivated_by) > 1) IS TRUE AS has_several_sources
FROM ldap_users l JOIN users u USING (user_id) LEFT JOIN profiles p USING (user_id)
WHERE NOT u.former AND l.user_id = coalesce(:user_id::bigint, (SELECT user_id FROM ldap_users WHERE external_id = :external_id),
  (SELECT user_id FROM users WHERE username_key = :username_key))

-- name: find_unlinked
SELECT user_id, username, coalesce(email, '') AS email, is_admin, self_renamed FROM users u
WHERE (username_key IN (SELECT unnest(:usernames::text[])) OR lower(email) IN (SELECT unnest(:emails::text[])))
  AND NOT former AND NOT is_bot AND NOT is_guest
  AND NOT EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id)
ORDER BY user_id

-- name: list_admins
SELECT user_id FROM users WHERE is_admin AND NOT deactivated ORDER BY user_id

-- name: find_fallback_admin
-- Finds nothing while an administrator with a local password exists.
WITH admins AS (SELECT * FROM users LEFT JOIN ldap_users USING (user_id) WHERE is_admin AND NOT deactivated)
SELECT user_id FROM admins
WHERE fallback_hash IS NOT NULL AND :name IN (username_key, lower(login), lower(email))
  AND NOT EXISTS (SELECT FROM admins WHERE external_id IS NULL AND password_hash IS NOT NULL)
ORDER BY username_key <> :name, user_id LIMIT 1

-- name: set_fallback_hash
UPDATE ldap_users SET fallback_hash = :hash WHERE user_id = :user_id

-- name: erase_user
-- The stored reports may name the user, so only their counts are kept.
WITH deleted_link AS (DELETE FROM ldap_users WHERE user_id = :user_id)
UPDATE ldap_sync SET last_sync = (last_sync::jsonb || '{"changes": [], "problems": []}')::text,
  last_dry_run = (last_dry_run::jsonb || '{"changes": [], "problems": []}')::text
WHERE EXISTS (SELECT FROM users WHERE user_id = :user_id AND NOT former)
