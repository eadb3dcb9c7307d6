-- name: renew_vote_scope
UPDATE users u SET vote_scope = CASE
  WHEN (password_hash IS NOT NULL)::integer + (SELECT count(*) FROM identities WHERE user_id = u.user_id)
    + (SELECT count(*) FROM passkeys WHERE user_id = u.user_id) + (SELECT count(*) FROM ldap_users WHERE user_id = u.user_id) = 1
    AND NOT EXISTS (SELECT FROM refresh_families WHERE user_id = u.user_id AND revoked_at IS NULL)
  THEN gen_random_uuid() END
WHERE user_id = ANY (:user_ids)
