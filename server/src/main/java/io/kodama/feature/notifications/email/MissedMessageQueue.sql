-- name: lock_missed_scan
SELECT pg_try_advisory_xact_lock(7205759403792793664)

-- name: scan_missed_messages
-- Advances the checkpoints and queues the unread mentions and direct messages that they pass. Waits for keyword matching.
WITH changed AS (
  SELECT r.room_id, {notification_type} = 'direct' AS is_direct, h.last_seq, h.last_rev, coalesce(c.rev, h.last_rev) AS rev,
    CASE WHEN r.last_message_at >= :not_before THEN coalesce(c.seq, 0) ELSE r.last_seq END AS seq
  FROM rooms r LEFT JOIN missed_message_checkpoints c ON c.room_id = r.room_id
  LEFT JOIN keyword_checkpoints k ON k.room_id = r.room_id
  CROSS JOIN LATERAL (SELECT least(r.last_seq, k.seq) AS last_seq, least(r.last_rev, k.rev) AS last_rev) h
  WHERE h.last_seq > coalesce(c.seq, 0) OR h.last_rev > c.rev
), advanced AS (
  INSERT INTO missed_message_checkpoints (room_id, seq, rev) SELECT room_id, last_seq, last_rev FROM changed
  ON CONFLICT (room_id) DO UPDATE SET seq = excluded.seq, rev = excluded.rev
), mentioned AS (
  SELECT n.* FROM changed c CROSS JOIN LATERAL (
    SELECT * FROM mentions WHERE room_id = c.room_id AND seq > c.seq
    UNION SELECT * FROM mentions e WHERE room_id = c.room_id AND rev > c.rev AND rev <= c.last_rev
      AND NOT EXISTS (SELECT FROM mentions b WHERE b.room_id = e.room_id AND b.seq = e.seq AND b.user_id = 0 AND coalesce(b.rev, 0) < e.rev)) n
  WHERE NOT c.is_direct AND n.is_on AND n.seq <= c.last_seq AND n.position IS DISTINCT FROM 0
), candidates AS (
  SELECT m.user_id, m.room_id, m.notify, m.muted_until, n.seq - 1 AS after_seq, n.seq AS to_seq
  FROM mentioned n CROSS JOIN LATERAL (
    SELECT * FROM room_members WHERE room_id = n.room_id AND user_id = n.user_id
    UNION ALL SELECT * FROM room_members p WHERE room_id = n.room_id AND n.user_id = 0
      AND NOT EXISTS (SELECT FROM mentions b WHERE b.room_id = n.room_id AND b.seq = n.seq AND b.user_id = p.user_id AND b.is_on)) m
  WHERE m.left_at IS NULL AND m.user_id IS DISTINCT FROM n.author_id AND coalesce(n.position, n.seq) > coalesce(m.mention_floor, m.read_seq)
  UNION ALL
  SELECT m.user_id, m.room_id, m.notify, m.muted_until, c.seq, c.last_seq
  FROM changed c JOIN room_members m ON m.room_id = c.room_id
  WHERE c.is_direct AND m.left_at IS NULL AND c.last_seq > c.seq AND (m.read_seq < c.last_seq
    OR EXISTS (SELECT FROM message_changes x WHERE x.room_id = c.room_id AND x.seq > c.seq AND x.thread_seq IS NOT NULL))
), queued AS (
  INSERT INTO missed_messages (user_id, room_id, after_seq, to_seq, not_before, due_at)
  SELECT c.user_id, c.room_id, c.after_seq, c.to_seq, :not_before::timestamptz, :due_at::timestamptz
  FROM candidates c JOIN users u ON u.user_id = c.user_id
  LEFT JOIN notification_settings s ON s.user_id = c.user_id
  LEFT JOIN email_recipients e ON e.user_id = c.user_id
  WHERE u.email IS NOT NULL AND NOT u.deactivated AND NOT u.is_bot AND e.enabled IS NOT FALSE
    AND coalesce(c.notify, s.notify, 'all') <> 'none' AND (c.muted_until > :now) IS NOT TRUE
  RETURNING user_id
)
INSERT INTO email_recipients (user_id) SELECT DISTINCT user_id FROM queued ORDER BY user_id ON CONFLICT DO NOTHING

-- name: prune_missed_messages
WITH deleted_checkpoints AS (DELETE FROM missed_message_checkpoints c WHERE NOT EXISTS (SELECT FROM rooms r WHERE r.room_id = c.room_id))
DELETE FROM missed_messages WHERE missed_id IN (
  SELECT missed_id FROM missed_messages WHERE missed_id IN (
    SELECT missed_id FROM (SELECT missed_id, due_at, row_number() OVER (PARTITION BY user_id ORDER BY due_at DESC) AS number FROM missed_messages) q
    WHERE due_at < :before OR number > :max_entries)
  FOR UPDATE SKIP LOCKED)

