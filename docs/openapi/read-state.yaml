paths:
  /rooms/{room_id}/messages/{seq}/readers:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: listReaders
      x-permission: read
      tags: [messages]
      summary: List who has read or confirmed a message
      description: |
        Returns the room's current members in the given state, except the author and bots. A member who marks the message as unread still
        counts as having read it.
      parameters:
        - {name: state, in: query, schema: {enum: [read, unread, confirmed, unconfirmed], default: read}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of members.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReaderPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/read:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: markRead
      x-permission: write
      tags: [messages]
      summary: Mark a room as read
      description: |
        Moves the caller's read marker forward to `seq`. A lower `seq` has no effect and returns 204. A `seq` beyond the latest message
        is treated as the latest message. The other members receive the new marker over WebSocket.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMark"}
            examples:
              mark:
                value: {seq: 12}
      responses:
        "204": {description: The read marker is at or past this message.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/unread:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: markUnread
      x-permission: write
      tags: [messages]
      summary: Mark messages as unread
      description: |
        Moves the caller's read marker back to just before `seq`. Has no effect if that message is already unread. Mentions from `seq`
        onward become unread again, except those that appear only in a thread.

        Other members still see the caller's previous read position. The caller's own WebSocket connections are notified if they
        subscribed to `changes`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMark"}
            examples:
              mark:
                value: {seq: 12}
      responses:
        "204": {description: The message is marked as unread.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/mentions/read:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: markMentionsRead
      x-permission: write
      tags: [messages]
      summary: Mark mentions as read
      description: |
        Call this operation when a message that mentions the caller has been displayed. A mention stays unread until then, or until it
        is removed by an edit or a deletion. Room and thread read markers do not affect mentions, and this operation does not move them.

        Send either `seqs` or `all`. Messages without an unread mention are ignored.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMentions"}
            examples:
              seen:
                value: {seqs: [12, 15]}
      responses:
        "204": {description: The mentions are marked as read.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /mentions:
    get:
      operationId: listMentions
      x-permission: read
      tags: [messages]
      summary: List mentions
      description: |
        Returns messages in the caller's rooms that mention the caller, newest first. This includes `@all` mentions by other users. A
        message leaves the list as soon as an edit or deletion removes the mention. Messages that match the caller's keywords are listed too.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of messages in their current state.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MessageList"}
              examples:
                none:
                  value: {messages: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    ReadMentions:
      type: object
      properties:
        seqs:
          type: [array, "null"]
          maxItems: 200
          description: The sequence numbers of the messages that were displayed.
          items: {$ref: "#/components/schemas/Seq"}
        all: {type: [boolean, "null"], description: "If true, marks all mentions in the room and its threads as read."}
    ReaderPage:
      type: object
      description: "`count` is the total on all pages."
      required: [users, count]
      properties:
        users: {type: array, items: {$ref: "#/components/schemas/KnownUser"}}
        count: {type: integer, minimum: 0, description: The total on all pages.}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
