-- name: find_room_model
SELECT allowed FROM room_models WHERE room_id = :room_id

-- name: set_room_model
INSERT INTO room_models (room_id, allowed)
SELECT room_id, :allowed FROM rooms WHERE room_id = :room_id FOR KEY SHARE
ON CONFLICT (room_id) DO UPDATE SET allowed = excluded.allowed WHERE room_models.allowed <> excluded.allowed
