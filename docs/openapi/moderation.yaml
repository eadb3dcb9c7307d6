paths:
  /blocks:
    get:
      operationId: listBlockedUsers
      x-permission: user_read
      tags: [moderation]
      summary: List blocked users
      description: |
        Returns the users that the caller has blocked.
      responses:
        "200":
          description: The blocked users.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /blocks/{user_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
    put:
      operationId: blockUser
      x-permission: user_write
      tags: [moderation]
      summary: Block a user
      description: |
        Neither user can create their direct room or send to it (403 `not_allowed`), but it stays readable. In other rooms, the blocked
        user's messages are still delivered, but they do not notify the caller or appear in `GET /mentions`. Clients should collapse them.
        Blocking oneself returns 422.

        Edits, new reactions and pins in the direct room also return 403.

        The blocked user gets 403 for creating a room with the caller or adding the caller to one.
      responses:
        "204": {description: The user is blocked.}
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
      operationId: unblockUser
      x-permission: user_write
      tags: [moderation]
      summary: Unblock a user
      description: |
        Removes the caller's block. A block by the other user stays in effect.
      responses:
        "204": {description: The user is not blocked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/report:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: reportMessage
      x-permission: user_write
      tags: [moderation]
      summary: Report a message
      description: |
        Adds the message and a copy of its text to the moderation queue. Only server administrators see reports.
        A deleted message returns 409 `deleted`.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReportRequest"}
            examples:
              spam:
                value: {reason: Spam}
      responses:
        "200":
          description: The caller has already reported this message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReportReceipt"}
        "201":
          description: The report is created.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReportReceipt"}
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
  /rooms/{room_id}/bans:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listBans
      x-permission: user_read
      tags: [moderation]
      summary: List a room's bans
      description: |
        Requires the room owner or a room admin.
      responses:
        "200":
          description: The bans in effect.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BanList"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/bans/{user_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/UserId"
    put:
      operationId: banUser
      x-permission: user_write
      tags: [moderation]
      summary: Ban a user from a room
      description: |
        Removes the member and requires the same rights as removing one. While the ban lasts, adding the user or joining the channel returns
        403 `banned`, and the user cannot watch the channel. A private room returns 404 to the user. Invitations and user groups skip the
        room.
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BanRequest"}
            examples:
              permanent:
                value: {}
              temporary:
                value: {until: "2036-05-01T00:00:00.000Z"}
      responses:
        "204": {description: The user is banned.}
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
      operationId: unbanUser
      x-permission: user_write
      tags: [moderation]
      summary: Lift a ban
      description: |
        The user can join or be added again.
      responses:
        "204": {description: The user is not banned.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/reports:
    get:
      operationId: listReports
      x-permission: admin_read
      tags: [moderation]
      summary: List reported messages
      description: |
        Returns the moderation queue of all rooms. A closed report is deleted after 365 days, unless a legal hold applies.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: state, in: query, schema: {type: string, enum: [open, closed], default: open}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of reports.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReportPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/reports/{report_id}:
    parameters:
      - $ref: "#/components/parameters/ReportId"
    patch:
      operationId: updateReport
      x-permission: admin_manage
      tags: [moderation]
      summary: Close or reopen a report
      description: |
        The message is unchanged.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReportUpdate"}
            examples:
              close:
                value: {state: closed}
      responses:
        "200":
          description: The updated report.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Report"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/reports/{report_id}/message:
    parameters:
      - $ref: "#/components/parameters/ReportId"
    delete:
      operationId: deleteReportedMessage
      x-permission: admin_manage
      tags: [moderation]
      summary: Delete a reported message
      description: |
        The administrator does not need to be a member of the room. The report keeps its copy of the text.
      security: [{access_token: []}, {api_key: []}]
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
    ReportId:
      name: report_id
      in: path
      required: true
      description: The report ID. A malformed ID is treated like a report that does not exist.
      schema: {type: string, example: "18236051738900"}
  schemas:
    ReportRequest:
      type: object
      required: [reason]
      properties:
        reason: {type: string, minLength: 1, maxLength: 1000}
    ReportReceipt:
      type: object
      required: [report_id]
      properties:
        report_id: {$ref: "#/components/schemas/Id"}
    ReportState:
      enum: [open, closed]
    Report:
      type: object
      description: A reported message in the moderation queue.
      required: [report_id, room_id, seq, content, author_id, reporter_id, reason, state, created_at]
      properties:
        report_id: {$ref: "#/components/schemas/Id"}
        room_id: {$ref: "#/components/schemas/Id"}
        room_name: {type: string, description: Absent if the room has no name.}
        seq: {$ref: "#/components/schemas/Seq"}
        content:
          type: string
          description: |
            The text when it was reported. It survives edits and deletion. It becomes `—` when retention removes the message or the
            author's account is deleted with `messages=delete`.
        message:
          $ref: "#/components/schemas/Message"
          description: The whole message when it was reported. Absent if `content` is erased, and in reports made with 0.3.0.
        responses:
          type: array
          items: {$ref: "#/components/schemas/MessageResponse"}
          description: The reactions, confirmations and named votes at that time. Absent if there were none.
        author_id: {$ref: "#/components/schemas/Id"}
        reporter_id: {$ref: "#/components/schemas/Id"}
        reason: {type: string}
        state: {$ref: "#/components/schemas/ReportState"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
    MessageResponse:
      type: object
      required: [user_id, type]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        type: {type: string, enum: [reaction, vote, confirmation]}
        reaction: {type: string, description: Only for a reaction.}
        options: {type: array, items: {type: integer}, description: "The options of a vote, numbered from 0."}
    ReportUpdate:
      type: object
      required: [state]
      properties:
        state: {$ref: "#/components/schemas/ReportState"}
    ReportPage:
      type: object
      required: [reports]
      properties:
        reports: {type: array, items: {$ref: "#/components/schemas/Report"}}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    BanRequest:
      type: object
      properties:
        until: {type: [string, "null"], description: "When the ban ends, as a future RFC 3339 time. If omitted or empty, the ban is permanent."}
    Ban:
      type: object
      required: [user_id]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        until:
          $ref: "#/components/schemas/Timestamp"
          description: When the ban ends. Absent if it is permanent.
    BanList:
      type: object
      required: [bans]
      properties:
        bans: {type: array, items: {$ref: "#/components/schemas/Ban"}}
