-- name: list_local_reactions
-- The reactions to the given messages that are in the database. A message without reactions yields one row without a
-- reaction.
SELECT d.room_id, d.seq, r.user_id, r.reaction, r.rev, r.is_on FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT FROM messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
LEFT JOIN LATERAL (
  SELECT * FROM reactions WHERE room_id = d.room_id AND seq = d.seq AND user_id BETWEEN :from_user AND :to_user
    AND rev + 0 > :after_rev AND rev + 0 <= :to_rev OFFSET 0) r ON true
