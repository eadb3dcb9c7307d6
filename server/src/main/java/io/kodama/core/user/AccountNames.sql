-- name: lock_names
SELECT username, display_name, email FROM users WHERE user_id = :user_id FOR NO KEY UPDATE
