paths:
  /rooms/{room_id}/messages/{seq}/reactions:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: listReactions
      x-permission: read
      tags: [messages]
      summary: List reactions
      description: |
        Returns the first page of users for each reaction, most recent first. To get more users for one reaction, pass `reaction` and
        `cursor`.
      parameters:
        - name: reaction
          in: query
          schema: {$ref: "#/components/schemas/Reaction"}
        - name: cursor
          in: query
          description: The `next_cursor` from the previous page.
          schema: {type: string}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 100}
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: The reactions, in order of first use.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReactorPage"}
              examples:
                page:
                  value: {reactions: [{reaction: 👍, count: 2, user_ids: ["18236051738625", "18236051738624"]}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/reactions/{reaction}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
      - name: reaction
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Reaction"}
    put:
      operationId: addReaction
      x-permission: write
      tags: [messages]
      summary: Add a reaction
      description: A message can have at most 20 different reactions. Returns 409 `deleted` if the message has been deleted.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The reaction is added.}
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
      operationId: removeReaction
      x-permission: write
      tags: [messages]
      summary: Remove a reaction
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The reaction is removed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    Reaction:
      type: string
      minLength: 1
      maxLength: 32
      description: |
        One emoji or a word, without whitespace, control characters or `/`. Variation selectors are ignored when comparing emoji.
    ReactorPage:
      type: object
      description: The users who reacted. `next_cursor` continues the list of the requested reaction.
      required: [reactions]
      properties:
        reactions:
          type: array
          maxItems: 20
          items:
            type: object
            required: [reaction, count, user_ids]
            properties:
              reaction: {$ref: "#/components/schemas/Reaction"}
              count: {type: integer, minimum: 1}
              user_ids: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/Id"}}
        next_cursor: {type: string, description: The cursor for the next page of a single reaction. Absent on the last page.}
