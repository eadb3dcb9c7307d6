-- name: insert_audit_entries
INSERT INTO audit_log (at, user_id, application, action, target, address, detail)
SELECT :now, :user_id, :application, :action, target, :address, :detail FROM unnest(:targets::text[]) AS target
