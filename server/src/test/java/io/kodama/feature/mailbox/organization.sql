-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO room_addresses (webhook_id, token, assigned_at, language) SELECT webhook_id, webhook_id, created_at, 'en' FROM webhooks;
