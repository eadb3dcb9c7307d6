paths:
  /rooms/{room_id}/messages:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: sendMessage
      x-permission: write
      tags: [messages]
      summary: Send a message
      description: |
        A 202 response gives the same durability guarantee as a WebSocket `ack`. After a 503, the message may or may not have been
        stored.

        **Retries.** Retry with the same `client_id` until you receive 202. The room, sender and `client_id` identify the message
        permanently, so it is stored once, with one `seq`. Every retry of an accepted message returns 202, regardless of the message
        that it quotes or replies to. If the content differs, the first version is kept.

        `client_id` is case-insensitive and is returned in lowercase. `timestamp` is the time at which this request was accepted. The
        stored message has the timestamp of the first request.

        **Quotes and threads.** The message referenced by `quote_seq` or `thread_seq` must exist in the room, or the request returns
        422. If the quoted message is deleted before the reply is stored, the reply is stored without the quote. The thread of a deleted
        message still accepts replies.

        **Mentions.** `@username` mentions the member with the longest matching username, ignoring case and character width. The `@`
        must not follow an ASCII letter or digit, and the name must not end in the middle of a run of ASCII letters, digits and `_`.
        `@all` mentions all members. In a room with more than 500 other members, only room admins can use `@all`, and other users
        receive 403.

        In slow mode, a message within `slow_mode_s` of the member's last accepted one returns 429 with `Retry-After`. A blocked word
        returns 422 `blocked_word`. A direct room returns 403 if either user has blocked the other. These rules do not apply to a retry of
        an accepted `client_id`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MessageRequest"}
            examples:
              text:
                value: {client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: 満開です}
              typed:
                value: {client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: "{\"poll\":1}", message_type: poll}
              answer:
                value: {client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: 見頃です, quote_seq: 12, thread_seq: 7, in_room: true}
              task:
                value:
                  client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                  content: Book the room
                  request: {kind: task, assignee_ids: ["18236051738625"], needs_all: true, due_date: "2027-01-31"}
              approval:
                value:
                  client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                  content: A new laptop
                  request: {kind: approval, assignee_ids: ["18236051738625"], due_at: "2027-01-31T08:00:00.000Z"}
              note:
                value: {client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: "# Agenda", note: true}
      responses:
        "202":
          description: The message is durable and will appear in the history.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Accepted"}
              examples:
                accepted:
                  value:
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    status: accepted
                    timestamp: "2026-05-01T12:00:00.123Z"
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
      operationId: listMessages
      x-permission: read
      tags: [messages]
      summary: List messages
      description: |
        Returns a page of the room's history in ascending `seq` order, without gaps.

        | Parameters | Messages returned | `has_more` refers to |
        |---|---|---|
        | None | The latest messages | Older messages |
        | `before_seq` | The latest messages before it | Older messages |
        | `after_seq` | The oldest messages after it | Newer messages |
        | `after_seq` and `before_seq` | The oldest messages between them | Newer messages before `before_seq` |

        `around_seq` returns the messages around the given one, or 404 if it does not exist. It cannot be combined with `after_seq` or
        `before_seq`.

        A page ends at 256 KiB or earlier but includes at least one message. Check `has_more` to see whether more are available.

        `in_room` excludes replies that appear only in their thread. `thread_seq` returns only the replies in that thread. `limit` and
        `has_more` apply after these filters.
      parameters:
        - name: include
          in: query
          description: The parts to return in `included`, separated by commas. The example lists all of them.
          schema: {type: string}
          example: members,pins,events,authors
        - name: after_seq
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: before_seq
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: from_time
          in: query
          description: |
            Starts the page at the first message at or after this time, and otherwise works like `after_seq`. The page is empty if all
            messages are older. Cannot be combined with `after_seq`, `before_seq` or `around_seq`. Imported messages have their original
            time. Old messages that were imported after newer ones can be missed if they are fewer than 1/64 of the room.
          schema: {type: string, format: date-time}
        - name: around_seq
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: thread_seq
          in: query
          description: The `seq` of the thread's root message or of any reply in the thread.
          schema: {type: integer, format: int64, minimum: 0}
        - name: in_room
          in: query
          schema: {type: boolean, default: false}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: A page of messages.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MessagePage"}
              examples:
                page:
                  value:
                    messages:
                      - room_id: "18236051738700"
                        seq: 12
                        message_id: "18236051738799"
                        user_id: "18236051738625"
                        client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                        content: 満開です
                        message_type: text
                        timestamp: "2026-05-01T12:00:00.123Z"
                    has_more: true
                    rev: 4
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: getMessage
      x-permission: read
      tags: [messages]
      summary: Get a message
      parameters:
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: The current state of the message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                message:
                  value:
                    room_id: "18236051738700"
                    seq: 12
                    message_id: "18236051738799"
                    user_id: "18236051738625"
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    content: 満開でした
                    message_type: text
                    timestamp: "2026-05-01T12:00:00.123Z"
                    rev: 4
                    edited_at: "2026-05-01T12:01:00.000Z"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: editMessage
      x-permission: write
      tags: [messages]
      summary: Edit a message
      description: |
        Only the author can edit a message. Sending the same content again has no effect. Returns 409 `deleted` if the message has been
        deleted, and 409 `has_responses` while it has a vote or a confirmation.

        To detect conflicts, set `rev` to the revision that you edited, or to 0 if the message has never changed. If it has changed
        since, the response is 409 `changed`, with the current state in `message`.

        Every member who may post in the room can edit a shared note, at any time. `rev` is then required, and `content` can have up to
        32 KiB. The edit notifies only the users that it mentions for the first time.

        Omit `content` to remove the text from a message with attachments. Its `message_type` becomes `file`. For a message without
        attachments, this returns 422.

        An API key with the `manage` right can replace `data` on behalf of any member, at any time. If its request omits `content`, the
        text stays, and `edited_at` is not set. Other callers get 403 with the `reason` `managed`, unless they send the current `data`.

        In an announcement room, a member's edit adds no mention, except of single users in a thread reply.

        Changes to messages are limited to 100 per second per user, with a burst of 500. The server responds after the commit. If the
        database is unavailable, it returns 503, and the change may or may not have been applied.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MessageEdit"}
            examples:
              edit:
                value: {content: 満開でした, rev: 0}
              data:
                value: {data: {booked: true}}
      responses:
        "200":
          description: The updated message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                message:
                  value:
                    room_id: "18236051738700"
                    seq: 12
                    message_id: "18236051738799"
                    user_id: "18236051738625"
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    content: 満開でした
                    message_type: text
                    timestamp: "2026-05-01T12:00:00.123Z"
                    rev: 4
                    edited_at: "2026-05-01T12:01:00.000Z"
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
      operationId: deleteMessage
      x-permission: write
      tags: [messages]
      summary: Delete a message
      description: |
        The author can delete a message. In groups and channels, so can the owner and room admins. The content, reactions and earlier
        versions are removed for all members. A placeholder keeps the message's `seq`, with `message_type` set to `deleted` and
        `content` set to `—`.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The message is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  parameters:
    MessageSeq:
      name: seq
      in: path
      required: true
      description: The message's sequence number in the room. A malformed number is treated like a message that does not exist.
      schema: {type: integer, format: int64, example: 12}
    ExpectedMessageId:
      name: message_id
      in: query
      description: |
        A precondition: the ID of the message that the user saw. If the message at `seq` has another ID, as it can after a restore of the
        database, the server changes nothing and returns 404.
      schema: {$ref: "#/components/schemas/Id"}
    MessageId:
      name: message_id
      in: path
      required: true
      description: The message ID. A malformed ID is treated like a message that does not exist.
      schema: {type: string, example: "18236051738799"}
  responses:
    Changed:
      description: |
        `changed`: the message was changed concurrently, and for an edit, `message` contains its current state (omitted without the `read` right).
        `deleted`: the message has been deleted. `has_responses`: the message has votes, confirmations or approval decisions.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [changed, deleted, has_responses]}
  schemas:
    ClientId:
      type: string
      format: uuid
      x-pattern: ^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$
      description: |
        A client-generated UUID in canonical text form, used as an idempotency key. Together with the room and sender, it identifies a
        message. The reply to a `send` frame echoes it unchanged. In messages, it is lowercase.
    MessageType:
      type: string
      pattern: ^[a-z0-9][a-z0-9_.-]{0,31}$
      description: |
        The content type, for clients to interpret. Applications can define their own types. `deleted` and `file` are reserved for the
        server and cannot be sent. A type in the setting `backend.message-types` needs an API key with the `manage` right.
    Content:
      type: string
      minLength: 1
      maxLength: 32768
      description: |
        Text without NUL characters. The limit is 4,000 code points for the type `text` and 32,768 bytes of UTF-8 for a shared note or another type.
        Longer content returns 413. A `text` message that has only whitespace and invisible characters returns 422.
        On the WebSocket, these errors are `too_large` and `bad_request`, and `welcome` reports both limits.
    MessageRequest:
      type: object
      required: [client_id]
      properties: &messageRequest
        client_id: {$ref: "#/components/schemas/ClientId"}
        content:
          type: string
          maxLength: 32768
          description: The message content, with the same rules as in `Message`. Can be omitted or empty with `file_ids` or `forward`.
        file_ids:
          description: |
            The files to attach. The caller must have uploaded them to this room, and they must not be attached to another message.
            Without `content`, the message has the type `file`, and the file names are used as its text.
          oneOf: [{type: array, maxItems: 10, items: {$ref: "#/components/schemas/Id"}}, {type: "null"}]
        message_type:
          default: text
          oneOf: [{$ref: "#/components/schemas/MessageType"}, {type: "null"}]
        quote_seq:
          description: The `seq` of the quoted message in this room.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
        thread_seq:
          description: The `seq` of the root message of the thread to reply in, or of any reply in that thread.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
        in_room:
          type: [boolean, "null"]
          default: false
          description: Whether a thread reply also appears in the room's main timeline.
        quiet:
          type: [boolean, "null"]
          default: false
          description: "If true, the message is silent: it does not count as unread and triggers no notification."
        buttons:
          description: Interactive buttons. Only bots can send them. The bot receives a callback for each press.
          oneOf: [{type: array, maxItems: 5, items: {$ref: "#/components/schemas/Button"}}, {type: "null"}]
        poll:
          description: The content is then the question.
          oneOf: [{$ref: "#/components/schemas/PollRequest"}, {type: "null"}]
        confirm:
          type: [boolean, "null"]
          default: false
          description: Whether to ask the members to confirm the message. It then has `confirmations`.
        forward:
          oneOf: [{$ref: "#/components/schemas/ForwardSource"}, {type: "null"}]
        data:
          description: The application's data, which cannot be changed later. `content` remains the text for search, notifications and other clients.
          oneOf: [{$ref: "#/components/schemas/ApplicationData"}, {type: "null"}]
        request:
          description: Makes the message a task or an approval. Cannot be combined with `poll`, `confirm` or `note`.
          oneOf: [{$ref: "#/components/schemas/RequestInput"}, {type: "null"}]
        note:
          type: [boolean, "null"]
          default: false
          description: |
            Whether the message is a shared note, which other members can edit and which can have 32,768 bytes. Cannot be combined with
            `poll`, `confirm` or `request`.
    Accepted:
      type: object
      description: An accepted message, with the same durability guarantee as an `ack` on the WebSocket.
      required: [client_id, status, timestamp]
      properties:
        client_id: {$ref: "#/components/schemas/ClientId"}
        status: {type: string, const: accepted}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    Message:
      type: object
      required: [room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
      properties: &message
        room_id: {$ref: "#/components/schemas/Id"}
        seq: {type: integer, format: int64, minimum: 1, description: The message's sequence number in the room. It is the same for all users.}
        message_id: {$ref: "#/components/schemas/Id"}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The sender.
        client_id: {$ref: "#/components/schemas/ClientId"}
        content: {$ref: "#/components/schemas/Content"}
        message_type: {$ref: "#/components/schemas/MessageType"}
        timestamp:
          $ref: "#/components/schemas/Timestamp"
          description: When the server accepted the message. Always sort by `seq`, not by this field.
        quote_seq:
          type: integer
          format: int64
          minimum: 1
          description: The `seq` of the quoted message in this room.
        thread_seq:
          type: integer
          format: int64
          minimum: 1
          description: The `seq` of the thread's root message, if this message is a reply.
        in_room:
          type: boolean
          x-const: true
          description: True if this thread reply also appears in the room's main timeline.
        quiet:
          type: boolean
          x-const: true
          description: "If true, the message is silent: it does not count as unread and triggers no notification."
        mentions:
          type: array
          description: |
            The mentions in the text. `@username` or `@all` is not a mention if it follows an ASCII letter or digit, is inside code
            (matching backticks or a closed code fence), or is part of a URL, an email address or a package name such as
            `@scope/package`.
          items:
            type: object
            description: The range of a mention in Unicode code points. `from` is inclusive and `to` is exclusive.
            required: [from, to]
            properties:
              from: {type: integer, minimum: 0, description: "The offset of the `@`, in Unicode code points."}
              to: {type: integer, minimum: 2, description: "The offset just past the end of the name, in Unicode code points."}
              user_id:
                $ref: "#/components/schemas/Id"
                description: The mentioned user. Absent for `@all`, which mentions all members except the sender.
        group_mentions: {$ref: "#/components/schemas/GroupMentions"}
        files: {type: array, description: "At most 10, and the files that `blocks` show.", items: {$ref: "#/components/schemas/File"}}
        buttons: {type: array, maxItems: 5, description: The interactive buttons shown below the message., items: {$ref: "#/components/schemas/Button"}}
        blocks:
          type: array
          description: |
            The layout of a message that was written in Slack's Block Kit. A client that supports it shows it in place of `content` and
            `buttons`. Absent if `content` looks the same.
          items: {$ref: "#/components/schemas/Block"}
        poll: {$ref: "#/components/schemas/Poll"}
        confirmations: {$ref: "#/components/schemas/Confirmations"}
        request: {$ref: "#/components/schemas/AssignedRequest"}
        note: {$ref: "#/components/schemas/MessageNote"}
        forwarded: {$ref: "#/components/schemas/Forwarded"}
        links: {$ref: "#/components/schemas/LinkPreviews"}
        call: {$ref: "#/components/schemas/CallSummary"}
        data: {$ref: "#/components/schemas/ApplicationData"}
        streaming: {type: boolean, description: True while `content` is the placeholder of a streamed answer.}
        interrupted: {type: boolean, description: True if the server ended a streamed answer before the bot finished it.}
        rev:
          type: integer
          format: int64
          minimum: 1
          description: |
            The revision of the message's latest change. Absent if it has never changed, which counts as 0. Of two versions of a
            message, the one with the higher `rev` is current.
        edited_at: {$ref: "#/components/schemas/Timestamp"}
        pinned_at: {$ref: "#/components/schemas/Timestamp"}
        reactions:
          type: array
          maxItems: 20
          description: The reactions, in order of first use.
          items:
            type: object
            required: [reaction, count, user_ids]
            properties:
              reaction: {$ref: "#/components/schemas/Reaction"}
              count: {type: integer, minimum: 1}
              user_ids:
                type: array
                maxItems: 3
                description: The last three users who reacted, most recent first.
                items: {$ref: "#/components/schemas/Id"}
              mine:
                type: boolean
                description: |
                  Whether the caller added this reaction. On the WebSocket, a `message` frame includes the field only for users who have
                  reacted to the message, and a pushed `changes` frame only for users whose own reactions changed. If a frame omits it,
                  keep the previous value, or assume `false` for a new reaction.
        replies:
          type: object
          description: A summary of the replies in this message's thread, excluding deleted replies.
          required: [count, last_seq, last_at, user_ids]
          properties:
            count: {type: integer, minimum: 1}
            last_seq: {type: integer, format: int64, minimum: 1}
            last_at: {$ref: "#/components/schemas/Timestamp"}
            user_ids:
              type: array
              maxItems: 3
              description: The last three users who replied, most recent first.
              items: {$ref: "#/components/schemas/Id"}
    RequestKind:
      type: string
      enum: [task, approval]
    RequestStatus:
      type: string
      enum: [open, done, approved, declined, returned]
      description: |
        A task ends as `done`, and an approval as `approved` or `declined`. `returned` means that an assignee left the room or lost the
        account, and the requester must reassign the request.
    RequestInput:
      type: object
      description: A task or an approval to create.
      required: [kind, assignee_ids]
      properties:
        kind: {$ref: "#/components/schemas/RequestKind"}
        assignee_ids: {type: array, minItems: 1, maxItems: 50, description: Members of the room., items: {$ref: "#/components/schemas/UserRef"}}
        needs_all:
          type: [boolean, "null"]
          description: Whether every assignee must finish a task. By default one is enough. An approval always needs every assignee.
        due_date:
          type: [string, "null"]
          format: date
          description: The due day, such as `2027-01-31`, which is the same in every time zone. Cannot be combined with `due_at`.
        due_at: {type: [string, "null"], format: date-time, description: The due time.}
    AssignedRequest:
      type: object
      description: The task or approval that a message asks for.
      required: [kind, status, requester_id, assignees]
      properties:
        kind: {$ref: "#/components/schemas/RequestKind"}
        status: {$ref: "#/components/schemas/RequestStatus"}
        requester_id: {$ref: "#/components/schemas/Id"}
        assignees: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/RequestAssignee"}}
        needs_all: {type: boolean, x-const: true, description: Present if every assignee must respond.}
        due_date: {type: string, format: date, description: "The due day, such as `2027-01-31`, which is the same in every time zone."}
        due_at: {$ref: "#/components/schemas/Timestamp"}
    RequestAssignee:
      type: object
      required: [user_id, status]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        status: {$ref: "#/components/schemas/RequestStatus"}
        responded_at: {$ref: "#/components/schemas/Timestamp"}
    MessageNote:
      type: object
      description: Present if the message is a shared note.
      properties:
        editor_id:
          $ref: "#/components/schemas/Id"
          description: The user who last edited the note.
    GroupMentions:
      type: array
      description: |
        The `@handle` and `@here` mentions in the text. `@handle` mentions the user group's members in the room, and `@here` the online
        members, both as of sending and under the size limit of `@all`. A member named `here` takes precedence. A guest's `@handle` is
        plain text.
      items:
        type: object
        description: The range of a user group's `@handle` or of `@here`.
        required: [from, to]
        properties:
          from: {type: integer, minimum: 0, description: "The offset of the `@`, in Unicode code points."}
          to: {type: integer, minimum: 2, description: "The offset just past the end of the handle, in Unicode code points."}
          group_id:
            $ref: "#/components/schemas/Id"
            description: The mentioned user group. Absent for `@here`.
          here: {type: boolean, x-const: true, description: Present for `@here`.}
    ForwardSource:
      type: object
      description: |
        The message to forward. It must be a `text` or `file` message that the sender can read. Without `content`, the new message has
        the forwarded text, which mentions nobody. Forwarding fails with `busy` while the database is unavailable.
      required: [room_id, seq]
      properties:
        room_id: {$ref: "#/components/schemas/RoomRef"}
        seq: {$ref: "#/components/schemas/Seq"}
    Forwarded:
      type: object
      description: |
        A copy of the forwarded message. The copy and its files belong to the new room, so edits, deletion and retention of the source
        do not affect them. `user_id`, `room_id` and `seq` are present only if the source is a channel.

        `content` is the source's text, followed by any text that it forwarded as a quote. It is cut
        at 32,768 bytes. If the source is a forward that adds nothing, this is a copy of the message that it forwarded.
      required: [timestamp, content]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        content: {$ref: "#/components/schemas/Content"}
        files: {type: array, maxItems: 10, items: {$ref: "#/components/schemas/File"}}
        user_id: {$ref: "#/components/schemas/Id"}
        room_id: {$ref: "#/components/schemas/Id"}
        seq: {$ref: "#/components/schemas/Seq"}
    ScheduledMessageRequest:
      type: object
      required: [room_id, client_id]
      properties:
        <<: *messageRequest
        room_id: {$ref: "#/components/schemas/RoomRef"}
        send_at: {type: string, format: date-time, description: A future time within one year. Required unless `repeat` is present.}
        repeat: {$ref: "#/components/schemas/RepeatRule"}
    ScheduledMessage:
      type: object
      required: [scheduled_id, room_id, client_id, content, send_at, state]
      properties:
        <<: *messageRequest
        scheduled_id: {$ref: "#/components/schemas/Id"}
        room_id: {$ref: "#/components/schemas/Id"}
        send_at:
          $ref: "#/components/schemas/Timestamp"
          description: For a series, the time of its next occurrence.
        repeat: {$ref: "#/components/schemas/RepeatRule"}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The sender. Present for a series.
        previous_author_id:
          $ref: "#/components/schemas/Id"
          description: The user who wrote a series whose `reason` is `author_left`.
        state:
          enum: [waiting, failed, sent, cancelled]
          description: Only a repeated `POST /scheduled` returns `sent` or `cancelled`.
        reason: {type: string, description: "The error code of a failed message, such as `not_found`, `not_allowed` or `blocked_word`, or `imported` for a message from another server's export. A series has `author_left` or `author_deleted` if it was handed over because its author left the room or lost the account."}
    SavedMessage:
      type: object
      required: [room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
      properties:
        <<: *message
        remind_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the reminder is due.
        reminded_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the last reminder was sent. Setting or removing `remind_at` clears it.
        position:
          type: integer
          format: int64
          description: The list is sorted by this number, highest first. `PUT /saved/{message_id}` accepts it to undo a removal.
    MessagePage:
      type: object
      description: Messages in ascending order of `seq`. `has_more` refers to the requested direction.
      required: [messages, has_more, rev]
      properties:
        messages:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/Message"}
        has_more: {type: boolean}
        rev:
          $ref: "#/components/schemas/Seq"
          description: |
            The room revision that these messages reflect. A client that combines several pages must track changes from the lowest
            `rev`.
        has_before: {type: boolean, description: Whether older messages exist. Present with `around_seq`.}
        has_after: {type: boolean, description: Whether newer messages exist. Present with `around_seq`.}
        included:
          type: object
          description: The parts that `include` requested.
          required: [state_rev]
          properties:
            state_rev: {type: string, description: "The version of the members and events, read before them. Compare it only for equality."}
            members: {$ref: "#/components/schemas/MemberPage", description: "The body of `GET /rooms/{room_id}/members`."}
            pins: {$ref: "#/components/schemas/Pins", description: "The body of `GET /rooms/{room_id}/pins`."}
            events: {$ref: "#/components/schemas/EventPage", description: "The body of `GET /rooms/{room_id}/events`."}
            authors:
              type: object
              description: The body of `GET /users?ids=` for up to 100 authors of the page who are not in `members`.
              required: [users]
              properties:
                users: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/KnownUser"}}
    MessageEdit:
      type: object
      properties:
        content:
          type: string
          maxLength: 32768
          description: |
            The new content, with the same rules as for a new message. Omit it or leave it empty to remove the text from a message with
            attachments.
        rev:
          description: The revision that the edit is based on.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
        data:
          description: Replaces the application data. An empty object removes it. Only the backend can change it.
          oneOf: [{$ref: "#/components/schemas/ApplicationData"}, {type: "null"}]
    MessageList:
      type: object
      required: [messages]
      properties:
        messages:
          description: Messages from any of the caller's rooms. A page ends at 256 KiB or earlier but includes at least one message.
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/Message"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    FoundMessage:
      type: object
      description: A message that matches a search query.
      required: [room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
      properties:
        <<: *message
        matches:
          description: |
            The matching ranges in `content`, in ascending order and without overlaps. Offsets are in Unicode code points, with an
            inclusive start and an exclusive end. Absent if nothing in `content` matches.
          type: array
          items: {$ref: "#/components/schemas/MatchRange"}
        file_matches:
          description: The attached files whose text matches. Only in `close_matches`.
          type: array
          items: {$ref: "#/components/schemas/FileMatch"}
        context_seq:
          description: The message in `context` without which this one would not match, such as the question that it answers. Only in `close_matches`.
          type: integer
          format: int64
    FileMatch:
      type: object
      description: A match in the text of an attached file.
      required: [file_id, excerpt, matches]
      properties:
        file_id: {$ref: "#/components/schemas/Id"}
        excerpt: {type: string, description: "Plain text from the file around the match, at most about 240 characters. For a voice message, it is from the transcript that a model made."}
        matches:
          description: The matching ranges in `excerpt`, in ascending order and without overlaps.
          type: array
          items: {$ref: "#/components/schemas/MatchRange"}
        page: {type: integer, minimum: 1, description: "The PDF page or the slide of the excerpt, counted from 1. Absent for other formats."}
    MatchRange:
      description: The inclusive start and the exclusive end of a match, in Unicode code points.
      type: array
      minItems: 2
      maxItems: 2
      items: {type: integer, minimum: 0}
