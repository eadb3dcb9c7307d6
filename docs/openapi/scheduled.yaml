paths:
  /scheduled:
    post:
      operationId: scheduleMessage
      x-permission: write
      tags: [messages]
      summary: Schedule a message
      description: |
        The server sends the message exactly once, under its `client_id`, within 5 seconds after `send_at` or after the server is
        available again. The message is validated now, and again with the sender's rights at the time of sending. Its files are kept until
        then.

        With `repeat` instead of `send_at`, it creates a series, which sends the message at each occurrence of the rule until it is
        cancelled. Each occurrence has its own `client_id`. After an outage, only the latest missed occurrence is sent. A series cannot have
        `file_ids` or `forward`. The due date of its `request` belongs to the first occurrence, and moves with each later one.

        A user can have at most 500 waiting or failed messages (422).
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ScheduledMessageRequest"}
            examples:
              typical:
                value: {room_id: "18236051738700", client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: Good morning, send_at: "2027-05-01T00:00:00.000Z"}
              repeating:
                value: {room_id: "18236051738700", client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: Stand-up, repeat: {kind: working_days, time: "09:30", time_zone: Asia/Tokyo}}
              monthly_task:
                value: {room_id: "18236051738700", client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: File your expenses, request: {kind: task, assignee_ids: ["18236051738624"], needs_all: true, due_date: "2027-05-28"}, repeat: {kind: monthly_date, day_of_month: 25, time: "10:00", time_zone: Asia/Tokyo, start_date: "2027-05-01", on_day_off: previous}}
              monthly_approval:
                value: {room_id: "18236051738700", client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: Close the month, request: {kind: approval, assignee_ids: ["18236051738624"], due_at: "2027-05-28T15:00:00.000Z"}, repeat: {kind: monthly_weekday, week_of_month: -1, days: [5], time: "09:00", time_zone: Europe/Berlin}}
              meeting_notes:
                value: {room_id: "18236051738700", client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: "## Agenda", note: true, repeat: {kind: weekly, days: [1], interval_weeks: 2, time: "09:00", time_zone: Europe/Berlin}}
      responses:
        "200":
          description: This `client_id` was already scheduled in this room. Nothing is changed.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessage"}
              examples:
                series:
                  value: {scheduled_id: "9", room_id: "18236051738700", user_id: "18236051738624", client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: Stand-up, send_at: "2027-05-06T00:30:00.000Z", state: waiting, repeat: {kind: weekly, days: [1, 4], interval_weeks: 2, time: "09:30", time_zone: Asia/Tokyo, start_date: "2027-05-03", on_day_off: skip}}
        "201":
          description: The message is scheduled.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessage"}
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
      operationId: listScheduledMessages
      x-permission: read
      tags: [messages]
      summary: List scheduled messages
      description: |
        Returns the caller's waiting and failed messages, soonest first.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of scheduled messages.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessagePage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /scheduled/preview:
    post:
      operationId: previewRepeatRule
      x-permission: read
      tags: [messages]
      summary: Get the next occurrences of a repeat rule
      description: Applies the team's days off, and stores nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [repeat]
              properties:
                repeat: {$ref: "#/components/schemas/RepeatRule"}
            examples:
              weekly:
                value: {repeat: {kind: weekly, days: [1, 4], interval_weeks: 2, time: "09:30", time_zone: Asia/Tokyo, start_date: "2027-05-03", on_day_off: skip}}
              monthly_date:
                value: {repeat: {kind: monthly_date, day_of_month: 25, time: "10:00", time_zone: Asia/Tokyo}}
              monthly_weekday:
                value: {repeat: {kind: monthly_weekday, week_of_month: -1, days: [5], time: "15:00", time_zone: Europe/Berlin}}
      responses:
        "200":
          description: The next three occurrences.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RepeatPreview"}
              examples:
                weekly:
                  value: {repeat: {kind: weekly, days: [1, 4], interval_weeks: 2, time: "09:30", time_zone: Asia/Tokyo, start_date: "2027-05-03", on_day_off: skip}, next: ["2027-05-06T00:30:00.000Z", "2027-05-17T00:30:00.000Z", "2027-05-20T00:30:00.000Z"]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /scheduled/{scheduled_id}:
    parameters:
      - {name: scheduled_id, in: path, required: true, schema: {$ref: "#/components/schemas/Id"}}
    patch:
      operationId: updateScheduledMessage
      x-permission: write
      tags: [messages]
      summary: Update a scheduled message
      description: |
        Omitted fields are unchanged. A failed message becomes `waiting` again. Without a new `send_at`, it is retried immediately.
        A failed series resumes with its next occurrence.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ScheduledMessageUpdate"}
            examples:
              typical:
                value: {content: Good afternoon}
              repeating:
                value: {repeat: {kind: last_working_day, time: "16:00", time_zone: Asia/Tokyo}}
      responses:
        "200":
          description: The updated message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/AlreadySent"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: cancelScheduledMessage
      x-permission: write
      tags: [messages]
      summary: Cancel a scheduled message
      description: |
        Its files can then be attached to another message. Its `client_id` cannot be scheduled again. A series stops.
      responses:
        "204": {description: The message will not be sent.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/AlreadySent"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/series:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listRoomSeries
      x-permission: read
      tags: [messages]
      summary: List a room's repeating messages
      description: Returns the series of all members, newest first. Only for room admins.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of series.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessagePage"}
              examples:
                one:
                  value: {scheduled: [{scheduled_id: "9", room_id: "18236051738700", user_id: "18236051738624", client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: Stand-up, send_at: "2027-05-06T00:30:00.000Z", state: waiting, repeat: {kind: weekly, days: [1, 4], interval_weeks: 2, time: "09:30", time_zone: Asia/Tokyo, start_date: "2027-05-03", on_day_off: skip}}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/series/{scheduled_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - {name: scheduled_id, in: path, required: true, schema: {$ref: "#/components/schemas/Id"}}
    delete:
      operationId: stopRoomSeries
      x-permission: write
      tags: [messages]
      summary: Stop a member's repeating message
      description: Only for room admins.
      responses:
        "204": {description: The series is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/series/{scheduled_id}/takeover:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - {name: scheduled_id, in: path, required: true, schema: {$ref: "#/components/schemas/Id"}}
    post:
      operationId: takeOverRoomSeries
      x-permission: write
      tags: [messages]
      summary: Take over a member's repeating message
      description: Makes the caller the sender of all later occurrences, and resumes a failed series. Only for room admins.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [content]
              properties:
                content: {type: string, maxLength: 32768, description: The text that the caller will send.}
            examples:
              typical:
                value: {content: Stand-up}
      responses:
        "200":
          description: The series, with a new `client_id`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduledMessage"}
              examples:
                typical:
                  value: {scheduled_id: "9", room_id: "18236051738700", user_id: "18236051738624", client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: Stand-up, send_at: "2027-05-06T00:30:00.000Z", state: waiting, repeat: {kind: weekly, days: [1, 4], interval_weeks: 2, time: "09:30", time_zone: Asia/Tokyo, start_date: "2027-05-03", on_day_off: skip}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    AlreadySent:
      description: The scheduled message has already been sent.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: sent}
  schemas:
    RepeatRule:
      type: object
      description: |
        When a series sends. Working days are Monday to Friday, except the dates of the setting `calendar.days-off`. A field that does not
        apply to the `kind` is invalid. Responses include the defaults.
      required: [kind, time, time_zone]
      properties:
        kind: {enum: [working_days, weekly, monthly_date, monthly_weekday, last_working_day]}
        days:
          type: array
          minItems: 1
          maxItems: 7
          items: {type: integer, minimum: 1, maximum: 7}
          description: The days of the week, from 1 (Monday) to 7 (Sunday). Required for `weekly`. `monthly_weekday` requires exactly one.
        interval_weeks: {type: integer, minimum: 1, maximum: 52, description: "For `weekly`, 1 by default. Weeks start on Monday, and are counted from that of `start_date`."}
        day_of_month: {type: integer, minimum: 1, maximum: 31, description: Required for `monthly_date`. A shorter month uses its last day.}
        week_of_month: {type: integer, minimum: -1, maximum: 4, description: "Required for `monthly_weekday`: 1 to 4 for the first to fourth such day of the month, or -1 for the last."}
        time:
          type: string
          examples: ["09:30"]
          description: |
            The local time, such as `09:30`. If daylight saving time skips it, it moves forward by the length of the gap. If it occurs
            twice, the first counts.
        time_zone: {type: string, examples: [Asia/Tokyo], description: An IANA time zone such as `Asia/Tokyo`.}
        start_date: {type: string, format: date, description: The first date that can match. The default is the rule's next date.}
        on_day_off:
          enum: [skip, previous, send]
          description: |
            What happens to an occurrence on a day off, or on a Saturday or Sunday that is not in `days`. `previous` moves it to the previous
            working day, and is the default for monthly kinds. `skip` is the default for `weekly`. `working_days` always skips, and
            `last_working_day` always moves.
    RepeatPreview:
      type: object
      required: [repeat, next]
      properties:
        repeat: {$ref: "#/components/schemas/RepeatRule"}
        next: {type: array, minItems: 1, maxItems: 3, items: {$ref: "#/components/schemas/Timestamp"}}
    ScheduledMessageUpdate:
      type: object
      description: Absent fields are unchanged.
      properties:
        content: {type: [string, "null"], maxLength: 32768}
        send_at: {type: [string, "null"], format: date-time, description: A future time within one year. A series does not accept a new one.}
        repeat:
          $ref: "#/components/schemas/RepeatRule"
          description: Replaces the rule of a series. Invalid for other messages.
    ScheduledMessagePage:
      type: object
      required: [scheduled]
      properties:
        scheduled: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/ScheduledMessage"}}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
