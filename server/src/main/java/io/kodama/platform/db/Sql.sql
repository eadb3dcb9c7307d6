-- Column lists that statements include as {name}.

-- name: details
-- The columns of a message_changes row "c", in the order that Rows reads them.
c.seq, c.rev, c.edited_at, c.pinned_at, c.reactions, c.quote_seq, c.thread_seq, c.in_room, c.quiet, c.mentions, c.replies, c.files, c.buttons

-- name: file
-- The columns of a file row "f", in the order that AttachmentColumns reads them.
f.file_id, f.name, f.content_type, f.size, f.width, f.height, f.duration_ms, f.previews
