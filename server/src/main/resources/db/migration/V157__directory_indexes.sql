-- The order of the user directory. The expression is the fragment directory_order of Sql.sql.
CREATE INDEX CONCURRENTLY IF NOT EXISTS users_in_directory_order ON users (
  left(coalesce(split_part(search_key, E'\n', CASE WHEN ascii(substr(search_key, 2)) BETWEEN 13312 AND 40959 THEN -2 ELSE 2 END), display_key), 40),
  user_id);
CREATE INDEX CONCURRENTLY IF NOT EXISTS profiles_jobs ON profiles USING gin (name_parts(job_key)) WITH (gin_pending_list_limit = 64)
WHERE job_key IS NOT NULL;
CREATE INDEX CONCURRENTLY IF NOT EXISTS scim_users_not_copied ON scim_users (user_id) WHERE copied_version IS DISTINCT FROM modified_at;
