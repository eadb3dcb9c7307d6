-- The orders and the text search of the administrators' user list. The expressions are the fragments of Sql.sql.
CREATE INDEX CONCURRENTLY IF NOT EXISTS users_by_name
ON users (left(coalesce(split_part(search_key, E'\n', 2), display_key), 40), user_id);
CREATE INDEX CONCURRENTLY IF NOT EXISTS users_by_username ON users (left(username_key, 40), user_id);
CREATE INDEX CONCURRENTLY IF NOT EXISTS users_by_role
ON users ((CASE WHEN is_bot THEN '5' WHEN is_admin THEN '1' WHEN is_user_manager THEN '2' WHEN is_guest THEN '4' ELSE '3' END), user_id)
INCLUDE (is_bot, is_admin, is_user_manager, is_guest, deactivated, former);
CREATE INDEX CONCURRENTLY IF NOT EXISTS users_by_status ON users ((deactivated::text), user_id) INCLUDE (deactivated);
CREATE INDEX CONCURRENTLY IF NOT EXISTS users_account_texts
ON users USING gin (name_parts(username_key || display_key || coalesce(lower(email), ''))) WITH (gin_pending_list_limit = 64);
CREATE INDEX CONCURRENTLY IF NOT EXISTS refresh_families_starts ON refresh_families (family_id) INCLUDE (user_id, created_at);

-- A message changes no indexed column of its room, so that update stays heap-only.
CREATE INDEX CONCURRENTLY IF NOT EXISTS rooms_names
ON rooms USING gin (name_parts(coalesce(search_key, E'\n' || name_key || E'\n'))) WITH (gin_pending_list_limit = 64) WHERE room_type <> 'direct';
CREATE INDEX CONCURRENTLY IF NOT EXISTS user_groups_names ON user_groups USING gin (name_parts(search_key)) WITH (gin_pending_list_limit = 64);
CREATE INDEX CONCURRENTLY IF NOT EXISTS file_figures_by_size ON file_figures (bytes, id) WHERE kind = 'room' AND bytes > 0;
CREATE INDEX CONCURRENTLY IF NOT EXISTS room_bans_by_user ON room_bans (user_id);

-- The condition keeps the planner from choosing this index for other statements about a room's members.
CREATE INDEX CONCURRENTLY IF NOT EXISTS room_members_by_seniority ON room_members (room_id, role, joined_at, user_id)
WHERE left_at IS NULL AND role <> 'owner';
CREATE INDEX CONCURRENTLY IF NOT EXISTS room_members_owners ON room_members (room_id) INCLUDE (user_id) WHERE role = 'owner';
DROP INDEX CONCURRENTLY IF EXISTS room_members_owner;

-- One index for each filter of the audit log. A target or detail is indexed only if it is short enough to be an ID.
CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_by_action ON audit_log (action, number);
CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_by_user ON audit_log (user_id, number) WHERE user_id IS NOT NULL;
CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_by_issuer ON audit_log (issuer_id, number) WHERE issuer_id IS NOT NULL;
CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_by_target ON audit_log (target, number) WHERE length(target) < 20;
CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_by_detail ON audit_log (detail, number) WHERE length(detail) < 20;
CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_by_first_room ON audit_log ((room_ids[1]), number) WHERE room_ids[1] IS NOT NULL;
CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_by_other_rooms ON audit_log USING gin ((room_ids[2:])) WITH (fastupdate = off)
WHERE room_ids[2] IS NOT NULL;
CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_times ON audit_log (at) INCLUDE (number);
DROP INDEX CONCURRENTLY IF EXISTS audit_log_by_time;
