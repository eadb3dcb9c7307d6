paths:
  /rooms/{room_id}/email-addresses:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listRoomAddresses
      x-permission: user_read_write
      tags: [rooms]
      summary: List a room's email addresses
      description: Requires the room owner or a room admin.
      responses:
        "200":
          description: The addresses, oldest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RoomAddressList"}
              examples:
                one:
                  value:
                    available: true
                    addresses:
                      - {address_id: "81", room_id: "7", name: Support, address: chat+q3vz7k2mfj5wd6hx4tnb7ycr@example.com, alias: support@example.com, created_at: "2027-01-09T09:30:00.000Z"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: addRoomAddress
      x-permission: user_write
      tags: [rooms]
      summary: Create an email address for a room
      description: |
        Creates an incoming webhook that posts the email for a secret address. The permissions and the limit of `POST /rooms/{room_id}/webhooks` apply.
        Deleting the webhook also deletes the address.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RoomAddressRequest"}
            examples:
              support: {value: {name: Support}}
      responses:
        "201":
          description: The address.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RoomAddress"}
              examples:
                support:
                  value: {address_id: "81", room_id: "7", name: Support, address: chat+q3vz7k2mfj5wd6hx4tnb7ycr@example.com, created_at: "2027-01-09T09:30:00.000Z"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/email-addresses/{address_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - name: address_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    delete:
      operationId: removeRoomAddress
      x-permission: user_write
      tags: [rooms]
      summary: Delete a room's email address
      description: Also deletes its alias and its webhook. Its messages are kept, and later email stays in the mailbox's inbox.
      responses:
        "204": {description: The address is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/mailbox:
    get:
      operationId: getMailbox
      x-permission: admin_manage
      tags: [administration]
      summary: Get the status of the mailbox for incoming email
      description: In a cluster, the status can be a minute old.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The status.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MailboxStatus"}
              examples:
                connected: {value: {state: connected, checked_at: "2027-01-09T09:30:00.000Z", skipped: 2}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/mailbox/test:
    post:
      operationId: testMailbox
      x-permission: admin_manage
      tags: [administration]
      summary: Test the mailbox settings
      description: |
        Signs in to the IMAP server and opens the inbox, without changing it.
        `values` are validated and applied as in `PATCH /admin/config`, but not stored. A failed test also returns 200.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfigChange"}
            examples:
              unsaved: {value: {values: {mailbox.port: "993"}}}
      responses:
        "200":
          description: The result of each step.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MailboxTestResult"}
              examples:
                unreachable:
                  value: {ok: false, steps: [{name: connect, ok: false, warning: false, detail: The host name was not found in DNS.}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/mailbox/addresses:
    get:
      operationId: listMailboxAddresses
      x-permission: admin_manage
      tags: [administration]
      summary: List the email addresses of all rooms
      description: The secret `address` is not included.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: after, in: query, description: The last `address_id` of the previous page., schema: {$ref: "#/components/schemas/Id"}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
      responses:
        "200":
          description: The addresses, oldest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MailboxAddressPage"}
              examples:
                one:
                  value:
                    has_more: false
                    addresses:
                      - {address_id: "81", room_id: "7", room_name: support, name: Support, alias: support@example.com, created_at: "2027-01-09T09:30:00.000Z"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/mailbox/addresses/{address_id}/alias:
    parameters:
      - name: address_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    put:
      operationId: setMailboxAlias
      x-permission: admin_manage
      tags: [administration]
      summary: Assign an alias to a room's email address
      description: |
        Replaces the previous alias. The mail server must deliver the alias to the mailbox. Unread email for the alias that is already in the inbox is posted too.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MailboxAlias"}
            examples:
              support: {value: {alias: support@example.com}}
      responses:
        "204": {description: The alias is assigned.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409":
          description: "`taken`: another address has this alias."
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removeMailboxAlias
      x-permission: admin_manage
      tags: [administration]
      summary: Remove the alias of a room's email address
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The address has no alias.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    RoomAddress:
      type: object
      description: An email address that posts to a room.
      required: [address_id, room_id, name, created_at]
      properties:
        address_id: {$ref: "#/components/schemas/Id", description: Also the ID of its incoming webhook.}
        room_id: {$ref: "#/components/schemas/Id"}
        room_name: {type: string, description: Only in the list for administrators.}
        name: {type: string, description: The name of the bot account that posts the emails.}
        address: {type: string, description: "The secret address. Present if a mailbox is configured and the caller may create webhooks in the room."}
        alias: {type: string, description: The public address that an administrator has assigned.}
        created_at: {$ref: "#/components/schemas/Timestamp"}
    RoomAddressList:
      type: object
      required: [available, addresses]
      properties:
        available: {type: boolean, description: "Whether a mailbox is configured. Without one, no address receives email."}
        addresses: {type: array, items: {$ref: "#/components/schemas/RoomAddress"}}
    RoomAddressRequest:
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 64, description: The name of the bot account that posts the emails.}
    MailboxAddressPage:
      type: object
      required: [addresses, has_more]
      properties:
        addresses: {type: array, items: {$ref: "#/components/schemas/RoomAddress"}}
        has_more: {type: boolean}
    MailboxAlias:
      type: object
      required: [alias]
      properties:
        alias: {type: string, maxLength: 254, description: A complete email address. Case is ignored.}
    MailboxStatus:
      type: object
      required: [state, skipped]
      properties:
        state: {enum: ["off", connecting, connected, failing]}
        error: {type: string, description: "What fails and how to fix it, in English."}
        checked_at: {$ref: "#/components/schemas/Timestamp", description: The last successful check for new email.}
        skipped: {type: integer, description: "The unread emails that stay in the inbox, because no room accepts them."}
    MailboxTestResult:
      type: object
      required: [ok, steps]
      properties:
        ok: {type: boolean, description: Whether all steps succeeded.}
        steps:
          type: array
          description: Ends with the first step that failed.
          items:
            type: object
            required: [name, ok, detail]
            properties:
              name: {enum: [connect, tls, credentials, inbox]}
              ok: {type: boolean}
              warning: {type: boolean, description: Whether the step succeeded with a risk that `detail` describes.}
              detail: {type: string, description: "The result, or what failed and how to fix it."}
