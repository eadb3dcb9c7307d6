-- name: list_unread_members
-- For each room, the next members whose read marker is before a message. Omits rooms without any. After the first page,
-- the rest of a room that has many more members than the server has devices is found from the devices.
SELECT d.room_id, m.user_ids
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :after_users::bigint[]) AS d (room_id, seq, after_user)
CROSS JOIN LATERAL (
  SELECT d.after_user > 0 AND NOT EXISTS (
    SELECT FROM push_devices ORDER BY user_id
    OFFSET (SELECT greatest(50, members_count / 4) FROM rooms WHERE room_id = d.room_id)) AS has_few_devices
  OFFSET 0) s
CROSS JOIN LATERAL (
  SELECT array_agg(user_id) AS user_ids FROM (
    (SELECT user_id FROM room_members
     WHERE NOT s.has_few_devices AND room_id = d.room_id AND user_id > d.after_user AND left_at IS NULL AND read_seq < d.seq
     ORDER BY user_id LIMIT :limit)
    UNION ALL
    (SELECT v.user_id FROM (SELECT DISTINCT user_id FROM push_devices WHERE s.has_few_devices AND user_id > d.after_user ORDER BY user_id) v
     CROSS JOIN LATERAL (SELECT left_at, read_seq FROM room_members WHERE room_id = d.room_id AND user_id = v.user_id LIMIT 1) member
     WHERE member.left_at IS NULL AND member.read_seq < d.seq
     ORDER BY v.user_id LIMIT :limit)) page) m
WHERE m.user_ids IS NOT NULL

-- name: list_push_candidates
-- The devices of those given members who have notifications enabled for their room, with the settings that determine which
-- messages count. LIMIT and OFFSET keep each subquery an index lookup.
SELECT * FROM (
  SELECT m.room_id, m.user_id, d.device_id, d.kind, u.username_key,
         CASE WHEN greatest(m.muted_until, o.paused_until) > :now THEN 'none'
      ELSE notification_level(m.notify, s.notify, o.large_channel_level, {notification_type}, r.members_count) END AS notify,
         greatest(m.read_seq, m.furthest_seq) AS read_seq, m.joined_at, {keyword_seqs}
  FROM unnest(:room_ids::bigint[], :user_ids::bigint[]) AS t (room_id, user_id)
  CROSS JOIN LATERAL (SELECT user_id, device_id, kind FROM push_devices WHERE user_id = t.user_id OFFSET 0) d
  CROSS JOIN LATERAL (SELECT * FROM room_members WHERE room_id = t.room_id AND user_id = d.user_id AND left_at IS NULL LIMIT 1) m
  CROSS JOIN LATERAL (SELECT room_type, name, members_count FROM rooms WHERE room_id = m.room_id LIMIT 1) r
  CROSS JOIN LATERAL (SELECT username_key FROM users WHERE user_id = m.user_id LIMIT 1) u
  LEFT JOIN LATERAL (SELECT notify FROM notification_settings WHERE user_id = m.user_id LIMIT 1) s ON true
  LEFT JOIN LATERAL (SELECT * FROM notification_options WHERE user_id = m.user_id LIMIT 1) o ON true
) c
WHERE notify <> 'none'

-- name: list_thread_followers
SELECT f.room_id, f.thread_seq, f.user_id, f.read_seq
FROM unnest(:room_ids::bigint[], :thread_seqs::bigint[], :first_users::bigint[], :last_users::bigint[]) AS d (room_id, thread_seq, first_user, last_user)
CROSS JOIN LATERAL (
  SELECT * FROM thread_followers WHERE room_id = d.room_id AND thread_seq = d.thread_seq AND user_id BETWEEN d.first_user AND d.last_user OFFSET 0) f
WHERE f.follows

-- name: find_known_names
-- The ordinals of the names that resolve: usernames of members, and 'all', which only admins may use in a room with
-- more than :max_mentioned other members. A former username resolves to the current one.
SELECT d.number, coalesce(renamed.username_key, d.name)
FROM unnest(:room_ids::bigint[], :writer_ids::bigint[], :names::text[]) WITH ORDINALITY AS d (room_id, writer_id, name, number)
LEFT JOIN LATERAL (
  SELECT u.username_key FROM former_usernames f JOIN users u USING (user_id) WHERE f.username_key = d.name LIMIT 1) renamed ON true
WHERE EXISTS (
  SELECT FROM users u JOIN room_members m ON m.user_id = u.user_id AND m.left_at IS NULL
  WHERE u.username_key = coalesce(renamed.username_key, d.name) AND m.room_id = d.room_id)
