-- name: find_room
SELECT room_id, room_type, name, members_count, last_seq, last_rev, created_at, archived_at IS NOT NULL
FROM rooms WHERE room_id = :room_id

-- name: find_membership
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL,
       m.role, m.read_seq, CASE WHEN r.has_details THEN skipped_messages(r.room_id, m.read_seq) ELSE 0 END
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.room_id = :room_id AND m.user_id = :user_id AND m.left_at IS NULL

-- name: list_user_rooms
-- A page of a user's rooms, most recently active first, with the newest message of the main timeline and the peer of a
-- direct room. :before_activity and :before_room come from the last row of the previous page, or are infinity and the
-- maximum ID. :part is a folded text to find in the room's name or in a name of the direct peer; null for all rooms.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL,
       m.role, m.read_seq, m.activity, l.seq, l.message_id, l.user_id, l.client_id, l.message_type, l.content, l.accepted_at,
       {details},
       CASE WHEN r.room_type = 'direct' THEN CASE WHEN r.direct_low = m.user_id THEN r.direct_high ELSE r.direct_low END END
         AS peer,
       CASE WHEN r.has_details THEN skipped_messages(r.room_id, m.read_seq) ELSE 0 END AS skipped, coalesce(t.shown_seq, r.last_seq)
FROM (
  SELECT m.room_id, m.user_id, m.role, m.read_seq, coalesce(r.last_message_at, r.created_at) AS activity
  FROM room_members m JOIN rooms r ON r.room_id = m.room_id
  WHERE m.user_id = :user_id AND m.left_at IS NULL
    AND (:part::text IS NULL OR strpos(coalesce(r.search_key, r.name_key), :part) > 0 OR r.room_type = 'direct' AND EXISTS (
      SELECT FROM users u WHERE u.user_id = r.direct_low + r.direct_high - m.user_id
        AND strpos(coalesce(u.search_key, u.display_key || E'\n' || u.username_key), :part) > 0))
    AND (coalesce(r.last_message_at, r.created_at), m.room_id) < (:before_activity::timestamptz, :before_room)
  ORDER BY activity DESC, m.room_id DESC LIMIT :limit
) m
JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN message_changes t ON r.has_details AND t.room_id = r.room_id AND t.seq = r.last_seq
LEFT JOIN messages l ON l.room_id = r.room_id AND l.seq = coalesce(t.shown_seq, r.last_seq)
LEFT JOIN message_changes c ON r.has_details AND c.room_id = l.room_id AND c.seq = l.seq
ORDER BY m.activity DESC, m.room_id DESC

-- name: list_user_positions
-- All rooms of some users, most recently active first.
SELECT r.room_id, r.last_seq, r.last_rev, m.read_seq, r.archived_at IS NOT NULL, m.user_id
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = ANY (:user_ids) AND m.left_at IS NULL
ORDER BY coalesce(r.last_message_at, r.created_at) DESC, r.room_id DESC

-- name: find_positions_in_rooms
SELECT r.room_id, r.last_seq, r.last_rev, m.read_seq, r.archived_at IS NOT NULL
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND m.room_id = ANY (:room_ids)

-- name: list_channels
-- Excludes archived channels, which are found only by name.
SELECT room_id, room_type, name, members_count, last_seq, last_rev, created_at, archived_at IS NOT NULL FROM rooms
WHERE room_type = 'channel' AND archived_at IS NULL ORDER BY name_key USING ~<~, room_id LIMIT :limit

-- name: search_channels
-- Channels whose name contains a folded text: exact matches first, then names that start with it, then names with a
-- word that starts with it. Archived channels come last. There are few enough channels to scan, and an index on rooms
-- would add cost to every message.
SELECT room_id, room_type, name, members_count, last_seq, last_rev, created_at, archived_at IS NOT NULL
FROM (SELECT *, coalesce(search_key, E'\n' || name_key || E'\n') AS names FROM rooms WHERE room_type = 'channel') r
WHERE strpos(names, :part) > 0
ORDER BY archived_at IS NOT NULL,
         CASE WHEN strpos(names, E'\n' || :part || E'\n') > 0 THEN 0 WHEN strpos(names, E'\n' || :part) > 0 THEN 1
              WHEN strpos(names, ' ' || :part) > 0 THEN 2 ELSE 3 END, name_key USING ~<~, room_id LIMIT :limit

