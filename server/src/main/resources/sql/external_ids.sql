-- The IDs that applications assign to the users and rooms that they create.

-- name: claim_external_ids
-- Skips a pair if either ID is already linked. Inserts in a fixed order, so that two calls cannot deadlock.
INSERT INTO external_ids (kind, external_id, id)
SELECT :kind, d.external_id, d.id FROM unnest(:external_ids::text[], :ids::bigint[]) AS d (external_id, id) ORDER BY 2
ON CONFLICT DO NOTHING

-- name: find_external_ids
SELECT external_id, id FROM external_ids WHERE kind = :kind AND external_id = ANY (:external_ids::text[])

-- name: lock_user_ids
-- Held until the transaction ends, so that concurrent calls with the same new id create one user.
SELECT pg_advisory_xact_lock(7205759403792793642)

-- name: claims_on_users
-- The users that cannot receive a new external id, and whether the reason is that they are an administrator or a bot.
SELECT u.user_id, u.is_admin OR u.is_bot FROM users u
WHERE u.user_id = ANY (:user_ids)
  AND (u.is_admin OR u.is_bot OR EXISTS (SELECT FROM external_ids e WHERE e.kind = 'user' AND e.id = u.user_id))
