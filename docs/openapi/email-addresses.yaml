paths:
  /users/me/email:
    get:
      operationId: getEmailAddress
      x-permission: user_read
      tags: [accounts]
      summary: Get the email address
      responses:
        "200":
          description: The caller's addresses.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EmailAddress"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: changeEmailAddress
      x-permission: user_write
      tags: [accounts]
      summary: Change the email address
      description: |
        Emails a verification link to the new address. The account keeps its current address until the link is used. An empty `email`
        removes the address at once. The response does not reveal whether another account has the address.

        Requires a session and reauthentication. A user can request five links in an hour, and each replaces the previous one.
        If `email_domains` is set, the address must be in one of them, unless the caller is a guest.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EmailAddressChange"}
            examples:
              change:
                value: {email: sakura@example.com, password: correct horse battery}
      responses:
        "200":
          description: The caller's addresses.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EmailAddress"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/EmailConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/email/verify:
    post:
      operationId: verifyEmailAddress
      x-permission: user_write
      tags: [accounts]
      summary: Verify a new email address
      description: |
        Makes the pending address the caller's, revokes the caller's password reset links and notifies the previous address.
        The code works once, for 24 hours, and only in a session of the user who requested it. Returns 422 if `email_domains` no longer allows the address.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [code]
              properties:
                code: {type: string, description: The `verify` parameter of the link.}
            examples:
              code:
                value: {code: 4kq0v7d1m9x2c8b5n3z6w0r7t1y4u9e}
      responses:
        "200":
          description: The caller's addresses.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EmailAddress"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/VerificationInvalid"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/EmailConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/email/pending:
    delete:
      operationId: cancelEmailAddressChange
      x-permission: user_write
      tags: [accounts]
      summary: Cancel a change of the email address
      responses:
        "204": {description: No address is pending.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    EmailConflict:
      description: A directory manages the address, the server cannot send email, or another account has the verified address.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [managed, not_configured, taken]}
    VerificationInvalid:
      description: The code is invalid, or the caller has no session.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [wrong_code, not_allowed]}
  schemas:
    EmailAddress:
      type: object
      required: [managed, available]
      properties:
        email: {type: string, description: Absent if the account has no address.}
        pending_email: {type: string, description: The address that awaits verification.}
        managed: {type: boolean, description: Whether LDAP or SCIM manages the address and the username.}
        available: {type: boolean, description: Whether the server can send email.}
    EmailAddressChange:
      type: object
      required: [email, password]
      properties:
        email: {type: string, description: An empty string removes the address.}
        language: {type: [string, "null"], description: "The language of the emails. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
        password: {type: string, description: The current password. Empty if the caller has none.}
        ticket: {type: [string, "null"], description: "The ticket from `POST /auth/passkeys/options`, for a caller who has a passkey but no password. Without `credential`, the `identity` from single sign-on with `prompt=login`."}
        credential: {type: [string, "null"], description: The WebAuthn assertion for that ticket.}
