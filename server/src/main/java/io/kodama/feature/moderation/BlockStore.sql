-- name: insert_block
INSERT INTO user_blocks (user_id, blocked_id, created_at) VALUES (:user_id, :blocked_id, now()) ON CONFLICT DO NOTHING

-- name: delete_block
DELETE FROM user_blocks WHERE user_id = :user_id AND blocked_id = :blocked_id

-- name: list_blocked_users
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at FROM user_blocks b JOIN users u ON u.user_id = b.blocked_id
WHERE b.user_id = :viewer AND {user_visible} ORDER BY b.created_at DESC, u.user_id

-- name: erase_user
DELETE FROM user_blocks WHERE user_id = :user_id OR blocked_id = :user_id
