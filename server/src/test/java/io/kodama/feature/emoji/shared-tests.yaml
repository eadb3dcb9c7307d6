# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /emoji           | 200 200 200 403
  PUT /emoji/{name}    | 422 422 422 403
  DELETE /emoji/{name} | 204 204 204 403

guest_authorization: |
  PUT /emoji/{name}    | 403
  DELETE /emoji/{name} | 403

authorization_parameters:
  name: hanami

resources:
  emoji_picture_id: url user PUT /emoji/{name} png

valid_requests: |
  user PUT /emoji/{name} png
  anonymous GET /emoji/pictures/{emoji_picture_id}
