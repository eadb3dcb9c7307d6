# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /admin/mailbox                                 | 403 403 200 200
  POST /admin/mailbox/test                           | 403 403 422 422
  GET /admin/mailbox/addresses                       | 403 403 200 200
  PUT /admin/mailbox/addresses/{address_id}/alias    | 403 403 404 404
  DELETE /admin/mailbox/addresses/{address_id}/alias | 403 403 404 404

group_authorization: |
  GET /email-addresses                 | 200 200 403 404 404 404
  POST /email-addresses                | 201 201 403 404 404 404
  DELETE /email-addresses/{address_id} | 404 404 403 404 404 404

direct_authorization: |
  GET /email-addresses                 | 404 404 403 404 404 404
  POST /email-addresses                | 404 404 403 404 404 404
  DELETE /email-addresses/{address_id} | 404 404 403 404 404 404

guest_authorization: |
  POST /email-addresses | 403

authorization_parameters:
  address_id: '1'

room_request_bodies:
  POST /email-addresses: "{'name':'Support'}"

resources:
  address_id: address_id user POST /rooms/{room_id}/email-addresses {'name':'Support'}

valid_requests: |
  admin POST /admin/mailbox/test => 422
  admin PUT /admin/mailbox/addresses/{address_id}/alias {'alias':'{name}@example.test'}

request_types:
  addRoomAddress: io.kodama.feature.mailbox.RoomAddressRoutes$NewAddress
  setMailboxAlias: io.kodama.feature.mailbox.MailboxRoutes$Alias
  testMailbox: io.kodama.core.settings.ConfigChange

list_parameters:
  listMailboxAddresses.after: '1'

ungated_routes:
  POST /admin/mailbox/test: stores nothing
  DELETE /rooms/:room_id/email-addresses/:address_id: deletes an incoming webhook, as the previous release can
  DELETE /admin/mailbox/addresses/:address_id/alias: the previous release reads no alias
