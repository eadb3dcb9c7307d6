-- name: save_export_run
INSERT INTO export_runs (export_id, format, state, claimed, rooms, all_rooms, messages, updated_at)
VALUES (:export_id, :format, :state, :claimed, :rooms, :all_rooms, :messages, :now)
ON CONFLICT (export_id) DO UPDATE SET state = excluded.state, claimed = excluded.claimed, rooms = excluded.rooms,
  all_rooms = excluded.all_rooms, messages = excluded.messages, updated_at = excluded.updated_at

-- name: find_export_run
SELECT format, state, claimed, rooms, all_rooms, messages, updated_at FROM export_runs WHERE export_id = :export_id

-- name: claim_export_run
UPDATE export_runs SET claimed = true, updated_at = :now WHERE export_id = :export_id AND NOT claimed

-- name: delete_old_runs
DELETE FROM export_runs WHERE updated_at < now() - interval '7 days'
