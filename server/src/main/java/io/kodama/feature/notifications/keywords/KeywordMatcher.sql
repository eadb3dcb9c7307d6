-- name: has_keywords
SELECT FROM notification_options WHERE keywords IS NOT NULL LIMIT 1

-- name: list_changed_keywords
SELECT keywords_rev, keywords FROM notification_options WHERE keywords_rev > :after AND keywords IS NOT NULL ORDER BY keywords_rev LIMIT :limit

-- name: find_keyword_recipients
-- The members whose mention in a message must be added or removed. :numbers are the ordinals of the messages that contain :keywords.
-- A reaction also lists an edited message as changed, so an edit counts only if it is newer than the member's keywords.
WITH found AS (
  SELECT number, array_agg(keyword) AS keywords FROM unnest(:numbers::bigint[], :keywords::text[]) AS k (number, keyword) GROUP BY number)
SELECT d.number, o.user_id, x.is_match
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :author_ids::bigint[], :client_ids::uuid[], :times::timestamptz[])
  WITH ORDINALITY AS d (room_id, seq, author_id, client_id, written_at, number)
LEFT JOIN found f ON f.number = d.number
CROSS JOIN LATERAL (
  SELECT user_id, true AS is_match FROM room_members
  WHERE f.keywords IS NOT NULL AND room_id = d.room_id AND left_at IS NULL AND user_id <> d.author_id
    AND date_trunc('milliseconds', joined_at) <= d.written_at
  UNION ALL
  SELECT user_id, false FROM mentions WHERE :is_edit AND room_id = d.room_id AND seq = d.seq AND via_keyword) x
JOIN notification_options o ON o.user_id = x.user_id
WHERE x.is_match = ((o.keywords && f.keywords) IS TRUE)
  AND d.written_at >= CASE WHEN :is_edit THEN o.keywords_changed_at ELSE o.keywords_since END
  AND (NOT x.is_match OR NOT EXISTS (SELECT FROM user_blocks WHERE user_id = o.user_id AND blocked_id = d.author_id)
    AND NOT EXISTS (SELECT FROM imported_messages WHERE room_id = d.room_id AND client_id = d.client_id)
    AND NOT EXISTS (SELECT FROM mentions WHERE room_id = d.room_id AND seq = d.seq AND user_id = o.user_id AND via_keyword))
