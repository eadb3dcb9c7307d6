-- name: get_server_facts
SELECT current_setting('server_version_num')::int / 10000 AS version,
  current_setting('server_encoding') AS encoding,
  current_setting('fsync')::boolean AS fsync,
  current_setting('full_page_writes')::boolean AS full_page_writes,
  coalesce(current_setting('neon.timeline_id', true), '') <> '' AS is_neon,
  current_setting('transaction_read_only')::boolean AS read_only,
  current_setting('session_replication_role') = 'replica' AS skips_triggers,
  least(current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int,
    CASE WHEN NOT rolsuper THEN least(nullif(rolconnlimit, -1), nullif(datconnlimit, -1)) END) AS connection_limit,
  coalesce(current_schema()::text, '') AS schema_name,
  coalesce(has_schema_privilege(current_schema(), 'CREATE'), false) AS may_create
FROM pg_roles, pg_database WHERE rolname = session_user AND datname = current_database()

-- name: list_tables
-- Omits the tables of extensions.
SELECT relname::text FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE nspname = current_schema() AND relkind IN ('r', 'p')
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
ORDER BY 1

-- name: list_inaccessible
-- This and the following statements skip other applications' objects, which have another owner than the table installation.
WITH own AS (SELECT relnamespace, relowner FROM pg_class WHERE oid = 'installation'::regclass)
SELECT relname::text FROM pg_class c JOIN own USING (relnamespace, relowner)
WHERE CASE
  WHEN relkind = 'v' OR relname = 'flyway_schema_history' THEN NOT has_table_privilege(c.oid, 'SELECT')
  WHEN relkind = 'r' THEN NOT (has_table_privilege(c.oid, 'SELECT') AND has_table_privilege(c.oid, 'INSERT')
    AND has_table_privilege(c.oid, 'UPDATE') AND has_table_privilege(c.oid, 'DELETE'))
  WHEN relkind = 'S' THEN NOT has_sequence_privilege(c.oid, 'USAGE') END
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
UNION
SELECT proname || '()' FROM pg_proc p JOIN own ON (pronamespace, proowner) = (relnamespace, relowner)
WHERE NOT has_function_privilege(p.oid, 'EXECUTE')
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = p.oid AND deptype = 'e')
ORDER BY 1

-- name: list_unlogged
SELECT c.relname::text FROM pg_class c JOIN pg_class own USING (relnamespace, relowner)
WHERE own.oid = 'installation'::regclass AND c.relkind = 'r' AND c.relpersistence = 'u' ORDER BY 1

-- name: list_with_disabled_triggers
SELECT DISTINCT c.relname::text FROM pg_class c JOIN pg_class own USING (relnamespace, relowner) JOIN pg_trigger ON tgrelid = c.oid
WHERE own.oid = 'installation'::regclass AND tgenabled = 'D' ORDER BY 1