-- name: list_members
-- :after_user comes from the last row of the previous page, or is 0.
SELECT u.user_id, u.username, u.display_name, m.role, m.joined_at, greatest(m.read_seq, m.furthest_seq)
FROM room_members m JOIN users u ON u.user_id = m.user_id
WHERE m.room_id = :room_id AND m.left_at IS NULL AND m.user_id > :after_user
ORDER BY m.user_id LIMIT :limit

-- name: filter_members
SELECT user_id FROM room_members WHERE room_id = :room_id AND user_id = ANY (:user_ids) AND left_at IS NULL

-- name: list_departures
-- Users who left a room and have not rejoined, latest first.
SELECT room_id, user_id, left_at FROM room_members WHERE left_at >= :time ORDER BY left_at DESC LIMIT :limit

-- name: list_archived_rooms
SELECT room_id FROM rooms WHERE archived_at IS NOT NULL

-- name: advance_read_markers
-- Advances read markers, never past the newest message. Returns those that moved, and whether each is beyond the
-- furthest position that the user had ever read. The mentions that a marker passes stay unread.
UPDATE room_members m SET read_seq = least(d.seq, r.last_seq), mention_floor = coalesce(m.mention_floor, m.read_seq)
FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :seqs::bigint[]) AS d (room_id, user_id, seq)
  JOIN rooms r ON r.room_id = d.room_id
WHERE m.room_id = d.room_id AND m.user_id = d.user_id AND m.left_at IS NULL AND m.read_seq < least(d.seq, r.last_seq)
RETURNING m.room_id, m.user_id, m.read_seq, m.read_seq > coalesce(m.furthest_seq, 0)

-- name: mark_unread
UPDATE room_members SET furthest_seq = greatest(furthest_seq, read_seq), read_seq = :seq::bigint - 1
WHERE room_id = :room_id AND user_id = :user_id AND left_at IS NULL AND read_seq >= :seq

-- name: rename_room
-- Changes nothing if the room already has that name.
UPDATE rooms SET name = :name, name_key = :name_key, search_key = :search_key WHERE room_id = :room_id AND name IS DISTINCT FROM :name

-- name: get_totals
-- seq has no gaps, so a room's last seq is its message count.
SELECT coalesce(sum(last_seq), 0), count(*) FILTER (WHERE last_seq > 0) FROM rooms

-- name: delete_room
-- The room disappears for all users at commit. A row in deleted_rooms remains until its messages are deleted.
WITH gone AS (DELETE FROM rooms WHERE room_id = :room_id RETURNING room_id, name, last_seq, last_rev),
  noted AS (INSERT INTO deleted_rooms (room_id, last_seq, last_rev) SELECT room_id, last_seq, last_rev FROM gone)
SELECT room_id, name FROM gone

-- name: delete_cursors
DELETE FROM device_cursors WHERE room_id = :room_id

-- name: delete_members
-- Deletes current and former members.
DELETE FROM room_members WHERE room_id = :room_id RETURNING user_id, left_at

-- name: find_publishers
SELECT room_id, events_from FROM rooms WHERE room_id = ANY (:room_ids) AND events_from IS NOT NULL

-- name: find_live_event_access
-- A row for each pair, in their order. LIMIT: as in append_messages.
SELECT r.room_type, r.archived_at IS NOT NULL, r.events_from, m.role
FROM unnest(:room_ids::bigint[], :user_ids::bigint[]) WITH ORDINALITY AS d (room_id, user_id, place)
LEFT JOIN LATERAL (SELECT room_type, archived_at, events_from FROM rooms WHERE room_id = d.room_id LIMIT 1) r ON true
LEFT JOIN LATERAL (
  SELECT role FROM room_members WHERE room_id = d.room_id AND user_id = d.user_id AND left_at IS NULL LIMIT 1) m ON true
ORDER BY d.place

-- name: update_publishers
UPDATE rooms SET events_from = :events_from WHERE room_id = :room_id AND events_from IS DISTINCT FROM :events_from
