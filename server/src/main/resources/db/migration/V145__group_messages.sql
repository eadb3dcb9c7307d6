-- Existing unnamed groups keep their owner: nothing shows whether a program manages them.
ALTER TABLE rooms ADD COLUMN equal_rights boolean;
COMMENT ON COLUMN rooms.equal_rights IS 'True for a group message that was created without an owner. Has no effect once the room has a name.';
