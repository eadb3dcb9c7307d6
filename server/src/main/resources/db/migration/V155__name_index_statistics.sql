-- Generic plans do not use the statistics of these expressions. Without this, every ANALYZE would split up to 30,000 names.
ALTER INDEX rooms_names ALTER COLUMN 1 SET STATISTICS 0;
ALTER INDEX users_account_texts ALTER COLUMN 1 SET STATISTICS 0;
ALTER INDEX user_groups_names ALTER COLUMN 1 SET STATISTICS 0;
