-- name: filter_readable_rooms
SELECT room_id FROM room_members WHERE user_id = :user_id AND room_id = ANY (:room_ids) AND left_at IS NULL
UNION ALL
SELECT r.room_id FROM rooms r WHERE :previews AND r.room_id = ANY (:room_ids) AND {may_preview}

-- name: get_index_generation
SELECT value::bigint FROM installation WHERE key = 'search.edition'

-- name: increment_index_generation
-- Based on the time, because after a restore a counter could repeat the number of an existing index.
INSERT INTO installation (key, value) VALUES ('search.edition', extract(epoch FROM now())::bigint::text)
ON CONFLICT (key) DO UPDATE SET value = greatest(installation.value::bigint + 1, excluded.value::bigint)::text
RETURNING value::bigint

-- name: confirm_rebuild
-- The value is the generation, a space, and the reason for a failure.
INSERT INTO installation (key, value) VALUES (:key, :value) ON CONFLICT (key) DO UPDATE SET value = excluded.value

-- name: find_rebuild_confirmation
-- A failure sorts first.
SELECT substring(value FROM ' (.+)') FROM installation
WHERE CASE WHEN key IN ('search.rebuild-failed', 'search.rebuild-started') THEN split_part(value, ' ', 1)::bigint >= :generation END
ORDER BY key LIMIT 1

-- name: list_searchable_rooms
SELECT r.room_id, coalesce(r.name, u.display_name, others.names, '')
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN users u ON u.user_id = CASE WHEN r.direct_low = m.user_id THEN r.direct_high ELSE r.direct_low END
LEFT JOIN LATERAL (
  SELECT string_agg(display_name, ',') AS names FROM (
    SELECT o.display_name FROM room_members c JOIN users o ON o.user_id = c.user_id
    WHERE :company AND r.name IS NULL AND r.direct_low IS NULL
      AND c.room_id = r.room_id AND c.user_id <> m.user_id AND c.left_at IS NULL LIMIT 100) known
) others ON true
WHERE m.user_id = :user_id AND m.left_at IS NULL
UNION
(SELECT r.room_id, coalesce(r.name, '') FROM rooms r WHERE :previews AND r.last_seq > 0 AND {may_preview}
 ORDER BY r.last_message_at DESC LIMIT 10000)

-- name: find_users_by_name
-- Also returns whether each match is exact. The search key has each name on a separate line.
SELECT u.user_id, true FROM former_usernames f JOIN users u USING (user_id)
WHERE f.username_key = :key AND ({user_visible} OR {user_is_author})
UNION ALL
SELECT user_id, strpos(search_key, E'\n' || :name || E'\n') > 0 OR username_key = :name
FROM users u WHERE name_parts(search_key) @> name_parts(:name) AND strpos(search_key, :name) > 0
  AND ({user_visible} OR {user_is_author}) LIMIT 1000
