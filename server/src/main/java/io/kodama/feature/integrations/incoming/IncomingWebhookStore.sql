-- name: insert_webhook
-- Inserts nothing if the room already has :most.
INSERT INTO webhooks (webhook_id, hash, room_id, name, made_by, created_at, url, secret)
SELECT :webhook_id, :hash, :room_id, :name, :made_by, :now, :url, :program_secret
WHERE (SELECT count(*) FROM webhooks WHERE room_id = :room_id) < :most

-- name: list_webhooks
SELECT webhook_id, room_id, name, made_by, created_at, used_at, url, secret FROM webhooks WHERE room_id = :room_id ORDER BY webhook_id

-- name: find_webhook
SELECT webhook_id, room_id, name, made_by, created_at, used_at, url, secret FROM webhooks WHERE hash = :hash

-- name: find_webhook_by_bot_account
SELECT h.webhook_id, h.room_id, h.name, h.made_by, h.created_at, h.used_at, h.url, h.secret
FROM webhook_writers w JOIN webhooks h ON h.webhook_id = w.webhook_id WHERE w.user_id = :user_id

-- name: record_webhook_use
UPDATE webhooks SET used_at = :now WHERE webhook_id = :webhook_id

-- name: delete_webhook
DELETE FROM webhooks WHERE webhook_id = :webhook_id AND room_id = :room_id RETURNING name

-- name: lock_webhook
SELECT FROM webhooks WHERE webhook_id = :webhook_id FOR NO KEY UPDATE

-- name: list_bot_accounts
-- An account that an administrator deleted is replaced on the next message.
SELECT w.name, w.user_id FROM webhook_writers w JOIN users u ON u.user_id = w.user_id WHERE w.webhook_id = :webhook_id AND NOT u.former

-- name: insert_bot_account
WITH account AS (
  INSERT INTO users (user_id, username, username_key, display_name, display_key, search_key, created_at, is_bot)
  VALUES (:user_id, :username, :username_key, :name, :display_key, :search_key, :now, true))
INSERT INTO webhook_writers (webhook_id, name, user_id) VALUES (:webhook_id, :name, :user_id)
ON CONFLICT (webhook_id, name) DO UPDATE SET user_id = excluded.user_id

-- name: erase_user
DELETE FROM webhook_writers WHERE user_id = :user_id
