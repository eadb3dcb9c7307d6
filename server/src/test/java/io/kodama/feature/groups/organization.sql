-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
-- Group 1 has all accounts.
INSERT INTO user_groups (group_id, handle, handle_key, name, source, search_key)
SELECT id, 'team' || id, 'team' || id, name, 'local', E'\n' || name || E'\n'
FROM ids, LATERAL (SELECT CASE WHEN id = 2 THEN 'quiz night' ELSE 'team ' || id END) n (name) WHERE id <= $n / 5;
INSERT INTO group_members SELECT 1, id FROM ids UNION ALL SELECT 1, $me UNION ALL SELECT 2 + id % ($n / 5 - 1), user_id FROM owners;
INSERT INTO group_rooms SELECT group_id, 30 + group_id FROM user_groups;
