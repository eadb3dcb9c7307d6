CREATE TABLE block_image_key (
  only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  secret   text    NOT NULL
);
COMMENT ON TABLE block_image_key IS 'The key that signs the paths of images in blocks. Messages store these paths, so it is independent of the signing keys. Owner: feature.linkpreviews.';

ALTER TABLE files ADD COLUMN embedded_at timestamptz;
COMMENT ON COLUMN files.embedded_at IS 'When a bot last used this unattached file as an image in blocks, which postpones its deletion.';
