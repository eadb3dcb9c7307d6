-- name: upsert_run
INSERT INTO import_runs (run_id, state, told, report, updated_at) VALUES (:run_id, :state, :told, :report, :now)
ON CONFLICT (run_id) DO UPDATE SET state = excluded.state, told = excluded.told, report = excluded.report, updated_at = excluded.updated_at

-- name: find_run
SELECT state, told, report, updated_at FROM import_runs WHERE run_id = :run_id

-- name: set_user_mapping
UPDATE import_runs SET user_mapping = :mapping WHERE run_id = :run_id

-- name: find_user_mapping
SELECT user_mapping FROM import_runs WHERE run_id = :run_id AND user_mapping IS NOT NULL

-- name: delete_old_runs
DELETE FROM import_runs WHERE updated_at < now() - interval '7 days'

-- name: erase_user
DELETE FROM import_runs r USING users u WHERE u.user_id = :user_id AND NOT u.former AND r.state <> 'running' AND EXISTS (
  SELECT FROM unnest(ARRAY[u.username, u.display_name, u.email]) AS name WHERE strpos(lower(concat(r.told, r.report, r.user_mapping)), lower(name)) > 0)
