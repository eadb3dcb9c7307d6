-- name: list_emoji
-- The expression makes it sort, because the index would visit a page for each row.
SELECT name, picture_id, user_id FROM emoji ORDER BY name || ''

-- name: find_emoji
SELECT name, picture_id, user_id FROM emoji WHERE name = :name

-- name: count_emoji
SELECT count(*) FROM emoji

-- name: upsert_emoji
INSERT INTO emoji (name, picture_id, content_type, picture, user_id, created_at)
VALUES (:name, :picture_id, :content_type, :picture, :user_id, :now)
ON CONFLICT (name) DO UPDATE SET picture_id = excluded.picture_id, content_type = excluded.content_type,
  picture = excluded.picture, user_id = excluded.user_id, created_at = excluded.created_at

-- name: delete_emoji
DELETE FROM emoji WHERE name = :name

-- name: find_emoji_image
SELECT picture, content_type FROM emoji WHERE picture_id = :picture_id
