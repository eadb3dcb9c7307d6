-- User administration.

-- name: list_people
-- Matches any part of a name or email address as typed, or of a folded name. Newest first. :before is the last ID of
-- the previous page, or the maximum value. Bots are returned only by a search.
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at, u.email, u.deactivated,
  (SELECT max(greatest(f.created_at, (SELECT max(t.used_at) FROM refresh_tokens t WHERE t.family_id = f.family_id)))
   FROM refresh_families f WHERE f.user_id = u.user_id) AS last_used_at, u.is_bot
FROM users u
WHERE u.user_id < :before AND NOT u.former AND (NOT u.is_bot OR :part <> '')
  AND (strpos(u.username_key, :part) > 0 OR strpos(u.display_key, :part) > 0 OR strpos(lower(u.email), :part) > 0
    OR :folded::text <> '' AND strpos(u.search_key, :folded) > 0)
ORDER BY u.user_id DESC LIMIT :limit

-- name: known_addresses
-- Addresses that have an invitation or an account. If an address has both, the account row comes last and wins.
SELECT lower(c.email), false FROM codes c
WHERE c.kind = 'invite' AND c.expires_at > :now AND c.uses_left > 0 AND c.undeliverable IS NULL AND c.user_id IS NOT NULL
  AND lower(c.email) = ANY (:emails)
UNION ALL
SELECT lower(email), true FROM users WHERE lower(email) = ANY (:emails) AND NOT former
ORDER BY 2

-- name: lock_admins
-- Locks in a fixed order, so that two concurrent demotions are serialized and the second sees the result of the first.
SELECT user_id FROM users WHERE is_admin AND NOT deactivated ORDER BY user_id FOR NO KEY UPDATE

-- name: lock_person
SELECT u.user_id, u.username, u.display_name, u.is_admin, u.created_at, u.email, u.deactivated,
  (SELECT max(greatest(f.created_at, (SELECT max(t.used_at) FROM refresh_tokens t WHERE t.family_id = f.family_id)))
   FROM refresh_families f WHERE f.user_id = u.user_id) AS last_used_at, u.is_bot
FROM users u WHERE u.user_id = :user_id AND NOT u.former FOR NO KEY UPDATE OF u

-- name: change_person
-- A new shown_at makes the gateways publish the deactivation or reactivation in a `people` frame.
UPDATE users SET email = :email, is_admin = :is_admin, deactivated = :deactivated,
  shown_at = CASE WHEN deactivated <> :deactivated THEN clock_timestamp() ELSE shown_at END
WHERE user_id = :user_id

-- name: standings_since
-- A full load also returns every bot, because access tokens of earlier releases do not identify their user as a bot.
SELECT u.user_id, u.deactivated, u.is_admin, b.rights, u.standing_at, u.is_bot, u.credential_epoch, u.kept_credential
FROM users u LEFT JOIN bots b ON b.user_id = u.user_id WHERE u.standing_at >= :time
UNION ALL
SELECT u.user_id, u.deactivated, u.is_admin, b.rights, u.created_at, u.is_bot, u.credential_epoch, u.kept_credential
FROM bots b JOIN users u ON u.user_id = b.user_id WHERE :time::timestamptz <= 'epoch' AND u.standing_at IS NULL

-- name: lock_user
SELECT former FROM users WHERE user_id = :user_id FOR UPDATE

-- name: rooms_to_leave
-- Direct rooms are kept, so that the other user still has the conversation.
SELECT r.room_id FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND r.room_type <> 'direct' ORDER BY r.room_id

-- name: forget_person
-- Leaves only an ID that messages can reference. The keys sort after every searchable value, so no prefix range
-- includes them and no input matches them.
UPDATE users SET username = '', username_key = chr(1114111) || user_id, display_name = '—', display_key = chr(1114111),
  search_key = NULL, password_hash = NULL, email = NULL, is_admin = false, deactivated = true, former = true
WHERE user_id = :user_id

-- name: forget_traces
-- Deletes the user's sessions, notification preferences, saved data, and the personal details in the audit log other
-- than the user's actions.
WITH sign_ins_gone AS (DELETE FROM refresh_families WHERE user_id = :user_id),
  identities_gone AS (DELETE FROM identities WHERE user_id = :user_id),
  expected_gone AS (DELETE FROM expected_identities WHERE user_id = :user_id),
  passkeys_gone AS (DELETE FROM passkeys WHERE user_id = :user_id),
  second_step_gone AS (DELETE FROM second_steps WHERE user_id = :user_id),
  wishes_gone AS (DELETE FROM notification_settings WHERE user_id = :user_id),
  cursors_gone AS (DELETE FROM device_cursors WHERE user_id = :user_id),
  saved_gone AS (DELETE FROM saved_messages WHERE user_id = :user_id),
  threads_gone AS (DELETE FROM thread_followers WHERE user_id = :user_id),
  pictures_gone AS (DELETE FROM pictures WHERE user_id = :user_id),
  profiles_gone AS (DELETE FROM profiles WHERE user_id = :user_id),
  names_gone AS (UPDATE audit_log SET detail = NULL WHERE target = :user_id::bigint::text
    AND action IN ('user_changed', 'mail_refused'))
UPDATE audit_log SET address = '' WHERE user_id = :user_id

-- name: rooms_ever
SELECT room_id FROM room_members WHERE user_id = :user_id ORDER BY room_id

-- name: some_messages
-- A batch of a user's messages in a room, excluding deleted ones.
SELECT seq FROM messages WHERE room_id = :room_id AND user_id = :user_id AND message_type <> 'deleted' LIMIT :limit

-- name: delete_old_codes
DELETE FROM codes WHERE expires_at < :time
