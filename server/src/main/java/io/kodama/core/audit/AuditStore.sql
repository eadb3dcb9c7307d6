-- name: list_audit_entries
-- Newest first. :before is the last number of the previous page, or the maximum value. :person matches the actor or the
-- target. A null :action matches all actions.
SELECT number, at, user_id, application, action, target, address, detail FROM audit_log
WHERE number < :before AND at >= :since AND at < :until AND (:action::text IS NULL OR action = :action)
  AND (:person::bigint IS NULL OR user_id = :person OR target = :person::bigint::text)
ORDER BY number DESC LIMIT :limit
