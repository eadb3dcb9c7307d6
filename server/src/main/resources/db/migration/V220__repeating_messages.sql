ALTER TABLE scheduled_messages ADD COLUMN series_id bigint, ADD COLUMN repeat_after timestamptz, ADD COLUMN repeat_date date;
COMMENT ON TABLE scheduled_messages IS 'Scheduled messages. A row whose body has a repeat rule is a series, which adds a row for each occurrence. Sent and cancelled ones have no content, and detect a repeated request. Owner: feature.scheduled.';
COMMENT ON COLUMN scheduled_messages.series_id IS 'For an occurrence, the scheduled_id of its series.';
COMMENT ON COLUMN scheduled_messages.repeat_after IS 'For a series, the time of its last occurrence or of the last change of its rule.';
COMMENT ON COLUMN scheduled_messages.repeat_date IS 'For a series, the date of its last occurrence, before any move to a working day.';
