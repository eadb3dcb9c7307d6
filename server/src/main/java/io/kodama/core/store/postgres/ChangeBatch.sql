-- name: lock_rooms
-- Locks in ID order, as a message batch does.
SELECT room_id, last_rev, has_details FROM rooms WHERE room_id = ANY (:locked_rooms) ORDER BY room_id FOR NO KEY UPDATE

-- name: count_pins
SELECT room_id, count(*) FROM message_changes WHERE room_id = ANY (:pinned_rooms) AND pinned_at IS NOT NULL GROUP BY room_id

-- name: update_room_revs
UPDATE rooms SET last_rev = d.rev, has_details = true
FROM unnest(:changed_rooms::bigint[], :last_revs::bigint[]) AS d (room_id, rev)
WHERE rooms.room_id = d.room_id

-- name: upsert_changes
-- A message keeps its thread, and keeps its files unless :files has new ones or it is deleted (V25).
INSERT INTO message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, quiet, mentions, replies, buttons, extras, files)
SELECT room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, quiet, mentions::bigint[], replies::bigint[],
  buttons::jsonb, extras::jsonb, files::jsonb
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :revs::bigint[], :edited::timestamptz[], :pinned::timestamptz[],
            :deleted::boolean[], :summaries::jsonb[], :quotes::bigint[], :quiet::boolean[], :mentions::text[], :replies::text[],
            :buttons::text[], :extras::text[], :files::text[])
  AS d (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, quiet, mentions, replies, buttons, extras, files)
ON CONFLICT (room_id, seq) DO UPDATE SET rev = excluded.rev, edited_at = excluded.edited_at, pinned_at = excluded.pinned_at,
  deleted = excluded.deleted, reactions = excluded.reactions, quote_seq = excluded.quote_seq, quiet = excluded.quiet,
  mentions = excluded.mentions, replies = excluded.replies, buttons = excluded.buttons, extras = excluded.extras,
  files = coalesce(excluded.files, message_changes.files)

-- name: update_files
UPDATE message_changes c SET files = d.files::jsonb
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :files::text[]) AS d (room_id, seq, files)
WHERE c.room_id = d.room_id AND c.seq = d.seq

-- name: update_contents
UPDATE messages m SET message_type = d.message_type, content = d.content
FROM unnest(:text_rooms::bigint[], :text_seqs::bigint[], :types::text[], :contents::text[])
  AS d (room_id, seq, message_type, content)
WHERE m.room_id = d.room_id AND m.seq = d.seq

-- name: commit
-- Commits in the same round trip as the last write.
COMMIT

-- name: find_messages_at
-- The current state of the messages at some positions. LIMIT: see append_messages.
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {details}
FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT * FROM messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) c ON true
