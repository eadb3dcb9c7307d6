-- name: insert_versions
INSERT INTO note_versions (room_id, seq, rev, user_id, edited_at, content)
SELECT * FROM unnest(:room_ids::bigint[], :seqs::bigint[], :revs::bigint[], :user_ids::bigint[], :times::timestamptz[], :contents::text[])
ON CONFLICT (room_id, seq, rev) DO NOTHING

-- name: prune_versions
DELETE FROM note_versions WHERE number = ANY (ARRAY(
  SELECT v.number FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
  CROSS JOIN LATERAL (SELECT number FROM note_versions WHERE room_id = d.room_id AND seq = d.seq ORDER BY rev DESC OFFSET :max_versions) v))

-- name: delete_versions
DELETE FROM note_versions v USING unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq) WHERE v.room_id = d.room_id AND v.seq = d.seq

-- name: erase_editor
-- Every version from the user's first one on can contain the user's text. The current version remains, because it equals the note.
DELETE FROM note_versions v
USING (SELECT room_id, seq, min(rev) AS rev FROM note_versions WHERE user_id = :user_id GROUP BY room_id, seq) own
WHERE v.room_id = own.room_id AND v.seq = own.seq AND v.rev >= own.rev
  AND EXISTS (SELECT FROM note_versions newer WHERE newer.room_id = v.room_id AND newer.seq = v.seq AND newer.rev > v.rev)
