# docs/contribute/shared-tests.md explains the sections.

authorization: |
  GET /auth/sign-ins                                     | 200 200 200 403
  DELETE /auth/sign-ins                                  | 204 204 204 403
  DELETE /auth/sign-ins/{sign_in_id}                     | 204 404 404 403
  GET /auth/passkeys                                     | 200 200 200 403
  POST /auth/passkeys/new                                | 200 403 403 403
  POST /auth/passkeys                                    | 403 403 403 403
  DELETE /auth/passkeys/{passkey_id}                     | 404 404 404 403
  GET /auth/two-factor                                   | 200 200 200 403
  POST /auth/two-factor                                  | 200 403 403 403
  PUT /auth/two-factor                                   | 403 403 403 403
  POST /auth/two-factor/end                              | 204 403 403 403
  GET /auth/identities                                   | 200 200 200 403
  POST /auth/identities                                  | 403 403 403 403
  DELETE /auth/identities/{identity_id}                  | 404 404 404 403
  PUT /auth/password                                     | 204 403 403 403
  POST /auth/logout                                      | 204 204 204 403
  POST /auth/qr-code                                     | 201 403 403 403
  DELETE /auth/qr-code                                   | 204 204 204 403
  DELETE /admin/users/{user_id}/two-factor               | 403 403 204 204
  GET /admin/users/{user_id}/passkeys                    | 403 403 200 200
  DELETE /admin/users/{user_id}/passkeys/{passkey_id}    | 403 403 404 404
  GET /admin/users/{user_id}/sign-ins                    | 403 403 200 200
  DELETE /admin/users/{user_id}/sign-ins                 | 403 403 204 204
  DELETE /admin/users/{user_id}/sign-ins/{sign_in_id}    | 403 403 204 404
  GET /admin/users/{user_id}/identities                  | 403 403 200 200
  POST /admin/users/{user_id}/identities                 | 403 403 422 422
  DELETE /admin/users/{user_id}/identities/{identity_id} | 403 403 404 404
  POST /admin/sso/test                                   | 403 403 422 422
  POST /admin/sign-in/preview                            | 403 403 200 200

user_manager_operations: |
  GET /admin/users/{user_id}/passkeys
  GET /admin/users/{user_id}/sign-ins
  DELETE /admin/users/{user_id}/sign-ins
  DELETE /admin/users/{user_id}/sign-ins/{sign_in_id}

resources:
  refresh_token: refresh_token anonymous POST /auth/login {'username':'{username}','password':'{password}'}
  sign_in_id: sign_in_id user GET /auth/sign-ins {refresh_token}
  qr_code: code user POST /auth/qr-code {'password':'{password}'}

valid_requests: |
  anonymous POST /auth/register {'username':'{name}','password':'{password}'}
  anonymous POST /auth/login {'username':'{username}','password':'{password}'}
  anonymous POST /auth/claim {'invite':'unknown','password':'staple in the rain'} => 403
  anonymous POST /auth/reset {'code':'{reset_code}','password':'staple in the rain'}
  anonymous POST /auth/qr-code/account {'code':'{qr_code}'}
  anonymous POST /auth/qr-code/sign-in {'code':'{qr_code}'}
  anonymous POST /auth/refresh {'refresh_token':'{refresh_token}'}
  user POST /auth/logout {'refresh_token':'{refresh_token}'}
  user POST /auth/passkeys {'ticket':'{passkey_ticket}','credential':'{passkey}'}
  anonymous POST /auth/passkeys/account/new {'username':'{name}'}
  anonymous POST /auth/passkeys/account {'ticket':'{first_passkey_ticket}','credential':'{first_passkey}'}
  user PUT /auth/two-factor {'ticket':'{totp_ticket}','code':'{totp_code}'}
  anonymous POST /auth/identity/account {'identity':'{identity}','username':'{name}'}
  user POST /auth/identities {'identity':'{identity}','password':'{password}'}
  anonymous POST /auth/passkeys/sign-in {'ticket':'{assertion_ticket}','credential':'{assertion}'}
  user DELETE /auth/passkeys/{passkey_id}
  admin DELETE /admin/users/{user_id}/passkeys/{passkey_id}
  anonymous POST /auth/two-factor/sign-in {'ticket':'{second_step}','code':'{next_totp_code}'}
  anonymous POST /auth/enrollment/two-factor/new {'enrollment':'{enrollment}'}
  anonymous POST /auth/enrollment/two-factor {'enrollment':'{enrollment}','ticket':'{enrolled_totp_ticket}','code':'{totp_code}'}
  anonymous POST /auth/enrollment/passkey/new {'enrollment':'{enrollment}'}
  anonymous POST /auth/enrollment/passkey {'enrollment':'{enrollment}','ticket':'{enrolled_passkey_ticket}','credential':'{enrolled_passkey}'}
  anonymous POST /auth/providers/{provider_id}/identity {'ticket':'{flow_ticket}','state':'{flow_state}','code':'{flow_code}'}
  anonymous POST /auth/identity {'identity':'{linked_identity}'}
  user DELETE /auth/identities/{identity_id}
  admin DELETE /admin/users/{user_id}/identities/{identity_id}
  anonymous POST /server => 409
  admin POST /admin/sso/test {'provider':'company','values':{}} => 422

