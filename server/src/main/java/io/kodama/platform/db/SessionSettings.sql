-- name: override_defaults
-- Locking a row and then reading it depends on READ COMMITTED. The condition skips parameters that this version lacks.
-- default_transaction_read_only stays, because providers set it to protect a full disk or a switchover.
SELECT count(set_config(name, value, false)) FROM (VALUES
  ('synchronous_commit', 'on'),
  ('default_transaction_isolation', 'read committed'),
  ('statement_timeout', '0'),
  ('lock_timeout', '0'),
  ('transaction_timeout', '0'),
  ('idle_session_timeout', '0'),
  ('idle_in_transaction_session_timeout', '0'),
  ('exit_on_error', 'off'),
  ('TimeZone', 'UTC'),
  ('IntervalStyle', 'postgres'),
  ('bytea_output', 'hex'),
  ('standard_conforming_strings', 'on'),
  ('array_nulls', 'on'),
  ('transform_null_equals', 'off'),
  ('quote_all_identifiers', 'off'),
  ('gin_fuzzy_search_limit', '0')) AS parameters (name, value)
WHERE current_setting(name, true) IS NOT NULL

-- name: configure_session
-- Queries are small key lookups, so an index pays off even for small tables, while JIT compilation and per-key plans do
-- not. kodama.store_events turns off the triggers that do the work of StoreListener for 0.5.0.
SELECT set_config('statement_timeout', :statement_timeout, false),
       set_config('idle_in_transaction_session_timeout', :idle_timeout, false),
       set_config('random_page_cost', '1.1', false),
       set_config('plan_cache_mode', 'force_generic_plan', false),
       set_config('jit', 'off', false),
       set_config('kodama.store_events', 'on', false)
