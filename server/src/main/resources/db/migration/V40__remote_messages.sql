-- Any message may lie in the remote store (RemoteMessageStore), with all that happened to it, and not only a plain one. It is here while
-- it is changed, and for a while after.

ALTER SEQUENCE plain_writes RENAME TO remote_writes;
UPDATE installation SET key = replace(key, 'plain.', 'remote.') WHERE key IN ('plain.epoch', 'plain.used');
DROP FUNCTION next_plain_write();
CREATE FUNCTION next_remote_write() RETURNS bigint LANGUAGE sql VOLATILE
RETURN (SELECT value::bigint FROM installation WHERE key = 'remote.epoch') * 1000 + nextval('remote_writes');

-- Without a number: a message is about to be put there. If that comes to no commit the row is left, and gets its number.
ALTER TABLE plain_erasures RENAME TO remote_erasures;
ALTER TABLE remote_erasures ALTER COLUMN number DROP NOT NULL, ADD COLUMN since timestamptz NOT NULL DEFAULT now();

-- Messages here that are to go there.
CREATE TABLE remote_departures (
  room_id bigint      NOT NULL,
  seq     bigint      NOT NULL,
  since   timestamptz NOT NULL DEFAULT now(),      -- from when its stay is counted
  PRIMARY KEY (room_id, seq)
);
CREATE INDEX remote_departures_since ON remote_departures (since);

ALTER TABLE deleted_rooms ADD COLUMN last_rev bigint;

-- Messages that may go. Those stay that are pinned or saved, that name everybody, that an edit made name somebody who is yet to be told,
-- and that have more reactions than one row there should hold.
DROP VIEW plain_rows;
CREATE VIEW movable_messages AS
SELECT m.room_id, m.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at FROM messages m
WHERE EXISTS (SELECT FROM rooms r WHERE r.room_id = m.room_id)
  AND NOT EXISTS (SELECT FROM saved_messages s WHERE s.room_id = m.room_id AND s.seq = m.seq)
  AND NOT EXISTS (
    SELECT FROM message_changes c WHERE c.room_id = m.room_id AND c.seq = m.seq AND (c.pinned_at IS NOT NULL
      OR EXISTS (SELECT FROM reactions r WHERE r.room_id = c.room_id AND r.seq = c.seq OFFSET 200)
      OR EXISTS (
        SELECT FROM mentions n WHERE n.room_id = c.room_id AND n.seq = c.seq AND n.is_on
          AND (n.user_id = 0 OR n.rev > (SELECT f.rev FROM followers f WHERE f.name = 'push' AND f.room_id = n.room_id)))));

-- A message that lies there keeps this row where threads, lists of files or unread counts look for it. What they need of the message:
ALTER TABLE message_changes ADD COLUMN sent_by bigint, ADD COLUMN sent_at timestamptz;
