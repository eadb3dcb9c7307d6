CREATE TABLE runtime_settings (
  key text PRIMARY KEY,
  value text NOT NULL,
  destination text NOT NULL DEFAULT ''
);
COMMENT ON TABLE runtime_settings IS 'Settings that administrators have stored, in the syntax of the configuration file. Owner: core.settings.';
COMMENT ON COLUMN runtime_settings.destination IS 'For a secret, the host and transport settings that it was entered for. It is not used with any others.';

CREATE TRIGGER log_runtime_settings AFTER INSERT OR UPDATE OR DELETE ON runtime_settings
  FOR EACH ROW EXECUTE FUNCTION log_change('runtime_settings');
COMMENT ON TRIGGER log_runtime_settings ON runtime_settings IS 'Logs the topic runtime_settings.';
