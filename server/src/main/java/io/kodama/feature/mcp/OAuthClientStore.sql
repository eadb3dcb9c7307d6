-- name: prune_oauth_clients
-- Among clients without a grant, those that expire first make room. They are the ones that were never used.
DELETE FROM oauth_clients WHERE client_id IN (
  SELECT client_id FROM oauth_clients
  WHERE expires_at <= :now OR client_id IN (
    SELECT c.client_id FROM oauth_clients c WHERE NOT EXISTS (SELECT FROM oauth_grants g WHERE g.client_id = c.client_id)
    ORDER BY c.expires_at DESC OFFSET :kept)
  FOR UPDATE SKIP LOCKED)

-- name: insert_oauth_client
INSERT INTO oauth_clients (client_id, name, redirect_uris, secret_hash, expires_at)
VALUES (:client_id, :name, :redirect_uris, :secret_hash, :expires_at)

-- name: find_oauth_client
SELECT name, redirect_uris, secret_hash FROM oauth_clients WHERE client_id = :client_id AND expires_at > :now

-- name: extend_oauth_client
UPDATE oauth_clients SET expires_at = :expires_at WHERE client_id = :client_id
