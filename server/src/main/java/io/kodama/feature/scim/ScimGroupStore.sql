-- name: match_groups
SELECT group_id, name FROM user_groups g
WHERE source = 'scim' AND group_id::text = ALL (:ids) AND external_id = ALL (:external_ids) AND NOT EXISTS (
  SELECT FROM unnest(:members::bigint[]) AS wanted (user_id)
  WHERE NOT EXISTS (SELECT FROM group_members m WHERE m.group_id = g.group_id AND m.user_id = wanted.user_id))
ORDER BY group_id

-- name: list_members
SELECT user_id, display_name FROM group_members JOIN users USING (user_id) WHERE group_id = :group_id ORDER BY user_id

-- name: list_other_groups
SELECT name, external_id FROM user_groups WHERE source = 'scim' AND group_id <> :group_id

-- name: set_external_id
UPDATE user_groups SET external_id = :external_id WHERE group_id = :group_id
