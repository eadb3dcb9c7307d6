# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /users/me/email            | 200 200 200 403
  PUT /users/me/email            | 200 403 403 403
  POST /users/me/email/verify    | 403 403 403 403
  DELETE /users/me/email/pending | 204 204 204 403
  POST /invites/emails           | 201 404 404 403
  POST /admin/email/test         | 403 403 422 422

guest_authorization: |
  POST /invites/emails | 403

valid_requests: |
  anonymous POST /auth/register/email {'email':'{allowed_email}'}
  user POST /users/me/email/verify => 403
  admin POST /admin/email/test {'values':{'mail.username':'a','mail.host':'locked'}} => 422

request_types:
  changeEmailAddress: io.kodama.feature.email.EmailAddressRoutes$ChangeRequest io.kodama.feature.signin.Reauthenticator$ProofFields
  verifyEmailAddress: io.kodama.feature.email.EmailAddressRoutes$VerifyRequest
  askForReset: io.kodama.feature.email.EmailRoutes$ForgotPasswordRequest
  requestRegistrationEmail: io.kodama.feature.email.EmailRoutes$RegistrationEmailRequest
  sendInvitationEmails: io.kodama.feature.email.EmailRoutes$EmailInvitationRequest
  testEmail: io.kodama.core.settings.ConfigChange io.kodama.feature.email.EmailTestRoutes$Recipient
