# docs/contribute/shared-tests.md explains the sections.

# The message is a poll, so its author gets 422.
group_authorization: |
  PUT /messages/{seq}/note     | 403 403 422 404 404 404
  GET /messages/{seq}/versions | 200 200 200 404 404 404

direct_authorization: |
  PUT /messages/{seq}/note     | 404 404 422 404 404 404
  GET /messages/{seq}/versions | 404 404 200 404 404 404
