-- name: list_members
-- :after_user comes from the last row of the previous page, or is 0. Each EXISTS runs once.
-- The search for a guest alternates between the next guest and the next member, so the smaller of the two sets bounds it.
-- One index scan reads all users, which visits shared pages once. A full join is never planned as a nested loop.
WITH RECURSIVE candidates (guest_id, member_id) AS (
  SELECT -1::bigint, 0::bigint
  UNION ALL
  SELECT g.user_id, (SELECT user_id FROM room_members WHERE room_id = :room_id AND user_id >= g.user_id AND left_at IS NULL ORDER BY user_id LIMIT 1)
  FROM candidates CROSS JOIN LATERAL (SELECT user_id FROM users WHERE is_guest AND NOT deactivated AND user_id >= member_id ORDER BY user_id LIMIT 1) g
  WHERE guest_id < member_id),
page AS MATERIALIZED (
  SELECT user_id, role, joined_at, greatest(read_seq, furthest_seq) AS read_seq, via_group FROM room_members
  WHERE room_id = :room_id AND left_at IS NULL AND user_id > :after_user ORDER BY user_id LIMIT :limit)
SELECT {profile},
  u.username, u.display_name, u.role, u.joined_at, u.read_seq,
  EXISTS (SELECT FROM candidates WHERE guest_id = member_id) AS has_guests,
  u.via_group OR EXISTS (SELECT FROM group_rooms WHERE room_id = :room_id) AS uses_groups,
  (SELECT state_rev FROM rooms WHERE room_id = :room_id), (SELECT {profile_epoch}) AS epoch,
  (SELECT pg_snapshot_xmin(pg_current_snapshot())::text::bigint) AS xid
FROM (
  SELECT account.*, role, joined_at, read_seq, via_group FROM page FULL JOIN (
    SELECT user_id, username, display_name, is_bot, deactivated, former, is_guest FROM users
    WHERE user_id = ANY (ARRAY(SELECT user_id FROM page)) ORDER BY user_id OFFSET 0) account ON account.user_id = page.user_id OFFSET 0) u
LEFT JOIN LATERAL (SELECT * FROM profiles WHERE user_id = u.user_id OFFSET 0) p ON true
WHERE u.user_id IS NOT NULL ORDER BY u.user_id

-- name: refresh_members
-- Returns the current read markers of a cached page, or no row if its members or their profiles may have changed.
SELECT m.read_seqs, m.via_group OR EXISTS (SELECT FROM group_rooms WHERE room_id = :room_id)
FROM (SELECT array_agg(read_seq ORDER BY user_id) AS read_seqs, array_agg(user_id) AS user_ids, bool_or(via_group) AS via_group
      FROM (SELECT user_id, greatest(read_seq, furthest_seq) AS read_seq, via_group FROM room_members
            WHERE room_id = :room_id AND left_at IS NULL AND user_id > :after_user ORDER BY user_id LIMIT :limit) page) m,
  (SELECT ARRAY({changed_profiles} LIMIT :max_changes) AS user_ids OFFSET 0) changed
WHERE (SELECT state_rev FROM rooms WHERE room_id = :room_id) = :state_rev AND {profile_epoch} = :epoch
  AND extract(epoch FROM now()) < :expiry_second
  AND cardinality(changed.user_ids) < :max_changes AND NOT changed.user_ids && m.user_ids
