-- name: find_numbers
SELECT file_id, number FROM file_texts WHERE file_id = ANY (:file_ids)

-- name: read_text
SELECT passages FROM file_passages WHERE file_id = :file_id

-- name: get_last_number
SELECT coalesce(max(number), 0) FROM file_texts

-- name: list_new_texts
SELECT t.number, f.room_id, f.seq FROM file_texts t
CROSS JOIN LATERAL (SELECT room_id, seq, created_at FROM files WHERE file_id = t.file_id OFFSET 0) f
WHERE t.number > :number AND (NOT :recent_only OR f.created_at > now() - interval '1 hour') ORDER BY t.number LIMIT :limit

-- name: read_passages
SELECT k.file_id, k.number, t.passages[k.number + 1], t.pages[k.number + 1]
FROM unnest(:file_ids::bigint[], :numbers::bigint[]::integer[]) AS k (file_id, number)
JOIN file_passages t USING (file_id) JOIN files f USING (file_id)
WHERE (f.is_clean IS NOT FALSE OR NOT :is_scanning) AND k.number < cardinality(t.passages)
