-- name: attach_store
INSERT INTO installation (key, value) VALUES ('remote.used', 'true') ON CONFLICT (key) DO UPDATE SET value = excluded.value

-- name: begin_move_back
UPDATE installation SET value = 'back' WHERE key = 'remote.used' AND value = 'true'

-- name: get_newest_transaction
SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint

-- name: are_older_transactions_finished
-- Whether all transactions before this one have finished. Transactions that have not written anything are ignored.
SELECT pg_snapshot_xmin(pg_current_snapshot())::text::bigint >= :transaction

-- name: find_next_local_message
SELECT room_id, seq FROM messages WHERE (room_id, seq) > (:room_id, :seq) ORDER BY room_id, seq LIMIT 1

-- name: list_unscheduled_messages
-- Local messages that no server is scheduled to move.
SELECT m.seq FROM messages m WHERE m.room_id = :room_id AND m.seq BETWEEN :from_seq AND :to_seq
  AND NOT EXISTS (SELECT FROM remote_departures x WHERE x.room_id = m.room_id AND x.seq = m.seq)

-- name: find_next_position
-- The next position of a message in either store, and its room's last seq.
SELECT room_id, CASE WHEN room_id = :room_id THEN :seq::bigint ELSE 0 END + 1, last_seq FROM rooms
WHERE room_id >= :room_id AND last_seq > CASE WHEN room_id = :room_id THEN :seq::bigint ELSE 0 END ORDER BY room_id LIMIT 1

-- name: list_local_seqs
SELECT seq FROM messages WHERE room_id = :room_id AND seq BETWEEN :from_seq AND :to_seq

-- name: count_local_remaining
-- The number of messages to move to the external store. Large numbers are estimates.
SELECT CASE WHEN reltuples < 100000 THEN (SELECT count(*) FROM movable_messages m
    WHERE NOT EXISTS (SELECT FROM remote_departures x WHERE x.room_id = m.room_id AND x.seq = m.seq))
  ELSE greatest(0, reltuples - (SELECT reltuples FROM pg_class WHERE oid = 'remote_departures'::regclass))::bigint END
FROM pg_class WHERE oid = 'messages'::regclass

-- name: count_remote_remaining
-- The number of messages to move back to the database. Large numbers are estimates.
SELECT greatest(0, (SELECT coalesce(sum(last_seq), 0) FROM rooms) - CASE WHEN reltuples < 100000
    THEN (SELECT count(*) FROM messages m WHERE EXISTS (SELECT FROM rooms r WHERE r.room_id = m.room_id)) ELSE reltuples::bigint END)::bigint
FROM pg_class WHERE oid = 'messages'::regclass

-- name: detach_store
WITH staying AS (DELETE FROM remote_departures)
UPDATE installation SET value = 'ended' WHERE key = 'remote.used'
