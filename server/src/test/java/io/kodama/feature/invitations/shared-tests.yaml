# docs/contribute/shared-tests.md explains the sections.

authorization: |
  POST /invites                 | 201 404 404 403
  GET /invites                  | 200 200 200 403
  DELETE /invites/{invite}      | 204 404 204 403
  POST /invites/{invite}/accept | 204 204 204 403

guest_authorization: |
  POST /invites | 403

authorization_parameters:
  DELETE invite: '{invite_id}'

resources:
  invite: code user POST /invites {}
  invite_id: invite_id user POST /invites {}

valid_requests: |
  user DELETE /invites/{invite_id}
  member POST /invites/{invite}/accept

request_types:
  invite: io.kodama.feature.invitations.InvitationRoutes$CreateInvitationRequest

list_parameters:
  invite: $invite
