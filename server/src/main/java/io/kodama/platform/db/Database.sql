-- name: get_wal_position
-- The primary's flushed WAL position in bytes. It covers at least all committed transactions.
SELECT pg_wal_lsn_diff(pg_current_wal_flush_lsn(), '0/0')::bigint
