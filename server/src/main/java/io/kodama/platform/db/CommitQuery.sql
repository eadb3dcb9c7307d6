-- name: poll_changes
SELECT next_position, is_reset, topics, clock_timestamp() AS time FROM read_changes(:position, NULL)
