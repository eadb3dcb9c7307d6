paths:
  /inbox/messages:
    get:
      operationId: listInboxMessages
      x-permission: read
      tags: [messages]
      summary: Get messages of several rooms and threads
      description: |
        Returns the first messages after each given position, single messages, and their authors. Take the positions from `read_seq` and
        `mentions` in `GET /rooms`, and from `GET /threads`. Nothing is marked as read. Ranges skip expired messages.

        The pages share 256 KiB, but each has at least one message if its range does. The single messages are cut off after another
        256 KiB. Rooms of which the caller is not a member yield no messages.
      parameters:
        - name: ranges
          in: query
          description: Up to 20 items `ROOM_ID.THREAD_SEQ.AFTER_SEQ`, separated by commas. `THREAD_SEQ` is 0 for the main timeline.
          schema: {type: string}
          example: "18236051738700.0.11,18236051738700.3.9"
        - name: messages
          in: query
          description: Up to 60 items `ROOM_ID.SEQ`, separated by commas.
          schema: {type: string}
          example: "18236051738700.15"
        - {name: limit, in: query, description: The number of messages per range., schema: {type: integer, minimum: 1, maximum: 20, default: 5}}
      responses:
        "200":
          description: The messages.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InboxMessages"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /inbox/read:
    post:
      operationId: markInboxRead
      x-permission: write
      tags: [messages]
      summary: Mark many rooms, threads and mentions as read
      description: |
        Moves read markers forward and marks mentions as read, in one transaction. Send the positions that the client knows, so that later
        messages stay unread. Unknown threads, and rooms of which the caller is not a member, are ignored. The body can have 1 MiB.
        A request with several rooms counts against the rate limit for message changes.

        Each room marker that moves causes a `read` frame. The caller's devices also receive `state` frames: `threads` and `mentions` for
        each room, or one `all` if more than three rooms changed.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/InboxRead"}
            examples:
              everything:
                value: {rooms: [{room_id: "18236051738700", seq: 20, all_threads: true, all_mentions: true}]}
      responses:
        "200":
          description: The previous markers and the newly read mentions of each room that changed. To undo, send this to `POST /inbox/unread`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReadPositionList"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /inbox/unread:
    post:
      operationId: markInboxUnread
      x-permission: write
      tags: [messages]
      summary: Mark many rooms, threads and mentions as unread
      description: |
        Moves read markers back to the given positions, never forward, and marks the given mentions as unread. Other members keep seeing
        the furthest marker. Limits and frames are those of `POST /inbox/read`, with `unread` in place of `read`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadPositionList"}
            examples:
              undo:
                value: {rooms: [{room_id: "18236051738700", seq: 11, mentions: [15]}]}
      responses:
        "204": {description: The positions are restored.}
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
    InboxMessages:
      type: object
      required: [pages, messages, users]
      properties:
        pages:
          type: array
          description: One page per range, in the same order.
          items:
            type: object
            required: [messages, has_more, rev]
            properties:
              messages: {type: array, items: {$ref: "#/components/schemas/Message"}}
              has_more: {type: boolean}
              rev: {type: integer, format: int64, minimum: 0, description: The room revision up to which the messages are current.}
        messages:
          type: array
          description: The single messages that the caller can read, as far as they fit into the response.
          items: {$ref: "#/components/schemas/Message"}
        users: {type: array, items: {$ref: "#/components/schemas/KnownUser"}, description: The authors.}
    InboxRead:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 5000
          description: Distinct rooms, with at most 10,000 threads and 20,000 mentions in total. An absent field changes nothing.
          items:
            type: object
            description: Read markers and mentions in one room. An absent part stays unchanged.
            required: [room_id]
            properties:
              room_id: {$ref: "#/components/schemas/RoomRef"}
              seq: {type: integer, format: int64, minimum: 0, description: The room's read marker.}
              threads: {type: array, items: {$ref: "#/components/schemas/ThreadMarker"}, description: The read markers of followed threads.}
              mentions: {type: array, items: {$ref: "#/components/schemas/Seq"}, description: The `seq` of each message that mentions the caller.}
              all_threads: {type: boolean, description: "Also marks all followed threads as read up to `seq`, which is then required."}
              all_mentions: {type: boolean, description: "Also marks all mentions up to `seq` as read, except those that a later edit added."}
    ReadPositionList:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 5000
          description: Distinct rooms, with at most 10,000 threads and 20,000 mentions in total. An absent field changes nothing.
          items:
            type: object
            required: [room_id]
            properties:
              room_id: {$ref: "#/components/schemas/RoomRef"}
              seq: {type: integer, format: int64, minimum: 0, description: The room's read marker.}
              threads: {type: array, items: {$ref: "#/components/schemas/ThreadMarker"}}
              mentions: {type: array, items: {$ref: "#/components/schemas/Seq"}}
    ThreadMarker:
      type: object
      required: [thread_seq, seq]
      properties:
        thread_seq: {$ref: "#/components/schemas/Seq"}
        seq: {type: integer, format: int64, minimum: 0, description: The thread's read marker.}
