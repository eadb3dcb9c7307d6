-- name: list_rooms
-- Rooms whose name contains a folded text, or all rooms for an empty text: newest first, or by storage usage if :largest. :before and
-- :before_bytes come from the last room of the previous page, or are the maximum value. The page is selected before the joins. Only one of
-- its branches returns rows, and only the last one reads all rooms that match. The subquery with unnest is always hashed.
WITH listed AS NOT MATERIALIZED (
  SELECT * FROM rooms r
  WHERE {administered} AND CASE :state::text WHEN 'live' THEN archived_at IS NULL WHEN 'archived' THEN archived_at IS NOT NULL
    WHEN 'ownerless' THEN NOT managed ELSE true END
), owned AS NOT MATERIALIZED (
  SELECT room_id FROM room_members WHERE role = 'owner' AND user_id NOT IN (SELECT unnest(ARRAY(
    SELECT user_id FROM users WHERE deactivated::text = 'true' UNION ALL SELECT user_id FROM users WHERE is_guest AND NOT deactivated)))
), with_files AS MATERIALIZED (
  SELECT id FROM file_figures f CROSS JOIN LATERAL (SELECT FROM listed WHERE room_id = f.id OFFSET 0) r
  WHERE kind = 'room' AND bytes > 0 AND (bytes, id) < (:before_bytes, :before) ORDER BY bytes DESC, id DESC LIMIT :limit
), newest AS MATERIALIZED (
  SELECT room_id FROM (SELECT room_id, search_key, name_key FROM listed WHERE room_id < :before ORDER BY room_id DESC LIMIT 4 * :limit) r
  WHERE NOT :largest AND :state IN ('any', 'live') AND (:part = '' OR strpos(coalesce(search_key, name_key), :part) > 0) LIMIT :limit
), narrowed AS MATERIALIZED (
  SELECT room_id FROM (
    SELECT room_id FROM listed r WHERE :part <> '' AND {room_name_contains}
    UNION ALL SELECT room_id FROM listed WHERE :part = '' AND :state = 'archived' AND archived_at IS NOT NULL
    UNION ALL SELECT room_id FROM listed WHERE :part = '' AND :state = 'ownerless') r
  EXCEPT SELECT room_id FROM owned WHERE :state = 'ownerless'
), page (room_id) AS (
  SELECT room_id FROM newest WHERE :part = '' OR (SELECT count(*) FROM newest) = :limit
  UNION ALL
  (SELECT room_id FROM listed WHERE :part = '' AND NOT :largest AND :state = 'archived' AND archived_at IS NOT NULL AND room_id < :before
   ORDER BY room_id DESC LIMIT :limit)
  UNION ALL
  (SELECT room_id FROM (
     (SELECT room_id, false AS has_owner FROM listed WHERE room_id < :before ORDER BY room_id DESC)
     UNION ALL (SELECT room_id, true FROM owned WHERE room_id < :before ORDER BY room_id DESC) ORDER BY room_id DESC) merged
   WHERE :part = '' AND NOT :largest AND :state = 'ownerless' GROUP BY room_id HAVING NOT bool_or(has_owner) ORDER BY room_id DESC LIMIT :limit)
  UNION ALL
  SELECT id FROM (
    SELECT id FROM with_files
    UNION ALL
    (SELECT room_id FROM listed r WHERE room_id < CASE WHEN :before_bytes > 0 THEN 9223372036854775807 ELSE :before END
       AND NOT EXISTS (SELECT FROM file_figures WHERE kind = 'room' AND id = r.room_id AND bytes > 0 OFFSET 0)
     ORDER BY room_id DESC LIMIT :limit - (SELECT count(*) FROM with_files))) sized
  WHERE :part = '' AND :largest AND :state IN ('any', 'live')
  UNION ALL
  (SELECT room_id FROM (
     SELECT room_id, true AS is_listed, 0::bigint AS bytes FROM narrowed
     UNION ALL SELECT room_id, true, (SELECT bytes FROM file_figures WHERE kind = 'room' AND id = room_id) FROM narrowed
     WHERE :largest AND (SELECT count(*) FROM narrowed) <= :limit
     UNION ALL SELECT id, false, bytes FROM file_figures WHERE :largest AND (SELECT count(*) FROM narrowed) > :limit AND kind = 'room' AND bytes > 0) facts
   WHERE :part <> '' AND (SELECT count(*) FROM newest) < :limit OR :largest AND :state IN ('archived', 'ownerless')
   GROUP BY room_id HAVING bool_or(is_listed) AND (max(bytes), room_id) < (:before_bytes, :before)
   ORDER BY max(bytes) DESC, room_id DESC LIMIT :limit))
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
  r.last_message_at, r.archived_at, u.user_id, u.username, u.display_name, u.is_admin, u.created_at AS owner_created_at, u.deactivated,
  coalesce(f.files, 0) AS file_count, coalesce(f.bytes, 0) AS file_bytes, r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed,
  r.data, {room_external_id} AS external_id
FROM page CROSS JOIN LATERAL (SELECT * FROM rooms WHERE room_id = page.room_id OFFSET 0) r
LEFT JOIN LATERAL (SELECT user_id FROM room_members WHERE room_id = r.room_id AND role = 'owner' OFFSET 0) o ON true
LEFT JOIN LATERAL (SELECT * FROM users WHERE user_id = o.user_id OFFSET 0) u ON true
LEFT JOIN LATERAL (SELECT * FROM file_figures WHERE kind = 'room' AND id = r.room_id OFFSET 0) f ON true
ORDER BY CASE WHEN :largest THEN coalesce(f.bytes, 0) END DESC, r.room_id DESC

