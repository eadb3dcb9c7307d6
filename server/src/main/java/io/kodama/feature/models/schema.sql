-- The current database objects of feature.models. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Whether the content of a room may be sent to a model. Without a row, it may unless the room is managed.
CREATE TABLE room_models (
  room_id bigint NOT NULL,
  allowed boolean NOT NULL,
  CONSTRAINT room_models_pkey PRIMARY KEY (room_id),
  CONSTRAINT room_models_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);
