-- name: disable_index_scans
-- With index scans, counting rows would not read the table itself.
SELECT name, length(set_config(name, 'off', false)) FROM unnest(ARRAY['enable_indexonlyscan', 'enable_indexscan']) AS name

-- name: count_rows
SELECT tablename,
  (xpath('/row/n/text()', query_to_xml(format('SELECT count(*) AS n FROM %I', tablename), false, true, '')))[1]::text::bigint
FROM pg_tables WHERE schemaname = current_schema()
