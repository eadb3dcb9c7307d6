# docs/contribute/shared-tests.md explains the sections.

authorization: |
  POST /admin/imports            | 403 403 202 202
  GET /admin/imports/{import_id} | 403 403 200 200
  PUT /admin/imports/{import_id}/mapping | 403 403 204 204
  POST /admin/exports            | 403 403 201 201
  GET /admin/exports/{export_id} | 403 403 200 200

group_authorization: |
  GET /export | 200 200 200 404 404 404

direct_authorization: |
  GET /export | 404 404 200 404 404 404

authorization_parameters:
  import_id: '1'
  export_id: '1'

resources:
  import_id: import_id admin POST /admin/imports text
  export_id: export_id admin POST /admin/exports

valid_requests: |
  admin POST /admin/imports text
  anonymous GET /exports/{export_id}?key=a => 404

request_types:
  setImportMapping: io.kodama.feature.importexport.ImportExportRoutes$MappingRequest

fixed_tables:
  imported_messages: only after an import, read by primary key

room_rule_readers:
  feature\.importexport\..*: displays or copies it

unchecked_room_writers:
  feature\.importexport\..*: acts for a server administrator
