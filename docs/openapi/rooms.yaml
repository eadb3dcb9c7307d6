paths:
  /rooms:
    post:
      operationId: createRoom
      x-permission: user_write
      tags: [rooms]
      summary: Create a room
      description: |
        The caller becomes a member automatically and is the owner of a new named group or channel. Duplicate members are ignored.

        A `direct` room takes exactly one other member and has no `name`. The same two users always get the same room, regardless of
        who sends the request. Returning an existing direct room does not count toward the rate limit.

        A group without a name is a group message, which has no owner. A channel's name defaults to "channel". Names are trimmed and do not have to be unique.

        `posts_from`, `make_private`, `archived`, `retention_days`, `managed`, `external_id` and `data` return 422 unless they have their
        default value. For a private channel, create a `group` with a name.

        A guest can create only direct rooms. Creating a direct room returns 403 if either user has blocked the other.

        Creating a group or channel returns 403 if one of its members has blocked the caller.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RoomRequest"}
            examples:
              direct:
                value: {room_type: direct, member_ids: ["18236051738625"]}
              group:
                value: {room_type: group, name: Hanami, member_ids: ["18236051738625", "18236051738626"]}
              channel:
                value: {room_type: channel, name: announcements}
              membersManage:
                value: {room_type: channel, name: incidents, members_manage: true}
              unique:
                value: {room_type: group, member_ids: ["18236051738625", "18236051738626"], unique: true}
      responses:
        "200":
          description: The existing direct room or, with `unique`, the existing unnamed group.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Room"}
              examples:
                direct: {$ref: "#/components/examples/DirectRoom"}
        "201":
          description: The new room.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Room"}
              examples:
                group: {$ref: "#/components/examples/GroupRoom"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409":
          description: "`taken`: `unique` is set, and a channel has this name."
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    get:
      operationId: listRooms
      x-permission: read
      tags: [rooms]
      summary: List rooms
      description: |
        Returns the caller's rooms, most recently active first. Activity is the time of the latest message, or the creation time of an
        empty room. A room that receives a message during pagination moves to the front, so it can appear twice or be missing from later
        pages.

        With a query, returns the rooms whose name contains it. Direct rooms and group messages match on the other members' names.
        Matching follows the rules of `GET /users`.
      parameters:
        - $ref: "#/components/parameters/Query"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of rooms.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RoomPage"}
              examples:
                page:
                  value:
                    rooms:
                      - room_id: "18236051738700"
                        room_type: group
                        name: Hanami
                        members_count: 3
                        last_seq: 12
                        last_rev: 0
                        read_seq: 10
                        unread: 2
                        last_message:
                          room_id: "18236051738700"
                          seq: 12
                          message_id: "18236051738799"
                          user_id: "18236051738625"
                          client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                          content: 満開です
                          message_type: text
                          timestamp: "2026-05-01T12:00:00.123Z"
                        role: owner
                        created_at: "2026-04-30T08:15:00.000Z"
                    next_cursor: MjAyNi0wNS0wMVQxMjowMDowMC4xMjNaIDE4MjM2MDUxNzM4NzAw
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: getRoom
      x-permission: read
      tags: [rooms]
      summary: Get a room
      description: |
        Members receive the same fields as in `GET /rooms`. Any user can get a channel. For a non-member, `role` is null, the read
        marker and unread count are 0, and the latest message is omitted.
      parameters:
        - name: include
          in: query
          description: The parts to return in `included`, separated by commas. The example lists all of them.
          schema: {type: string}
          example: threads
      responses:
        "200":
          description: The room.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Room"}
              examples:
                direct: {$ref: "#/components/examples/DirectRoom"}
                group: {$ref: "#/components/examples/GroupRoom"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: changeRoom
      x-permission: user_write
      tags: [rooms]
      summary: Update a room
      description: |
        Renames, archives or configures a group or channel. Requires the room owner or a room admin. Only the owner can archive a room.
        In a room with `equal_rights`, members can set the name and the topic, and unarchive it. With `members_manage`, they can set the topic.
        Omitted fields are unchanged.

        An archived room can still be read and searched, but sending or changing a message returns 403. Set `archived: false` to
        unarchive it. `events_from` controls who can publish live events to the room (see `docs/asyncapi.yaml`).

        While it is archived, changing its name, topic or settings, adding members, invitations or webhooks, and uploading also return 403.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RoomChange"}
            examples:
              name:
                value: {name: Hanami 2027}
              archived:
                value: {archived: true}
              events:
                value: {events_from: backend}
              membersManage:
                value: {members_manage: true}
              private:
                value: {make_private: true}
      responses:
        "200":
          description: The updated room.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Room"}
              examples:
                group: {$ref: "#/components/examples/GroupRoom"}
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
      operationId: deleteRoom
      x-permission: user_write
      tags: [rooms]
      summary: Delete a room
      description: |
        Permanently deletes a group or channel and its messages. It disappears for all members immediately. Requires the room owner or a
        server administrator.
      responses:
        "204": {description: The room is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /channels:
    get:
      operationId: findChannels
      x-permission: user_read
      tags: [rooms]
      summary: Search public channels
      description: |
        Returns channels whose name contains the query. Matching and ranking follow the rules of `GET /users`, and ties are sorted
        alphabetically. Archived channels come last and are omitted if there is no query. Results are not paginated, so refine the query
        to find other channels.
      parameters:
        - $ref: "#/components/parameters/Query"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      responses:
        "200":
          description: Up to `limit` channels.
          content:
            application/json:
              schema:
                type: object
                required: [channels]
                properties:
                  channels:
                    type: array
                    maxItems: 200
                    items: {$ref: "#/components/schemas/Channel"}
              examples:
                found:
                  value:
                    channels:
                      - room_id: "18236051738701"
                        room_type: channel
                        name: announcements
                        members_count: 120
                        joined: true
                        created_at: "2026-04-30T08:15:00.000Z"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/join:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: joinRoom
      x-permission: user_write
      tags: [rooms]
      summary: Join a channel
      description: |
        Earlier messages do not count as unread. The same applies to members who are added by someone else. Joining again has no effect.
        A user who is in a channel only through a group becomes a direct member, unless the user is a guest. The request body is ignored.
      responses:
        "204": {description: The caller is a member.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowedOrBanned"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/leave:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: leaveRoom
      x-permission: write
      tags: [rooms]
      summary: Leave a group or channel
      description: |
        If the owner leaves, ownership passes to another member, but never to a guest, a bot or a deactivated user. If only those are
        left, the room remains without an owner until a server administrator transfers or deletes it. A user who rejoins keeps their
        previous read marker. The request body is ignored.
      responses:
        "204": {description: The caller is no longer a member.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/events:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listEvents
      x-permission: read
      tags: [rooms]
      summary: List room events
      description: |
        Returns joins, leaves and renames, oldest first. Creating a room is not an event. The server keeps the latest 500 events of each
        room. Events have no `seq` and never count as unread. Each event is positioned after the message that was the latest when it
        occurred.

        In rooms with up to 1,000 members, the other members receive a `room` frame with `updated` over WebSocket when a user joins or
        leaves. Many changes at once produce a single frame. A rename is sent in rooms of any size.
      parameters:
        - name: from_seq
          in: query
          description: The first message whose events to return. The default, 0, is the position before the first message.
          schema: {type: integer, format: int64, minimum: 0, default: 0}
        - name: to_seq
          in: query
          description: The last message whose events to return. By default, there is no upper bound.
          schema: {type: integer, format: int64, minimum: 0}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
      responses:
        "200":
          description: The latest events in the range.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EventPage"}
              examples:
                events:
                  value:
                    events:
                      - {number: 1, after_seq: 0, kind: joined, user_id: "18236051738625", timestamp: "2026-04-30T08:15:00.000Z"}
                      - number: 2
                        after_seq: 12
                        kind: left
                        user_id: "18236051738625"
                        by_user_id: "18236051738624"
                        timestamp: "2026-05-01T12:00:00.123Z"
                      - number: 3
                        after_seq: 12
                        kind: renamed
                        user_id: "18236051738624"
                        name: 花見
                        timestamp: "2026-05-01T12:01:00.000Z"
                    has_more: false
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    RoomName:
      type: string
      minLength: 1
      maxLength: 100
      description: The room name. It follows the same rules as a display name.
    RoomType:
      enum: [direct, group, channel]
    RoomRequest:
      type: object
      required: [room_type]
      properties:
        room_type: {$ref: "#/components/schemas/RoomType"}
        name:
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        member_ids:
          type: [array, "null"]
          description: The members besides the caller; exactly one for a direct room.
          items: {$ref: "#/components/schemas/UserRef"}
        unique:
          type: [boolean, "null"]
          description: |
            Prevents a duplicate, also among concurrent requests with this field. Archived rooms do not count.

            - A channel whose name is taken, ignoring case and character width, returns 409.
            - An unnamed group returns the existing one with exactly these members. A named group is always created.
            - A direct room whose `member_ids` has only the caller returns the caller's notes to self. Its `peer` is the caller.
        equal_rights:
          type: [boolean, "null"]
          description: |
            True for a group without a name, and false for other rooms. The other value returns 422. True implies `unique`.
        topic:
          type: [string, "null"]
          maxLength: 250
          description: The topic. It also replaces that of an existing group message, unless it is empty. A direct room has none.
        slow_mode_s:
          type: [integer, "null"]
          minimum: 0
          maximum: 21600
          description: The minimum time between a member's messages, in seconds. Only for a channel or a named group.
        members_manage:
          type: [boolean, "null"]
          description: Lets members pin messages, set the topic and add colleagues. Only for a channel or a named group. The default is false.
        events_from:
          description: Who can publish live events. Only for a channel or a named group.
          oneOf: [{$ref: "#/components/schemas/EventsFrom"}, {type: "null"}]
    Room:
      type: object
      description: A room, as the caller sees it.
      required: [room_id, room_type, name, members_count, last_seq, last_rev, read_seq, unread, role, created_at]
      properties:
        included:
          type: object
          description: The parts that the `include` parameter of `GET /rooms/{room_id}` requested.
          properties:
            threads: {$ref: "#/components/schemas/ThreadPage", description: "The body of `GET /threads?room_id=`."}
        room_id: {$ref: "#/components/schemas/Id"}
        room_type: {$ref: "#/components/schemas/RoomType"}
        name:
          description: The room name. Null for a direct room or an unnamed group.
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        members_count: {type: integer, minimum: 0}
        last_seq:
          $ref: "#/components/schemas/Seq"
          description: The `seq` of the latest message, or 0 if the room is empty.
        last_rev:
          $ref: "#/components/schemas/Seq"
          description: The `rev` of the latest message change, or 0 if there is none.
        read_seq:
          $ref: "#/components/schemas/Seq"
          description: The `seq` of the last message that the caller has read.
        unread:
          type: integer
          minimum: 0
          description: |
            The number of unread messages after `read_seq`, excluding deleted messages and those that the caller has sent since 0.4.0. The
            server recognizes the caller's messages among at least the room's newest 1,000; with Cassandra, the caller's newest 100.
        last_message:
          $ref: "#/components/schemas/Message"
          description: The latest message. Absent if there is none.
        role:
          description: The caller's role. Null if the caller is not a member of this channel.
          oneOf: [{$ref: "#/components/schemas/Role"}, {type: "null"}]
        created_at: {$ref: "#/components/schemas/Timestamp"}
        archived: {type: boolean, x-const: true, description: Present if the room is archived (read-only).}
        events_from:
          $ref: "#/components/schemas/EventsFrom"
          description: Who can publish live events to the room. Defaults to members, or to room admins in a channel.
        peer:
          $ref: "#/components/schemas/KnownUser"
          description: The other user in a direct room. Absent for groups and channels.
        peers:
          type: array
          maxItems: 20
          description: The first 20 other members of a group message, by ID. Absent for other rooms, and without the `read` right.
          items: {$ref: "#/components/schemas/KnownUser"}
        equal_rights: {type: boolean, x-const: true, description: "Present for a room that began as a group message, and so has no owner."}
        managed: {type: boolean, x-const: true, description: "Present for a managed room. It has no owner, and members cannot change or leave it."}
        external_id: {type: string, description: The application's ID of a managed room. Absent for other rooms.}
        data:
          $ref: "#/components/schemas/ApplicationData"
          description: The application's data. Absent for non-members.
        slow_mode_until:
          $ref: "#/components/schemas/Timestamp"
          description: When slow mode lets the caller send again. Absent if there is no wait.
        unread_mentions:
          type: integer
          minimum: 0
          maximum: 100
          description: |
            The number of unread messages in the room and its threads in which another user mentions the caller or `@all`. The count is
            capped at 100. This field, `mentions` and `unread_threads` are absent if the caller is not a member.
        mentions:
          type: array
          maxItems: 100
          description: The messages with unread mentions, newest first. Absent if there are none.
          items:
            type: object
            description: A message that mentions the caller and that no client has reported as seen.
            required: [seq]
            properties:
              seq: {$ref: "#/components/schemas/Seq"}
              user_id:
                $ref: "#/components/schemas/Id"
                description: The author. May be absent for a message that Kodama 0.2.0 moved to Cassandra.
              thread_seq:
                $ref: "#/components/schemas/Seq"
                description: The `seq` of the thread's root message, if the message is a reply.
        unread_threads:
          type: integer
          minimum: 0
          description: The number of the room's threads that the caller follows and that have unread replies.
        notification_settings: {$ref: "#/components/schemas/RoomNotificationSettings"}
        slow_mode_s: {type: integer, minimum: 1, maximum: 21600, description: The minimum seconds between a member's messages. Absent if slow mode is off.}
        retention_days:
          type: integer
          description: The room's own retention period; 0 keeps messages permanently. Absent if the server's default applies, and for non-members.
        topic: {type: string, minLength: 1, maxLength: 250, description: Absent if the room has no topic.}
        posts_from: {type: string, const: admins, description: "Present in an announcement room, where members can only react and reply in threads."}
        members_manage: {type: boolean, x-const: true, description: "Present if members can pin messages, set the topic and add colleagues. An announcement room or a managed room ignores it."}
    RoomPage:
      type: object
      description: Newest activity first.
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 500
          items: {$ref: "#/components/schemas/Room"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    RoomChange:
      type: object
      properties:
        name:
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        archived: {type: [boolean, "null"]}
        events_from:
          oneOf: [{$ref: "#/components/schemas/EventsFrom"}, {type: "null"}]
        slow_mode_s:
          type: [integer, "null"]
          minimum: 0
          maximum: 21600
          description: The minimum seconds between a member's messages. 0 turns slow mode off. Room admins and incoming webhooks are exempt.
        topic: {type: [string, "null"], maxLength: 250, description: An empty string removes the topic.}
        posts_from:
          enum: [members, admins, null]
          description: |
            `admins` makes this an announcement room: a member's message returns 403, except a thread reply without `in_room`. Members
            can still react, vote and confirm. Room admins and incoming webhooks are exempt. The default is `members`.
        members_manage:
          type: [boolean, "null"]
          description: |
            Lets members other than guests and bots pin and unpin messages, set the topic, and add users other than guests and bots.
            An announcement room or a managed room ignores it. The default is false.
        make_private:
          type: [boolean, "null"]
          description: |
            `true` turns a channel into a group, which cannot be undone. Requires the owner. The room keeps its ID, members, messages and
            settings, and stops being a default channel. `members_manage` becomes false, unless the request sets it.
    EventsFrom:
      enum: [members, admins, backend]
      description: Who can publish live events to a room. `backend` allows only `POST /admin/events`.
    Channel:
      type: object
      description: A public channel that anyone may join.
      required: [room_id, room_type, name, members_count, joined, created_at]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        room_type: {type: string, const: channel}
        name: {$ref: "#/components/schemas/RoomName"}
        members_count: {type: integer, minimum: 0}
        topic: {type: string, minLength: 1, maxLength: 250, description: Absent if the channel has no topic.}
        joined: {type: boolean, description: Whether the caller is a member.}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        archived: {type: boolean, x-const: true, description: Present if the room is archived (read-only).}
    Event:
      type: object
      description: A join, leave or rename in a room. Later servers may add kinds.
      required: [number, after_seq, kind, user_id, timestamp]
      properties:
        number: {type: integer, format: int64, minimum: 1, description: A number that increases with each event in the room.}
        after_seq:
          description: The `seq` of the room's latest message when the event occurred, or 0 if the room was empty.
          $ref: "#/components/schemas/Seq"
        kind: {enum: [joined, left, renamed]}
        user_id: {$ref: "#/components/schemas/Id", description: "The user who joined, left or renamed the room."}
        by_user_id:
          description: The user who added or removed the member. Absent if the member joined or left on their own.
          $ref: "#/components/schemas/Id"
        name: {type: string, description: The room's new name.}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    EventPage:
      type: object
      description: Oldest first. `has_more` is true if the requested range has older events.
      required: [events, has_more]
      properties:
        events:
          type: array
          maxItems: 500
          items: {$ref: "#/components/schemas/Event"}
        has_more: {type: boolean, description: Whether the requested range has older events.}
  examples:
    DirectRoom:
      value:
        room_id: "18236051738702"
        room_type: direct
        name: null
        members_count: 2
        last_seq: 0
        last_rev: 0
        read_seq: 0
        unread: 0
        role: member
        created_at: "2026-04-30T08:15:00.000Z"
        peer: {user_id: "18236051738625", username: bob, display_name: Bob}
    GroupRoom:
      value:
        room_id: "18236051738700"
        room_type: group
        name: Hanami
        members_count: 3
        last_seq: 0
        last_rev: 0
        read_seq: 0
        unread: 0
        role: owner
        created_at: "2026-04-30T08:15:00.000Z"
