-- name: find_sidebar
SELECT rev, layout FROM sidebars WHERE user_id = :user_id

-- name: insert_sidebar
INSERT INTO sidebars (user_id, rev, layout) SELECT user_id, :rev::bigint + 1, :layout FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE
ON CONFLICT DO NOTHING

-- name: update_sidebar
UPDATE sidebars SET rev = rev + 1, layout = :layout WHERE user_id = :user_id AND rev = :rev

-- name: filter_joined_rooms
SELECT room_id FROM room_members WHERE user_id = :user_id AND room_id = ANY (:room_ids) AND left_at IS NULL

-- name: erase_user
DELETE FROM sidebars WHERE user_id = :user_id
