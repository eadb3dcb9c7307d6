-- name: find_remote_revs
SELECT room_id, remote_rev FROM rooms WHERE room_id = ANY (:room_ids)

-- name: list_local_changes
-- If there are no changes, returns one row without a change, which holds the room's head.
SELECT c.rev, c.seq, r.last_seq, r.last_rev, r.remote_rev FROM rooms r
LEFT JOIN message_changes c ON c.room_id = r.room_id AND c.rev > :after_rev AND c.rev <= :to_rev
WHERE r.room_id = :room_id
