-- name: lock_settings
SELECT name, topic, admins_only, coalesce(events_from, CASE room_type WHEN 'channel' THEN 'admins' ELSE 'members' END) AS events_from,
  members_manage, slow_mode_s, now() AS read_at,
  room_type, data
FROM rooms WHERE room_id = :room_id FOR NO KEY UPDATE

-- name: make_private
-- The default of events_from depends on the type, so the channel's is kept. Only room admins add members to the now private history.
WITH no_longer_default AS (DELETE FROM default_channels WHERE room_id = :room_id)
UPDATE rooms SET room_type = 'group', made_private_at = now(), members_manage = false, events_from = coalesce(events_from, 'admins')
WHERE room_id = :room_id AND room_type = 'channel'

-- name: set_data
UPDATE rooms SET data = :data WHERE room_id = :room_id AND room_type <> 'direct' AND data IS DISTINCT FROM :data
