# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /users/me/files      | 200 200 200 403
  POST /files/links        | 200 200 200 403
  DELETE /files/{file_id}  | 404 404 404 403
  GET /admin/files         | 403 403 200 200
  POST /admin/uploads/test | 403 403 200 200

group_authorization: |
  GET /files                  | 200 200 200 404 404 404
  POST /files                 | 201 201 201 404 404 404
  POST /uploads               | 412 412 412 404 404 404
  HEAD /uploads/{upload_id}   | 412 412 412 404 404 404
  GET /uploads/{upload_id}    | 404 404 404 404 404 404
  PATCH /uploads/{upload_id}  | 412 412 412 404 404 404
  POST /uploads/{upload_id}   | 412 412 412 404 404 404
  DELETE /uploads/{upload_id} | 412 412 412 404 404 404

direct_authorization: |
  GET /files                  | 404 404 200 404 404 404
  POST /files                 | 404 404 201 404 404 404
  POST /uploads               | 404 404 412 404 404 404
  HEAD /uploads/{upload_id}   | 404 404 412 404 404 404
  GET /uploads/{upload_id}    | 404 404 404 404 404 404
  PATCH /uploads/{upload_id}  | 404 404 412 404 404 404
  POST /uploads/{upload_id}   | 404 404 412 404 404 404
  DELETE /uploads/{upload_id} | 404 404 412 404 404 404

authorization_parameters:
  file_id: '1'

resources:
  file_id: file_id user POST /rooms/{room_id}/files?name=a.txt text

valid_requests: |
  user POST /rooms/{room_id}/files?name=a.txt text
  user POST /files/links {'file_ids':['{file_id}']}
  user GET /files/{file_id}
  user POST /rooms/{room_id}/uploads <Tus-Resumable: 1.0.0; Upload-Length: 8>
  user HEAD /rooms/{room_id}/uploads/{upload_id} <Tus-Resumable: 1.0.0>
  user GET /rooms/{room_id}/uploads/{finished_upload_id}
  user PATCH /rooms/{room_id}/uploads/{upload_id} <Tus-Resumable: 1.0.0; Upload-Offset: 0; Content-Type: application/offset+octet-stream> text
  user POST /rooms/{room_id}/uploads/{upload_id} <X-HTTP-Method-Override: PATCH; Tus-Resumable: 1.0.0; Upload-Offset: 0; Content-Type: application/offset+octet-stream> text
  user DELETE /rooms/{room_id}/uploads/{upload_id} <Tus-Resumable: 1.0.0>

request_types:
  testVirusScanner: io.kodama.core.settings.ConfigChange
  linkFiles: io.kodama.feature.attachments.FileRoutes$CreateLinksRequest

room_policy_exemptions:
  /uploads/:upload_id: continues an upload that was checked when it was created

list_parameters:
  upload_id: '1'

empty_lists:
  getUploadedFile: one file, whose array has the sizes of its thumbnails

fixed_tables:
  file_moves: a queue
  uploads: unfinished uploads, read by primary key

unchecked_room_writers:
  .*\.ThumbnailQueue: completes an action that was checked

unscanned_file_readers: |
  BlobMigrator
  StorageOwnership
  ThumbnailRepair
  ThumbnailService
