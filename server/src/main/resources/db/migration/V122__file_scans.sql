ALTER TABLE files ADD COLUMN is_clean boolean;
COMMENT ON COLUMN files.is_clean IS 'The verdict of the virus scanner. Null if the file has not been scanned.';