OR d.name = 'all' AND EXISTS (
  SELECT FROM rooms r JOIN room_members m ON m.room_id = r.room_id AND m.user_id = d.writer_id
  WHERE r.room_id = d.room_id AND (r.members_count - 1 <= :max_mentioned OR m.role <> 'member'))

-- name: find_group_recipients
SELECT n.message_id, array_agg(u.username_key) FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq)
JOIN mentions n ON n.room_id = d.room_id AND n.seq = d.seq AND n.is_on JOIN users u ON u.user_id = n.user_id
WHERE u.username_key <> 'all' GROUP BY n.message_id

-- name: upsert_notifications
-- A pending notification is extended to newer messages. One that was already sent stays due at the end of its cooldown.
-- Messages that were already processed have no effect.
INSERT INTO push_notices AS n (room_id, user_id, device_id, newest_seq, since, due_at)
SELECT d.*, now() FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :device_ids::text[], :newest_seqs::bigint[],
  :since::timestamptz[]) AS d
ON CONFLICT (room_id, user_id, device_id) DO UPDATE SET newest_seq = excluded.newest_seq,
  since = CASE WHEN n.newest_seq > n.told_seq THEN n.since ELSE excluded.since END
WHERE n.newest_seq < excluded.newest_seq

-- name: upsert_mention_notifications
-- Notifies the devices of members who were first mentioned by an edit in each room's range of revisions. Messages after
-- :decided_seqs are skipped, because they will be processed in their current state.
INSERT INTO push_notices AS n (room_id, user_id, device_id, newest_seq, told_seq, named_seq, since, due_at)
SELECT DISTINCT ON (p.room_id, p.user_id, v.device_id) p.room_id, p.user_id, v.device_id, e.seq, e.seq, e.seq, :now::timestamptz, now()
FROM unnest(:room_ids::bigint[], :decided_seqs::bigint[], :after_revs::bigint[], :to_revs::bigint[])
  AS d (room_id, decided_seq, after_rev, to_rev)
JOIN mentions e ON e.room_id = d.room_id AND e.rev > d.after_rev AND e.rev <= d.to_rev AND e.seq <= d.decided_seq AND e.is_on
CROSS JOIN LATERAL (SELECT coalesce(e.author_id, (SELECT user_id FROM messages WHERE room_id = e.room_id AND seq = e.seq))) w (user_id)
JOIN room_members p ON p.room_id = e.room_id AND p.user_id <> w.user_id AND p.left_at IS NULL AND e.user_id IN (0, p.user_id)
JOIN push_devices v ON v.user_id = p.user_id
WHERE NOT EXISTS (
  SELECT FROM mentions b WHERE b.room_id = e.room_id AND b.seq = e.seq AND b.user_id IN (0, p.user_id) AND coalesce(b.rev, 0) < e.rev)
  AND NOT EXISTS (SELECT FROM user_blocks k WHERE k.user_id = p.user_id AND k.blocked_id = w.user_id)
ORDER BY p.room_id, p.user_id, v.device_id, e.seq DESC
ON CONFLICT (room_id, user_id, device_id) DO UPDATE SET named_seq = excluded.named_seq, newest_seq = greatest(n.newest_seq, excluded.newest_seq)

-- name: delete_sent_notifications
-- Deletes notifications whose cooldown has ended and that have no new messages. A row stays while its room's checkpoint
-- is behind it, because a connected device still has time to show a message; otherwise a user who was notified
-- immediately would be notified again.
DELETE FROM push_notices n USING (
  SELECT room_id, user_id, device_id FROM push_notices t WHERE due_at <= :now AND newest_seq <= told_seq AND named_seq IS NULL
    AND NOT EXISTS (SELECT FROM followers f WHERE f.name = 'push' AND f.room_id = t.room_id AND f.seq < t.newest_seq)
  ORDER BY due_at LIMIT 5000 FOR UPDATE SKIP LOCKED) d
WHERE (n.room_id, n.user_id, n.device_id) = (d.room_id, d.user_id, d.device_id)

-- name: has_due_notification
SELECT FROM push_notices WHERE due_at <= :now ORDER BY due_at LIMIT 1

-- name: lease_due_notifications
-- :until is when the lease expires.
WITH due AS (
  SELECT room_id, user_id, device_id FROM push_notices WHERE due_at <= :now AND (newest_seq > told_seq OR named_seq IS NOT NULL)
  ORDER BY due_at LIMIT :limit FOR UPDATE SKIP LOCKED)
UPDATE push_notices n SET due_at = :until FROM due
WHERE (n.room_id, n.user_id, n.device_id) = (due.room_id, due.user_id, due.device_id)
RETURNING n.room_id, n.user_id, n.device_id,
  coalesce((SELECT kind FROM push_devices d WHERE d.user_id = n.user_id AND d.device_id = n.device_id), 'log')

