-- Skips the update of a room that the transaction has already changed. Even an UPDATE of no rows runs the statement triggers of rooms.
CREATE OR REPLACE FUNCTION change_state_rev_of_rows() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    PERFORM change_state_rev(ARRAY[room_id]) FROM rooms WHERE room_id = NEW.room_id AND state_rev <> current_state_rev();
  ELSIF TG_TABLE_NAME = 'room_members' THEN
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed WHERE left_at IS NULL));
  ELSE
    PERFORM change_state_rev(ARRAY(SELECT room_id FROM changed));
  END IF;
  RETURN NULL;
END $$;
