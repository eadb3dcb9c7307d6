-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO drafts SELECT user_id, 1, id, id, '{"content": "draft"}', NULL, '{}', '{}', '{}' FROM owners;
