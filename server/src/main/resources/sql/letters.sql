-- The queue of outgoing email.

-- name: add_letter
-- Inserts nothing if :most emails are already queued.
INSERT INTO letters (kind, typed, user_id, code_id, language, created_at, due_at)
SELECT :kind, :typed, :user_id, :code_id, :language, :now, :now
WHERE (SELECT count(*) FROM letters) < :most

-- name: take_letter
-- Leases the email that has been due longest. It is due again at :until, in case the caller crashes.
UPDATE letters l SET due_at = :until, attempts = l.attempts + 1
FROM (SELECT letter_id FROM letters WHERE due_at <= :now ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED) d
WHERE l.letter_id = d.letter_id
RETURNING l.letter_id, l.kind, l.typed, l.user_id, l.code_id, l.language, l.attempts, l.created_at

-- name: who_forgot
-- Active users with that username or address who can receive email.
SELECT user_id FROM users
WHERE (username_key = :key OR lower(email) = :key) AND email IS NOT NULL AND NOT deactivated AND NOT former
ORDER BY user_id LIMIT :most

-- name: add_invite_letters
-- Queues all of them, or none if the queue would exceed :most.
INSERT INTO letters (kind, code_id, language, created_at, due_at)
SELECT 'invite', unnest(:code_ids::bigint[]), :language, :now, :now
WHERE (SELECT count(*) FROM letters) + cardinality(:code_ids::bigint[]) <= :most

-- name: lock_email_usage
SELECT FROM users WHERE user_id = :user_id FOR NO KEY UPDATE

-- name: email_usage
-- Deletes the user's expired rows and returns the rest, earliest first.
WITH expired AS (DELETE FROM email_usage WHERE user_id = :user_id AND kind = :kind AND expires_at <= :now)
SELECT expires_at FROM email_usage WHERE user_id = :user_id AND kind = :kind AND expires_at > :now ORDER BY expires_at

-- name: add_email_usage
INSERT INTO email_usage (user_id, kind, expires_at) SELECT :user_id, :kind, :expires_at FROM generate_series(1, :count)

-- name: asked_to_join
-- Creates an invitation without an inviter and queues its email. The code is generated when the email is sent; until
-- then the hash is a placeholder that no code matches.
WITH invited AS (
  INSERT INTO codes (kind, hash, uses_left, email, created_at, expires_at)
  VALUES ('invite', 'none ' || gen_random_uuid(), 1, :email, :now, :expires_at) RETURNING code_id)
INSERT INTO letters (kind, code_id, language, created_at, due_at) SELECT 'invite', code_id, :language, :now, :now FROM invited

-- name: receiver
SELECT username, display_name, email FROM users
WHERE user_id = :user_id AND email IS NOT NULL AND NOT deactivated AND NOT former

-- name: postpone_letter
UPDATE letters SET due_at = :due WHERE letter_id = :letter_id

-- name: delete_letter
DELETE FROM letters WHERE letter_id = :letter_id

-- name: note_undeliverable
UPDATE codes SET undeliverable = :reason WHERE code_id = :code_id

-- name: language_of_user
-- The language of the user's most recently registered push device.
SELECT language FROM push_devices WHERE user_id = :user_id ORDER BY created_at DESC LIMIT 1