-- name: find_room
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
  r.last_message_at, r.archived_at, u.user_id, u.username, u.display_name, u.is_admin, u.created_at AS owner_created_at, u.deactivated,
  coalesce(f.files, 0) AS file_count, coalesce(f.bytes, 0) AS file_bytes, r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed,
  r.data, {room_external_id} AS external_id
FROM rooms r
LEFT JOIN room_members o ON o.room_id = r.room_id AND o.role = 'owner'
LEFT JOIN users u ON u.user_id = o.user_id
LEFT JOIN file_figures f ON f.kind = 'room' AND f.id = r.room_id
WHERE r.room_id = :room_id AND {administered}

-- name: list_owned_rooms
-- The rooms that need an active owner: neither archived nor managed by a backend.
SELECT r.room_id, r.name FROM (
  SELECT room_id FROM room_members WHERE user_id = ANY (:user_ids::bigint[]) AND left_at IS NULL AND role || '' = 'owner' OFFSET 0) m
CROSS JOIN LATERAL (SELECT * FROM rooms WHERE room_id = m.room_id OFFSET 0) r
WHERE {administered} AND r.archived_at IS NULL AND NOT r.managed ORDER BY r.room_id DESC LIMIT :limit

-- name: list_owner_candidates
-- Members other than the owner whose names contain a folded text. The role 'admin' sorts before 'member'. If the first members in that order do
-- not fill the page, the search starts from the names instead.
WITH candidates AS NOT MATERIALIZED (
  SELECT user_id, username, display_name, is_admin, created_at, search_key, {user_account_parts} AS parts FROM users
  WHERE NOT deactivated AND NOT is_bot AND (:part = '' OR strpos(coalesce(search_key, display_key || E'\n' || username_key), :part) > 0)
), members AS NOT MATERIALIZED (
  SELECT user_id, role, joined_at FROM room_members WHERE room_id = :room_id AND left_at IS NULL
), senior AS MATERIALIZED (
  SELECT * FROM members WHERE role <> 'owner' ORDER BY role, joined_at, user_id LIMIT CASE WHEN :part <> '' THEN 4 * :limit END
), walked AS MATERIALIZED (
  SELECT m.* FROM senior m CROSS JOIN LATERAL (SELECT FROM candidates WHERE user_id = m.user_id OFFSET 0) u LIMIT :limit
), named AS MATERIALIZED (
  SELECT ARRAY(SELECT user_id FROM candidates WHERE name_parts(search_key) @> name_parts(:part) OR parts @> name_parts(:part)) AS ids
  WHERE :part <> '' AND (SELECT count(*) FROM walked) < :limit AND (SELECT count(*) FROM senior) = 4 * :limit
), page AS (
  SELECT * FROM walked
  UNION
  SELECT * FROM members WHERE (SELECT cardinality(ids) <= :limit FROM named) AND role IS DISTINCT FROM 'owner'
    AND user_id = ANY ((SELECT ids FROM named)::bigint[])
  UNION
  (SELECT * FROM members WHERE (SELECT cardinality(ids) > :limit FROM named) AND role <> 'owner'
     AND (user_id IN (SELECT unnest(ids) FROM named)) IS TRUE
   ORDER BY role, joined_at, user_id LIMIT :limit)
  ORDER BY role, joined_at, user_id LIMIT :limit)
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at
FROM page m CROSS JOIN LATERAL (SELECT * FROM users WHERE user_id = m.user_id OFFSET 0) u ORDER BY m.role, m.joined_at, m.user_id

-- name: has_eligible_members
-- Whether the room has an active owner, or a member who could inherit it.
SELECT EXISTS (SELECT FROM (SELECT user_id, role FROM room_members WHERE room_id = :room_id AND left_at IS NULL ORDER BY user_id) m
  WHERE EXISTS (SELECT FROM users WHERE user_id = m.user_id AND NOT deactivated AND NOT is_bot AND (NOT is_guest OR m.role = 'owner') OFFSET 0))

-- name: find_owner_candidate
-- Whether an active user is a member of the room, owns it, and is a bot.
SELECT m.user_id IS NOT NULL, coalesce(m.role = 'owner', false), u.is_bot
FROM users u LEFT JOIN room_members m ON m.room_id = :room_id AND m.user_id = u.user_id AND m.left_at IS NULL
WHERE u.user_id = :user_id AND NOT u.deactivated AND NOT u.former

-- name: demote_owner
UPDATE room_members SET role = 'admin' WHERE room_id = :room_id AND role = 'owner' RETURNING user_id

-- name: set_owner
UPDATE room_members SET role = 'owner' WHERE room_id = :room_id AND user_id = :user_id

-- name: archive_room
-- Changes nothing if the room is already in that state.
UPDATE rooms r SET archived_at = CASE WHEN :archived THEN :now::timestamptz END
WHERE room_id = :room_id AND ({administered} OR NOT :archived) AND (archived_at IS NOT NULL) <> :archived
RETURNING coalesce(name, '')

-- name: set_slow_mode
UPDATE rooms SET slow_mode_s = :seconds WHERE room_id = :room_id AND slow_mode_s <> :seconds

-- name: set_topic
UPDATE rooms SET topic = :topic WHERE room_id = :room_id AND topic <> :topic

-- name: set_members_manage
UPDATE rooms SET members_manage = :members_manage WHERE room_id = :room_id AND members_manage <> :members_manage

-- name: set_posts_from
UPDATE rooms SET admins_only = :admins_only WHERE room_id = :room_id AND admins_only <> :admins_only
