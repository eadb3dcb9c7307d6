-- name: list_rooms
-- Rooms whose name contains a folded text, or all rooms for an empty text, newest first. :before is the last ID of the
-- previous page, or the maximum value.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
  r.last_message_at, r.archived_at, u.user_id, u.username, u.display_name, u.is_admin, u.created_at AS owner_created_at, u.deactivated,
  coalesce(f.files, 0) AS file_count, coalesce(f.bytes, 0) AS file_bytes, r.slow_mode_s, r.topic, r.admins_only
FROM rooms r
LEFT JOIN room_members o ON o.room_id = r.room_id AND o.role = 'owner'
LEFT JOIN users u ON u.user_id = o.user_id
LEFT JOIN file_figures f ON f.kind = 'room' AND f.id = r.room_id
WHERE r.room_id < :before AND {administered}
  AND (:part = '' OR strpos(coalesce(r.search_key, r.name_key), :part) > 0)
  AND CASE :state::text WHEN 'live' THEN r.archived_at IS NULL WHEN 'archived' THEN r.archived_at IS NOT NULL
    WHEN 'ownerless' THEN u.user_id IS NULL OR u.deactivated OR u.is_guest ELSE true END
ORDER BY r.room_id DESC LIMIT :limit

-- name: list_largest_rooms
-- Like list_rooms, but by storage usage, descending. :before_bytes is the usage of the last room of the previous page.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
  r.last_message_at, r.archived_at, u.user_id, u.username, u.display_name, u.is_admin, u.created_at AS owner_created_at, u.deactivated,
  coalesce(f.files, 0) AS file_count, coalesce(f.bytes, 0) AS file_bytes, r.slow_mode_s, r.topic, r.admins_only
FROM rooms r
LEFT JOIN room_members o ON o.room_id = r.room_id AND o.role = 'owner'
LEFT JOIN users u ON u.user_id = o.user_id
LEFT JOIN file_figures f ON f.kind = 'room' AND f.id = r.room_id
WHERE (coalesce(f.bytes, 0), r.room_id) < (:before_bytes, :before) AND {administered}
  AND (:part = '' OR strpos(coalesce(r.search_key, r.name_key), :part) > 0)
  AND CASE :state::text WHEN 'live' THEN r.archived_at IS NULL WHEN 'archived' THEN r.archived_at IS NOT NULL
    WHEN 'ownerless' THEN u.user_id IS NULL OR u.deactivated OR u.is_guest ELSE true END
ORDER BY coalesce(f.bytes, 0) DESC, r.room_id DESC LIMIT :limit

-- name: find_room
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
  r.last_message_at, r.archived_at, u.user_id, u.username, u.display_name, u.is_admin, u.created_at AS owner_created_at, u.deactivated,
  coalesce(f.files, 0) AS file_count, coalesce(f.bytes, 0) AS file_bytes, r.slow_mode_s, r.topic, r.admins_only
FROM rooms r
LEFT JOIN room_members o ON o.room_id = r.room_id AND o.role = 'owner'
LEFT JOIN users u ON u.user_id = o.user_id
LEFT JOIN file_figures f ON f.kind = 'room' AND f.id = r.room_id
WHERE r.room_id = :room_id AND {administered}

-- name: list_owner_candidates
-- Members other than the owner whose names contain a folded text.
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at
FROM room_members m JOIN users u ON u.user_id = m.user_id
WHERE m.room_id = :room_id AND m.left_at IS NULL AND m.role <> 'owner' AND NOT u.deactivated AND NOT u.is_bot
  AND (:part = '' OR strpos(coalesce(u.search_key, u.display_key || E'\n' || u.username_key), :part) > 0)
ORDER BY (m.role = 'admin') DESC, m.joined_at, m.user_id LIMIT :limit

-- name: has_eligible_members
-- Whether the room has an active owner, or a member who could inherit it.
SELECT EXISTS (SELECT FROM room_members m JOIN users u ON u.user_id = m.user_id
  WHERE m.room_id = :room_id AND m.left_at IS NULL AND NOT u.deactivated AND NOT u.is_bot AND (NOT u.is_guest OR m.role = 'owner'))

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
WHERE room_id = :room_id AND {administered} AND (archived_at IS NOT NULL) <> :archived
RETURNING coalesce(name, '')

-- name: set_slow_mode
UPDATE rooms SET slow_mode_s = :seconds WHERE room_id = :room_id AND slow_mode_s <> :seconds

-- name: set_topic
UPDATE rooms SET topic = :topic WHERE room_id = :room_id AND topic <> :topic

-- name: set_posts_from
UPDATE rooms SET admins_only = :admins_only WHERE room_id = :room_id AND admins_only <> :admins_only
