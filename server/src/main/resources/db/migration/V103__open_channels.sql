CREATE TABLE default_channels (room_id bigint PRIMARY KEY REFERENCES rooms ON DELETE CASCADE);
COMMENT ON TABLE default_channels IS 'The public channels that every new account joins. Owner: core.room.';

CREATE TRIGGER log_room_type AFTER UPDATE OF room_type ON rooms FOR EACH ROW EXECUTE FUNCTION log_room_change('room_access');
COMMENT ON TRIGGER log_room_type ON rooms IS 'Logs the topic room_access.';

-- Notes to self are a direct room whose pair is one user.
ALTER TABLE rooms DROP CONSTRAINT rooms_pair;
ALTER TABLE rooms ADD CONSTRAINT rooms_pair CHECK (CASE WHEN room_type = 'direct' THEN direct_low <= direct_high AND name IS NULL
                                                        ELSE direct_low IS NULL AND direct_high IS NULL END IS TRUE) NOT VALID;
