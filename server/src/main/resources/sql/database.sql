-- The database itself.

-- name: may_change_schema
-- Whether we may make tables.
SELECT has_schema_privilege(current_schema(), 'CREATE')

-- name: installation_fact
-- Keeps the first value given for a key; returns what is kept.
INSERT INTO installation (key, value) VALUES (:key, :value)
ON CONFLICT (key) DO UPDATE SET value = installation.value RETURNING value

-- name: written_position
-- How much of its log the primary has on disk, in bytes: everything that was committed and more.
SELECT pg_wal_lsn_diff(pg_current_wal_flush_lsn(), '0/0')::bigint

-- name: replayed_position
-- How much of the primary's log a standby has, in bytes; no row from a server that is no standby.
SELECT pg_wal_lsn_diff(pg_last_wal_replay_lsn(), '0/0')::bigint WHERE pg_is_in_recovery()

-- name: configure_session
-- Queries are small and look rows up by key: an index pays off however small the table, and neither JIT compilation nor a plan
-- for each key does.
SELECT set_config('statement_timeout', :statement_timeout, false),
       set_config('idle_in_transaction_session_timeout', :idle_timeout, false),
       set_config('synchronous_commit', 'on', false),
       set_config('TimeZone', 'UTC', false),
       set_config('random_page_cost', '1.1', false),
       set_config('plan_cache_mode', 'force_generic_plan', false),
       set_config('jit', 'off', false)

-- name: mark_session
SELECT set_config('kodama.session', :mark, false)

-- name: session_mark
SELECT coalesce(current_setting('kodama.session', true), '')

-- name: backend_pid
SELECT pg_backend_pid()
