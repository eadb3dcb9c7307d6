-- Statements about the database itself: privileges, replication and session settings.

-- name: may_change_schema
-- Whether the database user may create tables.
SELECT has_schema_privilege(current_schema(), 'CREATE')

-- name: installation_fact
-- Stores a value for a key unless one exists, and returns the stored value.
INSERT INTO installation (key, value) VALUES (:key, :value)
ON CONFLICT (key) DO UPDATE SET value = installation.value RETURNING value

-- name: written_position
-- The primary's flushed WAL position in bytes. It covers at least all committed transactions.
SELECT pg_wal_lsn_diff(pg_current_wal_flush_lsn(), '0/0')::bigint

-- name: replayed_position
-- A standby's replayed WAL position in bytes. Returns no row if the server is not a standby.
SELECT pg_wal_lsn_diff(pg_last_wal_replay_lsn(), '0/0')::bigint WHERE pg_is_in_recovery()

-- name: configure_session
-- Queries are small key lookups, so an index pays off even for small tables, while JIT compilation and per-key plans do
-- not.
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
