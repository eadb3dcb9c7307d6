paths:
  /rooms/{room_id}/messages/{seq}/thread/read:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: markThreadRead
      x-permission: write
      tags: [messages]
      summary: Mark a thread as read
      description: |
        Moves the caller's read marker in the thread forward to the given reply. The marker never moves back. The path can identify the
        thread's root message or any reply.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMark"}
            examples:
              read:
                value: {seq: 14}
      responses:
        "204": {description: The thread's read marker is at or past this reply.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/thread/unread:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: markThreadUnread
      x-permission: write
      tags: [messages]
      summary: Mark a thread as unread
      description: |
        Moves the caller's read marker in the thread back to just before this reply, and follows the thread. Given the root message, all
        replies become unread. The room's read marker and the caller's mentions do not change. Idempotent.
      responses:
        "204": {description: The thread's read marker is before this reply.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/follow:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: followThread
      x-permission: write
      tags: [messages]
      summary: Follow a thread
      description: |
        The path can identify the thread's root message or any reply. Users automatically follow threads that they reply to. The author
        of the root message follows the thread from its first reply.
      responses:
        "204": {description: The caller follows the thread.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: unfollowThread
      x-permission: write
      tags: [messages]
      summary: Unfollow a thread
      responses:
        "204": {description: The caller no longer follows the thread.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /threads:
    get:
      operationId: listThreads
      x-permission: read
      tags: [messages]
      summary: List followed threads
      description: |
        Threads are sorted by latest reply, newest first. Threads without replies and threads in rooms that the caller has left are
        omitted.
      parameters:
        - name: room_id
          in: query
          description: Only threads of this room. The list is empty if the caller is not a member.
          schema: {$ref: "#/components/schemas/RoomRef"}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of threads.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ThreadPage"}
              examples:
                none:
                  value: {threads: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    ThreadPage:
      type: object
      required: [threads]
      properties:
        threads:
          type: array
          maxItems: 200
          items:
            type: object
            description: An entry in the caller's thread list.
            required: [message, unread, read_seq]
            properties:
              message:
                $ref: "#/components/schemas/Message"
                description: The thread's root message.
              unread: {type: integer, minimum: 0, description: The number of other users' replies that the caller has not read.}
              read_seq: {$ref: "#/components/schemas/Seq"}
        next_cursor: {type: string}
