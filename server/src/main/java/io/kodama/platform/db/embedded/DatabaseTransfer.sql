-- name: get_newest_message_id
SELECT coalesce(max(message_id), 0) FROM messages

-- name: has_users
SELECT EXISTS (SELECT FROM users)

-- name: owns_tables
-- Only the owner of a table may disable its triggers.
SELECT bool_and(pg_has_role(relowner, 'USAGE')) FROM pg_class
WHERE relkind IN ('r', 'S') AND relnamespace = current_schema()::regnamespace
