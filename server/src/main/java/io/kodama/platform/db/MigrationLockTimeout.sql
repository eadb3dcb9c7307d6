-- name: set_migration_lock_timeout
-- Longer than deadlock_timeout (1 s), after which PostgreSQL cancels an autovacuum that holds the lock.
SET LOCAL lock_timeout = '1500ms'

-- name: lock_all_tables
-- Gets all locks or none. Each wait is shorter than deadlock_timeout, so PostgreSQL aborts no statement of a server.
DO $$
BEGIN
    FOR attempt IN 1..20 LOOP
        BEGIN
            PERFORM set_config('lock_timeout', (10 * attempt)::text, true);
            EXECUTE (
                SELECT 'LOCK TABLE ' || string_agg(quote_ident(tablename), ', ' ORDER BY tablename <> 'rooms', tablename)
                FROM pg_tables
                WHERE schemaname = current_schema() AND pg_has_role(tableowner, 'USAGE') AND tablename <> 'flyway_schema_history');
            RETURN;
        EXCEPTION WHEN lock_not_available THEN
            PERFORM pg_sleep(0.1);
        END;
    END LOOP;
    RAISE lock_not_available;
END $$