-- name: find_notification_details
-- Loads the data to recheck and send leased notifications. Omits users who should no longer be notified. :until
-- identifies the lease.
SELECT * FROM (
  SELECT n.room_id, n.user_id, n.device_id, n.due_at, d.kind, d.address, d.public_key, d.secret, d.language,
         {notification_type} = 'direct' AS direct, r.name, u.username_key,
         CASE WHEN greatest(m.muted_until, o.paused_until) > :now THEN 'none'
      ELSE notification_level(m.notify, s.notify, o.large_channel_level, {notification_type}, r.members_count) END AS notify,
         greatest(m.read_seq, m.furthest_seq) AS read_seq, m.joined_at, s.quiet_from, s.quiet_to, s.time_zone, n.newest_seq, n.since,
         n.attempts, d.payload,
         n.named_seq, s.quiet_days, {keyword_seqs},
         CASE WHEN n.named_seq IS NOT NULL THEN (
           SELECT author_id FROM mentions WHERE room_id = n.room_id AND seq = n.named_seq AND user_id IN (0, n.user_id) AND is_on
           ORDER BY rev LIMIT 1) END AS named_by
  FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :device_ids::text[], :until::timestamptz[]) AS t (room_id, user_id,
    device_id, until)
  JOIN push_notices n ON n.room_id = t.room_id AND n.user_id = t.user_id AND n.device_id = t.device_id AND n.due_at = t.until
  JOIN push_devices d ON d.user_id = n.user_id AND d.device_id = n.device_id
  JOIN room_members m ON m.room_id = n.room_id AND m.user_id = n.user_id AND m.left_at IS NULL
  JOIN rooms r ON r.room_id = n.room_id
  JOIN users u ON u.user_id = n.user_id
  LEFT JOIN notification_settings s ON s.user_id = n.user_id
  LEFT JOIN notification_options o ON o.user_id = n.user_id
) c WHERE notify <> 'none'

-- name: release_notifications
-- Releases leases, unless another server has acquired them since. :until identifies the lease. In :told_seqs, -1 means
-- all messages; in :attempts, -1 means unchanged.
UPDATE push_notices n SET
  told_seq = CASE WHEN d.told_seq < 0 THEN n.newest_seq ELSE greatest(n.told_seq, d.told_seq) END, due_at = d.due_at,
  attempts = CASE WHEN d.attempts < 0 THEN n.attempts ELSE d.attempts END,
  since = CASE WHEN d.told_seq <> 0 THEN :now::timestamptz ELSE n.since END,
  named_seq = CASE WHEN d.told_seq <> 0 THEN NULL ELSE n.named_seq END
FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :device_ids::text[], :until::timestamptz[], :told_seqs::bigint[],
            :due_at::timestamptz[], :attempts::bigint[])
  AS d (room_id, user_id, device_id, until, told_seq, due_at, attempts)
WHERE (n.room_id, n.user_id, n.device_id) = (d.room_id, d.user_id, d.device_id) AND n.due_at = d.until

-- name: get_backlog
-- A row whose notification was sent stays until its pause has ended.
SELECT count(*) FILTER (WHERE is_unsent), min(since) FILTER (WHERE is_unsent), min(due_at)
FROM (SELECT since, due_at, newest_seq > told_seq OR named_seq IS NOT NULL AS is_unsent FROM push_notices) n

-- name: list_unread_rooms
-- For each user, the 50 most recently active unread rooms in which the user is notified of all messages, with the time
-- from which messages count and the authors whose messages do not.
SELECT u.user_id, m.room_id, m.read_seq, greatest(m.joined_at, :not_before::timestamptz) AS not_before,
  ARRAY(SELECT blocked_id FROM user_blocks WHERE user_id = u.user_id) AS blocked_ids
FROM unnest(:user_ids::bigint[]) AS u (user_id)
CROSS JOIN LATERAL (
  SELECT m.room_id, m.read_seq, m.joined_at
  FROM room_members m
  JOIN rooms r ON r.room_id = m.room_id
  LEFT JOIN notification_settings s ON s.user_id = m.user_id
  LEFT JOIN notification_options o ON o.user_id = m.user_id
  WHERE m.user_id = u.user_id AND m.left_at IS NULL AND r.last_seq > m.read_seq
    AND coalesce(m.muted_until, '-infinity') <= :now::timestamptz AND r.last_message_at >= :not_before::timestamptz
    AND notification_level(m.notify, s.notify, o.large_channel_level, {notification_type}, r.members_count) = 'all'
  ORDER BY r.last_message_at DESC LIMIT 50) m
