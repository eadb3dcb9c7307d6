-- name: lock_users
-- Locks the users' rows, because a profile row may not exist yet.
SELECT user_id FROM users WHERE user_id = ANY (:user_ids) AND NOT former ORDER BY user_id FOR NO KEY UPDATE

-- name: find_details
SELECT p.user_id, {profile_details} FROM profiles p WHERE p.user_id = ANY (:user_ids)

-- name: save_details
INSERT INTO profiles (user_id, job_title, department, phone, job_title_source, department_source, phone_source, job_key)
SELECT * FROM unnest(:user_ids::bigint[], :job_titles::text[], :departments::text[], :phones::text[],
  :job_title_sources::text[], :department_sources::text[], :phone_sources::text[], :job_keys::text[])
ON CONFLICT (user_id) DO UPDATE SET job_title = excluded.job_title, department = excluded.department, phone = excluded.phone,
  job_title_source = excluded.job_title_source, department_source = excluded.department_source, phone_source = excluded.phone_source,
  job_key = excluded.job_key
