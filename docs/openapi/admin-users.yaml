paths:
  /admin/users:
    get:
      operationId: listPeople
      x-permission: accounts_read
      tags: [administration]
      summary: List all users
      description: |
        Returns the users that match all filters. The query matches any part of a username, display name or email address, ignoring case.
        Deleted users are omitted. Bots are returned only for a query or `role=bot`. Repeat the filters and the order with each cursor.

        For filtering and sorting by activity, a sign-in or token refresh counts at once, and a WebSocket connection within 10 minutes.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - $ref: "#/components/parameters/Query"
        - $ref: "#/components/parameters/ExternalIdLookup"
        - {name: role, in: query, description: The user's highest role., schema: {enum: [admin, user_manager, member, guest, bot]}}
        - {name: status, in: query, schema: {enum: [active, deactivated]}}
        - {name: two_factor, in: query, description: Whether the user has an authenticator app or a passkey., schema: {type: boolean}}
        - {name: source, in: query, schema: {enum: [ldap, scim, sso, local]}}
        - {name: active_since, in: query, description: Only users who were seen since this time., schema: {type: string, format: date-time}}
        - name: inactive_since
          in: query
          description: Only users who were not seen since this time, including those who were never seen.
          schema: {type: string, format: date-time}
        - {name: sort, in: query, schema: {enum: [created, name, username, role, status, two_factor, source, last_seen], default: created}}
        - name: order
          in: query
          description: Defaults to `desc` for `created` and `last_seen`, and otherwise to `asc`.
          schema: {enum: [asc, desc]}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of users.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/People"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: createUsers
      x-permission: admin_manage
      tags: [administration]
      summary: Create users
      description: |
        Creates users atomically and returns them in request order. The users have no passwords, so issue their tokens with `POST
        /admin/tokens`. With an `external_id`, `username` is optional and defaults to `user-` and the user ID.

        | Item | Result |
        |---|---|
        | A known `external_id` | That account, with its `username`, profile, `email` and `data` updated. A taken username returns 409. One of its own former usernames is not restored, so that a repeated request undoes no change. |
        | A new `external_id` and an existing username (ignoring case) | 409. With `reject_existing: false`, that account receives the ID, unless it is an administrator, a user manager or a bot (409), or has another ID (422). |
        | Only an existing username | That account. Returns 409 if its profile, `email` or `data` differs from the item's, or with `reject_existing: true`. An administrator, a user manager or a bot needs `reject_existing: false`. |

        An existing account must be at least as restricted as `guest`, `managed` and `expires_at` request, or the request returns 409.
        The response has its restrictions, which only `PATCH /admin/users/{user_id}` changes.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewUsers"}
            examples:
              users:
                value: {users: [{username: alice}, {username: bob, display_name: Bob}]}
      responses:
        "201":
          description: The created or existing users.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CreatedUsers"}
              examples:
                users:
                  value:
                    users: [{user_id: "18236051738624", username: alice}, {user_id: "18236051738625", username: bob}]
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/user-actions:
    post:
      operationId: applyUserAction
      x-permission: accounts_manage
      tags: [administration]
      summary: Apply a bulk action to users
      description: |
        Applies the action to each user separately, with the rules and audit entries of the operation for one user. A rejection for one
        user does not stop the others. The caller's own account is always rejected, and the last administrator stays one. If the request
        fails with a 5xx status, some users may have changed, and it is safe to repeat.

        | Action | Effect | User managers |
        |---|---|---|
        | `deactivate`, `reactivate` | Changes the status. | yes |
        | `sign_out` | Revokes all sessions and tokens. | yes |
        | `set_role` | Grants `role` and removes the other roles. | no |
        | `delete` | Permanently deletes the account, and keeps its messages. | no |
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/UserAction"}
            examples:
              deactivate:
                value: {action: deactivate, user_ids: ["18236051738624", "18236051738625"]}
      responses:
        "200":
          description: One result for each distinct user, in request order.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserActionResults"}
              examples:
                results:
                  value:
                    results:
                      - {user_id: "18236051738624", ok: true}
                      - {user_id: "18236051738625", ok: false, code: not_found, detail: there is no such user}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/tokens:
    post:
      operationId: issueTokens
      x-permission: admin_manage
      tags: [administration]
      summary: Issue access tokens
      description: |
        Returns tokens in request order. Each is valid on any device for `expires_in` seconds, which defaults to `auth.access-ttl`.
        Returns 422 if any user does not exist. A token for a bot has only the bot's rights. A token for a deactivated user never
        becomes valid.

        A token is revoked early when:

        - The user's credentials are revoked.
        - The API key that requested it is revoked.
        - The administrator who requested it loses that role or has their own credentials revoked.

        Tokens are recorded in the audit log and in `GET /admin/users/{user_id}/credentials`, except those that an API key requests with
        a lifetime of at most `auth.access-ttl`.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedTokens"}
            examples:
              tokens:
                value: {user_ids: ["18236051738624"], expires_in: 600}
      responses:
        "200":
          description: The tokens.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Tokens"}
              examples:
                tokens:
                  value:
                    tokens: [{user_id: "18236051738624", access_token: eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln, expires_in: 600}]
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/admins:
    post:
      operationId: nameAdmins
      x-permission: admin_manage
      tags: [administration]
      summary: Grant the administrator role
      description: Takes effect within a second. Unknown usernames are skipped and returned in the response.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewAdmins"}
            examples:
              admins:
                value: {usernames: [alice]}
      responses:
        "200":
          description: The usernames that do not exist.
          content:
            application/json:
              schema:
                type: object
                required: [unknown]
                properties:
                  unknown:
                    type: array
                    items: {$ref: "#/components/schemas/Username"}
              examples:
                all:
                  value: {unknown: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
    patch:
      operationId: changePerson
      x-permission: accounts_manage
      tags: [administration]
      summary: Update a user
      description: |
        Updates a user's details, administrator role or deactivation status. Omitted fields are unchanged.

        A new `email` needs no verification, and revokes the user's password reset links. After a change of `username`, the old name stays
        reserved and still mentions the user.

        Deactivating a user signs them out. Within a second, their tokens return 401 and their WebSocket connections are closed with
        code 4401. Sign-in attempts fail as if the password were wrong. Their refresh tokens, notifications, invitations and password
        reset links are deleted permanently, but their messages are kept. Set `deactivated: false` to let them sign in again.

        Deactivating or demoting the last administrator returns 409 `last_admin`.

        A user manager can change only `display_name`, `job_title`, `department`, `phone`, `deactivated` and `expires_at`.
        Any other field returns 403. So does a user manager's
        reactivation if `deactivated_by` has a source other than `user_manager` and `expiry`. An administrator or an API key overrides every source.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PersonChange"}
            examples:
              name:
                value: {display_name: Alice, email: alice@example.com}
              leaves:
                value: {deactivated: true}
      responses:
        "200":
          description: The updated user.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Person"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/AccountConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removePerson
      x-permission: admin_manage
      tags: [administration]
      summary: Delete a user
      description: |
        Deletes the user's name, email address, password, devices, sessions, and group and channel memberships. Rooms that the user
        owned pass to other members. The account can no longer sign in, and the username becomes available. `GET /users/{user_id}` then
        returns the user with `former` set.

        The user's messages are kept by default. With `messages=delete`, each becomes a placeholder with `message_type` set to `deleted`
        and `content` set to `—`. The user's reactions are then removed too.
        Deleting many thousands of messages takes a while. Repeat the request to continue.

        Deleting the last administrator returns 409 `last_admin`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: messages
          in: query
          schema: {enum: [keep, delete], default: keep}
      responses:
        "204": {description: The user is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/LastAdmin"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    LastAdmin:
      description: The change would leave the server without an administrator.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: last_admin}
  schemas:
    NewUsers:
      type: object
      required: [users]
      properties:
        users:
          type: array
          maxItems: 10000
          items:
            type: object
            properties:
              username: {$ref: "#/components/schemas/Username"}
              display_name:
                oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
              external_id: {$ref: "#/components/schemas/ExternalId"}
              email: {type: [string, "null"], description: The verified email address.}
              guest: {type: [boolean, "null"], description: Whether the user must be a guest.}
              managed:
                type: [boolean, "null"]
                description: Whether the user must be a guest who cannot edit their profile or open direct rooms.
              data:
                description: Replaces the application data. An empty object removes it.
                oneOf: [{$ref: "#/components/schemas/ApplicationData"}, {type: "null"}]
              expires_at: {$ref: "#/components/schemas/AccountExpiry"}
              job_title: {type: [string, "null"], maxLength: 128, description: An empty string clears it.}
              department: {type: [string, "null"], maxLength: 128, description: An empty string clears it.}
              phone: {type: [string, "null"], maxLength: 64, description: An empty string clears it.}
        reject_existing:
          type: [boolean, "null"]
          description: |
            If true, an existing username returns 409 unless the `external_id` is already known. If false, the account with that username
            receives a new `external_id`. If omitted, only an item without an `external_id` can return an account by its username.
    CreatedUsers:
      type: object
      required: [users]
      properties:
        users:
          type: array
          maxItems: 10000
          items:
            type: object
            required: [user_id, username]
            properties:
              user_id: {$ref: "#/components/schemas/Id"}
              username: {$ref: "#/components/schemas/Username"}
              guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
              managed: {type: boolean, x-const: true, description: True for a managed user. Otherwise absent.}
              expires_at:
                $ref: "#/components/schemas/Timestamp"
                description: When the server deactivates the account. Absent if it has no end date.
    WantedTokens:
      type: object
      description: Has either `user_ids` or `external_ids`.
      properties:
        external_ids:
          type: array
          description: The application's IDs of the users.
          maxItems: 10000
          items: {type: string}
        user_ids:
          type: array
          maxItems: 10000
          items: {$ref: "#/components/schemas/UserRef"}
        expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 2592000
          description: The token lifetime in seconds, at most 30 days.
    Tokens:
      type: object
      required: [tokens]
      properties:
        tokens:
          type: array
          maxItems: 10000
          items:
            type: object
            required: [user_id, access_token, expires_in]
            properties:
              user_id: {$ref: "#/components/schemas/Id"}
              access_token: {type: string}
              expires_in: {type: integer, description: The token lifetime in seconds.}
    NewAdmins:
      type: object
      required: [usernames]
      properties:
        usernames:
          type: array
          maxItems: 10000
          items: {$ref: "#/components/schemas/Username"}
    Person:
      type: object
      description: A user, as administrators see the account.
      required: [user_id, username, display_name, admin, deactivated, created_at]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        email: {type: string, maxLength: 254}
        job_title: {$ref: "#/components/schemas/JobTitle"}
        department: {$ref: "#/components/schemas/Department"}
        phone: {$ref: "#/components/schemas/Phone"}
        admin: {type: boolean, description: Whether the user is a server administrator.}
        deactivated: {type: boolean, description: Whether the user is deactivated.}
        deactivated_by:
          type: array
          items: {type: string}
          description: The sources of the deactivation, each `admin`, `cli`, `api_key`, `user_manager`, `scim`, `ldap`, `expiry`, `import` or `unknown`. Absent for an active user.
        user_manager: {type: boolean, x-const: true, description: True for a user manager. Otherwise absent.}
        last_seen:
          $ref: "#/components/schemas/Timestamp"
          description: When the user was last online, if known.
        two_factor: {type: boolean, description: Whether the user has an authenticator app or a passkey.}
        source: {type: string, description: "The first that applies of `ldap`, `scim`, `sso` and `local`."}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        bot: {type: boolean, x-const: true, description: True for a bot. Otherwise absent.}
        guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
        managed: {type: boolean, x-const: true, description: True for a managed user. It ends when the user stops being a guest.}
        external_id: {type: string, description: The application's ID of the user.}
        data: {$ref: "#/components/schemas/ApplicationData"}
        expires_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the server deactivates the account. Absent if it has no end date.
    People:
      type: object
      required: [users]
      properties:
        users:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/Person"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
        total: {type: integer, minimum: 0, description: The number of matching users. Only on the first page.}
    UserAction:
      type: object
      description: A bulk action for 1 to 100 users. `delete` keeps their messages.
      required: [action, user_ids]
      properties:
        action: {enum: [deactivate, reactivate, sign_out, set_role, delete]}
        user_ids: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/UserRef"}}
        role: {enum: [admin, user_manager, member, guest], description: Required for `set_role`. Other actions reject it.}
    UserActionResults:
      type: object
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            required: [user_id, ok]
            properties:
              user_id: {$ref: "#/components/schemas/Id"}
              ok: {type: boolean}
              code: {type: string, description: "The error code of a rejection, such as `last_admin`."}
              detail: {type: string, description: The reason for a rejection.}
    PersonChange:
      type: object
      description: Absent fields are unchanged.
      properties:
        username:
          oneOf: [{$ref: "#/components/schemas/Username"}, {type: "null"}]
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        email: {type: [string, "null"], description: The user's email address. An empty string removes it.}
        job_title: {type: [string, "null"], maxLength: 128, description: An empty string clears it.}
        department: {type: [string, "null"], maxLength: 128, description: An empty string clears it.}
        phone: {type: [string, "null"], maxLength: 64, description: An empty string clears it.}
        admin: {type: [boolean, "null"]}
        deactivated: {type: [boolean, "null"]}
        guest: {type: [boolean, "null"], description: Whether the user is a guest. A guest cannot be an administrator (422).}
        user_manager: {type: [boolean, "null"], description: Whether the user is a user manager. A user who becomes a guest loses the role.}
        expires_at: {$ref: "#/components/schemas/AccountExpiry"}
        data:
          description: Replaces the application data. An empty object removes it.
          oneOf: [{$ref: "#/components/schemas/ApplicationData"}, {type: "null"}]
    AccountExpiry:
      type: [string, "null"]
      description: An RFC 3339 time. The server deactivates the account within 5 seconds of it. An empty string removes the end date.
