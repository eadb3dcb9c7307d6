-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO sidebars SELECT user_id, 1, '{"sections":[],"favorites":["1"]}' FROM owners WHERE id >= 12;
