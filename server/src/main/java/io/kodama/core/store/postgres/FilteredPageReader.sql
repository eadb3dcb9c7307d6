-- name: list_replies_after
-- The oldest replies between two seqs in a thread, which may be given by any of its replies.
WITH r AS MATERIALIZED (SELECT room_id, last_rev, last_seq, expired_seq FROM rooms WHERE room_id = :room_id), c AS MATERIALIZED (
  SELECT c.* FROM r CROSS JOIN LATERAL (
    SELECT * FROM message_changes
    WHERE room_id = r.room_id AND seq > :after AND seq < :before
      AND thread_seq = coalesce((SELECT thread_seq FROM message_changes WHERE room_id = :room_id AND seq = :thread_seq), :thread_seq)
    ORDER BY seq LIMIT :limit) c)
{thread_page} ORDER BY c.seq

-- name: list_replies_before
-- The newest replies, newest first.
WITH r AS MATERIALIZED (SELECT room_id, last_rev, last_seq, expired_seq FROM rooms WHERE room_id = :room_id), c AS MATERIALIZED (
  SELECT c.* FROM r CROSS JOIN LATERAL (
    SELECT * FROM message_changes
    WHERE room_id = r.room_id AND seq > greatest(:after, r.expired_seq) AND seq < :before
      AND thread_seq = coalesce((SELECT thread_seq FROM message_changes WHERE room_id = :room_id AND seq = :thread_seq), :thread_seq)
    ORDER BY seq DESC LIMIT :limit) c)
{thread_page} ORDER BY c.seq DESC

-- name: list_timeline_after
-- The oldest messages between two seqs, excluding replies that appear only in their thread. One index lookup finds the next run of
-- such replies: the messages up to its shown_seq are in the timeline. The recursion ends as soon as the page is full.
WITH page AS MATERIALIZED (
  SELECT r.room_id, r.last_rev, r.last_seq, r.has_details, ARRAY(
    WITH RECURSIVE stretch (low, high, resume, next_run) AS (
      SELECT 1::bigint, 0::bigint, b.first,
        coalesce((SELECT shown_seq FROM message_changes WHERE r.has_details AND room_id = r.room_id AND seq = b.first), b.first)
      UNION ALL
      SELECT s.resume, least(run.shown_seq, b.last), run.seq + 1, run.seq + 1 FROM stretch s
      LEFT JOIN LATERAL (
        SELECT shown_seq, seq FROM message_changes WHERE r.has_details AND room_id = r.room_id AND shown_seq >= s.next_run
        ORDER BY shown_seq, seq DESC LIMIT 1) run ON true
      WHERE s.resume <= b.last)
    SELECT generate_series(low, least(high, low + :limit)) FROM stretch LIMIT :limit) AS seqs
  FROM rooms r
  CROSS JOIN LATERAL (SELECT least(greatest(:after, 0), r.last_seq) + 1 AS first, least(greatest(:before, 1) - 1, r.last_seq) AS last) b
  WHERE r.room_id = :room_id)
{timeline_page} ORDER BY s.seq

-- name: list_timeline_before
-- The newest messages of the main timeline, newest first. The shown_seq of a run's last reply leads past the run.
WITH page AS MATERIALIZED (
  SELECT r.room_id, r.last_rev, r.last_seq, r.has_details, ARRAY(
    WITH RECURSIVE stretch (low, high, resume) AS (
      SELECT 1::bigint, 0::bigint, least(greatest(:before, 1) - 1, r.last_seq)
      UNION ALL
      SELECT greatest(run.seq, s.resume - :limit, :after, r.expired_seq) + 1, s.resume, run.shown_seq FROM stretch s
      LEFT JOIN LATERAL (
        SELECT seq, shown_seq FROM message_changes
        WHERE r.has_details AND room_id = r.room_id AND seq <= s.resume AND seq > s.resume - :limit AND shown_seq < seq
        ORDER BY seq DESC LIMIT 1) run ON true
      WHERE s.resume > greatest(:after, r.expired_seq))
    SELECT generate_series(high, low, -1) FROM stretch LIMIT :limit) AS seqs
  FROM rooms r WHERE r.room_id = :room_id)
{timeline_page} ORDER BY s.seq DESC
