paths:
  /rooms/{room_id}/messages/{seq}/note:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: shareAsNote
      x-permission: write
      tags: [messages]
      summary: Share a message as a note
      description: |
        Turns the caller's own text message into a shared note, which every member who may post in the room can edit with `editMessage`.
        This cannot be undone. To send a new note, set `note` in `sendMessage`.

        Returns 422 for a poll, a confirmation request, a task, an approval, a forward, and a message with buttons or without text.
        Returns 409 `deleted` if the message has been deleted.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "200":
          description: The note.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                note:
                  value:
                    room_id: "18236051738700"
                    seq: 12
                    message_id: "18236051738799"
                    user_id: "18236051738625"
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    content: "# Agenda\n- [ ] Budget"
                    message_type: text
                    timestamp: "2026-05-01T12:00:00.123Z"
                    rev: 4
                    note: {}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/versions:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: listNoteVersions
      x-permission: read
      tags: [messages]
      summary: List the versions of a note
      description: |
        The server keeps the last 50 versions of a shared note, including the current one. To restore a version, edit the note with its
        `content`. The list is empty unless the message is a note.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 50, default: 20}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of versions, newest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NoteVersions"}
              examples:
                two:
                  value:
                    versions:
                      - {rev: 7, editor_id: "18236051738626", edited_at: "2026-05-01T12:05:00.000Z", content: "# Agenda\n- [x] Budget"}
                      - {rev: 0, editor_id: "18236051738625", edited_at: "2026-05-01T12:00:00.123Z", content: "# Agenda\n- [ ] Budget"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    NoteVersion:
      type: object
      required: [rev, editor_id, edited_at, content]
      properties:
        rev: {type: integer, format: int64, minimum: 0, description: The `rev` of the message when this version was stored.}
        editor_id: {$ref: "#/components/schemas/Id"}
        edited_at: {$ref: "#/components/schemas/Timestamp"}
        content: {type: string}
    NoteVersions:
      type: object
      required: [versions]
      properties:
        versions: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/NoteVersion"}}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
