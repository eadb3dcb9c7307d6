paths:
  /users/me/archive:
    get:
      operationId: getArchive
      x-permission: user_read
      tags: [users]
      summary: Export the current user's data
      description: |
        Returns a ZIP archive that contains:

        - `account.json`, `sign-ins.json` (with MCP tokens and notification settings), `activity.json` and, if the caller has an avatar, `picture.jpg`.
        - `rooms.json`, `messages.json` (the caller's own messages), `reactions.json`, `responses.json` (confirmations, and votes that are
          not anonymous), `calls.json`, `request-responses.json` (finished tasks and decided approvals), `note-versions.json`,
          `saved.json` and `scheduled.json`, each with one item per line.
        - `sidebar.json` and, if the caller has such data, `usernames.json`, `email.json`, `usage.json`, `drafts.json`,
          `groups.json`, `moderation.json`, `ldap.json` and `scim.json`.
        - `files/`, with the files that the caller uploaded.
        - `transcripts.json`, if the caller has sent voice messages: their stored transcripts, each with `file_id`, `text`, the model's `host`
          and `made_by_model: true`.

        The archive is streamed, so its size is not known in advance. The server streams only a few archives at a time and returns 503
        beyond that. A room that the caller has left appears under its name at that time, and its messages have no `reactions`,
        `replies` or `pinned_at`.
      responses:
        "200":
          description: The ZIP archive. If the connection closes early, the archive is incomplete.
          headers:
            Content-Disposition: {schema: {type: string}}
          content:
            application/zip:
              schema: {type: string, format: binary}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/retention:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: getRetention
      x-permission: user_read
      tags: [rooms]
      summary: Get a room's retention policy
      description: |
        Available to room members and server administrators.

        Messages older than the retention period are deleted as if their author had deleted them, which can take a few minutes. A
        placeholder remains, and clients that track changes receive the deletion. Paging backward through the history stops at the
        expired messages, but `after_seq` and `sync` still return their placeholders.
      responses:
        "200":
          description: The room's retention policy.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Retention"}
              examples:
                own:
                  value: {retention_days: 30, server_retention_days: 365, own: true, may_change: false}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: putRetention
      x-permission: user_write
      tags: [rooms]
      summary: Set a room's retention policy
      description: |
        Overrides the server's `retention_days` for this room, with either a longer or a shorter period. Messages that are already
        deleted are not restored. Requires a server administrator, or the room owner if the `room_retention` setting is `owners`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RetentionRule"}
            examples:
              month:
                value: {retention_days: 30}
      responses:
        "200":
          description: The room's updated retention policy.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Retention"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: deleteRetention
      x-permission: user_write
      tags: [rooms]
      summary: Reset a room's retention policy to the server default
      responses:
        "200":
          description: The room's updated retention policy.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Retention"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/export:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: exportRoom
      x-permission: user_read
      tags: [rooms]
      summary: Export a room
      description: |
        Streams a ZIP archive with all of the room's messages and files. The format is either HTML pages for offline reading, or JSON
        Lines for import into Mattermost or another Kodama server. The archive contains only data that the caller can see through the
        API. It has no email addresses, administrator roles or deactivation status.
      parameters:
        - {name: format, in: query, schema: {type: string, enum: [html, mattermost, kodama], default: html}}
      responses:
        "200":
          description: The ZIP archive. If the connection closes early, the archive is incomplete.
          headers:
            Content-Disposition: {schema: {type: string}}
          content:
            application/zip:
              schema: {type: string, format: binary}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/archive:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: getArchiveOfUser
      x-permission: admin_read
      tags: [administration]
      summary: Export a user's data
      description: |
        Returns the same archive as `GET /users/me/archive`, for example for a user who cannot sign in. The audit log records
        `data_exported`.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The ZIP archive. If the connection closes early, the archive is incomplete.
          headers:
            Content-Disposition: {schema: {type: string}}
          content:
            application/zip:
              schema: {type: string, format: binary}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/holds:
    get:
      operationId: listHolds
      x-permission: admin_read
      tags: [administration]
      summary: List legal holds
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The active legal holds, newest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Holds"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: makeHold
      x-permission: admin_manage
      tags: [administration]
      summary: Create a legal hold
      description: |
        Preserves the messages of a room or a user until the hold is released. Users cannot detect a hold: messages can still be edited
        and deleted, and they still expire. Their content remains available to administrators in the hold's archive, even if the room or
        user is deleted.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/HoldRequest"}
            examples:
              person:
                value: {user_id: "18236051738624", reason: "Case 26-114"}
              room:
                value: {room_id: "18236051738700", reason: "Case 26-114"}
      responses:
        "201":
          description: The legal hold is in effect.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Hold"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/holds/{hold_id}:
    parameters:
      - $ref: "#/components/parameters/HoldId"
    delete:
      operationId: releaseHold
      x-permission: admin_manage
      tags: [administration]
      summary: Release a legal hold
      description: Data that only this hold preserved is deleted shortly afterward.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The legal hold is released.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/holds/{hold_id}/archive:
    parameters:
      - $ref: "#/components/parameters/HoldId"
    get:
      operationId: getArchiveOfHold
      x-permission: admin_read
      tags: [administration]
      summary: Export a legal hold
      description: |
        Returns a ZIP archive with the following entries. The lists have one item per line. The audit log records `hold_exported`.

        - `hold.json`: the hold.
        - `people.json`: every user that the archive names, and the members of a held room.
        - `messages.json`: the records of the current messages. A record is a `Message` with `record_version` and, if it has any,
          `responses` (each a `MessageResponse`), `slack_source` and `links_removed`. It never names an anonymous voter.
        - `requests.json`: the records of the current tasks and approvals to which a held user has responded.
        - `earlier.json`: the records of messages before they were changed, deleted or expired. Each was current until `replaced_at`.
        - `earlier-responses.json`: withdrawn, changed and erased responses, each with `room_id`, `seq` and `ended_at`.
        - `scheduled.json`, `rooms.json`, `threads.json`, `reports.json` and `profiles.json`: scheduled messages, room names and topics, the titles and
          prompts of agent threads, the reasons of reports, and statuses. `replaced_at` is null for a current version.
        - `notes.json`: the versions of shared notes, with the editor as `user_id`. `replaced_at` is null until a version is deleted.
        - `reactions.json`, `responses.json` and `calls.json`: a held user's own current responses and calls, as in `GET /users/me/archive`.
        - `deleted-files.json`: the deleted files.
        - `files/`: all files.
        - `transcripts.json`: the transcripts of current and deleted voice messages, as in `GET /users/me/archive`.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The ZIP archive. If the connection closes early, the archive is incomplete.
          headers:
            Content-Disposition: {schema: {type: string}}
          content:
            application/zip:
              schema: {type: string, format: binary}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  parameters:
    HoldId:
      name: hold_id
      in: path
      required: true
      schema: {type: string, example: "7"}
  schemas:
    Retention:
      type: object
      description: The message retention of a room, in days; 0 means forever.
      required: [retention_days, server_retention_days, own, may_change]
      properties:
        retention_days: {type: integer, minimum: 0, description: The room's retention period in days. 0 keeps messages forever.}
        server_retention_days: {type: integer, minimum: 0, description: The default retention period in days for rooms without their own policy.}
        own: {type: boolean, description: Whether the room overrides the server default.}
        may_change: {type: boolean, description: Whether the caller can change the room's retention policy.}
    Hold:
      type: object
      description: A legal hold on a room or on a user's messages.
      required: [hold_id, name, reason, created_at]
      properties:
        hold_id: {$ref: "#/components/schemas/Id"}
        room_id: {$ref: "#/components/schemas/Id"}
        user_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, description: The name of the room or user when the hold was created. Empty for a direct room.}
        reason: {type: string, minLength: 1, maxLength: 500}
        created_at: {$ref: "#/components/schemas/Timestamp"}
    Holds:
      type: object
      required: [holds]
      properties:
        holds:
          type: array
          items: {$ref: "#/components/schemas/Hold"}
    HoldRequest:
      type: object
      description: Specifies either one room or one user.
      required: [reason]
      properties:
        room_id:
          oneOf: [{$ref: "#/components/schemas/RoomRef"}, {type: "null"}]
        user_id:
          oneOf: [{$ref: "#/components/schemas/UserRef"}, {type: "null"}]
        reason: {type: string, minLength: 1, maxLength: 500}
    RetentionRule:
      type: object
      required: [retention_days]
      properties:
        retention_days: {type: integer, minimum: 0, maximum: 36500}
