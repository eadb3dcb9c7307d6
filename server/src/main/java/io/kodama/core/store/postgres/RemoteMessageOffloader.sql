-- name: claim_due_offloads
-- Messages that have been in the database for :stay milliseconds. If they fail to move, they are due again after the
-- same time.
UPDATE remote_departures SET since = now() WHERE (room_id, seq) IN (
  SELECT room_id, seq FROM remote_departures WHERE since <= now() - :stay * interval '1 millisecond'
    AND EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value = 'true')
  ORDER BY since LIMIT :limit FOR UPDATE SKIP LOCKED)
RETURNING room_id, seq

-- name: announce_move
-- Waits for any transaction that is erasing these positions.
INSERT INTO remote_erasures (room_id, seq)
SELECT d.room_id, d.seq FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT FROM movable_messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
ORDER BY d.room_id, d.seq
ON CONFLICT (room_id, seq) DO UPDATE SET number = NULL

-- name: is_accepting_writes
SELECT EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value = 'true')

-- name: claim_announced_messages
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

-- name: record_move
-- Records each room's highest rev in the external store and the timestamp of its oldest message.
UPDATE rooms r SET remote_rev = greatest(r.remote_rev, x.rev),
  oldest_at = coalesce((SELECT accepted_at FROM messages WHERE room_id = r.room_id AND seq = r.expired_seq + 1), r.oldest_at)
FROM (
  SELECT d.room_id, max(c.rev) AS rev FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
  LEFT JOIN LATERAL (SELECT rev FROM message_changes WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) c ON true GROUP BY d.room_id) x
WHERE r.room_id = x.room_id

-- name: retain_details
UPDATE message_changes c SET sent_by = m.user_id, sent_at = m.accepted_at
FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT user_id, accepted_at FROM messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
WHERE c.room_id = d.room_id AND c.seq = d.seq AND c.sent_by IS NULL
  AND (c.thread_seq IS NOT NULL OR c.files IS NOT NULL OR c.extras -> 'streaming' IS NOT NULL
  OR has_sent_extras(c.extras))

-- name: delete_details
-- Retains the rows that threads, file lists, unread counts, streams and archives need to find or count a message, and those whose
-- deletion removes votes, confirmations or forwarded files (V61). An outgoing webhook that has not received a change yet
-- needs its time.
DELETE FROM message_changes c USING unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT expired_seq FROM rooms WHERE room_id = d.room_id LIMIT 1) r
WHERE c.room_id = d.room_id AND c.seq = d.seq AND num_nonnulls(c.thread_seq, c.replies, c.files, c.skipped, c.shown_seq) = 0
  AND coalesce(c.extras -> 'streaming', c.extras -> 'stream_end', c.extras -> 'request') IS NULL
  AND NOT EXISTS (SELECT FROM listeners l WHERE l.room_id = c.room_id AND l.done_rev < c.rev AND c.seq > r.expired_seq)
  AND c.quiet IS NOT TRUE AND NOT has_sent_extras(c.extras) AND (NOT c.deleted OR c.seq <= r.expired_seq)

-- name: delete_moved_messages
WITH d AS (SELECT * FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)),
  reactions_gone AS (DELETE FROM reactions r USING d WHERE r.room_id = d.room_id AND r.seq = d.seq),
  departed AS (DELETE FROM remote_departures x USING d WHERE x.room_id = d.room_id AND x.seq = d.seq),
  moved AS (DELETE FROM messages m USING d WHERE m.room_id = d.room_id AND m.seq = d.seq RETURNING m.room_id, m.user_id, m.client_id, m.seq),
  forwarded AS (
    DELETE FROM queued_forwards q USING moved m WHERE (q.room_id, q.user_id, q.client_id) = (m.room_id, m.user_id, m.client_id))
INSERT INTO remote_authors AS a (room_id, user_id, recent_seqs)
SELECT room_id, user_id, (array_agg(seq ORDER BY seq DESC))[1 : 150] FROM moved GROUP BY room_id, user_id
ON CONFLICT (room_id, user_id) DO UPDATE
SET recent_seqs = ARRAY(SELECT DISTINCT seq FROM unnest(excluded.recent_seqs || a.recent_seqs) seq ORDER BY seq DESC LIMIT 150)

-- name: postpone_offload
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
