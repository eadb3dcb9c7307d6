paths:
  /rooms/{room_id}/messages/{seq}/pin:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: pinMessage
      x-permission: write
      tags: [messages]
      summary: Pin a message
      description: |
        Any member can pin a message, except in channels, where only the owner and room admins can. A room can have at most 100 pinned
        messages. Returns 409 `deleted` if the message has been deleted.

        With the room setting `members_manage`, members other than guests and bots can also pin and unpin in a channel.

        In an announcement room, only the owner and room admins can pin a thread reply or their own message, or unpin a message.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The message is pinned.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: unpinMessage
      x-permission: write
      tags: [messages]
      summary: Unpin a message
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The message is unpinned.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/pins:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listPins
      x-permission: read
      tags: [messages]
      summary: List pinned messages
      parameters:
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: The pinned messages, most recently pinned first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Pins"}
              examples:
                none:
                  value: {messages: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    Pins:
      type: object
      required: [messages]
      properties:
        messages: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/Message"}}
