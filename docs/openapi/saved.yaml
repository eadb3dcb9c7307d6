paths:
  /saved:
    get:
      operationId: listSaved
      x-permission: read
      tags: [messages]
      summary: List saved messages
      description: |
        Returns the caller's saved messages, most recently saved first. Deleted messages and messages in rooms that the caller has left
        are omitted.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of messages in their current state.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SavedMessageList"}
              examples:
                none:
                  value: {messages: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /saved/{message_id}:
    parameters:
      - $ref: "#/components/parameters/MessageId"
    put:
      operationId: saveMessage
      x-permission: write
      tags: [messages]
      summary: Save a message
      description: |
        Saved messages are private to the caller. Saving a message again does not change its position in the list. Returns 409 `deleted`
        if the message has been deleted.

        With `remind_at`, the server sends one push notification within 5 seconds of that time. It then replaces `remind_at` with
        `reminded_at` and moves the message to the top of the list.

        To undo a removal, send the `position`, `remind_at` and `reminded_at` that `GET /saved` returned. A restored `reminded_at` causes
        no notification. A restored `remind_at` that has passed causes one at once.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SaveRequest"}
            examples:
              typical:
                value: {remind_at: "2027-05-01T00:00:00.000Z"}
              restore:
                value: {remind_at: "", reminded_at: "2026-05-01T00:00:00.000Z", position: 41}
      responses:
        "204": {description: The message is saved.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/Changed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: unsaveMessage
      x-permission: write
      tags: [messages]
      summary: Remove a saved message
      responses:
        "204": {description: The message is no longer saved.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    SaveRequest:
      type: object
      properties:
        remind_at:
          type: [string, "null"]
          description: A future time in RFC 3339 format. An empty string removes the reminder. If omitted, the reminder is unchanged, unless `position` is set.
        reminded_at:
          type: [string, "null"]
          description: The time of a reminder that has already been sent. Requires `position`, and excludes a time in `remind_at`.
        position:
          type: [integer, "null"]
          format: int64
          description: |
            The earlier position of a removed entry. If it is in use or was never assigned, the message goes to the top. A message that is
            still saved does not move.
    SavedMessageList:
      type: object
      required: [messages]
      properties:
        messages:
          description: A page ends at 256 KiB or earlier but includes at least one message.
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/SavedMessage"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
