-- name: mark_session
SELECT set_config('kodama.session', :mark, false)

-- name: get_session_mark
SELECT coalesce(current_setting('kodama.session', true), '')

-- name: get_backend_pid
SELECT pg_backend_pid()
