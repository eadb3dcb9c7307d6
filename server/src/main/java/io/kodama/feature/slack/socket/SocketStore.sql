-- name: insert_ticket
-- Keeps only the token's newest tickets.
WITH old AS (DELETE FROM bot_socket_tickets WHERE hash IN (
  SELECT hash FROM bot_socket_tickets WHERE token_id = :token_id ORDER BY expires_at DESC OFFSET :kept))
INSERT INTO bot_socket_tickets (hash, token_id, expires_at) VALUES (:hash, :token_id, :expires_at)

-- name: redeem_ticket
DELETE FROM bot_socket_tickets k USING bot_tokens t WHERE k.hash = :hash AND k.expires_at > :now AND t.token_id = k.token_id
RETURNING t.user_id, t.token_id

-- name: filter_valid_tokens
SELECT t.token_id FROM bot_tokens t JOIN bots b USING (user_id) JOIN users u USING (user_id)
WHERE t.token_id = ANY (:token_ids) AND t.ended_at IS NULL AND b.protocol = 'slack' AND b.url IS NULL AND NOT u.deactivated

-- name: insert_call
INSERT INTO bot_socket_calls (token_id, type, payload, expires_at)
VALUES (:token_id, :type, :payload, now() + :millis * interval '1 ms') RETURNING call_id

-- name: claim_calls
UPDATE bot_socket_calls SET claimed = true WHERE call_id IN (
  SELECT call_id FROM bot_socket_calls WHERE token_id = ANY (:token_ids) AND NOT claimed AND expires_at > now() FOR UPDATE SKIP LOCKED)
RETURNING call_id, token_id, type, payload

-- name: set_response
UPDATE bot_socket_calls SET response = :response WHERE call_id = :call_id

-- name: find_response
SELECT response FROM bot_socket_calls WHERE call_id = :call_id AND response IS NOT NULL

-- name: delete_call
DELETE FROM bot_socket_calls WHERE call_id = :call_id RETURNING claimed

-- name: delete_abandoned_calls
DELETE FROM bot_socket_calls WHERE expires_at < now() - interval '1 minute'
