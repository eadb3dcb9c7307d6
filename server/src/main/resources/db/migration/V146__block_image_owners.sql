ALTER TABLE block_image_key
  ADD COLUMN needs_upgrade boolean NOT NULL DEFAULT true,
  ADD COLUMN upgraded_room_id bigint NOT NULL DEFAULT 0;

COMMENT ON COLUMN block_image_key.needs_upgrade IS 'Whether messages of 0.4.0 may show files that are not attached to them.';
COMMENT ON COLUMN block_image_key.upgraded_room_id IS 'The last room that the job block-image-upgrade has finished.';
