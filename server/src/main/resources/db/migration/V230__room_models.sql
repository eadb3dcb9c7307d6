CREATE TABLE room_models (
  room_id bigint PRIMARY KEY REFERENCES rooms ON DELETE CASCADE,
  allowed boolean NOT NULL
);
COMMENT ON TABLE room_models IS 'Whether the content of a room may be sent to a model. Without a row, it may unless the room is managed. Owner: feature.models.';
