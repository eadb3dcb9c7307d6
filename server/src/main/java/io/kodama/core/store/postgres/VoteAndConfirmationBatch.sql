-- name: find_responses
SELECT r.room_id, r.seq, r.user_id, r.kind, r.choices
FROM unnest(:response_rooms::bigint[], :response_seqs::bigint[], :response_users::bigint[], :response_kinds::text[])
  AS d (room_id, seq, user_id, kind)
CROSS JOIN LATERAL (
  SELECT * FROM message_responses WHERE room_id = d.room_id AND seq = d.seq AND user_id = d.user_id AND kind = d.kind LIMIT 1) r

-- name: upsert_responses
INSERT INTO message_responses (room_id, seq, user_id, kind, choices, rev)
SELECT * FROM unnest(:response_rooms::bigint[], :response_seqs::bigint[], :response_users::bigint[], :response_kinds::text[],
                     :response_choices::bigint[], :response_revs::bigint[])
ON CONFLICT (room_id, seq, user_id, kind) DO UPDATE SET choices = excluded.choices, rev = excluded.rev

-- name: list_newest_voters
-- :except lists the users whose votes changed in this transaction.
SELECT user_id FROM message_responses
WHERE room_id = :room_id AND seq = :seq AND kind = '/vote' AND choices & :choice <> 0 AND user_id <> ALL (:except::bigint[])
ORDER BY rev DESC LIMIT :limit
