-- name: read_settings
SELECT name, registration, invites, emoji, edit_window_s, max_file_size, retention_days, room_retention, email_domains,
  file_quota, file_quota_per_person, offline_storage
FROM team_settings

-- name: read_settings_with_user
SELECT {profile}, u.username, u.display_name, u.is_admin, u.created_at, t.name, t.registration, t.invites, t.emoji, t.edit_window_s,
  t.max_file_size, t.retention_days, t.room_retention, t.email_domains, t.file_quota, t.file_quota_per_person, t.offline_storage
FROM users u LEFT JOIN profiles p ON p.user_id = u.user_id LEFT JOIN team_settings t ON true
WHERE u.user_id = :user_id

-- name: lock_settings
SELECT name, registration, invites, emoji, edit_window_s, max_file_size, retention_days, room_retention, email_domains,
  file_quota, file_quota_per_person, offline_storage
FROM team_settings FOR UPDATE

-- name: update_settings
UPDATE team_settings SET name = :name, registration = :registration, invites = :invites, emoji = :emoji,
  edit_window_s = :edit_window_s, max_file_size = :max_file_size, retention_days = :retention_days::integer,
  room_retention = :room_retention, email_domains = :email_domains::text[], file_quota = :file_quota,
  file_quota_per_person = :file_quota_per_person, offline_storage = :offline_storage::boolean

-- name: revoke_self_registrations
-- Revokes the invitations that were sent for self-registration. Runs when the registration policy changes.
DELETE FROM codes WHERE kind = 'invite' AND user_id IS NULL

-- name: link_previews_enabled
SELECT 1 FROM team_settings WHERE link_previews

-- name: set_link_previews
UPDATE team_settings SET link_previews = :enabled WHERE link_previews <> :enabled

-- name: find_meeting_url_template
SELECT meeting_url_template FROM team_settings WHERE meeting_url_template IS NOT NULL

-- name: set_meeting_url_template
UPDATE team_settings SET meeting_url_template = :template WHERE meeting_url_template IS DISTINCT FROM :template

-- name: get_audit_retention
SELECT audit_retention_days FROM team_settings

-- name: set_audit_retention
UPDATE team_settings SET audit_retention_days = :days
