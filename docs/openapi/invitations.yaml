paths:
  /invites:
    post:
      operationId: invite
      x-permission: user_write
      tags: [people]
      summary: Create an invitation
      description: |
        Creates an invitation code and link that let users register and join the specified rooms. The code and link are returned only
        once. A user can have at most 1,000 active invitations.

        The caller must be allowed to add members to each room. Otherwise, the response is the same error as for adding a member. If the
        `invites` setting is `admins`, other users receive 403.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedInvite"}
            examples:
              room:
                value: {room_ids: ["18236051738700"], expires_in: 86400, uses: 20}
              anybody:
                value: {}
      responses:
        "201":
          description: The invitation, with its code.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InviteRequest"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    get:
      operationId: listInvites
      x-permission: user_read
      tags: [people]
      summary: List invitations
      description: |
        Returns up to 1,000 active invitations, newest first, without their codes. Administrators see all invitations. Other users see
        their own.
      responses:
        "200":
          description: The invitations.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Invites"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /invites/emails:
    post: &sendInvitationEmails
      operationId: sendInvitationEmails
      x-permission: user_write
      tags: [people]
      summary: Invite users by email
      description: |
        Emails a single-use invitation to each of 1 to 200 addresses. The code appears only in the email, so an account created with it
        is assigned that address. Permissions are the same as for `POST /invites`. The request is atomic: after an error, no invitation
        exists and no email is sent.

        - A user who is not an administrator can send 100 invitations in any 24 hours. A request with more than 100 addresses returns
          422. Any other request over the limit returns 429 with `Retry-After`.
        - Returns 422 if the user would have more than 1,000 active invitations.
        - Returns 503 `busy` if the email queue is full.
        - Returns 403 `not_allowed` if email is not configured.

        A permanent rejection by the SMTP server is reported later in the invitation's `undeliverable` field.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedLetters"}
            examples:
              two:
                value: {emails: [sakura@hanami.example, ben@hanami.example], language: ja, room_ids: ["18236051738700"], expires_in: 86400}
              one:
                value: {emails: [sakura@hanami.example]}
      responses:
        "201":
          description: The invitations, in request order.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Invites"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /invites/letters:
    post:
      <<: *sendInvitationEmails
      operationId: sendInvites
      deprecated: true
      description: Deprecated alias of `POST /invites/emails`.
  /invites/{invite}:
    parameters:
      - name: invite
        in: path
        required: true
        description: The invitation code for `GET`, or the `invite_id` for `DELETE`.
        schema: {type: string, example: 4bxl0k3w8qk1t9z5}
    get:
      operationId: getInvitation
      x-permission: public
      tags: [people]
      summary: Get an invitation
      description: |
        Available to anyone who has the code. Returns 404 if the invitation is unknown, used up, revoked or expired. Rooms to which the
        inviter can no longer add members are omitted.
      security: [{}]
      responses:
        "200":
          description: The inviter and the invitation's rooms.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Invitation"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: endInvite
      x-permission: user_write
      tags: [people]
      summary: Revoke an invitation
      description: Users can revoke their own invitations, and administrators can revoke any. The operation is idempotent.
      responses:
        "204": {description: The invitation is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /invites/{invite}/accept:
    parameters:
      - name: invite
        in: path
        required: true
        description: The invitation code.
        schema: {type: string, example: 4bxl0k3w8qk1t9z5}
    post:
      operationId: acceptInvite
      x-permission: user_write
      tags: [people]
      summary: Accept an invitation
      description: |
        Adds an existing user to the invitation's rooms. A use is counted only if there is a room to join, and at most once per user.
        Existing memberships are unchanged.
      responses:
        "204": {description: The caller is a member of the invitation's rooms.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/people/preview:
    post:
      operationId: previewPeople
      x-permission: accounts_manage
      tags: [administration]
      summary: Preview a user list
      description: |
        Parses a CSV file of users to invite, without changing anything. The file can be
        delimited by commas, semicolons or tabs. The header row must have an email column, a name column or both. Title rows and empty
        rows around the header are allowed. The limits are 1,000 users and 1 MiB.

        A file that is invalid in its encoding is rejected with the `reason` `encoding`. The server never guesses an encoding.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: encoding
          in: query
          description: The character encoding of a text file without a byte order mark. Defaults to `utf_8`. Japanese Excel saves CSV as `cp932`.
          schema: {enum: [utf_8, utf_16le, utf_16be, cp932, cp1252]}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string}
      responses:
        "200":
          description: The users, in file order.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PeoplePreview"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    WantedInvite:
      type: object
      description: The options of a new invitation.
      properties:
        room_ids:
          type: [array, "null"]
          description: The rooms that the invitee joins. The caller must be allowed to add members to them.
          maxItems: 100
          items: {$ref: "#/components/schemas/RoomRef"}
        expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 2592000
          description: The invitation's lifetime in seconds. Defaults to 7 days.
        uses:
          type: [integer, "null"]
          minimum: 1
          maximum: 10000
          description: The maximum number of uses. Unlimited by default.
        guest:
          type: [boolean, "null"]
          description: If true, new accounts are guests. Requires `room_ids`. An existing account that accepts the invitation is unchanged.
        guest_expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 315360000
          description: The seconds from registration until the guest is deactivated. Requires `guest`. Unlimited by default.
    Invite:
      type: object
      description: An invitation, as its creator sees it.
      required: [invite_id, user_id, created_at, expires_at, room_ids]
      properties:
        invite_id: {$ref: "#/components/schemas/Id"}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The user who created the invitation.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        uses_left: {type: integer, minimum: 1, description: The number of remaining uses. Absent if unlimited.}
        room_ids:
          type: array
          items: {$ref: "#/components/schemas/Id"}
        sent_to: {type: string, description: The address that the invitation was emailed to. Absent for a shareable link.}
        undeliverable: {type: string, description: "The SMTP server's response, if it rejected the email."}
        guest: {type: boolean, x-const: true, description: Present if the invitation creates guest accounts.}
        guest_expires_in: {type: integer, minimum: 1, description: The seconds from registration until the guest is deactivated. Absent if unlimited.}
    InviteRequest:
      type: object
      description: A new invitation. The code and the link are returned only once.
      required: [invite_id, code, url, user_id, created_at, expires_at, room_ids]
      properties:
        invite_id: {$ref: "#/components/schemas/Id"}
        code: {type: string, pattern: "^[0-9a-z]+$"}
        url:
          type: string
          description: |
            The invitation link, which opens the web app. It is based on `http.public-url` or, if that is not set, on the address that
            the caller used to reach the server.
        user_id: {$ref: "#/components/schemas/Id"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        uses_left: {type: integer, minimum: 1, description: The number of remaining uses. Absent if unlimited.}
        room_ids:
          type: array
          items: {$ref: "#/components/schemas/Id"}
        guest: {type: boolean, x-const: true, description: Present if the invitation creates guest accounts.}
        guest_expires_in: {type: integer, minimum: 1, description: The seconds from registration until the guest is deactivated. Absent if unlimited.}
    WantedLetters:
      type: object
      description: A request to send one invitation to each email address.
      required: [emails]
      properties:
        emails:
          type: array
          minItems: 1
          maxItems: 200
          items: {type: string, maxLength: 254}
        language: {type: [string, "null"], description: "The language of the emails. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
        room_ids:
          type: [array, "null"]
          maxItems: 100
          items: {$ref: "#/components/schemas/RoomRef"}
        expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 2592000
          description: The invitation's lifetime in seconds. Defaults to 7 days.
        guest:
          type: [boolean, "null"]
          description: If true, new accounts are guests. Requires `room_ids`. An existing account that accepts the invitation is unchanged.
        guest_expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 315360000
          description: The seconds from registration until the guest is deactivated. Requires `guest`. Unlimited by default.
    Invites:
      type: object
      required: [invites]
      properties:
        invites:
          type: array
          maxItems: 1000
          items: {$ref: "#/components/schemas/Invite"}
    Invitation:
      type: object
      description: An invitation, as the invitee sees it.
      required: [name, invited_by, rooms, expires_at]
      properties:
        name: {type: string, description: The server's name.}
        invited_by: {$ref: "#/components/schemas/DisplayName"}
        asked:
          type: boolean
          x-const: true
          description: |
            Present if the code came from a registration email rather than from an inviter. `invited_by` is then the server's name.
        rooms:
          type: array
          items:
            type: object
            required: [room_id, name]
            properties:
              room_id: {$ref: "#/components/schemas/Id"}
              name: {type: [string, "null"]}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        guest: {type: boolean, x-const: true, description: Present if the invitation creates guest accounts.}
        guest_expires_in: {type: integer, minimum: 1, description: The seconds from registration until the guest is deactivated. Absent if unlimited.}
        account:
          type: object
          description: The active account that has the address of an email invitation. The invitation cannot create another.
          required: [username, claimable]
          properties:
            username: {type: string}
            claimable:
              type: boolean
              description: |
                Whether `POST /auth/claim` can set its password: the account is imported, has no sign-in method or second factor, is neither
                an administrator nor a user manager, and shares its address with no active account.
    PeoplePreview:
      type: object
      description: The parsed entries of a user list, before any invitation is sent.
      required: [encoding, people]
      properties:
        encoding:
          description: The encoding used to read the file. If names look garbled, specify another encoding.
          enum: [utf_8, utf_16le, utf_16be, cp932, cp1252]
        people:
          type: array
          maxItems: 1000
          items:
            type: object
            required: [line, name]
            properties:
              line: {type: integer, minimum: 1, description: The line number in the file.}
              name: {type: string, description: The name as it appears in the file. Can be empty.}
              email: {type: string, maxLength: 254}
              left_out:
                description: |
                  Why this row should not be invited as a member. Absent if it can be. Invite a `guest` only with a guest invitation, and a
                  row with an `unknown_status` only after a review.
                enum: [duplicate, deactivated, bot, bad_address, nobody, has_account, invited, guest, unknown_status]
              guest: {type: boolean, x-const: true, description: Present if the file marks the user as a guest.}
              unknown_status:
                type: string
                description: "The heading and text of the cell that leaves open whether the user is active, such as `Status: On leave`."
