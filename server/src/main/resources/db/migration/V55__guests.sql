-- A guest sees only their own rooms and the members of those rooms. An account is deactivated at expires_at.
ALTER TABLE users ADD COLUMN is_guest boolean NOT NULL DEFAULT false, ADD COLUMN expires_at timestamptz;

ALTER TABLE users ADD CONSTRAINT guest_is_not_admin CHECK (NOT (is_guest AND is_admin));
CREATE INDEX users_guests ON users (user_id) WHERE is_guest AND NOT deactivated;
CREATE INDEX users_expiry ON users (expires_at) WHERE expires_at IS NOT NULL AND NOT deactivated;

-- An invitation that creates guest accounts, which expire guest_seconds after their registration.
ALTER TABLE codes ADD COLUMN for_guests boolean NOT NULL DEFAULT false, ADD COLUMN guest_seconds bigint;

-- The users that a viewer sees if the viewer is a guest. A pair has one row for each room that they share.
CREATE VIEW room_peers AS
SELECT own.user_id AS viewer_id, other.user_id
FROM room_members own JOIN room_members other ON other.room_id = own.room_id AND other.left_at IS NULL WHERE own.left_at IS NULL
UNION ALL
SELECT user_id, user_id FROM users;

-- The authors of the messages in the external message store, which has no index by author. The authors of its existing messages are
-- unknown, so every current and former member counts as one.
CREATE TABLE remote_authors (
  room_id bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  user_id bigint NOT NULL,
  PRIMARY KEY (room_id, user_id)
);
INSERT INTO remote_authors SELECT room_id, user_id FROM room_members JOIN rooms USING (room_id)
WHERE last_seq > 0 AND EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended');
