-- name: may_change_schema
-- Whether the database user may create tables.
SELECT has_schema_privilege(current_schema(), 'CREATE')

-- name: has_schema_history
SELECT FROM pg_class
WHERE oid = to_regclass(quote_ident(current_schema()) || '.flyway_schema_history') AND has_table_privilege(oid, 'SELECT')

-- name: list_applied_scripts
SELECT CASE WHEN success THEN script ELSE 'failed' END FROM flyway_schema_history

-- name: try_lock_migrations
-- Never waits, because a concurrent index build would wait for this statement in turn. Keepalives free the lock of a failed host.
SELECT pg_try_advisory_lock(7205759403792793692),
       set_config('tcp_keepalives_idle', '30', false), set_config('tcp_keepalives_interval', '5', false)

-- name: unlock_migrations
-- Behind a pooler, the session outlives the connection.
SELECT pg_advisory_unlock_all()

-- name: delete_failed_migrations
-- Only online migrations leave such rows, and they can be repeated.
DELETE FROM flyway_schema_history WHERE NOT success

-- name: record_upgrade
INSERT INTO installation (key, value) VALUES (:key, :value) ON CONFLICT (key) DO UPDATE SET value = excluded.value

-- name: accept_development_checksums
-- In development builds of 0.4.0, these migrations included their parts of V92.2. Repeating the backfill of V81 would undo
-- memberships that have been made direct since.
WITH accepted AS (
  UPDATE flyway_schema_history h SET checksum = c.released
  FROM (VALUES
    ('77', -2029223602, -2114997139),
    ('80', 1671641740, -718895954),
    ('81', -1202452111, 450118647),
    ('84', -1686222166, -891738240),
    ('89', -1416224951, -1373180736),
    ('90', -1679302756, -285079020),
    ('91', 734279598, 2051733653)) AS c (version, development, released)
  WHERE h.version = c.version AND h.checksum = c.development RETURNING h.version)
INSERT INTO installation (key, value) SELECT 'backfill.membership_sources', 'done' FROM accepted WHERE version = '81'
