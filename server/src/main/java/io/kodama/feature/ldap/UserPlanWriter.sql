-- name: find_known_ids
-- A server of an earlier release leaves the link behind when it deletes a user.
WITH known AS (SELECT l.user_id, external_id, former FROM unnest(:external_ids::text[]) AS e (external_id)
  JOIN ldap_users l USING (external_id) JOIN users USING (user_id)),
deleted_links AS (DELETE FROM ldap_users WHERE user_id IN (SELECT user_id FROM known WHERE former))
SELECT external_id FROM known WHERE NOT former

-- name: link_users
-- Skips an account that was promoted, deleted or linked after the plan was made.
WITH entries AS (
  SELECT e.* FROM unnest(:user_ids::bigint[], :external_ids::text[], :logins::text[], :emails::text[]) AS e (user_id, external_id, login, email)
  JOIN users u USING (user_id) WHERE NOT u.former AND NOT u.is_admin FOR NO KEY UPDATE OF u),
linked AS (
  INSERT INTO ldap_users (user_id, external_id, login, has_email) SELECT user_id, external_id, login, email IS NOT NULL FROM entries
  ON CONFLICT DO NOTHING RETURNING user_id)
UPDATE users u SET password_hash = NULL, email = coalesce(e.email, u.email) FROM entries e JOIN linked USING (user_id)
WHERE u.user_id = e.user_id RETURNING u.user_id, {changed_user}

-- name: update_user
WITH updated AS (
  UPDATE users u SET email = CASE WHEN NOT :clear_email THEN coalesce(:email, email) END WHERE user_id = :user_id AND NOT former
  RETURNING user_id, {changed_user})
UPDATE ldap_users l SET login = :login, has_email = :email::text IS NOT NULL FROM updated u WHERE l.user_id = u.user_id
RETURNING u.changed_id IS NOT NULL

-- name: relink_users
UPDATE ldap_users l SET external_id = e.external_id, fallback_hash = NULL
FROM unnest(:user_ids::bigint[], :external_ids::text[]) AS e (user_id, external_id) JOIN users u USING (user_id)
WHERE l.user_id = e.user_id AND NOT u.is_admin AND NOT EXISTS (SELECT FROM ldap_users WHERE external_id = e.external_id)
RETURNING l.user_id

-- name: mark_email
UPDATE ldap_users SET has_email = true WHERE user_id = ANY (:user_ids)
