paths:
  /rooms/{room_id}/messages/{seq}/confirmation:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: confirmMessage
      x-permission: write
      tags: [messages]
      summary: Confirm a message
      description: |
        Adds the caller's confirmation, which gives the message a new `rev`. Returns 422 if the message was sent without `confirm`, or if
        the caller is its author.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfirmationRequest"}
            examples:
              unconditional:
                value: {}
      responses:
        "204": {description: The message is confirmed.}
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
      operationId: withdrawConfirmation
      x-permission: write
      tags: [messages]
      summary: Withdraw a confirmation
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The confirmation is withdrawn.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/vote:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: vote
      x-permission: write
      tags: [messages]
      summary: Vote in a poll
      description: |
        Replaces the caller's vote, which gives the message a new `rev`. An empty list withdraws the vote. Returns 422 for a message
        without a poll, an unknown index, or several options in a poll without `multiple`.

        An anonymous vote is visible only to the credential that cast it and to the user's own sessions. These can replace it. So can
        the API key through which it was cast, and that key's other tokens. For any other credential, a vote returns 409 `already_voted`
        and a withdrawal has no effect.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Vote"}
            examples:
              typical:
                value: {options: [0]}
      responses:
        "204": {description: The vote is stored.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/PollClosed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/poll/voters:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: listVoters
      x-permission: read
      tags: [messages]
      summary: List the voters of a poll option
      description: |
        Returns 403 for an anonymous poll, and 404 for a message without a poll. The list omits deleted users and, for a guest, users
        whose name the guest may not see, so it can be shorter than the option's `count`.
      parameters:
        - {name: option, in: query, description: The index of the option., schema: {type: integer, minimum: 0, maximum: 19, default: 0}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 100}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of voters, by descending user ID.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/VoterPage"}
              examples:
                page:
                  value: {user_ids: ["18236051738625", "18236051738624"]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/poll/close:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: closePoll
      x-permission: write
      tags: [messages]
      summary: Close a poll
      description: |
        Ends voting permanently. Requires the author or a room admin. Returns 422 for a message without a poll.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The poll is closed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    PollClosed:
      description: The poll is closed, its message was deleted or edited, or this credential cannot change the user's anonymous vote.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [closed, deleted, changed, already_voted]}
  schemas:
    PollRequest:
      type: object
      description: Adds a poll to a `text` message, whose `content` is the question. The options cannot be changed later.
      required: [options]
      properties:
        options: {type: array, minItems: 2, maxItems: 20, items: {type: string, minLength: 1, maxLength: 100}}
        multiple: {type: [boolean, "null"], default: false, description: Whether a user can choose several options.}
        anonymous: {type: [boolean, "null"], default: false, description: Whether to hide who voted for which option.}
    Poll:
      type: object
      required: [options]
      properties:
        options:
          type: array
          minItems: 2
          maxItems: 20
          items:
            type: object
            required: [text, count]
            properties:
              text: {type: string, minLength: 1, maxLength: 100}
              count: {type: integer, minimum: 0}
              user_ids:
                type: array
                maxItems: 3
                description: The last three voters, most recent first. Absent in an anonymous poll.
                items: {$ref: "#/components/schemas/Id"}
              mine: {type: boolean, description: "Whether the caller chose this option. If a WebSocket frame omits it, keep the previous value. False for an anonymous vote that this credential may not see."}
        multiple: {type: boolean, x-const: true, description: Present if a user can choose several options.}
        anonymous: {type: boolean, x-const: true, description: Present if the voters are hidden.}
        closed: {type: boolean, x-const: true, description: Present if voting has ended.}
    Confirmations:
      type: object
      description: Present if the message was sent with `confirm`.
      required: [count]
      properties:
        count: {type: integer, minimum: 0}
        mine: {type: boolean, description: "Whether the caller has confirmed. If a WebSocket frame omits it, keep the previous value."}
    Vote:
      type: object
      required: [options]
      properties:
        options: {type: array, description: "The indexes of the chosen options, from 0.", items: {type: integer, minimum: 0, maximum: 19}}
        content: {$ref: "#/components/schemas/SeenContent"}
    ConfirmationRequest:
      type: object
      properties:
        content: {$ref: "#/components/schemas/SeenContent"}
    SeenContent:
      type: [string, "null"]
      description: The message's `content` that the user saw. If the message now has another text, the response is 409 `changed`.
    VoterPage:
      type: object
      description: A page of the voters of one option.
      required: [user_ids]
      properties:
        user_ids: {type: array, items: {$ref: "#/components/schemas/Id"}}
        next_cursor: {type: string, description: Absent on the last page.}
