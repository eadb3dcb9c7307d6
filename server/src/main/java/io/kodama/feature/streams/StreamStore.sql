-- name: list_open_streams
SELECT room_id, seq FROM message_changes WHERE extras -> 'streaming' IS NOT NULL

-- name: count_open_streams
-- Those of all bots, and those of one.
SELECT count(*), count(*) FILTER (WHERE {message_author} = :user_id)
FROM message_changes c WHERE extras -> 'streaming' IS NOT NULL
