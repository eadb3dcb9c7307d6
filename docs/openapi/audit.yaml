paths:
  /admin/audit:
    get:
      operationId: listAudit
      x-permission: admin_read
      tags: [administration]
      summary: List audit log entries
      description: |
        Returns administrative actions, sign-ins, changes of access and exports, newest first. Each entry is written atomically with the
        change that it records.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: user_id
          in: query
          description: Returns only entries in which this user is the actor, the target, or the issuer of the actor's token.
          schema: {$ref: "#/components/schemas/UserRef"}
        - {name: action, in: query, schema: {type: string, example: settings_changed}}
        - {name: exclude, in: query, description: "Actions to leave out, separated by commas.", schema: {type: string, example: "signed_in,signed_out"}}
        - {name: room_id, in: query, description: Returns only entries that affect this room., schema: {$ref: "#/components/schemas/RoomRef"}}
        - {name: since, in: query, description: "The start of the time range, inclusive.", schema: {type: string, format: date-time}}
        - {name: until, in: query, description: "The end of the time range, exclusive.", schema: {type: string, format: date-time}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of audit log entries.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AuditPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    AuditEntry:
      type: object
      description: "An audit log entry: an administrative action, a sign-in or a rejected attempt."
      required: [timestamp, user_id, action, target, address]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        user_id:
          description: The user who performed the action. Null if no user was signed in.
          oneOf: [{$ref: "#/components/schemas/Id"}, {type: "null"}]
        application: {type: string, description: "The name of the API key that performed the action or issued the user's token, `kodama` for the command line, or `mail` for email delivery."}
        action:
          type: string
          description: |
            The action, such as `settings_changed`. `docs/reference/audit-actions.md` lists all of them. Later versions may add more.
        target: {type: string, description: "The ID of the action's target, or its name if there is no ID. Empty if the target is the server."}
        address: {type: string, description: The client's address. Empty for actions on the server's own machine.}
        detail: {type: string, description: Human-readable details.}
        operation: {type: string, description: "The endpoint, Slack method or command, such as `POST /auth/login`. Absent for background work."}
        issuer_id: {$ref: "#/components/schemas/Id", description: The administrator who issued the acting user's token.}
        rooms:
          type: array
          description: The affected rooms.
          items:
            type: object
            required: [room_id]
            properties:
              room_id: {$ref: "#/components/schemas/Id"}
              name: {type: string, description: "The current name, or the last one of a deleted room. Absent if the room has none."}
        changes:
          type: array
          description: |
            The old and new values. A value is absent if there is none, or if it is not recorded or was erased. A list is separated by
            `, `. After 1,000 items, it ends with the number of omitted ones, such as `+25`.
          items:
            type: object
            description: The old and new value of a field. A value is absent if there is none, or if it is not recorded.
            required: [field]
            properties:
              field: {type: string}
              before: {type: string}
              after: {type: string}
        repeats: {type: integer, description: "The number of similar later actions that have no entry of their own, because the user reached a daily limit."}
        last_repeated_at: {$ref: "#/components/schemas/Timestamp"}
    AuditPage:
      type: object
      description: Newest first.
      required: [entries]
      properties:
        entries:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/AuditEntry"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
