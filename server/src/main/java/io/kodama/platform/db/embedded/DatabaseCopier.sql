-- name: list_tables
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

-- name: list_sequences
SELECT quote_ident(sequencename), last_value FROM pg_sequences WHERE schemaname = current_schema() AND last_value IS NOT NULL

-- name: set_sequence
SELECT setval(:sequence::regclass, :value)

-- name: clear_tables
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

-- name: enable_triggers
DO $$
DECLARE
  name text;
BEGIN
  FOR name IN SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = current_schema() LOOP
    EXECUTE format('ALTER TABLE %s ENABLE TRIGGER USER', name);
  END LOOP;
END
$$
