-- name: describe_tables
-- Reads the first row of each table, which fails if the table's file is missing or starts with a damaged page.
SELECT format('table %s: about %s rows, %s dead, %s', relname, n_live_tup, n_dead_tup, pg_size_pretty(pg_total_relation_size(relid))),
  query_to_xml(format('SELECT ctid FROM %I LIMIT 1', relname), false, true, '')
FROM pg_stat_user_tables WHERE schemaname = current_schema() AND has_table_privilege(relid, 'SELECT') ORDER BY relname

-- name: describe_database
SELECT version()
UNION ALL SELECT format('setting %s: %s %s', name, setting, unit) FROM pg_settings WHERE vartype <> 'string' AND source <> 'default'
UNION ALL SELECT format('connections %s: %s', state, count(*)) FROM pg_stat_activity WHERE datname = current_database() GROUP BY state
UNION ALL SELECT format('unfinished attempts of %s: %s', job, sum(attempts)) FROM job_attempts GROUP BY job
