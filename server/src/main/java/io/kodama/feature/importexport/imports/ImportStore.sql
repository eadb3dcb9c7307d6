-- name: find_mappings
SELECT d.external_id, i.id FROM unnest(:external_ids::text[]) AS d (external_id)
CROSS JOIN LATERAL (
  SELECT id FROM imported WHERE kind = :kind AND external_id IN (d.external_id, hashed_source_id(d.external_id)) LIMIT 1) i

-- name: upsert_mappings
INSERT INTO imported (kind, external_id, id)
SELECT :kind, d.external_id, d.id FROM unnest(:external_ids::text[], :ids::bigint[]) AS d (external_id, id)
WHERE NOT EXISTS (SELECT FROM imported WHERE kind = :kind AND external_id = hashed_source_id(d.external_id))
ON CONFLICT (kind, external_id) DO UPDATE SET id = excluded.id

-- name: find_imported_messages
SELECT client_id, seq FROM imported_messages WHERE room_id = :room_id AND client_id = ANY (:client_ids::uuid[])

-- name: insert_imported_messages
INSERT INTO imported_messages (room_id, client_id, seq)
SELECT :room_id, d.client_id, d.seq FROM unnest(:client_ids::uuid[], :seqs::bigint[]) AS d (client_id, seq)
ON CONFLICT DO NOTHING

-- name: update_imported_accounts
-- An imported bot has no token and no URL until an administrator sets them.
WITH d AS (
  SELECT * FROM unnest(:ids::bigint[], :emails::text[], :deactivated::boolean[], :bots::boolean[], :managed::boolean[],
    :created::timestamptz[], :guests::boolean[], :expiries::timestamptz[])
    AS d (id, email, deactivated, is_bot, is_managed, created_at, is_guest, expires_at)),
  managed AS (
    INSERT INTO bots (user_id, rights, commands, created_at) SELECT id, '{}', '[]', created_at FROM d WHERE is_managed)
UPDATE users u SET email = d.email, deactivated = d.deactivated, is_bot = d.is_bot, created_at = d.created_at,
  is_guest = d.is_guest, expires_at = d.expires_at, deactivated_by = CASE WHEN d.deactivated THEN ARRAY['import'] END
FROM d WHERE u.user_id = d.id
RETURNING {changed_user}

-- name: has_messages_outside
SELECT EXISTS (SELECT FROM rooms WHERE last_seq > 0 AND room_id NOT IN (SELECT unnest(:room_ids::bigint[])))

-- name: insert_empty_room
-- Inserts nothing if the two users already have a direct room.
INSERT INTO rooms (room_id, room_type, name, name_key, search_key, direct_low, direct_high, members_count, created_at, equal_rights)
VALUES (:room_id, :type, :name, :name_key, :search_key, :low, :high, 0, :now, nullif(:equal_rights, false))
ON CONFLICT (direct_low, direct_high) WHERE room_type = 'direct' DO NOTHING

-- name: set_imported_topic
UPDATE rooms SET topic = :topic WHERE room_id = :room_id AND topic <> :topic

-- name: let_members_manage
UPDATE rooms r SET members_manage = true WHERE room_id = :room_id AND {administered}

-- name: set_imported_sending_rules
UPDATE rooms r SET slow_mode_s = :seconds, admins_only = :admins_only WHERE room_id = :room_id AND {administered}

-- name: find_direct_room
SELECT room_id FROM rooms WHERE room_type = 'direct' AND direct_low = :low AND direct_high = :high

-- name: insert_authors
-- Adds the authors as former members, so that no user sees the room before it is complete and no notifications are
-- sent.
INSERT INTO room_members (room_id, user_id, role, joined_at, left_at)
SELECT :room_id, d.user_id, 'member', :now, :now FROM unnest(:user_ids::bigint[]) AS d (user_id)
ON CONFLICT (room_id, user_id) DO UPDATE SET left_at = excluded.left_at WHERE room_members.left_at IS NOT NULL

-- name: begin_room_import
INSERT INTO imported (kind, external_id, id, is_open) VALUES ('room', :external_id, :room_id, false)
ON CONFLICT (kind, external_id) DO UPDATE SET id = excluded.id, is_open = false

-- name: is_room_complete
SELECT is_open FROM imported WHERE kind = 'room' AND id = :room_id

-- name: has_members
SELECT EXISTS (SELECT FROM room_members WHERE room_id = :room_id AND left_at IS NULL)

