-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO scim_users (user_id, modified_at) SELECT id, at FROM ids WHERE id % 4 = 2;