request_types:
  setUpServer: io.kodama.feature.signin.RegistrationRoutes$SetupRequest
  register: io.kodama.feature.signin.RegistrationRoutes$RegisterRequest
  login: io.kodama.feature.signin.AuthRoutes$LoginRequest
  claimAccount: io.kodama.feature.signin.RegistrationRoutes$ClaimRequest
  resetPassword: io.kodama.feature.signin.AuthRoutes$ResetPasswordRequest
  refresh: io.kodama.feature.signin.AuthRoutes$RefreshRequest
  logout: io.kodama.feature.signin.AuthRoutes$RefreshRequest
  signInByPasskey: io.kodama.feature.signin.PasskeyRoutes$SignInRequest
  preparePasskey: io.kodama.feature.signin.Reauthenticator$ProofFields
  addPasskey: io.kodama.feature.signin.PasskeyRoutes$AddPasskeyRequest
  preparePasskeyAccount: io.kodama.feature.signin.PasskeyRegistrationRoutes$RegistrationOptionsRequest
  registerByPasskey: io.kodama.feature.signin.PasskeyRegistrationRoutes$RegisterRequest
  signInWithTwoFactor: io.kodama.feature.signin.TwoFactorRoutes$CodeRequest
  prepareTwoFactorEnrollment: io.kodama.feature.signin.EnrollmentRoutes$PrepareRequest
  enrollTwoFactor: io.kodama.feature.signin.EnrollmentRoutes$AppRequest
  preparePasskeyEnrollment: io.kodama.feature.signin.EnrollmentRoutes$PrepareRequest
  enrollPasskey: io.kodama.feature.signin.EnrollmentRoutes$PasskeyRequest
  startTwoFactorSetup: io.kodama.feature.signin.Reauthenticator$ProofFields
  enableTwoFactor: io.kodama.feature.signin.TwoFactorRoutes$CodeRequest
  disableTwoFactor: io.kodama.feature.signin.Reauthenticator$ProofFields
  returnFromProvider: io.kodama.feature.signin.SingleSignOnRoutes$CallbackRequest
  signInByIdentity: io.kodama.feature.signin.SingleSignOnRoutes$SignInRequest
  registerByIdentity: io.kodama.feature.signin.SingleSignOnRoutes$RegisterRequest
  linkIdentity: io.kodama.feature.signin.SingleSignOnRoutes$LinkIdentityRequest
  changePassword: io.kodama.feature.signin.SessionRoutes$ChangePasswordRequest
  expectIdentity: io.kodama.feature.signin.AdminExternalIdentityRoutes$LinkIdentityRequest
  testSso: io.kodama.core.settings.ConfigChange io.kodama.feature.signin.oidc.OpenIdTestRoutes$Selection
  previewSignIn: io.kodama.core.settings.ConfigChange
  createSignInCode: io.kodama.feature.signin.Reauthenticator$ProofFields
  getSignInCodeAccount: io.kodama.feature.signin.SignInCodeRoutes$CodeRequest
  signInByCode: io.kodama.feature.signin.SignInCodeRoutes$CodeRequest

updates_without_resource: |
  /auth/two-factor
  /auth/second-step

audited_elsewhere:
  POST /server: AuditedCommandsIT has an empty server
  POST /:provider_id/backchannel-logout: BackChannelLogoutIT has the logout tokens

ungated_routes:
  POST /auth/claim: it sets a password and uses up an invitation, as the previous release does
  DELETE /admin/users/:user_id/passkeys/:passkey_id: the previous release reads the same table of passkeys

empty_lists:
  getServer: a setting
  listProviders: a setting

unchecked_room_writers:
  .*\.GroupSynchronizer: acts for a server administrator