-- name: upsert_imported_members
-- Marks all messages as read. Current members are not changed.
INSERT INTO room_members (room_id, user_id, role, joined_at, read_seq)
SELECT r.room_id, d.user_id, CASE WHEN {administered} THEN d.role ELSE 'member' END,
  coalesce(d.joined_at, r.created_at), r.last_seq
FROM rooms r, unnest(:user_ids::bigint[], :roles::text[], :joined::timestamptz[]) AS d (user_id, role, joined_at) WHERE r.room_id = :room_id
ON CONFLICT (room_id, user_id) DO UPDATE SET left_at = NULL, role = excluded.role, read_seq = excluded.read_seq, joined_at = excluded.joined_at,
  mention_floor = NULL
WHERE room_members.left_at IS NOT NULL
RETURNING user_id

-- name: insert_new_members
-- Users who have left or are banned are not added.
INSERT INTO room_members (room_id, user_id, role, joined_at, read_seq)
SELECT r.room_id, d.user_id, 'member', r.created_at, r.last_seq
FROM rooms r, unnest(:user_ids::bigint[]) AS d (user_id) WHERE r.room_id = :room_id AND NOT is_banned(r.room_id, d.user_id)
ON CONFLICT (room_id, user_id) DO NOTHING
RETURNING user_id

-- name: update_member_count
UPDATE rooms SET members_count = (SELECT count(*) FROM room_members WHERE room_id = :room_id AND left_at IS NULL)
WHERE room_id = :room_id

-- name: finish_room_import
-- Returns whether it has newly archived the room.
WITH opened AS (UPDATE imported SET is_open = true WHERE kind = 'room' AND id = :room_id),
  threads_read AS (
    UPDATE thread_followers f SET read_seq = r.last_seq FROM rooms r WHERE r.room_id = :room_id AND f.room_id = r.room_id
      AND (f.unread_replies > 0 OR f.thread_seq IN (SELECT thread_seq FROM outdated_threads WHERE room_id = :room_id))
      AND NOT EXISTS (SELECT FROM imported i WHERE i.kind = 'room' AND i.id = r.room_id AND i.is_open))
UPDATE rooms SET archived_at = :now WHERE room_id = :room_id AND :archived
RETURNING (SELECT archived_at IS NULL FROM rooms WHERE room_id = :room_id)

-- name: advance_read_markers
-- Members who had read everything have read the imported messages too. Imported mentions are never unread.
WITH imported_mentions AS (
  UPDATE mentions SET position = 0
  WHERE room_id = :room_id AND seq > :before AND position IS DISTINCT FROM 0 AND seq IN (SELECT seq FROM imported_messages WHERE room_id = :room_id AND seq > :before))
UPDATE room_members m SET read_seq = r.last_seq FROM rooms r
WHERE r.room_id = :room_id AND m.room_id = r.room_id AND m.left_at IS NULL AND m.read_seq >= :before

-- name: link_forward
-- The field names are those of MessageExtrasJson.
WITH room AS (
  UPDATE rooms SET last_rev = last_rev + 1 WHERE room_id = :room_id AND EXISTS (
    SELECT FROM message_changes WHERE room_id = :room_id AND seq = :seq
      AND extras -> 'forwarded' IS NOT NULL AND extras -> 'forwarded' ->> 'room' IS NULL)
  RETURNING last_rev)
UPDATE message_changes c SET rev = r.last_rev, extras = jsonb_set(c.extras, ARRAY['forwarded'],
  (c.extras -> 'forwarded') || jsonb_build_object('room', :original_room::bigint, 'seq', :original_seq::bigint))
FROM room r WHERE c.room_id = :room_id AND c.seq = :seq

-- name: find_imported_files
SELECT i.source_id FROM imported_files i JOIN files f ON f.file_id = i.file_id
WHERE i.source_id = ANY (:source_ids::uuid[]) AND f.seq IS NOT NULL

-- name: insert_imported_file
INSERT INTO imported_files (file_id, source_id) VALUES (:file_id, :source_id::uuid) ON CONFLICT DO NOTHING

-- name: erase_user
-- The source IDs of users and conversations can contain names. The hash keeps another import from restoring the user.
UPDATE imported i SET external_id = hashed_source_id(external_id)
WHERE (kind = 'user' AND id = :user_id OR kind = 'room' AND id IN (SELECT room_id FROM room_members WHERE user_id = :user_id))
  AND external_id NOT LIKE 'erased:%'
  AND NOT EXISTS (SELECT FROM imported WHERE kind = i.kind AND external_id = hashed_source_id(i.external_id))
