-- name: list_changes_after
-- If there are no changes, returns one row without a message, which holds the room's head. Normally scans by rev. A
-- client that returns after thousands of messages that it never loaded have expired would have to skip all of those, so
-- that case scans by seq; adding zero forces that plan.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {client_details}, r.last_rev, r.last_seq, {is_large}
FROM (
  SELECT *, expired_seq > 0 AND :min_seq > expired_seq AND last_rev - :rev > 2000 AS by_seq FROM rooms WHERE room_id = :room_id) r
LEFT JOIN LATERAL (
  (SELECT * FROM message_changes
   WHERE NOT r.by_seq AND room_id = r.room_id AND rev > :rev AND seq >= :min_seq ORDER BY rev LIMIT :limit)
  UNION ALL
  (SELECT * FROM message_changes
   WHERE r.by_seq AND room_id = r.room_id AND rev + 0 > :rev AND seq >= :min_seq ORDER BY rev + 0 LIMIT :limit)) c ON true
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = c.room_id AND seq = c.seq LIMIT 1) m ON true
ORDER BY c.rev

-- name: list_reaction_changes
SELECT seq, reaction AS kind, user_id, is_on::integer AS choices, NULL AS credential, false AS in_scope
FROM reactions WHERE room_id = :room_id AND rev > :after_rev AND rev <= :to_rev
UNION ALL
SELECT seq, kind, user_id, choices, {vote_origin}
FROM message_responses r WHERE room_id = :room_id AND rev > :after_rev AND rev <= :to_rev

-- name: list_message_reactions
SELECT seq, reaction AS kind, user_id, is_on::integer AS choices
FROM reactions WHERE room_id = :room_id AND seq = ANY (:seqs::bigint[]) AND is_on

-- name: list_reader_reactions
SELECT r.room_id, r.seq, r.reaction FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (
  SELECT * FROM reactions WHERE room_id = d.room_id AND seq = d.seq AND user_id = :user_id AND is_on LIMIT 20) r

-- name: list_pins
SELECT seq FROM message_changes WHERE room_id = :room_id AND pinned_at IS NOT NULL ORDER BY pinned_at DESC, rev DESC

-- name: list_pinned_messages
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {selected_details}
FROM message_changes c
CROSS JOIN LATERAL (SELECT * FROM messages WHERE room_id = c.room_id AND seq = c.seq LIMIT 1) m
WHERE c.room_id = :room_id AND c.pinned_at IS NOT NULL AND c.seq = ANY (:seqs::bigint[]) ORDER BY c.pinned_at DESC, c.rev DESC

-- name: list_reactors
-- :before_rev is the rev of the last row of the previous page, or the maximum value.
SELECT user_id, rev FROM reactions
WHERE room_id = :room_id AND seq = :seq AND reaction = :reaction AND is_on AND rev < :before_rev
ORDER BY rev DESC LIMIT :limit

-- name: list_changed_seqs
-- Returns no rows if expiry or a move to the external store may have removed some of the changes.
SELECT seq, rev FROM message_changes
WHERE room_id = :room_id AND rev > :after_rev
  AND (SELECT remote_rev <= :after_rev AND expired_seq = :expired_seq FROM rooms WHERE room_id = :room_id)
ORDER BY rev LIMIT :limit
