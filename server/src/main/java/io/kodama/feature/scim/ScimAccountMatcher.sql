-- name: find_returning_user
-- Without a recorded externalId, only an account that an administrator has reactivated matches, by its username.
SELECT user_id FROM scim_users s JOIN users u USING (user_id)
WHERE s.user_name_key IS NULL AND NOT u.former
  AND (s.deleted_external_id = :external_id AND (:restore OR NOT u.deactivated)
    OR s.deleted_external_id IS NULL AND NOT u.deactivated AND u.username_key = :username_key AND NOT u.self_renamed)
ORDER BY u.deactivated, s.modified_at DESC LIMIT 1

-- name: find_unmanaged_users
-- One of the two parameters is null. Users cannot set their own address without verifying it. An account that SCIM deleted
-- counts only if it was reactivated.
SELECT u.user_id, u.is_admin OR u.is_user_manager OR u.is_guest OR u.self_renamed AND :username_key::text IS NOT NULL
FROM users u LEFT JOIN scim_users s USING (user_id)
WHERE (lower(u.email) = lower(:email) OR u.username_key = :username_key) AND NOT u.is_bot AND NOT u.former
  AND (s.user_id IS NULL OR s.attributes IS NULL AND NOT u.deactivated)
