-- Scripts of an existing installation may copy only the nightly archive, so it stays self-contained until backup.deduplicate is set.
-- A new database is migrated before its first server records the number of partitions.
INSERT INTO installation (key, value)
SELECT 'backup.full-archives', 'true'
WHERE EXISTS (SELECT FROM installation WHERE key = 'ingest.partitions') OR EXISTS (SELECT FROM users);
