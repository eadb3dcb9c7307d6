INSERT INTO room_models SELECT room_id, false FROM rooms WHERE room_id > 30;
