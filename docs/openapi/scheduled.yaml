paths:
  /scheduled:
    post:
      operationId: scheduleMessage
      x-permission: write
      tags: [messages]
      summary: Schedule a message
      description: |
        The server sends the message exactly once, under its `client_id`, within 5 seconds after `send_at` or after the server is
        available again. The message is validated now, and again with the sender's rights at the time of sending. Its files are kept until
        then.

        A user can have at most 500 waiting or failed messages (422).
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ScheduledMessageRequest"}
            examples:
              typical:
                value: {room_id: "18236051738700", client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: Good morning, send_at: "2027-05-01T00:00:00.000Z"}
      responses:
        "200":
          description: This `client_id` was already scheduled in this room. Nothing is changed.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessage"}
        "201":
          description: The message is scheduled.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessage"}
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
      operationId: listScheduledMessages
      x-permission: read
      tags: [messages]
      summary: List scheduled messages
      description: |
        Returns the caller's waiting and failed messages, soonest first.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of scheduled messages.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessagePage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /scheduled/{scheduled_id}:
    parameters:
      - {name: scheduled_id, in: path, required: true, schema: {$ref: "#/components/schemas/Id"}}
    patch:
      operationId: updateScheduledMessage
      x-permission: write
      tags: [messages]
      summary: Update a scheduled message
      description: |
        Omitted fields are unchanged. A failed message becomes `waiting` again. Without a new `send_at`, it is retried immediately.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ScheduledMessageUpdate"}
            examples:
              typical:
                value: {content: Good afternoon}
      responses:
        "200":
          description: The updated message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/AlreadySent"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: cancelScheduledMessage
      x-permission: write
      tags: [messages]
      summary: Cancel a scheduled message
      description: |
        Its files can then be attached to another message. Its `client_id` cannot be scheduled again.
      responses:
        "204": {description: The message will not be sent.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/AlreadySent"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    AlreadySent:
      description: The scheduled message has already been sent.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: sent}
  schemas:
    ScheduledMessageUpdate:
      type: object
      description: Absent fields are unchanged.
      properties:
        content: {type: [string, "null"], maxLength: 32768}
        send_at: {type: [string, "null"], format: date-time, description: A future time within one year.}
    ScheduledMessagePage:
      type: object
      required: [scheduled]
      properties:
        scheduled: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/ScheduledMessage"}}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
