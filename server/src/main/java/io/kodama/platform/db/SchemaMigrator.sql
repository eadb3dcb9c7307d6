-- name: may_change_schema
-- Whether the database user may create tables.
SELECT has_schema_privilege(current_schema(), 'CREATE')

-- name: has_schema_history
SELECT FROM pg_class
WHERE oid = to_regclass(quote_ident(current_schema()) || '.flyway_schema_history') AND has_table_privilege(oid, 'SELECT')

-- name: list_applied_scripts
SELECT script FROM flyway_schema_history
