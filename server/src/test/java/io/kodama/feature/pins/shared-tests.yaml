# docs/contribute/shared-tests.md explains the sections.

group_authorization: |
  PUT /messages/{seq}/pin    | 204 204 204 404 404 404
  DELETE /messages/{seq}/pin | 204 204 204 404 404 404
  GET /pins                  | 200 200 200 404 404 404

channel_authorization: |
  PUT /messages/{seq}/pin    | 204 204 403 404 404 404
  DELETE /messages/{seq}/pin | 204 204 403 404 404 404

direct_authorization: |
  PUT /messages/{seq}/pin    | 404 404 204 404 404 404
  DELETE /messages/{seq}/pin | 404 404 204 404 404 404
  GET /pins                  | 404 404 200 404 404 404
