-- name: get_usage
-- The usage of one scope, including the changes that have not been aggregated yet.
SELECT coalesce(sum(files), 0)::bigint, coalesce(sum(bytes), 0)::bigint FROM (
  SELECT files, bytes FROM file_figures WHERE kind = :kind AND id = :id
  UNION ALL SELECT files, bytes FROM file_moves
  WHERE CASE :kind WHEN 'room' THEN room_id = :id WHEN 'person' THEN user_id = :id ELSE true END) f

-- name: aggregate_usage
-- A single statement, so that readers count each file exactly once. Several servers may run it concurrently.
WITH added AS (
  DELETE FROM file_moves WHERE number IN (SELECT number FROM file_moves ORDER BY number LIMIT :limit FOR UPDATE SKIP LOCKED)
  RETURNING room_id, user_id, files, bytes)
INSERT INTO file_figures (kind, id, files, bytes)
SELECT kind, id, sum(files), sum(bytes) FROM (
  SELECT 'all' AS kind, 0 AS id, files, bytes FROM added
  UNION ALL SELECT 'room', room_id, files, bytes FROM added
  UNION ALL SELECT 'person', user_id, files, bytes FROM added) f
GROUP BY kind, id ORDER BY kind, id
ON CONFLICT (kind, id) DO UPDATE SET files = file_figures.files + excluded.files, bytes = file_figures.bytes + excluded.bytes

-- name: delete_empty_usage
DELETE FROM file_figures WHERE files = 0

-- name: delete_expired_reservations
-- Deletes the reservations of uploads whose server has crashed.
DELETE FROM arriving_files WHERE until < now()

-- name: reserve_storage
SELECT got, is_left, is_left_to_person
FROM hold_room_for_file(:file_id, :user_id, :at_least, :at_most, :seconds, :quota, :quota_per_person)

-- name: release_reservation
DELETE FROM arriving_files WHERE file_id = :file_id
