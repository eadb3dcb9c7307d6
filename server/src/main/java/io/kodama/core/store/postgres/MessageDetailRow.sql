-- name: insert_details
-- The details of newly stored messages. Only an imported message already has a revision.
INSERT INTO message_changes (room_id, seq, quote_seq, thread_seq, in_room, quiet, mentions, files, buttons, extras, skipped,
  shown_seq, rev, edited_at, reactions, replies)
SELECT room_id, seq, quote_seq, thread_seq, in_room, quiet, mentions::bigint[], files::jsonb, buttons::jsonb, extras::jsonb,
  skipped, shown_seq, nullif(rev, 0), edited_at, reactions::jsonb, replies::bigint[]
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :quotes::bigint[], :threads::bigint[], :in_rooms::boolean[], :quiet::boolean[],
            :mentions::text[], :files::text[], :buttons::text[], :extras::text[], :skipped::bigint[], :shown_seqs::bigint[],
            :first_revs::bigint[], :edited::timestamptz[], :summaries::text[], :first_replies::text[])
  AS d (room_id, seq, quote_seq, thread_seq, in_room, quiet, mentions, files, buttons, extras, skipped, shown_seq, rev, edited_at,
        reactions, replies)
