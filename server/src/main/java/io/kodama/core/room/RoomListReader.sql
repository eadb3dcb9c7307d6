-- name: list_user_rooms
-- A page of a user's rooms, most recently active first, with the newest message of the main timeline and the peer of a
-- direct room. :before_activity and :before_room come from the last row of the previous page, or are infinity and the
-- maximum ID. :part is a folded text to find in the room's name or in a name of the direct peer; null for all rooms.
-- LIMIT 1 forces index lookups. With a parameter as the page size, the planner may otherwise scan a whole table.
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL,
       m.role, m.read_seq, m.activity, l.seq, l.message_id, l.user_id, l.client_id, l.message_type, l.content, l.accepted_at,
       {client_details},
       CASE WHEN r.room_type = 'direct' THEN CASE WHEN r.direct_low = m.user_id THEN r.direct_high ELSE r.direct_low END END
         AS peer,
       {skipped}, coalesce(t.shown_seq, r.last_seq), r.slow_mode_s, r.topic, r.admins_only, {is_large}
FROM (
  SELECT m.room_id, m.user_id, m.role, m.read_seq, coalesce(r.last_message_at, r.created_at) AS activity
  FROM room_members m CROSS JOIN LATERAL (SELECT * FROM rooms WHERE room_id = m.room_id LIMIT 1) r
  WHERE m.user_id = :user_id AND m.left_at IS NULL
    AND (:part::text IS NULL OR strpos(coalesce(r.search_key, r.name_key), :part) > 0 OR r.room_type = 'direct' AND EXISTS (
      SELECT FROM users u WHERE u.user_id = r.direct_low + r.direct_high - m.user_id
        AND strpos(coalesce(u.search_key, u.display_key || E'\n' || u.username_key), :part) > 0))
    AND (coalesce(r.last_message_at, r.created_at), m.room_id) < (:before_activity::timestamptz, :before_room)
  ORDER BY activity DESC, m.room_id DESC LIMIT :limit
) m
CROSS JOIN LATERAL (SELECT * FROM rooms WHERE room_id = m.room_id LIMIT 1) r
LEFT JOIN LATERAL (SELECT shown_seq FROM message_changes WHERE r.has_details AND room_id = r.room_id AND seq = r.last_seq LIMIT 1) t
  ON true
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = r.room_id AND seq = coalesce(t.shown_seq, r.last_seq) LIMIT 1) l ON true
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE r.has_details AND room_id = r.room_id AND seq = l.seq LIMIT 1) c ON true
ORDER BY m.activity DESC, m.room_id DESC
