-- Edits, deletions, reactions and pins of sent messages.

-- name: lock_rooms
-- Locks in ID order, as a message batch does.
SELECT room_id, last_rev, has_details FROM rooms WHERE room_id = ANY (:locked_rooms) ORDER BY room_id FOR NO KEY UPDATE

-- name: reactions_to_change
-- Returns the given reactions that are currently set.
SELECT r.room_id, r.seq, r.user_id, r.reaction
FROM unnest(:reacted_rooms::bigint[], :reacted_seqs::bigint[], :reacting_users::bigint[], :reactions::text[])
  AS d (room_id, seq, user_id, reaction)
CROSS JOIN LATERAL (
  SELECT * FROM reactions WHERE room_id = d.room_id AND seq = d.seq AND user_id = d.user_id AND reaction = d.reaction LIMIT 1) r
WHERE r.is_on

-- name: count_pins
SELECT room_id, count(*) FROM message_changes WHERE room_id = ANY (:pinned_rooms) AND pinned_at IS NOT NULL GROUP BY room_id

-- name: newest_reactors
-- :except lists the users whose reactions changed in this transaction.
SELECT user_id FROM reactions
WHERE room_id = :room_id AND seq = :seq AND reaction = :reaction AND is_on AND user_id <> ALL (:except::bigint[])
ORDER BY rev DESC LIMIT :limit

-- name: write_revs
UPDATE rooms SET last_rev = d.rev, has_details = true
FROM unnest(:changed_rooms::bigint[], :last_revs::bigint[]) AS d (room_id, rev)
WHERE rooms.room_id = d.room_id

-- name: write_changes
-- A message keeps its thread, and keeps its files until it is deleted (V25).
INSERT INTO message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, quiet, mentions, replies,
  buttons)
SELECT room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, quiet, mentions::bigint[], replies::bigint[],
  buttons::jsonb
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :revs::bigint[], :edited::timestamptz[], :pinned::timestamptz[],
            :deleted::boolean[], :summaries::jsonb[], :quotes::bigint[], :quiet::boolean[], :mentions::text[], :replies::text[],
            :buttons::text[])
  AS d (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, quiet, mentions, replies, buttons)
ON CONFLICT (room_id, seq) DO UPDATE SET rev = excluded.rev, edited_at = excluded.edited_at, pinned_at = excluded.pinned_at,
  deleted = excluded.deleted, reactions = excluded.reactions, quote_seq = excluded.quote_seq, quiet = excluded.quiet,
  mentions = excluded.mentions, replies = excluded.replies, buttons = excluded.buttons

-- name: write_texts
UPDATE messages m SET message_type = d.message_type, content = d.content
FROM unnest(:text_rooms::bigint[], :text_seqs::bigint[], :types::text[], :contents::text[])
  AS d (room_id, seq, message_type, content)
WHERE m.room_id = d.room_id AND m.seq = d.seq

-- name: write_reactions
INSERT INTO reactions (room_id, seq, user_id, reaction, rev, is_on)
SELECT * FROM unnest(:reacted_rooms::bigint[], :reacted_seqs::bigint[], :reacting_users::bigint[], :reactions::text[],
                     :reacted_revs::bigint[], :are_on::boolean[])
ON CONFLICT (room_id, seq, user_id, reaction) DO UPDATE SET rev = excluded.rev, is_on = excluded.is_on

-- name: forget_reactions
-- Deletes the reactions to deleted messages.
DELETE FROM reactions r USING unnest(:deleted_rooms::bigint[], :deleted_seqs::bigint[]) AS d (room_id, seq)
WHERE r.room_id = d.room_id AND r.seq = d.seq

-- name: changes_after
-- If there are no changes, returns one row without a message, which holds the room's head. Normally scans by rev. A
-- client that returns after thousands of messages that it never loaded have expired would have to skip all of those, so
-- that case scans by seq; adding zero forces that plan.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {details}, r.last_rev, r.last_seq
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

-- name: own_reactions
SELECT seq, reaction, user_id, is_on FROM reactions WHERE room_id = :room_id AND rev > :after_rev AND rev <= :to_rev

-- name: reactions_to_messages
SELECT seq, reaction, user_id, is_on FROM reactions WHERE room_id = :room_id AND seq = ANY (:seqs::bigint[]) AND is_on

-- name: reactions_of_reader
SELECT r.room_id, r.seq, r.reaction FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (
  SELECT * FROM reactions WHERE room_id = d.room_id AND seq = d.seq AND user_id = :user_id AND is_on LIMIT 20) r

-- name: pinned_messages
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {details}
FROM message_changes c
CROSS JOIN LATERAL (SELECT * FROM messages WHERE room_id = c.room_id AND seq = c.seq LIMIT 1) m
WHERE c.room_id = :room_id AND c.pinned_at IS NOT NULL ORDER BY c.pinned_at DESC, c.rev DESC

-- name: reactors
-- :before_rev is the rev of the last row of the previous page, or the maximum value.
SELECT user_id, rev FROM reactions
WHERE room_id = :room_id AND seq = :seq AND reaction = :reaction AND is_on AND rev < :before_rev
ORDER BY rev DESC LIMIT :limit
