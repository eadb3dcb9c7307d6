# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /files/{file_id}/transcript  | 404 404 404 403
  POST /files/{file_id}/transcript | 404 404 404 403

valid_requests: |
  user GET /files/{file_id}/transcript => 404
  user POST /files/{file_id}/transcript => 404
