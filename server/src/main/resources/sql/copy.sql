-- Copies all data from one database to another with the same schema.

-- name: tables
-- Referenced tables come first.
WITH RECURSIVE referring (oid, after) AS (
  SELECT oid, 0 FROM pg_class WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace
  UNION ALL
  SELECT k.conrelid, r.after + 1 FROM referring r
  JOIN pg_constraint k ON k.confrelid = r.oid AND k.contype = 'f' AND k.conrelid <> k.confrelid
)
SELECT c.relname, pg_table_size(c.oid), (
  SELECT string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum) FROM pg_attribute a
  WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = '')
FROM pg_class c JOIN (SELECT oid, max(after) AS after FROM referring GROUP BY oid) r ON r.oid = c.oid
ORDER BY r.after, c.relname

-- name: sequences
SELECT quote_ident(sequencename), last_value FROM pg_sequences WHERE schemaname = current_schema() AND last_value IS NOT NULL

-- name: move_sequence
SELECT setval(:sequence::regclass, :value)

-- name: has_schema
SELECT to_regclass('flyway_schema_history') IS NOT NULL

-- name: schema_version
SELECT version FROM flyway_schema_history WHERE success AND version IS NOT NULL ORDER BY installed_rank DESC LIMIT 1

-- name: empty
DO $$
DECLARE
  name text;
BEGIN
  FOR name IN SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = current_schema() LOOP
    EXECUTE format('ALTER TABLE %s DISABLE TRIGGER USER', name);
  END LOOP;
  EXECUTE (SELECT 'TRUNCATE ' || string_agg(quote_ident(tablename), ', ') FROM pg_tables WHERE schemaname = current_schema());
END
$$

-- name: triggers_on
DO $$
DECLARE
  name text;
BEGIN
  FOR name IN SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = current_schema() LOOP
    EXECUTE format('ALTER TABLE %s ENABLE TRIGGER USER', name);
  END LOOP;
END
$$

-- name: read_all
-- With index scans, counting rows would not read the table itself.
SELECT name, length(set_config(name, 'off', false)) FROM unnest(ARRAY['enable_indexonlyscan', 'enable_indexscan']) AS name

-- name: count_rows
SELECT tablename,
  (xpath('/row/n/text()', query_to_xml(format('SELECT count(*) AS n FROM %I', tablename), false, true, '')))[1]::text::bigint
FROM pg_tables WHERE schemaname = current_schema()

-- name: newest_message
SELECT coalesce(max(message_id), 0) FROM messages

-- name: has_people
SELECT EXISTS (SELECT FROM users)

-- name: owns_tables
-- Only the owner of a table may disable its triggers.
SELECT bool_and(pg_has_role(relowner, 'USAGE')) FROM pg_class
WHERE relkind IN ('r', 'S') AND relnamespace = current_schema()::regnamespace
