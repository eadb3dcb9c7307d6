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
