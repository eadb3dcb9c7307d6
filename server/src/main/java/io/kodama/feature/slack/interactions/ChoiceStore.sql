-- name: filter_users
SELECT u.user_id FROM users u
WHERE u.user_id = ANY (:ids) AND (u.user_id = ANY (:initial) OR (NOT u.former AND {user_visible}))

-- name: filter_rooms
-- peer is the other member of the viewer's direct room, unless that is a bot.
SELECT r.room_id, r.room_type,
       CASE WHEN r.room_type = 'direct' AND r.room_id <> ALL (:initial) THEN
         (SELECT min(u.user_id) FROM room_members m JOIN users u ON u.user_id = m.user_id
          WHERE m.room_id = r.room_id AND m.user_id <> :viewer AND NOT u.is_bot) END AS peer
FROM rooms r
WHERE r.room_id = ANY (:ids)
  AND (r.room_id = ANY (:initial)
    OR ((cardinality(:types::text[]) = 0 OR r.room_type::text = ANY (:types::text[]))
      AND ((r.room_type = 'channel' AND {channel_visible})
        OR EXISTS (SELECT FROM room_members WHERE room_id = r.room_id AND user_id = :viewer AND left_at IS NULL))))
