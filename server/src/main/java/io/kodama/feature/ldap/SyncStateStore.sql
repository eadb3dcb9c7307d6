-- name: find_state
SELECT coalesce(lease_until > now(), false), last_sync, last_dry_run, synced_at FROM ldap_sync

-- name: acquire_lease
-- With :synced_before, succeeds only if no other process has finished a sync since then.
INSERT INTO ldap_sync AS s (lease_owner, lease_until) VALUES (:owner, now() + :seconds * interval '1 s')
ON CONFLICT (singleton) DO UPDATE SET lease_owner = excluded.lease_owner, lease_until = excluded.lease_until
WHERE (s.lease_until > now()) IS NOT TRUE AND (s.synced_at > :synced_before::timestamptz) IS NOT TRUE

-- name: renew_lease
UPDATE ldap_sync SET lease_until = now() + :seconds * interval '1 s' WHERE lease_owner = :owner

-- name: finish_sync
UPDATE ldap_sync SET lease_owner = NULL, lease_until = NULL,
  synced_at = CASE WHEN :dry_run THEN synced_at ELSE :now END,
  last_sync = CASE WHEN :dry_run THEN last_sync ELSE :report END,
  last_dry_run = CASE WHEN :dry_run THEN :report ELSE last_dry_run END
WHERE lease_owner = :owner

-- name: request_sync
UPDATE ldap_sync SET synced_at = NULL WHERE synced_at IS NOT NULL
