-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, body, file_ids)
SELECT 1, user_id, gen_random_uuid(), at + interval '7 days', jsonb_build_object('content', 'later', 'client_id', gen_random_uuid()), '{}' FROM owners;
