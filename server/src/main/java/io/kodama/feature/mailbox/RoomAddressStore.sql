-- name: insert_address
INSERT INTO room_addresses (webhook_id, token, assigned_at, language) VALUES (:webhook_id, :token, :now, :language)

-- name: list_addresses_of_room
SELECT h.*, a.token, a.alias, a.assigned_at, a.language, r.name AS room_name, r.archived_at
FROM room_addresses a JOIN webhooks h USING (webhook_id) JOIN rooms r USING (room_id)
WHERE h.room_id = :room_id ORDER BY webhook_id

-- name: list_addresses
SELECT h.*, a.token, a.alias, a.assigned_at, a.language, r.name AS room_name, r.archived_at
FROM room_addresses a JOIN webhooks h USING (webhook_id) JOIN rooms r USING (room_id)
WHERE a.webhook_id > :after ORDER BY a.webhook_id LIMIT :limit

-- name: find_addresses
SELECT h.*, a.token, a.alias, a.assigned_at, a.language, r.name AS room_name, r.archived_at
FROM room_addresses a JOIN webhooks h USING (webhook_id) JOIN rooms r USING (room_id)
WHERE a.token = ANY (:tokens) OR a.alias = ANY (:aliases) ORDER BY webhook_id

-- name: lock_address
SELECT h.room_id, a.alias FROM room_addresses a JOIN webhooks h USING (webhook_id) WHERE webhook_id = :webhook_id FOR UPDATE OF a

-- name: set_alias
UPDATE room_addresses SET alias = :alias, assigned_at = CASE WHEN :is_removal THEN assigned_at ELSE :now END WHERE webhook_id = :webhook_id

-- name: summarize_addresses
SELECT coalesce(min(h.created_at), now()) AS oldest,
  concat(max(a.assigned_at) FILTER (WHERE a.alias IS NOT NULL), '/', sum(a.webhook_id) FILTER (WHERE r.archived_at IS NOT NULL)) AS version
FROM room_addresses a JOIN webhooks h USING (webhook_id) JOIN rooms r USING (room_id)
