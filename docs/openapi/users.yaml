paths:
  /users/me:
    get:
      operationId: getSelf
      x-permission: read
      tags: [users]
      summary: Get the current user
      description: Returns 401 `unauthenticated` if the token's user has been deleted.
      responses:
        "200":
          description: The current user, including private fields.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Self"}
              examples:
                self: {$ref: "#/components/examples/Self"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: changeSelf
      x-permission: write
      tags: [users]
      summary: Update the current user
      description: |
        Updates the caller's names and profile. Omitted fields are unchanged. Leading and
        trailing whitespace is trimmed. Send an empty string to clear `reading`, or an empty object to clear `status` or
        `working_hours`. A status is cleared automatically when it expires.

        Changing a `job_title`, `department` or `phone` that LDAP or SCIM supplies returns 409 `managed`.

        A new `username` requires a session, and a user can choose three in 30 days (403). The old name stays reserved and still mentions
        the user. To change the email address, use `PUT /users/me/email`.

        The server sends the change to all online users. The rate limit is one update every two seconds, with a burst of 30.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SelfChange"}
            examples:
              name:
                value: {display_name: さくら🌸}
              status:
                value: {status: {emoji: 🍱, text: 昼休み, until: "2026-05-01T04:00:00.000Z"}}
      responses:
        "200":
          description: The updated user.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Self"}
              examples:
                self: {$ref: "#/components/examples/Self"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/AccountConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/picture:
    put:
      operationId: putPicture
      x-permission: write
      tags: [users]
      summary: Upload an avatar
      description: |
        Send a PNG, JPEG, WebP or GIF image as the request body. The server detects the format from the content and ignores
        `Content-Type`. It crops the image to a centered square, scales it down and removes all metadata. An image larger than 12 MiB or
        25 megapixels returns 413 `too_large`.
      requestBody:
        required: true
        content:
          "image/*":
            schema: {type: string, format: binary}
      responses:
        "200":
          description: The updated user.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Self"}
              examples:
                self: {$ref: "#/components/examples/Self"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: deletePicture
      x-permission: write
      tags: [users]
      summary: Delete the avatar
      responses:
        "200":
          description: The updated user.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Self"}
              examples:
                self: {$ref: "#/components/examples/Self"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /pictures/{picture_id}:
    parameters:
      - name: picture_id
        in: path
        required: true
        schema: {type: string, maxLength: 64}
    get:
      operationId: getPicture
      x-permission: public
      tags: [users]
      summary: Get an avatar
      description: |
        Returns a square JPEG for use in an `img` element. No token is required. The URL comes from the user's `picture_url`. It is
        unguessable and changes with each new avatar, so browsers can cache it. Returns 404 after the avatar is replaced.
        The ID `default` returns a placeholder.
      security: []
      parameters:
        - name: size
          in: query
          description: "`small` is 96 × 96 pixels, for lists. `large` is 384 × 384 pixels. Smaller originals are not scaled up."
          schema: {enum: [small, large], default: large}
      responses:
        "200":
          description: The avatar image.
          headers:
            Cache-Control: {schema: {type: string, const: "private, max-age=31536000, immutable"}}
          content:
            image/jpeg:
              schema: {type: string, format: binary}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/state:
    get:
      operationId: getUserState
      x-permission: read
      tags: [users]
      summary: Get several parts of the current user's state
      description: Each part requires the permission of its own operation. If one part fails, the request fails.
      parameters:
        - name: include
          in: query
          description: The parts to return in `included`, separated by commas. The example lists all of them.
          schema: {type: string}
          example: self,notifications,sidebar,threads,mentions,saved,blocks,groups,scheduled,drafts,requests,model
      responses:
        "200":
          description: The requested parts.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserState"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /profile-changes:
    get:
      operationId: listProfileChanges
      x-permission: read
      tags: [users]
      summary: List changed profiles
      description: |
        Returns the users whose profile changed since the request that returned `cursor`. Get the first cursor before reading any
        profile. A change can be returned more than once. New users can be omitted.

        `reset` is true without a cursor, after more than 500 users have changed, after a restart, failover or restore of the
        database, and always for a guest. A malformed cursor returns 422.
      parameters:
        - {name: cursor, in: query, description: The `next_cursor` of the previous response., schema: {type: string, maxLength: 256}}
      responses:
        "200":
          description: The changed profiles.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ChangedProfiles"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users:
    get:
      operationId: findUsers
      x-permission: read
      tags: [users]
      summary: Search users, or get users by ID
      description: |
        Returns users whose username, display name or phonetic name (`reading`) contains the query. Matching ignores case, accents,
        character width and the difference between hiragana and katakana.

        Names that start with the query come first, then names with a word that starts with it. Ties are sorted by username. Without a
        query, the first users are returned and bots are excluded. Search for a bot by name.

        With `ids`, returns those users in no particular order, as `GET /users/{user_id}` does. This includes bots and deleted users.
        Unknown IDs are omitted. `query`, `room_id` or a lower `limit` returns 422.
      parameters:
        - $ref: "#/components/parameters/Query"
        - name: ids
          in: query
          description: 1 to 100 user IDs, separated by commas. Cannot be combined with `query`.
          schema: {$ref: "#/components/schemas/UserRefList"}
          example: "18236051738624,18236051738625"
        - name: room_id
          in: query
          description: Returns the members of this room first, for mention suggestions. Has no effect unless the caller is a member.
          schema: {$ref: "#/components/schemas/RoomRef"}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 100, default: 20}
      responses:
        "200":
          description: Up to `limit` matching users, or the users in `ids`.
          content:
            application/json:
              schema:
                type: object
                required: [users]
                properties:
                  users:
                    type: array
                    maxItems: 100
                    items: {$ref: "#/components/schemas/KnownUser"}
              examples:
                found:
                  value: {users: [{user_id: "18236051738624", username: alice, display_name: Alice}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/{user_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: getUser
      x-permission: read
      tags: [users]
      summary: Get a user
      description: |
        For a guest, a user outside the guest's rooms returns 404. If that user wrote in one of the guest's rooms, the response has only
        `user_id`, `username` and `display_name`.
      responses:
        "200":
          description: The user.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KnownUser"}
              examples:
                user:
                  value: {user_id: "18236051738624", username: alice, display_name: Alice}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/{user_id}/profile:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: getUserProfile
      x-permission: read
      tags: [users]
      summary: Get a user's complete profile
      description: |
        Like `GET /users/{user_id}`, with the phone number and the UTC offset. Guests, users whom that user has blocked, and bots without the
        `users` right receive neither the phone number nor the offset of the user's device.
      responses:
        "200":
          description: The profile.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserProfile"}
              examples:
                profile:
                  value: {user_id: "18236051738624", username: alice, display_name: Alice, job_title: Buyer, phone: "+81 3-5550-1234", utc_offset_s: 32400}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /directory:
    get:
      operationId: listDirectory
      x-permission: read
      tags: [users]
      summary: List or search the user directory
      description: |
        Returns the users that the caller may see, sorted by display name. A name that starts with a Han character is sorted by `reading`, or
        else by username. Without a query, bots and deactivated users are omitted.

        Each word of the query must occur in the username, display name, `reading`, `job_title` or `department`. Matching is as in `GET /users`.
      parameters:
        - $ref: "#/components/parameters/Query"
        - $ref: "#/components/parameters/Cursor"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 100, default: 50}
      responses:
        "200":
          description: A page of users.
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
                  next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
              examples:
                page:
                  value: {users: [{user_id: "18236051738624", username: alice, display_name: Alice, department: Sales}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/{user_id}/presence:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: getPresence
      x-permission: read
      tags: [users]
      summary: Get a user's presence
      description: |
        A user is online while any device is connected, and for a grace period (10 seconds by default) after the last one disconnects.
        To receive changes without polling, send `watch_presence` on the WebSocket connection.
      responses:
        "200":
          description: The user's presence.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Presence"}
              examples:
                online:
                  value: {user_id: "18236051738624", status: online, last_seen: "2026-05-01T12:00:00.123Z"}
                never:
                  value: {user_id: "18236051738625", status: offline, last_seen: null}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    Username:
      type: string
      minLength: 1
      maxLength: 64
      x-pattern: ^[\p{L}\p{Nd}][\p{L}\p{Nd}\p{Mn}\p{Mc}._-]*$
      description: Letters and digits of any script, combining marks, `.`, `_` and `-`. Must start with a letter or digit.
    DisplayName:
      type: string
      minLength: 1
      maxLength: 64
      description: |
        Text with at least one visible character and no control characters. Leading and trailing whitespace and bidirectional formatting
        characters are removed.
    User:
      type: object
      required: [user_id, username, display_name]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        job_title: {$ref: "#/components/schemas/JobTitle"}
        department: {$ref: "#/components/schemas/Department"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {type: boolean, x-const: true, description: True for a bot. Otherwise absent.}
        deactivated: {type: boolean, x-const: true, description: True if the account is deactivated and cannot read messages. Absent for active and deleted users.}
        guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
    KnownUser:
      type: object
      required: [user_id, username, display_name]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username:
          type: string
          maxLength: 64
          description: The username. Empty only for a deleted user.
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        job_title: {$ref: "#/components/schemas/JobTitle"}
        department: {$ref: "#/components/schemas/Department"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {type: boolean, x-const: true, description: True for a bot. Otherwise absent.}
        former: {type: boolean, x-const: true, description: True for a deleted user. Otherwise absent.}
        deactivated: {type: boolean, x-const: true, description: True if the account is deactivated and cannot read messages. Absent for active and deleted users.}
        guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
    UserState:
      type: object
      required: [included]
      properties:
        included:
          type: object
          description: The caller's private state. Each part is the response of its own endpoint.
          properties:
            self: {$ref: "#/components/schemas/Self", description: "The body of `GET /users/me`."}
            notifications: {$ref: "#/components/schemas/NotificationSettings", description: "The body of `GET /users/me/notifications`."}
            drafts: {$ref: "#/components/schemas/DraftList", description: "The body of `GET /drafts`."}
            sidebar: {$ref: "#/components/schemas/Sidebar", description: "The body of `GET /users/me/sidebar`."}
            threads: {$ref: "#/components/schemas/ThreadPage", description: "The body of `GET /threads`."}
            mentions: {$ref: "#/components/schemas/MessageList", description: "The body of `GET /mentions`."}
            saved: {$ref: "#/components/schemas/SavedMessageList", description: "The body of `GET /saved?limit=200`."}
            blocks: {$ref: "#/components/schemas/UserPage", description: "The body of `GET /blocks`."}
            groups: {$ref: "#/components/schemas/GroupPage", description: "The body of `GET /users/me/groups`."}
            scheduled: {$ref: "#/components/schemas/ScheduledMessagePage", description: "The body of `GET /scheduled?limit=200`."}
            requests: {$ref: "#/components/schemas/RequestList", description: "The body of `GET /requests`."}
            model: {$ref: "#/components/schemas/ModelAccess", description: "The body of `GET /model`."}
    ChangedProfiles:
      type: object
      required: [users, next_cursor, reset]
      properties:
        users: {type: array, maxItems: 500, items: {$ref: "#/components/schemas/KnownUser"}}
        next_cursor: {type: string}
        reset: {type: boolean, description: "True if the changes are unknown. `users` is empty then: treat every profile as stale."}
    Self:
      type: object
      description: The caller's own account.
      required: [user_id, username, display_name, admin, created_at]
      properties:
        offline_storage: {type: boolean, description: "The team setting. If false, a client must delete the messages that it has stored on the device."}
        server_retention_days: {type: integer, minimum: 1, description: The retention period of rooms that have none of their own. Absent if it is unlimited.}
        backend_message_types:
          type: array
          items: {type: string}
          description: The message types that only the application's backend can send. Show them even if their author is blocked. Absent if there are none.
        permissions:
          type: array
          items: {type: string}
          description: |
            The caller's permissions: any of `create_channels`, `invite_members`, `invite_guests`, `export_rooms`, `add_webhooks`,
            `connect_assistants` and `use_model`. An operation returns 403 `not_allowed` without its permission.
        user_manager: {type: boolean, x-const: true, description: True for a user manager. Otherwise absent.}
        managed: {type: boolean, x-const: true, description: "True for a managed user, who cannot edit their profile or open direct rooms."}
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        job_title: {$ref: "#/components/schemas/JobTitle"}
        department: {$ref: "#/components/schemas/Department"}
        phone: {$ref: "#/components/schemas/Phone"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {type: boolean, x-const: true, description: True for a bot. Otherwise absent.}
        admin: {type: boolean, description: Whether the user is a server administrator.}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
    SelfChange:
      type: object
      description: Absent fields are unchanged.
      properties:
        username:
          oneOf: [{$ref: "#/components/schemas/Username"}, {type: "null"}]
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        reading: {type: [string, "null"], maxLength: 64, description: An empty string clears the field.}
        job_title: {type: [string, "null"], maxLength: 128, description: An empty string clears it.}
        department: {type: [string, "null"], maxLength: 128, description: An empty string clears it.}
        phone: {type: [string, "null"], maxLength: 64, description: An empty string clears it.}
        status:
          description: An empty object clears the status.
          oneOf: [{$ref: "#/components/schemas/Status"}, {type: "null"}]
        working_hours:
          oneOf: [{$ref: "#/components/schemas/WorkingHoursChange"}, {type: "null"}]
    JobTitle: {type: string, minLength: 1, maxLength: 128}
    Department: {type: string, minLength: 1, maxLength: 128}
    Phone: {type: string, minLength: 1, maxLength: 64, description: "A phone number or an extension, in any format."}
    UserProfile:
      type: object
      description: A user's complete profile.
      required: [user_id, username, display_name]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username:
          type: string
          maxLength: 64
          description: The username. Empty only for a deleted user.
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        job_title: {$ref: "#/components/schemas/JobTitle"}
        department: {$ref: "#/components/schemas/Department"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {type: boolean, x-const: true, description: True for a bot. Otherwise absent.}
        former: {type: boolean, x-const: true, description: True for a deleted user. Otherwise absent.}
        deactivated: {type: boolean, x-const: true, description: True if the account is deactivated and cannot read messages. Absent for active and deleted users.}
        guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
        phone: {$ref: "#/components/schemas/Phone"}
        utc_offset_s: {type: integer, description: "The current UTC offset of the working hours, or else of the user's device, in seconds."}
        managed_fields:
          type: array
          items: {type: string}
          description: The fields that LDAP or SCIM supplies, among `job_title`, `department` and `phone`. Only for the user and for administrators.
    Reading:
      type: string
      minLength: 1
      maxLength: 64
      description: The phonetic spelling of the name in kana or Latin letters, used for searching and sorting.
    PictureUrl:
      type: string
      pattern: "^/"
      description: |
        The path of the user's avatar on this server, for use in an `img` element. Append `?size=small` for lists. Absent if the user
        has no avatar.
    Status:
      type: object
      description: The user's custom status. It has an emoji, text or both.
      properties:
        emoji: {type: string, minLength: 1, maxLength: 32, description: A single emoji.}
        text: {type: string, minLength: 1, maxLength: 100}
        until:
          $ref: "#/components/schemas/Timestamp"
          description: When the status expires, at most a year from now. If absent, the status does not expire.
    WorkingHours:
      type: object
      description: The user's working hours.
      required: [days, from, to, time_zone]
      properties: &working_hours
        days:
          type: array
          minItems: 1
          maxItems: 7
          uniqueItems: true
          description: The working days in ascending order, where 1 is Monday.
          items: {type: integer, minimum: 1, maximum: 7}
        from: {type: string, pattern: "^[0-2][0-9]:[0-5][0-9]$", description: "The start time in `time_zone`, such as 09:00."}
        to: {type: string, pattern: "^[0-2][0-9]:[0-5][0-9]$", description: "The end time. If it is earlier than `from`, it falls on the next day."}
        time_zone: {type: string, maxLength: 64, description: "An IANA time zone, such as Asia/Tokyo."}
    WorkingHoursChange:
      type: object
      description: Either all four fields, or an empty object to remove the working hours.
      properties: *working_hours
      dependentRequired: {days: [from], from: [to], to: [time_zone], time_zone: [days]}
    Presence:
      type: object
      required: [user_id, status, last_seen]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        status: {enum: [online, offline]}
        last_seen:
          description: When the user was last online, or null if unknown.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
    UserPage:
      type: object
      required: [users]
      properties:
        users: {type: array, items: {$ref: "#/components/schemas/KnownUser"}}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
  examples:
    Self:
      value:
        user_id: "18236051738624"
        username: sakura
        display_name: さくら
        reading: さくら
        admin: false
        created_at: "2026-04-30T08:00:00.000Z"
