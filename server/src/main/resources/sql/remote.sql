-- Appending, reading and deleting messages when an external message store is in use. The statements that move messages
-- between the stores are in remote_moves.sql.

-- name: begin_epoch
-- The epoch keeps write numbers increasing even after a crash or a restore from backup. It counts milliseconds since
-- 2026, so many sessions that start at once do not get far ahead of the clock, and write numbers stay below
-- microseconds since 1970, which some stores require.
INSERT INTO installation (key, value) VALUES ('remote.epoch', floor(extract(epoch FROM now()) * 1000 - 1767225600000)::bigint::text)
ON CONFLICT (key) DO UPDATE SET value = greatest(installation.value::bigint + 1, excluded.value::bigint)::text

-- name: note_use
-- Records that messages are in an external store, so that servers without that store leave them alone. Has no effect
-- while or after they are moved back ('back', 'ended'): a server that still has the old setting then runs without the
-- store until its use is started again.
INSERT INTO installation (key, value) VALUES ('remote.used', 'true') ON CONFLICT DO NOTHING

-- name: is_used
SELECT EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended')

-- name: write_number
SELECT next_remote_write()

-- name: append_number
-- Also returns whether new messages go to the external store. Runs after the room locks, because a migration back to
-- the database waits for transactions that hold them.
SELECT next_remote_write(), EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value = 'true')

-- name: parts_of_rooms
-- The local messages of room ranges. A range is a number of positions after one seq, up to and including another: the
-- first ones, or the last ones, excluding expired messages. A range without local messages yields one row without a
-- message, which holds the range's bounds and the room's head.
SELECT r.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {details}, r.last_rev, r.last_seq, d.number, p.after_seq, p.up_to
FROM unnest(:room_ids::bigint[], :after_seqs::bigint[], :up_to::bigint[], :sizes::bigint[], :are_last::boolean[]) WITH ORDINALITY
  AS d (room_id, after_seq, up_to, size, is_last, number)
CROSS JOIN LATERAL (SELECT * FROM rooms WHERE room_id = d.room_id LIMIT 1) r
CROSS JOIN LATERAL (
  SELECT CASE WHEN d.is_last THEN greatest(d.after_seq, r.expired_seq, least(d.up_to, r.last_seq) - d.size) ELSE d.after_seq END
           AS after_seq,
         CASE WHEN d.is_last THEN least(d.up_to, r.last_seq) ELSE least(d.up_to, r.last_seq, d.after_seq + d.size) END AS up_to) p
LEFT JOIN LATERAL (
  SELECT * FROM messages WHERE room_id = d.room_id AND seq > p.after_seq AND seq <= p.up_to ORDER BY seq LIMIT d.size) m ON true
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = d.room_id AND seq = m.seq LIMIT 1) c ON true
ORDER BY d.number, m.seq

