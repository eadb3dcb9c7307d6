paths:
  /rooms/{room_id}/messages/{seq}/request:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: setRequest
      x-permission: write
      tags: [messages]
      summary: Make a message a task or an approval, or reassign it
      description: |
        Replaces the assignees and the due date, which gives the message a new `rev`. An assignee who stays keeps the response. Assignees
        must be active members of the room, and cannot be bots.

        Any member who can post can create or reassign a task. Only the author can ask for approval or change the approvers. After the
        first decision, only `returned` approvers can be replaced, and other changes return 409 `has_responses`.

        Returns 422 for a poll, a confirmation request, a shared note or a request of the other kind.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RequestInput"}
            examples:
              task:
                value: {kind: task, assignee_ids: ["18236051738624"], needs_all: true, due_date: "2027-01-31"}
              approval:
                value: {kind: approval, assignee_ids: ["18236051738624"], due_at: "2027-01-31T08:00:00.000Z"}
      responses:
        "200":
          description: The updated message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                task:
                  value: &openTask
                    room_id: "18236051738700"
                    seq: 12
                    message_id: "18236051738799"
                    user_id: "18236051738625"
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    content: Send the January invoices
                    message_type: text
                    timestamp: "2027-01-08T12:00:00.123Z"
                    rev: 4
                    request:
                      kind: task
                      status: open
                      requester_id: "18236051738625"
                      assignees: [{user_id: "18236051738624", status: open}]
                      due_date: "2027-01-31"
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
      operationId: removeRequest
      x-permission: write
      tags: [messages]
      summary: Remove a task or an approval from a message
      description: |
        Keeps the message. Requires the requester, the author or a room admin. Returns 409 `has_responses` for a finished approval.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The message has no request.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/request/response:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: respondToRequest
      x-permission: write
      tags: [messages]
      summary: Finish a task, or approve or decline
      description: |
        Stores an assignee's response. Repeating it changes nothing. Returns 403 for a user who is not an assignee.

        A task can be opened again. A decision is final: another decision returns 409 `has_responses`, and so does an edit of the text.
        The audit log records each decision with the SHA-256 hash of the text.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RequestResponse"}
            examples:
              done:
                value: {status: done}
              approved:
                value: {status: approved, content: "A new laptop for ¥180,000"}
      responses:
        "200":
          description: The updated message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                done:
                  value:
                    <<: *openTask
                    rev: 5
                    request:
                      kind: task
                      status: done
                      requester_id: "18236051738625"
                      assignees: [{user_id: "18236051738624", status: done, responded_at: "2027-01-09T01:00:00.000Z"}]
                      due_date: "2027-01-31"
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
  /rooms/{room_id}/messages/{seq}/reminders:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: remindNonResponders
      x-permission: write
      tags: [messages]
      summary: Remind the users who have not responded
      description: |
        Notifies the open assignees of a task or an approval, or the members who have not confirmed a confirmation request. Requires the
        requester, the author or a room admin, and a room admin for more than 500 users. Returns 422 for any other message.

        A message can cause one reminder in 24 hours. Another one returns 429. A call that finds no one to remind does not count.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "200":
          description: The reminders are queued.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RemindedUsers"}
              examples:
                three:
                  value: {count: 3}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /requests:
    get:
      operationId: listRequests
      x-permission: read
      tags: [messages]
      summary: List your open tasks, approvals and confirmations
      description: |
        Returns what the caller owes and waits for in the caller's rooms, except archived ones. Each list has the soonest due date first,
        followed by the messages without one, newest first.

        A confirmation request is listed for 30 days after it was sent or last reminded of. Members who joined later do not owe it.

        A `state` frame with `"changed": "requests"` reports a change of the caller's tasks, approvals or own confirmations. A new or
        deleted confirmation request causes no such frame, because every member receives the message.
      responses:
        "200":
          description: The open requests.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RequestList"}
              examples:
                one:
                  value: {owed: [*openTask], awaited: [], has_more: false}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/requests:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listRoomRequests
      x-permission: read
      tags: [messages]
      summary: List the tasks and approvals of a room
      parameters:
        - name: status
          in: query
          description: "`open` includes the returned requests."
          schema: {type: string, enum: [open, finished], default: open}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of messages, newest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RequestPage"}
              examples:
                one:
                  value: {messages: [*openTask]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    RequestResponse:
      type: object
      description: An assignee's response. An approval requires `content`.
      required: [status]
      properties:
        status:
          type: string
          enum: [done, open, approved, declined]
          description: "`done` or `open` for a task, and `approved` or `declined` for an approval."
        content: {$ref: "#/components/schemas/SeenContent"}
    RemindedUsers:
      type: object
      required: [count]
      properties:
        count: {type: integer, minimum: 0, description: The number of users who are reminded.}
    RequestList:
      type: object
      required: [owed, awaited, has_more]
      properties:
        owed:
          type: array
          maxItems: 200
          description: The tasks, approvals and confirmation requests that wait for the caller's response.
          items: {$ref: "#/components/schemas/Message"}
        awaited:
          type: array
          maxItems: 200
          description: The caller's own unfinished requests. A room's owner also gets the returned requests whose requester is gone.
          items: {$ref: "#/components/schemas/Message"}
        has_more: {type: boolean, description: Whether a list was cut off because of its length or size.}
    RequestPage:
      type: object
      required: [messages]
      properties:
        messages: {type: array, items: {$ref: "#/components/schemas/Message"}}
        next_cursor: {type: string, description: Absent on the last page.}
