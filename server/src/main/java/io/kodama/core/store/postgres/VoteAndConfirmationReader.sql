-- name: list_responses
SELECT r.seq, r.kind, r.user_id, r.choices, {vote_origin}
FROM unnest(:seqs::bigint[], :with_votes::boolean[]) AS d (seq, with_votes)
JOIN message_responses r ON r.room_id = :room_id AND r.seq = d.seq
WHERE r.choices <> 0 AND (d.with_votes OR r.kind <> '/vote') ORDER BY r.rev

-- name: list_reader_responses
SELECT r.room_id, r.seq, r.kind, r.choices, {vote_origin}
FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT * FROM message_responses WHERE room_id = d.room_id AND seq = d.seq AND user_id = :user_id LIMIT 2) r
