-- name: find_users_by_email
-- An address that several accounts share identifies none of them, unless only one is active.
SELECT address, user_id FROM (
  SELECT lower(email) AS address, user_id, count(*) OVER (PARTITION BY lower(email) ORDER BY deactivated) AS owners
  FROM users WHERE lower(email) = ANY (:emails::text[]) AND NOT former) ranked
WHERE owners = 1

-- name: find_users_by_username
SELECT username_key, user_id FROM users WHERE username_key = ANY (:names::text[]) AND NOT former

-- name: find_users_by_name
-- One pass over the users for each import. A shared email address is not a match, so it counts as a name.
SELECT name, user_id FROM users, unnest(string_to_array(coalesce(search_key, username_key), E'\n') || lower(email)) AS name
WHERE name IN (SELECT unnest(:names::text[])) AND NOT former AND NOT is_bot
ORDER BY user_id

-- name: find_local_accounts
SELECT user_id, username, display_name, email, is_guest, deactivated, is_admin, is_bot, former,
  NOT deactivated AND NOT is_bot AND {sign_in_methods} = 0 AS needs_password, {invitable} AS invitable
FROM users u WHERE user_id = ANY (:user_ids)
