-- name: find_rules_version
SELECT coalesce(max(version), 0), coalesce((SELECT version FROM sending_rule_changes WHERE room_id = 0), 0),
  ARRAY(SELECT handle_key FROM user_groups WHERE is_large)
FROM sending_rule_changes

-- name: list_changed_rules
-- A deleted room has no rules.
SELECT c.room_id, is_blocked_pair(r.direct_low, r.direct_high) AS blocked, r.slow_mode_s,
  ARRAY(SELECT user_id FROM room_members WHERE (r.slow_mode_s > 0 OR r.admins_only) AND room_id = c.room_id AND role <> 'member') AS admin_ids,
  r.admins_only
FROM sending_rule_changes c LEFT JOIN LATERAL (SELECT * FROM rooms WHERE room_id = c.room_id LIMIT 1) r ON true
WHERE c.version > :version AND c.room_id > 0

-- name: list_slow_mode_posts
SELECT room_id, user_id, client_id, accepted_at FROM slow_mode_posts ORDER BY stored_at DESC LIMIT :limit

-- name: find_slow_mode_posts
SELECT p.room_id, p.user_id, p.client_id, p.accepted_at FROM unnest(:room_ids::bigint[], :user_ids::bigint[]) AS d (room_id, user_id)
CROSS JOIN LATERAL (SELECT * FROM slow_mode_posts WHERE room_id = d.room_id AND user_id = d.user_id LIMIT 1) p

-- name: find_sender
SELECT m.room_id, m.user_id, p.client_id, p.accepted_at, r.last_seq, r.archived_at IS NOT NULL AS archived, r.managed
FROM room_members m JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN LATERAL (SELECT * FROM slow_mode_posts WHERE r.slow_mode_s > 0 AND room_id = m.room_id AND user_id = m.user_id LIMIT 1) p ON true
WHERE m.room_id = :room_id AND m.user_id = :user_id AND (m.left_at IS NULL OR :outsider)

-- name: find_managed
SELECT managed FROM rooms WHERE room_id = :room_id

-- name: find_shared_managed_room
SELECT room_id FROM room_members a JOIN room_members b USING (room_id) JOIN rooms r USING (room_id)
WHERE a.user_id = :one AND a.left_at IS NULL AND b.user_id = :other AND b.left_at IS NULL AND r.managed
ORDER BY room_id = :preferred DESC, room_id DESC LIMIT 1

-- name: find_file_names
SELECT file_id, name FROM files WHERE file_id = ANY (:file_ids) AND user_id = :user_id

-- name: find_user_facts
SELECT EXISTS (SELECT FROM users WHERE user_id = :user_id AND is_guest) AS guest,
  EXISTS (SELECT FROM user_blocks WHERE blocked_id = :user_id AND user_id = ANY (:subjects::bigint[])) AS blocked,
  EXISTS (SELECT FROM user_blocks WHERE user_id = :user_id AND blocked_id = ANY (:subjects::bigint[])) AS blocking,
  EXISTS (SELECT FROM unnest(:subjects::bigint[]) AS id WHERE is_banned(:room_id::bigint, id)) AS banned,
  EXISTS (SELECT FROM users WHERE user_id = :user_id AND is_bot) AS bot,
  EXISTS (SELECT FROM rooms r WHERE room_id = :room_id::bigint AND {equal_rights}) AS equal_rights,
  EXISTS (SELECT FROM users WHERE user_id = :user_id AND is_managed) AS managed_user,
  EXISTS (SELECT FROM users WHERE user_id = ANY (:subjects::bigint[]) AND (is_guest OR is_bot OR is_managed)) AS adds_outsider

-- name: find_blocked_words
SELECT blocked_words FROM team_settings

-- name: lock_blocked_words
SELECT blocked_words FROM team_settings FOR UPDATE

-- name: set_blocked_words
UPDATE team_settings SET blocked_words = :words::text[] WHERE blocked_words <> :words::text[]

-- name: erase_user
DELETE FROM slow_mode_posts WHERE user_id = :user_id