-- name: reactions_here
-- The reactions to the given messages that are in the database. A message without reactions yields one row without a
-- reaction.
SELECT d.room_id, d.seq, r.user_id, r.reaction, r.rev, r.is_on FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
CROSS JOIN LATERAL (SELECT FROM messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
LEFT JOIN LATERAL (
  SELECT * FROM reactions WHERE room_id = d.room_id AND seq = d.seq AND user_id BETWEEN :from_user AND :to_user
    AND rev + 0 > :after_rev AND rev + 0 <= :to_rev OFFSET 0) r ON true

-- name: remote_revs
SELECT room_id, remote_rev FROM rooms WHERE room_id = ANY (:room_ids)

-- name: changes_here
-- If there are no changes, returns one row without a change, which holds the room's head.
SELECT c.rev, c.seq, r.last_seq, r.last_rev, r.remote_rev FROM rooms r
LEFT JOIN message_changes c ON c.room_id = r.room_id AND c.rev > :after_rev AND c.rev <= :to_rev
WHERE r.room_id = :room_id

-- name: draft_states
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

-- name: ends_of_rooms
-- The last seq of each room and a write number for it. The rooms must be locked.
SELECT room_id, last_seq, next_remote_write() FROM rooms WHERE room_id = ANY (:room_ids)

-- name: unread_rooms
-- As in count_unread: the rooms with unread messages that each user is notified of, and the time from which messages
-- count.
SELECT u.user_id, m.room_id, m.read_seq, greatest(m.joined_at, :not_before::timestamptz)
FROM unnest(:user_ids::bigint[]) AS u (user_id)
CROSS JOIN LATERAL (
  SELECT m.room_id, m.read_seq, m.joined_at
  FROM room_members m
  JOIN rooms r ON r.room_id = m.room_id
  LEFT JOIN notification_settings s ON s.user_id = m.user_id
  WHERE m.user_id = u.user_id AND m.left_at IS NULL AND r.last_seq > m.read_seq
    AND coalesce(m.muted_until, '-infinity') <= :now::timestamptz AND r.last_message_at >= :not_before::timestamptz
    AND (coalesce(m.notify, s.notify, 'all') = 'all' OR r.room_type = 'direct' AND coalesce(m.notify, s.notify) = 'mentions')
  ORDER BY r.last_message_at DESC LIMIT 50) m

-- name: rooms_of_member
SELECT room_id FROM room_members WHERE user_id = :user_id AND room_id = ANY (:room_ids) AND left_at IS NULL

-- name: place_of_message
SELECT m.room_id, m.seq FROM messages m JOIN room_members p ON p.room_id = m.room_id AND p.user_id = :user_id AND p.left_at IS NULL
WHERE m.message_id = :message_id

-- name: rooms_with_messages
-- A user's rooms that have messages, most recently active first.
SELECT r.room_id, r.last_seq FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND r.last_seq > 0 ORDER BY r.last_message_at DESC, r.room_id DESC

-- name: expiry_of_room
-- The last expired seq and the retention period in days; 0 means forever. :days is the default for rooms without their
-- own period.
SELECT r.expired_seq, coalesce(t.days, :days::integer) FROM rooms r LEFT JOIN room_retention t ON t.room_id = r.room_id
WHERE r.room_id = :room_id

-- name: note_oldest
UPDATE rooms SET oldest_at = :oldest_at WHERE room_id = :room_id AND oldest_at IS DISTINCT FROM :oldest_at

-- name: left_announcements
-- Rooms in which a move was announced some time ago but did not complete.
SELECT DISTINCT room_id FROM remote_erasures WHERE number IS NULL AND since < now() - interval '5 seconds' LIMIT :limit

-- name: number_announcements
-- Turns the announcements of messages that are still in the database into erasures. The rooms must be locked.
WITH void AS (
  DELETE FROM remote_erasures e WHERE e.room_id = ANY (:room_ids) AND e.number IS NULL
    AND NOT EXISTS (SELECT FROM messages m WHERE m.room_id = e.room_id AND m.seq = e.seq))
UPDATE remote_erasures e SET number = (SELECT next_remote_write()) WHERE e.room_id = ANY (:room_ids) AND e.number IS NULL
  AND EXISTS (SELECT FROM messages m WHERE m.room_id = e.room_id AND m.seq = e.seq)

-- name: take_erasures
DELETE FROM remote_erasures WHERE (room_id, seq) IN (
  SELECT room_id, seq FROM remote_erasures WHERE number IS NOT NULL LIMIT :limit FOR UPDATE SKIP LOCKED)
RETURNING room_id, seq, number

-- name: next_deleted_room
-- A deleted room that no other server is processing.
SELECT room_id, coalesce(last_seq, 0), coalesce(last_rev, 0), held_seq, EXISTS (SELECT FROM legal_holds WHERE released_at IS NULL)
FROM deleted_rooms ORDER BY deleted_at LIMIT 1 FOR UPDATE SKIP LOCKED

-- name: hold_removed
-- Preserves the held messages of a deleted room, as the trigger does for local messages.
WITH looked_at AS (UPDATE deleted_rooms SET held_seq = :held_seq WHERE room_id = :room_id)
INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at)
SELECT room_id, seq, message_id, user_id, message_type, content, accepted_at
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :message_ids::bigint[], :user_ids::bigint[], :client_ids::uuid[],
            :types::text[], :contents::text[], :accepted::timestamptz[])
  AS d (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
WHERE message_type <> 'deleted' AND is_held(room_id, user_id)
  AND NOT EXISTS (SELECT FROM messages m WHERE m.room_id = d.room_id AND m.seq = d.seq)

-- name: forget_imported
-- The remaining data about a deleted room's messages. For local messages, triggers delete it.
DELETE FROM imported_messages WHERE room_id = :room_id AND client_id IN (
  SELECT client_id FROM imported_messages WHERE room_id = :room_id LIMIT :limit)

-- name: forget_followers
DELETE FROM thread_followers WHERE room_id = :room_id

-- name: forget_details
DELETE FROM message_changes WHERE room_id = :room_id AND seq IN (SELECT seq FROM message_changes WHERE room_id = :room_id LIMIT :limit)

-- name: forget_mentions
DELETE FROM mentions WHERE room_id = :room_id AND seq IN (SELECT seq FROM mentions WHERE room_id = :room_id LIMIT :limit)
