-- name: find_by_user_name
SELECT user_id FROM scim_users WHERE user_name_key = :value

-- name: find_by_email
SELECT user_id FROM users u JOIN scim_users s USING (user_id) WHERE lower(u.email) = lower(:value) AND s.attributes IS NOT NULL

-- name: find_by_external_id
SELECT user_id FROM scim_users WHERE search @> jsonb_build_object('externalId', :value::text)

-- name: lock_user
SELECT FROM users WHERE user_id = :user_id AND NOT is_admin AND NOT former FOR NO KEY UPDATE

-- name: find_other_link
SELECT FROM identities WHERE user_id = :user_id AND (issuer = :issuer OR provider = :provider)

-- name: release_identity
-- A user who was deleted and provisioned again has a new account.
DELETE FROM identities i USING scim_users s, users u
WHERE i.issuer = :issuer AND i.subject = :subject AND s.user_id = i.user_id AND u.user_id = i.user_id
  AND s.attributes IS NULL AND u.deactivated
