-- name: begin_epoch
-- The epoch keeps write numbers increasing even after a crash or a restore from backup. It counts milliseconds since
-- 2026, so many sessions that start at once do not get far ahead of the clock, and write numbers stay below
-- microseconds since 1970, which some stores require.
INSERT INTO installation (key, value) VALUES ('remote.epoch', floor(extract(epoch FROM now()) * 1000 - 1767225600000)::bigint::text)
ON CONFLICT (key) DO UPDATE SET value = greatest(installation.value::bigint + 1, excluded.value::bigint)::text

-- name: mark_store_used
-- Records that messages are in an external store, so that servers without that store leave them alone. Has no effect
-- while or after they are moved back ('back', 'ended'): a server that still has the old setting then runs without the
-- store until its use is started again.
INSERT INTO installation (key, value) VALUES ('remote.used', 'true') ON CONFLICT DO NOTHING

-- name: allocate_write_number
SELECT next_remote_write()
