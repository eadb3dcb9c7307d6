# docs/reference/schema.md explains the values.

link_images:
  erasure: optional
  retention: deleted
  hold: omitted images
  archive: omitted images
  export: omitted
  not_exported: The images of link previews
  expiry: limited. Three per message.

link_preview_jobs:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: job link-previews

block_image_key:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. One row.
