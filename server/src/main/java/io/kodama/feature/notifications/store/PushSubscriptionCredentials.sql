-- name: revoke_all
-- Push notifications contain message text, so only the device of the remaining session stays subscribed.
DELETE FROM push_devices d WHERE d.user_id = ANY (:user_ids) AND NOT EXISTS (
  SELECT FROM refresh_families f WHERE f.user_id = d.user_id AND f.revoked_at IS NULL AND f.device_id IN (d.device_id, d.sign_in))
