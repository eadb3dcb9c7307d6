-- Channels and groups, as owners and administrators look after them.

-- name: list_rooms
-- With a folded text in their name, or all for an empty one, the newest first. :before is the id of the last one of the page before,
-- or the highest.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL,
  r.last_message_at, r.archived_at, u.user_id, u.username, u.display_name, u.is_admin, u.created_at, u.deactivated,
  coalesce(f.files, 0), coalesce(f.bytes, 0)
FROM rooms r
LEFT JOIN room_members o ON o.room_id = r.room_id AND o.role = 'owner'
LEFT JOIN users u ON u.user_id = o.user_id
LEFT JOIN file_figures f ON f.kind = 'room' AND f.id = r.room_id
WHERE r.room_id < :before AND r.room_type <> 'direct'
  AND (:part = '' OR strpos(coalesce(r.search_key, r.name_key), :part) > 0)
  AND CASE :state::text WHEN 'live' THEN r.archived_at IS NULL WHEN 'archived' THEN r.archived_at IS NOT NULL
    WHEN 'ownerless' THEN u.user_id IS NULL OR u.deactivated ELSE true END
ORDER BY r.room_id DESC LIMIT :limit

-- name: largest_rooms
-- The same, those first whose files take most room; :before_bytes is how much the last one of the page before has.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL,
  r.last_message_at, r.archived_at, u.user_id, u.username, u.display_name, u.is_admin, u.created_at, u.deactivated,
  coalesce(f.files, 0), coalesce(f.bytes, 0)
FROM rooms r
LEFT JOIN room_members o ON o.room_id = r.room_id AND o.role = 'owner'
LEFT JOIN users u ON u.user_id = o.user_id
LEFT JOIN file_figures f ON f.kind = 'room' AND f.id = r.room_id
WHERE (coalesce(f.bytes, 0), r.room_id) < (:before_bytes, :before) AND r.room_type <> 'direct'
  AND (:part = '' OR strpos(coalesce(r.search_key, r.name_key), :part) > 0)
  AND CASE :state::text WHEN 'live' THEN r.archived_at IS NULL WHEN 'archived' THEN r.archived_at IS NOT NULL
    WHEN 'ownerless' THEN u.user_id IS NULL OR u.deactivated ELSE true END
ORDER BY coalesce(f.bytes, 0) DESC, r.room_id DESC LIMIT :limit

-- name: find_room
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL,
  r.last_message_at, r.archived_at, u.user_id, u.username, u.display_name, u.is_admin, u.created_at, u.deactivated,
  coalesce(f.files, 0), coalesce(f.bytes, 0)
FROM rooms r
LEFT JOIN room_members o ON o.room_id = r.room_id AND o.role = 'owner'
LEFT JOIN users u ON u.user_id = o.user_id
LEFT JOIN file_figures f ON f.kind = 'room' AND f.id = r.room_id
WHERE r.room_id = :room_id AND r.room_type <> 'direct'

-- name: successors
-- Members but for the owner, with a folded text in their names.
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at
FROM room_members m JOIN users u ON u.user_id = m.user_id
WHERE m.room_id = :room_id AND m.left_at IS NULL AND m.role <> 'owner' AND NOT u.deactivated AND NOT u.is_bot
  AND (:part = '' OR strpos(coalesce(u.search_key, u.display_key || E'\n' || u.username_key), :part) > 0)
ORDER BY (m.role = 'admin') DESC, m.joined_at, m.user_id LIMIT :limit

-- name: is_left
-- Whether somebody who could own the room is in it.
SELECT EXISTS (SELECT FROM room_members m JOIN users u ON u.user_id = m.user_id
  WHERE m.room_id = :room_id AND m.left_at IS NULL AND NOT u.deactivated AND NOT u.is_bot)

-- name: heir
-- Whether an active user is in this room, owns it, and is a bot.
SELECT m.user_id IS NOT NULL, coalesce(m.role = 'owner', false), u.is_bot
FROM users u LEFT JOIN room_members m ON m.room_id = :room_id AND m.user_id = u.user_id AND m.left_at IS NULL
WHERE u.user_id = :user_id AND NOT u.deactivated AND NOT u.former

-- name: end_ownership
UPDATE room_members SET role = 'admin' WHERE room_id = :room_id AND role = 'owner' RETURNING user_id

-- name: own
UPDATE room_members SET role = 'owner' WHERE room_id = :room_id AND user_id = :user_id

-- name: archive_room
-- Unless it is so already.
UPDATE rooms SET archived_at = CASE WHEN :archived THEN :now::timestamptz END
WHERE room_id = :room_id AND room_type <> 'direct' AND (archived_at IS NOT NULL) <> :archived
RETURNING coalesce(name, '')
