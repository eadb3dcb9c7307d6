paths:
  /auth/passkeys/options:
    post:
      operationId: getPasskeyOptions
      x-permission: public
      tags: [accounts]
      summary: Start a passkey sign-in
      description: |
        Pass `options` to `PublicKeyCredential.parseRequestOptionsFromJSON` and the result to `navigator.credentials.get`. No username
        is needed, because the selected passkey identifies the user.
      security: [{}]
      responses:
        "200":
          description: The WebAuthn options and a ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PasskeyOptions"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/sign-in:
    post:
      operationId: signInByPasskey
      x-permission: public
      tags: [accounts]
      summary: Sign in with a passkey
      description: |
        Set `credential` to the browser's result, serialized with `JSON.stringify(credential.toJSON())`. No password or two-factor code
        is needed, because the device has verified the user.

        With `reset_ticket`, the request also completes a password reset. It fails with `passkey_refused` if that ticket has expired or
        the passkey belongs to another user.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeySignIn"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}', device_id: phone-1}
              reset:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}', reset_ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ5In0.c2ln"}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/PasskeyRefused"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys:
    get:
      operationId: listPasskeys
      x-permission: user_read
      tags: [accounts]
      summary: List passkeys
      description: Returns the caller's passkeys, oldest first.
      responses:
        "200":
          description: The passkeys.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Passkeys"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: addPasskey
      x-permission: user_write
      tags: [accounts]
      summary: Add a passkey
      description: |
        Set `credential` to the result of `navigator.credentials.create`, serialized as a JSON string. A user can have at most 20
        passkeys.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewPasskey"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}'}
      responses:
        "204": {description: The passkey is added.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/PasskeyRefused"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/new:
    post:
      operationId: preparePasskey
      x-permission: user_write
      tags: [accounts]
      summary: Start adding a passkey
      description: |
        Pass `options` to `PublicKeyCredential.parseCreationOptionsFromJSON` and the result to `navigator.credentials.create`.

        The caller must reauthenticate with `password`. A caller without a password uses an existing passkey instead. A single sign-on
        user who has neither sends an empty password.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CurrentPassword"}
            examples:
              full:
                value: {password: correct horse battery}
      responses:
        "200":
          description: The WebAuthn options and a ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PasskeyOptions"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/account/new:
    post:
      operationId: preparePasskeyAccount
      x-permission: public
      tags: [accounts]
      summary: Start a passkey registration
      description: |
        Starts creating an account that uses a passkey instead of a password. Pass `options` to
        `PublicKeyCredential.parseCreationOptionsFromJSON` and the result to `navigator.credentials.create`. Names follow the rules of
        `POST /auth/register`.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeyPerson"}
            examples:
              full:
                value: {username: sakura, display_name: さくら, invite: 4bxl0k3w8qk1t9z5}
      responses:
        "200":
          description: The WebAuthn options and a ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PasskeyOptions"}
        "403": {$ref: "#/components/responses/NotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/account:
    post:
      operationId: registerByPasskey
      x-permission: public
      tags: [accounts]
      summary: Register with a passkey
      description: Creates the user specified in `ticket`, with this passkey and no password, and signs them in.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeyAccount"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}', device_id: phone-1, invite: 4bxl0k3w8qk1t9z5}
      responses:
        "201":
          description: The user is registered and signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/PasskeyNotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/{passkey_id}:
    parameters:
      - name: passkey_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: removePasskey
      x-permission: user_write
      tags: [accounts]
      summary: Remove a passkey
      description: Returns 409 if the passkey is the caller's only sign-in method.
      responses:
        "204": {description: The passkey is removed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/passkeys:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listUserPasskeys
      x-permission: accounts_read
      tags: [administration]
      summary: List a user's passkeys
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The passkeys, oldest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserPasskeys"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/passkeys/{passkey_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
      - name: passkey_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: removeUserPasskey
      x-permission: admin_manage
      tags: [administration]
      summary: Remove a user's passkey
      description: |
        Locks out the device that holds the passkey: it also revokes all of the user's sessions and tokens, but not password reset links.
        A user without another sign-in method then needs such a link. Administrators who remove their own passkey keep their current
        session, and get 409 if it is their only sign-in method.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The passkey is removed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    PasskeyNotAdmitted:
      description: |
        The passkey does not match the challenge, the challenge has expired, or registration is rejected as for `POST /auth/register`.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [passkey_refused, invite_invalid, registration_closed, not_allowed]}
    PasskeyRefused:
      description: The passkey is unknown, the challenge has expired, or the account is deactivated.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [passkey_refused, deactivated, not_allowed]}
  schemas:
    PasskeyOptions:
      type: object
      description: The WebAuthn options for creating or using a passkey.
      required: [options, ticket]
      properties:
        options: {type: string, description: The WebAuthn options as JSON.}
        ticket: {type: string, description: Valid for one use within ten minutes.}
    PasskeySignIn:
      type: object
      required: [ticket, credential]
      properties:
        ticket: {type: string}
        credential: {type: string, description: "The WebAuthn credential from the browser, serialized as JSON."}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        reset_ticket: {type: [string, "null"], description: The ticket from the 401 `second_step_required` response of `POST /auth/reset`.}
    PasskeyPerson:
      type: object
      description: The user of a new account that signs in with a passkey.
      required: [username]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        invite: {type: [string, "null"], description: An invitation code.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    PasskeyAccount:
      type: object
      required: [ticket, credential]
      properties:
        ticket: {type: string}
        credential: {type: string, description: "The WebAuthn credential from the browser, serialized as JSON."}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        invite: {type: [string, "null"], description: An invitation code.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    NewPasskey:
      type: object
      description: The browser's WebAuthn response, with the ticket of the request.
      required: [ticket, credential]
      properties:
        ticket: {type: string}
        credential: {type: string, description: "The WebAuthn credential from the browser, serialized as JSON."}
    Passkeys:
      type: object
      required: [passkeys]
      properties:
        passkeys: &passkeyList
          type: array
          maxItems: 20
          items:
            type: object
            required: [passkey_id, client, created_at]
            properties:
              passkey_id: {$ref: "#/components/schemas/Id"}
              client: {type: string, description: The `User-Agent` of the client that created the passkey.}
              created_at: {$ref: "#/components/schemas/Timestamp"}
              last_used_at: {oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]}
    UserPasskeys:
      type: object
      description: A user's passkeys, as an administrator sees them.
      required: [passkeys, authenticator_app]
      properties:
        passkeys: *passkeyList
        authenticator_app: {type: boolean, description: Whether the user also has an authenticator app.}
