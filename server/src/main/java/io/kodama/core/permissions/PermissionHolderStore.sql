-- name: list_admins
SELECT user_id FROM users WHERE is_admin

-- name: list_group_members
SELECT group_id, ARRAY(SELECT user_id FROM group_members m WHERE m.group_id = g.group_id)
FROM user_groups g WHERE group_id = ANY (:group_ids)
