-- Moves messages between the external store and the database.

-- name: absent
-- The given messages, and the root messages of their threads, that are not in the database.
WITH d AS (SELECT * FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq))
SELECT w.room_id, w.seq FROM (
  SELECT room_id, seq FROM d
  UNION
  SELECT d.room_id, c.thread_seq FROM d
  CROSS JOIN LATERAL (SELECT thread_seq FROM message_changes WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) c) w
CROSS JOIN LATERAL (SELECT last_seq FROM rooms WHERE room_id = w.room_id LIMIT 1) r
LEFT JOIN LATERAL (SELECT seq FROM messages WHERE room_id = w.room_id AND seq = w.seq LIMIT 1) m ON true
WHERE w.seq BETWEEN 1 AND r.last_seq AND m.seq IS NULL

-- name: store_rows
-- Inserts messages into the database and queues their positions for erasure in the external store.
WITH d AS (
  SELECT * FROM unnest(:room_ids::bigint[], :seqs::bigint[], :message_ids::bigint[], :user_ids::bigint[], :client_ids::uuid[],
                       :types::text[], :contents::text[], :accepted::timestamptz[])
    AS d (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
), erased AS (
  INSERT INTO remote_erasures (room_id, seq, number) SELECT room_id, seq, :number::bigint FROM d
  ON CONFLICT (room_id, seq) DO UPDATE SET number = excluded.number
)
INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at) SELECT * FROM d

-- name: store_details
-- Keeps a row that delete_details retained.
INSERT INTO message_changes (room_id, seq, rev, edited_at, deleted, reactions, quote_seq, mentions, buttons)
SELECT room_id, seq, nullif(rev, 0), edited_at, deleted, reactions, quote_seq, mentions::bigint[], buttons::jsonb
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :revs::bigint[], :edited::timestamptz[], :deleted::boolean[], :summaries::jsonb[],
            :quotes::bigint[], :mentions::text[], :buttons::text[])
  AS d (room_id, seq, rev, edited_at, deleted, reactions, quote_seq, mentions, buttons)
ON CONFLICT (room_id, seq) DO NOTHING

-- name: expect_departures
INSERT INTO remote_departures (room_id, seq) SELECT * FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
ON CONFLICT DO NOTHING

-- name: take_due
-- Messages that have been in the database for :stay milliseconds. If they fail to move, they are due again after the
-- same time.
UPDATE remote_departures SET since = now() WHERE (room_id, seq) IN (
  SELECT room_id, seq FROM remote_departures WHERE since <= now() - :stay * interval '1 millisecond'
    AND EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value = 'true')
  ORDER BY since LIMIT :limit FOR UPDATE SKIP LOCKED)
RETURNING room_id, seq

-- name: announce
-- Waits for any transaction that is erasing these positions.
INSERT INTO remote_erasures (room_id, seq)
SELECT d.room_id, d.seq FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT FROM movable_messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
ORDER BY d.room_id, d.seq
ON CONFLICT (room_id, seq) DO UPDATE SET number = NULL

-- name: is_taking
SELECT EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value = 'true')

-- name: take_announced
-- Returns the messages that may move and are still announced, and removes their announcements. Timestamps are truncated
-- to milliseconds, the precision of the external store and of the API.
WITH m AS MATERIALIZED (
  SELECT m.* FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
  CROSS JOIN LATERAL (SELECT * FROM movable_messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
), taken AS (
  DELETE FROM remote_erasures e USING m WHERE e.room_id = m.room_id AND e.seq = m.seq AND e.number IS NULL RETURNING m.*
)
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, date_trunc('milliseconds', m.accepted_at),
       {details}
FROM taken m LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = m.room_id AND seq = m.seq LIMIT 1) c ON true
ORDER BY m.room_id, m.seq

-- name: begin_move
-- Signals to triggers, until the transaction ends, that deleted rows are being moved and not removed.
SELECT set_config('kodama.moving', 'on', true)

-- name: note_moved
-- Records each room's highest rev in the external store and the timestamp of its oldest message.
UPDATE rooms r SET remote_rev = greatest(r.remote_rev, x.rev),
  oldest_at = coalesce((SELECT accepted_at FROM messages WHERE room_id = r.room_id AND seq = r.expired_seq + 1), r.oldest_at)
FROM (
  SELECT d.room_id, max(c.rev) AS rev FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
  LEFT JOIN LATERAL (SELECT rev FROM message_changes WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) c ON true GROUP BY d.room_id) x
WHERE r.room_id = x.room_id

-- name: keep_details
UPDATE message_changes c SET sent_by = m.user_id, sent_at = m.accepted_at
FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT user_id, accepted_at FROM messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
WHERE c.room_id = d.room_id AND c.seq = d.seq AND c.sent_by IS NULL AND (c.thread_seq IS NOT NULL OR c.files IS NOT NULL)

