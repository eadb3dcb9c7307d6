-- name: acquire_replica_lease
-- Concurrent servers can both succeed. The surplus lease is released later.
INSERT INTO search_replicas (instance, state)
SELECT :instance, 'building'
WHERE (SELECT count(*) FROM search_replicas
       WHERE instance <> :instance AND state <> 'failed' AND renewed_at > now() - :seconds * interval '1 s') < :replicas
ON CONFLICT (instance) DO UPDATE SET renewed_at = now()

-- name: renew_replica_lease
INSERT INTO search_replicas (instance, state) VALUES (:instance, :state)
ON CONFLICT (instance) DO UPDATE SET state = excluded.state, renewed_at = now()

-- name: release_surplus_replica_lease
-- A lease that was not renewed since this one was acquired may be this server's own, from before a crash.
DELETE FROM search_replicas own
WHERE own.instance = :instance AND :replicas <= (
  SELECT count(*) FROM search_replicas other
  WHERE other.state = 'complete' AND other.renewed_at > greatest(own.acquired_at, now() - :seconds * interval '1 s')
    AND (own.state <> 'complete' OR (other.acquired_at, other.instance) < (own.acquired_at, own.instance)))

-- name: release_replica_lease
DELETE FROM search_replicas WHERE instance = :instance

-- name: list_other_replicas
SELECT instance, state = 'complete' FROM search_replicas
WHERE instance <> :instance AND renewed_at > now() - :seconds * interval '1 s' ORDER BY instance

-- name: delete_expired_replica_leases
DELETE FROM search_replicas WHERE renewed_at < now() - interval '1 hour'
