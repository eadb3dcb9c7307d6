# docs/contribute/shared-tests.md explains the sections.

group_authorization: |
  GET /messages/{seq}/reactions               | 200 200 200 404 404 404
  PUT /messages/{seq}/reactions/{reaction}    | 204 204 204 404 404 404
  DELETE /messages/{seq}/reactions/{reaction} | 204 204 204 404 404 404

direct_authorization: |
  GET /messages/{seq}/reactions               | 404 404 200 404 404 404
  PUT /messages/{seq}/reactions/{reaction}    | 404 404 204 404 404 404
  DELETE /messages/{seq}/reactions/{reaction} | 404 404 204 404 404 404

authorization_parameters:
  reaction: x

list_parameters:
  reaction: 'yes'
