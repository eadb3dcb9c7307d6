-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO calls (call_id, room_id, starter_id, user_ids, ringing_ids) SELECT id, id, id, ARRAY[id], '{}' FROM ids WHERE id % 10 = 1 AND id <= $n / 2;
INSERT INTO call_participants (call_id, user_id, device_id, session_id, position, member_since)
SELECT call_id, user_id, 'laptop', call_id, 1, joined_at FROM calls JOIN room_members USING (room_id) WHERE user_id = starter_id;
