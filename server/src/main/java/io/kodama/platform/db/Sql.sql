-- Column lists and expressions that statements include as {name}.

-- name: details
-- The columns of a message_changes row "c", in the order that Rows reads them.
c.seq, c.rev, c.edited_at, c.pinned_at, c.reactions, c.quote_seq, c.thread_seq, c.in_room, c.quiet, c.mentions, c.replies, c.files, c.buttons

-- name: file
-- The columns of a file row "f", in the order that AttachmentColumns reads them.
f.file_id, f.name, f.content_type, f.size, f.width, f.height, f.duration_ms, f.previews

-- name: skipped
-- How many messages of the room "r" after the read marker of the member "m" do not count as unread: expired, deleted and
-- silent ones, and thread replies. The function skipped_messages computes the same, but starts an executor for each call.
CASE WHEN r.has_details AND m.read_seq < r.last_seq THEN
  greatest(0, r.expired_seq - m.read_seq)
  + coalesce((SELECT skipped FROM message_changes WHERE room_id = r.room_id AND skipped IS NOT NULL ORDER BY seq DESC LIMIT 1), 0)
  - coalesce((SELECT skipped FROM message_changes
              WHERE room_id = r.room_id AND skipped IS NOT NULL AND seq <= greatest(m.read_seq, r.expired_seq) ORDER BY seq DESC LIMIT 1), 0)
  + (SELECT count(*) FROM message_changes
     WHERE room_id = r.room_id AND deleted AND seq > greatest(m.read_seq, r.expired_seq) AND skipped IS NULL)
ELSE 0 END
