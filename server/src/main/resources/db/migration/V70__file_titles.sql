-- The title that a Slack bot gave a file.
ALTER TABLE files ADD COLUMN title text;
