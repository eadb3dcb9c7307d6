paths:
  /server:
    get:
      operationId: getServer
      x-permission: public
      tags: [accounts]
      summary: Get server information
      description: |
        Returns the server's name and registration policy. No account is required. If `first` is true, the server has no administrator
        yet, and `POST /server` creates one.
      security: [{}]
      responses:
        "200":
          description: The server's name and registration policy.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Server"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: setUpServer
      x-permission: public
      tags: [accounts]
      summary: Set up a new server
      description: |
        Creates the first account, makes it an administrator, and sets the team name and registration policy. If several requests arrive
        concurrently, one succeeds. The others return 409 `already_set_up` and create nothing. A request from another machine, or through
        a proxy, needs `setup_code`.
      security: [{}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/FirstAccount"}
            examples:
              full:
                value: {username: sakura, password: correct horse battery, display_name: さくら, device_id: phone-1, name: Hanami, registration: invite, email: sakura@example.com}
              short:
                value: {username: sakura, password: correct horse battery}
      responses:
        "201":
          description: The server is set up and the administrator is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/AlreadySetUp"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/register:
    post:
      operationId: register
      x-permission: public
      tags: [accounts]
      summary: Register a user
      description: |
        Creates a user and signs them in. On a server without an administrator, the user becomes one, and may need `setup_code`.

        The username is stored in Unicode NFKC and must be unique, ignoring case. The display name defaults to the username. The
        password must have 8 to 256 characters of any kind. A commonly used password returns 422 `common_password`.

        The `registration` setting in `/admin/settings` controls who can register. It is `invite` by default, and does not
        apply to the first administrator. To use an invitation, pass its code as `invite`. The user joins the invitation's rooms,
        and a use is counted only if the account is created.

        Requests with an API key are exempt from the per-network rate limit.
      security: [{}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AccountRequest"}
            examples:
              full:
                value: {username: sakura, password: correct horse battery, display_name: さくら, device_id: phone-1}
              invited:
                value: {username: sakura, password: correct horse battery, invite: 4bxl0k3w8qk1t9z5}
              short:
                value: {username: sakura, password: correct horse battery}
      responses:
        "201":
          description: The user is registered and signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/NotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/claim:
    post:
      operationId: claimAccount
      x-permission: public
      tags: [accounts]
      summary: Claim an imported account
      description: |
        Sets the first password of the imported account that has the address of an email invitation, and signs the user in. The user
        joins the invitation's rooms, and the invitation is used up. Returns 403 `invite_invalid` unless `GET /invites/{invite}` reports
        the account as `claimable`. The audit log records `account_claimed`.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AccountClaim"}
            examples:
              claim:
                value: {invite: 4bxl0k3w8qk1t9z5, password: staple in the rain, device_id: phone-1}
      responses:
        "201":
          description: The password is set and the user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/NotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/login:
    post:
      operationId: login
      x-permission: public
      tags: [accounts]
      summary: Sign in with a password
      description: |
        Starts a session for one device and returns an access token and a refresh token. If `device_id` is omitted, the server generates
        one.

        An unknown username and a wrong password produce the same response and take the same time. A device that reuses its `device_id`
        can still sign in during a password-guessing attack, while other clients receive 429.

        `username` can also be the user's email address, unless several accounts with a password share it.
        With LDAP, it can also be the directory login name or `DOMAIN\name`. If the directory is unreachable,
        its users receive 503 `busy`.
      security: [{}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Login"}
            examples:
              login:
                value: {username: sakura, password: correct horse battery, device_id: phone-1}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/reset:
    post:
      operationId: resetPassword
      x-permission: public
      tags: [accounts]
      summary: Reset a password
      description: |
        Sets a new password with a reset code from `POST /admin/users/{user_id}/reset` or `./kodama user reset NAME`. The code is valid
        for one use within a day. All of the user's other sessions and reset codes are revoked. A rejected request does not consume the
        code. If the user has an authenticator app, or a passkey that the sign-in policy requires, the response is 401
        `second_step_required`. Nothing changes until `POST /auth/two-factor/sign-in` accepts its ticket, or `POST /auth/passkeys/sign-in`
        accepts it as `reset_ticket`.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasswordReset"}
            examples:
              reset:
                value: {code: 4bxl0k3w8qk1t9z5, password: staple in the rain, device_id: phone-1}
      responses:
        "200":
          description: The password is reset and the user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/ResetInvalid"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/Managed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/qr-code:
    post:
      operationId: createSignInCode
      x-permission: user_write
      tags: [accounts]
      summary: Create a QR sign-in code
      description: |
        Returns a code that signs another device in to the caller's account. Show `url` as a QR code. The code is valid for one use
        within two minutes. It replaces the session's previous code, and ends with the session or a password change.

        The caller must reauthenticate with `password`, or with a passkey if the account has no password. Returns 403 `not_allowed` for
        API keys, for tokens from `POST /admin/tokens`, and for users whose only sign-in method is single sign-on.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CurrentPassword"}
            examples:
              full:
                value: {password: correct horse battery}
      responses:
        "201":
          description: The code.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignInCode"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: revokeSignInCode
      x-permission: user_write
      tags: [accounts]
      summary: Revoke the QR sign-in code
      description: Revokes the unused code of the caller's session, if there is one.
      responses:
        "204":
          description: The session has no code.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/qr-code/account:
    post:
      operationId: getSignInCodeAccount
      x-permission: public
      tags: [accounts]
      summary: Get the account of a QR sign-in code
      description: |
        Does not consume the code. Ask the user to confirm this account before signing in, because the link may come from another
        person. Returns 404 if the code is unknown, used, revoked or expired.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SignInCodeRequest"}
            examples:
              full:
                value: {code: 4bxl0k3w8qk1t9z5}
      responses:
        "200":
          description: The account.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignInCodeAccount"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/qr-code/sign-in:
    post:
      operationId: signInByCode
      x-permission: public
      tags: [accounts]
      summary: Sign in with a QR sign-in code
      description: |
        Consumes the code and starts a session. The code replaces only the password: with two-factor authentication, the response is 401
        `second_step_required`, as for `POST /auth/login`. Returns 404 if the code is unknown, used, revoked or expired.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SignInCodeRequest"}
            examples:
              full:
                value: {code: 4bxl0k3w8qk1t9z5, device_id: phone-1}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/forgotten:
    post:
      operationId: askForReset
      x-permission: public
      tags: [accounts]
      summary: Request a password reset email
      description: |
        Emails a password reset link to the user with this username or email address. The response and its timing are the same whether
        or not the user exists. An account receives at most three reset emails in any hour, whether requested by username or by address.

        Returns 403 `not_allowed` if email is not configured, in which case `email` is absent from `GET /server`. An administrator can
        create a reset link instead.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Forgotten"}
            examples:
              address:
                value: {name: sakura@hanami.example, language: ja}
      responses:
        "204": {description: The request is accepted. An email is sent if a matching user exists.}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/register/email:
    post: &requestRegistrationEmail
      operationId: requestRegistrationEmail
      x-permission: public
      tags: [accounts]
      summary: Request a registration email
      description: |
        Starts registration on a server that requires a verified email address. `email_domains` in `GET /server` lists the allowed
        domains. Any other domain returns 422. Returns 403 `registration_closed` if registration by email is not enabled.

        The email contains a link like that of an invitation. Pass its code as `invite` to `POST /auth/register`. The code is valid for
        one use within a day and assigns the address to the new account.

        If the address already has an account, the server sends a password reset link instead, and the response is the same. One address
        receives a burst of at most three emails, then one every 20 minutes.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Joining"}
            examples:
              address:
                value: {email: sakura@hanami.example, language: ja}
      responses:
        "204": {description: The request is accepted.}
        "403": {$ref: "#/components/responses/NotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/register/letter:
    post:
      <<: *requestRegistrationEmail
      operationId: askToJoin
      deprecated: true
      description: Deprecated alias of `POST /auth/register/email`.
  /auth/refresh:
    post:
      operationId: refresh
      x-permission: public
      tags: [accounts]
      summary: Refresh an access token
      description: |
        Exchanges a refresh token for a new access token and a new refresh token. Each refresh token is valid for one use. An unused
        refresh token expires after 30 days by default.

        If the response is lost, retry with the same token. Retries are accepted for one minute, or until a token issued in exchange is
        used. Any other reuse is treated as token theft and revokes all refresh tokens of the session.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RefreshToken"}
            examples:
              token:
                value: {refresh_token: kdr_2Zq5mJ1yO7eXwZp0aWv4sNc3bLh9tRf8uKd6gQi0oPs}
      responses:
        "200":
          description: The new tokens.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/InvalidRefreshToken"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/logout:
    post:
      operationId: logout
      x-permission: user_write
      tags: [accounts]
      summary: Sign out
      description: |
        Revokes the session that the refresh token belongs to, including all of its refresh and access tokens. An unknown token produces
        the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RefreshToken"}
            examples:
              token:
                value: {refresh_token: kdr_2Zq5mJ1yO7eXwZp0aWv4sNc3bLh9tRf8uKd6gQi0oPs}
      responses:
        "204": {description: The session is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/sign-ins:
    get:
      operationId: listSignIns
      x-permission: user_read
      tags: [accounts]
      summary: List sessions
      description: Returns up to 200 of the caller's active sessions, most recently used first.
      responses:
        "200":
          description: The sessions.
          content:
            application/json:
              schema:
                type: object
                required: [sign_ins]
                properties:
                  sign_ins:
                    type: array
                    maxItems: 200
                    items: {$ref: "#/components/schemas/SignIn"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: endOtherSignIns
      x-permission: user_write
      tags: [accounts]
      summary: Revoke all other sessions
      description: |
        Revokes all of the caller's sessions, tokens, links and invitations, except the session or token of this request.
        Their WebSocket connections are closed within about a second.
      responses:
        "204": {description: The other credentials are revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/sign-ins/{sign_in_id}:
    parameters:
      - name: sign_in_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: endSignIn
      x-permission: user_write
      tags: [accounts]
      summary: Revoke a session
      description: |
        Revokes one of the caller's sessions and closes its WebSocket connections within about a second. It can be the current session.
      responses:
        "204": {description: The session is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/password:
    put:
      operationId: changePassword
      x-permission: user_write
      tags: [accounts]
      summary: Change the password
      description: |
        Requires the current password and returns 403 if it is incorrect. Revokes all other credentials, like `DELETE /auth/sign-ins`.
        Attempts are rate-limited like sign-ins.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewPassword"}
            examples:
              change:
                value: {password: correct horse battery, new_password: staple in the rain}
      responses:
        "204": {description: The password is changed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/Managed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/reset:
    parameters:
      - $ref: "#/components/parameters/UserId"
    post:
      operationId: makeReset
      x-permission: admin_manage
      tags: [administration]
      summary: Create a password reset link
      description: |
        Use this operation for a user who has forgotten their password or never had one. The link is valid for one use within a day. The
        code and link are returned only once. If email is configured and the user has an email address, the server also emails them a
        separate link.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: language
          in: query
          description: The language of the email, unless one of the user's devices specifies another. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks.
          schema: {type: string, default: en}
      responses:
        "200":
          description: The password reset link.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ResetLink"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/sign-ins:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listSignInsOfUser
      x-permission: accounts_read
      tags: [administration]
      summary: List a user's sessions
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: Up to 200 active sessions, most recently used first. `current` is always false.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignInsOfUser"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: endSignInsOfUser
      x-permission: accounts_manage
      tags: [administration]
      summary: Revoke all of a user's sessions
      description: |
        Revokes all of the user's sessions, tokens, links, invitations and sign-in tickets, and the tokens and password reset links
        that the user issued as an administrator. Takes effect on all servers within a second.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The user's credentials are revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/sign-ins/{sign_in_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
      - name: sign_in_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: endSignInOfUser
      x-permission: accounts_manage
      tags: [administration]
      summary: Revoke a user's session
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The session is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/credentials:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listCredentials
      x-permission: admin_read
      tags: [administration]
      summary: List a user's credentials
      description: |
        Returns the user's sessions, access tokens, MCP tokens, bot token, invitations and password reset links, and the webhooks that
        the user created. Secrets are not included. Credentials are sorted newest first, with password reset links last. A page can be
        short even if another page follows.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of credentials.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CredentialPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/credentials/{credential_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
      - name: credential_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    delete:
      operationId: revokeCredential
      x-permission: admin_manage
      tags: [administration]
      summary: Revoke a credential
      description: Takes effect on all servers within a second. Revoking a webhook deletes it.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The credential is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    WrongCredentials:
      description: The username or password is incorrect, or a two-factor code is also required.
      headers:
        WWW-Authenticate: {$ref: "#/components/headers/WwwAuthenticate"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 401}
              code: {enum: [wrong_credentials, second_step_required]}
    InvalidRefreshToken:
      description: The refresh token is unknown, already used, expired or revoked.
      headers:
        WWW-Authenticate: {$ref: "#/components/headers/WwwAuthenticate"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 401}
              code: {const: invalid_refresh_token}
    ResetInvalid:
      description: The password reset code is unknown, already used or expired.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [reset_invalid, not_allowed]}
    AlreadySetUp:
      description: The server already has an administrator, or the username is taken.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [already_set_up, username_taken]}
  schemas:
    Password:
      type: string
      minLength: 8
      maxLength: 256
      description: |
        Normalized with the OpaqueString profile of RFC 8265 before it is measured or compared. Composed and decomposed characters such
        as ü are equivalent, and so are all space characters. Case and character width are significant.
    AccountRequest:
      type: object
      required: [username, password]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        password: {$ref: "#/components/schemas/Password"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        invite: {type: [string, "null"], description: An invitation code.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    FirstAccount:
      type: object
      description: The first administrator of a new server, and the initial settings.
      required: [username, password]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        password: {$ref: "#/components/schemas/Password"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        name:
          description: The team name.
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        registration:
          oneOf: [{$ref: "#/components/schemas/Registration"}, {type: "null"}]
        email: {type: [string, "null"], maxLength: 254, description: The administrator's email address. It applies without verification.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    SetupCode:
      type: string
      description: |
        The code from the setup link that a server without an administrator logs at startup. Creating the first administrator requires
        it, unless the request has an API key with the `manage` right, or comes directly from the server's own machine: from loopback,
        addressed to `localhost` or a loopback address, without forwarding headers and without a foreign `Origin`. A missing, wrong or
        used code returns 403 with the reason `setup_code`.
    Server:
      type: object
      description: The server information that is available without authentication.
      required: [name, registration]
      properties:
        name: {type: string, description: The team name.}
        registration: {$ref: "#/components/schemas/Registration"}
        first: {type: boolean, description: True if the server has no administrator yet. Otherwise absent.}
        setup_code_required: {type: boolean, description: True if this caller needs `setup_code` to create the first administrator. Otherwise absent.}
        email: {type: boolean, description: True if the server can send email. Otherwise absent.}
        meetings: {type: boolean, description: True if users can start external meetings. Otherwise absent.}
        demo:
          description: The sample accounts, for `POST /auth/login`. Present only while the server runs with `--demo`.
          type: object
          required: [password, accounts]
          properties:
            password: {type: string, description: The public password of all sample accounts.}
            accounts:
              type: array
              description: The sample users.
              items:
                type: object
                required: [username, display_name, admin]
                properties:
                  username: {type: string, description: The name to sign in with.}
                  display_name: {type: string, description: The name that other users see.}
                  admin: {type: boolean, description: Whether the user was an administrator when the server started.}
        sign_in:
          description: The part of the sign-in policy that a sign-in page needs. Absent if all of it has the default values.
          type: object
          required: [sso_only, exempt_guests, sso_registration, min_password_length]
          properties:
            sso_only: {type: boolean, description: Whether single sign-on is required.}
            exempt_guests: {type: boolean, description: Whether guests can still use passwords and passkeys.}
            sso_registration: {type: boolean, description: Whether every user of an identity provider can create an account.}
            min_password_length: {type: integer, description: The minimum number of characters in a new password.}
        email_domains:
          description: |
            The email domains that can register through `POST /auth/register/email`. Absent if registration does not require an email
            address.
          type: array
          items: {type: string}
        fixed:
          description: |
            The settings that are fixed by the configuration file or environment and need not be chosen during setup. Absent if there
            are none.
          type: array
          items: {enum: [name, registration, invites, emoji, edit_window_s, max_file_size, retention_days, room_retention, email_domains, file_quota, file_quota_per_person, offline_storage]}
    Login:
      type: object
      required: [username, password]
      properties:
        username: {type: string}
        password: {type: string}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    CurrentPassword:
      type: object
      required: [password]
      properties:
        password: {type: string, description: The caller's password. Empty if the caller has none.}
        ticket: {type: [string, "null"], description: "The ticket from `POST /auth/passkeys/options`, for a caller who has a passkey but no password. Without `credential`, the `identity` from single sign-on with `prompt=login`."}
        credential: {type: [string, "null"], description: The WebAuthn assertion for that ticket.}
    SignInCode:
      type: object
      required: [code, url, expires_in]
      properties:
        code: {type: string}
        url: {type: string, description: "The web app's sign-in page, with the code in the fragment."}
        expires_in: {type: integer, description: Seconds until the code expires.}
    SignInCodeRequest:
      type: object
      required: [code]
      properties:
        code: {type: string}
        device_id: {$ref: "#/components/schemas/DeviceId"}
    SignInCodeAccount:
      type: object
      required: [username, display_name]
      properties:
        username: {type: string}
        display_name: {type: string}
    RefreshToken:
      type: object
      required: [refresh_token]
      properties:
        refresh_token: {type: string}
    NewPassword:
      type: object
      required: [password, new_password]
      properties:
        password: {type: string, description: The current password. Empty if the caller has none.}
        new_password: {$ref: "#/components/schemas/Password"}
        ticket: {type: [string, "null"], description: "The ticket from `POST /auth/passkeys/options`, for a caller who has a passkey but no password. Without `credential`, the `identity` from single sign-on with `prompt=login`."}
        credential: {type: [string, "null"], description: The WebAuthn assertion for that ticket.}
    AccountClaim:
      type: object
      description: The first password of an imported account, with the code of an email invitation.
      required: [invite, password]
      properties:
        invite: {type: string}
        password: {$ref: "#/components/schemas/Password"}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    PasswordReset:
      type: object
      description: A new password, with the reset code from an administrator.
      required: [code, password]
      properties:
        code: {type: string}
        password: {$ref: "#/components/schemas/Password"}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    SignIn:
      type: object
      description: A user's session on a device, browser or other client.
      required: [sign_in_id, device_id, client, address, created_at, last_used_at, current]
      properties:
        sign_in_id: {$ref: "#/components/schemas/Id"}
        device_id: {$ref: "#/components/schemas/DeviceId"}
        client: {type: string, maxLength: 200, description: The client's `User-Agent`. Can be empty.}
        address: {type: string, description: "The client's network, as used for rate limiting. Can be empty."}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        last_used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the session's refresh token was last exchanged.
        current: {type: boolean, description: Whether the caller's access token belongs to this session.}
    Session:
      type: object
      description: "The result of a sign-in: the user and the tokens."
      required: [user, device_id, access_token, refresh_token, expires_in]
      properties:
        user: {$ref: "#/components/schemas/Account"}
        device_id:
          $ref: "#/components/schemas/DeviceId"
          description: The device that the tokens are bound to. Send it in the WebSocket `hello` frame.
        access_token: {type: string}
        refresh_token: {type: string, description: A single-use token for `POST /auth/refresh`.}
        expires_in: {type: integer, minimum: 1, description: The number of seconds until the access token expires.}
    Account:
      type: object
      required: [user_id, username, display_name]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
    Forgotten:
      type: object
      required: [name]
      properties:
        name: {type: string, description: A username or email address.}
        language: {type: [string, "null"], description: "The language of the email. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
    Joining:
      type: object
      required: [email]
      properties:
        email: {type: string}
        language: {type: [string, "null"], description: "The language of the email. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
    Registration:
      enum: [open, invite, closed]
      description: |
        The registration policy: open to anyone, by invitation only, or closed. When registration is closed, invitations cannot create
        accounts either.
    SignInsOfUser:
      type: object
      required: [sign_ins]
      properties:
        sign_ins:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/SignIn"}
    CredentialPage:
      type: object
      required: [credentials]
      properties:
        credentials:
          type: array
          maxItems: 200
          items:
            type: object
            description: A long-lived credential of a user, without its secret.
            required: [credential_id, kind, created_at]
            properties:
              credential_id: {$ref: "#/components/schemas/Id"}
              kind:
                type: string
                description: |
                  The credential type: `session`, `access_token`, `mcp_token`, `bot_token`, `invitation`, `password_reset`,
                  `incoming_webhook` or `outgoing_webhook`. Later versions may add more.
              name:
                type: string
                description: The client of a session, the invited address, the host of an outgoing webhook, or the name chosen at creation.
              room_id:
                $ref: "#/components/schemas/Id"
                description: The room of a webhook.
              issued_by:
                $ref: "#/components/schemas/Id"
                description: The administrator who issued it for this user.
              created_at: {$ref: "#/components/schemas/Timestamp"}
              expires_at: {$ref: "#/components/schemas/Timestamp"}
              last_used_at: {$ref: "#/components/schemas/Timestamp"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    ResetLink:
      type: object
      description: A single-use password reset link.
      required: [code, url, expires_at]
      properties:
        code: {type: string, pattern: "^[0-9a-z]+$"}
        url: {type: string, description: "The password reset link, which opens the web app. Its base URL is the same as for invitation links."}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        sent_to: {type: string, description: The address that a separate link was emailed to. Absent if no email was sent.}
  examples:
    Session:
      value:
        user: {user_id: "18236051738624", username: sakura, display_name: さくら}
        device_id: phone-1
        access_token: eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln
        refresh_token: kdr_2Zq5mJ1yO7eXwZp0aWv4sNc3bLh9tRf8uKd6gQi0oPs
        expires_in: 3600
