-- name: has_schema
SELECT to_regclass('flyway_schema_history') IS NOT NULL

-- name: get_schema_version
SELECT version FROM flyway_schema_history WHERE success AND version IS NOT NULL ORDER BY installed_rank DESC LIMIT 1
