paths:
  /admin/rooms:
    get:
      operationId: listAllRooms
      x-permission: admin_read
      tags: [administration]
      summary: List all groups and channels
      description: |
        The query matches any part of a room's name, following the rules of `GET /users`. The response includes no messages and no
        direct rooms.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - $ref: "#/components/parameters/Query"
        - $ref: "#/components/parameters/ExternalIdLookup"
        - name: state
          in: query
          description: Filters by state. `ownerless` returns rooms whose owner is missing, deactivated or a guest, except managed rooms.
          schema: {enum: [live, archived, ownerless]}
        - name: sort
          in: query
          description: The sort order. `largest` sorts by file storage, largest first.
          schema: {enum: [newest, largest], default: newest}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of rooms.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptRooms"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: createRooms
      x-permission: admin_manage
      tags: [administration]
      summary: Create rooms
      description: |
        Creates up to 1,000 rooms atomically and returns them in request order. A request can have at most 100,000 members in total, not
        counting duplicates within a room. Returns 422 if any user does not exist.

        The first listed member owns a group or channel. If that member is a bot, the room has no owner. A channel can be created
        without members. A direct room takes exactly two members, and is returned unchanged if it already exists. It has no name,
        topic or data.

        A known `external_id` returns that room and updates its name, topic and data. It returns 422 if the room is less restricted than
        requested, or is the direct room of other users. It also returns 422 for a listed user who has never been a member. The
        request can therefore be repeated: later members stay, and former members are not added again.

        A managed room is a group without an owner. Only an API key with the `manage` right changes its members and settings, and deletes
        other users' messages. The key uses the ordinary operations with the `Kodama-User` header.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewRooms"}
            examples:
              rooms:
                value:
                  rooms:
                    - {room_type: group, name: Order 4711, member_ids: ["18236051738624", "18236051738625"]}
                    - {room_type: direct, member_ids: ["18236051738624", "18236051738625"]}
      responses:
        "201":
          description: The created or existing rooms.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CreatedRooms"}
              examples:
                rooms:
                  value: {rooms: [{room_id: "18236051738700"}, {room_id: "18236051738701"}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowedOrBanned"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/rooms/{room_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: getAdminRoom
      x-permission: admin_read
      tags: [administration]
      summary: Get any group or channel
      description: Returns 404 for a direct room.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The room.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptRoom"}
              examples: &adminRoomExamples
                managed:
                  value: {room_id: "18236051738700", room_type: group, name: Order 4711, members_count: 2, created_at: "2026-05-01T12:00:00.123Z", files_count: 0, files_bytes: 0, managed: true, external_id: "4711", data: {state: waiting}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: changeKeptRoom
      x-permission: admin_manage
      tags: [administration]
      summary: Change the owner, archive state or data of a room
      description: |
        `owner_id` transfers ownership, and the previous owner becomes a room admin. The new owner must be a member unless the room has
        no active owner and no active members other than guests and bots (otherwise 422), and must not be deactivated (404) or a bot (403).
        A managed room cannot have an owner (422). `archived` works as in `PATCH /rooms/{room_id}`. Omitted
        fields are unchanged.

        The changes apply together or not at all. Members are notified of them, and each is recorded in the audit log. Returns 404 for a
        direct room.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/KeptRoomChange"}
            examples:
              archived:
                value: {archived: true}
              conditional:
                value: {expected_data: {state: waiting}, data: {state: open}}
      responses:
        "200":
          description: The updated room.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptRoom"}
              examples: *adminRoomExamples
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowedOrBanned"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409":
          description: "`changed`, with the `reason` `data_changed`: the room's `data` differs from `expected_data`."
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: deleteKeptRoom
      x-permission: admin_manage
      tags: [administration]
      summary: Delete any group or channel
      description: |
        Permanently deletes the room and all of its content. It disappears for all members immediately, and its data is removed
        gradually in the background. Returns 404 for a direct room.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The room is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/default-channels:
    get:
      operationId: listDefaultChannels
      x-permission: admin_read
      tags: [administration]
      summary: List the default channels
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The default channels, by name.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DefaultChannels"}
              examples:
                one: {value: {channels: [{room_id: "18236051738701", name: announcements, archived: false}]}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: putDefaultChannels
      x-permission: admin_manage
      tags: [administration]
      summary: Choose the default channels
      description: |
        Replaces the public channels that every new account joins. Existing accounts, guests, bots and imported accounts do not join them.
        An archived channel is skipped.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [room_ids]
              properties:
                room_ids: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/RoomRef"}}
            examples:
              one: {value: {room_ids: ["18236051738701"]}}
      responses:
        "200":
          description: The default channels, by name.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DefaultChannels"}
              examples:
                one: {value: {channels: [{room_id: "18236051738701", name: announcements, archived: false}]}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/owned-rooms:
    get:
      operationId: listOwnedRooms
      x-permission: admin_read
      tags: [administration]
      summary: List the rooms that users own
      description: |
        Returns the channels and groups that lose their owner if these users are deactivated, newest first. Archived and managed rooms are omitted.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: user_ids
          in: query
          required: true
          description: 1 to 100 user IDs, separated by commas.
          schema: {$ref: "#/components/schemas/UserRefList"}
          example: "1,2"
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
      responses:
        "200":
          description: Up to `limit` rooms.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/OwnedRoomList"}
              examples: {one: {value: {rooms: [{room_id: "5", name: Design}]}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

  /admin/rooms/{room_id}/successors:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: findSuccessors
      x-permission: admin_read
      tags: [administration]
      summary: List candidates for room ownership
      description: |
        Returns the room's active human members except its owner: room admins first, then the longest-standing. If the room has no
        active owner and only guests and bots are left, any user is a candidate. The query matches any part of a name, following the rules of `GET /users`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - $ref: "#/components/parameters/Query"
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
      responses:
        "200":
          description: Up to `limit` users.
          content:
            application/json:
              schema:
                type: object
                required: [users]
                properties:
                  users:
                    type: array
                    maxItems: 100
                    items: {$ref: "#/components/schemas/User"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    OwnedRoom:
      type: object
      required: [room_id]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, description: Absent if the room has no name.}
    OwnedRoomList:
      type: object
      required: [rooms]
      properties:
        rooms: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/OwnedRoom"}}
    DefaultChannels:
      type: object
      required: [channels]
      properties:
        channels:
          type: array
          maxItems: 20
          items:
            type: object
            description: A channel that new accounts join, unless it is archived.
            required: [room_id, name, archived]
            properties:
              room_id: {$ref: "#/components/schemas/Id"}
              name: {$ref: "#/components/schemas/RoomName"}
              archived: {type: boolean}
    KeptRooms:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/KeptRoom"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    KeptRoom:
      type: object
      description: A channel or group, as server administrators see it.
      required: [room_id, room_type, members_count, created_at, files_count, files_bytes]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        room_type: {enum: [group, channel]}
        name: {$ref: "#/components/schemas/RoomName"}
        members_count: {type: integer, minimum: 0}
        owner:
          description: The room owner. Absent if the room has no owner.
          type: object
          required: [user_id, username, display_name]
          properties:
            user_id: {$ref: "#/components/schemas/Id"}
            username: {$ref: "#/components/schemas/Username"}
            display_name: {type: string}
            guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
            deactivated: {type: boolean, x-const: true, description: "Present if the owner is deactivated, which leaves the room without an active owner."}
        last_message_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the latest message was sent. Absent if the room is empty.
        archived_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the room was archived. Absent if it is not archived.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        files_count: {type: integer, format: int64, minimum: 0, description: The number of files in the room. The value can be a few seconds old.}
        files_bytes: {type: integer, format: int64, minimum: 0}
        managed: {type: boolean, x-const: true, description: "Present for a managed room, which has no owner."}
        external_id: {type: string, description: The application's ID of the room.}
        data: {$ref: "#/components/schemas/ApplicationData"}
    KeptRoomChange:
      type: object
      description: Absent fields are unchanged.
      properties:
        owner_id:
          description: The new owner. Must be a member, unless the room has no members.
          oneOf: [{$ref: "#/components/schemas/UserRef"}, {type: "null"}]
        archived: {type: [boolean, "null"]}
        data:
          description: Replaces the application data. An empty object removes it.
          oneOf: [{$ref: "#/components/schemas/ApplicationData"}, {type: "null"}]
        expected_data:
          description: |
            A precondition: the room changes only if its whole `data` equals this object, in any order of keys. An empty object
            expects no data.
          oneOf: [{$ref: "#/components/schemas/ApplicationData"}, {type: "null"}]
    NewRooms:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 1000
          items:
            type: object
            required: [room_type]
            properties:
              room_type: {$ref: "#/components/schemas/RoomType"}
              name:
                oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
              topic: {type: [string, "null"], maxLength: 250, description: The topic of a group or channel.}
              external_id: {$ref: "#/components/schemas/ExternalId"}
              managed: {type: [boolean, "null"], description: "Whether a new group is a managed room, which never changes."}
              data:
                description: Replaces the application data. An empty object removes it. Only for groups and channels.
                oneOf: [{$ref: "#/components/schemas/ApplicationData"}, {type: "null"}]
              member_external_ids:
                type: array
                description: The external IDs of further members, who follow those of `member_ids`.
                maxItems: 100000
                items: {type: string}
              member_ids:
                type: array
                maxItems: 100000
                items: {$ref: "#/components/schemas/UserRef"}
    CreatedRooms:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 1000
          items:
            type: object
            required: [room_id]
            properties:
              room_id: {$ref: "#/components/schemas/Id"}
