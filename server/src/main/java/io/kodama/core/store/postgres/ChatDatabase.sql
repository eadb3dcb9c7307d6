-- name: is_store_used
SELECT EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended')
