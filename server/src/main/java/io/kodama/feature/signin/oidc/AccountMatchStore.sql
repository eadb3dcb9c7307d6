-- name: find_address_owner
SELECT FROM users WHERE lower(email) = lower(:email) AND NOT former AND NOT is_bot AND (:any_state OR NOT deactivated) LIMIT 1

-- name: lock_address_owner
-- Only ASCII letters may differ in case, because lower() maps some other letters to them. One issuer can have several provider IDs.
SELECT user_id FROM users u WHERE lower(email) = lower(:email) AND lower(email COLLATE "C") = lower(:email::text COLLATE "C") AND NOT is_bot
  AND NOT EXISTS (SELECT FROM identities i WHERE i.user_id = u.user_id AND i.issuer = :issuer)
LIMIT 1 FOR NO KEY UPDATE

-- name: list_link_candidates
SELECT user_id, is_admin, is_user_manager OR is_guest AS special_role,
  EXISTS (SELECT FROM scim_users s WHERE s.user_id = u.user_id AND s.attributes IS NOT NULL) AS provisioned,
  (SELECT count(*) = 1 FROM users o WHERE lower(o.email) = lower(u.email) AND NOT o.is_bot) AS unique_email,
  ARRAY(SELECT provider FROM identities i WHERE i.user_id = u.user_id) AS linked,
  ARRAY(SELECT provider FROM expected_identities e WHERE e.user_id = u.user_id) AS pending
FROM users u WHERE user_id = ANY (:user_ids) AND NOT deactivated

-- name: find_identity_holder
-- The label is the address that the provider sent at the last sign-in.
SELECT u.username FROM identities i JOIN users u USING (user_id)
WHERE i.provider = :provider AND (i.subject = :subject OR lower(i.label) = lower(:email)) AND user_id <> :user_id
UNION ALL
SELECT u.username FROM expected_identities e JOIN users u USING (user_id)
WHERE e.provider = :provider AND (e.subject = :subject OR e.email = lower(:email)) AND user_id <> :user_id
LIMIT 1

-- name: list_prepared_users
-- An identity that already has an account never completes a pending link.
SELECT user_id FROM expected_identities e WHERE provider = ANY (:providers::text[])
  AND NOT EXISTS (SELECT FROM identities i WHERE i.provider = e.provider AND i.subject = e.subject)
  AND NOT EXISTS (SELECT FROM identities i WHERE i.provider = e.provider AND lower(i.label) = e.email)
