-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO ldap_users (user_id, external_id, login) SELECT id, id, id FROM ids WHERE id % 4 = 1;
