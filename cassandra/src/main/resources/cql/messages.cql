-- All that is said to Cassandra. Every write carries a number as its timestamp: the greater one wins, whatever any clock
-- says and whichever arrives last. A row is always written whole, so that it never is a mixture of two.

-- name: create_keyspace
CREATE KEYSPACE IF NOT EXISTS {keyspace} WITH replication = {replication}

-- name: create_messages
-- Messages in their present state, ten thousand seq of a room in a partition. details is all besides the text, as JSON (Details),
-- and empty for most. The table's id follows from its name, so that servers which make it at the same moment make the same one.
CREATE TABLE IF NOT EXISTS {keyspace}.messages (
  room bigint, part bigint, seq bigint,
  message_id bigint, user_id bigint, client_id uuid, sent_at timestamp, type text, content text, details text,
  PRIMARY KEY ((room, part), seq)
) WITH id = {id of messages}

-- name: add_details
-- To a table that was made without.
ALTER TABLE {keyspace}.messages ADD details text

-- name: create_changes
-- Which message had a rev when it was put, ten thousand rev of a room in a partition. A line stays when its message changes again:
-- taking it away would leave a tombstone.
CREATE TABLE IF NOT EXISTS {keyspace}.changes (
  room bigint, part bigint, rev bigint, seq bigint,
  PRIMARY KEY ((room, part), rev)
) WITH id = {id of changes}

-- name: create_client_ids
-- Where a message may stand whose sender gave it a certain id: a million seq of a room in a partition, 64 bits of a hash,
-- and a seq. What comes to no commit leaves lines here that lead to other messages, or nowhere. Not compressed: hashes
-- hardly shrink, and each new message would have a block of them unpacked.
CREATE TABLE IF NOT EXISTS {keyspace}.client_ids (
  room bigint, span bigint, id bigint, seq bigint,
  PRIMARY KEY ((room, span), id, seq)
) WITH id = {id of client_ids} AND compression = {}

-- name: put_message
INSERT INTO {keyspace}.messages (room, part, seq, message_id, user_id, client_id, sent_at, type, content, details)
VALUES (:room, :part, :seq, :message_id, :user_id, :client_id, :sent_at, :type, :content, :details) USING TIMESTAMP :number

-- name: put_client_id
INSERT INTO {keyspace}.client_ids (room, span, id, seq) VALUES (:room, :span, :id, :seq) USING TIMESTAMP :number

-- name: put_change
INSERT INTO {keyspace}.changes (room, part, rev, seq) VALUES (:room, :part, :rev, :seq) USING TIMESTAMP :number

-- name: run
SELECT room, seq, message_id, user_id, client_id, sent_at, type, content, details
FROM {keyspace}.messages WHERE room = :room AND part = :part AND seq >= :from_seq AND seq <= :to_seq

-- name: at
SELECT room, seq, message_id, user_id, client_id, sent_at, type, content, details
FROM {keyspace}.messages WHERE room = :room AND part = :part AND seq IN :seqs

-- name: changes
SELECT rev, seq FROM {keyspace}.changes WHERE room = :room AND part = :part AND rev > :after_rev AND rev <= :to_rev

-- name: find
SELECT room, seq FROM {keyspace}.client_ids WHERE room = :room AND span = :span AND id IN :ids

-- name: erase
-- Writes over the text and leaves no tombstone, past which every later reader would have to go. No message has no type.
UPDATE {keyspace}.messages USING TIMESTAMP :number SET type = '', content = '', details = ''
WHERE room = :room AND part = :part AND seq = :seq

-- name: forget_messages
DELETE FROM {keyspace}.messages USING TIMESTAMP :number WHERE room = :room AND part = :part

-- name: forget_changes
DELETE FROM {keyspace}.changes USING TIMESTAMP :number WHERE room = :room AND part = :part

-- name: forget_client_ids
DELETE FROM {keyspace}.client_ids USING TIMESTAMP :number WHERE room = :room AND span = :span

-- name: answers
-- Whether enough nodes are there for everything else.
SELECT seq FROM {keyspace}.client_ids WHERE room = 0 AND span = 0 AND id = 0
