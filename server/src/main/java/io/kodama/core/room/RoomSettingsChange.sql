-- name: lock_settings
SELECT name, topic, admins_only, coalesce(events_from, CASE room_type WHEN 'channel' THEN 'admins' ELSE 'members' END), slow_mode_s, now()
FROM rooms WHERE room_id = :room_id FOR NO KEY UPDATE
