-- name: is_store_used
SELECT EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended')

-- name: get_highest_message_id
SELECT coalesce(max(message_id), 0) FROM messages
