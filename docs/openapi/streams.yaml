paths:
  /rooms/{room_id}/streams:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: startStream
      x-permission: write
      tags: [messages]
      summary: Start a streamed answer
      description: |
        Only for bots. Commits a placeholder message with `streaming: true`. A retry with the same `client_id` returns the same message.
        The server ends the stream after `streams.idle-timeout` without an append, and at the first append after 30 minutes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/StreamStart"}
            examples:
              answer:
                value: {client_id: 0b6f3c1e-52d4-4c7a-9a41-6e0d8f2b7c35}
      responses:
        "201":
          description: The placeholder.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/streams/{seq}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: getStream
      x-permission: read
      tags: [messages]
      summary: Get the text of a streamed answer
      description: |
        Returns the text so far, or the content of a message that is not streaming. Watch the room first to receive the following
        `$stream` events.
      responses:
        "200":
          description: The text.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StreamProgress"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/streams/{seq}/append:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: appendStream
      x-permission: write
      tags: [messages]
      summary: Append to a streamed answer
      description: |
        Sends a piece to the members who watch the room, without storing it. Text that the server already has is skipped, so a retry is
        safe. The whole text can have 32 KiB in UTF-8. A rejected piece leaves the stream open.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/StreamPiece"}
            examples:
              answer:
                value: {offset: 0, text: "The build "}
      responses:
        "200":
          description: The piece was appended.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StreamLength"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/StreamConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/streams/{seq}/finish:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: finishStream
      x-permission: write
      tags: [messages]
      summary: Finish a streamed answer
      description: |
        Stores the final text, without marking the message as edited. Idempotent. With `content`, it also replaces an interrupted text.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/StreamFinish"}
            examples:
              answer:
                value: {content: The build has passed.}
      responses:
        "200":
          description: The final message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/StreamConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/bot-status:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    put:
      operationId: setBotStatus
      x-permission: write
      tags: [messages]
      summary: Show the status of a bot
      description: |
        Only for bots. Sends a `$status` event to the members who watch the room, and a `typing` frame. The status is not stored.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BotStatus"}
            examples:
              answer:
                value: {text: is thinking…}
      responses:
        "204":
          description: The status was published.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/agent-threads:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listAgentThreads
      x-permission: read
      tags: [messages]
      summary: List the thread titles and suggested prompts of bots
      description: |
        Returns the 200 newest threads that a bot has described with Slack's agent methods, and the prompts of the room. After a change,
        members who watch the room receive an `$agent` event.
      parameters:
        - {name: thread_seq, in: query, description: Returns only this thread and its prompts., schema: {type: integer, format: int64, minimum: 1}}
      responses:
        "200":
          description: The threads, newest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentThreads"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    StreamConflict:
      description: The offset does not fit the text so far, the stream has ended, or its message was deleted.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [offset_mismatch, closed, deleted]}
  schemas:
    StreamStart:
      type: object
      description: The fields have the same meaning as when sending a message.
      required: [client_id]
      properties:
        client_id: {$ref: "#/components/schemas/ClientId"}
        quote_seq: {type: [integer, "null"], format: int64, minimum: 1}
        thread_seq: {type: [integer, "null"], format: int64, minimum: 1}
        in_room: {type: [boolean, "null"]}
        quiet: {type: [boolean, "null"]}
    StreamPiece:
      type: object
      description: Text to append to a stream.
      required: [offset, text]
      properties:
        offset: {type: integer, minimum: 0, maximum: 2147483647, description: The length of the preceding text in UTF-16 code units.}
        text: {type: string, description: It may start or end within a surrogate pair. An empty text keeps the stream open.}
    StreamLength:
      type: object
      required: [length]
      properties:
        length: {type: integer, minimum: 0, description: The offset of the next piece.}
    StreamFinish:
      type: object
      properties:
        content: {type: [string, "null"], description: The whole final text. The default is the appended text.}
        buttons:
          oneOf: [{type: array, maxItems: 5, items: {$ref: "#/components/schemas/Button"}}, {type: "null"}]
    StreamProgress:
      type: object
      required: [text, streaming]
      properties:
        text: {type: string, description: "The text so far, or the final text once `streaming` is false."}
        streaming: {type: boolean}
    AgentThreads:
      type: object
      required: [agent, threads]
      properties:
        agent: {type: boolean, description: "Whether this is a direct room with an agent or assistant, which answers in threads."}
        threads: {type: array, items: {$ref: "#/components/schemas/AgentThread"}}
        prompts: {$ref: "#/components/schemas/AgentPrompts"}
    AgentThread:
      type: object
      description: The title and status that a bot has given a thread.
      required: [thread_seq, user_id, status]
      properties:
        thread_seq: {type: integer, format: int64}
        user_id: {type: string, description: The bot.}
        title: {type: string, description: Plain text.}
        status: {type: string, description: "`active`, `processing`, `suspended` (the bot waits for a user) or `closed`."}
    AgentPrompts:
      type: object
      description: Messages that the bot of a direct room suggests to the user.
      required: [items, after_seq]
      properties:
        title: {type: string}
        after_seq: {type: integer, format: int64, description: A thread's prompts are outdated once the user has replied after this message.}
        items:
          type: array
          items:
            type: object
            required: [title, message]
            properties:
              title: {type: string}
              message: {type: string}
    BotStatus:
      type: object
      required: [text]
      properties:
        text: {type: string, maxLength: 200, description: Shown after the name of the bot. An empty text clears the status.}
        thread_seq: {type: [integer, "null"], format: int64, minimum: 1, description: The thread in which the bot will answer.}
