-- name: enqueue_email
-- Inserts nothing if :most emails are already queued.
INSERT INTO letters (kind, typed, user_id, code_id, language, created_at, due_at)
SELECT :kind, :typed, :user_id, :code_id, :language, :now, :now
WHERE (SELECT count(*) FROM letters) < :most

-- name: lease_next_email
-- Leases the email that has been due longest. It is due again at :until, in case the caller crashes.
UPDATE letters l SET due_at = :until, attempts = l.attempts + 1
FROM (SELECT letter_id FROM letters WHERE due_at <= :now ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED) d
WHERE l.letter_id = d.letter_id
RETURNING l.letter_id, l.kind, l.typed, l.user_id, l.code_id, l.language, l.attempts, l.created_at

-- name: find_reset_recipients
-- Active users with that username or address who can receive email.
SELECT user_id FROM users
WHERE (username_key = :key OR lower(email) = :key) AND email IS NOT NULL AND NOT deactivated AND NOT former
ORDER BY user_id LIMIT :most

-- name: enqueue_invite_emails
-- Queues all of them, or none if the queue would exceed :most.
INSERT INTO letters (kind, code_id, language, created_at, due_at)
SELECT 'invite', unnest(:code_ids::bigint[]), :language, :now, :now
WHERE (SELECT count(*) FROM letters) + cardinality(:code_ids::bigint[]) <= :most

-- name: insert_self_registration
-- Creates an invitation without an inviter and queues its email. The code is generated when the email is sent; until
-- then the hash is a placeholder that no code matches.
WITH invited AS (
  INSERT INTO codes (kind, hash, uses_left, email, created_at, expires_at)
  VALUES ('invite', 'none ' || gen_random_uuid(), 1, :email, :now, :expires_at) RETURNING code_id)
INSERT INTO letters (kind, code_id, language, created_at, due_at) SELECT 'invite', code_id, :language, :now, :now FROM invited

-- name: find_recipient
-- Waits for a concurrent change of the address.
SELECT username, display_name, email FROM users
WHERE user_id = :user_id AND email IS NOT NULL AND NOT deactivated AND NOT former FOR SHARE

-- name: reschedule_email
UPDATE letters SET due_at = :due WHERE letter_id = :letter_id

-- name: delete_email
DELETE FROM letters WHERE letter_id = :letter_id

-- name: mark_undeliverable
UPDATE codes SET undeliverable = :reason WHERE code_id = :code_id

-- name: find_user_language
-- The language of the user's most recently registered push device.
SELECT language FROM push_devices WHERE user_id = :user_id ORDER BY created_at DESC LIMIT 1

-- name: get_backlog
SELECT count(*), min(created_at), min(due_at) FROM letters

-- name: erase_user
WITH deleted_usage AS (DELETE FROM email_usage WHERE user_id = :user_id)
DELETE FROM letters l USING users u
WHERE u.user_id = :user_id AND (l.user_id = u.user_id OR lower(l.typed) IN (u.username_key, lower(u.email)))
