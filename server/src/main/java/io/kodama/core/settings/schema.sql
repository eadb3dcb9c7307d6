-- The current database objects of core.settings. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Settings that administrators have stored, in the syntax of the configuration file.
CREATE TABLE runtime_settings (
  key text NOT NULL,
  value text NOT NULL,
  -- For a secret, the host and transport settings that it was entered for. It is not used with any others.
  destination text NOT NULL DEFAULT ''::text,
  CONSTRAINT runtime_settings_pkey PRIMARY KEY (key)
);
-- Trigger log_runtime_settings: core.settings

-- Logs the topic runtime_settings. Purpose: change signal.
CREATE TRIGGER log_runtime_settings AFTER INSERT OR DELETE OR UPDATE ON runtime_settings
  FOR EACH ROW
  EXECUTE FUNCTION log_change('runtime_settings');
