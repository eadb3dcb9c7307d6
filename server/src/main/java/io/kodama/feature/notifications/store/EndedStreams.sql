-- name: list_ended_streams
SELECT c.room_id, c.seq
FROM unnest(:room_ids::bigint[], :decided_seqs::bigint[], :after_revs::bigint[], :to_revs::bigint[])
  AS d (room_id, decided_seq, after_rev, to_rev)
CROSS JOIN LATERAL (SELECT room_id, seq, extras FROM message_changes WHERE room_id = d.room_id AND rev > d.after_rev OFFSET 0) c
WHERE c.seq <= d.decided_seq AND (c.extras ->> 'stream_end')::bigint BETWEEN d.after_rev + 1 AND d.to_rev
ORDER BY c.seq DESC
