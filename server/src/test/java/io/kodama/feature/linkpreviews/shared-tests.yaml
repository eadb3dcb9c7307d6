# docs/contribute/shared-tests.md explains the sections.

group_authorization: |
  DELETE /messages/{seq}/links | 403 403 204 404 404 404

direct_authorization: |
  DELETE /messages/{seq}/links | 404 404 204 404 404 404

valid_requests: |
  anonymous GET /link-images/{name} => 404
  anonymous GET /block-images/{name} => 404

unchecked_room_writers:
  .*\.ImageUpgrade: completes an action that was checked
