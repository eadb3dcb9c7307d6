-- name: find_room_names
SELECT r.room_id, coalesce(r.name,
  (SELECT string_agg(u.display_name, ', ' ORDER BY u.user_id) FROM users u WHERE u.user_id IN (
    SELECT m.user_id FROM room_members m WHERE m.room_id = r.room_id AND m.left_at IS NULL AND m.user_id <> :viewer
    ORDER BY m.user_id LIMIT 5)),
  (SELECT display_name FROM users WHERE user_id = :viewer))
FROM rooms r WHERE r.room_id = ANY (:room_ids)
