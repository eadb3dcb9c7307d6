-- name: lock_sign_in_methods
-- If the last two sign-in methods are removed concurrently, the second removal sees the result of the first.
SELECT user_id FROM users WHERE user_id = :user_id FOR NO KEY UPDATE

-- name: count_sign_in_methods
SELECT {sign_in_methods} FROM users u WHERE user_id = :user_id
