paths:
  /admin/events:
    post:
      operationId: sendEvents
      x-permission: admin_manage
      tags: [administration]
      summary: Publish live events
      description: |
        Sends events to every connection that watches their room, in request order and at most once. Live events are not stored, so use
        them for data such as prices, positions or scores. Use messages for data that must not be lost.

        A request can have at most 1,000 events. If any room does not exist, no event is published, and `detail` identifies the first
        missing room.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewEvents"}
            examples:
              events:
                value:
                  events:
                    - {room_id: "18236051738700", name: price, data: {KDM: 101.5}, keep: last}
                    - {room_id: "18236051738700", name: goal, data: [2, 1]}
      responses:
        "202":
          description: The events are accepted for delivery.
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties:
                  status: {type: string, const: accepted}
              examples:
                accepted:
                  value: {status: accepted}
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
    NewEvents:
      type: object
      required: [events]
      properties:
        events:
          type: array
          maxItems: 1000
          items:
            type: object
            required: [room_id, name, data]
            properties:
              room_id: {$ref: "#/components/schemas/RoomRef"}
              name: {type: string, pattern: "^[a-z0-9][a-z0-9_.-]{0,63}$", description: The event name. `watchers` is reserved.}
              data: {description: "Any JSON value of at most 4 KiB. `null` is allowed only with `keep`, and removes the retained value."}
              keep:
                description: With `last`, the room retains the latest event of this name for a day and sends it to new watchers.
                type: [string, "null"]
                enum: [last, null]
