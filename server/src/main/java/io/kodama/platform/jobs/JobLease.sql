-- name: acquire_lease
-- NOT EXISTS keeps the statement read-only while another process holds the lease.
INSERT INTO job_leases AS l (job, holder, expires_at)
SELECT :job, :holder::uuid, now() + :millis * interval '1 ms'
WHERE NOT EXISTS (SELECT FROM job_leases WHERE job = :job AND holder <> :holder::uuid AND expires_at > now())
ON CONFLICT (job) DO UPDATE SET holder = excluded.holder, expires_at = excluded.expires_at
WHERE l.holder = excluded.holder OR l.expires_at <= now()
