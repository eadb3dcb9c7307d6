-- name: find_joined_heads
SELECT r.room_id, r.last_seq, r.last_rev, r.expired_seq FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND m.room_id = ANY (:room_ids)