-- name: lease_email_recipient
UPDATE email_recipients SET next_at = :until WHERE user_id = (
  SELECT user_id FROM email_recipients e
  WHERE next_at <= :now AND EXISTS (SELECT FROM missed_messages q WHERE q.user_id = e.user_id AND q.due_at <= :now)
  ORDER BY next_at LIMIT 1 FOR UPDATE SKIP LOCKED)
RETURNING user_id, unsubscribe_token

-- name: list_missed_messages
SELECT q.missed_id AS id, q.room_id, q.after_seq AS after, q.to_seq AS up_to, q.not_before, q.due_at, r.name AS room_name, q.notice
FROM missed_messages q LEFT JOIN rooms r ON r.room_id = q.room_id
WHERE q.user_id = :user_id ORDER BY q.due_at, q.missed_id LIMIT :limit

-- name: filter_missed_messages
-- The ordinals of the messages that the user has not read and may still be notified of. :thread_seqs is set for replies that only
-- their thread shows. A mention that an edit added can be unread behind the read marker. Health notifications have their own email.
-- The read marker says nothing about what happened to a request after it was sent.
-- The second column is the user who added the mention by an edit. In a note, that need not be the author.
SELECT d.number, e.author_id
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :thread_seqs::bigint[], :author_ids::bigint[], :client_ids::uuid[], :times::timestamptz[],
  :entry_ids::bigint[], :are_notices::boolean[])
  WITH ORDINALITY AS d (room_id, seq, thread_seq, author_id, client_id, written_at, missed_id, is_backend_notice, number)
LEFT JOIN missed_messages q ON q.missed_id = d.missed_id
JOIN rooms r ON r.room_id = d.room_id
JOIN room_members m ON m.room_id = d.room_id AND m.user_id = :user_id AND m.left_at IS NULL
LEFT JOIN notification_settings s ON s.user_id = m.user_id
LEFT JOIN thread_followers t ON t.room_id = d.room_id AND t.thread_seq = d.thread_seq AND t.user_id = m.user_id
CROSS JOIN LATERAL (
  SELECT d.seq > CASE WHEN d.thread_seq IS NULL THEN greatest(m.read_seq, m.furthest_seq) ELSE coalesce(t.read_seq, 0) END AS is_unread) x
LEFT JOIN LATERAL (
  SELECT author_id FROM mentions WHERE q.notice IS NULL AND room_id = d.room_id AND seq = d.seq AND user_id IN (0, m.user_id) AND is_on
    AND rev IS NOT NULL AND position > 0 AND author_id <> m.user_id ORDER BY rev LIMIT 1) e ON true
WHERE coalesce(m.notify, s.notify, 'all') <> 'none' AND (m.muted_until > :now) IS NOT TRUE
  AND CASE WHEN q.notice = 'sent' THEN x.is_unread WHEN q.notice IS NOT NULL THEN NOT EXISTS (
    SELECT FROM message_responses WHERE room_id = d.room_id AND seq = d.seq AND user_id = m.user_id AND kind = '/confirmation' AND choices <> 0)
  ELSE coalesce(e.author_id, d.author_id) <> m.user_id AND d.written_at >= m.joined_at
  AND (d.is_backend_notice OR NOT EXISTS (SELECT FROM user_blocks b WHERE b.user_id = m.user_id AND b.blocked_id IN (d.author_id, e.author_id)))
  AND NOT EXISTS (SELECT FROM installation WHERE key = 'health.sender' AND value = d.author_id::text)
  AND (e.author_id IS NOT NULL OR NOT EXISTS (SELECT FROM imported_messages i WHERE i.room_id = d.room_id AND i.client_id = d.client_id))
  AND ({notification_type} = 'direct' AND x.is_unread AND (d.thread_seq IS NULL OR t.follows) OR EXISTS (
    SELECT FROM mentions n WHERE n.room_id = d.room_id AND n.seq = d.seq AND n.user_id IN (0, m.user_id) AND n.is_on
      AND (x.is_unread OR n.rev IS NOT NULL) AND coalesce(n.position, n.seq) > coalesce(m.mention_floor, m.read_seq)
      AND (n.seq = ANY (m.seen_mentions)) IS NOT TRUE)) END

-- name: filter_paused_series
-- The first ordinal of each room that may still notify the user.
SELECT min(d.number) FROM unnest(:room_ids::bigint[]) WITH ORDINALITY AS d (room_id, number)
JOIN room_members m ON m.room_id = d.room_id AND m.user_id = :user_id AND m.left_at IS NULL
LEFT JOIN notification_settings s ON s.user_id = m.user_id
WHERE coalesce(m.notify, s.notify, 'all') <> 'none' AND (m.muted_until > :now) IS NOT TRUE
GROUP BY d.room_id ORDER BY 1

-- name: release_email_recipient
WITH deleted AS (DELETE FROM missed_messages WHERE missed_id = ANY (:done_ids))
UPDATE email_recipients SET next_at = :next_at WHERE user_id = :user_id AND next_at = :until

-- name: get_backlog
SELECT count(*), min(q.due_at), min(greatest(q.due_at, e.next_at, :now)) FROM missed_messages q JOIN email_recipients e USING (user_id)
