-- name: has_many_members
-- Whether the rooms have more than :count memberships.
SELECT EXISTS (SELECT FROM unnest(:room_ids::bigint[]) AS r (id)
  CROSS JOIN LATERAL (SELECT FROM room_members WHERE room_id = r.id AND left_at IS NULL ORDER BY user_id) m OFFSET :count)

-- name: filter_members
SELECT user_id FROM unnest(:user_ids::bigint[]) AS d (user_id)
WHERE EXISTS (SELECT FROM room_members WHERE room_id = ANY (:room_ids) AND user_id = d.user_id AND left_at IS NULL OFFSET 0)

-- name: search_members
-- Orders like UserStore's search, but starts from the rooms, so its cost does not depend on the number of users.
SELECT user_id, username, display_name, is_admin, created_at
FROM (SELECT *, coalesce(search_key, E'\n' || display_key || E'\n' || username_key || E'\n') AS names FROM users) u
WHERE user_id = ANY (ARRAY(SELECT user_id FROM room_members WHERE room_id = ANY (:room_ids) AND left_at IS NULL UNION ALL SELECT :viewer))
  AND NOT former AND strpos(names, :part) > 0 AND (NOT is_bot OR :part <> '')
ORDER BY CASE WHEN strpos(names, E'\n' || :part || E'\n') > 0 THEN 0 WHEN strpos(names, E'\n' || :part) > 0 THEN 1
              WHEN strpos(names, ' ' || :part) > 0 THEN 2 ELSE 3 END, username_key USING ~<~ LIMIT :limit

-- name: list_own_rooms
SELECT room_id FROM room_members WHERE user_id = :viewer AND left_at IS NULL

-- name: is_member
SELECT FROM room_members WHERE room_id = :room_id AND user_id = :viewer AND left_at IS NULL
