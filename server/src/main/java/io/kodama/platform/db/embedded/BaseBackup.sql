-- name: retain_wal
-- A temporary slot: the server retains all WAL from this point until the connection closes.
SELECT pg_create_physical_replication_slot('backup_' || pg_backend_pid(), true, true)::text

-- name: start_backup
SELECT pg_backup_start('kodama', true)::text

-- name: stop_backup
SELECT labelfile, pg_walfile_name(lsn) FROM pg_backup_stop(false)
