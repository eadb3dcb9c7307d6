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
-- Returns the user's rooms. If the user may preview channels, it also returns the user's bans and what PreviewChannels needs to advance from
-- :position: the next position, the changed rooms, and the channels among them. After a reset, it returns all channels.
-- The concatenation keeps the planner from using the index of all channels to find the changed ones.
WITH changes AS MATERIALIZED (
  SELECT * FROM read_changes(:position, 'rooms')
  WHERE :previews AND EXISTS (SELECT FROM users WHERE user_id = :user_id AND NOT is_guest AND NOT is_bot AND NOT deactivated)
), channels AS NOT MATERIALIZED (SELECT room_id, name, last_message_at FROM rooms WHERE room_type || '' = 'channel' AND last_seq > 0)
SELECT 'member', r.room_id, coalesce(r.name, u.display_name, others.names, ''), NULL::timestamptz
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN LATERAL (
  SELECT display_name FROM users WHERE :company AND user_id = CASE WHEN r.direct_low = m.user_id THEN r.direct_high ELSE r.direct_low END OFFSET 0) u ON true
LEFT JOIN LATERAL (
  SELECT string_agg(display_name, ',') AS names FROM (
    SELECT o.display_name FROM room_members c JOIN users o ON o.user_id = c.user_id
    WHERE :company AND r.name IS NULL AND r.direct_low IS NULL
      AND c.room_id = r.room_id AND c.user_id <> m.user_id AND c.left_at IS NULL LIMIT 100) known
) others ON true
WHERE m.user_id = :user_id AND m.left_at IS NULL
UNION ALL
SELECT CASE WHEN is_reset THEN 'reset' ELSE 'position' END, 0, next_position, NULL FROM changes
UNION ALL
SELECT 'banned', room_id, '', NULL FROM room_bans WHERE :previews AND user_id = :user_id AND (until IS NULL OR until > now())
UNION ALL
SELECT 'changed', unnest(changed_ids), '', NULL FROM changes
UNION ALL
SELECT 'channel', room_id, coalesce(name, ''), coalesce(last_message_at, now()) FROM (
  SELECT * FROM channels WHERE (SELECT NOT is_reset AND changed_ids <> '{}' FROM changes) AND room_id = ANY ((SELECT changed_ids FROM changes)::bigint[])
  UNION ALL
  (SELECT * FROM channels WHERE (SELECT is_reset FROM changes) ORDER BY last_message_at DESC LIMIT :max_channels)) c

-- name: find_users_by_name
-- Also returns whether each match is exact. The search key has each name on a separate line.
SELECT u.user_id, true FROM former_usernames f JOIN users u USING (user_id)
WHERE f.username_key = :key AND ({user_visible} OR {user_is_author})
UNION ALL
SELECT user_id, strpos(search_key, E'\n' || :name || E'\n') > 0 OR username_key = :name
FROM users u WHERE name_parts(search_key) @> name_parts(:name) AND strpos(search_key, :name) > 0
  AND ({user_visible} OR {user_is_author}) LIMIT 1000

-- name: find_users_by_name_words
-- Also returns whether each word is a whole word of the name. One of :parts can also start a word or, from two characters, end one.
SELECT word, found.* FROM unnest(:words::text[]) word, LATERAL (
  SELECT user_id, strpos(names, ' ' || word || ' ') > 0 FROM users u, translate(search_key, E'\n', ' ') names
  WHERE name_parts(search_key) @> name_parts(word) AND strpos(search_key, word) > 0 AND NOT is_bot
    AND (strpos(names, ' ' || word || ' ') > 0
      OR word = ANY (:parts) AND (strpos(names, ' ' || word) > 0 OR length(word) > 1 AND strpos(names, word || ' ') > 0))
    AND ({user_visible} OR {user_is_author}) LIMIT 1000) found

-- name: list_pinned
SELECT room_id, seq FROM message_changes WHERE room_id = ANY (:room_ids) AND pinned_at IS NOT NULL ORDER BY pinned_at DESC LIMIT :limit

-- name: list_saved
SELECT room_id, seq FROM saved_messages WHERE user_id = :user_id ORDER BY number DESC LIMIT :limit
