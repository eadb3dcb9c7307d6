ALTER TABLE import_runs ADD COLUMN user_mapping text;
COMMENT ON COLUMN import_runs.user_mapping IS 'A JSON object with the username that an administrator chose for each source ID. An empty one means a new account.';
