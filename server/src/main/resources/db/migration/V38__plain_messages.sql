-- Plain messages may lie in a store of their own (PlainMessageStore). This database goes on saying which messages there are, and what
-- has a row in messages is read here. Where there is no such store, nothing of this is ever written.

-- Writes to that store are numbered, and the greater number wins. Those of two writes to one room are taken under the room's lock. A
-- crash may take back what a sequence gave out last, so there are epochs too: each session begins one before its first write.
CREATE SEQUENCE plain_writes;
CREATE FUNCTION next_plain_write() RETURNS bigint LANGUAGE sql VOLATILE
RETURN (SELECT value::bigint FROM installation WHERE key = 'plain.epoch') * 1000 + nextval('plain_writes');

-- Places whose text is to be taken out of that store, since they have a row here.
CREATE TABLE plain_erasures (
  room_id bigint NOT NULL,
  seq     bigint NOT NULL,
  number  bigint NOT NULL,                         -- of the write that erases it
  PRIMARY KEY (room_id, seq)
);

-- Messages here that might as well lie there: nothing ever happened with them, and nobody has them on a list.
CREATE VIEW plain_rows AS
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at FROM messages m
WHERE NOT EXISTS (SELECT FROM message_changes c WHERE c.room_id = m.room_id AND c.seq = m.seq)
  AND NOT EXISTS (SELECT FROM saved_messages s WHERE s.room_id = m.room_id AND s.seq = m.seq)
  AND NOT EXISTS (SELECT FROM thread_followers f WHERE f.room_id = m.room_id AND f.thread_seq = m.seq);

-- What is to be removed of a deleted room there.
ALTER TABLE deleted_rooms
  ADD COLUMN last_seq bigint,                      -- its end; null: nothing lies there
  ADD COLUMN held_seq bigint NOT NULL DEFAULT 0;   -- up to where what a legal hold keeps was taken out

-- Messages that move between the two places are neither removed nor lost to a hold: whoever moves them says so. Last, because messages
-- wait for this lock.
CREATE OR REPLACE TRIGGER messages_removed AFTER DELETE ON messages REFERENCING OLD TABLE AS gone FOR EACH STATEMENT
  WHEN (current_setting('kodama.moving', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION forget_message_changes();
CREATE OR REPLACE TRIGGER messages_removed_under_hold AFTER DELETE ON messages REFERENCING OLD TABLE AS gone FOR EACH STATEMENT
  WHEN (current_setting('kodama.moving', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION hold_removed_messages();
CREATE OR REPLACE TRIGGER imported_messages_removed AFTER DELETE ON messages REFERENCING OLD TABLE AS gone FOR EACH STATEMENT
  WHEN (current_setting('kodama.moving', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION forget_imported_messages();
