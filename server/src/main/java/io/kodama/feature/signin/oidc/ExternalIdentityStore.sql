-- name: find_identity
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at, i.identity_id, i.gave_admin
FROM identities i JOIN users u ON u.user_id = i.user_id WHERE i.issuer = :issuer AND i.subject = :subject

-- name: insert_identity
INSERT INTO identities (identity_id, issuer, subject, user_id, provider, label, created_at)
SELECT :identity_id, :issuer, :subject, user_id, :provider, :label, :now FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE
ON CONFLICT DO NOTHING

-- name: list_identities
SELECT identity_id AS id, provider, label, created_at, last_used_at, gave_admin FROM identities WHERE user_id = :user_id ORDER BY identity_id

-- name: list_issuers
SELECT DISTINCT issuer FROM identities WHERE provider = :provider

-- name: has_pending_subjects
SELECT FROM expected_identities WHERE provider = :provider AND subject IS NOT NULL LIMIT 1

-- name: insert_pending_link
INSERT INTO expected_identities (identity_id, provider, subject, email, user_id, created_at)
SELECT :identity_id, :provider, :subject, :email, user_id, :now FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE
ON CONFLICT DO NOTHING

-- name: list_pending_links
SELECT identity_id AS id, provider, subject, email, created_at FROM expected_identities
WHERE user_id = :user_id ORDER BY identity_id

-- name: find_pending_link_user
SELECT user_id FROM expected_identities WHERE provider = :provider AND (subject = :subject OR email = :email)

-- name: claim_pending_link
-- A match by subject takes precedence. The second of two concurrent sign-ins finds nothing.
DELETE FROM expected_identities WHERE identity_id = (
  SELECT identity_id FROM expected_identities WHERE provider = :provider AND (subject = :subject OR email = :email)
  ORDER BY subject IS NULL LIMIT 1)
RETURNING user_id

-- name: delete_pending_link
DELETE FROM expected_identities WHERE user_id = :user_id AND identity_id = :identity_id RETURNING provider

-- name: record_identity_use
UPDATE identities SET last_used_at = :now, label = :label, gave_admin = :gave_admin
WHERE identity_id = :identity_id

-- name: delete_identity
DELETE FROM identities WHERE user_id = :user_id AND identity_id = :identity_id

-- name: revoke_other_sessions_of_provider
-- A session records its provider, but not its identity.
UPDATE refresh_families SET revoked_at = :now
WHERE user_id = :user_id AND provider = :provider AND family_id <> :kept AND revoked_at IS NULL

-- name: set_email_if_none
UPDATE users u SET email = :email WHERE user_id = :user_id AND email IS NULL
RETURNING {changed_user}

-- name: find_active_user
SELECT FROM users WHERE user_id = :user_id AND NOT deactivated
