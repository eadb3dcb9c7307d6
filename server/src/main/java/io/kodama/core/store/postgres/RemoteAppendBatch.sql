-- name: lock_rooms
-- Locks the rooms of a batch, lowest id first so that two batches cannot deadlock.
SELECT room_id FROM rooms WHERE room_id = ANY (:locked_rooms) ORDER BY room_id FOR NO KEY UPDATE

-- name: set_short_lock_timeout
-- Makes the following statements fail if a room stays locked for longer.
SET LOCAL lock_timeout = '50ms'

-- name: allocate_append_number
-- Also returns whether new messages go to the external store. Runs after the room locks, because a migration back to
-- the database waits for transactions that hold them.
SELECT next_remote_write(), EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value = 'true')

-- name: find_draft_states
-- For each draft, in batch order, which is also message order: its room's last seq, the seq of its existing message if
-- that is in the database, and whether its sender may send it. LIMIT: see append_messages.
SELECT d.place, r.last_seq, known.seq, coalesce(m.is_in, false)
FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :client_ids::uuid[], :accepted::timestamptz[]) WITH ORDINALITY
  AS d (room_id, user_id, client_id, accepted_at, place)
CROSS JOIN LATERAL (SELECT last_seq FROM rooms WHERE room_id = d.room_id LIMIT 1) r
LEFT JOIN LATERAL (
  SELECT seq FROM messages WHERE room_id = d.room_id AND user_id = d.user_id AND client_id = d.client_id LIMIT 1) known ON true
LEFT JOIN LATERAL (
  SELECT left_at IS NULL OR left_at >= d.accepted_at AS is_in FROM room_members
  WHERE room_id = d.room_id AND user_id = d.user_id LIMIT 1) m ON true
ORDER BY d.place

-- name: advance_rooms
-- Advances the rooms' heads past their new messages. If all earlier messages have expired, the first new message
-- becomes the oldest.
UPDATE rooms r SET last_seq = d.seq, last_message_at = d.newest_at,
  oldest_at = CASE WHEN r.expired_seq = r.last_seq THEN d.oldest_at ELSE r.oldest_at END
FROM unnest(:advanced_rooms::bigint[], :last_seqs::bigint[], :oldest::timestamptz[], :newest::timestamptz[])
  AS d (room_id, seq, oldest_at, newest_at)
WHERE r.room_id = d.room_id

-- name: insert_messages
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

-- name: schedule_offload
INSERT INTO remote_departures (room_id, seq) SELECT * FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
ON CONFLICT DO NOTHING

-- name: record_authors
-- The list grows at its start and is rarely cut, so that the write-ahead log usually gets only the new entries.
INSERT INTO remote_authors AS a (room_id, user_id, recent_seqs)
SELECT room_id, user_id, (array_agg(seq ORDER BY seq DESC))[1 : 150]
FROM unnest(:author_rooms::bigint[], :authors::bigint[], :author_seqs::bigint[]) AS d (room_id, user_id, seq) GROUP BY room_id, user_id
ON CONFLICT (room_id, user_id) DO UPDATE
SET recent_seqs = (excluded.recent_seqs || a.recent_seqs)[1 : CASE WHEN cardinality(a.recent_seqs) < 150 THEN 150 ELSE 100 END]

-- name: record_slow_mode_posts
SELECT record_slow_mode_post(room_id, user_id, client_id, accepted_at)
FROM unnest(:post_rooms::bigint[], :post_users::bigint[], :post_clients::uuid[], :post_times::timestamptz[])
  AS d (room_id, user_id, client_id, accepted_at)
WHERE (SELECT slow_mode_s FROM rooms WHERE room_id = d.room_id) > 0
