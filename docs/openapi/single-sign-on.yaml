paths:
  /auth/providers:
    get:
      operationId: listProviders
      x-permission: public
      tags: [accounts]
      summary: List identity providers
      description: Returns the single sign-on (OpenID Connect) providers configured in the `openid.*` settings.
      security: [{}]
      responses:
        "200":
          description: The identity providers.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Providers"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/providers/{provider_id}:
    parameters:
      - name: provider_id
        in: path
        required: true
        schema: {type: string, example: company}
    post:
      operationId: leaveForProvider
      x-permission: public
      tags: [accounts]
      summary: Start single sign-on
      description: |
        Returns the identity provider's authorization URL and a `ticket`. The browser must keep the ticket, because it is required to
        complete the sign-in. The provider redirects the browser to `/sign-in/{provider_id}` on this server with `code` and `state`.
        With `sign-in.max-session-age`, the URL has `max_age`.
      parameters:
        - name: prompt
          in: query
          description: |
            `login` makes the provider authenticate the user again. Use it after a sign-out. If the provider confirms the authentication in
            `auth_time`, the resulting `identity` can reauthenticate its user once, as `ticket` with an empty `password`. Another value returns 422.
          schema: {type: string, example: login}
      security: [{}]
      responses:
        "200":
          description: The authorization URL and a ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/WayToProvider"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/providers/{provider_id}/identity:
    parameters:
      - name: provider_id
        in: path
        required: true
        schema: {type: string, example: company}
    post:
      operationId: returnFromProvider
      x-permission: public
      tags: [accounts]
      summary: Verify a single sign-on callback
      description: |
        Verifies the identity provider's response and returns `identity`, a proof of the external identity that is valid for ten
        minutes. Use it to sign in (`POST /auth/identity`), to register (`POST /auth/identity/account`) or to link the identity to the
        signed-in user (`POST /auth/identities`).

        `known` indicates whether the identity is linked to an account. If it is not, the returned names are suggestions for a new
        account and can be empty. An email address links an account only with `openid.ID.link-by` or SCIM.

        A back-channel logout and `sign-in.max-session-age` also end the validity of `identity`.

        Returns 403 `identity_refused` if the provider does not confirm that the user belongs to the organization.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BackFromProvider"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", state: Zk3v, code: SplxlOBeZQQYbYS6WxSbIA, issuer: "https://login.example.com"}
      responses:
        "200":
          description: The verified identity.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConfirmedIdentity"}
        "403": {$ref: "#/components/responses/IdentityInvalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/identity:
    post:
      operationId: signInByIdentity
      x-permission: public
      tags: [accounts]
      summary: Sign in with an external identity
      description: |
        `identity` is valid for one use. Returns 404 if it is not linked to an account.

        Signing in applies the provider's group mappings (`openid.<provider>.rooms` and `admin-group`). Access that was granted through
        a group is removed if the user has left that group.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/IdentitySignIn"}
            examples:
              full:
                value: {identity: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", device_id: phone-1}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/IdentityInvalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/identity/account:
    post:
      operationId: registerByIdentity
      x-permission: public
      tags: [accounts]
      summary: Register with an external identity
      description: |
        Works like `POST /auth/register`, without a password. The same registration policy and invitations apply.
        Returns 409 `identity_taken` with the reason `account_exists` if an account has the verified email address.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/IdentityAccount"}
            examples:
              full:
                value: {identity: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", username: sakura, display_name: さくら, device_id: phone-1, invite: 4bxl0k3w8qk1t9z5}
      responses:
        "201":
          description: The user is registered and signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/IdentityNotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/IdentityTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/identities:
    get:
      operationId: listIdentities
      x-permission: user_read
      tags: [accounts]
      summary: List external identities
      description: Returns the identity provider accounts linked to the caller, oldest first.
      responses:
        "200":
          description: The external identities.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Identities"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: linkIdentity
      x-permission: user_write
      tags: [accounts]
      summary: Link an external identity
      description: |
        Links an identity provider account to the caller. The operation is idempotent. Returns 409 if the identity is linked to another
        account. A caller who has a passkey but no password reauthenticates with the passkey.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/IdentityLink"}
            examples:
              full:
                value: {identity: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", password: correct horse battery}
      responses:
        "204": {description: The identity is linked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/LinkRefused"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/IdentityTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/identities/{identity_id}:
    parameters:
      - name: identity_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: unlinkIdentity
      x-permission: user_write
      tags: [accounts]
      summary: Unlink an external identity
      description: Ends the caller's other sessions from this provider, and revokes what the identity's groups granted. Returns 409 if it is the only sign-in method.
      responses:
        "204": {description: The identity is unlinked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/identities:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listIdentitiesOfUser
      x-permission: admin_read
      tags: [administration]
      summary: List a user's external identities
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The linked identities, followed by pending links.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Identities"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: expectIdentity
      x-permission: admin_manage
      tags: [administration]
      summary: Add a pending identity link
      description: |
        Specify either `subject` or `email`. The first identity from this provider that signs in with that value is linked to the user.
        An email address matches only if the provider has verified it, and only for the first sign-in. After that, the identity is
        recognized by its subject.

        The operation is idempotent. Returns 409 if the identity is linked or assigned to another account, which `detail` names.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ExpectedIdentity"}
            examples:
              email:
                value: {provider_id: company, email: hanako@morino.example}
      responses:
        "201":
          description: All of the user's linked and pending identities.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Identities"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/IdentityTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/identities/{identity_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
      - name: identity_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: endIdentityOfUser
      x-permission: admin_manage
      tags: [administration]
      summary: Unlink a user's external identity
      description: |
        Revokes all sessions and tokens of the user, unless the user is the caller or the link is pending. Returns 409 if the identity is the
        user's only sign-in method. The server revokes what the identity's groups granted.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The identity is unlinked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/sso/test:
    post:
      operationId: testSso
      x-permission: admin_manage
      tags: [administration]
      summary: Test an identity provider
      description: |
        Fetches the discovery document and the keys, and presents the client's credentials with an invalid authorization code.
        `values` are validated and applied as in `PATCH /admin/config`, but not stored. A failed test also returns 200.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [provider, values]
              properties:
                provider: {type: string, description: "The ID in the keys `openid.ID.*`."}
                values: {$ref: "#/components/schemas/ConfigValues"}
            examples:
              unsaved:
                value: {provider: company, values: {openid.company.client-id: kodama}}
      responses:
        "200":
          description: The result of each step.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConnectionReport"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    IdentityInvalid:
      description: The identity is unconfirmed, expired or not allowed on this server, or the account is deactivated.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [identity_invalid, identity_refused, deactivated, not_allowed]}
    LinkRefused:
      description: The identity is unconfirmed or expired, or the password or passkey is not the caller's.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [identity_invalid, wrong_password, passkey_refused, not_allowed]}
    IdentityNotAdmitted:
      description: The identity is unconfirmed or expired, or registration is rejected as for `POST /auth/register`.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [identity_invalid, deactivated, invite_invalid, registration_closed]}
    IdentityTaken:
      description: The identity is linked to another account, or the username is taken.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [identity_taken, username_taken]}
  schemas:
    Providers:
      type: object
      required: [providers]
      properties:
        providers:
          type: array
          items:
            type: object
            description: An identity provider for single sign-on.
            required: [provider_id, name]
            properties:
              provider_id: {type: string, description: The provider's key in the server configuration.}
              name: {type: string, description: The provider's display name.}
    WayToProvider:
      type: object
      required: [url, ticket]
      properties:
        url: {type: string, format: uri}
        ticket: {type: string, description: Valid for one use within ten minutes.}
    BackFromProvider:
      type: object
      description: The parameters of the identity provider's redirect, plus the ticket.
      required: [ticket, state, code]
      properties:
        ticket: {type: string}
        state: {type: string}
        code: {type: string}
        issuer: {type: [string, "null"], description: "The `iss` parameter from the provider's redirect, if present (RFC 9207)."}
    ConfirmedIdentity:
      type: object
      description: An external identity that the identity provider has verified.
      required: [identity, known, username, display_name]
      properties:
        identity: {type: string, description: "A proof of the external identity, valid for ten minutes."}
        known: {type: boolean, description: Whether the identity is linked to an account.}
        account_exists: {type: boolean, description: "True if the identity is not linked, but an account has its verified email address. Offer to link that account."}
        username: {type: string}
        display_name: {type: string}
    IdentitySignIn:
      type: object
      required: [identity]
      properties:
        identity: {type: string}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    IdentityAccount:
      type: object
      required: [identity, username]
      properties:
        identity: {type: string}
        username: {$ref: "#/components/schemas/Username"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        invite: {type: [string, "null"], description: An invitation code.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    IdentityLink:
      type: object
      required: [identity, password]
      properties:
        identity: {type: string}
        password: {type: string, description: The caller's password. Empty if the caller has none.}
        ticket: {type: [string, "null"], description: "The ticket from `POST /auth/passkeys/options`, for a caller who has a passkey but no password. Without `credential`, the `identity` from single sign-on with `prompt=login`."}
        credential: {type: [string, "null"], description: The WebAuthn assertion for that ticket.}
    ExpectedIdentity:
      type: object
      description: An external identity to link in advance, identified by email address or by subject.
      required: [provider_id]
      properties:
        provider_id: {type: string, description: A provider ID from `GET /auth/providers`.}
        subject: {type: [string, "null"], minLength: 1, maxLength: 255, description: The user's permanent identifier at the provider (the `sub` claim).}
        email: {type: [string, "null"], maxLength: 254}
    Identities:
      type: object
      required: [identities]
      properties:
        identities:
          type: array
          maxItems: 20
          items:
            type: object
            description: An external identity that is linked to an account.
            required: [identity_id, provider_id, provider, label, created_at]
            properties:
              identity_id: {$ref: "#/components/schemas/Id"}
              provider_id: {type: string}
              provider: {type: string, description: The provider's display name.}
              label: {type: string, description: The user's name at the provider.}
              expected: {type: boolean, x-const: true, description: Present if the link is pending its first sign-in. `label` is then the expected email address or subject.}
              created_at: {$ref: "#/components/schemas/Timestamp"}
              last_used_at: {oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]}
