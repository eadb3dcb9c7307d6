-- name: is_pending
SELECT FROM block_image_key WHERE needs_upgrade

-- name: list_next_authors
SELECT r.room_id AS room, b.user_id AS bot, r.last_seq
FROM bots b JOIN room_members m USING (user_id) JOIN rooms r USING (room_id)
WHERE r.room_id > (SELECT upgraded_room_id FROM block_image_key)
ORDER BY r.room_id FETCH FIRST ROW WITH TIES

-- name: advance
UPDATE block_image_key SET upgraded_room_id = greatest(upgraded_room_id, :room_id)

-- name: finish
UPDATE block_image_key SET needs_upgrade = false
