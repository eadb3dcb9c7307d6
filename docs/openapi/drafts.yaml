paths:
  /drafts:
    get:
      operationId: listDrafts
      x-permission: user_read
      tags: [messages]
      summary: List drafts
      description: |
        Returns all of the caller's drafts, most recently changed first. A draft stays when the caller leaves its room or the room is deleted.
      responses:
        "200":
          description: The drafts.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DraftList"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: saveDraft
      x-permission: user_read_write
      tags: [messages]
      summary: Save or delete a draft
      description: |
        Replaces the draft of a room or thread, and sends a `state` frame with `drafts` to the caller's connections. An empty `content`
        without options, poll or files deletes the draft. Sending a message does not delete it.

        A user can have 500 drafts of 1 MiB in total. The rules for messages and rooms apply only when the message is sent.

        To retry safely, send `device_id` and `write_seq`. If the server has already accepted this or a higher `write_seq` from the device
        for this draft, it changes nothing and returns the current draft. It remembers 20 devices for each draft, also for the user's
        last 1,000 deleted drafts.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: A new version of the draft with the revision `rev`.
              required: [room_id, rev, content]
              properties:
                room_id: {$ref: "#/components/schemas/RoomRef"}
                thread_seq: {type: [integer, "null"], format: int64, minimum: 1, description: The root message of the thread.}
                rev: {type: integer, format: int64, minimum: 0, description: "The current revision, or 0 if there is no draft."}
                content: {type: string}
                quote_seq: {type: [integer, "null"], format: int64, minimum: 1}
                in_room: {type: [boolean, "null"], default: false}
                confirm: {type: [boolean, "null"], default: false}
                poll:
                  type: [object, "null"]
                  required: [options, multiple, anonymous]
                  properties:
                    question: {type: [string, "null"]}
                    options: {type: array, maxItems: 100, items: {type: string}}
                    multiple: {type: boolean}
                    anonymous: {type: boolean}
                file_ids:
                  type: [array, "null"]
                  maxItems: 20
                  description: The caller's unsent files in this room. They do not expire while the draft has them. Other IDs are dropped.
                  items: {$ref: "#/components/schemas/Id"}
                device_id: {type: [string, "null"], description: Identifies the writer. It has the format of a session's device ID.}
                write_seq: {type: [integer, "null"], format: int64, minimum: 0, description: Increases with each write of the device.}
            examples:
              typical:
                value: {room_id: "18236051738700", rev: 0, content: The office is closed on, device_id: laptop, write_seq: 1}
      responses:
        "200":
          description: The current draft. If there is none, it is empty and `rev` is 0.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Draft"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/DraftChanged"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    DraftChanged:
      description: Another device changed or deleted the draft. Fetch it, merge the texts and save again.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: changed}
  schemas:
    Draft:
      type: object
      description: The caller's unsent message in a room or thread.
      required: [room_id, rev, content, in_room, confirm, files]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        thread_seq: {type: integer, format: int64, minimum: 1, description: The root message of the thread.}
        rev: {type: integer, format: int64, minimum: 0, description: The draft's revision.}
        content: {type: string}
        quote_seq: {type: integer, format: int64, minimum: 1}
        in_room: {type: boolean}
        confirm: {type: boolean}
        poll:
          type: object
          description: A poll that may be incomplete.
          required: [options, multiple, anonymous]
          properties:
            question: {type: string, description: Absent if `content` is the question.}
            options: {type: array, items: {type: string}}
            multiple: {type: boolean}
            anonymous: {type: boolean}
        files: {type: array, items: {$ref: "#/components/schemas/File"}}
    DraftList:
      type: object
      required: [drafts]
      properties:
        drafts: {type: array, maxItems: 500, items: {$ref: "#/components/schemas/Draft"}}
