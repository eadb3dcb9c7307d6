-- name: lock_first_user
-- Held until the transaction ends, so that only one of two concurrent first users finds the table empty.
SELECT pg_advisory_xact_lock(7205759403792793601)

-- name: set_email
UPDATE users u SET email = :email WHERE user_id = :user_id
RETURNING {changed_user}

-- name: has_no_admin
-- Whether the next user who registers becomes an administrator.
SELECT NOT EXISTS (SELECT FROM users)
  OR EXISTS (SELECT FROM installation WHERE key LIKE 'switched-off.%') AND NOT EXISTS (SELECT FROM users WHERE is_admin)

-- name: erase_user
WITH deleted_identities AS (DELETE FROM identities WHERE user_id = :user_id),
  deleted_expected_identities AS (DELETE FROM expected_identities WHERE user_id = :user_id),
  deleted_passkeys AS (DELETE FROM passkeys WHERE user_id = :user_id)
DELETE FROM second_steps WHERE user_id = :user_id
