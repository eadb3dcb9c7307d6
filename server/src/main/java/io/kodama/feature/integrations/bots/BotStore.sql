-- name: insert_bot
WITH program AS (UPDATE users SET is_bot = true WHERE user_id = :user_id)
INSERT INTO bots (user_id, url, secret, rights, commands, created_at, grants, protocol, features)
VALUES (:user_id, :url, :secret, :rights::text[], :commands::jsonb, :now, :grants::text[], :protocol, :features::jsonb)

-- name: list_bots
SELECT u.user_id, u.username, u.display_name, b.url, b.secret, b.rights, b.commands, b.created_at, b.used_at, b.grants, b.protocol, b.features
FROM bots b CROSS JOIN LATERAL (SELECT * FROM users WHERE user_id = b.user_id OFFSET 0) u WHERE NOT u.former ORDER BY u.username_key

-- name: list_global_bots
-- The bots that have shortcuts or global commands. Older rows spell the key in camel case.
SELECT u.user_id, u.username, u.display_name, b.url, b.secret, b.rights, b.commands, b.created_at, b.used_at, b.grants, b.protocol, b.features
FROM bots b CROSS JOIN LATERAL (SELECT * FROM users WHERE user_id = b.user_id OFFSET 0) u
WHERE NOT u.former AND (b.features -> 'shortcuts' -> 0 IS NOT NULL OR 'true' IN (b.features ->> 'global_commands', b.features ->> 'globalCommands'))
ORDER BY u.username_key

-- name: find_bot
SELECT u.user_id, u.username, u.display_name, b.url, b.secret, b.rights, b.commands, b.created_at, b.used_at, b.grants, b.protocol, b.features
FROM bots b JOIN users u ON u.user_id = b.user_id WHERE b.user_id = :user_id AND NOT u.former

-- name: list_bots_in_room
-- Alternates between the next bot and the next member, so the smaller of the two sets bounds it. It needs no statistics, which a table as small
-- as bots may never get.
WITH RECURSIVE candidates (bot_id, member_id) AS (
  SELECT -1::bigint, 0::bigint
  UNION ALL
  SELECT b.user_id, (SELECT user_id FROM room_members WHERE room_id = :room_id AND user_id >= b.user_id AND left_at IS NULL ORDER BY user_id LIMIT 1)
  FROM candidates CROSS JOIN LATERAL (SELECT user_id FROM bots WHERE user_id >= greatest(member_id, bot_id + 1) ORDER BY user_id LIMIT 1) b
  WHERE member_id IS NOT NULL)
SELECT u.user_id, u.username, u.display_name, b.url, b.secret, b.rights, b.commands, b.created_at, b.used_at, b.grants, b.protocol, b.features
FROM candidates CROSS JOIN LATERAL (SELECT * FROM bots WHERE user_id = bot_id OFFSET 0) b
CROSS JOIN LATERAL (SELECT * FROM users WHERE user_id = bot_id OFFSET 0) u
WHERE bot_id = member_id AND NOT u.deactivated ORDER BY u.username_key

-- name: update_bot
-- Updates standing_at if the permissions change, so that servers that poll account statuses detect it.
WITH noted AS (UPDATE users SET standing_at = clock_timestamp() WHERE user_id = :user_id
  AND EXISTS (SELECT FROM bots WHERE user_id = :user_id AND rights <> :rights::text[]))
UPDATE bots SET url = :url, secret = :secret, rights = :rights::text[], commands = :commands::jsonb, grants = :grants::text[],
  protocol = :protocol, features = :features::jsonb
WHERE user_id = :user_id
RETURNING url IS DISTINCT FROM (SELECT url FROM bots WHERE user_id = :user_id)

-- name: update_bot_endpoint
UPDATE bots SET url = :url, secret = :secret WHERE user_id = :user_id
RETURNING url IS DISTINCT FROM (SELECT url FROM bots WHERE user_id = :user_id)

-- name: switch_bot_to_socket_mode
UPDATE bots SET protocol = 'slack' WHERE user_id = :user_id AND url IS NULL AND protocol <> 'slack'

-- name: record_bot_use
UPDATE bots SET used_at = :now WHERE user_id = :user_id

-- name: revoke_bot_tokens
UPDATE bot_tokens SET ended_at = :now WHERE user_id = :user_id AND ended_at IS NULL

-- name: insert_bot_token
INSERT INTO bot_tokens (token_id, hash, user_id) VALUES (:token_id, :hash, :user_id)

-- name: find_bot_by_token
SELECT b.user_id, t.token_id, b.rights, b.grants, b.used_at
FROM bot_tokens t JOIN bots b ON b.user_id = t.user_id JOIN users u ON u.user_id = b.user_id
WHERE t.hash = :hash AND t.ended_at IS NULL AND NOT u.deactivated

-- name: find_bot_token_id
SELECT t.token_id FROM bot_tokens t JOIN users u ON u.user_id = t.user_id
WHERE t.user_id = :user_id AND t.ended_at IS NULL AND NOT u.deactivated

-- name: delete_bot
DELETE FROM bots WHERE user_id = :user_id

-- name: release_bot_username
-- Releases the username of a deleted bot for reuse.
UPDATE users SET username = left(username, 40) || '-' || user_id, username_key = left(username_key, 40) || '-' || user_id,
  deactivated = true, deactivated_by = ARRAY['admin']
WHERE user_id = :user_id

-- name: delete_revoked_tokens
-- By then, all servers know of the revocation.
DELETE FROM bot_tokens WHERE ended_at < now() - interval '1 day'
