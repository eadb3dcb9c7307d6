-- name: list_devices
-- The devices with a session or a push subscription. A browser whose subscription has a different device ID from its
-- session is one row.
SELECT coalesce(p.device_id, f.device_id) AS device, f.signed_in_at, p.kind
FROM (SELECT device_id, max(created_at) AS signed_in_at FROM refresh_families f
      WHERE user_id = :user_id AND revoked_at IS NULL
        AND EXISTS (SELECT FROM refresh_tokens t WHERE t.family_id = f.family_id AND t.expires_at > now())
      GROUP BY device_id) f
FULL JOIN (SELECT device_id, coalesce(sign_in, device_id) AS sign_in, kind FROM push_devices WHERE user_id = :user_id) p
  ON p.sign_in = f.device_id
ORDER BY device

-- name: delete_push_address
-- Removes an address from all devices except :device_id of :user_id.
DELETE FROM push_devices WHERE kind = :kind AND kind <> 'log' AND address = :address AND (user_id, device_id) <> (:user_id,
  :device_id)

-- name: upsert_push_device
INSERT INTO push_devices (user_id, device_id, kind, address, public_key, secret, language, sign_in, created_at, payload)
VALUES (:user_id, :device_id, :kind, :address, :public_key, :secret, :language, :sign_in, :now, :payload)
ON CONFLICT (user_id, device_id) DO UPDATE SET kind = excluded.kind, address = excluded.address,
  public_key = excluded.public_key, secret = excluded.secret, language = excluded.language, sign_in = excluded.sign_in,
  created_at = excluded.created_at, payload = excluded.payload

-- name: trim_push_devices
-- Keeps only the most recently registered devices.
DELETE FROM push_devices WHERE user_id = :user_id AND device_id IN (
  SELECT device_id FROM push_devices WHERE user_id = :user_id ORDER BY created_at DESC, device_id OFFSET :kept)

-- name: delete_push_device
DELETE FROM push_devices WHERE user_id = :user_id AND device_id = :device_id

-- name: delete_invalid_push_device
-- Keeps the device if it has since changed its address or subscribed again. :gone_since is when the address became
-- invalid, or null for now.
DELETE FROM push_devices
WHERE user_id = :user_id AND device_id = :device_id AND address = :address AND created_at <= coalesce(:gone_since::timestamptz,
  'infinity')

-- name: upsert_notification_settings
INSERT INTO notification_settings (user_id, notify, quiet_from, quiet_to, time_zone, quiet_days)
  VALUES (:user_id, :notify, :quiet_from, :quiet_to, :time_zone, :quiet_days)
ON CONFLICT (user_id) DO UPDATE SET notify = excluded.notify, quiet_from = excluded.quiet_from,
  quiet_to = excluded.quiet_to, time_zone = excluded.time_zone, quiet_days = excluded.quiet_days

-- name: find_room_preferences
SELECT notify, muted_until FROM room_members WHERE room_id = :room_id AND user_id = :user_id AND left_at IS NULL

-- name: update_room_preferences
UPDATE room_members SET notify = :notify, muted_until = :muted_until
  WHERE room_id = :room_id AND user_id = :user_id AND left_at IS NULL

-- name: erase_user
WITH deleted_pushes AS (DELETE FROM direct_pushes WHERE user_id = :user_id),
  deleted_recipient AS (DELETE FROM email_recipients WHERE user_id = :user_id),
  deleted_missed AS (DELETE FROM missed_messages WHERE user_id = :user_id),
  deleted_log AS (DELETE FROM push_log WHERE user_id = :user_id),
  deleted_options AS (DELETE FROM notification_options WHERE user_id = :user_id),
  deleted_notices AS (DELETE FROM push_notices WHERE user_id = :user_id),
  deleted_history AS (DELETE FROM notification_rule_history WHERE user_id = :user_id OR rule = 'user_blocks' AND subject_id = :user_id)
DELETE FROM notification_settings WHERE user_id = :user_id
