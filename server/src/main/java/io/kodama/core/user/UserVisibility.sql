-- name: filter_guests
SELECT user_id FROM users WHERE user_id = ANY (:user_ids) AND is_guest

-- name: filter_visible
SELECT u.user_id FROM users u WHERE u.user_id = ANY (:user_ids) AND {user_visible}

-- name: find_visible_profiles
SELECT {profile}, u.username, u.display_name, u.is_admin, u.created_at, {user_visible} AS visible
FROM users u LEFT JOIN profiles p ON p.user_id = u.user_id
WHERE u.user_id = ANY (:user_ids) AND ({user_visible} OR {user_is_author})

-- name: find_peers
SELECT viewer_id, array_agg(DISTINCT user_id) FROM room_peers WHERE viewer_id = ANY (:guests) AND user_id = ANY (:user_ids)
GROUP BY viewer_id

