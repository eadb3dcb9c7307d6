-- When the oldest message that is left of a room was accepted, if that lies elsewhere (V38). By itself, because whoever writes a message
-- locks its room first, and then what V38 locks.
ALTER TABLE rooms ADD COLUMN oldest_at timestamptz;
