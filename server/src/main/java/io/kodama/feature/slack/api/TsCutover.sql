-- name: get_time
SELECT clock_timestamp()
