-- name: claim_external_ids
-- Skips a pair if either ID is already linked. Inserts in a fixed order, so that two calls cannot deadlock.
INSERT INTO external_ids (kind, external_id, id)
SELECT :kind, d.external_id, d.id FROM unnest(:external_ids::text[], :ids::bigint[]) AS d (external_id, id) ORDER BY 2
ON CONFLICT DO NOTHING

-- name: move_room_external_id
UPDATE external_ids SET id = :to_id WHERE kind = 'room' AND id = :from_id
  AND NOT EXISTS (SELECT FROM external_ids WHERE kind = 'room' AND id = :to_id)

-- name: find_external_ids
SELECT external_id, id FROM external_ids WHERE kind = :kind AND external_id = ANY (:external_ids::text[])

-- name: find_sender_ids
SELECT (SELECT external_id FROM external_ids WHERE kind = 'room' AND id = :room_id) AS room_external_id,
  (SELECT external_id FROM external_ids WHERE kind = 'user' AND id = :user_id) AS user_external_id
