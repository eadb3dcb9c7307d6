-- name: list_groups
SELECT external_id, name, ARRAY(SELECT user_id FROM group_members m WHERE m.group_id = g.group_id)
FROM user_groups g WHERE source = :source AND external_id IS NOT NULL ORDER BY group_id

-- name: find_group
SELECT group_id FROM user_groups WHERE source = :source AND external_id = :external_id

-- name: list_groups_of_user
SELECT g.external_id FROM group_members m JOIN user_groups g USING (group_id)
WHERE m.user_id = :user_id AND g.source = :source AND starts_with(g.external_id, :prefix)

-- name: replace_external_id
UPDATE user_groups SET external_id = :new_id WHERE source = :source AND external_id = :old_id
