-- name: try_lock_incidents
SELECT pg_try_advisory_xact_lock(7205759403792793677)

-- name: list_incidents
SELECT problem, absent_since FROM health_incidents WHERE problem = ANY (:known::text[]) ORDER BY problem

-- name: put_incident
INSERT INTO health_incidents (problem, absent_since) VALUES (:problem, :absent_since)
ON CONFLICT (problem) DO UPDATE SET absent_since = excluded.absent_since

-- name: delete_incident
DELETE FROM health_incidents WHERE problem = :problem

-- name: list_administrators
SELECT u.user_id, u.email,
  coalesce(e.language, (SELECT language FROM push_devices d WHERE d.user_id = u.user_id ORDER BY created_at DESC LIMIT 1), 'en')
FROM users u LEFT JOIN email_recipients e ON e.user_id = u.user_id
WHERE u.is_admin AND NOT u.deactivated AND NOT u.former ORDER BY u.user_id
