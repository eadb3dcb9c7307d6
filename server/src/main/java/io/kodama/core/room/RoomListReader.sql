-- name: list_user_rooms
-- A page of a user's rooms, most recently active first. :before_activity and :before_room come from the last row of the previous page,
-- or are infinity and the maximum ID. :part is a folded text to find in the room's name or in a name of another member of a
-- direct message; null for all rooms.
-- skipped is null where UnreadCounts can count.
SELECT {room_summary},
  CASE WHEN r.last_seq - r.read_seq NOT BETWEEN 1 AND :max_cached OR r.read_seq < r.expired_seq OR EXISTS (SELECT FROM remote_authors)
    THEN {skipped} END AS skipped
FROM (
  {member_rooms}
    AND (:part::text IS NULL OR strpos(coalesce(
      (SELECT coalesce(search_key, display_key || E'\n' || username_key) FROM users WHERE user_id = r.peer_id), r.search_key), :part) > 0
      OR {group_message} AND EXISTS (
        SELECT FROM room_members o JOIN users u ON u.user_id = o.user_id
        WHERE o.room_id = r.room_id AND o.user_id <> :user_id AND o.left_at IS NULL
          AND strpos(coalesce(u.search_key, u.display_key || E'\n' || u.username_key), :part) > 0 OFFSET 0))
    AND (r.activity, r.room_id) < ((SELECT :before_activity::timestamptz), :before_room)
  ORDER BY r.activity DESC, r.room_id DESC LIMIT :limit
) r {room_summary_joins}
ORDER BY r.activity DESC, r.room_id DESC

-- name: find_user_room
SELECT {room_summary}, {skipped} AS skipped FROM ({member_rooms} AND m.room_id = :room_id) r {room_summary_joins}

-- name: count_unread
SELECT r.room_id, r.last_seq, r.last_rev, r.expired_seq, r.read_seq, {skipped} AS skipped FROM ({member_rooms} AND m.room_id = ANY (:room_ids)) r

-- name: list_peers
-- The first other members of each room. OFFSET keeps each user an index lookup.
SELECT d.room_id, peer.* FROM unnest(:room_ids::bigint[]) AS d (room_id)
CROSS JOIN LATERAL (
  SELECT user_id FROM room_members WHERE room_id = d.room_id AND user_id <> :user_id AND left_at IS NULL ORDER BY user_id LIMIT :limit) m
CROSS JOIN LATERAL (
  SELECT {profile}, u.username, u.display_name, u.is_admin, u.created_at AS peer_created_at
  FROM users u LEFT JOIN profiles p ON p.user_id = u.user_id WHERE u.user_id = m.user_id OFFSET 0) peer
ORDER BY m.user_id
