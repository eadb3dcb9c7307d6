-- name: list_status_changes
-- Also returns every bot, because access tokens of earlier releases do not identify their user as a bot.
SELECT u.user_id, u.deactivated, u.is_admin, b.rights, u.is_bot, u.credential_epoch, u.kept_credential, u.is_guest,
  u.is_user_manager
FROM users u LEFT JOIN bots b ON b.user_id = u.user_id WHERE u.standing_at IS NOT NULL
UNION ALL
SELECT u.user_id, u.deactivated, u.is_admin, b.rights, u.is_bot, u.credential_epoch, u.kept_credential, u.is_guest,
  u.is_user_manager
FROM bots b JOIN users u ON u.user_id = b.user_id WHERE u.standing_at IS NULL

-- name: find_name_reading
SELECT reading FROM profiles WHERE user_id = :user_id AND reading IS NOT NULL

-- name: insert_user
-- The first user of an empty server becomes its administrator, and so does the next user if disabling accounts has left
-- none. :may_be_admin controls whether this user is eligible.
INSERT INTO users (user_id, username, username_key, display_name, display_key, search_key, password_hash, is_admin, created_at)
VALUES (:user_id, :username, :username_key, :display_name, :display_key, :search_key, :password_hash, :may_be_admin AND (
  NOT EXISTS (SELECT FROM users)
  OR EXISTS (SELECT FROM installation WHERE key LIKE 'switched-off.%') AND NOT EXISTS (SELECT FROM users WHERE is_admin)
), :now)
ON CONFLICT (username_key) DO NOTHING
RETURNING user_id, username, display_name, is_admin, created_at

-- name: insert_users
INSERT INTO users (user_id, username, username_key, display_name, display_key, search_key, created_at)
SELECT d.*, :now::timestamptz FROM unnest(:user_ids::bigint[], :usernames::text[], :username_keys::text[],
  :display_names::text[], :display_keys::text[], :search_keys::text[]) AS d
ON CONFLICT (username_key) DO NOTHING RETURNING user_id

-- name: find_users_by_names
SELECT user_id, username, display_name, is_admin, created_at, username_key FROM users WHERE username_key = ANY (:username_keys)

-- name: find_users_by_ids
SELECT user_id, username, display_name, is_admin, created_at FROM users WHERE user_id = ANY (:user_ids)

-- name: find_credentials
-- A deactivated user is returned without a password hash.
SELECT user_id, username, display_name, is_admin, created_at, CASE WHEN NOT deactivated THEN password_hash END AS password_hash,
  credential_epoch, is_guest
FROM users WHERE username_key = :username

-- name: find_username_by_email
SELECT min(username) FROM users WHERE lower(email) = lower(:email) AND password_hash IS NOT NULL AND NOT deactivated HAVING count(*) = 1

-- name: search_users_by_prefix
-- Users with a name that starts with a text, exact matches first. The legacy keys are compared bytewise with the text
-- as typed, in index order; the highest code point ends the range. The search keys are compared with :beginning, which
-- is a line break followed by the folded text, or null for none. Each part is limited, so that a single letter does not
-- read half the table. Bots are found by name but omitted from the unfiltered list.
SELECT user_id, username, display_name, is_admin, created_at FROM (
  (SELECT user_id, username, display_name, is_admin, created_at, username_key, search_key
   FROM users, (SELECT :prefix::text AS prefix) w
   WHERE username_key ~>=~ w.prefix AND username_key ~<~ (w.prefix || chr(1114111)) AND (NOT is_bot OR w.prefix <> '')
   ORDER BY username_key USING ~<~ LIMIT :limit)
  UNION
  (SELECT user_id, username, display_name, is_admin, created_at, username_key, search_key
   FROM users, (SELECT :prefix::text AS prefix) w
   WHERE display_key ~>=~ w.prefix AND display_key ~<~ (w.prefix || chr(1114111)) AND (NOT is_bot OR w.prefix <> '')
   ORDER BY display_key USING ~<~ LIMIT :limit)
  UNION
  (SELECT user_id, username, display_name, is_admin, created_at, username_key, search_key
   FROM users, (SELECT :prefix::text AS prefix) w
   WHERE name_parts(search_key) @> name_parts(:beginning) AND strpos(search_key, :beginning) > 0
   LIMIT 1000)
) AS found
ORDER BY coalesce(strpos(search_key, :beginning || E'\n'), 0) = 0, username_key USING ~<~ LIMIT :limit

-- name: search_users_by_substring
-- Users whose names contain a folded text. Matches at the start of a word come first.
SELECT user_id, username, display_name, is_admin, created_at FROM (
  SELECT * FROM users WHERE name_parts(search_key) @> name_parts(:part) AND strpos(search_key, :part) > 0 LIMIT 1000
) AS found
ORDER BY strpos(search_key, ' ' || :part) = 0, username_key USING ~<~ LIMIT :limit

-- name: rename_user
UPDATE users u SET display_name = :display_name, display_key = :display_key, search_key = :search_key WHERE user_id = :user_id
RETURNING {changed_user}

-- name: set_password
UPDATE users SET password_hash = :password_hash WHERE user_id = :user_id

-- name: replace_password_hash
-- Changes nothing if the password was changed concurrently.
UPDATE users SET password_hash = :password_hash WHERE user_id = :user_id AND password_hash = :replaced

-- name: promote_to_admin
-- Returns the users found and whether they were already administrators. Bots and guests are skipped.
UPDATE users u SET is_admin = true
FROM (SELECT user_id, is_admin FROM users WHERE username_key = ANY (:username_keys) AND NOT is_bot AND NOT is_guest FOR UPDATE) o
WHERE u.user_id = o.user_id RETURNING u.username_key, u.username, o.is_admin, u.user_id

-- name: disable_user
-- Records the change separately, because an account that was created without a password also has no hash.
WITH noted AS (INSERT INTO installation (key, value) VALUES ('switched-off.' || :user_id::bigint,
  'demo') ON CONFLICT (key) DO NOTHING)
UPDATE users u SET password_hash = NULL, is_admin = false WHERE user_id = :user_id
RETURNING {changed_user}

-- name: find_disabled_users
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at
FROM users u JOIN installation i ON i.key = 'switched-off.' || u.user_id
WHERE u.username_key = ANY (:username_keys) AND u.password_hash IS NULL

-- name: find_guest
SELECT user_id FROM users WHERE username_key = ANY (:username_keys) AND is_guest LIMIT 1
