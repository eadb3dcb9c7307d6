ALTER TABLE calls ADD COLUMN declined_ids bigint[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN calls.declined_ids IS 'The users who declined, including those who joined later.';
