-- name: lock_identity
SELECT pg_advisory_xact_lock(hashtext('unique rooms'), hashtext(normalize(:identity::text, NFKC)))

-- name: find_channel_by_name
SELECT room_id, room_type, name, members_count, last_seq, last_rev, created_at, archived_at IS NOT NULL AS archived, slow_mode_s, topic,
  admins_only, members_manage, managed
FROM rooms WHERE room_type = 'channel' AND archived_at IS NULL AND normalize(name_key, NFKC) = normalize(:name_key::text, NFKC)
ORDER BY room_id LIMIT 1

-- name: find_unnamed_group
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
  r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed
FROM room_members own JOIN rooms r ON r.room_id = own.room_id
WHERE own.user_id = :user_id AND own.left_at IS NULL AND {group_message} AND {equal_rights} AND r.archived_at IS NULL
  AND r.members_count = cardinality(:others::bigint[]) + 1
  AND :others::bigint[] <@ ARRAY(SELECT user_id FROM room_members WHERE room_id = r.room_id AND left_at IS NULL)
ORDER BY r.room_id LIMIT 1
