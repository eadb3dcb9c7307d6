-- name: lock_sign_in_methods
-- If the last two sign-in methods are removed concurrently, the second removal sees the result of the first.
SELECT user_id FROM users WHERE user_id = :user_id FOR NO KEY UPDATE

-- name: count_sign_in_methods
SELECT (password_hash IS NOT NULL)::integer + (SELECT count(*) FROM identities i WHERE i.user_id = u.user_id)
  + (SELECT count(*) FROM passkeys p WHERE p.user_id = u.user_id) + (SELECT count(*) FROM ldap_users l WHERE l.user_id = u.user_id)
FROM users u WHERE user_id = :user_id
