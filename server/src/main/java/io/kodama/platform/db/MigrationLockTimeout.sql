-- name: set_migration_lock_timeout
-- Longer than deadlock_timeout (1 s), after which PostgreSQL cancels an autovacuum that holds the lock.
SET LOCAL lock_timeout = '1500ms'
