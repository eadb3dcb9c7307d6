-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO emoji SELECT 'emoji' || id, md5(id::text), 'image/png', '', id, at FROM ids WHERE id % 100 = 0;
