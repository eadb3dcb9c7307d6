-- name: has_lost_reader
-- Whether a user or a credential may have lost access to the room since a time. Non-members can preview a channel.
SELECT FROM rooms r WHERE r.room_id = :room_id AND (
  :was_channel AND r.room_type <> 'channel'
  OR r.made_private_at >= :since
  OR EXISTS (SELECT FROM room_members WHERE room_id = r.room_id AND left_at >= :since)
  OR EXISTS (SELECT FROM room_bans WHERE room_id = r.room_id AND banned_at >= :since)
  OR EXISTS (SELECT FROM api_keys WHERE revoked_at BETWEEN :since AND :now)
  OR EXISTS (
    SELECT FROM (
      SELECT user_id FROM refresh_families WHERE revoked_at BETWEEN :since AND :now
      UNION ALL
      SELECT user_id FROM issued_tokens WHERE revoked AND revoked_at BETWEEN :since AND :now) s
    WHERE r.room_type = 'channel' OR EXISTS (SELECT FROM room_members WHERE room_id = r.room_id AND user_id = s.user_id AND left_at IS NULL))
  OR EXISTS (
    SELECT FROM users u WHERE u.standing_at >= :since AND (
      r.room_type = 'channel' AND (u.deactivated OR u.former OR u.is_guest)
      OR EXISTS (SELECT FROM room_members WHERE room_id = r.room_id AND user_id = u.user_id AND left_at IS NULL))))

-- name: has_signed_out
SELECT FROM users WHERE user_id = :user_id AND (standing_at >= :since
  OR EXISTS (SELECT FROM refresh_families WHERE user_id = :user_id AND revoked_at BETWEEN :since AND :now)
  OR EXISTS (SELECT FROM issued_tokens WHERE user_id = :user_id AND revoked AND revoked_at BETWEEN :since AND :now))

-- name: may_still_preview
-- A key that the user may have obtained as a member ends with the membership.
SELECT FROM rooms r WHERE r.room_id = :room_id AND {may_preview}
  AND NOT EXISTS (SELECT FROM room_members WHERE room_id = r.room_id AND user_id = :user_id AND left_at >= :since)

-- name: is_active_member
SELECT FROM room_members m JOIN rooms r USING (room_id) JOIN users u USING (user_id)
WHERE room_id = :room_id AND user_id = :user_id AND m.left_at IS NULL AND NOT u.deactivated AND NOT u.former

-- name: list_views_of_user
SELECT FROM bot_views v JOIN users reader ON reader.user_id = v.user_id JOIN users u ON u.user_id = v.bot_id
WHERE v.user_id = :viewer AND strpos(v.content, :token) > 0 AND NOT reader.deactivated AND NOT u.deactivated AND {user_visible}
