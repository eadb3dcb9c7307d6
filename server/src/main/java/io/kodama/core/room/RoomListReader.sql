-- name: list_user_rooms
-- A page of a user's rooms, most recently active first. :before_activity and :before_room come from the last row of the previous page,
-- or are infinity and the maximum ID. :part is a folded text to find in the room's name or in a name of the direct peer; null for all rooms.
SELECT {room_summary}
FROM (
  {member_rooms}
    AND (:part::text IS NULL OR strpos(coalesce(
      (SELECT coalesce(search_key, display_key || E'\n' || username_key) FROM users WHERE user_id = r.peer_id), r.search_key), :part) > 0)
    AND (r.activity, r.room_id) < ((SELECT :before_activity::timestamptz), :before_room)
  ORDER BY r.activity DESC, r.room_id DESC LIMIT :limit
) r {room_summary_joins}
ORDER BY r.activity DESC, r.room_id DESC

-- name: find_user_room
SELECT {room_summary} FROM ({member_rooms} AND m.room_id = :room_id) r {room_summary_joins}
