-- name: list_voters
-- Ordered by user ID, which a changed vote does not move between pages. Omits the users whose name a guest may not see.
SELECT v.user_id FROM message_responses v JOIN users u ON u.user_id = v.user_id
WHERE v.room_id = :room_id AND v.seq = :seq AND v.kind = '/vote' AND (v.choices & :mask) <> 0 AND v.user_id < :before
  AND ({user_visible} OR {user_is_author})
ORDER BY v.user_id DESC LIMIT :limit
