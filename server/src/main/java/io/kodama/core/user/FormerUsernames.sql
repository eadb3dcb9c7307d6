-- name: list_former_usernames
SELECT username_key FROM former_usernames WHERE user_id = :user_id AND replaced_at > :since ORDER BY replaced_at

-- name: erase_user
DELETE FROM former_usernames WHERE user_id = :user_id
