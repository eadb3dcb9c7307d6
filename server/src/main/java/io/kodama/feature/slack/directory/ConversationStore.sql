-- name: list_conversations
-- The rooms of :viewer and, with :discover, the public channels. :member is 0, or a user who must be in the room.
SELECT r.room_id FROM rooms r
WHERE r.room_id IN (SELECT room_id FROM room_members WHERE user_id = :viewer AND left_at IS NULL
                    UNION ALL SELECT r.room_id FROM rooms r WHERE :discover AND r.room_type = 'channel' AND {channel_visible})
  AND r.room_id < :before AND (r.archived_at IS NULL OR NOT :exclude_archived)
  AND CASE WHEN r.room_type = 'channel' THEN 'public_channel' WHEN r.room_type = 'direct' THEN 'im'
           WHEN {group_message} THEN 'mpim' ELSE 'private_channel' END = ANY (:types::text[])
  AND (:member = 0 OR EXISTS (SELECT FROM room_members WHERE room_id = r.room_id AND user_id = :member AND left_at IS NULL))
ORDER BY r.room_id DESC LIMIT :limit

-- name: find_conversations
SELECT r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived_at IS NOT NULL AS archived,
  r.slow_mode_s, r.topic, r.admins_only, r.members_manage, r.managed, s.creator_id, coalesce(s.purpose, '') AS purpose,
  CASE WHEN r.direct_low = :viewer THEN r.direct_high ELSE r.direct_low END AS peer_id,
  EXISTS (SELECT FROM room_members WHERE room_id = r.room_id AND user_id = :viewer AND left_at IS NULL) AS joined
FROM rooms r LEFT JOIN slack_channels s ON s.room_id = r.room_id
WHERE r.room_id = ANY (:room_ids) ORDER BY r.room_id DESC

-- name: record_creator
INSERT INTO slack_channels (room_id, creator_id, awaits_owner) VALUES (:room_id, :user_id, true)
ON CONFLICT (room_id) DO UPDATE SET creator_id = excluded.creator_id, awaits_owner = true

-- name: claim_ownership
UPDATE slack_channels SET awaits_owner = false
WHERE room_id = :room_id AND awaits_owner AND NOT EXISTS (SELECT FROM room_members WHERE room_id = :room_id AND role = 'owner')
  AND EXISTS (SELECT FROM rooms r WHERE room_id = :room_id AND {administered})

-- name: set_purpose
INSERT INTO slack_channels (room_id, purpose) VALUES (:room_id, :purpose)
ON CONFLICT (room_id) DO UPDATE SET purpose = excluded.purpose
