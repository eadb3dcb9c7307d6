CREATE TRIGGER log_permission_holders AFTER INSERT OR UPDATE OR DELETE ON group_members
  FOR EACH ROW EXECUTE FUNCTION log_change('permission_holders');
COMMENT ON TRIGGER log_permission_holders ON group_members IS 'Logs the topic permission_holders.';

CREATE TRIGGER log_permission_holders AFTER INSERT OR UPDATE OF is_admin ON users
  FOR EACH ROW WHEN (NEW.is_admin OR NEW.standing_at IS NOT NULL) EXECUTE FUNCTION log_change('permission_holders');
COMMENT ON TRIGGER log_permission_holders ON users IS 'Logs the topic permission_holders.';
