-- name: count_call
INSERT INTO slack_unsupported_methods AS m (user_id, method, calls, last_called_at)
SELECT user_id, :method::text, 1, :now::timestamptz FROM bots
WHERE user_id = :user_id
  AND (SELECT count(*) < :max_methods OR bool_or(method = :method) FROM slack_unsupported_methods WHERE user_id = :user_id)
ON CONFLICT (user_id, method) DO UPDATE SET calls = m.calls + 1, last_called_at = excluded.last_called_at

-- name: list_unsupported_methods
SELECT user_id, method, calls, last_called_at FROM slack_unsupported_methods ORDER BY calls DESC, method, user_id

-- name: erase_user
DELETE FROM slack_unsupported_methods WHERE user_id = :user_id
