COMMENT ON COLUMN listeners.made_by IS 'The owner, whose access the webhook depends on. 0 for the checkpoint of the backend''s webhook in a managed room.';
