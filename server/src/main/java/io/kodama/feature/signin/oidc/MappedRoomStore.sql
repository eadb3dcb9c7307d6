-- name: lock_rooms_of_identity
SELECT unnest(room_ids) FROM (SELECT room_ids FROM identities WHERE identity_id = :identity_id FOR NO KEY UPDATE) AS identity

-- name: set_rooms_of_identity
UPDATE identities SET room_ids = :room_ids::bigint[] WHERE identity_id = :identity_id
