-- name: filter_usable
-- No room has the ID 0, so that value skips the ban check.
SELECT u.user_id FROM bots b JOIN users u ON u.user_id = b.user_id
WHERE b.user_id = ANY (:bots) AND b.protocol = 'slack' AND NOT u.deactivated AND {user_visible}
  AND EXISTS (SELECT FROM bot_tokens WHERE user_id = b.user_id AND ended_at IS NULL)
  AND NOT EXISTS (SELECT FROM user_blocks WHERE user_id = :viewer AND blocked_id = b.user_id)
  AND NOT is_banned(:room_id, b.user_id)
