-- name: is_standby
SELECT WHERE pg_is_in_recovery()

-- name: get_replayed_position
-- A standby's replayed WAL position in bytes. Returns no row if the server is not a standby.
SELECT pg_wal_lsn_diff(pg_last_wal_replay_lsn(), '0/0')::bigint WHERE pg_is_in_recovery()
