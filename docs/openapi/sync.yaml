paths:
  /rooms/{room_id}/changes:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listChanges
      x-permission: read
      tags: [sync]
      summary: List message changes
      description: |
        Each room has a revision number, `rev`, that increases whenever a message changes. A client that has messages at one `rev` and
        applies all later changes gets the same result as a fresh read.

        Returns 422 `unknown_rev` if the room has not reached that revision. This happens after a backup is restored, and the client
        must reload the room.
      parameters:
        - name: after_rev
          in: query
          required: true
          schema: {$ref: "#/components/schemas/Seq"}
        - name: min_seq
          in: query
          description: Excludes messages with a lower `seq`.
          schema: {$ref: "#/components/schemas/Seq"}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: The current state of each changed message, in ascending `rev` order.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ChangePage"}
              examples:
                none:
                  value: {messages: [], rev: 4, has_more: false}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /sync:
    get:
      operationId: getCursors
      x-permission: read
      tags: [sync]
      summary: Get sync cursors
      description: |
        For each of the caller's rooms, returns the latest `seq` and the highest `seq` that the device has acknowledged. Rooms are
        sorted by ID.
      parameters:
        - name: device_id
          in: query
          description: The device ID. Defaults to the token's device. Required if the token is not bound to a device.
          schema: {$ref: "#/components/schemas/DeviceId"}
      responses:
        "200":
          description: The device's sync cursors.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cursors"}
              examples:
                cursors:
                  value: {rooms: [{room_id: "18236051738700", cur_max_seq: 10, last_seq: 12}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: putCursors
      x-permission: write
      tags: [sync]
      summary: Update sync cursors
      description: |
        Records the messages that a device has acknowledged. Cursors move only forward and never past the latest message. Rooms that the
        caller is not a member of are ignored. The cursors of a device are deleted when none has moved for 365 days.
        Split updates larger than 256 KiB (about 8,000 rooms) into several requests.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Acknowledged"}
            examples:
              cursors:
                value: {device_id: phone-1, cursors: {"18236051738700": 12}}
      responses:
        "204": {description: The cursors are at or past the requested positions.}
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
    ChangePage:
      type: object
      description: Changed messages in ascending order of `rev`. After applying them, the caller is at `rev`.
      required: [messages, rev, has_more]
      properties:
        messages: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/Message"}}
        rev:
          $ref: "#/components/schemas/Seq"
          description: The revision that the client has reached after applying this page.
        has_more: {type: boolean}
    Cursors:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          items:
            type: object
            description: The `seq` that a device has acknowledged in a room (`cur_max_seq`), and the room's newest `seq`.
            required: [room_id, cur_max_seq, last_seq]
            properties:
              room_id: {$ref: "#/components/schemas/Id"}
              cur_max_seq:
                $ref: "#/components/schemas/Seq"
                description: The highest `seq` that this device has acknowledged.
              last_seq:
                $ref: "#/components/schemas/Seq"
                description: The `seq` of the room's latest message.
    Acknowledged:
      type: object
      required: [cursors]
      properties:
        device_id:
          description: The device ID. Defaults to the token's device. Required if the token is not bound to a device.
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        cursors:
          type: object
          propertyNames: {$ref: "#/components/schemas/RoomRef"}
          additionalProperties: {$ref: "#/components/schemas/Seq"}
