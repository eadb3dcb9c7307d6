-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO legal_holds (user_id, name, reason, created_at) SELECT id, 'case', 'litigation', at FROM ids WHERE id % 100 = 0;
INSERT INTO room_retention SELECT room_id, 365 FROM rooms WHERE room_id > 30;
