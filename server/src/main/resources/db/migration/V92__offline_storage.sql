ALTER TABLE team_settings ADD COLUMN offline_storage boolean;
COMMENT ON COLUMN team_settings.offline_storage IS 'Whether clients may store messages on the device. Null means true.';
