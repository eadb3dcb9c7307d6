-- name: list_findings
-- Omits the problems that only a newer release knows.
SELECT node, problem, detail, cause, since, seen_at FROM health_findings WHERE problem = ANY (:known::text[]) ORDER BY since, node, problem

-- name: delete_findings
DELETE FROM health_findings WHERE CASE WHEN node = :node THEN problem <> ALL (:current::text[]) ELSE seen_at < :expired END

-- name: put_finding
INSERT INTO health_findings (node, problem, detail, cause, since, seen_at)
SELECT :node, :problem, :detail, :cause, :since, :now
WHERE NOT EXISTS (SELECT FROM health_findings WHERE node = :node AND problem = :problem AND seen_at > :fresh)
ON CONFLICT (node, problem) DO UPDATE SET detail = excluded.detail, cause = excluded.cause, since = excluded.since, seen_at = excluded.seen_at