-- name: delete_details
-- Retains the rows that threads, file lists and unread counts need to find or count a message.
DELETE FROM message_changes c USING unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT expired_seq FROM rooms WHERE room_id = d.room_id LIMIT 1) r
WHERE c.room_id = d.room_id AND c.seq = d.seq AND num_nonnulls(c.thread_seq, c.replies, c.files, c.skipped, c.shown_seq) = 0
  AND c.quiet IS NOT TRUE AND (NOT c.deleted OR c.seq <= r.expired_seq)

-- name: delete_moved
WITH d AS (SELECT * FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)),
  reactions_gone AS (DELETE FROM reactions r USING d WHERE r.room_id = d.room_id AND r.seq = d.seq),
  departed AS (DELETE FROM remote_departures x USING d WHERE x.room_id = d.room_id AND x.seq = d.seq)
DELETE FROM messages m USING d WHERE m.room_id = d.room_id AND m.seq = d.seq

-- name: put_off
-- Handles messages that did not move: unschedules those that are no longer in the database, and rechecks those that
-- must stay after a day.
WITH d AS (
  SELECT d.room_id, d.seq,
    EXISTS (SELECT FROM messages m JOIN rooms r ON r.room_id = m.room_id WHERE m.room_id = d.room_id AND m.seq = d.seq) AS is_here,
    EXISTS (SELECT FROM movable_messages m WHERE m.room_id = d.room_id AND m.seq = d.seq) AS may_go
  FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
), gone AS (
  DELETE FROM remote_departures x USING d WHERE x.room_id = d.room_id AND x.seq = d.seq AND NOT d.is_here
)
INSERT INTO remote_departures (room_id, seq, since) SELECT room_id, seq, now() + interval '1 day' FROM d WHERE is_here AND NOT may_go
ON CONFLICT (room_id, seq) DO UPDATE SET since = excluded.since

-- name: begin_use
INSERT INTO installation (key, value) VALUES ('remote.used', 'true') ON CONFLICT (key) DO UPDATE SET value = excluded.value

-- name: begin_return
UPDATE installation SET value = 'back' WHERE key = 'remote.used' AND value = 'true'

-- name: newest_transaction
SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint

-- name: are_all_over
-- Whether all transactions before this one have finished. Transactions that have not written anything are ignored.
SELECT pg_snapshot_xmin(pg_current_snapshot())::text::bigint >= :transaction

-- name: next_row
SELECT room_id, seq FROM messages WHERE (room_id, seq) > (:room_id, :seq) ORDER BY room_id, seq LIMIT 1

-- name: unexpected_rows
-- Local messages that no server is scheduled to move.
SELECT m.seq FROM messages m WHERE m.room_id = :room_id AND m.seq BETWEEN :from_seq AND :to_seq
  AND NOT EXISTS (SELECT FROM remote_departures x WHERE x.room_id = m.room_id AND x.seq = m.seq)

-- name: next_place
-- The next position of a message in either store, and its room's last seq.
SELECT room_id, CASE WHEN room_id = :room_id THEN :seq::bigint ELSE 0 END + 1, last_seq FROM rooms
WHERE room_id >= :room_id AND last_seq > CASE WHEN room_id = :room_id THEN :seq::bigint ELSE 0 END ORDER BY room_id LIMIT 1

-- name: seqs_here
SELECT seq FROM messages WHERE room_id = :room_id AND seq BETWEEN :from_seq AND :to_seq

-- name: beginning_of_room
SELECT least(oldest_at, created_at) FROM rooms WHERE room_id = :room_id

-- name: mark_deleted
-- Marks the placeholders of messages that were deleted before they were lost.
UPDATE messages m SET message_type = 'deleted' FROM message_changes c
WHERE m.room_id = :room_id AND m.seq = ANY (:seqs) AND c.room_id = m.room_id AND c.seq = m.seq AND c.deleted

-- name: left_here
-- The number of messages to move to the external store. Large numbers are estimates.
SELECT CASE WHEN reltuples < 100000 THEN (SELECT count(*) FROM movable_messages m
    WHERE NOT EXISTS (SELECT FROM remote_departures x WHERE x.room_id = m.room_id AND x.seq = m.seq))
  ELSE greatest(0, reltuples - (SELECT reltuples FROM pg_class WHERE oid = 'remote_departures'::regclass))::bigint END
FROM pg_class WHERE oid = 'messages'::regclass

-- name: left_there
-- The number of messages to move back to the database. Large numbers are estimates.
SELECT greatest(0, (SELECT coalesce(sum(last_seq), 0) FROM rooms) - CASE WHEN reltuples < 100000
    THEN (SELECT count(*) FROM messages m WHERE EXISTS (SELECT FROM rooms r WHERE r.room_id = m.room_id)) ELSE reltuples::bigint END)::bigint
FROM pg_class WHERE oid = 'messages'::regclass

-- name: end_use
WITH staying AS (DELETE FROM remote_departures)
UPDATE installation SET value = 'ended' WHERE key = 'remote.used'
