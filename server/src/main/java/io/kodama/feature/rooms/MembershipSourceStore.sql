-- name: list_sources
SELECT m.user_id, s.direct, s.group_id, (SELECT handle FROM user_groups WHERE group_id = s.group_id)
FROM room_members m CROSS JOIN LATERAL (
  SELECT true AS direct, NULL::bigint AS group_id WHERE NOT m.via_group
  UNION
  SELECT false, group_id FROM room_group_sources WHERE room_id = :room_id AND user_id = m.user_id
  ORDER BY direct DESC, group_id LIMIT :limit) s
WHERE m.room_id = :room_id AND m.user_id = ANY (:user_ids)
  AND EXISTS (SELECT FROM users WHERE user_id = :viewer AND NOT is_guest AND NOT is_bot)
ORDER BY m.user_id, s.direct DESC, s.group_id
