-- name: configure_migration
-- A DO block has no parameters, so the names are passed as settings. The idle timeout frees the table locks of a paused process.
SELECT set_config('kodama.blocks_reads', :blocks_reads, false),
       set_config('kodama.blocks_writes', :blocks_writes, false),
       set_config('kodama.blocks_vacuum', :blocks_vacuum, false),
       set_config('kodama.built_indexes', :built_indexes, false),
       set_config('lock_timeout', '0', false),
       set_config('statement_timeout', '0', false),
       set_config('idle_in_transaction_session_timeout', '30s', false),
       set_config('tcp_keepalives_idle', '30', false),
       set_config('tcp_keepalives_interval', '5', false)

-- name: lock_tables
DO $$
DECLARE
  blocks_reads text[] := current_setting('kodama.blocks_reads');
  existing text[] := ARRAY(
    SELECT t FROM unnest(blocks_reads || current_setting('kodama.blocks_writes')::text[]) t
    WHERE to_regclass(t) IS NOT NULL GROUP BY t ORDER BY t <> 'rooms', t);
  name text;
  budget_ms integer;
  deadline timestamptz;
BEGIN
-- This mode delays no writer, so it can wait for deadlock_timeout (1 s), after which PostgreSQL cancels an autovacuum.
  SET LOCAL lock_timeout = '10s';
  FOREACH name IN ARRAY existing || current_setting('kodama.blocks_vacuum')::text[] LOOP
    CONTINUE WHEN to_regclass(name) IS NULL;
    EXECUTE format('LOCK TABLE %I IN SHARE UPDATE EXCLUSIVE MODE', name);
  END LOOP;
-- Each attempt ends before deadlock_timeout, so PostgreSQL aborts no statement of a server.
  FOREACH budget_ms IN ARRAY ARRAY[50, 50, 50, 50, 100, 100, 100, 200, 400, 800] LOOP
    BEGIN
      deadline := clock_timestamp() + budget_ms * interval '1 ms';
      FOREACH name IN ARRAY existing LOOP
        PERFORM set_config('lock_timeout', greatest(1, extract(epoch FROM deadline - clock_timestamp()) * 1000)::integer::text, true);
        EXECUTE format('LOCK TABLE %I IN %s EXCLUSIVE MODE', name, CASE WHEN name = ANY (blocks_reads) THEN 'ACCESS' END);
      END LOOP;
-- For the locks that the script does not name.
      SET LOCAL lock_timeout = '500ms';
      RETURN;
    EXCEPTION WHEN lock_not_available THEN
-- The holder may have waited for an earlier table, so the next attempt starts with this one.
      existing := name || array_remove(existing, name);
      PERFORM pg_sleep(budget_ms * 0.004);
    END;
  END LOOP;
  RAISE lock_not_available USING MESSAGE = format('the table %s is in use', name);
END $$

-- name: drop_invalid_indexes
-- An interrupted build leaves an invalid index, which IF NOT EXISTS would accept.
DO $$
DECLARE
  invalid record;
BEGIN
  FOR invalid IN
    SELECT indrelid::regclass, indexrelid::regclass FROM unnest(current_setting('kodama.built_indexes')::text[]) AS name
    JOIN pg_index ON indexrelid = to_regclass(name) WHERE NOT indisvalid
  LOOP
    EXECUTE format('LOCK TABLE %s IN SHARE UPDATE EXCLUSIVE MODE', invalid.indrelid);
    SET LOCAL lock_timeout = '200ms';
    EXECUTE format('DROP INDEX %s', invalid.indexrelid);
  END LOOP;
END $$
