# Generated from docs/openapi by `npm run generate --prefix web`. Do not edit.
openapi: 3.1.0
info:
  title: Kodama HTTP API
  version: 0.6.0-SNAPSHOT
  summary: Manage the accounts, rooms, members and messages of a Kodama chat server.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
  description: |
    Use this API to build a chat client or to embed chat in your application's backend. Clients receive messages in real time through
    the WebSocket API, which is described in `docs/asyncapi.yaml`.

    This specification is tested against a running server. Every route is documented, every documented operation exists, and every
    response in the tests has a listed status and matches its schema.

    ## Conventions

    - Field names are `snake_case`.
    - IDs are 64-bit decimal numbers encoded as strings, with no sign and no leading zero. A malformed ID such as `007` returns 404 in a
      path and 422 in a body.
    - Timestamps are RFC 3339 in UTC, with milliseconds.
    - String lengths are measured in Unicode code points.
    - Request bodies are parsed as UTF-8 JSON, regardless of `Content-Type`. Values are never converted between types.
    - The server ignores unknown fields. Clients must do the same, because responses can gain new fields.
    - The server applies every known field and parameter, or rejects the request with a 4xx status that names it. A field of the
      resource that the operation does not write returns 422, unless it has its default or current value. You can therefore send a
      resource back as you read it, even if activity has changed values such as `last_seq` or `reactions` since. A message counts as
      current, and must be unchanged, if it has the current `rev`.
    - A repeated field, or a query parameter with several values, returns 422. Separate the items of a list parameter with commas.
    - An optional field that is `null` is treated as omitted.
    - A string that contains a NUL character or an unpaired surrogate cannot be stored and returns 422.
    - `seq` is a message's sequence number in its room: 1, 2, 3 and so on, without gaps. `rev` is the room's revision number, which
      increases whenever an existing message changes.
    - The *caller* is the user or bot that the request is authenticated as. An *administrator* is a server administrator; a *room admin*
      has rights in one room only.

    ## Errors

    Errors use `application/problem+json` (RFC 9457). The fields `code` and `reason` are stable and machine-readable. Do not match
    on `title` or `detail`.

    A request from outside the server's allowed networks receives 403 with the `reason` `network_refused` and no `code`. Treat it like a
    network failure: the credentials remain valid.

    | Status | `code` | Meaning and solution |
    |---|---|---|
    | 401 | `unauthenticated` | The token is missing or invalid. Send a valid token or sign in. |
    | 401 | `token_expired` | The access token has expired. Refresh it and retry. |
    | 401 | `wrong_credentials` | The username or password is incorrect. The response does not reveal which. |
    | 401 | `second_step_required` | A two-factor code is required. Send it with `ticket` to `POST /auth/two-factor/sign-in`, unless the field `policy` names another step. |
    | 401 | `invalid_refresh_token` | The refresh token is invalid. Sign in again. |
    | 403 | `not_allowed` | The caller can see the resource but lacks permission for this action, or the feature is off until all servers are upgraded. |
    | 403 | `wrong_password` | The current password is incorrect. |
    | 403 | `wrong_code` | The two-factor code is incorrect. Enter the current code from the authenticator app. |
    | 403 | `passkey_refused` | The passkey was rejected. Start again or use another sign-in method. |
    | 403 | `invite_invalid` | The invitation is invalid. Request a new one. |
    | 403 | `registration_closed` | Registration needs an invitation or is disabled. Get an invitation or contact an administrator. |
    | 403 | `reset_invalid` | The password reset link is invalid. Request a new one. |
    | 403 | `identity_invalid` | The sign-in was not confirmed or has expired. Sign in at the identity provider again. |
    | 403 | `identity_refused` | The external account does not belong to the organization. Use one that does. |
    | 403 | `deactivated` | The account is deactivated. Contact an administrator. |
    | 403 | `banned` | The user is banned from the room. A room admin can lift the ban. |
    | 404 | `not_found` | The resource does not exist or is not visible to the caller. The two cases are indistinguishable. |
    | 405 | `method_not_allowed` | The path does not support this method. `Allow` lists the supported methods. |
    | 408 | `request_timeout` | The request body did not arrive within 30 seconds. |
    | 409 | `username_taken` | The username is in use. Choose another. |
    | 409 | `already_set_up` | The server is already set up. Sign in or register. |
    | 409 | `identity_taken` | The identity is linked to another account. Sign in with it, or unlink it from that account first. |
    | 409 | `only_way_in` | This is the account's only sign-in method. Set a password first. |
    | 409 | `last_admin` | This is the last administrator. Make another user an administrator first. |
    | 409 | `taken` | The file is attached to a message. Delete the message instead. |
    | 409 | `offset_mismatch` | The piece does not fit the text of the stream. Send the whole text again with offset 0. |
    | 409 | `other_offset` | The upload offset is wrong. Get the current offset with `HEAD` and resume from there. |
    | 409 | `changed` | The message, draft or sidebar was changed concurrently. For a message, `message` contains its current state. |
    | 409 | `deleted` | The message has been deleted. |
    | 409 | `closed` | The poll is closed and accepts no more votes, or the stream has ended. |
    | 409 | `has_responses` | The message has votes, confirmations or approval decisions, which are final. Send a new message. |
    | 409 | `already_voted` | This credential cannot change the user's anonymous vote. Use the one that voted. |
    | 409 | `sent` | The scheduled message has already been sent. Edit or delete it in its room. |
    | 409 | `managed` | A directory or identity provider manages the password or the group's members. Make the change there. |
    | 409 | `not_configured` | LDAP is not configured. Add the `ldap.*` settings and restart the server. |
    | 409 | `sync_running` | A directory sync is in progress. Wait until it finishes. |
    | 409 | `call_full` | The call has reached `calls.max-participants`. Try again when a participant has left. |
    | 412 | `other_version` | The tus version is not supported. Send `Tus-Resumable: 1.0.0`. |
    | 413 | `too_large` | The request body or message content exceeds the size limit. |
    | 413 | `over_quota` | The file exceeds the storage quota described in `quota`. Upload a smaller file or delete files. |
    | 415 | `other_type` | The content type is wrong. Send `Content-Type: application/offset+octet-stream`. |
    | 416 | `range_not_satisfiable` | The requested range is outside the file. |
    | 422 | `invalid` | The request failed validation. `detail` explains why. |
    | 422 | `unknown_rev` | The revision is unknown because a backup was restored. Reload the room. |
    | 422 | `common_password` | The password is too common. Choose another. |
    | 422 | `blocked_word` | A message, name, topic or other visible text contains a word that an administrator has blocked. Change the text. |
    | 429 | `rate_limited` | A rate limit was exceeded. Retry after `Retry-After` seconds. |
    | 500 | `internal` | An internal error occurred. The server log has details. |
    | 502 | `bot_failed` | The request to the bot or integration failed. `detail` explains why. |
    | 503 | `busy` | The server is temporarily unavailable. Retry after `Retry-After` seconds. |

    The upload policy rejects an upload with `invalid` and a download with `not_allowed`. While the virus scanner is unavailable, both can fail
    with `busy`. `reason` identifies each case.

    An unknown path returns 404 `not_found`, and an unsupported method on a known path returns 405. `HEAD` behaves like `GET` without
    the body. `OPTIONS` returns 204 with `Allow`.

    Three errors have no problem document: 400 for a request that is not valid HTTP/1.1, 414 for a request line longer than 4,096 bytes,
    and 431 for headers larger than 16 KiB.

    ## Cross-origin requests (CORS)

    By default, browsers can call the API from any origin. The `http.allowed-origins` setting (see `docs/reference/settings.md`)
    restricts origins for both HTTP and WebSocket. Send the token in the `Authorization` header. The API does not use cookies.

    ## Permissions

    Each operation declares its permission in `x-permission`. Users have all rights. API keys and bots have the rights that they were
    created with. A request without the required right returns 403.

    | `x-permission` | Allowed callers | Rights required of an API key or bot |
    |---|---|---|
    | `public` | Anyone. The request may need its own link, ticket or secret. | None |
    | `read`, `write` | Users, bots, and API keys that act for one with `Kodama-User` | The right of the same name |
    | `user_read`, `user_write` | Users, and API keys that act for a user | `read` or `write`, respectively |
    | `user_read_write` | As above. The operation creates something that can read messages later. | `read` and `write` |
    | `admin_read`, `admin_manage` | Server administrators and API keys | `read` or `manage`, respectively |
    | `accounts_read`, `accounts_manage` | The same, and user managers unless the account in the path is an administrator, a user manager or a bot | `read` or `manage`, respectively |

    `manage` includes issuing tokens and exporting all rooms, so it gives access to everything. MCP tokens work only at `POST /mcp`.

    Without `read`, forwarding returns 403, and responses contain no stored content. An edited or scheduled message has only its metadata
    and the text of the request, or `…` if the request has none. A room has no last message and no stored topic.

    ## External IDs

    Wherever a request takes the ID of a user or a room, it also takes `external:` followed by that user's or room's `external_id`, such
    as `external:auth0|17`. In the `Kodama-User` header and in a comma-separated list, percent-encode the external ID. An unknown one
    returns 404 in a path, and 422 elsewhere. Responses always have Kodama's IDs.

    Administrators and API keys can use this form. A key that acts for a user needs the `manage` right for it, except in `Kodama-User`.
    For other callers, it is a malformed ID.

    ## Room roles

    Direct rooms and groups are private: every request about one returns 404 to non-members. Channels are public: any user can get a
    channel's details and join it, but all other operations return 404 until the user joins.

    | Action | Member | Room admin | Owner |
    |---|---|---|---|
    | View the room, read, send, react, mark as read or unread, list members, leave | Yes | Yes | Yes |
    | Edit own messages | Yes | Yes | Yes |
    | Delete a message | Own messages only | Yes | Yes |
    | Pin a message | Yes, except in channels (403). Limited in announcement rooms. | Yes | Yes |
    | Close a poll | Own polls only | Yes | Yes |
    | Send to an announcement room | Thread replies only | Yes | Yes |
    | Rename the room, set its topic or slow mode, add, remove and ban members | 403 | Yes | Yes |
    | Promote, demote and remove room admins | 403 | 403 | Yes |
    | Delete the room | 403 | 403 | Yes |

    Other members cannot demote or remove the owner. When the owner leaves, ownership passes to the longest-standing room admin or, if
    there is none, to the longest-standing member.

    A direct room has no owner. Renaming, deleting or leaving it, or changing its members, returns 403.

    A group that is created without a name is a group message, and has no owner either, even if it gets a name later. Each member except
    guests and bots can add members and set the topic or the name. The room administration API treats it as a direct room.

    A server administrator can delete any group or channel, but otherwise has the same rights in a room as any other user.

    ## Guests

    A guest sees only their own rooms, including direct rooms, and the current members of those rooms. Other users and channels behave as if
    they did not exist: lists omit them, and their IDs return 404 in a path and 422 in a body. Changes apply within a second. The rule also
    applies to an API key that acts for a guest with `Kodama-User`.

    A guest cannot create a group room, channel, invitation, webhook or custom emoji, add members or list user groups (403), even as a room
    admin. An owner who is a guest has only the rights of a room admin.

    ## Rate and size limits

    | Resource | Limit |
    |---|---|
    | Request body | 256 KiB, or 16 MiB for `/admin` operations |
    | JSON in a request body | 256 levels, 262,144 characters per string and 2,500,000 tokens. A server with little memory returns 413 for fewer tokens, and 429 or 503 for many large bodies at once. |
    | Sign-ins and registrations | By default 10 per minute with a burst of 20, per network and per username |
    | Rooms created | 200 per day per user |
    | Messages sent over HTTP | 100 per second per user, with a burst of 500 |
    | Changes to messages and saved messages | 100 per second per user, with a burst of 500 |
    | Concurrent requests | Separate slots for sending, reading and each kind of expensive work. If all are in use and the queue is full, requests return 503. |

    A network is an IPv4 address or the first 64 bits of an IPv6 address. API keys are exempt from per-network limits. To prevent an
    attacker from locking a user out, devices and networks that the user has signed in from have a separate rate limit, and a few
    attempts remain available from anywhere else.

    On each server, one user has a share of each kind of slot, such as 2 exports and at least 10 file uploads. Most further requests
    wait for up to 30 seconds. Beyond that, or beyond 192 requests of one kind, they return 429. `docs/reference/input-limits.md` lists all limits.

    ## Consistency

    - The server responds to a write after storing it, so the caller's next request sees the change. By then, room and membership
      changes also apply to open WebSocket connections. A removed member loses access immediately.
    - Sending a message is the exception. A 202 response means that the message is durable and will appear in the history. In a cluster,
      that usually takes a few more milliseconds.
    - Revoking a session invalidates its access tokens on all servers within about a second. Deactivating a user does the same for all
      of the user's tokens.
    - Granting or removing the administrator role takes effect just as quickly and applies to existing tokens.
  contact:
    name: Kodama
servers:
  - url: /api/v1
tags:
  - name: accounts
    x-displayName: Accounts and authentication
    description: Registration, sign-in, sessions, passwords, passkeys, two-factor authentication, single sign-on and MCP tokens.
  - name: users
    x-displayName: Users
    description: Profiles, avatars, presence and user search.
  - name: people
    x-displayName: Invitations
    description: Invite users to the server and to rooms.
  - name: rooms
    x-displayName: Rooms
    description: Direct rooms, groups and channels, with their retention policies, webhooks and slash commands.
  - name: members
    x-displayName: Room members
    description: List, add and remove the members of a room, and change their roles.
  - name: groups
    x-displayName: User groups
    description: Named sets of users that can be mentioned with `@handle` and added to rooms automatically.
  - name: moderation
    x-displayName: Moderation
    description: Block users, report messages, review reports and ban users from rooms.
  - name: messages
    x-displayName: Messages
    description: Send, read, edit and search messages. Includes threads, reactions, pins, mentions and the MCP endpoint.
  - name: files
    x-displayName: Files and custom emoji
    description: File attachments and custom emoji. Upload a file first, then attach it to a message.
  - name: calls
    x-displayName: Calls
    description: Voice and video calls, and external meetings. The server rings and relays signals; media flows by WebRTC.
  - name: sync
    x-displayName: Synchronization
    description: Fetch message changes and store per-device sync cursors for clients that keep no state of their own.
  - name: notifications
    x-displayName: Notifications
    description: Push notifications and notification settings.
  - name: administration
    x-displayName: Administration
    description: Operations for server administrators and for application backends that use an API key.
  - name: operation
    x-displayName: Health and monitoring
    description: Health checks, metrics and other endpoints for operators. They are outside `/api/v1` and need no token.
security:
  - access_token: []

paths:
  /server:
    get:
      operationId: getServer
      x-permission: public
      tags: [accounts]
      summary: Get server information
      description: |
        Returns the server's name and registration policy. No account is required. If `first` is true, the server has no administrator
        yet, and `POST /server` creates one.
      security: [{}]
      responses:
        "200":
          description: The server's name and registration policy.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Server"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: setUpServer
      x-permission: public
      tags: [accounts]
      summary: Set up a new server
      description: |
        Creates the first account, makes it an administrator, and sets the team name and registration policy. If several requests arrive
        concurrently, one succeeds. The others return 409 `already_set_up` and create nothing. A request from another machine, or through
        a proxy, needs `setup_code`.
      security: [{}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/FirstAccount"}
            examples:
              full:
                value: {username: sakura, password: correct horse battery, display_name: さくら, device_id: phone-1, name: Hanami, registration: invite, email: sakura@example.com}
              short:
                value: {username: sakura, password: correct horse battery}
      responses:
        "201":
          description: The server is set up and the administrator is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/AlreadySetUp"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/register:
    post:
      operationId: register
      x-permission: public
      tags: [accounts]
      summary: Register a user
      description: |
        Creates a user and signs them in. On a server without an administrator, the user becomes one, and may need `setup_code`.

        The username is stored in Unicode NFKC and must be unique, ignoring case. The display name defaults to the username. The
        password must have 8 to 256 characters of any kind. A commonly used password returns 422 `common_password`.

        The `registration` setting in `/admin/settings` controls who can register. It is `invite` by default, and does not
        apply to the first administrator. To use an invitation, pass its code as `invite`. The user joins the invitation's rooms,
        and a use is counted only if the account is created.

        Requests with an API key are exempt from the per-network rate limit.
      security: [{}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AccountRequest"}
            examples:
              full:
                value: {username: sakura, password: correct horse battery, display_name: さくら, device_id: phone-1}
              invited:
                value: {username: sakura, password: correct horse battery, invite: 4bxl0k3w8qk1t9z5}
              short:
                value: {username: sakura, password: correct horse battery}
      responses:
        "201":
          description: The user is registered and signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/NotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/claim:
    post:
      operationId: claimAccount
      x-permission: public
      tags: [accounts]
      summary: Claim an imported account
      description: |
        Sets the first password of the imported account that has the address of an email invitation, and signs the user in. The user
        joins the invitation's rooms, and the invitation is used up. Returns 403 `invite_invalid` unless `GET /invites/{invite}` reports
        the account as `claimable`. The audit log records `account_claimed`.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AccountClaim"}
            examples:
              claim:
                value: {invite: 4bxl0k3w8qk1t9z5, password: staple in the rain, device_id: phone-1}
      responses:
        "201":
          description: The password is set and the user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/NotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/login:
    post:
      operationId: login
      x-permission: public
      tags: [accounts]
      summary: Sign in with a password
      description: |
        Starts a session for one device and returns an access token and a refresh token. If `device_id` is omitted, the server generates
        one.

        An unknown username and a wrong password produce the same response and take the same time. A device that reuses its `device_id`
        can still sign in during a password-guessing attack, while other clients receive 429.

        `username` can also be the user's email address, unless several accounts with a password share it.
        With LDAP, it can also be the directory login name or `DOMAIN\name`. If the directory is unreachable,
        its users receive 503 `busy`.
      security: [{}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Login"}
            examples:
              login:
                value: {username: sakura, password: correct horse battery, device_id: phone-1}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/reset:
    post:
      operationId: resetPassword
      x-permission: public
      tags: [accounts]
      summary: Reset a password
      description: |
        Sets a new password with a reset code from `POST /admin/users/{user_id}/reset` or `./kodama user reset NAME`. The code is valid
        for one use within a day. All of the user's other sessions and reset codes are revoked. A rejected request does not consume the
        code. If the user has an authenticator app, or a passkey that the sign-in policy requires, the response is 401
        `second_step_required`. Nothing changes until `POST /auth/two-factor/sign-in` accepts its ticket, or `POST /auth/passkeys/sign-in`
        accepts it as `reset_ticket`.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasswordReset"}
            examples:
              reset:
                value: {code: 4bxl0k3w8qk1t9z5, password: staple in the rain, device_id: phone-1}
      responses:
        "200":
          description: The password is reset and the user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/ResetInvalid"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/Managed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/qr-code:
    post:
      operationId: createSignInCode
      x-permission: user_write
      tags: [accounts]
      summary: Create a QR sign-in code
      description: |
        Returns a code that signs another device in to the caller's account. Show `url` as a QR code. The code is valid for one use
        within two minutes. It replaces the session's previous code, and ends with the session or a password change.

        The caller must reauthenticate with `password`, or with a passkey if the account has no password. Returns 403 `not_allowed` for
        API keys, for tokens from `POST /admin/tokens`, and for users whose only sign-in method is single sign-on.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CurrentPassword"}
            examples:
              full:
                value: {password: correct horse battery}
      responses:
        "201":
          description: The code.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignInCode"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: revokeSignInCode
      x-permission: user_write
      tags: [accounts]
      summary: Revoke the QR sign-in code
      description: Revokes the unused code of the caller's session, if there is one.
      responses:
        "204":
          description: The session has no code.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/qr-code/account:
    post:
      operationId: getSignInCodeAccount
      x-permission: public
      tags: [accounts]
      summary: Get the account of a QR sign-in code
      description: |
        Does not consume the code. Ask the user to confirm this account before signing in, because the link may come from another
        person. Returns 404 if the code is unknown, used, revoked or expired.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SignInCodeRequest"}
            examples:
              full:
                value: {code: 4bxl0k3w8qk1t9z5}
      responses:
        "200":
          description: The account.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignInCodeAccount"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/qr-code/sign-in:
    post:
      operationId: signInByCode
      x-permission: public
      tags: [accounts]
      summary: Sign in with a QR sign-in code
      description: |
        Consumes the code and starts a session. The code replaces only the password: with two-factor authentication, the response is 401
        `second_step_required`, as for `POST /auth/login`. Returns 404 if the code is unknown, used, revoked or expired.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SignInCodeRequest"}
            examples:
              full:
                value: {code: 4bxl0k3w8qk1t9z5, device_id: phone-1}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/forgotten:
    post:
      operationId: askForReset
      x-permission: public
      tags: [accounts]
      summary: Request a password reset email
      description: |
        Emails a password reset link to the user with this username or email address. The response and its timing are the same whether
        or not the user exists. An account receives at most three reset emails in any hour, whether requested by username or by address.

        Returns 403 `not_allowed` if email is not configured, in which case `email` is absent from `GET /server`. An administrator can
        create a reset link instead.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Forgotten"}
            examples:
              address:
                value: {name: sakura@hanami.example, language: ja}
      responses:
        "204": {description: The request is accepted. An email is sent if a matching user exists.}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/register/email:
    post: &requestRegistrationEmail
      operationId: requestRegistrationEmail
      x-permission: public
      tags: [accounts]
      summary: Request a registration email
      description: |
        Starts registration on a server that requires a verified email address. `email_domains` in `GET /server` lists the allowed
        domains. Any other domain returns 422. Returns 403 `registration_closed` if registration by email is not enabled.

        The email contains a link like that of an invitation. Pass its code as `invite` to `POST /auth/register`. The code is valid for
        one use within a day and assigns the address to the new account.

        If the address already has an account, the server sends a password reset link instead, and the response is the same. One address
        receives a burst of at most three emails, then one every 20 minutes.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Joining"}
            examples:
              address:
                value: {email: sakura@hanami.example, language: ja}
      responses:
        "204": {description: The request is accepted.}
        "403": {$ref: "#/components/responses/NotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/register/letter:
    post:
      <<: *requestRegistrationEmail
      operationId: askToJoin
      deprecated: true
      description: Deprecated alias of `POST /auth/register/email`.
  /auth/refresh:
    post:
      operationId: refresh
      x-permission: public
      tags: [accounts]
      summary: Refresh an access token
      description: |
        Exchanges a refresh token for a new access token and a new refresh token. Each refresh token is valid for one use. An unused
        refresh token expires after 30 days by default.

        If the response is lost, retry with the same token. Retries are accepted for one minute, or until a token issued in exchange is
        used. Any other reuse is treated as token theft and revokes all refresh tokens of the session.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RefreshToken"}
            examples:
              token:
                value: {refresh_token: kdr_2Zq5mJ1yO7eXwZp0aWv4sNc3bLh9tRf8uKd6gQi0oPs}
      responses:
        "200":
          description: The new tokens.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/InvalidRefreshToken"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/logout:
    post:
      operationId: logout
      x-permission: user_write
      tags: [accounts]
      summary: Sign out
      description: |
        Revokes the session that the refresh token belongs to, including all of its refresh and access tokens. An unknown token produces
        the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RefreshToken"}
            examples:
              token:
                value: {refresh_token: kdr_2Zq5mJ1yO7eXwZp0aWv4sNc3bLh9tRf8uKd6gQi0oPs}
      responses:
        "204": {description: The session is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/sign-ins:
    get:
      operationId: listSignIns
      x-permission: user_read
      tags: [accounts]
      summary: List sessions
      description: Returns up to 200 of the caller's active sessions, most recently used first.
      responses:
        "200":
          description: The sessions.
          content:
            application/json:
              schema:
                type: object
                required: [sign_ins]
                properties:
                  sign_ins:
                    type: array
                    maxItems: 200
                    items: {$ref: "#/components/schemas/SignIn"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: endOtherSignIns
      x-permission: user_write
      tags: [accounts]
      summary: Revoke all other sessions
      description: |
        Revokes all of the caller's sessions, tokens, links and invitations, except the session or token of this request.
        Their WebSocket connections are closed within about a second.
      responses:
        "204": {description: The other credentials are revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/sign-ins/{sign_in_id}:
    parameters:
      - name: sign_in_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: endSignIn
      x-permission: user_write
      tags: [accounts]
      summary: Revoke a session
      description: |
        Revokes one of the caller's sessions and closes its WebSocket connections within about a second. It can be the current session.
      responses:
        "204": {description: The session is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/password:
    put:
      operationId: changePassword
      x-permission: user_write
      tags: [accounts]
      summary: Change the password
      description: |
        Requires the current password and returns 403 if it is incorrect. Revokes all other credentials, like `DELETE /auth/sign-ins`.
        Attempts are rate-limited like sign-ins.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewPassword"}
            examples:
              change:
                value: {password: correct horse battery, new_password: staple in the rain}
      responses:
        "204": {description: The password is changed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/Managed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/reset:
    parameters:
      - $ref: "#/components/parameters/UserId"
    post:
      operationId: makeReset
      x-permission: admin_manage
      tags: [administration]
      summary: Create a password reset link
      description: |
        Use this operation for a user who has forgotten their password or never had one. The link is valid for one use within a day. The
        code and link are returned only once. If email is configured and the user has an email address, the server also emails them a
        separate link.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: language
          in: query
          description: The language of the email, unless one of the user's devices specifies another. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks.
          schema: {type: string, default: en}
      responses:
        "200":
          description: The password reset link.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ResetLink"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/sign-ins:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listSignInsOfUser
      x-permission: accounts_read
      tags: [administration]
      summary: List a user's sessions
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: Up to 200 active sessions, most recently used first. `current` is always false.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignInsOfUser"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: endSignInsOfUser
      x-permission: accounts_manage
      tags: [administration]
      summary: Revoke all of a user's sessions
      description: |
        Revokes all of the user's sessions, tokens, links, invitations and sign-in tickets, and the tokens and password reset links
        that the user issued as an administrator. Takes effect on all servers within a second.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The user's credentials are revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/sign-ins/{sign_in_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
      - name: sign_in_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: endSignInOfUser
      x-permission: accounts_manage
      tags: [administration]
      summary: Revoke a user's session
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The session is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/credentials:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listCredentials
      x-permission: admin_read
      tags: [administration]
      summary: List a user's credentials
      description: |
        Returns the user's sessions, access tokens, MCP tokens, bot token, invitations and password reset links, and the webhooks that
        the user created. Secrets are not included. Credentials are sorted newest first, with password reset links last. A page can be
        short even if another page follows.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of credentials.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CredentialPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/credentials/{credential_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
      - name: credential_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    delete:
      operationId: revokeCredential
      x-permission: admin_manage
      tags: [administration]
      summary: Revoke a credential
      description: Takes effect on all servers within a second. Revoking a webhook deletes it.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The credential is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/options:
    post:
      operationId: getPasskeyOptions
      x-permission: public
      tags: [accounts]
      summary: Start a passkey sign-in
      description: |
        Pass `options` to `PublicKeyCredential.parseRequestOptionsFromJSON` and the result to `navigator.credentials.get`. No username
        is needed, because the selected passkey identifies the user.
      security: [{}]
      responses:
        "200":
          description: The WebAuthn options and a ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PasskeyOptions"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/sign-in:
    post:
      operationId: signInByPasskey
      x-permission: public
      tags: [accounts]
      summary: Sign in with a passkey
      description: |
        Set `credential` to the browser's result, serialized with `JSON.stringify(credential.toJSON())`. No password or two-factor code
        is needed, because the device has verified the user.

        With `reset_ticket`, the request also completes a password reset. It fails with `passkey_refused` if that ticket has expired or
        the passkey belongs to another user.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeySignIn"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}', device_id: phone-1}
              reset:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}', reset_ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ5In0.c2ln"}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/PasskeyRefused"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys:
    get:
      operationId: listPasskeys
      x-permission: user_read
      tags: [accounts]
      summary: List passkeys
      description: Returns the caller's passkeys, oldest first.
      responses:
        "200":
          description: The passkeys.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Passkeys"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: addPasskey
      x-permission: user_write
      tags: [accounts]
      summary: Add a passkey
      description: |
        Set `credential` to the result of `navigator.credentials.create`, serialized as a JSON string. A user can have at most 20
        passkeys.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewPasskey"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}'}
      responses:
        "204": {description: The passkey is added.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/PasskeyRefused"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/new:
    post:
      operationId: preparePasskey
      x-permission: user_write
      tags: [accounts]
      summary: Start adding a passkey
      description: |
        Pass `options` to `PublicKeyCredential.parseCreationOptionsFromJSON` and the result to `navigator.credentials.create`.

        The caller must reauthenticate with `password`. A caller without a password uses an existing passkey instead. A single sign-on
        user who has neither sends an empty password.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CurrentPassword"}
            examples:
              full:
                value: {password: correct horse battery}
      responses:
        "200":
          description: The WebAuthn options and a ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PasskeyOptions"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/account/new:
    post:
      operationId: preparePasskeyAccount
      x-permission: public
      tags: [accounts]
      summary: Start a passkey registration
      description: |
        Starts creating an account that uses a passkey instead of a password. Pass `options` to
        `PublicKeyCredential.parseCreationOptionsFromJSON` and the result to `navigator.credentials.create`. Names follow the rules of
        `POST /auth/register`.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeyPerson"}
            examples:
              full:
                value: {username: sakura, display_name: さくら, invite: 4bxl0k3w8qk1t9z5}
      responses:
        "200":
          description: The WebAuthn options and a ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PasskeyOptions"}
        "403": {$ref: "#/components/responses/NotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/account:
    post:
      operationId: registerByPasskey
      x-permission: public
      tags: [accounts]
      summary: Register with a passkey
      description: Creates the user specified in `ticket`, with this passkey and no password, and signs them in.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeyAccount"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}', device_id: phone-1, invite: 4bxl0k3w8qk1t9z5}
      responses:
        "201":
          description: The user is registered and signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/PasskeyNotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/passkeys/{passkey_id}:
    parameters:
      - name: passkey_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: removePasskey
      x-permission: user_write
      tags: [accounts]
      summary: Remove a passkey
      description: Returns 409 if the passkey is the caller's only sign-in method.
      responses:
        "204": {description: The passkey is removed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/passkeys:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listUserPasskeys
      x-permission: accounts_read
      tags: [administration]
      summary: List a user's passkeys
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The passkeys, oldest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserPasskeys"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/passkeys/{passkey_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
      - name: passkey_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: removeUserPasskey
      x-permission: admin_manage
      tags: [administration]
      summary: Remove a user's passkey
      description: |
        Locks out the device that holds the passkey: it also revokes all of the user's sessions and tokens, but not password reset links.
        A user without another sign-in method then needs such a link. Administrators who remove their own passkey keep their current
        session, and get 409 if it is their only sign-in method.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The passkey is removed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/two-factor/sign-in:
    post: &signInWithTwoFactor
      operationId: signInWithTwoFactor
      x-permission: public
      tags: [accounts]
      summary: Complete a sign-in with a two-factor code
      description: |
        `ticket` comes from the 401 `second_step_required` response of `POST /auth/login` or `/auth/reset` and is valid for ten minutes.
        `code` is the current code of the authenticator app, or a recovery code. Each code is valid once. After 403 `identity_invalid`, sign in
        with the password again.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SecondStepCode"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", code: "287082"}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/WrongCode"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/second-step/sign-in:
    post:
      <<: *signInWithTwoFactor
      operationId: signInBySecondStep
      deprecated: true
      description: Deprecated alias of `POST /auth/two-factor/sign-in`.
  /auth/two-factor:
    get: &getTwoFactor
      operationId: getTwoFactor
      x-permission: user_read
      tags: [accounts]
      summary: Get two-factor authentication status
      responses:
        "200":
          description: The two-factor authentication status.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SecondStep"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post: &startTwoFactorSetup
      operationId: startTwoFactorSetup
      x-permission: user_write
      tags: [accounts]
      summary: Start setting up two-factor authentication
      description: |
        Returns the secret to enter in an authenticator app or to show as a QR code. Nothing changes until `PUT` verifies a code from the app.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CurrentPassword"}
            examples:
              full:
                value: {password: correct horse battery}
      responses:
        "200":
          description: The secret for the authenticator app.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SecondStepSetup"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put: &enableTwoFactor
      operationId: enableTwoFactor
      x-permission: user_write
      tags: [accounts]
      summary: Enable two-factor authentication
      description: |
        Returns ten recovery codes, only this once, for use if the authenticator app is lost. Any previous app and recovery codes become invalid.
        Clients can no longer sign in with the password alone; their existing tokens stay valid.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SecondStepCode"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", code: "287082"}
      responses:
        "200":
          description: Two-factor authentication is enabled.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RecoveryCodes"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongCode"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/second-step:
    get:
      <<: *getTwoFactor
      operationId: getSecondStep
      deprecated: true
      description: Deprecated alias of `GET /auth/two-factor`.
    post:
      <<: *startTwoFactorSetup
      operationId: prepareSecondStep
      deprecated: true
      description: Deprecated alias of `POST /auth/two-factor`.
    put:
      <<: *enableTwoFactor
      operationId: turnSecondStepOn
      deprecated: true
      description: Deprecated alias of `PUT /auth/two-factor`.
  /auth/two-factor/end:
    post: &disableTwoFactor
      operationId: disableTwoFactor
      x-permission: user_write
      tags: [accounts]
      summary: Disable two-factor authentication
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CurrentPassword"}
            examples:
              full:
                value: {password: correct horse battery}
      responses:
        "204": {description: Two-factor authentication is disabled.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/second-step/end:
    post:
      <<: *disableTwoFactor
      operationId: turnSecondStepOff
      deprecated: true
      description: Deprecated alias of `POST /auth/two-factor/end`.
  /auth/enrollment/two-factor/new:
    post:
      operationId: prepareTwoFactorEnrollment
      x-permission: public
      tags: [accounts]
      summary: Start the required setup of an authenticator app
      description: Continues a sign-in that returned 401 with the `policy` value `enrollment`.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Enrollment"}
            examples:
              full:
                value: {enrollment: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln"}
      responses:
        "200":
          description: The secret for the app.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SecondStepSetup"}
        "403": {$ref: "#/components/responses/EnrollmentRejected"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/enrollment/two-factor:
    post:
      operationId: enrollTwoFactor
      x-permission: public
      tags: [accounts]
      summary: Enable two-factor authentication and sign in
      description: Completes `POST /auth/enrollment/two-factor/new`. The recovery codes are returned only once.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TwoFactorEnrollment"}
            examples:
              full:
                value: {enrollment: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", ticket: "e30.e30.c2ln", code: "287082"}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EnrolledTwoFactor"}
        "403": {$ref: "#/components/responses/EnrollmentRejected"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/enrollment/passkey/new:
    post:
      operationId: preparePasskeyEnrollment
      x-permission: public
      tags: [accounts]
      summary: Start the required setup of a passkey
      description: Continues a sign-in that returned 401 with the `policy` value `enrollment`.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Enrollment"}
            examples:
              full:
                value: {enrollment: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln"}
      responses:
        "200":
          description: The WebAuthn creation options.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PasskeyOptions"}
        "403": {$ref: "#/components/responses/EnrollmentRejected"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/enrollment/passkey:
    post:
      operationId: enrollPasskey
      x-permission: public
      tags: [accounts]
      summary: Add a passkey and sign in
      description: Completes `POST /auth/enrollment/passkey/new`.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeyEnrollment"}
            examples:
              full:
                value: {enrollment: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", ticket: "e30.e30.c2ln", credential: "{}"}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
        "403": {$ref: "#/components/responses/EnrollmentRejected"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/two-factor:
    parameters:
      - $ref: "#/components/parameters/UserId"
    delete: &disableUserTwoFactor
      operationId: disableUserTwoFactor
      x-permission: admin_manage
      tags: [administration]
      summary: Reset a user's two-factor authentication
      description: |
        Locks out a lost device. Removes the authenticator app, the recovery codes and all passkeys, and revokes all of the user's
        sessions and tokens, but not password reset links. If the sign-in policy requires a second factor, the user enrolls at the next
        sign-in. Administrators who reset their own account keep their current session, and get 409 if they could not sign in again.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: Two-factor authentication is disabled.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/second-step:
    parameters:
      - $ref: "#/components/parameters/UserId"
    delete:
      <<: *disableUserTwoFactor
      operationId: takeSecondStepAway
      deprecated: true
      description: Deprecated alias of `DELETE /admin/users/{user_id}/two-factor`.
  /auth/providers:
    get:
      operationId: listProviders
      x-permission: public
      tags: [accounts]
      summary: List identity providers
      description: Returns the single sign-on (OpenID Connect) providers configured in the `openid.*` settings.
      security: [{}]
      responses:
        "200":
          description: The identity providers.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Providers"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/providers/{provider_id}:
    parameters:
      - name: provider_id
        in: path
        required: true
        schema: {type: string, example: company}
    post:
      operationId: leaveForProvider
      x-permission: public
      tags: [accounts]
      summary: Start single sign-on
      description: |
        Returns the identity provider's authorization URL and a `ticket`. The browser must keep the ticket, because it is required to
        complete the sign-in. The provider redirects the browser to `/sign-in/{provider_id}` on this server with `code` and `state`.
        With `sign-in.max-session-age`, the URL has `max_age`.
      parameters:
        - name: prompt
          in: query
          description: |
            `login` makes the provider authenticate the user again. Use it after a sign-out. If the provider confirms the authentication in
            `auth_time`, the resulting `identity` can reauthenticate its user once, as `ticket` with an empty `password`. Another value returns 422.
          schema: {type: string, example: login}
      security: [{}]
      responses:
        "200":
          description: The authorization URL and a ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/WayToProvider"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/providers/{provider_id}/identity:
    parameters:
      - name: provider_id
        in: path
        required: true
        schema: {type: string, example: company}
    post:
      operationId: returnFromProvider
      x-permission: public
      tags: [accounts]
      summary: Verify a single sign-on callback
      description: |
        Verifies the identity provider's response and returns `identity`, a proof of the external identity that is valid for ten
        minutes. Use it to sign in (`POST /auth/identity`), to register (`POST /auth/identity/account`) or to link the identity to the
        signed-in user (`POST /auth/identities`).

        `known` indicates whether the identity is linked to an account. If it is not, the returned names are suggestions for a new
        account and can be empty. An email address links an account only with `openid.ID.link-by` or SCIM.

        A back-channel logout and `sign-in.max-session-age` also end the validity of `identity`.

        Returns 403 `identity_refused` if the provider does not confirm that the user belongs to the organization.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BackFromProvider"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", state: Zk3v, code: SplxlOBeZQQYbYS6WxSbIA, issuer: "https://login.example.com"}
      responses:
        "200":
          description: The verified identity.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConfirmedIdentity"}
        "403": {$ref: "#/components/responses/IdentityInvalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/identity:
    post:
      operationId: signInByIdentity
      x-permission: public
      tags: [accounts]
      summary: Sign in with an external identity
      description: |
        `identity` is valid for one use. Returns 404 if it is not linked to an account.

        Signing in applies the provider's group mappings (`openid.<provider>.rooms` and `admin-group`). Access that was granted through
        a group is removed if the user has left that group.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/IdentitySignIn"}
            examples:
              full:
                value: {identity: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", device_id: phone-1}
      responses:
        "200":
          description: The user is signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/IdentityInvalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/identity/account:
    post:
      operationId: registerByIdentity
      x-permission: public
      tags: [accounts]
      summary: Register with an external identity
      description: |
        Works like `POST /auth/register`, without a password. The same registration policy and invitations apply.
        Returns 409 `identity_taken` with the reason `account_exists` if an account has the verified email address.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/IdentityAccount"}
            examples:
              full:
                value: {identity: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", username: sakura, display_name: さくら, device_id: phone-1, invite: 4bxl0k3w8qk1t9z5}
      responses:
        "201":
          description: The user is registered and signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/IdentityNotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/IdentityTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/identities:
    get:
      operationId: listIdentities
      x-permission: user_read
      tags: [accounts]
      summary: List external identities
      description: Returns the identity provider accounts linked to the caller, oldest first.
      responses:
        "200":
          description: The external identities.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Identities"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: linkIdentity
      x-permission: user_write
      tags: [accounts]
      summary: Link an external identity
      description: |
        Links an identity provider account to the caller. The operation is idempotent. Returns 409 if the identity is linked to another
        account. A caller who has a passkey but no password reauthenticates with the passkey.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/IdentityLink"}
            examples:
              full:
                value: {identity: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", password: correct horse battery}
      responses:
        "204": {description: The identity is linked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/LinkRefused"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/IdentityTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/identities/{identity_id}:
    parameters:
      - name: identity_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: unlinkIdentity
      x-permission: user_write
      tags: [accounts]
      summary: Unlink an external identity
      description: Ends the caller's other sessions from this provider, and revokes what the identity's groups granted. Returns 409 if it is the only sign-in method.
      responses:
        "204": {description: The identity is unlinked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/identities:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listIdentitiesOfUser
      x-permission: admin_read
      tags: [administration]
      summary: List a user's external identities
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The linked identities, followed by pending links.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Identities"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: expectIdentity
      x-permission: admin_manage
      tags: [administration]
      summary: Add a pending identity link
      description: |
        Specify either `subject` or `email`. The first identity from this provider that signs in with that value is linked to the user.
        An email address matches only if the provider has verified it, and only for the first sign-in. After that, the identity is
        recognized by its subject.

        The operation is idempotent. Returns 409 if the identity is linked or assigned to another account, which `detail` names.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ExpectedIdentity"}
            examples:
              email:
                value: {provider_id: company, email: hanako@morino.example}
      responses:
        "201":
          description: All of the user's linked and pending identities.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Identities"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/IdentityTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/identities/{identity_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
      - name: identity_id
        in: path
        required: true
        schema: {type: string, example: "18236051738800"}
    delete:
      operationId: endIdentityOfUser
      x-permission: admin_manage
      tags: [administration]
      summary: Unlink a user's external identity
      description: |
        Revokes all sessions and tokens of the user, unless the user is the caller or the link is pending. Returns 409 if the identity is the
        user's only sign-in method. The server revokes what the identity's groups granted.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The identity is unlinked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/sso/test:
    post:
      operationId: testSso
      x-permission: admin_manage
      tags: [administration]
      summary: Test an identity provider
      description: |
        Fetches the discovery document and the keys, and presents the client's credentials with an invalid authorization code.
        `values` are validated and applied as in `PATCH /admin/config`, but not stored. A failed test also returns 200.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [provider, values]
              properties:
                provider: {type: string, description: "The ID in the keys `openid.ID.*`."}
                values: {$ref: "#/components/schemas/ConfigValues"}
            examples:
              unsaved:
                value: {provider: company, values: {openid.company.client-id: kodama}}
      responses:
        "200":
          description: The result of each step.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConnectionReport"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/email:
    get:
      operationId: getEmailAddress
      x-permission: user_read
      tags: [accounts]
      summary: Get the email address
      responses:
        "200":
          description: The caller's addresses.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EmailAddress"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: changeEmailAddress
      x-permission: user_write
      tags: [accounts]
      summary: Change the email address
      description: |
        Emails a verification link to the new address. The account keeps its current address until the link is used. An empty `email`
        removes the address at once. The response does not reveal whether another account has the address.

        Requires a session and reauthentication. A user can request five links in an hour, and each replaces the previous one.
        If `email_domains` is set, the address must be in one of them, unless the caller is a guest.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EmailAddressChange"}
            examples:
              change:
                value: {email: sakura@example.com, password: correct horse battery}
      responses:
        "200":
          description: The caller's addresses.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EmailAddress"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/EmailConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/email/verify:
    post:
      operationId: verifyEmailAddress
      x-permission: user_write
      tags: [accounts]
      summary: Verify a new email address
      description: |
        Makes the pending address the caller's, revokes the caller's password reset links and notifies the previous address.
        The code works once, for 24 hours, and only in a session of the user who requested it. Returns 422 if `email_domains` no longer allows the address.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [code]
              properties:
                code: {type: string, description: The `verify` parameter of the link.}
            examples:
              code:
                value: {code: 4kq0v7d1m9x2c8b5n3z6w0r7t1y4u9e}
      responses:
        "200":
          description: The caller's addresses.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EmailAddress"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/VerificationInvalid"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/EmailConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/email/pending:
    delete:
      operationId: cancelEmailAddressChange
      x-permission: user_write
      tags: [accounts]
      summary: Cancel a change of the email address
      responses:
        "204": {description: No address is pending.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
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
  /invites:
    post:
      operationId: invite
      x-permission: user_write
      tags: [people]
      summary: Create an invitation
      description: |
        Creates an invitation code and link that let users register and join the specified rooms. The code and link are returned only
        once. A user can have at most 1,000 active invitations.

        The caller must be allowed to add members to each room. Otherwise, the response is the same error as for adding a member. If the
        `invites` setting is `admins`, other users receive 403.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedInvite"}
            examples:
              room:
                value: {room_ids: ["18236051738700"], expires_in: 86400, uses: 20}
              anybody:
                value: {}
      responses:
        "201":
          description: The invitation, with its code.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InviteRequest"}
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
      operationId: listInvites
      x-permission: user_read
      tags: [people]
      summary: List invitations
      description: |
        Returns up to 1,000 active invitations, newest first, without their codes. Administrators see all invitations. Other users see
        their own.
      responses:
        "200":
          description: The invitations.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Invites"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /invites/emails:
    post: &sendInvitationEmails
      operationId: sendInvitationEmails
      x-permission: user_write
      tags: [people]
      summary: Invite users by email
      description: |
        Emails a single-use invitation to each of 1 to 200 addresses. The code appears only in the email, so an account created with it
        is assigned that address. Permissions are the same as for `POST /invites`. The request is atomic: after an error, no invitation
        exists and no email is sent.

        - A user who is not an administrator can send 100 invitations in any 24 hours. A request with more than 100 addresses returns
          422. Any other request over the limit returns 429 with `Retry-After`.
        - Returns 422 if the user would have more than 1,000 active invitations.
        - Returns 503 `busy` if the email queue is full.
        - Returns 403 `not_allowed` if email is not configured.

        A permanent rejection by the SMTP server is reported later in the invitation's `undeliverable` field.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedLetters"}
            examples:
              two:
                value: {emails: [sakura@hanami.example, ben@hanami.example], language: ja, room_ids: ["18236051738700"], expires_in: 86400}
              one:
                value: {emails: [sakura@hanami.example]}
      responses:
        "201":
          description: The invitations, in request order.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Invites"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /invites/letters:
    post:
      <<: *sendInvitationEmails
      operationId: sendInvites
      deprecated: true
      description: Deprecated alias of `POST /invites/emails`.
  /invites/{invite}:
    parameters:
      - name: invite
        in: path
        required: true
        description: The invitation code for `GET`, or the `invite_id` for `DELETE`.
        schema: {type: string, example: 4bxl0k3w8qk1t9z5}
    get:
      operationId: getInvitation
      x-permission: public
      tags: [people]
      summary: Get an invitation
      description: |
        Available to anyone who has the code. Returns 404 if the invitation is unknown, used up, revoked or expired. Rooms to which the
        inviter can no longer add members are omitted.
      security: [{}]
      responses:
        "200":
          description: The inviter and the invitation's rooms.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Invitation"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: endInvite
      x-permission: user_write
      tags: [people]
      summary: Revoke an invitation
      description: Users can revoke their own invitations, and administrators can revoke any. The operation is idempotent.
      responses:
        "204": {description: The invitation is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /invites/{invite}/accept:
    parameters:
      - name: invite
        in: path
        required: true
        description: The invitation code.
        schema: {type: string, example: 4bxl0k3w8qk1t9z5}
    post:
      operationId: acceptInvite
      x-permission: user_write
      tags: [people]
      summary: Accept an invitation
      description: |
        Adds an existing user to the invitation's rooms. A use is counted only if there is a room to join, and at most once per user.
        Existing memberships are unchanged.
      responses:
        "204": {description: The caller is a member of the invitation's rooms.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/people/preview:
    post:
      operationId: previewPeople
      x-permission: accounts_manage
      tags: [administration]
      summary: Preview a user list
      description: |
        Parses a CSV file of users to invite, without changing anything. The file can be
        delimited by commas, semicolons or tabs. The header row must have an email column, a name column or both. Title rows and empty
        rows around the header are allowed. The limits are 1,000 users and 1 MiB.

        A file that is invalid in its encoding is rejected with the `reason` `encoding`. The server never guesses an encoding.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: encoding
          in: query
          description: The character encoding of a text file without a byte order mark. Defaults to `utf_8`. Japanese Excel saves CSV as `cp932`.
          schema: {enum: [utf_8, utf_16le, utf_16be, cp932, cp1252]}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string}
      responses:
        "200":
          description: The users, in file order.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PeoplePreview"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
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
  /users/me/sidebar:
    get:
      operationId: getSidebar
      x-permission: user_read
      tags: [rooms]
      summary: Get the sidebar
      description: |
        Returns the caller's favorites and sidebar sections.
      responses:
        "200":
          description: The sidebar.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Sidebar"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: replaceSidebar
      x-permission: user_write
      tags: [rooms]
      summary: Replace the sidebar
      description: |
        Send the current `rev`. The server increments it, drops rooms that the caller is not a member of, and sends a `sidebar` frame to
        the caller's connections.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Sidebar"}
            examples:
              typical:
                value: {rev: 0, sections: [{name: Projects, room_ids: ["18236051738700"]}], favorites: []}
      responses:
        "200":
          description: The stored sidebar.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Sidebar"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/SidebarChanged"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/members:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listMembers
      x-permission: read
      tags: [members]
      summary: List room members
      description: Members are sorted by user ID, which is the order in which the accounts were created.
      parameters:
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of members.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MemberPage"}
              examples:
                page:
                  value:
                    members:
                      - user_id: "18236051738624"
                        username: alice
                        display_name: Alice
                        role: owner
                        joined_at: "2026-04-30T08:15:00.000Z"
                        read_seq: 12
                    next_cursor: "18236051738624"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/members/{user_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/UserId"
    put:
      operationId: putMember
      x-permission: user_write
      tags: [members]
      summary: Add a member or change a role
      description: |
        The owner and room admins can add members. Only the owner can promote or demote room admins. Setting the role `owner` transfers
        ownership to an existing member, and the previous owner becomes a room admin. Setting a member's current role has no effect and
        returns 204. A role change never changes the member's `sources`.

        With the room setting `members_manage`, other members can also add users, except guests and bots.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MemberRole"}
            examples:
              member:
                value: {role: member}
      responses:
        "204": {description: The user is a member with the requested role.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowedOrBanned"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removeMember
      x-permission: user_write
      tags: [members]
      summary: Remove a member
      description: |
        The owner and room admins can remove members. Only the owner can remove a room admin. Any member can remove themselves, which is
        the same as leaving. The removal applies to the user's open connections before the response is sent. Returns 404 if the user is
        not a member.
      responses:
        "204": {description: The user is no longer a member.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/direct-members/{user_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/UserId"
    put:
      operationId: addDirectMembership
      x-permission: user_write
      tags: [members]
      summary: Make a membership direct
      description: |
        Adds the source `direct`, so that the member stays in the room after leaving their groups. The owner and room admins can do this
        for any member except themselves. Guests receive 403. Returns 404 if the user is not a member. The request body is ignored.
      responses:
        "204": {description: The membership is direct.}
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
      operationId: removeDirectMembership
      x-permission: user_write
      tags: [members]
      summary: Make a membership depend on groups
      description: |
        Removes the source `direct`, so that the membership ends with its other sources. Returns 422 if it has no other source.
        Permissions are the same as for removing the member, except that guests receive 403.
      responses:
        "204": {description: The membership is not direct.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: sendMessage
      x-permission: write
      tags: [messages]
      summary: Send a message
      description: |
        A 202 response gives the same durability guarantee as a WebSocket `ack`. After a 503, the message may or may not have been
        stored.

        **Retries.** Retry with the same `client_id` until you receive 202. The room, sender and `client_id` identify the message
        permanently, so it is stored once, with one `seq`. Every retry of an accepted message returns 202, regardless of the message
        that it quotes or replies to. If the content differs, the first version is kept.

        `client_id` is case-insensitive and is returned in lowercase. `timestamp` is the time at which this request was accepted. The
        stored message has the timestamp of the first request.

        **Quotes and threads.** The message referenced by `quote_seq` or `thread_seq` must exist in the room, or the request returns
        422. If the quoted message is deleted before the reply is stored, the reply is stored without the quote. The thread of a deleted
        message still accepts replies.

        **Mentions.** `@username` mentions the member with the longest matching username, ignoring case and character width. The `@`
        must not follow an ASCII letter or digit, and the name must not end in the middle of a run of ASCII letters, digits and `_`.
        `@all` mentions all members. In a room with more than 500 other members, only room admins can use `@all`, and other users
        receive 403.

        In slow mode, a message within `slow_mode_s` of the member's last accepted one returns 429 with `Retry-After`. A blocked word
        returns 422 `blocked_word`. A direct room returns 403 if either user has blocked the other. These rules do not apply to a retry of
        an accepted `client_id`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MessageRequest"}
            examples:
              text:
                value: {client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: 満開です}
              typed:
                value: {client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: "{\"poll\":1}", message_type: poll}
              answer:
                value: {client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: 見頃です, quote_seq: 12, thread_seq: 7, in_room: true}
              task:
                value:
                  client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                  content: Book the room
                  request: {kind: task, assignee_ids: ["18236051738625"], needs_all: true, due_date: "2027-01-31"}
              approval:
                value:
                  client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                  content: A new laptop
                  request: {kind: approval, assignee_ids: ["18236051738625"], due_at: "2027-01-31T08:00:00.000Z"}
              note:
                value: {client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f, content: "# Agenda", note: true}
      responses:
        "202":
          description: The message is durable and will appear in the history.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Accepted"}
              examples:
                accepted:
                  value:
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    status: accepted
                    timestamp: "2026-05-01T12:00:00.123Z"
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
      operationId: listMessages
      x-permission: read
      tags: [messages]
      summary: List messages
      description: |
        Returns a page of the room's history in ascending `seq` order, without gaps.

        | Parameters | Messages returned | `has_more` refers to |
        |---|---|---|
        | None | The latest messages | Older messages |
        | `before_seq` | The latest messages before it | Older messages |
        | `after_seq` | The oldest messages after it | Newer messages |
        | `after_seq` and `before_seq` | The oldest messages between them | Newer messages before `before_seq` |

        `around_seq` returns the messages around the given one, or 404 if it does not exist. It cannot be combined with `after_seq` or
        `before_seq`.

        A page ends at 256 KiB or earlier but includes at least one message. Check `has_more` to see whether more are available.

        `in_room` excludes replies that appear only in their thread. `thread_seq` returns only the replies in that thread. `limit` and
        `has_more` apply after these filters.
      parameters:
        - name: include
          in: query
          description: The parts to return in `included`, separated by commas. The example lists all of them.
          schema: {type: string}
          example: members,pins,events,authors
        - name: after_seq
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: before_seq
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: from_time
          in: query
          description: |
            Starts the page at the first message at or after this time, and otherwise works like `after_seq`. The page is empty if all
            messages are older. Cannot be combined with `after_seq`, `before_seq` or `around_seq`. Imported messages have their original
            time. Old messages that were imported after newer ones can be missed if they are fewer than 1/64 of the room.
          schema: {type: string, format: date-time}
        - name: around_seq
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: thread_seq
          in: query
          description: The `seq` of the thread's root message or of any reply in the thread.
          schema: {type: integer, format: int64, minimum: 0}
        - name: in_room
          in: query
          schema: {type: boolean, default: false}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: A page of messages.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MessagePage"}
              examples:
                page:
                  value:
                    messages:
                      - room_id: "18236051738700"
                        seq: 12
                        message_id: "18236051738799"
                        user_id: "18236051738625"
                        client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                        content: 満開です
                        message_type: text
                        timestamp: "2026-05-01T12:00:00.123Z"
                    has_more: true
                    rev: 4
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: getMessage
      x-permission: read
      tags: [messages]
      summary: Get a message
      parameters:
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: The current state of the message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                message:
                  value:
                    room_id: "18236051738700"
                    seq: 12
                    message_id: "18236051738799"
                    user_id: "18236051738625"
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    content: 満開でした
                    message_type: text
                    timestamp: "2026-05-01T12:00:00.123Z"
                    rev: 4
                    edited_at: "2026-05-01T12:01:00.000Z"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: editMessage
      x-permission: write
      tags: [messages]
      summary: Edit a message
      description: |
        Only the author can edit a message. Sending the same content again has no effect. Returns 409 `deleted` if the message has been
        deleted, and 409 `has_responses` while it has a vote or a confirmation.

        To detect conflicts, set `rev` to the revision that you edited, or to 0 if the message has never changed. If it has changed
        since, the response is 409 `changed`, with the current state in `message`.

        Every member who may post in the room can edit a shared note, at any time. `rev` is then required, and `content` can have up to
        32 KiB. The edit notifies only the users that it mentions for the first time.

        Omit `content` to remove the text from a message with attachments. Its `message_type` becomes `file`. For a message without
        attachments, this returns 422.

        An API key with the `manage` right can replace `data` on behalf of any member, at any time. If its request omits `content`, the
        text stays, and `edited_at` is not set. Other callers get 403 with the `reason` `managed`, unless they send the current `data`.

        In an announcement room, a member's edit adds no mention, except of single users in a thread reply.

        Changes to messages are limited to 100 per second per user, with a burst of 500. The server responds after the commit. If the
        database is unavailable, it returns 503, and the change may or may not have been applied.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MessageEdit"}
            examples:
              edit:
                value: {content: 満開でした, rev: 0}
              data:
                value: {data: {booked: true}}
      responses:
        "200":
          description: The updated message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                message:
                  value:
                    room_id: "18236051738700"
                    seq: 12
                    message_id: "18236051738799"
                    user_id: "18236051738625"
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    content: 満開でした
                    message_type: text
                    timestamp: "2026-05-01T12:00:00.123Z"
                    rev: 4
                    edited_at: "2026-05-01T12:01:00.000Z"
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
    delete:
      operationId: deleteMessage
      x-permission: write
      tags: [messages]
      summary: Delete a message
      description: |
        The author can delete a message. In groups and channels, so can the owner and room admins. The content, reactions and earlier
        versions are removed for all members. A placeholder keeps the message's `seq`, with `message_type` set to `deleted` and
        `content` set to `—`.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The message is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/reactions:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: listReactions
      x-permission: read
      tags: [messages]
      summary: List reactions
      description: |
        Returns the first page of users for each reaction, most recent first. To get more users for one reaction, pass `reaction` and
        `cursor`.
      parameters:
        - name: reaction
          in: query
          schema: {$ref: "#/components/schemas/Reaction"}
        - name: cursor
          in: query
          description: The `next_cursor` from the previous page.
          schema: {type: string}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 100}
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: The reactions, in order of first use.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReactorPage"}
              examples:
                page:
                  value: {reactions: [{reaction: 👍, count: 2, user_ids: ["18236051738625", "18236051738624"]}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/reactions/{reaction}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
      - name: reaction
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Reaction"}
    put:
      operationId: addReaction
      x-permission: write
      tags: [messages]
      summary: Add a reaction
      description: A message can have at most 20 different reactions. Returns 409 `deleted` if the message has been deleted.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The reaction is added.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removeReaction
      x-permission: write
      tags: [messages]
      summary: Remove a reaction
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The reaction is removed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/pin:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: pinMessage
      x-permission: write
      tags: [messages]
      summary: Pin a message
      description: |
        Any member can pin a message, except in channels, where only the owner and room admins can. A room can have at most 100 pinned
        messages. Returns 409 `deleted` if the message has been deleted.

        With the room setting `members_manage`, members other than guests and bots can also pin and unpin in a channel.

        In an announcement room, only the owner and room admins can pin a thread reply or their own message, or unpin a message.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The message is pinned.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: unpinMessage
      x-permission: write
      tags: [messages]
      summary: Unpin a message
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The message is unpinned.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/pins:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listPins
      x-permission: read
      tags: [messages]
      summary: List pinned messages
      parameters:
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: The pinned messages, most recently pinned first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Pins"}
              examples:
                none:
                  value: {messages: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/confirmation:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: confirmMessage
      x-permission: write
      tags: [messages]
      summary: Confirm a message
      description: |
        Adds the caller's confirmation, which gives the message a new `rev`. Returns 422 if the message was sent without `confirm`, or if
        the caller is its author.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfirmationRequest"}
            examples:
              unconditional:
                value: {}
      responses:
        "204": {description: The message is confirmed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: withdrawConfirmation
      x-permission: write
      tags: [messages]
      summary: Withdraw a confirmation
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The confirmation is withdrawn.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/vote:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: vote
      x-permission: write
      tags: [messages]
      summary: Vote in a poll
      description: |
        Replaces the caller's vote, which gives the message a new `rev`. An empty list withdraws the vote. Returns 422 for a message
        without a poll, an unknown index, or several options in a poll without `multiple`.

        An anonymous vote is visible only to the credential that cast it and to the user's own sessions. These can replace it. So can
        the API key through which it was cast, and that key's other tokens. For any other credential, a vote returns 409 `already_voted`
        and a withdrawal has no effect.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Vote"}
            examples:
              typical:
                value: {options: [0]}
      responses:
        "204": {description: The vote is stored.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/PollClosed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/poll/voters:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: listVoters
      x-permission: read
      tags: [messages]
      summary: List the voters of a poll option
      description: |
        Returns 403 for an anonymous poll, and 404 for a message without a poll. The list omits deleted users and, for a guest, users
        whose name the guest may not see, so it can be shorter than the option's `count`.
      parameters:
        - {name: option, in: query, description: The index of the option., schema: {type: integer, minimum: 0, maximum: 19, default: 0}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 100}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of voters, by descending user ID.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/VoterPage"}
              examples:
                page:
                  value: {user_ids: ["18236051738625", "18236051738624"]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/poll/close:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: closePoll
      x-permission: write
      tags: [messages]
      summary: Close a poll
      description: |
        Ends voting permanently. Requires the author or a room admin. Returns 422 for a message without a poll.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The poll is closed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/request:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: setRequest
      x-permission: write
      tags: [messages]
      summary: Make a message a task or an approval, or reassign it
      description: |
        Replaces the assignees and the due date, which gives the message a new `rev`. An assignee who stays keeps the response. Assignees
        must be active members of the room, and cannot be bots.

        Any member who can post can create or reassign a task. Only the author can ask for approval or change the approvers. After the
        first decision, only `returned` approvers can be replaced, and other changes return 409 `has_responses`.

        Returns 422 for a poll, a confirmation request, a shared note or a request of the other kind.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RequestInput"}
            examples:
              task:
                value: {kind: task, assignee_ids: ["18236051738624"], needs_all: true, due_date: "2027-01-31"}
              approval:
                value: {kind: approval, assignee_ids: ["18236051738624"], due_at: "2027-01-31T08:00:00.000Z"}
      responses:
        "200":
          description: The updated message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                task:
                  value: &openTask
                    room_id: "18236051738700"
                    seq: 12
                    message_id: "18236051738799"
                    user_id: "18236051738625"
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    content: Send the January invoices
                    message_type: text
                    timestamp: "2027-01-08T12:00:00.123Z"
                    rev: 4
                    request:
                      kind: task
                      status: open
                      requester_id: "18236051738625"
                      assignees: [{user_id: "18236051738624", status: open}]
                      due_date: "2027-01-31"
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
    delete:
      operationId: removeRequest
      x-permission: write
      tags: [messages]
      summary: Remove a task or an approval from a message
      description: |
        Keeps the message. Requires the requester, the author or a room admin. Returns 409 `has_responses` for a finished approval.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The message has no request.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/request/response:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: respondToRequest
      x-permission: write
      tags: [messages]
      summary: Finish a task, or approve or decline
      description: |
        Stores an assignee's response. Repeating it changes nothing. Returns 403 for a user who is not an assignee.

        A task can be opened again. A decision is final: another decision returns 409 `has_responses`, and so does an edit of the text.
        The audit log records each decision with the SHA-256 hash of the text.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RequestResponse"}
            examples:
              done:
                value: {status: done}
              approved:
                value: {status: approved, content: "A new laptop for ¥180,000"}
      responses:
        "200":
          description: The updated message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                done:
                  value:
                    <<: *openTask
                    rev: 5
                    request:
                      kind: task
                      status: done
                      requester_id: "18236051738625"
                      assignees: [{user_id: "18236051738624", status: done, responded_at: "2027-01-09T01:00:00.000Z"}]
                      due_date: "2027-01-31"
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
  /rooms/{room_id}/messages/{seq}/reminders:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: remindNonResponders
      x-permission: write
      tags: [messages]
      summary: Remind the users who have not responded
      description: |
        Notifies the open assignees of a task or an approval, or the members who have not confirmed a confirmation request. Requires the
        requester, the author or a room admin, and a room admin for more than 500 users. Returns 422 for any other message.

        A message can cause one reminder in 24 hours. Another one returns 429. A call that finds no one to remind does not count.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "200":
          description: The reminders are queued.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RemindedUsers"}
              examples:
                three:
                  value: {count: 3}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /requests:
    get:
      operationId: listRequests
      x-permission: read
      tags: [messages]
      summary: List your open tasks, approvals and confirmations
      description: |
        Returns what the caller owes and waits for in the caller's rooms, except archived ones. Each list has the soonest due date first,
        followed by the messages without one, newest first.

        A confirmation request is listed for 30 days after it was sent or last reminded of. Members who joined later do not owe it.

        A `state` frame with `"changed": "requests"` reports a change of the caller's tasks, approvals or own confirmations. A new or
        deleted confirmation request causes no such frame, because every member receives the message.
      responses:
        "200":
          description: The open requests.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RequestList"}
              examples:
                one:
                  value: {owed: [*openTask], awaited: [], has_more: false}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/requests:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listRoomRequests
      x-permission: read
      tags: [messages]
      summary: List the tasks and approvals of a room
      parameters:
        - name: status
          in: query
          description: "`open` includes the returned requests."
          schema: {type: string, enum: [open, finished], default: open}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of messages, newest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RequestPage"}
              examples:
                one:
                  value: {messages: [*openTask]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/note:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: shareAsNote
      x-permission: write
      tags: [messages]
      summary: Share a message as a note
      description: |
        Turns the caller's own text message into a shared note, which every member who may post in the room can edit with `editMessage`.
        This cannot be undone. To send a new note, set `note` in `sendMessage`.

        Returns 422 for a poll, a confirmation request, a task, an approval, a forward, and a message with buttons or without text.
        Returns 409 `deleted` if the message has been deleted.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "200":
          description: The note.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
              examples:
                note:
                  value:
                    room_id: "18236051738700"
                    seq: 12
                    message_id: "18236051738799"
                    user_id: "18236051738625"
                    client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
                    content: "# Agenda\n- [ ] Budget"
                    message_type: text
                    timestamp: "2026-05-01T12:00:00.123Z"
                    rev: 4
                    note: {}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Changed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/versions:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: listNoteVersions
      x-permission: read
      tags: [messages]
      summary: List the versions of a note
      description: |
        The server keeps the last 50 versions of a shared note, including the current one. To restore a version, edit the note with its
        `content`. The list is empty unless the message is a note.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 50, default: 20}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of versions, newest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NoteVersions"}
              examples:
                two:
                  value:
                    versions:
                      - {rev: 7, editor_id: "18236051738626", edited_at: "2026-05-01T12:05:00.000Z", content: "# Agenda\n- [x] Budget"}
                      - {rev: 0, editor_id: "18236051738625", edited_at: "2026-05-01T12:00:00.123Z", content: "# Agenda\n- [ ] Budget"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/links:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    delete:
      operationId: removeLinkPreviews
      x-permission: write
      tags: [messages]
      summary: Remove the link previews of a message
      description: |
        Only the author can remove the previews. An edit does not restore them.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      responses:
        "204": {description: The previews are removed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /link-images/{token}:
    parameters:
      - {name: token, in: path, required: true, description: The unguessable token from `image_url`., schema: {type: string}}
      - {name: key, in: query, description: "The reader's key, which the URL in a message includes.", schema: {type: string}}
    get:
      operationId: getLinkImage
      x-permission: public
      tags: [messages]
      summary: Get a link preview image
      description: Returns the server's copy of the image for use in an `img` element. Access ends as for `GET /block-images/{token}`.
      security: []
      responses:
        "200":
          description: The image.
          content:
            image/jpeg:
              schema: {type: string, format: binary}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/readers:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: listReaders
      x-permission: read
      tags: [messages]
      summary: List who has read or confirmed a message
      description: |
        Returns the room's current members in the given state, except the author and bots. A member who marks the message as unread still
        counts as having read it.
      parameters:
        - {name: state, in: query, schema: {enum: [read, unread, confirmed, unconfirmed], default: read}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of members.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReaderPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/read:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: markRead
      x-permission: write
      tags: [messages]
      summary: Mark a room as read
      description: |
        Moves the caller's read marker forward to `seq`. A lower `seq` has no effect and returns 204. A `seq` beyond the latest message
        is treated as the latest message. The other members receive the new marker over WebSocket.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMark"}
            examples:
              mark:
                value: {seq: 12}
      responses:
        "204": {description: The read marker is at or past this message.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/unread:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: markUnread
      x-permission: write
      tags: [messages]
      summary: Mark messages as unread
      description: |
        Moves the caller's read marker back to just before `seq`. Has no effect if that message is already unread. Mentions from `seq`
        onward become unread again, except those that appear only in a thread.

        Other members still see the caller's previous read position. The caller's own WebSocket connections are notified if they
        subscribed to `changes`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMark"}
            examples:
              mark:
                value: {seq: 12}
      responses:
        "204": {description: The message is marked as unread.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/mentions/read:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: markMentionsRead
      x-permission: write
      tags: [messages]
      summary: Mark mentions as read
      description: |
        Call this operation when a message that mentions the caller has been displayed. A mention stays unread until then, or until it
        is removed by an edit or a deletion. Room and thread read markers do not affect mentions, and this operation does not move them.

        Send either `seqs` or `all`. Messages without an unread mention are ignored.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMentions"}
            examples:
              seen:
                value: {seqs: [12, 15]}
      responses:
        "204": {description: The mentions are marked as read.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /mentions:
    get:
      operationId: listMentions
      x-permission: read
      tags: [messages]
      summary: List mentions
      description: |
        Returns messages in the caller's rooms that mention the caller, newest first. This includes `@all` mentions by other users. A
        message leaves the list as soon as an edit or deletion removes the mention. Messages that match the caller's keywords are listed too.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of messages in their current state.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MessageList"}
              examples:
                none:
                  value: {messages: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/thread/read:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: markThreadRead
      x-permission: write
      tags: [messages]
      summary: Mark a thread as read
      description: |
        Moves the caller's read marker in the thread forward to the given reply. The marker never moves back. The path can identify the
        thread's root message or any reply.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMark"}
            examples:
              read:
                value: {seq: 14}
      responses:
        "204": {description: The thread's read marker is at or past this reply.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/thread/unread:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: markThreadUnread
      x-permission: write
      tags: [messages]
      summary: Mark a thread as unread
      description: |
        Moves the caller's read marker in the thread back to just before this reply, and follows the thread. Given the root message, all
        replies become unread. The room's read marker and the caller's mentions do not change. Idempotent.
      responses:
        "204": {description: The thread's read marker is before this reply.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/follow:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: followThread
      x-permission: write
      tags: [messages]
      summary: Follow a thread
      description: |
        The path can identify the thread's root message or any reply. Users automatically follow threads that they reply to. The author
        of the root message follows the thread from its first reply.
      responses:
        "204": {description: The caller follows the thread.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: unfollowThread
      x-permission: write
      tags: [messages]
      summary: Unfollow a thread
      responses:
        "204": {description: The caller no longer follows the thread.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /threads:
    get:
      operationId: listThreads
      x-permission: read
      tags: [messages]
      summary: List followed threads
      description: |
        Threads are sorted by latest reply, newest first. Threads without replies and threads in rooms that the caller has left are
        omitted.
      parameters:
        - name: room_id
          in: query
          description: Only threads of this room. The list is empty if the caller is not a member.
          schema: {$ref: "#/components/schemas/RoomRef"}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of threads.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ThreadPage"}
              examples:
                none:
                  value: {threads: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /inbox/messages:
    get:
      operationId: listInboxMessages
      x-permission: read
      tags: [messages]
      summary: Get messages of several rooms and threads
      description: |
        Returns the first messages after each given position, single messages, and their authors. Take the positions from `read_seq` and
        `mentions` in `GET /rooms`, and from `GET /threads`. Nothing is marked as read. Ranges skip expired messages.

        The pages share 256 KiB, but each has at least one message if its range does. The single messages are cut off after another
        256 KiB. Rooms of which the caller is not a member yield no messages.
      parameters:
        - name: ranges
          in: query
          description: Up to 20 items `ROOM_ID.THREAD_SEQ.AFTER_SEQ`, separated by commas. `THREAD_SEQ` is 0 for the main timeline.
          schema: {type: string}
          example: "18236051738700.0.11,18236051738700.3.9"
        - name: messages
          in: query
          description: Up to 60 items `ROOM_ID.SEQ`, separated by commas.
          schema: {type: string}
          example: "18236051738700.15"
        - {name: limit, in: query, description: The number of messages per range., schema: {type: integer, minimum: 1, maximum: 20, default: 5}}
      responses:
        "200":
          description: The messages.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InboxMessages"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /inbox/read:
    post:
      operationId: markInboxRead
      x-permission: write
      tags: [messages]
      summary: Mark many rooms, threads and mentions as read
      description: |
        Moves read markers forward and marks mentions as read, in one transaction. Send the positions that the client knows, so that later
        messages stay unread. Unknown threads, and rooms of which the caller is not a member, are ignored. The body can have 1 MiB.
        A request with several rooms counts against the rate limit for message changes.

        Each room marker that moves causes a `read` frame. The caller's devices also receive `state` frames: `threads` and `mentions` for
        each room, or one `all` if more than three rooms changed.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/InboxRead"}
            examples:
              everything:
                value: {rooms: [{room_id: "18236051738700", seq: 20, all_threads: true, all_mentions: true}]}
      responses:
        "200":
          description: The previous markers and the newly read mentions of each room that changed. To undo, send this to `POST /inbox/unread`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReadPositionList"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /inbox/unread:
    post:
      operationId: markInboxUnread
      x-permission: write
      tags: [messages]
      summary: Mark many rooms, threads and mentions as unread
      description: |
        Moves read markers back to the given positions, never forward, and marks the given mentions as unread. Other members keep seeing
        the furthest marker. Limits and frames are those of `POST /inbox/read`, with `unread` in place of `read`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadPositionList"}
            examples:
              undo:
                value: {rooms: [{room_id: "18236051738700", seq: 11, mentions: [15]}]}
      responses:
        "204": {description: The positions are restored.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /search:
    get:
      operationId: searchMessages
      x-permission: read
      tags: [messages]
      summary: Search messages
      description: |
        Searches the rooms that the caller is currently a member of. A message matches if every word occurs in its text or in the name
        of an attached file. In scripts that separate words with spaces, matches start at the beginning of a word. In other scripts,
        they can start anywhere. Poll options and the text and file names of a forward are searched too, but have no `matches`.

        | Syntax | Matches |
        |---|---|
        | `"exact phrase"` | The exact phrase, as whole words |
        | `-word` | Messages without the word. `--force` is a word, not an exclusion. |
        | `from:name` | Messages from the user with this username or display name |
        | `in:name`, `in:"spring party"` | Messages in this room. For an unnamed group, list the other members: `in:"Ken, Mei"`. |
        | `before:2026-12-01` | Messages before this day |
        | `after:2026-12-01` | Messages on or after this day |
        | `has:file`, `has:image`, `has:link` | Messages with a file, an image or a link |
        | `from:me` | The caller's messages, unless a user whom the caller can see is named exactly "me" |
        | `is:pinned`, `is:saved` | Pinned messages, or messages that the caller has saved |
        | `is:thread` | Replies, and first messages that have replies |

        Prefix a filter with `-` to negate it. Several filters of the same kind match any of their names. An unknown filter is treated
        as a word.

        A word also matches from the start of a part of an identifier: `2.14` finds `v2.14.1`, and `Pointer` finds
        `NullPointerException`. A word of four or more Latin letters also matches inside a compound word. Umlauts can be spelled out,
        and the Arabic article is optional. Numbers, dates and codes match with or without their separators, and a run of spaced
        characters or a word that is wrapped at a hyphen also matches as one word.

        A message also matches if it contains the query exactly as typed, starting at the beginning of a word: `tar -xzf seeds.tgz`
        finds that command. Filters before and after such text still apply. `sort=best` returns these messages first.

        Matching ignores case, character width, accents, the difference between hiragana and katakana, and old and new kanji forms.
        Inside quotes, accents and kana must match.

        `sort=newest` orders by `timestamp`, then `message_id`, so imported messages appear at their original time.

        With `close=true`, the response also has `close_matches`. They cover word forms, typos, spelling variants, questions in which
        only some words match, and words that are spread over a thread's first message and a reply. They also cover the first 262,144
        characters of PDF, Office, RTF, OpenDocument, email, HTML, CSV and text files. Filters, quotes and exclusions stay strict.
        A user's name in the query favors that user's messages, and a reply can match by the words of the question before it.

        A message is searchable within two seconds of being acknowledged, unless the response has `incomplete: true`. Deleted messages
        are never returned.

        On each server, a user can run 2 searches at a time, and 16 more can wait for up to 5 seconds. Further ones return 429. A search
        returns 503 after 10 seconds, and ends when its client disconnects.
      parameters:
        - {name: q, in: query, required: true, description: "The search query, at most 1,000 Unicode code points. Every word and filter applies.", schema: {type: string, maxLength: 1000}}
        - {name: sort, in: query, schema: {type: string, enum: [newest, best], default: newest}}
        - name: time_zone
          in: query
          description: The IANA time zone used for date filters.
          schema: {type: string, default: UTC}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
        - name: preview
          in: query
          description: |
            Also searches the public channels that the caller has not joined, up to the 10,000 most recently active. Guests and bots
            search only their own rooms, and channels that have banned the caller are excluded.
          schema: {type: boolean, default: false}
        - name: close
          in: query
          description: Also returns `close_matches`, `threads` and `context`. A server before 0.5.0 ignores this parameter.
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: A page of messages in their current state.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FoundMessages"}
              examples:
                none:
                  value: {messages: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /drafts:
    get:
      operationId: listDrafts
      x-permission: user_read
      tags: [messages]
      summary: List drafts
      description: |
        Returns all of the caller's drafts, most recently changed first. A draft stays when the caller leaves its room or the room is deleted.
      responses:
        "200":
          description: The drafts.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DraftList"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: saveDraft
      x-permission: user_read_write
      tags: [messages]
      summary: Save or delete a draft
      description: |
        Replaces the draft of a room or thread, and sends a `state` frame with `drafts` to the caller's connections. An empty `content`
        without options, poll or files deletes the draft. Sending a message does not delete it.

        A user can have 500 drafts of 1 MiB in total. The rules for messages and rooms apply only when the message is sent.

        To retry safely, send `device_id` and `write_seq`. If the server has already accepted this or a higher `write_seq` from the device
        for this draft, it changes nothing and returns the current draft. It remembers 20 devices for each draft, also for the user's
        last 1,000 deleted drafts.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: A new version of the draft with the revision `rev`.
              required: [room_id, rev, content]
              properties:
                room_id: {$ref: "#/components/schemas/RoomRef"}
                thread_seq: {type: [integer, "null"], format: int64, minimum: 1, description: The root message of the thread.}
                rev: {type: integer, format: int64, minimum: 0, description: "The current revision, or 0 if there is no draft."}
                content: {type: string}
                quote_seq: {type: [integer, "null"], format: int64, minimum: 1}
                in_room: {type: [boolean, "null"], default: false}
                confirm: {type: [boolean, "null"], default: false}
                poll:
                  type: [object, "null"]
                  required: [options, multiple, anonymous]
                  properties:
                    question: {type: [string, "null"]}
                    options: {type: array, maxItems: 100, items: {type: string}}
                    multiple: {type: boolean}
                    anonymous: {type: boolean}
                file_ids:
                  type: [array, "null"]
                  maxItems: 20
                  description: The caller's unsent files in this room. They do not expire while the draft has them. Other IDs are dropped.
                  items: {$ref: "#/components/schemas/Id"}
                device_id: {type: [string, "null"], description: Identifies the writer. It has the format of a session's device ID.}
                write_seq: {type: [integer, "null"], format: int64, minimum: 0, description: Increases with each write of the device.}
            examples:
              typical:
                value: {room_id: "18236051738700", rev: 0, content: The office is closed on, device_id: laptop, write_seq: 1}
      responses:
        "200":
          description: The current draft. If there is none, it is empty and `rev` is 0.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Draft"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/DraftChanged"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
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
  /saved:
    get:
      operationId: listSaved
      x-permission: read
      tags: [messages]
      summary: List saved messages
      description: |
        Returns the caller's saved messages, most recently saved first. Deleted messages and messages in rooms that the caller has left
        are omitted.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of messages in their current state.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SavedMessageList"}
              examples:
                none:
                  value: {messages: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /saved/{message_id}:
    parameters:
      - $ref: "#/components/parameters/MessageId"
    put:
      operationId: saveMessage
      x-permission: write
      tags: [messages]
      summary: Save a message
      description: |
        Saved messages are private to the caller. Saving a message again does not change its position in the list. Returns 409 `deleted`
        if the message has been deleted.

        With `remind_at`, the server sends one push notification within 5 seconds of that time. It then replaces `remind_at` with
        `reminded_at` and moves the message to the top of the list.

        To undo a removal, send the `position`, `remind_at` and `reminded_at` that `GET /saved` returned. A restored `reminded_at` causes
        no notification. A restored `remind_at` that has passed causes one at once.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SaveRequest"}
            examples:
              typical:
                value: {remind_at: "2027-05-01T00:00:00.000Z"}
              restore:
                value: {remind_at: "", reminded_at: "2026-05-01T00:00:00.000Z", position: 41}
      responses:
        "204": {description: The message is saved.}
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
    delete:
      operationId: unsaveMessage
      x-permission: write
      tags: [messages]
      summary: Remove a saved message
      responses:
        "204": {description: The message is no longer saved.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/streams:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: startStream
      x-permission: write
      tags: [messages]
      summary: Start a streamed answer
      description: |
        Only for bots. Commits a placeholder message with `streaming: true`. A retry with the same `client_id` returns the same message.
        The server ends the stream after `streams.idle-timeout` without an append, and at the first append after 30 minutes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/StreamStart"}
            examples:
              answer:
                value: {client_id: 0b6f3c1e-52d4-4c7a-9a41-6e0d8f2b7c35}
      responses:
        "201":
          description: The placeholder.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/streams/{seq}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: getStream
      x-permission: read
      tags: [messages]
      summary: Get the text of a streamed answer
      description: |
        Returns the text so far, or the content of a message that is not streaming. Watch the room first to receive the following
        `$stream` events.
      responses:
        "200":
          description: The text.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StreamProgress"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/streams/{seq}/append:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: appendStream
      x-permission: write
      tags: [messages]
      summary: Append to a streamed answer
      description: |
        Sends a piece to the members who watch the room, without storing it. Text that the server already has is skipped, so a retry is
        safe. The whole text can have 32 KiB in UTF-8. A rejected piece leaves the stream open.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/StreamPiece"}
            examples:
              answer:
                value: {offset: 0, text: "The build "}
      responses:
        "200":
          description: The piece was appended.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StreamLength"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/StreamConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/streams/{seq}/finish:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: finishStream
      x-permission: write
      tags: [messages]
      summary: Finish a streamed answer
      description: |
        Stores the final text, without marking the message as edited. Idempotent. With `content`, it also replaces an interrupted text.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/StreamFinish"}
            examples:
              answer:
                value: {content: The build has passed.}
      responses:
        "200":
          description: The final message.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Message"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/StreamConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/bot-status:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    put:
      operationId: setBotStatus
      x-permission: write
      tags: [messages]
      summary: Show the status of a bot
      description: |
        Only for bots. Sends a `$status` event to the members who watch the room, and a `typing` frame. The status is not stored.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BotStatus"}
            examples:
              answer:
                value: {text: is thinking…}
      responses:
        "204":
          description: The status was published.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/agent-threads:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listAgentThreads
      x-permission: read
      tags: [messages]
      summary: List the thread titles and suggested prompts of bots
      description: |
        Returns the 200 newest threads that a bot has described with Slack's agent methods, and the prompts of the room. After a change,
        members who watch the room receive an `$agent` event.
      parameters:
        - {name: thread_seq, in: query, description: Returns only this thread and its prompts., schema: {type: integer, format: int64, minimum: 1}}
      responses:
        "200":
          description: The threads, newest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentThreads"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/buttons/{button_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
      - name: button_id
        in: path
        required: true
        schema: {type: string}
    post:
      operationId: pressButton
      x-permission: write
      tags: [messages]
      summary: Press a message button
      description: |
        Sends a request to the bot or integration that posted the message, in the same way as for a slash command. Each press sends a
        separate request with this body:

        `{"type": "button", "timestamp", "data": {room_id, seq, message_id, button, label, content, user_id, username, display_name}}`

        The integration responds with an empty body or with `{text?, message?: {content?, buttons?}}`. `text` is shown only to the
        caller. `message` updates the original message: the text is kept if `content` is omitted, and buttons that are not listed are
        removed.

        Returns 404 if the button no longer exists.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
        - $ref: "#/components/parameters/AskConfirmation"
        - $ref: "#/components/parameters/InteractionTab"
      responses:
        "200":
          description: The integration's reply to the caller.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BotAnswer"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "502": {$ref: "#/components/responses/BotFailed"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/ephemeral-messages:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: sendEphemeralMessage
      x-permission: write
      tags: [messages]
      summary: Send an ephemeral message
      description: |
        Sends a message to the open connections of one member, as an `ephemeral` frame. It is not stored, so a member who is offline
        never receives it. It counts toward the sender's message rate limit.

        Returns 403 unless the caller is a bot, and 404 if the recipient is not a member of the room.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EphemeralMessageRequest"}
            examples:
              text:
                value: {user_id: "18236051738624", content: Your build failed.}
      responses:
        "200":
          description: The message was published.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SentEphemeralMessage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/ephemeral-messages/buttons:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: pressEphemeralButton
      x-permission: write
      tags: [messages]
      summary: Press a button of an ephemeral message
      description: |
        Calls the bot as for a stored message, with `ephemeral_id` instead of `seq`, `message_id` and `content`. A `message` in the
        bot's response replaces the ephemeral message, or removes it if `content` is omitted.

        Returns 404 if the caller is not the recipient, the message is more than 24 hours old, the bot has left the room, or its token
        was replaced.
      parameters:
        - $ref: "#/components/parameters/AskConfirmation"
        - $ref: "#/components/parameters/InteractionTab"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EphemeralButtonPress"}
            examples:
              press:
                value: {button_token: token-from-the-frame, button_id: retry}
      responses:
        "200":
          description: The integration's reply to the caller.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BotAnswer"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "502": {$ref: "#/components/responses/BotFailed"}
        "503": {$ref: "#/components/responses/Busy"}
  /block-images/{token}:
    parameters:
      - {name: token, in: path, required: true, description: The signed token from the `url` of an image element., schema: {type: string}}
      - {name: key, in: query, description: "The reader's key, which the URL in a message includes.", schema: {type: string}}
    get:
      operationId: getBlockImage
      x-permission: public
      tags: [messages]
      summary: Get an image of a block
      description: |
        Returns an image for use in an `img` element, for as long as its message or view shows it. The server downloads and re-encodes an
        external image on demand, and returns 404 if that fails.

        The URL in a message or a view has a `key` that works for one to two hours, and ends with the reader's access. Live frames and `last_message`
        have no key. Without a current key, a message's image needs a member's access token once the message is an hour old, or any reader has
        signed out or lost access. A view's image needs its user's token.
        After a 404, read the message again to get a new URL.
      security: []
      responses:
        "200":
          description: A PNG, JPEG, GIF or WebP image.
          content:
            image/png:
              schema: {type: string, format: binary}
            image/jpeg:
              schema: {type: string, format: binary}
            image/gif:
              schema: {type: string, format: binary}
            image/webp:
              schema: {type: string, format: binary}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/actions:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: sendAction
      x-permission: write
      tags: [messages]
      summary: Use a control of a message
      description: |
        Sends the use of a control in `blocks` to the message's bot, with the limits of a slash command. Show the control's `confirm`
        dialog first. Returns 404 if the control no longer exists, and 422 for values that it does not offer.
      parameters:
        - $ref: "#/components/parameters/ExpectedMessageId"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BlockAction"}
            examples:
              example:
                value: {control_id: c1, values: [o2]}
      responses:
        "200":
          description: The bot's reply to the caller.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BotAnswer"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "502": {$ref: "#/components/responses/BotFailed"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/ephemeral-messages/actions:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: sendEphemeralAction
      x-permission: write
      tags: [messages]
      summary: Use a control of an ephemeral message
      description: Works as for a stored message. Returns 404 if the caller is not the recipient or the message is more than 24 hours old.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EphemeralBlockAction"}
            examples:
              example:
                value: {button_token: token-from-the-frame, control_id: c1}
      responses:
        "200":
          description: The bot's reply to the caller.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BotAnswer"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "502": {$ref: "#/components/responses/BotFailed"}
        "503": {$ref: "#/components/responses/Busy"}
  /shortcuts:
    get:
      operationId: listShortcuts
      x-permission: user_read
      tags: [messages]
      summary: List bot shortcuts
      description: Returns the shortcuts of the active Slack bots that the caller has not blocked. A guest needs a room in common with the bot.
      responses:
        "200":
          description: The shortcuts.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Shortcuts"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /bots/{user_id}/shortcuts:
    parameters:
      - $ref: "#/components/parameters/UserId"
    post:
      operationId: runShortcut
      x-permission: user_read_write
      tags: [messages]
      summary: Run a bot shortcut
      description: |
        Calls the bot, with the limits of a slash command. A message shortcut sends that message to the bot, even if the bot is not a
        member of the room. The caller must be one.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ShortcutRun"}
            examples:
              example:
                value: {callback_id: new_ticket}
      responses:
        "204":
          description: The bot has acknowledged the shortcut.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "502": {$ref: "#/components/responses/BotFailed"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/commands:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listCommands
      x-permission: read
      tags: [rooms]
      summary: List slash commands
      description: Returns the commands of the room's bots, followed by those that Slack bots offer in every conversation.
      responses:
        "200":
          description: The commands.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Commands"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: runCommand
      x-permission: user_write
      tags: [rooms]
      summary: Run a slash command
      description: |
        Immediately sends a request to the bot's `url`, signed according to [Standard Webhooks](https://www.standardwebhooks.com), with
        this body:

        `{"type": "command", "timestamp", "data": {room_id, user_id, username, display_name, command, text}}`

        The bot must respond within 5 seconds with a 2xx status and either an empty body or `{text?, to?, buttons?}`. Any other result
        returns 502. By default, `text` is shown only to the caller and is not stored. With `"to": "room"`, it is posted as a message
        from the bot and can have `buttons`.

        A user can trigger 5 requests to bots and integrations per second, with a burst of 30. Each server allows at most 8 pending
        requests per user and 24 per bot, and returns 503 beyond that.
      parameters:
        - $ref: "#/components/parameters/InteractionTab"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CommandRequest"}
            examples:
              deploy:
                value: {name: deploy, text: staging}
      responses:
        "200":
          description: The bot's reply to the caller.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BotAnswer"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "502": {$ref: "#/components/responses/BotFailed"}
        "503": {$ref: "#/components/responses/Busy"}
  /views:
    get:
      operationId: listViews
      x-permission: user_read
      tags: [messages]
      summary: List open modals
      description: |
        Returns the views that Slack bots have opened for the caller, oldest first. Show the last one. Fetch them again after a `state`
        frame with `views`.
      parameters:
        - name: tab_id
          in: query
          description: The `tab_id` of the interactions that opened the modals. Omit it if they had none.
          schema: {type: string}
      responses:
        "200":
          description: At most 12 views.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ViewList"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /views/{view_id}/actions:
    parameters:
      - $ref: "#/components/parameters/ViewId"
    post:
      operationId: sendViewAction
      x-permission: user_write
      tags: [messages]
      summary: Use a control in a view
      description: |
        Sends `block_actions` to the bot of a modal or Home tab, and waits up to 5 seconds for its acknowledgment.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BlockAction"}
            examples:
              example:
                value: {control_id: c1}
      responses:
        "204":
          description: The bot acknowledged the action.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "502": {$ref: "#/components/responses/BotFailed"}
        "503": {$ref: "#/components/responses/Busy"}
  /views/{view_id}/submit:
    parameters:
      - $ref: "#/components/parameters/ViewId"
    post:
      operationId: submitView
      x-permission: user_write
      tags: [messages]
      summary: Submit a modal
      description: |
        Checks the values, sends `view_submission` to the bot, and applies its response, which can close, replace or add a view.
        After an error, the view stays open.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ViewSubmission"}
            examples:
              example:
                value: {version: 1, state: {c1: [The disk is full]}}
      responses:
        "200":
          description: The validation errors of the server or the bot, if any.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ViewSubmissionResult"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/ViewChanged"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "502": {$ref: "#/components/responses/BotFailed"}
        "503": {$ref: "#/components/responses/Busy"}
  /views/{view_id}/close:
    parameters:
      - $ref: "#/components/parameters/ViewId"
    post:
      operationId: closeView
      x-permission: user_write
      tags: [messages]
      summary: Close a modal
      description: |
        Closes a view, even if its bot is offline. Sends `view_closed` if the bot requested it.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ViewClosing"}
            examples:
              example:
                value: {all: true}
      responses:
        "204":
          description: The view is closed.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /bots/{user_id}/home:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: getBotHome
      x-permission: user_read
      tags: [messages]
      summary: Get a bot's Home tab
      description: |
        All flags are false unless the account is a Slack bot that the caller may use. Fetch it again after a `state` frame with `home`.
      responses:
        "200":
          description: The bot's tabs, and the caller's Home view if the bot has published one.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BotHome"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: openBotTab
      x-permission: user_write
      tags: [messages]
      summary: Open a bot's tab
      description: |
        Queues `app_home_opened` for a Slack bot. Returns 404 if the caller has no direct room with it. Creating that room reports the
        Messages tab, so `messages` is ignored for the first 5 seconds.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/OpenedBotTab"}
            examples:
              example:
                value: {tab: home}
      responses:
        "204":
          description: The event is queued if the bot subscribes to it.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/call:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: getCall
      x-permission: read
      tags: [calls]
      summary: Get the call of a room
      description: |
        A room has at most one call. Returns 404 if it has none. WebSocket connections with the `calls` feature receive the same state
        in `call` frames.
      responses:
        "200":
          description: The call.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Call"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: joinCall
      x-permission: write
      tags: [calls]
      summary: Start or join a call
      description: |
        Joins the room's call, or starts one if there is none. Concurrent requests result in one call. Any member can join, but starting
        returns 403 unless the caller may post in the room. Participants then exchange `signal` frames to connect by WebRTC.

        Starting a call counts as a message for slow mode, and can return 429.

        In a direct room or a group, a new call rings the other members for 45 seconds, or until they join or decline. It does not ring
        a member who is in quiet hours, has muted the room or has blocked the caller. A call in a channel never rings.

        A participant is removed 30 seconds after their connection closes. After reconnecting, join again with the new `session_id` and
        the `call_id`: the new session replaces the old one of the same device. Repeating a request only renews the TURN credentials.
        Participants are also removed when they leave the room or are deactivated. Archiving or deleting the room ends the call, and so
        does a block in a direct room.

        Requests are limited to one per second per user, with a burst of 120.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CallJoin"}
            examples:
              start:
                value: {session_id: gw1-42}
              answer:
                value: {session_id: gw1-42, call_id: "18236051738900"}
              meeting:
                value: {session_id: gw1-42, meeting: true}
      responses:
        "200":
          description: The caller is a participant.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/JoinedCall"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/CallFull"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/call/leave:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: leaveCall
      x-permission: write
      tags: [calls]
      summary: Leave a call
      description: |
        Removes one of the caller's sessions from the call, even if its connection has closed. Any other session is ignored. When the last
        participant leaves, the call ends, and the server posts a message of the type `call` as the user who started it.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CallLeave"}
            examples:
              leave:
                value: {session_id: gw1-42}
      responses:
        "204": {description: The caller is not in the call with this session.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/call/decline:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: declineCall
      x-permission: write
      tags: [calls]
      summary: Decline a call
      description: |
        Stops the ringing on all devices of the user. The call continues, and the user can still join it. Has no effect if no call rings.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CallDecline"}
            examples:
              decline:
                value: {call_id: "18236051738900"}
      responses:
        "204": {description: The call does not ring for the user.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/calls/relay:
    get:
      operationId: getCallRelay
      x-permission: admin_manage
      tags: [administration]
      summary: Get credentials to test the TURN relay
      description: |
        Returns the STUN and TURN servers that participants receive, with new credentials. The server does not contact them.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The configured servers.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CallRelay"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/files:
    get:
      operationId: countOwnFiles
      x-permission: user_read
      tags: [users]
      summary: Get the current user's storage usage
      description: Counts the files that the caller has uploaded to all rooms.
      responses:
        "200":
          description: The current storage usage.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StoredFiles"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/files:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: sendFile
      x-permission: write
      tags: [files]
      summary: Upload a file
      description: |
        Send the raw bytes, or a `multipart/form-data` form with one file part. Then attach the file to a message with `file_ids`. Until
        it is attached, only the uploader can access it. An unattached file is deleted after a day.

        An upload has no overall time limit, but 30 seconds without data returns 408. So does a lasting rate below 1 KB per second.
        The `max_file_size` setting limits the file size.
        `file_quota` and `file_quota_per_person` limit total storage, including uploads in progress. Exceeding any of them returns 413.

        The server detects the file type from the content. It removes GPS locations from the Exif and XMP metadata of images (in any XMP
        namespace) and from the metadata of MP4 and QuickTime videos. It does not remove GPS tracks inside a video stream, tags of other
        video formats, or place names in captions. `size` is the size of the stored file.

        To verify the upload, send `Content-Digest: sha-256=:…:` (RFC 9530). A mismatch returns 422.
      parameters:
        - name: name
          in: query
          description: |
            The file name. Defaults to the `filename` of a multipart form. The server stores the name in Unicode NFC, with these
            changes:

            - Only the last segment of a path is kept.
            - Control characters, including bidirectional controls, are removed.
            - A name longer than 255 characters is shortened before its extension.
            - A blank name, `.` and `..` become `file`.

            A name can contain characters such as `:` or `?`, so sanitize it before you write it to disk.
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
          "*/*":
            schema: {type: string, format: binary}
      responses:
        "201":
          description: The file is stored durably.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/File"}
              examples:
                picture:
                  value: {file_id: "18236051738900", name: 花見.jpg, content_type: image/jpeg, size: 2411724, width: 4032, height: 3024}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/FileTooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    get:
      operationId: listFiles
      x-permission: read
      tags: [files]
      summary: List a room's files
      description: Files are sorted by message, newest first.
      parameters:
        - $ref: "#/components/parameters/Cursor"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: Up to `limit` files.
          content:
            application/json:
              schema:
                type: object
                required: [files]
                properties:
                  files:
                    type: array
                    maxItems: 200
                    items: {$ref: "#/components/schemas/SentFile"}
                  next_cursor: {type: string}
              examples:
                files:
                  value:
                    files:
                      - file_id: "18236051738900"
                        name: 花見.jpg
                        content_type: image/jpeg
                        size: 2411724
                        width: 4032
                        height: 3024
                        seq: 12
                        user_id: "18236051738625"
                        timestamp: "2026-05-01T12:00:00.123Z"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/uploads:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: beginUpload
      x-permission: write
      tags: [files]
      summary: Start a resumable upload
      description: |
        Implements [tus 1.0](https://tus.io/protocols/resumable-upload) with the creation, creation-with-upload, expiration and
        termination extensions. Standard tus clients work unchanged if they send the token in a header.

        Continue the upload at the URL in `Location`, on any server of a cluster. The upload is complete when a response includes
        `Kodama-File-Id`. The file then behaves like one from `POST /rooms/{room_id}/files`.

        An upload expires after a day without new data. The server keeps each user's 200 most recent uploads.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
        - {name: Upload-Length, in: header, required: true, description: The size of the file in bytes., schema: {type: integer, format: int64, minimum: 0}}
        - name: Upload-Metadata
          in: header
          description: Pairs of a key and a Base64 value, separated by commas. The server reads only `filename`.
          schema: {type: string, maxLength: 4096, example: filename YS50eHQ=}
      requestBody:
        content:
          application/offset+octet-stream:
            schema: {type: string, format: binary}
      responses:
        "201":
          description: |
            The upload is created. If `Kodama-File-Id` is present, it is already complete, as is always the case for an empty file.
          headers:
            Location: {schema: {type: string}}
            Upload-Offset: {schema: {type: string}}
            Upload-Expires: {schema: {type: string}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/OtherOffset"}
        "412": {$ref: "#/components/responses/OtherVersion"}
        "413": {$ref: "#/components/responses/FileTooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/uploads/{upload_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - name: upload_id
        in: path
        required: true
        description: The upload ID from the `Location` header. Only the user who started the upload can access it.
        schema: {type: string, example: "18236051738911"}
    head:
      operationId: resumeUpload
      x-permission: write
      tags: [files]
      summary: Get the offset of a resumable upload
      description: |
        `Upload-Offset` is the byte position at which to resume. This request cancels any request that is still writing to the upload,
        because an interrupted connection may not have closed yet.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
      responses:
        "200":
          description: The current offset. If `Kodama-File-Id` is present, the upload is complete.
          headers:
            Upload-Length: {schema: {type: string}}
            Upload-Offset: {schema: {type: string}}
            Upload-Expires: {schema: {type: string}}
        "401": {description: The token is missing or invalid. Responses to `HEAD` have no body.}
        "403": {description: The caller lacks permission.}
        "404": {description: The upload does not exist or is not visible to the caller.}
        "412": {description: The tus version is not supported.}
        "422": {description: The request is invalid.}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {description: An internal server error occurred.}
        "503": {description: The server is temporarily unavailable.}
    get:
      operationId: getUploadedFile
      x-permission: read
      tags: [files]
      summary: Get the result of a resumable upload
      description: |
        Returns the same response as `POST /rooms/{room_id}/files`. Returns 404 until the upload is complete. The result is then
        available for a day.
      responses:
        "200":
          description: The file.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/File"}
              examples:
                picture:
                  value: {file_id: "18236051738900", name: 花見.jpg, content_type: image/jpeg, size: 2411724, width: 4032, height: 3024}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OtherOffset"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: continueUpload
      x-permission: write
      tags: [files]
      summary: Continue a resumable upload
      description: |
        Appends data at `Upload-Offset`, which must equal the current offset (otherwise 409). Received data is kept even if the request
        is interrupted. After 30 seconds without data, the request returns 408. A newer request replaces an older one that has stalled.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
        - {name: Upload-Offset, in: header, required: true, description: The position of the data in bytes., schema: {type: integer, format: int64, minimum: 0}}
      requestBody:
        content:
          application/offset+octet-stream:
            schema: {type: string, format: binary}
      responses:
        "204":
          description: The data is stored. If `Kodama-File-Id` is present, the upload is complete.
          headers:
            Upload-Offset: {schema: {type: string}}
            Upload-Expires: {schema: {type: string}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/OtherOffset"}
        "412": {$ref: "#/components/responses/OtherVersion"}
        "413": {$ref: "#/components/responses/FileTooLarge"}
        "415": {$ref: "#/components/responses/OtherType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: continueUploadByPost
      x-permission: write
      tags: [files]
      summary: Send an upload request with a method override
      description: For clients behind a proxy that blocks `PATCH`.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
        - {name: X-HTTP-Method-Override, in: header, required: true, description: The intended method., schema: {type: string, enum: [PATCH, HEAD, DELETE]}}
        - {name: Upload-Offset, in: header, description: The position of the data in bytes. Required for `PATCH`., schema: {type: integer, format: int64, minimum: 0}}
      requestBody:
        content:
          application/offset+octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200": {description: The response to `HEAD`.}
        "204": {description: The response to `PATCH` or `DELETE`.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/OtherOffset"}
        "412": {$ref: "#/components/responses/OtherVersion"}
        "413": {$ref: "#/components/responses/FileTooLarge"}
        "415": {$ref: "#/components/responses/OtherType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: endUpload
      x-permission: write
      tags: [files]
      summary: Cancel a resumable upload
      description: Deletes the data received so far. If the upload is already complete, the resulting file is kept.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
      responses:
        "204": {description: The upload is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "412": {$ref: "#/components/responses/OtherVersion"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /files/links:
    post:
      operationId: linkFiles
      x-permission: read
      tags: [files]
      summary: Create signed file URLs
      description: |
        Returns URLs that work without a token, for `img` and `video` elements and for downloads. Each URL is specific to the caller and
        is valid for at least an hour. Requests within the same hour return the same URL, so browsers can cache the file. Files that the
        caller cannot access are omitted.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [file_ids]
              properties:
                file_ids: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/Id"}}
                preview: {type: boolean, description: Also links the files of public channels that the caller may preview.}
            examples:
              one: {value: {file_ids: ["18236051738900"]}}
              preview: {value: {file_ids: ["18236051738900"], preview: true}}
      responses:
        "200":
          description: The signed URLs on this server.
          content:
            application/json:
              schema:
                type: object
                required: [links]
                properties:
                  links:
                    type: array
                    maxItems: 200
                    items:
                      type: object
                      required: [file_id, url, expires_at]
                      properties:
                        file_id: {$ref: "#/components/schemas/Id"}
                        url: {type: string, description: A path on the server or an absolute URL.}
                        preview_url: {type: string, description: The URL of the smallest thumbnail. Its `preview` parameter can be changed to any width in the file's `preview` list.}
                        expires_at: {$ref: "#/components/schemas/Timestamp"}
                        has_transcript: {type: boolean, description: True if the file is a voice message with a stored transcript. Otherwise absent.}
              examples:
                one:
                  value:
                    links:
                      - file_id: "18236051738900"
                        url: /api/v1/files/18236051738900?key=18236051738625.1777644000.q83vEjRWeJCrze8SNFZ4kA
                        expires_at: "2026-05-01T14:00:00.000Z"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /files/{file_id}:
    parameters:
      - name: file_id
        in: path
        required: true
        description: The file ID. A malformed ID returns 404.
        schema: {type: string, example: "18236051738900"}
    get:
      operationId: getFile
      x-permission: public
      tags: [files]
      summary: Download a file
      description: |
        Authenticate with a token, or use a signed URL from `POST /files/links`. Returns the whole file, or a single range if `Range` is
        set.

        Images, audio, video, PDF and plain text are served inline, with a content security policy that blocks scripts. All other types
        are served as downloads. The type is detected from the content, never taken from the uploader.
      security: [{}, {access_token: []}]
      parameters:
        - name: key
          in: query
          description: |
            The signature from a URL returned by `POST /files/links`. Returns 403 after it expires or after the credential that
            requested it is revoked.
          schema: {type: string}
        - name: preview
          in: query
          description: |
            Returns a thumbnail of this width, which must be in the file's `preview` list. The thumbnail is a JPEG, rotated according to
            the camera orientation. For a PDF, it shows the first page.
          schema: {type: integer, format: int64, minimum: 0}
        - name: unjoined
          in: query
          description: Also serves a file of a public channel that the caller may preview. Signed URLs include it where it is needed.
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: The whole file.
          headers:
            ETag: {schema: {type: string}}
            Accept-Ranges: {schema: {type: string, const: bytes}}
          content:
            "*/*":
              schema: {type: string, format: binary}
        "206":
          description: The requested range.
          headers:
            Content-Range: {schema: {type: string}}
          content:
            "*/*":
              schema: {type: string, format: binary}
        "302":
          description: |
            A redirect to the file's storage location, for signed URL requests from clients that can reach it. The target URL is valid
            for at least 30 minutes.
          headers:
            Location: {schema: {type: string, format: uri}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "416": {$ref: "#/components/responses/RangeNotSatisfiable"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: deleteFile
      x-permission: write
      tags: [files]
      summary: Delete an unattached file
      responses:
        "204": {description: The file is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/FileTaken"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/uploads/test:
    post:
      operationId: testVirusScanner
      x-permission: admin_manage
      tags: [administration]
      summary: Test the virus scanner
      description: Scans harmless data with the current `uploads.*` settings, overridden by `values`. Stores nothing.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfigChange"}
            examples:
              saved:
                value: {values: {}}
      responses:
        "200":
          description: The result of the test.
          content:
            application/json:
              schema:
                type: object
                description: The result of a test of the virus scanner.
                required: [ok, detail, reports_limits]
                properties:
                  ok: {type: boolean, description: Whether the scan succeeded.}
                  detail: {type: string, description: What failed and what to check. Empty on success.}
                  reports_limits: {type: boolean, description: "Whether clamd reports files that exceed its limits (`AlertExceedsMax`), instead of passing them."}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/files:
    get:
      operationId: countFiles
      x-permission: admin_read
      tags: [administration]
      summary: Get the server's storage usage
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The current storage usage.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StoredFiles"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /emoji:
    get:
      operationId: listEmoji
      x-permission: read
      tags: [files]
      summary: List custom emoji
      description: |
        Returns custom emoji sorted by name. Users write `:name:` in messages and reactions. If the emoji is deleted, the text `:name:`
        is shown instead.
      responses:
        "200":
          description: All custom emoji.
          content:
            application/json:
              schema:
                type: object
                required: [emoji]
                properties:
                  emoji:
                    type: array
                    description: Sorted by name.
                    items: {$ref: "#/components/schemas/Emoji"}
                  may_add: {type: boolean, x-const: true, description: Present if the caller can add custom emoji.}
              examples:
                one:
                  value: {emoji: [{name: 了解です, url: /api/v1/emoji/pictures/q83vEjRWeJCrze8SNFZ4kA, user_id: "18236051738624"}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /emoji/{name}:
    parameters:
      - name: name
        in: path
        required: true
        description: |
          The emoji name: 2 to 30 letters or digits of any script, `_`, `+` or `-`, including at least one letter. Uppercase letters are
          converted to lowercase, and full-width characters to half-width.
        schema: {type: string}
    put:
      operationId: putEmoji
      x-permission: user_write
      tags: [files]
      summary: Add or replace a custom emoji
      description: |
        Send a PNG, JPEG, WebP or GIF image of at most 256 KiB as the request body. The server detects the format from the content,
        scales the image down and removes its metadata. Animation is preserved. An animated image larger than 512 pixels on a side
        returns 413.

        The `emoji` setting controls whether users other than administrators can add emoji. Users can change only their own emoji
        (otherwise 403), and administrators can change any. A server can have at most 2,000 custom emoji.
      requestBody:
        required: true
        content:
          "image/*":
            schema: {type: string, format: binary}
      responses:
        "200":
          description: The custom emoji.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Emoji"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: deleteEmoji
      x-permission: user_write
      tags: [files]
      summary: Delete a custom emoji
      responses:
        "204": {description: The emoji is deleted or did not exist.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /emoji/pictures/{picture_id}:
    parameters:
      - name: picture_id
        in: path
        required: true
        schema: {type: string, maxLength: 64}
    get:
      operationId: getEmojiPicture
      x-permission: public
      tags: [files]
      summary: Get a custom emoji image
      description: Returns the image for use in an `img` element. No token is required. Returns 404 after the image is replaced.
      security: []
      responses:
        "200":
          description: The emoji image.
          headers:
            Cache-Control: {schema: {type: string, const: "private, max-age=31536000, immutable"}}
          content:
            "image/*":
              schema: {type: string, format: binary}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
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
  /push:
    get:
      operationId: getPush
      x-permission: user_read
      tags: [notifications]
      summary: Get the push notification configuration
      responses:
        "200":
          description: The supported subscription types and the VAPID public key for Web Push.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PushOffer"}
              examples:
                browsers:
                  value:
                    kinds: [webpush]
                    vapid_public_key: BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /devices:
    get:
      operationId: listDevices
      x-permission: user_read
      tags: [notifications]
      summary: List devices
      description: Returns the caller's devices that are signed in or subscribed to push notifications, sorted by ID.
      responses:
        "200":
          description: The devices.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Devices"}
              examples:
                two:
                  value:
                    devices:
                      - {device_id: laptop, signed_in_at: "2026-05-01T12:00:00.123Z", push: null}
                      - {device_id: phone-1, signed_in_at: "2026-05-01T12:00:00.123Z", push: fcm}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /devices/{device_id}/push:
    parameters:
      - $ref: "#/components/parameters/DeviceId"
    put:
      operationId: subscribeDevice
      x-permission: user_read_write
      tags: [notifications]
      summary: Subscribe a device to push notifications
      description: |
        Creates or replaces the device's push subscription. The device is notified of messages that none of the user's devices has
        displayed within a few seconds. If another device or user has the same push endpoint or token, that subscription is removed.
        Only a user's 20 most recently subscribed devices are notified.

        The subscription ends when the device's session ends, when the caller unsubscribes, or when the push service reports that the
        device no longer exists.

        A Web Push endpoint must use `https` and have a public address, unless the server's settings allow others. Any other endpoint
        receives no notifications.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PushSubscription"}
            examples:
              browser:
                value:
                  kind: webpush
                  subscription:
                    endpoint: https://push.example.net/push/JzLQ3raZJfFBR0aqvOMsLrt54w4rJUsV
                    keys:
                      p256dh: BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4
                      auth: BTBZMqHH6r4Tts7J_aSIgg
                  language: ja
              android:
                value: {kind: fcm, subscription: {token: "fMEP0vJqS0:APA91bHqX", payload: data}}
      responses:
        "204": {description: The device is subscribed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: unsubscribeDevice
      x-permission: user_write
      tags: [notifications]
      summary: Unsubscribe a device from push notifications
      responses:
        "204": {description: The device is unsubscribed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications:
    get:
      operationId: getNotificationSettings
      x-permission: user_read
      tags: [notifications]
      summary: Get notification settings
      responses:
        "200":
          description: The caller's default settings, which apply to rooms without an override.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NotificationSettings"}
              examples:
                never_set:
                  value: {level: all, quiet_hours: null}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: putNotificationSettings
      x-permission: user_write
      tags: [notifications]
      summary: Update notification settings
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NotificationSettings"}
            examples:
              nights_off:
                value: {level: mentions, quiet_hours: {from: "22:00", to: "07:00", time_zone: Asia/Tokyo, days: [6, 7]}}
      responses:
        "204": {description: The settings are updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /push/test:
    post:
      operationId: sendTestNotification
      x-permission: user_write
      tags: [notifications]
      summary: Send a test notification
      description: |
        Sends a push notification to each of the caller's subscribed devices, regardless of notification settings, and waits up to 15
        seconds for the push services. It is not retried. Limited to 3 at once, then one every 20 seconds.
      responses:
        "200":
          description: The result for each subscribed device.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TestNotificationResult"}
              examples:
                typical:
                  value: {devices: [{device_id: phone, push: fcm, outcome: accepted}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/delivery:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: getMessageDelivery
      x-permission: user_read
      tags: [notifications]
      summary: Get the delivery report of a message
      description: |
        Explains whether the caller was notified of a message of the last three days, and why.
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MessageDelivery"}
              examples:
                typical:
                  value: {room_id: "5", seq: 12, author_id: "7", stored_at: "2026-05-01T12:00:00.000Z", read: false, status: muted, devices: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/deliveries:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listUserDeliveries
      x-permission: admin_read
      tags: [notifications]
      summary: List a user's delivery reports
      security: [{access_token: []}, {api_key: []}]
      description: |
        Returns the reports of the 20 newest messages that others sent to the user's rooms in the last three days, newest first. With
        `room_id` and `seq`, returns the report of that message. Reports never contain message content.
      parameters:
        - {name: room_id, in: query, description: Only messages of this room., schema: {$ref: "#/components/schemas/RoomRef"}}
        - {name: seq, in: query, description: Only this message. Requires `room_id`., schema: {$ref: "#/components/schemas/Seq"}}
      responses:
        "200":
          description: The reports.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MessageDeliveryList"}
              examples:
                typical:
                  value: {deliveries: [{room_id: "5", seq: 12, author_id: "7", stored_at: "2026-05-01T12:00:00.000Z", read: false, status: muted, devices: []}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications/keywords:
    put:
      operationId: putNotificationKeywords
      x-permission: user_write
      tags: [notifications]
      summary: Set notification keywords
      description: |
        Replaces the caller's keywords. Another user's new or edited message that contains one counts as a mention in `GET /mentions`,
        in the room's unread mentions, and for push notifications and email. The message's own `mentions` do not change. The server matches
        shortly after delivery, and then sends a `state` frame with `changed: mentions`.
        Matching ignores case, width, accents and the difference between hiragana and katakana. In scripts with spaces, only whole words
        match. Accents must match in a keyword with `ñ` or a Vietnamese letter, or with at most three letters.
        Keywords that match the same texts are stored once.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [keywords]
              properties:
                keywords: {type: array, maxItems: 50, items: {type: string, minLength: 1, maxLength: 50}}
            examples:
              typical:
                value: {keywords: [deploy, 障害]}
      responses:
        "204": {description: The setting is updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications/pause:
    put:
      operationId: pauseNotifications
      x-permission: user_write
      tags: [notifications]
      summary: Pause notifications
      description: |
        Until the given time, messages cause no push notification and calls do not ring. Email and reminders wait for the end of the pause.
        The time must be at most a year from now. A past time ends the pause.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [until]
              properties:
                until: {type: string, format: date-time}
            examples:
              typical:
                value: {until: "2026-05-01T13:00:00Z"}
      responses:
        "204": {description: The setting is updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: resumeNotifications
      x-permission: user_write
      tags: [notifications]
      summary: Resume notifications
      responses:
        "204": {description: Notifications are not paused.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications/large-channels:
    put:
      operationId: putLargeChannelLevel
      x-permission: user_write
      tags: [notifications]
      summary: Set the notification level for large channels
      description: |
        Sets the level that replaces the caller's level `all` in channels with more than 100 members. A room's own level takes precedence.
        `default` keeps an existing value. Otherwise it stores `mentions`, or `all` if the caller has saved settings with the level `all`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [level]
              properties:
                level: {type: string, enum: [all, mentions, default]}
            examples:
              typical:
                value: {level: mentions}
      responses:
        "204": {description: The setting is updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications/email:
    get:
      operationId: getEmailNotificationSettings
      x-permission: user_read
      tags: [notifications]
      summary: Get email notification settings
      responses:
        "200":
          description: The settings.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EmailNotificationSettings"}
              examples:
                typical:
                  value: {enabled: true, available: true, language: en, language_tag: de, delay_s: 900}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: updateEmailNotificationSettings
      x-permission: user_write
      tags: [notifications]
      summary: Update email notification settings
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EmailNotificationChange"}
            examples:
              japanese:
                value: {enabled: true, language: ja}
      responses:
        "204": {description: The settings are updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/locale:
    put:
      operationId: setLocale
      x-permission: user_write
      tags: [users]
      summary: Report the device's language and time zone
      description: |
        Sets the language of the caller's email. Slack bots read both values in `users.info`. Other users see only the current UTC offset, in
        `GET /users/{user_id}/profile`.
        Call it when either value changes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DeviceLocale"}
            examples:
              tokyo:
                value: {language: ja, time_zone: Asia/Tokyo}
      responses:
        "204": {description: The values are stored.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /email/unsubscribe/{token}:
    parameters:
      - {name: token, in: path, required: true, description: The token from the email's unsubscribe link., schema: {type: string}}
    get:
      operationId: getUnsubscribePage
      x-permission: public
      tags: [notifications]
      summary: Get the unsubscribe page
      description: |
        Changes nothing, because mail scanners open links.
      security: [{}]
      responses:
        "200":
          description: A page that asks for confirmation.
          content:
            text/html:
              schema: {type: string}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: unsubscribeFromEmail
      x-permission: public
      tags: [notifications]
      summary: Unsubscribe from email notifications
      description: |
        One-click unsubscribe (RFC 8058). Mail providers send `List-Unsubscribe=One-Click` as a URL-encoded or multipart form. The
        token alone authorizes the request, and the body is ignored.
      security: [{}]
      responses:
        "200":
          description: Email notifications are turned off.
          content:
            text/html:
              schema: {type: string}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/notifications:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: getRoomNotificationSettings
      x-permission: user_read
      tags: [notifications]
      summary: Get room notification settings
      responses:
        "200":
          description: The caller's notification settings for this room.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RoomNotificationSettings"}
              examples:
                never_set:
                  value: {level: null, muted_until: null}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: putRoomNotificationSettings
      x-permission: user_write
      tags: [notifications]
      summary: Update room notification settings
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RoomNotificationSettings"}
            examples:
              muted:
                value: {muted_until: "2026-05-02T06:00:00Z"}
              mentions:
                value: {level: mentions}
      responses:
        "204": {description: The settings are updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/outgoing-webhooks:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get: &listOutgoingWebhooks
      operationId: listOutgoingWebhooks
      x-permission: user_read
      tags: [rooms]
      summary: List outgoing webhooks
      description: Requires the room owner or a room admin. Other members can use `GET /rooms/{room_id}/integrations`.
      responses:
        "200":
          description: The outgoing webhooks.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Listeners"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post: &createOutgoingWebhook
      operationId: createOutgoingWebhook
      x-permission: user_read_write
      tags: [rooms]
      summary: Create an outgoing webhook
      description: |
        The server posts each subsequent new or changed message to the URL as `{"type", "timestamp", "data"}`:

        - `type` is `message.created` or `message.changed`.
        - `timestamp` is when the message was sent or changed.
        - `data` is the message, in the format of `GET /rooms/{room_id}/messages`.

        Events are delivered in room order, at least once. They are signed with `secret` according to [Standard
        Webhooks](https://www.standardwebhooks.com). The secret is returned only once.

        A delivery fails if the status is not 2xx, or if no response arrives within 10 seconds. The server retries
        for a day and honors `Retry-After`, and later events wait. The event is then skipped and listed as a failed delivery.

        The caller becomes the webhook's owner. The webhook is paused if the receiver returns 410 or the owner loses access. A
        non-public address must be listed in `outbound.allowed-networks`. A room can have at most 20 outgoing webhooks.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedListener"}
            examples:
              archive:
                value: {url: "https://archive.example/hooks/chat"}
      responses:
        "201":
          description: The outgoing webhook, with its secret.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AddedListener"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/listeners:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      <<: *listOutgoingWebhooks
      operationId: listListeners
      deprecated: true
      description: Deprecated alias of `GET /rooms/{room_id}/outgoing-webhooks`.
    post:
      <<: *createOutgoingWebhook
      operationId: addListener
      deprecated: true
      description: Deprecated alias of `POST /rooms/{room_id}/outgoing-webhooks`.
  /rooms/{room_id}/outgoing-webhooks/{listener_id}:
    parameters: &outgoingWebhookParameters
      - $ref: "#/components/parameters/RoomId"
      - name: listener_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    delete: &deleteOutgoingWebhook
      operationId: deleteOutgoingWebhook
      x-permission: user_write
      tags: [rooms]
      summary: Delete an outgoing webhook
      responses:
        "204": {description: The outgoing webhook is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/listeners/{listener_id}:
    parameters: *outgoingWebhookParameters
    delete:
      <<: *deleteOutgoingWebhook
      operationId: removeListener
      deprecated: true
      description: Deprecated alias of `DELETE /rooms/{room_id}/outgoing-webhooks/{listener_id}`.
  /rooms/{room_id}/outgoing-webhooks/{listener_id}/confirm:
    parameters: *outgoingWebhookParameters
    post: &confirmOutgoingWebhook
      operationId: confirmOutgoingWebhook
      x-permission: user_read_write
      tags: [rooms]
      summary: Confirm an outgoing webhook
      description: |
        Makes the caller the webhook's owner. Requires the room owner or a room admin. A paused webhook resumes where it stopped, so it
        also receives the messages sent during the pause. The URL and secret are unchanged. The audit log records `listener_confirmed`.
        The request body is ignored.
      responses:
        "204": {description: The webhook is active and belongs to the caller.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/listeners/{listener_id}/confirm:
    parameters: *outgoingWebhookParameters
    post:
      <<: *confirmOutgoingWebhook
      operationId: confirmListener
      deprecated: true
      description: Deprecated alias of `POST /rooms/{room_id}/outgoing-webhooks/{listener_id}/confirm`.
  /rooms/{room_id}/integrations:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listIntegrations
      x-permission: user_read
      tags: [rooms]
      summary: List a room's integrations
      description: Shows any member whether the room has outgoing webhooks. The response contains no URLs or secrets.
      responses:
        "200":
          description: The room's outgoing webhooks.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Integrations"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/outgoing-webhooks/{listener_id}/failed-deliveries:
    parameters: *outgoingWebhookParameters
    get: &listFailedDeliveries
      operationId: listFailedDeliveries
      x-permission: user_read
      tags: [rooms]
      summary: List failed deliveries
      description: Returns the events that were skipped after a day of retries, limited to the first 1,000 from the last 30 days.
      responses:
        "200":
          description: The skipped events and their errors.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Untold"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post: &retryFailedDeliveries
      operationId: retryFailedDeliveries
      x-permission: user_write
      tags: [rooms]
      summary: Retry failed deliveries
      responses:
        "204": {description: The events are queued. A paused webhook receives them after it is confirmed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/listeners/{listener_id}/untold:
    parameters: *outgoingWebhookParameters
    get:
      <<: *listFailedDeliveries
      operationId: listUntold
      deprecated: true
      description: Deprecated alias of `GET /rooms/{room_id}/outgoing-webhooks/{listener_id}/failed-deliveries`.
    post:
      <<: *retryFailedDeliveries
      operationId: tellAgain
      deprecated: true
      description: Deprecated alias of `POST /rooms/{room_id}/outgoing-webhooks/{listener_id}/failed-deliveries`.
  /rooms/{room_id}/webhooks:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listWebhooks
      x-permission: user_read
      tags: [rooms]
      summary: List incoming webhooks
      description: Requires the room owner or a room admin. The secret webhook URLs are not included.
      responses:
        "200":
          description: The incoming webhooks.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Webhooks"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: makeWebhook
      x-permission: user_write
      tags: [rooms]
      summary: Create an incoming webhook
      description: |
        Creates a secret URL that is returned only once. Anyone who has the URL can post messages to the room, but can do nothing else.
        A room can have at most 50 incoming webhooks.

        If you set a callback `url`, the webhook's messages can have buttons. `POST /rooms/{room_id}/messages/{seq}/buttons/{button_id}`
        describes the callback.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedWebhook"}
            examples:
              alarms:
                value: {name: Alertmanager}
              buttons:
                value: {name: Alarms, url: "https://alarms.example/chat"}
      responses:
        "201":
          description: The incoming webhook, with its secret URL.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AddedWebhook"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/webhooks/{webhook_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - name: webhook_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    delete:
      operationId: endWebhook
      x-permission: user_write
      tags: [rooms]
      summary: Delete an incoming webhook
      description: The webhook's URL stops working. Its messages are kept.
      responses:
        "204": {description: The incoming webhook is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /webhooks/{secret}:
    parameters:
      - name: secret
        in: path
        required: true
        schema: {type: string}
    post:
      operationId: writeByWebhook
      x-permission: public
      tags: [messages]
      summary: Post a message through an incoming webhook
      description: |
        Accepts the payload of a Slack incoming webhook. No token is required. The body is JSON, or a form with JSON in `payload`, with
        any `Content-Type`. Strings can contain raw line breaks and tabs. The server responds when the messages are durable.

        - `text`, `blocks` and `attachments` are converted to the message's `content` and `blocks`. `username` and `icon_emoji` set the
          sender's name. Other fields, such as `channel`, are ignored. Malformed blocks result in 422. Blocks that are only too large
          are posted as Markdown, or result in 422 with `Prefer: handling=strict`.
        - `@name` mentions a user by username, and `<!channel>` mentions all members.
        - Text that is too long for one message is split into several. If one is rejected, resend the whole request within a minute, and
          no message is duplicated.
        - Buttons with a `url` become links in the text. The first 5 buttons without one call the webhook's callback `url`, if it has
          one. Each is identified by its `action_id` or `value`.
        - Each sender name gets a bot account whose username ends with its ID. After 20 names, messages from further names are posted
          under the webhook's own name.

        A request with the header `X-GitHub-Event` and without `text`, `blocks` and `attachments` is a GitHub event. Common events post one
        message that mentions no one, and other events post nothing. `X-GitHub-Delivery` is the idempotency key.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WebhookPayload"}
            examples:
              text:
                value: {text: "The build is *done*: <https://ci.example/512|512>", username: CI, icon_emoji: ":rocket:"}
              alarm:
                value: {attachments: [{title: "Disk full", title_link: "https://grafana.example/d/1", text: "db1 has 2 % left"}]}
      responses:
        "200":
          description: The plain text `ok`.
          headers:
            Kodama-Warning:
              required: false
              description: Why the layout or the end of an oversized message was dropped. With strict handling, the status is 422 instead.
              schema: {type: string}
          content:
            text/plain:
              schema: {type: string, const: ok}
        "403": {$ref: "#/components/responses/NotAllowedOrBanned"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/assistants:
    get:
      operationId: listAssistants
      x-permission: user_read
      tags: [accounts]
      summary: List MCP tokens
      description: Returns the AI assistants that the caller has authorized with a token or OAuth. The token values are not included.
      responses:
        "200":
          description: The authorized assistants.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Assistants"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: addAssistant
      x-permission: user_read_write
      tags: [accounts]
      summary: Create an MCP token
      description: |
        Authorizes an AI assistant by creating a token that acts for the caller at `POST /mcp` only. The token is returned only once. A
        user can have at most 20.

        The token is valid until it is revoked, by itself or with all of the user's credentials. If it was created with an API key or
        with a token from `POST /admin/tokens`, it also becomes invalid when that key is revoked or that token expires.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedAssistant"}
            examples:
              desk:
                value: {name: Desk}
      responses:
        "201":
          description: The assistant, with its token.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AddedAssistant"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/assistants/{assistant_id}:
    parameters:
      - name: assistant_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    delete:
      operationId: removeAssistant
      x-permission: user_write
      tags: [accounts]
      summary: Revoke an MCP token
      description: Removes the AI assistant and invalidates its token.
      responses:
        "204": {description: The token is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/consents/{request}:
    parameters:
      - name: request
        in: path
        required: true
        description: The last path segment of the consent page to which `GET /oauth/authorize` redirects.
        schema: {type: string}
    get:
      operationId: getMcpConsent
      x-permission: user_read
      tags: [accounts]
      summary: Get an OAuth authorization request
      description: |
        Returns the details that the consent page shows. Returns 404, with the reason in `detail`, if the client or its redirect URI
        cannot be verified.
      responses:
        "200":
          description: The request.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/McpConsent"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: approveMcpConsent
      x-permission: user_read_write
      tags: [accounts]
      summary: Approve an OAuth authorization request
      description: |
        Creates a grant, which is listed and revoked like an MCP token and counts towards the same limit. Returns 422 if the request
        has an `error`, the scope is wider than requested, or the limit is reached.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [scope]
              properties:
                scope: {$ref: "#/components/schemas/McpScope"}
            examples:
              read:
                value: {scope: read}
      responses:
        "201":
          description: The grant is created.
          content:
            application/json:
              schema:
                type: object
                required: [redirect_url]
                properties:
                  redirect_url: {type: string, description: The client's redirect URI with the authorization code.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /mcp:
    post:
      operationId: askAsAssistant
      x-permission: public
      tags: [messages]
      summary: Send an MCP request
      description: |
        Implements the Model Context Protocol (MCP) over streamable HTTP. The server supports the stateless revision 2026-07-28, and
        revisions 2024-11-05 through 2025-11-25 without sessions.

        The tools search and read messages, list conversations and users, and send messages. Each tool behaves like the corresponding
        operation of this API and has the permissions of the token's user.

        Send an OAuth access token or a token from `POST /auth/assistants` in `Authorization: Bearer`. The `WWW-Authenticate` header
        of a 401 response links to the OAuth metadata. A tool that the token's scope does not allow returns 403, as does an `Origin`
        that `http.allowed-origins` does not allow.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
            examples:
              tools:
                value: {jsonrpc: "2.0", id: 1, method: tools/list}
      responses:
        "200":
          description: A JSON-RPC response.
          content:
            application/json:
              schema: {type: object}
        "202": {description: The message is accepted and needs no response.}
        "400":
          description: A JSON-RPC error for a malformed message, or for headers that contradict the body.
          content:
            application/json:
              schema: {type: object}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404":
          description: The JSON-RPC method does not exist.
          content:
            application/json:
              schema: {type: object}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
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
  /admin/imports:
    post:
      operationId: beginImport
      x-permission: admin_manage
      tags: [administration]
      summary: Start an import
      description: |
        Send one of these as the request body. The server detects the format from the content.

        - A Slack export (ZIP)
        - A Mattermost export (JSON Lines, alone or in a ZIP)
        - A Kodama export
        - A LINE chat history
        - A user list (CSV)

        Imports run in the background, one at a time. An import that is waiting for another has the state `running`. Importing the same
        file again adds only new data. To download files that an export only references, use `./kodama import`.

        If a dry run reports users with `candidates`, the import fails and stores nothing until a mapping decides each of them. Store it
        with `PUT /admin/imports/{import_id}/mapping`, and pass the dry run's ID as `mapping_from`.

        The body has no size limit, but it must fit into the server's temporary directory with 64 MiB to spare. Otherwise, the response
        is 413 `too_large`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: name, in: query, description: The file name., schema: {type: string, maxLength: 256}}
        - {name: dry_run, in: query, description: Reports what would be imported without changing anything., schema: {type: boolean, default: false}}
        - {name: time_zone, in: query, description: The IANA time zone for timestamps that have none., schema: {type: string, default: Asia/Tokyo}}
        - {name: mapping_from, in: query, description: The import whose user mapping applies., schema: {$ref: "#/components/schemas/Id"}}
        - name: encoding
          in: query
          description: The character encoding of a text file without a byte order mark. Defaults to `utf_8`. Japanese Excel saves CSV as `cp932`.
          schema: {enum: [utf_8, utf_16le, utf_16be, cp932, cp1252]}
      requestBody:
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
          "*/*":
            schema: {type: string, format: binary}
      responses:
        "202":
          description: The import has started.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Import"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/FileTooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/imports/{import_id}:
    parameters:
      - name: import_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    get:
      operationId: getImport
      x-permission: admin_read
      tags: [administration]
      summary: Get the status of an import
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The import's status and report, which are kept for a week.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Import"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/imports/{import_id}/mapping:
    parameters:
      - name: import_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    put:
      operationId: setImportMapping
      x-permission: admin_manage
      tags: [administration]
      summary: Set the user mapping of an import
      description: |
        Stores which users of a dry run already have an account, for an import with `mapping_from`. That import gives each account the
        user's messages, private rooms and direct messages, which cannot be undone, and audits it as `import_user_matched`. It fails
        without storing anything if an account does not exist, or is a bot and the user is not.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ImportMapping"}
            examples:
              typical:
                value: {users: [{id: "slack:U01", account: hinata}, {id: "slack:U02"}]}
      responses:
        "204": {description: The mapping is stored. It replaces an earlier one.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/exports:
    post:
      operationId: beginExport
      x-permission: admin_manage
      tags: [administration]
      summary: Create a server export
      description: |
        Exports all rooms, including private and direct rooms, with all messages and files, in the format of `./kodama export`. The
        export is recorded in the audit log. The archive is generated while it is downloaded from `url`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: format, in: query, schema: {type: string, enum: [html, mattermost, kodama], default: kodama}}
      responses:
        "201":
          description: The export is ready to download.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Export"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/exports/{export_id}:
    parameters:
      - name: export_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    get:
      operationId: getExport
      x-permission: admin_read
      tags: [administration]
      summary: Get the status of an export
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The export's status, which is kept for a week.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Export"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /exports/{export_id}:
    parameters:
      - name: export_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    get:
      operationId: fetchExport
      x-permission: public
      tags: [administration]
      summary: Download a server export
      description: |
        No token is required, so the link works in a browser. It can be used once and expires after one to two hours. It works only
        while the credential that requested it is valid and belongs to an administrator or an API key.
      security: []
      parameters:
        - {name: key, in: query, required: true, schema: {type: string}}
      responses:
        "200":
          description: The ZIP archive. If the connection closes early, the archive is incomplete.
          headers:
            Content-Disposition: {schema: {type: string}}
          content:
            application/zip:
              schema: {type: string, format: binary}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/config:
    get:
      operationId: getConfig
      x-permission: admin_read
      tags: [administration]
      summary: List runtime settings
      description: Lists the settings that `docs/reference/settings.md` marks as runtime settings. Secrets are never returned.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: All runtime settings.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Config"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: updateConfig
      x-permission: admin_manage
      tags: [administration]
      summary: Update runtime settings
      description: |
        Stores all values or none. They take effect on all nodes within seconds. The audit log records `settings_changed`.
        A request that changes the host, port, URL or encryption for a stored secret must also set or remove the secret.
        For invalid or locked values, `detail` has one line for each problem, which starts with a key and a colon.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfigChange"}
            examples:
              delay:
                value: {values: {mail.missed-delay: 30m, mail.ehlo-name: null}}
      responses:
        "200":
          description: All runtime settings.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Config"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/email/test:
    post:
      operationId: testEmail
      x-permission: admin_manage
      tags: [administration]
      summary: Test the email settings
      description: |
        Connects to the SMTP server, authenticates, and optionally sends an email.
        `values` are validated and applied as in `PATCH /admin/config`, but not stored. A failed test also returns 200.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [values]
              properties:
                to: {type: [string, "null"], description: The recipient of a test email.}
                values: {$ref: "#/components/schemas/ConfigValues"}
            examples:
              unsaved:
                value: {values: {mail.host: localhost}, to: ann@example.com}
      responses:
        "200":
          description: The result of each step.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConnectionReport"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/sign-in/preview:
    post:
      operationId: previewSignIn
      x-permission: admin_manage
      tags: [administration]
      summary: Preview a change of the sign-in settings
      description: |
        Returns the users who would lose their last sign-in method, for example through `sign-in.sso-only` or the removal of a provider.
        `values` are validated as in `PATCH /admin/config`, including its lockout protection, but not stored.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfigChange"}
            examples:
              guests:
                value: {values: {sign-in.exempt-guests: "false"}}
      responses:
        "200":
          description: The affected users.
          content:
            application/json:
              schema:
                type: object
                description: The users who would lose their last sign-in method.
                required: [locked_out, awaiting_link, users]
                properties:
                  locked_out: {type: integer, description: The number of users who cannot sign in until an administrator links them.}
                  awaiting_link: {type: integer, description: "The number of users whom their first single sign-on links, if the provider sends a matching address or ID."}
                  users:
                    type: array
                    description: Up to 1,000 of the users who are locked out, oldest first.
                    items:
                      type: object
                      required: [user_id, username, display_name]
                      properties:
                        user_id: {$ref: "#/components/schemas/Id"}
                        username: {type: string}
                        display_name: {type: string}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/settings:
    get:
      operationId: getSettings
      x-permission: admin_read
      tags: [administration]
      summary: Get server settings
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The current settings.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Settings"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: changeSettings
      x-permission: admin_manage
      tags: [administration]
      summary: Update server settings
      description: |
        Changes take effect on all servers immediately. Omitted fields are unchanged. A value in the configuration file or environment
        (`team.*` and `files.*` in `docs/reference/settings.md`) takes precedence. Such a setting is listed in `fixed`, and another value returns 422.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SettingsChange"}
            examples:
              name:
                value: {name: Hanami}
              everything:
                value: {name: Hanami, registration: invite, invites: admins, emoji: members, edit_window_s: 86400, max_file_size: 52428800, retention_days: 365, room_retention: owners}
      responses:
        "200":
          description: The updated settings.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Settings"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/slack/unsupported-methods:
    get:
      operationId: listUnsupportedSlackMethods
      x-permission: admin_read
      tags: [administration]
      summary: List the unsupported Slack methods that bots called
      description: Counts the calls below `/slack/api/` that returned `unknown_method`, for up to 100 methods per bot, until the bot is deleted. An unsupported block or element is counted as `blocks.TYPE`.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: One entry per bot and method, most called first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UnsupportedSlackMethods"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/slack/manifest-preview:
    post:
      operationId: previewManifest
      x-permission: admin_manage
      tags: [administration]
      summary: Preview a Slack app manifest
      description: |
        Returns the settings that the manifest would give a bot, and what is unsupported. Stores nothing. To apply it, pass the same
        `manifest` when you create or update a bot.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ManifestRequest"}
            examples:
              yaml:
                value: {manifest: "display_information: {name: Deploy}"}
      responses:
        "200":
          description: The settings.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ManifestPreview"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/bots:
    get:
      operationId: listBots
      x-permission: admin_read
      tags: [administration]
      summary: List bots
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: All bots, sorted by username.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Bots"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: addBot
      x-permission: admin_manage
      tags: [administration]
      summary: Create a bot
      description: |
        Creates a bot account. Its `token` is returned only once and is valid for HTTP and WebSocket until it is rotated. In the rooms
        that users add it to, the bot has the permissions of a member. It cannot administer anything or create invitations.

        The server sends slash commands and button presses to `url`, signed with `secret`. A non-public address must be listed in
        `outbound.allowed-networks`.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedBot"}
            examples:
              deploy:
                value:
                  username: deploy-bot
                  display_name: Deploy
                  url: https://deploy.example/chat
                  commands: [{name: deploy, hint: "[where]", description: Deploys the latest build}]
      responses:
        "201":
          description: The bot, with its token.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AddedBot"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/bots/{user_id}:
    parameters:
      - $ref: "#/components/parameters/UserId"
    patch:
      operationId: changeBot
      x-permission: admin_manage
      tags: [administration]
      summary: Update a bot
      description: |
        Omitted fields are unchanged. An empty `url` removes the callback URL. If you set `url` on a bot that has none, the response
        includes the signing `secret`.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BotChange"}
            examples:
              reading:
                value: {rights: [read]}
      responses:
        "200":
          description: The updated bot.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ChangedBot"}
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
      operationId: removeBot
      x-permission: admin_manage
      tags: [administration]
      summary: Delete a bot
      description: |
        Revokes the bot's token and removes it from its groups and channels. Its messages are kept under its name, and its username
        becomes available.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The bot is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/bots/{user_id}/token:
    parameters:
      - $ref: "#/components/parameters/UserId"
    post:
      operationId: renewBot
      x-permission: admin_manage
      tags: [administration]
      summary: Rotate a bot's token
      description: Issues a new token and, if the bot has a `url`, a new signing secret. The previous ones are revoked immediately.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The new credentials, which are returned only once.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BotKeys"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/api-keys:
    get:
      operationId: listApiKeys
      x-permission: admin_read
      tags: [administration]
      summary: List API keys
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: All stored keys without their secrets, newest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ApiKeyList"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: createApiKey
      x-permission: admin_manage
      tags: [administration]
      summary: Create an API key
      description: Requires an administrator's session or the key in the `api-key` setting. Stored keys and issued tokens receive 403.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ApiKeyRequest"}
            examples:
              expiring:
                value: {name: provisioning, rights: [manage], expires_in: 7776000}
      responses:
        "201":
          description: The new key. No other response contains `key`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CreatedApiKey"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/ApiKeyNameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/api-keys/{key_id}:
    parameters:
      - {name: key_id, in: path, required: true, schema: {type: string, example: "900007"}}
    delete:
      operationId: revokeApiKey
      x-permission: admin_manage
      tags: [administration]
      summary: Revoke an API key
      description: Also ends the access tokens, invitations and links that the key issued.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The key is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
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
  /groups:
    get:
      operationId: listGroups
      x-permission: user_read
      tags: [groups]
      summary: List user groups
      description: |
        Returns the groups whose handle or name contains the query. Guests receive 403.
      parameters:
        - $ref: "#/components/parameters/Query"
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of groups.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GroupPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /groups/{group_id}/members:
    parameters:
      - $ref: "#/components/parameters/GroupId"
    get:
      operationId: listGroupMembers
      x-permission: user_read
      tags: [groups]
      summary: List the members of a user group
      description: |
        Guests receive 403.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of members.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/groups:
    get:
      operationId: listOwnGroups
      x-permission: user_read
      tags: [groups]
      summary: List the caller's user groups
      description: |
        Use this list to highlight group mentions. It has no `room_ids` and is empty for guests.
      responses:
        "200":
          description: The caller's groups.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GroupPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/groups:
    get:
      operationId: listGroupsAsAdmin
      x-permission: admin_read
      tags: [groups]
      summary: List user groups as an administrator
      description: |
        The same as `GET /groups`, but also available to API keys.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - $ref: "#/components/parameters/Query"
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of groups.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GroupPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: createGroup
      x-permission: admin_manage
      tags: [groups]
      summary: Create a user group
      description: |
        Handles share the rules and the namespace of usernames. The handles `all` and `here` return 422, as do direct rooms in `room_ids`.

        Within 5 seconds, the server adds the group's members to its rooms, except where they are banned. A member who then leaves a room is
        not added again. When the membership, the group or its link to the room ends, the server removes the user from the room, unless they
        also joined it, were added manually or are in it through another group. This applies to every role. If the owner is removed,
        ownership passes on as when the owner leaves.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/GroupRequest"}
            examples:
              short:
                value: {handle: design, name: Design team}
              rooms:
                value: {handle: support, name: Support, room_ids: ["18236051738700"]}
      responses:
        "201":
          description: The new group.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Group"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/groups/{group_id}:
    parameters:
      - $ref: "#/components/parameters/GroupId"
    patch:
      operationId: updateGroup
      x-permission: admin_manage
      tags: [groups]
      summary: Update a user group
      description: |
        Omitted fields are unchanged.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/GroupUpdate"}
            examples:
              name:
                value: {name: Product design}
      responses:
        "200":
          description: The updated group.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Group"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: deleteGroup
      x-permission: admin_manage
      tags: [groups]
      summary: Delete a user group
      description: |
        Members are removed from the rooms that they were in only through this group.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The group is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/groups/{group_id}/members:
    parameters:
      - $ref: "#/components/parameters/GroupId"
    get:
      operationId: listGroupMembersAsAdmin
      x-permission: admin_read
      tags: [groups]
      summary: List the members of a user group as an administrator
      description: |
        The same as `GET /groups/{group_id}/members`, but also available to API keys.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of members.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/groups/{group_id}/members/{user_id}:
    parameters:
      - $ref: "#/components/parameters/GroupId"
      - $ref: "#/components/parameters/UserId"
    put:
      operationId: addGroupMember
      x-permission: admin_manage
      tags: [groups]
      summary: Add a user to a user group
      description: |
        The group's `source` must be `local`. Adding a member again has no effect.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The user is a member.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/Managed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removeGroupMember
      x-permission: admin_manage
      tags: [groups]
      summary: Remove a user from a user group
      description: |
        The group's `source` must be `local`.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The user is not a member.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Managed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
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
  /admin/ldap:
    get:
      operationId: getLdapStatus
      x-permission: admin_read
      tags: [administration]
      summary: Get the LDAP sync status
      description: |
        Returns whether LDAP is configured, and the reports of the latest sync and dry run.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The status.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LdapStatus"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/ldap/test:
    post:
      operationId: testLdapConnection
      x-permission: admin_manage
      tags: [administration]
      summary: Test the LDAP connection
      description: |
        Connects, binds and searches with the configured settings, and changes nothing. A failed test also returns 200.
        `values` are validated and applied as in `PATCH /admin/config`, but not stored.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                values: {$ref: "#/components/schemas/ConfigValues"}
            examples:
              unsaved:
                value: {values: {ldap.timeout: 5s}}
      responses:
        "200":
          description: The result of each step.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LdapTestResult"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/LdapConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/ldap/sync:
    post:
      operationId: startLdapSync
      x-permission: admin_manage
      tags: [administration]
      summary: Start an LDAP sync
      description: |
        The sync runs in the background. `running` in `GET /admin/ldap` is true until the report is available.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LdapSyncRequest"}
            examples:
              dry_run:
                value: {dry_run: true}
      responses:
        "202": {description: The sync has started.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/LdapConflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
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
  /stats:
    get:
      operationId: getStats
      x-permission: admin_read
      tags: [administration]
      summary: Get server statistics
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: Statistics for the whole installation, except `connections`, which counts only the responding process.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Stats"}
              examples:
                stats:
                  value:
                    service: kodama
                    version: 0.6.0-SNAPSHOT
                    total_messages: 1204
                    active_rooms: 17
                    online_users: 9
                    connections: 11
                    timestamp: "2026-05-01T12:00:00.123Z"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/health:
    get:
      operationId: getHealthProblems
      x-permission: admin_read
      tags: [administration]
      summary: List the problems that health checks found
      description: Every process runs its checks once a minute. The list is empty if all of them pass.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: language
          in: query
          description: The language of the texts. A BCP 47 tag. The server uses the closest language that it has, or else English.
          schema: {type: string, default: en}
      responses:
        "200":
          description: The current problems of all processes, critical ones first.
          content:
            application/json:
              schema:
                type: object
                description: The results of the health checks of all processes.
                required: [problems]
                properties:
                  problems:
                    type: array
                    description: Critical problems come first. Empty if all checks pass.
                    items:
                      type: object
                      required: [check, code, severity, process_id, since, summary, detail, cause, remedy]
                      properties:
                        check: {type: string, description: "`disk`, `backup`, `certificate`, `config`, `requirements`, `ownership`, `message_loss`, `queue_policy`, `clock`, `jobs`, `skipped_items`, `email`, `mailbox`, `directory`, `sso_logout`, `search`, `scanner`, `model` or `backend_webhook`. Later releases may add checks."}
                        code: {type: string, description: "Identifies the problem, such as `disk_low`."}
                        severity: {type: string, enum: [warning, critical], description: A critical problem keeps users from chatting or loses their messages.}
                        process_id: {type: string, description: The `server.name` of the process that found it.}
                        since: {$ref: "#/components/schemas/Timestamp"}
                        summary: {type: string, description: "The problem, in one line."}
                        detail: {type: string, description: Figures or names. May be empty.}
                        cause: {type: string, description: An error message in English. May be empty.}
                        remedy: {type: string, description: How to fix the problem. Settings and commands are in backticks.}
              examples:
                one:
                  value:
                    problems:
                      - check: disk
                        code: disk_low
                        severity: warning
                        process_id: kodama-1
                        since: "2026-05-01T12:00:00.000Z"
                        summary: The disk is nearly full
                        detail: "Free space in /var/lib/kodama: 900 MB / 20,000 MB"
                        cause: ""
                        remedy: Free up space or enlarge the disk.
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/metrics:
    get:
      operationId: getOperations
      x-permission: admin_read
      tags: [administration]
      summary: Get process status and recent metrics
      description: |
        Returns one sample for every two seconds of the last 15 minutes, summed over all processes. Percentiles are computed from merged
        histogram buckets. A sample becomes available four to six seconds after its interval starts. To poll for new samples, pass the
        `timestamp` of the latest sample as `after`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: after
          in: query
          description: Returns only samples after this time. By default, all retained samples are returned.
          schema: {$ref: "#/components/schemas/Timestamp"}
      responses:
        "200":
          description: The running processes, and the samples in chronological order.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Operations"}
              examples:
                one:
                  value:
                    timestamp: "2026-05-01T12:00:05.123Z"
                    interval_ms: 2000
                    processes:
                      - process_id: kodama-1
                        host: chat
                        roles: [gateway, api, worker, push]
                        version: 0.6.0-SNAPSHOT
                        ready: true
                        failing: []
                        started_at: "2026-05-01T11:00:00.000Z"
                        seen_at: "2026-05-01T12:00:04.010Z"
                        connections: 812
                        rooms: 340
                        outbox_bytes: 0
                        partitions: 8
                        cpu: 0.12
                        heap_used_bytes: 104857600
                        heap_max_bytes: 805306368
                        disk_free_bytes: 41200000000
                        disk_total_bytes: 64000000000
                        certificate_ends_at: null
                        backup_at: "2026-05-01T03:00:12.000Z"
                        oldest_backup_at: "2026-04-24T03:00:10.000Z"
                    samples:
                      - timestamp: "2026-05-01T12:00:02.000Z"
                        interval_ms: 2000
                        accepted: 120
                        stored: 120
                        duplicate: 0
                        delivered: 940
                        parked: 0
                        slow_closes: 0
                        reconciled: 0
                        refused: {rate_limited: 3}
                        connections: 812
                        outbox_bytes: 0
                        window_depth: 1
                        queue_depth: 2
                        queue_oldest_ms: 3
                        ingest_to_ack: {count: 120, p50_ms: 1.2, p95_ms: 3.4, p99_ms: 8.0}
                        ack_to_commit: {count: 120, p50_ms: 2.2, p95_ms: 5.4, p99_ms: 9.1}
                        commit_to_delivery: {count: 120, p50_ms: 0.8, p95_ms: 1.9, p99_ms: 4.0}
                        commit: null
                        batch_mean: 9.8
                        frame_mean: 4.1
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/usage:
    get:
      operationId: getUsage
      x-permission: admin_read
      tags: [administration]
      summary: Get daily usage statistics
      description: |
        Returns every day of a period that ends today, oldest first. Days are in UTC. A user is active on a day on which they sign in,
        refresh a session, are connected or send a message. Bots are not counted as users, but their messages are counted.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: days, in: query, schema: {type: integer, minimum: 1, maximum: 366, default: 30}}
      responses:
        "200":
          description: The statistics.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UsageStatistics"}
              examples:
                today:
                  value:
                    days: [{date: "2027-03-01", active_users: 42, messages: 1250, file_bytes: 73400320, database_bytes: 52428800}]
                    active_users: 42
                    complete: true
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /health/live:
    servers: [{url: /}]
    get:
      operationId: live
      x-permission: public
      tags: [operation]
      summary: Check liveness
      security: []
      responses:
        "200":
          description: The process is running.
          content:
            text/plain:
              schema: {type: string}
  /health/serving:
    servers: [{url: /}]
    get:
      operationId: serving
      x-permission: public
      tags: [operation]
      summary: Check whether a load balancer should use this process
      description: An outage of a shared service, such as PostgreSQL, Redis or RabbitMQ, does not fail this check.
      security: []
      responses:
        "200":
          description: The process accepts traffic.
          content:
            text/plain:
              schema: {type: string}
        "503":
          description: The body is `starting`, `draining`, or the name of a fault of this process, such as `disk`.
          content:
            text/plain:
              schema: {type: string}
  /health/ready:
    servers: [{url: /}]
    get:
      operationId: ready
      x-permission: public
      tags: [operation]
      summary: Check readiness
      description: |
        Reports the last known state of each dependency, which is at most a few seconds old. The request itself does not contact the
        dependencies.
      security: []
      responses:
        "200":
          description: All dependencies are available.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Health"}
              examples:
                ready:
                  value: {status: ready, checks: {database: true, ingest: true}}
        "503":
          description: A dependency is unavailable, or the process is shutting down.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Health"}
              examples:
                failing:
                  value: {status: not ready, checks: {database: false, ingest: true}}
  /metrics:
    servers: [{url: /}]
    get:
      operationId: metrics
      x-permission: public
      tags: [operation]
      summary: Get Prometheus metrics
      description: |
        Returns metrics in the Prometheus text format. By default, only the local machine has access, and in a cluster also direct
        connections from private networks. To change that, set `metrics.allow` (see `docs/reference/settings.md`). A request through a trusted proxy is checked against the client's
        address. A request through an untrusted proxy is rejected.
      security: []
      responses:
        "200":
          description: All metrics of this process.
          content:
            text/plain:
              schema: {type: string}
        "403":
          description: The client's address is not allowed.
          content:
            text/plain:
              schema: {type: string}
  /openapi.yaml:
    servers: [{url: /}]
    get:
      operationId: describe
      x-permission: public
      tags: [operation]
      summary: Get the OpenAPI specification
      security: []
      responses:
        "200":
          description: This specification in YAML.
          content:
            application/yaml:
              schema: {type: string, format: binary}
  /:
    servers: [{url: /}]
    get:
      operationId: webUi
      x-permission: public
      tags: [operation]
      summary: Get the web app
      security: []
      responses:
        "200":
          description: The web app's HTML page.
          content:
            text/html:
              schema: {type: string}
  /rooms/{room_id}/email-addresses:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listRoomAddresses
      x-permission: user_read_write
      tags: [rooms]
      summary: List a room's email addresses
      description: Requires the room owner or a room admin.
      responses:
        "200":
          description: The addresses, oldest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RoomAddressList"}
              examples:
                one:
                  value:
                    available: true
                    addresses:
                      - {address_id: "81", room_id: "7", name: Support, address: chat+q3vz7k2mfj5wd6hx4tnb7ycr@example.com, alias: support@example.com, created_at: "2027-01-09T09:30:00.000Z"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: addRoomAddress
      x-permission: user_write
      tags: [rooms]
      summary: Create an email address for a room
      description: |
        Creates an incoming webhook that posts the email for a secret address. The permissions and the limit of `POST /rooms/{room_id}/webhooks` apply.
        Deleting the webhook also deletes the address.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RoomAddressRequest"}
            examples:
              support: {value: {name: Support}}
      responses:
        "201":
          description: The address.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RoomAddress"}
              examples:
                support:
                  value: {address_id: "81", room_id: "7", name: Support, address: chat+q3vz7k2mfj5wd6hx4tnb7ycr@example.com, created_at: "2027-01-09T09:30:00.000Z"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/email-addresses/{address_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - name: address_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    delete:
      operationId: removeRoomAddress
      x-permission: user_write
      tags: [rooms]
      summary: Delete a room's email address
      description: Also deletes its alias and its webhook. Its messages are kept, and later email stays in the mailbox's inbox.
      responses:
        "204": {description: The address is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/mailbox:
    get:
      operationId: getMailbox
      x-permission: admin_manage
      tags: [administration]
      summary: Get the status of the mailbox for incoming email
      description: In a cluster, the status can be a minute old.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The status.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MailboxStatus"}
              examples:
                connected: {value: {state: connected, checked_at: "2027-01-09T09:30:00.000Z", skipped: 2}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/mailbox/test:
    post:
      operationId: testMailbox
      x-permission: admin_manage
      tags: [administration]
      summary: Test the mailbox settings
      description: |
        Signs in to the IMAP server and opens the inbox, without changing it.
        `values` are validated and applied as in `PATCH /admin/config`, but not stored. A failed test also returns 200.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfigChange"}
            examples:
              unsaved: {value: {values: {mailbox.port: "993"}}}
      responses:
        "200":
          description: The result of each step.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MailboxTestResult"}
              examples:
                unreachable:
                  value: {ok: false, steps: [{name: connect, ok: false, warning: false, detail: The host name was not found in DNS.}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/mailbox/addresses:
    get:
      operationId: listMailboxAddresses
      x-permission: admin_manage
      tags: [administration]
      summary: List the email addresses of all rooms
      description: The secret `address` is not included.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: after, in: query, description: The last `address_id` of the previous page., schema: {$ref: "#/components/schemas/Id"}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
      responses:
        "200":
          description: The addresses, oldest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MailboxAddressPage"}
              examples:
                one:
                  value:
                    has_more: false
                    addresses:
                      - {address_id: "81", room_id: "7", room_name: support, name: Support, alias: support@example.com, created_at: "2027-01-09T09:30:00.000Z"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/mailbox/addresses/{address_id}/alias:
    parameters:
      - name: address_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    put:
      operationId: setMailboxAlias
      x-permission: admin_manage
      tags: [administration]
      summary: Assign an alias to a room's email address
      description: |
        Replaces the previous alias. The mail server must deliver the alias to the mailbox. Unread email for the alias that is already in the inbox is posted too.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MailboxAlias"}
            examples:
              support: {value: {alias: support@example.com}}
      responses:
        "204": {description: The alias is assigned.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409":
          description: "`taken`: another address has this alias."
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removeMailboxAlias
      x-permission: admin_manage
      tags: [administration]
      summary: Remove the alias of a room's email address
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The address has no alias.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /model:
    get:
      operationId: getModel
      x-permission: user_read
      tags: [users]
      summary: Get the models that you can use
      description: Returns the hosts that receive content for translations, summaries and transcripts.
      responses:
        "200":
          description: The connected models that the caller may use.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ModelAccess"}
              examples:
                both: {value: {chat: {host: llm.example.com}, speech: {host: whisper.example.com}}}
                none: {value: {}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/model:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: getRoomModel
      x-permission: user_read
      tags: [rooms]
      summary: Get whether a room may use the models
      responses:
        "200":
          description: The room's setting.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RoomModel"}
              examples: {allowed: {value: {allowed: true}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: setRoomModel
      x-permission: user_write
      tags: [rooms]
      summary: Allow or forbid the models in a room
      description: For room admins, and for the backend of a managed room. Direct messages have no admins, so the setting cannot be changed there.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RoomModel"}
            examples: {forbid: {value: {allowed: false}}}
      responses:
        "200":
          description: The room's new setting.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RoomModel"}
              examples: {forbidden: {value: {allowed: false}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/model/test:
    post:
      operationId: testModel
      x-permission: admin_manage
      tags: [administration]
      summary: Test the model settings
      description: |
        Sends sample text and a second of silence to the models, for at most 25 seconds.
        `values` are validated and applied as in `PATCH /admin/config`, but not stored. A failed test also returns 200.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfigChange"}
            examples:
              unsaved: {value: {values: {model.context: "8192"}}}
      responses:
        "200":
          description: The result of each step.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ModelTestResult"}
              examples:
                unreachable:
                  value: {ok: false, steps: [{name: connect, ok: false, warning: false, detail: The host name was not found in DNS.}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/summaries:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: summarizeMessages
      x-permission: read
      tags: [messages]
      summary: Summarize a thread or a room's messages
      description: |
        Sends the messages' text and their authors' display names to the connected model, and returns its summary. Label the result as
        made by a model. The caller must be a member of the room. Nothing is stored.

        Send either `thread_seq` or `after_seq`. A room's summary omits the replies that appear only in their thread. Deleted and expired
        messages are always omitted.

        The server waits up to 10 seconds for the model. While `status` is `pending`, repeat the request at once with the returned
        `up_to_seq`. To cancel, stop repeating it.

        A summary covers the newest 2,000 messages of the range, with at most 400,000 characters, and a thread's first message. If that
        omits messages, `truncated` is true. Input that exceeds the model's context is summarized in parts, which are then combined. Each
        model call counts against the caller's daily limit. Parts whose text has not changed are answered from a cache.

        Errors have the reasons `model_not_connected`, `model_not_allowed`, `model_unavailable`, `model_timeout`, `model_bad_answer`,
        `model_busy` and `model_daily_limit`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SummaryRequest"}
            examples:
              unread:
                value: {language: en, after_seq: 0}
              thread:
                value: {language: ja, thread_seq: 1, up_to_seq: 240}
      responses:
        "200":
          description: The summary, or its progress.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Summary"}
              examples:
                done:
                  value:
                    status: done
                    up_to_seq: 240
                    message_count: 38
                    truncated: false
                    points:
                      - {kind: decision, text: The release moves to Friday., seqs: [204, 209]}
                      - {kind: action, text: Mika updates the release notes., seqs: [231]}
                pending:
                  value: {status: pending, up_to_seq: 2400, message_count: 2000, truncated: true, percent: 40}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /files/{file_id}/transcript:
    parameters:
      - name: file_id
        in: path
        required: true
        description: The ID of a voice message's file. A malformed ID returns 404.
        schema: {type: string, example: "18236051738900"}
    get:
      operationId: getTranscript
      x-permission: read
      tags: [files]
      summary: Get the transcript of a voice message
      description: |
        Returns the stored transcript to every caller who may download the file, also if no model is connected. It never calls a model,
        and returns 404 if the file has no transcript. `POST /files/links` reports which files have one.
      parameters:
        - &preview
          name: preview
          in: query
          description: Also reads a file of a public channel that the caller may preview.
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: The transcript. Its `status` is always `done`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Transcript"}
              examples:
                done: &done {value: {status: done, text: The delivery is on Friday., host: whisper.example.com}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: transcribeFile
      x-permission: user_read
      tags: [files]
      summary: Transcribe a voice message
      description: |
        Returns the stored transcript. If there is none, the server sends the file to the connected speech model, and stores the result
        for all readers until the message is deleted. It waits about 10 seconds for the model. Repeat the request while the status is `pending`.

        A voice message is a sent audio file that has a duration and whose name starts with `voice-message`. Another file returns 422, and
        a file of more than 25,000,000 bytes returns 413. A forwarded file has its own transcript, and the rules of its new room apply.
        Only a member of the room can make a transcript.

        Fails with the reason `model_not_connected` without a speech model, and with `model_not_allowed` if the caller or the room may not use it.
      parameters:
        - *preview
      responses:
        "200":
          description: The transcript, or the status `pending`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Transcript"}
              examples:
                done: *done
                pending: {value: {status: pending}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/translations:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: translateMessages
      x-permission: user_read
      tags: [messages]
      summary: Translate messages
      description: |
        Translates messages with the connected language model. Request only the messages that the user is looking at. The server waits
        up to 10 seconds for the model. Repeat the request for the messages that are still `pending`.

        The server translates a message's text, its forwarded text and its poll options. For a message with `blocks`, it translates `content`.
        It omits messages that do not exist, are deleted or are still streaming. Translations are cached in memory and never stored.

        Fails with the reason `model_not_connected` without a model, and with `model_not_allowed` if the caller or the room may not use it.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TranslationRequest"}
            examples:
              typical:
                value: {language: en, seqs: [1, 2, 3]}
      responses:
        "200":
          description: One result for each readable message, in ascending order of `seq`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TranslationList"}
              examples:
                typical:
                  value:
                    translations:
                      - seq: 1
                        rev: 4
                        status: translated
                        source_language: ja
                        content: "@ann The estimate is 30,000 yen."
                        mentions: [{from: 0, to: 4, user_id: "7"}]
                      - {seq: 2, status: same_language}
                      - {seq: 3, status: pending}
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
  securitySchemes:
    access_token:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: |
        An HS256-signed JWT from `POST /auth/register`, `POST /auth/login`, `POST /auth/refresh` or `POST /admin/tokens`. It is valid
        for `expires_in` seconds, one hour by default.
    api_key:
      type: http
      scheme: bearer
      bearerFormat: kdm_…
      description: |
        A key for your application's backend, sent as `Authorization: Bearer kdm_…`. Create one with `./kodama apikey create NAME`, or
        set `KODAMA_API_KEY` on the server.

        An API key does not belong to a user. It can call `/admin` operations and `/stats` directly. For all other operations, set the
        `Kodama-User` header to the ID of the user to act for, or to `external:` and the external ID. Without the header, they return 403.

        A key can be limited to a subset of the rights `read`, `write` and `manage`. Revocation takes effect on all servers within two
        seconds.
  parameters:
    RoomId:
      name: room_id
      in: path
      required: true
      description: The room ID, or `external:` and its external ID. A malformed ID is treated like a room that does not exist.
      schema: {type: string, example: "18236051738700"}
    Preview:
      name: preview
      in: query
      description: |
        Reads a public channel without joining it. Guests, bots and banned users get 404. Cannot be combined with `include`.
      schema: {type: boolean, default: false}
    UserId:
      name: user_id
      in: path
      required: true
      description: The user ID, or `external:` and the user's external ID. A malformed ID is treated like a user who does not exist.
      schema: {type: string, example: "18236051738624"}
    ExternalIdLookup:
      name: external_id
      in: query
      description: Returns only the item with exactly this external ID, or none. Of the other parameters, only `limit` is allowed.
      schema: {type: string, maxLength: 256, example: "4711"}
    DeviceId:
      name: device_id
      in: path
      required: true
      description: The device ID chosen by the client. An invalid ID returns 422.
      schema: {$ref: "#/components/schemas/DeviceId"}
    Query:
      name: query
      in: query
      description: The text to search for in names.
      schema: {type: string, maxLength: 256, default: ""}
    Cursor:
      name: cursor
      in: query
      description: The `next_cursor` from the previous page. Any other value returns 422. A page of large items can be shorter than `limit`.
      schema: {type: string, maxLength: 256}
    MessageSeq:
      name: seq
      in: path
      required: true
      description: The message's sequence number in the room. A malformed number is treated like a message that does not exist.
      schema: {type: integer, format: int64, example: 12}
    ExpectedMessageId:
      name: message_id
      in: query
      description: |
        A precondition: the ID of the message that the user saw. If the message at `seq` has another ID, as it can after a restore of the
        database, the server changes nothing and returns 404.
      schema: {$ref: "#/components/schemas/Id"}
    MessageId:
      name: message_id
      in: path
      required: true
      description: The message ID. A malformed ID is treated like a message that does not exist.
      schema: {type: string, example: "18236051738799"}
    InteractionTab:
      name: tab_id
      in: query
      description: The client in which a Slack bot may open a modal.
      schema: {$ref: "#/components/schemas/InteractionTabId"}
    AskConfirmation:
      name: ask_confirmation
      in: query
      description: |
        If true and the button has a confirmation dialog, the server returns it as `confirmation` and does not call the bot. When the
        user accepts it, repeat the request without this parameter. Only buttons sent through the Slack-compatible API have such a dialog.
      schema: {type: boolean, default: false}
    ViewId:
      name: view_id
      in: path
      required: true
      description: The ID of one of the caller's views.
      schema: {type: string, example: "18236051738900"}
    TusResumable:
      name: Tus-Resumable
      in: header
      required: true
      description: The version of the tus protocol.
      schema: {type: string, enum: ["1.0.0"]}
    HoldId:
      name: hold_id
      in: path
      required: true
      schema: {type: string, example: "7"}
    GroupId:
      name: group_id
      in: path
      required: true
      description: The group ID. A malformed ID is treated like a group that does not exist.
      schema: {type: string, example: "18236051738800"}
    ReportId:
      name: report_id
      in: path
      required: true
      description: The report ID. A malformed ID is treated like a report that does not exist.
      schema: {type: string, example: "18236051738900"}
  headers:
    RetryAfter:
      description: The number of seconds to wait before retrying, as an integer.
      required: true
      schema: {type: integer, minimum: 1}
    WwwAuthenticate:
      description: Only `POST /mcp` adds parameters.
      required: true
      schema: {type: string, pattern: "^Bearer( .+)?$"}
    Allow:
      description: The methods that the path supports.
      required: true
      schema: {type: string}
  responses:
    Unauthenticated:
      description: The token is missing or invalid.
      headers:
        WWW-Authenticate: {$ref: "#/components/headers/WwwAuthenticate"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 401}
              code: {enum: [unauthenticated, token_expired]}
          examples:
            expired:
              value:
                type: about:blank
                status: 401
                title: Token expired
                detail: The access token has expired.
                code: token_expired
    NotAllowed:
      description: The caller lacks permission for this action, or an API key was used without a user for an operation that needs one.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {const: not_allowed}
    NotAllowedOrBanned:
      description: The caller lacks permission (`not_allowed`), or the user is banned from the room (`banned`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [not_allowed, banned]}
    WrongPassword:
      description: The current password is incorrect, the caller has no password, or the request used an API key.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [wrong_password, passkey_refused, not_allowed]}
    NotAdmitted:
      description: The invitation is invalid, an invitation is required, or registration is closed.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [invite_invalid, registration_closed, not_allowed]}
    OnlyWayIn:
      description: This is the account's only sign-in method. Set a password first.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: only_way_in}
    NotFound:
      description: The resource does not exist or is not visible to the caller.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 404}
              code: {const: not_found}
          examples:
            room:
              value:
                type: about:blank
                status: 404
                title: Not found
                detail: there is no such room
                code: not_found
    MethodNotAllowed:
      description: The path does not support this method.
      headers:
        Allow: {$ref: "#/components/headers/Allow"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 405}
              code: {const: method_not_allowed}
    RequestTimeout:
      description: The request body did not arrive within 30 seconds.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 408}
              code: {const: request_timeout}
    UsernameTaken:
      description: The username is taken.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: username_taken}
    Managed:
      description: LDAP, SCIM or OpenID Connect manages this password or these group members.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: managed}
    AccountConflict:
      description: The username is taken or reserved, a directory manages it, or the server would have no administrator.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [username_taken, managed, last_admin]}
    TooLarge:
      description: The request body or message content exceeds the size limit.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 413}
              code: {const: too_large}
    FileTooLarge:
      description: The file exceeds the maximum file size (`too_large`) or a storage quota (`over_quota`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 413}
              code: {enum: [too_large, over_quota]}
    Invalid:
      description: The request is malformed or a value is out of range. `detail` explains the problem.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 422}
              code: {enum: [invalid, common_password, unknown_rev, blocked_word]}
          examples:
            limit:
              value:
                type: about:blank
                status: 422
                title: Invalid request
                detail: limit must be between 1 and 200
                code: invalid
    RateLimited:
      description: A rate limit was exceeded.
      headers:
        Retry-After: {$ref: "#/components/headers/RetryAfter"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 429}
              code: {const: rate_limited}
    Internal:
      description: An internal server error occurred.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 500}
              code: {const: internal}
    BotFailed:
      description: The bot or integration did not respond, or its response was invalid. `detail` explains the problem.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 502}
              code: {const: bot_failed}
    Busy:
      description: The server is overloaded or a dependency is unavailable. Retry later.
      headers:
        Retry-After: {$ref: "#/components/headers/RetryAfter"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 503}
              code: {const: busy}
    WrongCredentials:
      description: The username or password is incorrect, or a two-factor code is also required.
      headers:
        WWW-Authenticate: {$ref: "#/components/headers/WwwAuthenticate"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 401}
              code: {enum: [wrong_credentials, second_step_required]}
    InvalidRefreshToken:
      description: The refresh token is unknown, already used, expired or revoked.
      headers:
        WWW-Authenticate: {$ref: "#/components/headers/WwwAuthenticate"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 401}
              code: {const: invalid_refresh_token}
    ResetInvalid:
      description: The password reset code is unknown, already used or expired.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [reset_invalid, not_allowed]}
    AlreadySetUp:
      description: The server already has an administrator, or the username is taken.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [already_set_up, username_taken]}
    PasskeyNotAdmitted:
      description: |
        The passkey does not match the challenge, the challenge has expired, or registration is rejected as for `POST /auth/register`.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [passkey_refused, invite_invalid, registration_closed, not_allowed]}
    PasskeyRefused:
      description: The passkey is unknown, the challenge has expired, or the account is deactivated.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [passkey_refused, deactivated, not_allowed]}
    WrongCode:
      description: The two-factor code is incorrect or already used, or the ticket is no longer valid.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [wrong_code, identity_invalid, not_allowed]}
    EnrollmentRejected:
      description: The code or passkey is incorrect, or the enrollment ticket is no longer valid (`identity_invalid`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [wrong_code, passkey_refused, identity_invalid]}
    IdentityInvalid:
      description: The identity is unconfirmed, expired or not allowed on this server, or the account is deactivated.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [identity_invalid, identity_refused, deactivated, not_allowed]}
    LinkRefused:
      description: The identity is unconfirmed or expired, or the password or passkey is not the caller's.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [identity_invalid, wrong_password, passkey_refused, not_allowed]}
    IdentityNotAdmitted:
      description: The identity is unconfirmed or expired, or registration is rejected as for `POST /auth/register`.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [identity_invalid, deactivated, invite_invalid, registration_closed]}
    IdentityTaken:
      description: The identity is linked to another account, or the username is taken.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [identity_taken, username_taken]}
    EmailConflict:
      description: A directory manages the address, the server cannot send email, or another account has the verified address.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [managed, not_configured, taken]}
    VerificationInvalid:
      description: The code is invalid, or the caller has no session.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 403}
              code: {enum: [wrong_code, not_allowed]}
    SidebarChanged:
      description: Another device changed the sidebar. Fetch it and apply the change again.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: changed}
    Changed:
      description: |
        `changed`: the message was changed concurrently, and for an edit, `message` contains its current state (omitted without the `read` right).
        `deleted`: the message has been deleted. `has_responses`: the message has votes, confirmations or approval decisions.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [changed, deleted, has_responses]}
    PollClosed:
      description: The poll is closed, its message was deleted or edited, or this credential cannot change the user's anonymous vote.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [closed, deleted, changed, already_voted]}
    DraftChanged:
      description: Another device changed or deleted the draft. Fetch it, merge the texts and save again.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: changed}
    AlreadySent:
      description: The scheduled message has already been sent.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: sent}
    StreamConflict:
      description: The offset does not fit the text so far, the stream has ended, or its message was deleted.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [offset_mismatch, closed, deleted]}
    ViewChanged:
      description: The view has another version, is covered by another view, or is being submitted. Nothing was sent to the bot.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: changed}
    CallFull:
      description: The call has reached its participant limit.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: call_full}
    FileTaken:
      description: The file is attached to a message. Delete the message to delete the file.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: taken}
    OtherOffset:
      description: "`Upload-Offset` does not match the current offset, or a newer request has taken over the upload."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: other_offset}
    OtherVersion:
      description: The request does not use tus 1.0.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 412}
              code: {const: other_version}
    OtherType:
      description: The content type must be `application/offset+octet-stream`.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 415}
              code: {const: other_type}
    RangeNotSatisfiable:
      description: The requested range starts beyond the end of the file.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 416}
              code: {const: range_not_satisfiable}
    LastAdmin:
      description: The change would leave the server without an administrator.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: last_admin}
    ApiKeyNameTaken:
      description: An active API key has this name.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: taken}
    LdapConflict:
      description: LDAP is not configured (`not_configured`), or a sync is in progress (`sync_running`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {enum: [not_configured, sync_running]}
  schemas:
    ErrorReason:
      type: string
      description: |
        Distinguishes errors that share a `code`. Later releases may add values. If it is absent or unknown, use the `code`.

        | Value | Meaning |
        |---|---|
        | `archived` | The room is archived. |
        | `announcement` | Only room admins can post in the room. |
        | `direct_room` | Direct rooms cannot be changed. |
        | `managed` | Only the application's backend can change this room or account, write this type of message, or change a message's `data`. |
        | `check_rejected` | The application's backend rejected the message. The error text is its reason. |
        | `check_unavailable` | The application's backend could not check the message. Retry. |
        | `data_changed` | The room's `data` differs from `expected_data`. |
        | `blocked` | One user has blocked the other. |
        | `blocked_word` | The text contains a blocked word. |
        | `mention_limit` | The message mentions too many users. |
        | `upgrading` | The feature is unavailable until all servers are upgraded. |
        | `disk_full` | The server's disk is full. |
        | `network_refused` | The client is outside the allowed networks. |
        | `account_exists` | An account already has the verified or invited email address. |
        | `setup_code` | Creating the first administrator requires a valid setup code. |
        | `encoding` | A user list is not valid text in its character encoding. Set `encoding`. |
        | `invalid_url` | The URL of a webhook or bot is not an HTTP or HTTPS URL with a host, or it contains a username or password. |
        | `bot_error` | The bot responded, but with an error status or an invalid body. |
        | `file_type` | The file type is not allowed. |
        | `malware` | The virus scanner found malware. |
        | `encrypted_file` | The virus scanner cannot check the file, because it is encrypted. |
        | `scan_limit` | The file exceeds the limits of the virus scanner. |
        | `scanner_unavailable` | The virus scanner is unavailable. |
        | `model_not_connected` | No model of the required kind is connected. |
        | `model_not_allowed` | The user lacks the permission or is a guest, or the model is turned off in the room. |
        | `model_unavailable` | The model's server is unreachable or rejected the call. |
        | `model_timeout` | The model did not respond in time. |
        | `model_bad_answer` | The model's answer is unusable, or the input is too long for it. |
        | `model_busy` | Too many requests are waiting for the model. Retry. |
        | `model_daily_limit` | The user has reached `model.daily-limit`. |
    Problem:
      type: object
      required: [type, status, title, detail, code]
      properties:
        type: {type: string, const: about:blank}
        status: {type: integer, description: The HTTP status code.}
        title: {type: string, description: A human-readable summary of the error type.}
        detail: {type: string, description: A human-readable explanation of this specific error.}
        reason: {$ref: "#/components/schemas/ErrorReason"}
        message:
          $ref: "#/components/schemas/Message"
          description: The current state of the message. Present for `changed`.
        ticket: {type: string, description: The ticket for completing a two-factor sign-in. Present for `second_step_required` unless a sign-in fails with the `policy` `passkey`.}
        policy:
          type: string
          description: |
            The rule of the sign-in policy that caused the error. `sso_only`: use single sign-on. `enrollment`: add a second factor under
            `/auth/enrollment`; a registration or password reset has already succeeded. `passkey`: sign in with a passkey.
            `last_method`: add another second factor or external identity before removing this one.
        quota:
          description: The storage quota that the file would exceed. Present for `over_quota`.
          type: object
          required: [of, bytes, left]
          properties:
            of: {enum: [server, person], description: "The quota's scope: `server` for all files, or `person` for the caller's files."}
            bytes: {type: integer, format: int64, minimum: 1, description: The quota in bytes.}
            left: {type: integer, format: int64, minimum: 0, description: The remaining space in bytes.}
        code:
          description: A stable, machine-readable error code.
          enum:
            - unauthenticated
            - token_expired
            - wrong_credentials
            - second_step_required
            - invalid_refresh_token
            - not_allowed
            - wrong_password
            - wrong_code
            - passkey_refused
            - invite_invalid
            - registration_closed
            - reset_invalid
            - identity_invalid
            - identity_refused
            - deactivated
            - banned
            - not_found
            - method_not_allowed
            - request_timeout
            - username_taken
            - already_set_up
            - identity_taken
            - only_way_in
            - last_admin
            - taken
            - offset_mismatch
            - other_offset
            - other_version
            - other_type
            - range_not_satisfiable
            - changed
            - deleted
            - closed
            - has_responses
            - already_voted
            - sent
            - managed
            - not_configured
            - sync_running
            - call_full
            - too_large
            - over_quota
            - invalid
            - unknown_rev
            - common_password
            - blocked_word
            - rate_limited
            - internal
            - bot_failed
            - busy
    Id:
      type: string
      pattern: ^[1-9][0-9]{0,18}$
      description: A 64-bit decimal number encoded as a string. IDs of the same type are ordered by creation time.
    UserRef:
      type: string
      pattern: ^([1-9][0-9]{0,18}$|external:)
      description: A user ID. A backend can also send `external:` and the user's external ID.
    RoomRef:
      type: string
      pattern: ^([1-9][0-9]{0,18}$|external:)
      description: A room ID. A backend can also send `external:` and the room's external ID.
    UserRefList:
      type: string
      pattern: ^([1-9][0-9]{0,18}|external[^,]+)(,([1-9][0-9]{0,18}|external[^,]+)){0,99}$
    Seq:
      type: integer
      format: int64
      minimum: 0
      description: "A sequence number in a room's history: 1, 2, 3 and so on, without gaps. 0 is the position before the first message."
    Timestamp:
      type: string
      format: date-time
      x-pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}[.][0-9]{3}Z$
    DeviceId:
      type: string
      minLength: 1
      maxLength: 128
      description: A device identifier chosen by the client. It must be unique per user and contain no control characters.
    ReadMark:
      type: object
      required: [seq]
      properties:
        seq: {$ref: "#/components/schemas/Seq"}
    ApplicationData:
      type: object
      additionalProperties: true
      description: |
        Your application's own JSON object, of at most 4,096 bytes and 16 levels. The server does not interpret it, and the clients do not
        convert its keys.
    ExternalId:
      description: |
        Your application's own ID for the resource. If a resource already has this ID, it is returned with its name and `data` updated,
        and no duplicate is created.
      type: [string, "null"]
      minLength: 1
      maxLength: 255
    Password:
      type: string
      minLength: 8
      maxLength: 256
      description: |
        Normalized with the OpaqueString profile of RFC 8265 before it is measured or compared. Composed and decomposed characters such
        as ü are equivalent, and so are all space characters. Case and character width are significant.
    AccountRequest:
      type: object
      required: [username, password]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        password: {$ref: "#/components/schemas/Password"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        invite: {type: [string, "null"], description: An invitation code.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    FirstAccount:
      type: object
      description: The first administrator of a new server, and the initial settings.
      required: [username, password]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        password: {$ref: "#/components/schemas/Password"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        name:
          description: The team name.
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        registration:
          oneOf: [{$ref: "#/components/schemas/Registration"}, {type: "null"}]
        email: {type: [string, "null"], maxLength: 254, description: The administrator's email address. It applies without verification.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    SetupCode:
      type: string
      description: |
        The code from the setup link that a server without an administrator logs at startup. Creating the first administrator requires
        it, unless the request has an API key with the `manage` right, or comes directly from the server's own machine: from loopback,
        addressed to `localhost` or a loopback address, without forwarding headers and without a foreign `Origin`. A missing, wrong or
        used code returns 403 with the reason `setup_code`.
    Server:
      type: object
      description: The server information that is available without authentication.
      required: [name, registration]
      properties:
        name: {type: string, description: The team name.}
        registration: {$ref: "#/components/schemas/Registration"}
        first: {type: boolean, description: True if the server has no administrator yet. Otherwise absent.}
        setup_code_required: {type: boolean, description: True if this caller needs `setup_code` to create the first administrator. Otherwise absent.}
        email: {type: boolean, description: True if the server can send email. Otherwise absent.}
        meetings: {type: boolean, description: True if users can start external meetings. Otherwise absent.}
        demo:
          description: The sample accounts, for `POST /auth/login`. Present only while the server runs with `--demo`.
          type: object
          required: [password, accounts]
          properties:
            password: {type: string, description: The public password of all sample accounts.}
            accounts:
              type: array
              description: The sample users.
              items:
                type: object
                required: [username, display_name, admin]
                properties:
                  username: {type: string, description: The name to sign in with.}
                  display_name: {type: string, description: The name that other users see.}
                  admin: {type: boolean, description: Whether the user was an administrator when the server started.}
        sign_in:
          description: The part of the sign-in policy that a sign-in page needs. Absent if all of it has the default values.
          type: object
          required: [sso_only, exempt_guests, sso_registration, min_password_length]
          properties:
            sso_only: {type: boolean, description: Whether single sign-on is required.}
            exempt_guests: {type: boolean, description: Whether guests can still use passwords and passkeys.}
            sso_registration: {type: boolean, description: Whether every user of an identity provider can create an account.}
            min_password_length: {type: integer, description: The minimum number of characters in a new password.}
        email_domains:
          description: |
            The email domains that can register through `POST /auth/register/email`. Absent if registration does not require an email
            address.
          type: array
          items: {type: string}
        fixed:
          description: |
            The settings that are fixed by the configuration file or environment and need not be chosen during setup. Absent if there
            are none.
          type: array
          items: {enum: [name, registration, invites, emoji, edit_window_s, max_file_size, retention_days, room_retention, email_domains, file_quota, file_quota_per_person, offline_storage]}
    Login:
      type: object
      required: [username, password]
      properties:
        username: {type: string}
        password: {type: string}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    CurrentPassword:
      type: object
      required: [password]
      properties:
        password: {type: string, description: The caller's password. Empty if the caller has none.}
        ticket: {type: [string, "null"], description: "The ticket from `POST /auth/passkeys/options`, for a caller who has a passkey but no password. Without `credential`, the `identity` from single sign-on with `prompt=login`."}
        credential: {type: [string, "null"], description: The WebAuthn assertion for that ticket.}
    SignInCode:
      type: object
      required: [code, url, expires_in]
      properties:
        code: {type: string}
        url: {type: string, description: "The web app's sign-in page, with the code in the fragment."}
        expires_in: {type: integer, description: Seconds until the code expires.}
    SignInCodeRequest:
      type: object
      required: [code]
      properties:
        code: {type: string}
        device_id: {$ref: "#/components/schemas/DeviceId"}
    SignInCodeAccount:
      type: object
      required: [username, display_name]
      properties:
        username: {type: string}
        display_name: {type: string}
    RefreshToken:
      type: object
      required: [refresh_token]
      properties:
        refresh_token: {type: string}
    NewPassword:
      type: object
      required: [password, new_password]
      properties:
        password: {type: string, description: The current password. Empty if the caller has none.}
        new_password: {$ref: "#/components/schemas/Password"}
        ticket: {type: [string, "null"], description: "The ticket from `POST /auth/passkeys/options`, for a caller who has a passkey but no password. Without `credential`, the `identity` from single sign-on with `prompt=login`."}
        credential: {type: [string, "null"], description: The WebAuthn assertion for that ticket.}
    AccountClaim:
      type: object
      description: The first password of an imported account, with the code of an email invitation.
      required: [invite, password]
      properties:
        invite: {type: string}
        password: {$ref: "#/components/schemas/Password"}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    PasswordReset:
      type: object
      description: A new password, with the reset code from an administrator.
      required: [code, password]
      properties:
        code: {type: string}
        password: {$ref: "#/components/schemas/Password"}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    SignIn:
      type: object
      description: A user's session on a device, browser or other client.
      required: [sign_in_id, device_id, client, address, created_at, last_used_at, current]
      properties:
        sign_in_id: {$ref: "#/components/schemas/Id"}
        device_id: {$ref: "#/components/schemas/DeviceId"}
        client: {type: string, maxLength: 200, description: The client's `User-Agent`. Can be empty.}
        address: {type: string, description: "The client's network, as used for rate limiting. Can be empty."}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        last_used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the session's refresh token was last exchanged.
        current: {type: boolean, description: Whether the caller's access token belongs to this session.}
    Session:
      type: object
      description: "The result of a sign-in: the user and the tokens."
      required: [user, device_id, access_token, refresh_token, expires_in]
      properties:
        user: {$ref: "#/components/schemas/Account"}
        device_id:
          $ref: "#/components/schemas/DeviceId"
          description: The device that the tokens are bound to. Send it in the WebSocket `hello` frame.
        access_token: {type: string}
        refresh_token: {type: string, description: A single-use token for `POST /auth/refresh`.}
        expires_in: {type: integer, minimum: 1, description: The number of seconds until the access token expires.}
    Account:
      type: object
      required: [user_id, username, display_name]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
    Forgotten:
      type: object
      required: [name]
      properties:
        name: {type: string, description: A username or email address.}
        language: {type: [string, "null"], description: "The language of the email. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
    Joining:
      type: object
      required: [email]
      properties:
        email: {type: string}
        language: {type: [string, "null"], description: "The language of the email. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
    Registration:
      enum: [open, invite, closed]
      description: |
        The registration policy: open to anyone, by invitation only, or closed. When registration is closed, invitations cannot create
        accounts either.
    SignInsOfUser:
      type: object
      required: [sign_ins]
      properties:
        sign_ins:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/SignIn"}
    CredentialPage:
      type: object
      required: [credentials]
      properties:
        credentials:
          type: array
          maxItems: 200
          items:
            type: object
            description: A long-lived credential of a user, without its secret.
            required: [credential_id, kind, created_at]
            properties:
              credential_id: {$ref: "#/components/schemas/Id"}
              kind:
                type: string
                description: |
                  The credential type: `session`, `access_token`, `mcp_token`, `bot_token`, `invitation`, `password_reset`,
                  `incoming_webhook` or `outgoing_webhook`. Later versions may add more.
              name:
                type: string
                description: The client of a session, the invited address, the host of an outgoing webhook, or the name chosen at creation.
              room_id:
                $ref: "#/components/schemas/Id"
                description: The room of a webhook.
              issued_by:
                $ref: "#/components/schemas/Id"
                description: The administrator who issued it for this user.
              created_at: {$ref: "#/components/schemas/Timestamp"}
              expires_at: {$ref: "#/components/schemas/Timestamp"}
              last_used_at: {$ref: "#/components/schemas/Timestamp"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    ResetLink:
      type: object
      description: A single-use password reset link.
      required: [code, url, expires_at]
      properties:
        code: {type: string, pattern: "^[0-9a-z]+$"}
        url: {type: string, description: "The password reset link, which opens the web app. Its base URL is the same as for invitation links."}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        sent_to: {type: string, description: The address that a separate link was emailed to. Absent if no email was sent.}
    PasskeyOptions:
      type: object
      description: The WebAuthn options for creating or using a passkey.
      required: [options, ticket]
      properties:
        options: {type: string, description: The WebAuthn options as JSON.}
        ticket: {type: string, description: Valid for one use within ten minutes.}
    PasskeySignIn:
      type: object
      required: [ticket, credential]
      properties:
        ticket: {type: string}
        credential: {type: string, description: "The WebAuthn credential from the browser, serialized as JSON."}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        reset_ticket: {type: [string, "null"], description: The ticket from the 401 `second_step_required` response of `POST /auth/reset`.}
    PasskeyPerson:
      type: object
      description: The user of a new account that signs in with a passkey.
      required: [username]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        invite: {type: [string, "null"], description: An invitation code.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    PasskeyAccount:
      type: object
      required: [ticket, credential]
      properties:
        ticket: {type: string}
        credential: {type: string, description: "The WebAuthn credential from the browser, serialized as JSON."}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        invite: {type: [string, "null"], description: An invitation code.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    NewPasskey:
      type: object
      description: The browser's WebAuthn response, with the ticket of the request.
      required: [ticket, credential]
      properties:
        ticket: {type: string}
        credential: {type: string, description: "The WebAuthn credential from the browser, serialized as JSON."}
    Passkeys:
      type: object
      required: [passkeys]
      properties:
        passkeys: &passkeyList
          type: array
          maxItems: 20
          items:
            type: object
            required: [passkey_id, client, created_at]
            properties:
              passkey_id: {$ref: "#/components/schemas/Id"}
              client: {type: string, description: The `User-Agent` of the client that created the passkey.}
              created_at: {$ref: "#/components/schemas/Timestamp"}
              last_used_at: {oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]}
    UserPasskeys:
      type: object
      description: A user's passkeys, as an administrator sees them.
      required: [passkeys, authenticator_app]
      properties:
        passkeys: *passkeyList
        authenticator_app: {type: boolean, description: Whether the user also has an authenticator app.}
    SecondStepCode:
      type: object
      required: [ticket, code]
      properties:
        ticket: {type: string}
        code: {type: string, description: The two-factor code. Spaces and hyphens are ignored.}
    SecondStep:
      type: object
      description: Whether an account has two-factor authentication enabled.
      required: ["on", recovery_codes, password]
      properties:
        password: {type: boolean, description: Whether the caller has a password. Single sign-on users may not have one.}
        sso_only: {type: boolean, description: True if the caller must use single sign-on. Otherwise absent.}
        "on": {type: boolean}
        recovery_codes: {type: integer, description: The number of unused recovery codes.}
    SecondStepSetup:
      type: object
      description: The data for setting up an authenticator app.
      required: [secret, url, ticket]
      properties:
        secret: {type: string, description: The TOTP secret in Base32.}
        url: {type: string, description: The `otpauth://` URI to show as a QR code.}
        ticket: {type: string, description: "The ticket for `PUT /auth/two-factor`, valid for ten minutes."}
    Enrollment:
      type: object
      required: [enrollment]
      properties:
        enrollment: {type: string, description: "The `ticket` of the 401 response. Valid for ten minutes, and until the user has a second factor."}
    TwoFactorEnrollment:
      type: object
      required: [enrollment, ticket, code]
      properties:
        enrollment: {type: string, description: "The `ticket` of the 401 response. Valid for ten minutes, and until the user has a second factor."}
        ticket: {type: string, description: The ticket that came with the secret.}
        code: {type: string, description: The current code of the authenticator app.}
    PasskeyEnrollment:
      type: object
      required: [enrollment, ticket, credential]
      properties:
        enrollment: {type: string, description: "The `ticket` of the 401 response. Valid for ten minutes, and until the user has a second factor."}
        ticket: {type: string, description: The ticket that came with the options.}
        credential: {type: string, description: "The WebAuthn credential from the browser, serialized as JSON."}
    EnrolledTwoFactor:
      type: object
      description: The result of enrolling an authenticator app at sign-in.
      required: [session, recovery_codes]
      properties:
        session: {$ref: "#/components/schemas/Session"}
        recovery_codes:
          type: array
          description: Returned only once.
          items: {type: string}
    RecoveryCodes:
      type: object
      required: [recovery_codes]
      properties:
        recovery_codes:
          type: array
          items: {type: string}
    Providers:
      type: object
      required: [providers]
      properties:
        providers:
          type: array
          items:
            type: object
            description: An identity provider for single sign-on.
            required: [provider_id, name]
            properties:
              provider_id: {type: string, description: The provider's key in the server configuration.}
              name: {type: string, description: The provider's display name.}
    WayToProvider:
      type: object
      required: [url, ticket]
      properties:
        url: {type: string, format: uri}
        ticket: {type: string, description: Valid for one use within ten minutes.}
    BackFromProvider:
      type: object
      description: The parameters of the identity provider's redirect, plus the ticket.
      required: [ticket, state, code]
      properties:
        ticket: {type: string}
        state: {type: string}
        code: {type: string}
        issuer: {type: [string, "null"], description: "The `iss` parameter from the provider's redirect, if present (RFC 9207)."}
    ConfirmedIdentity:
      type: object
      description: An external identity that the identity provider has verified.
      required: [identity, known, username, display_name]
      properties:
        identity: {type: string, description: "A proof of the external identity, valid for ten minutes."}
        known: {type: boolean, description: Whether the identity is linked to an account.}
        account_exists: {type: boolean, description: "True if the identity is not linked, but an account has its verified email address. Offer to link that account."}
        username: {type: string}
        display_name: {type: string}
    IdentitySignIn:
      type: object
      required: [identity]
      properties:
        identity: {type: string}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    IdentityAccount:
      type: object
      required: [identity, username]
      properties:
        identity: {type: string}
        username: {$ref: "#/components/schemas/Username"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        invite: {type: [string, "null"], description: An invitation code.}
        setup_code:
          oneOf: [{$ref: "#/components/schemas/SetupCode"}, {type: "null"}]
    IdentityLink:
      type: object
      required: [identity, password]
      properties:
        identity: {type: string}
        password: {type: string, description: The caller's password. Empty if the caller has none.}
        ticket: {type: [string, "null"], description: "The ticket from `POST /auth/passkeys/options`, for a caller who has a passkey but no password. Without `credential`, the `identity` from single sign-on with `prompt=login`."}
        credential: {type: [string, "null"], description: The WebAuthn assertion for that ticket.}
    ExpectedIdentity:
      type: object
      description: An external identity to link in advance, identified by email address or by subject.
      required: [provider_id]
      properties:
        provider_id: {type: string, description: A provider ID from `GET /auth/providers`.}
        subject: {type: [string, "null"], minLength: 1, maxLength: 255, description: The user's permanent identifier at the provider (the `sub` claim).}
        email: {type: [string, "null"], maxLength: 254}
    Identities:
      type: object
      required: [identities]
      properties:
        identities:
          type: array
          maxItems: 20
          items:
            type: object
            description: An external identity that is linked to an account.
            required: [identity_id, provider_id, provider, label, created_at]
            properties:
              identity_id: {$ref: "#/components/schemas/Id"}
              provider_id: {type: string}
              provider: {type: string, description: The provider's display name.}
              label: {type: string, description: The user's name at the provider.}
              expected: {type: boolean, x-const: true, description: Present if the link is pending its first sign-in. `label` is then the expected email address or subject.}
              created_at: {$ref: "#/components/schemas/Timestamp"}
              last_used_at: {oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]}
    EmailAddress:
      type: object
      required: [managed, available]
      properties:
        email: {type: string, description: Absent if the account has no address.}
        pending_email: {type: string, description: The address that awaits verification.}
        managed: {type: boolean, description: Whether LDAP or SCIM manages the address and the username.}
        available: {type: boolean, description: Whether the server can send email.}
    EmailAddressChange:
      type: object
      required: [email, password]
      properties:
        email: {type: string, description: An empty string removes the address.}
        language: {type: [string, "null"], description: "The language of the emails. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
        password: {type: string, description: The current password. Empty if the caller has none.}
        ticket: {type: [string, "null"], description: "The ticket from `POST /auth/passkeys/options`, for a caller who has a passkey but no password. Without `credential`, the `identity` from single sign-on with `prompt=login`."}
        credential: {type: [string, "null"], description: The WebAuthn assertion for that ticket.}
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
    WantedInvite:
      type: object
      description: The options of a new invitation.
      properties:
        room_ids:
          type: [array, "null"]
          description: The rooms that the invitee joins. The caller must be allowed to add members to them.
          maxItems: 100
          items: {$ref: "#/components/schemas/RoomRef"}
        expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 2592000
          description: The invitation's lifetime in seconds. Defaults to 7 days.
        uses:
          type: [integer, "null"]
          minimum: 1
          maximum: 10000
          description: The maximum number of uses. Unlimited by default.
        guest:
          type: [boolean, "null"]
          description: If true, new accounts are guests. Requires `room_ids`. An existing account that accepts the invitation is unchanged.
        guest_expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 315360000
          description: The seconds from registration until the guest is deactivated. Requires `guest`. Unlimited by default.
    Invite:
      type: object
      description: An invitation, as its creator sees it.
      required: [invite_id, user_id, created_at, expires_at, room_ids]
      properties:
        invite_id: {$ref: "#/components/schemas/Id"}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The user who created the invitation.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        uses_left: {type: integer, minimum: 1, description: The number of remaining uses. Absent if unlimited.}
        room_ids:
          type: array
          items: {$ref: "#/components/schemas/Id"}
        sent_to: {type: string, description: The address that the invitation was emailed to. Absent for a shareable link.}
        undeliverable: {type: string, description: "The SMTP server's response, if it rejected the email."}
        guest: {type: boolean, x-const: true, description: Present if the invitation creates guest accounts.}
        guest_expires_in: {type: integer, minimum: 1, description: The seconds from registration until the guest is deactivated. Absent if unlimited.}
    InviteRequest:
      type: object
      description: A new invitation. The code and the link are returned only once.
      required: [invite_id, code, url, user_id, created_at, expires_at, room_ids]
      properties:
        invite_id: {$ref: "#/components/schemas/Id"}
        code: {type: string, pattern: "^[0-9a-z]+$"}
        url:
          type: string
          description: |
            The invitation link, which opens the web app. It is based on `http.public-url` or, if that is not set, on the address that
            the caller used to reach the server.
        user_id: {$ref: "#/components/schemas/Id"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        uses_left: {type: integer, minimum: 1, description: The number of remaining uses. Absent if unlimited.}
        room_ids:
          type: array
          items: {$ref: "#/components/schemas/Id"}
        guest: {type: boolean, x-const: true, description: Present if the invitation creates guest accounts.}
        guest_expires_in: {type: integer, minimum: 1, description: The seconds from registration until the guest is deactivated. Absent if unlimited.}
    WantedLetters:
      type: object
      description: A request to send one invitation to each email address.
      required: [emails]
      properties:
        emails:
          type: array
          minItems: 1
          maxItems: 200
          items: {type: string, maxLength: 254}
        language: {type: [string, "null"], description: "The language of the emails. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
        room_ids:
          type: [array, "null"]
          maxItems: 100
          items: {$ref: "#/components/schemas/RoomRef"}
        expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 2592000
          description: The invitation's lifetime in seconds. Defaults to 7 days.
        guest:
          type: [boolean, "null"]
          description: If true, new accounts are guests. Requires `room_ids`. An existing account that accepts the invitation is unchanged.
        guest_expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 315360000
          description: The seconds from registration until the guest is deactivated. Requires `guest`. Unlimited by default.
    Invites:
      type: object
      required: [invites]
      properties:
        invites:
          type: array
          maxItems: 1000
          items: {$ref: "#/components/schemas/Invite"}
    Invitation:
      type: object
      description: An invitation, as the invitee sees it.
      required: [name, invited_by, rooms, expires_at]
      properties:
        name: {type: string, description: The server's name.}
        invited_by: {$ref: "#/components/schemas/DisplayName"}
        asked:
          type: boolean
          x-const: true
          description: |
            Present if the code came from a registration email rather than from an inviter. `invited_by` is then the server's name.
        rooms:
          type: array
          items:
            type: object
            required: [room_id, name]
            properties:
              room_id: {$ref: "#/components/schemas/Id"}
              name: {type: [string, "null"]}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        guest: {type: boolean, x-const: true, description: Present if the invitation creates guest accounts.}
        guest_expires_in: {type: integer, minimum: 1, description: The seconds from registration until the guest is deactivated. Absent if unlimited.}
        account:
          type: object
          description: The active account that has the address of an email invitation. The invitation cannot create another.
          required: [username, claimable]
          properties:
            username: {type: string}
            claimable:
              type: boolean
              description: |
                Whether `POST /auth/claim` can set its password: the account is imported, has no sign-in method or second factor, is neither
                an administrator nor a user manager, and shares its address with no active account.
    PeoplePreview:
      type: object
      description: The parsed entries of a user list, before any invitation is sent.
      required: [encoding, people]
      properties:
        encoding:
          description: The encoding used to read the file. If names look garbled, specify another encoding.
          enum: [utf_8, utf_16le, utf_16be, cp932, cp1252]
        people:
          type: array
          maxItems: 1000
          items:
            type: object
            required: [line, name]
            properties:
              line: {type: integer, minimum: 1, description: The line number in the file.}
              name: {type: string, description: The name as it appears in the file. Can be empty.}
              email: {type: string, maxLength: 254}
              left_out:
                description: |
                  Why this row should not be invited as a member. Absent if it can be. Invite a `guest` only with a guest invitation, and a
                  row with an `unknown_status` only after a review.
                enum: [duplicate, deactivated, bot, bad_address, nobody, has_account, invited, guest, unknown_status]
              guest: {type: boolean, x-const: true, description: Present if the file marks the user as a guest.}
              unknown_status:
                type: string
                description: "The heading and text of the cell that leaves open whether the user is active, such as `Status: On leave`."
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
    Sidebar:
      type: object
      description: A user's arrangement of the room list, shared by all of their devices.
      required: [rev, sections, favorites]
      properties:
        rev: {type: integer, format: int64, minimum: 0, description: The sidebar's revision. It starts at 0.}
        sections:
          type: array
          maxItems: 50
          items:
            type: object
            required: [name, room_ids]
            properties:
              name: {type: string, minLength: 1}
              room_ids: {type: array, items: {$ref: "#/components/schemas/RoomRef"}}
              collapsed: {type: [boolean, "null"], default: false}
        favorites: {type: array, description: The IDs of the favorite rooms., items: {$ref: "#/components/schemas/RoomRef"}}
    Role:
      description: A member's role in a room, from least to most privileged.
      enum: [member, admin, owner]
    Member:
      type: object
      required: [user_id, username, display_name, role, joined_at, read_seq]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {type: string, maxLength: 64, description: The username. Empty for a deleted user.}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        job_title: {$ref: "#/components/schemas/JobTitle"}
        department: {$ref: "#/components/schemas/Department"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {type: boolean, x-const: true, description: True for a bot. Otherwise absent.}
        deactivated: {type: boolean, x-const: true, description: True if the account is deactivated and cannot read messages. Absent for active and deleted users.}
        role: {$ref: "#/components/schemas/Role"}
        joined_at: {$ref: "#/components/schemas/Timestamp"}
        read_seq: {$ref: "#/components/schemas/Seq"}
        guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
        external_id: {type: string, description: "The application's ID of the user. Only in a managed room, and only for that user and the backend."}
        data:
          $ref: "#/components/schemas/ApplicationData"
          description: The application's data of the user. Only in a managed room.
        sources:
          type: array
          maxItems: 20
          description: Why the user is a member. The membership ends with its last source. Absent for guests and bots, and if the room has no linked group and the page has only direct members.
          items: {$ref: "#/components/schemas/MembershipSource"}
    MembershipSource:
      type: object
      description: One reason why a user is a member. Only the type `group` has `group_id` and `handle`.
      required: [type]
      properties:
        type:
          enum: [direct, group, sso]
          description: |
            `direct`: the user joined or was added. `group`: the room is linked to one of the user's groups. `sso`: the settings of an
            identity provider map one of the user's groups to the room.
        group_id: {$ref: "#/components/schemas/Id", description: The user group. Present for the type `group`.}
        handle: {type: string, description: The group's handle. Present for the type `group`.}
    MemberPage:
      type: object
      required: [members]
      properties:
        members:
          type: array
          maxItems: 500
          items: {$ref: "#/components/schemas/Member"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
        has_guests: {type: boolean, x-const: true, description: "Present if the room has an active guest, on this page or any other."}
    MemberRole:
      type: object
      required: [role]
      properties:
        role: {enum: [member, admin, owner]}
    ClientId:
      type: string
      format: uuid
      x-pattern: ^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$
      description: |
        A client-generated UUID in canonical text form, used as an idempotency key. Together with the room and sender, it identifies a
        message. The reply to a `send` frame echoes it unchanged. In messages, it is lowercase.
    MessageType:
      type: string
      pattern: ^[a-z0-9][a-z0-9_.-]{0,31}$
      description: |
        The content type, for clients to interpret. Applications can define their own types. `deleted` and `file` are reserved for the
        server and cannot be sent. A type in the setting `backend.message-types` needs an API key with the `manage` right.
    Content:
      type: string
      minLength: 1
      maxLength: 32768
      description: |
        Text without NUL characters. The limit is 4,000 code points for the type `text` and 32,768 bytes of UTF-8 for a shared note or another type.
        Longer content returns 413. A `text` message that has only whitespace and invisible characters returns 422.
        On the WebSocket, these errors are `too_large` and `bad_request`, and `welcome` reports both limits.
    MessageRequest:
      type: object
      required: [client_id]
      properties: &messageRequest
        client_id: {$ref: "#/components/schemas/ClientId"}
        content:
          type: string
          maxLength: 32768
          description: The message content, with the same rules as in `Message`. Can be omitted or empty with `file_ids` or `forward`.
        file_ids:
          description: |
            The files to attach. The caller must have uploaded them to this room, and they must not be attached to another message.
            Without `content`, the message has the type `file`, and the file names are used as its text.
          oneOf: [{type: array, maxItems: 10, items: {$ref: "#/components/schemas/Id"}}, {type: "null"}]
        message_type:
          default: text
          oneOf: [{$ref: "#/components/schemas/MessageType"}, {type: "null"}]
        quote_seq:
          description: The `seq` of the quoted message in this room.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
        thread_seq:
          description: The `seq` of the root message of the thread to reply in, or of any reply in that thread.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
        in_room:
          type: [boolean, "null"]
          default: false
          description: Whether a thread reply also appears in the room's main timeline.
        quiet:
          type: [boolean, "null"]
          default: false
          description: "If true, the message is silent: it does not count as unread and triggers no notification."
        buttons:
          description: Interactive buttons. Only bots can send them. The bot receives a callback for each press.
          oneOf: [{type: array, maxItems: 5, items: {$ref: "#/components/schemas/Button"}}, {type: "null"}]
        poll:
          description: The content is then the question.
          oneOf: [{$ref: "#/components/schemas/PollRequest"}, {type: "null"}]
        confirm:
          type: [boolean, "null"]
          default: false
          description: Whether to ask the members to confirm the message. It then has `confirmations`.
        forward:
          oneOf: [{$ref: "#/components/schemas/ForwardSource"}, {type: "null"}]
        data:
          description: The application's data, which cannot be changed later. `content` remains the text for search, notifications and other clients.
          oneOf: [{$ref: "#/components/schemas/ApplicationData"}, {type: "null"}]
        request:
          description: Makes the message a task or an approval. Cannot be combined with `poll`, `confirm` or `note`.
          oneOf: [{$ref: "#/components/schemas/RequestInput"}, {type: "null"}]
        note:
          type: [boolean, "null"]
          default: false
          description: |
            Whether the message is a shared note, which other members can edit and which can have 32,768 bytes. Cannot be combined with
            `poll`, `confirm` or `request`.
    Accepted:
      type: object
      description: An accepted message, with the same durability guarantee as an `ack` on the WebSocket.
      required: [client_id, status, timestamp]
      properties:
        client_id: {$ref: "#/components/schemas/ClientId"}
        status: {type: string, const: accepted}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    Message:
      type: object
      required: [room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
      properties: &message
        room_id: {$ref: "#/components/schemas/Id"}
        seq: {type: integer, format: int64, minimum: 1, description: The message's sequence number in the room. It is the same for all users.}
        message_id: {$ref: "#/components/schemas/Id"}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The sender.
        client_id: {$ref: "#/components/schemas/ClientId"}
        content: {$ref: "#/components/schemas/Content"}
        message_type: {$ref: "#/components/schemas/MessageType"}
        timestamp:
          $ref: "#/components/schemas/Timestamp"
          description: When the server accepted the message. Always sort by `seq`, not by this field.
        quote_seq:
          type: integer
          format: int64
          minimum: 1
          description: The `seq` of the quoted message in this room.
        thread_seq:
          type: integer
          format: int64
          minimum: 1
          description: The `seq` of the thread's root message, if this message is a reply.
        in_room:
          type: boolean
          x-const: true
          description: True if this thread reply also appears in the room's main timeline.
        quiet:
          type: boolean
          x-const: true
          description: "If true, the message is silent: it does not count as unread and triggers no notification."
        mentions:
          type: array
          description: |
            The mentions in the text. `@username` or `@all` is not a mention if it follows an ASCII letter or digit, is inside code
            (matching backticks or a closed code fence), or is part of a URL, an email address or a package name such as
            `@scope/package`.
          items:
            type: object
            description: The range of a mention in Unicode code points. `from` is inclusive and `to` is exclusive.
            required: [from, to]
            properties:
              from: {type: integer, minimum: 0, description: "The offset of the `@`, in Unicode code points."}
              to: {type: integer, minimum: 2, description: "The offset just past the end of the name, in Unicode code points."}
              user_id:
                $ref: "#/components/schemas/Id"
                description: The mentioned user. Absent for `@all`, which mentions all members except the sender.
        group_mentions: {$ref: "#/components/schemas/GroupMentions"}
        files: {type: array, description: "At most 10, and the files that `blocks` show.", items: {$ref: "#/components/schemas/File"}}
        buttons: {type: array, maxItems: 5, description: The interactive buttons shown below the message., items: {$ref: "#/components/schemas/Button"}}
        blocks:
          type: array
          description: |
            The layout of a message that was written in Slack's Block Kit. A client that supports it shows it in place of `content` and
            `buttons`. Absent if `content` looks the same.
          items: {$ref: "#/components/schemas/Block"}
        poll: {$ref: "#/components/schemas/Poll"}
        confirmations: {$ref: "#/components/schemas/Confirmations"}
        request: {$ref: "#/components/schemas/AssignedRequest"}
        note: {$ref: "#/components/schemas/MessageNote"}
        forwarded: {$ref: "#/components/schemas/Forwarded"}
        links: {$ref: "#/components/schemas/LinkPreviews"}
        call: {$ref: "#/components/schemas/CallSummary"}
        data: {$ref: "#/components/schemas/ApplicationData"}
        streaming: {type: boolean, description: True while `content` is the placeholder of a streamed answer.}
        interrupted: {type: boolean, description: True if the server ended a streamed answer before the bot finished it.}
        rev:
          type: integer
          format: int64
          minimum: 1
          description: |
            The revision of the message's latest change. Absent if it has never changed, which counts as 0. Of two versions of a
            message, the one with the higher `rev` is current.
        edited_at: {$ref: "#/components/schemas/Timestamp"}
        pinned_at: {$ref: "#/components/schemas/Timestamp"}
        reactions:
          type: array
          maxItems: 20
          description: The reactions, in order of first use.
          items:
            type: object
            required: [reaction, count, user_ids]
            properties:
              reaction: {$ref: "#/components/schemas/Reaction"}
              count: {type: integer, minimum: 1}
              user_ids:
                type: array
                maxItems: 3
                description: The last three users who reacted, most recent first.
                items: {$ref: "#/components/schemas/Id"}
              mine:
                type: boolean
                description: |
                  Whether the caller added this reaction. On the WebSocket, a `message` frame includes the field only for users who have
                  reacted to the message, and a pushed `changes` frame only for users whose own reactions changed. If a frame omits it,
                  keep the previous value, or assume `false` for a new reaction.
        replies:
          type: object
          description: A summary of the replies in this message's thread, excluding deleted replies.
          required: [count, last_seq, last_at, user_ids]
          properties:
            count: {type: integer, minimum: 1}
            last_seq: {type: integer, format: int64, minimum: 1}
            last_at: {$ref: "#/components/schemas/Timestamp"}
            user_ids:
              type: array
              maxItems: 3
              description: The last three users who replied, most recent first.
              items: {$ref: "#/components/schemas/Id"}
    RequestKind:
      type: string
      enum: [task, approval]
    RequestStatus:
      type: string
      enum: [open, done, approved, declined, returned]
      description: |
        A task ends as `done`, and an approval as `approved` or `declined`. `returned` means that an assignee left the room or lost the
        account, and the requester must reassign the request.
    RequestInput:
      type: object
      description: A task or an approval to create.
      required: [kind, assignee_ids]
      properties:
        kind: {$ref: "#/components/schemas/RequestKind"}
        assignee_ids: {type: array, minItems: 1, maxItems: 50, description: Members of the room., items: {$ref: "#/components/schemas/UserRef"}}
        needs_all:
          type: [boolean, "null"]
          description: Whether every assignee must finish a task. By default one is enough. An approval always needs every assignee.
        due_date:
          type: [string, "null"]
          format: date
          description: The due day, such as `2027-01-31`, which is the same in every time zone. Cannot be combined with `due_at`.
        due_at: {type: [string, "null"], format: date-time, description: The due time.}
    AssignedRequest:
      type: object
      description: The task or approval that a message asks for.
      required: [kind, status, requester_id, assignees]
      properties:
        kind: {$ref: "#/components/schemas/RequestKind"}
        status: {$ref: "#/components/schemas/RequestStatus"}
        requester_id: {$ref: "#/components/schemas/Id"}
        assignees: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/RequestAssignee"}}
        needs_all: {type: boolean, x-const: true, description: Present if every assignee must respond.}
        due_date: {type: string, format: date, description: "The due day, such as `2027-01-31`, which is the same in every time zone."}
        due_at: {$ref: "#/components/schemas/Timestamp"}
    RequestAssignee:
      type: object
      required: [user_id, status]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        status: {$ref: "#/components/schemas/RequestStatus"}
        responded_at: {$ref: "#/components/schemas/Timestamp"}
    MessageNote:
      type: object
      description: Present if the message is a shared note.
      properties:
        editor_id:
          $ref: "#/components/schemas/Id"
          description: The user who last edited the note.
    GroupMentions:
      type: array
      description: |
        The `@handle` and `@here` mentions in the text. `@handle` mentions the user group's members in the room, and `@here` the online
        members, both as of sending and under the size limit of `@all`. A member named `here` takes precedence. A guest's `@handle` is
        plain text.
      items:
        type: object
        description: The range of a user group's `@handle` or of `@here`.
        required: [from, to]
        properties:
          from: {type: integer, minimum: 0, description: "The offset of the `@`, in Unicode code points."}
          to: {type: integer, minimum: 2, description: "The offset just past the end of the handle, in Unicode code points."}
          group_id:
            $ref: "#/components/schemas/Id"
            description: The mentioned user group. Absent for `@here`.
          here: {type: boolean, x-const: true, description: Present for `@here`.}
    ForwardSource:
      type: object
      description: |
        The message to forward. It must be a `text` or `file` message that the sender can read. Without `content`, the new message has
        the forwarded text, which mentions nobody. Forwarding fails with `busy` while the database is unavailable.
      required: [room_id, seq]
      properties:
        room_id: {$ref: "#/components/schemas/RoomRef"}
        seq: {$ref: "#/components/schemas/Seq"}
    Forwarded:
      type: object
      description: |
        A copy of the forwarded message. The copy and its files belong to the new room, so edits, deletion and retention of the source
        do not affect them. `user_id`, `room_id` and `seq` are present only if the source is a channel.

        `content` is the source's text, followed by any text that it forwarded as a quote. It is cut
        at 32,768 bytes. If the source is a forward that adds nothing, this is a copy of the message that it forwarded.
      required: [timestamp, content]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        content: {$ref: "#/components/schemas/Content"}
        files: {type: array, maxItems: 10, items: {$ref: "#/components/schemas/File"}}
        user_id: {$ref: "#/components/schemas/Id"}
        room_id: {$ref: "#/components/schemas/Id"}
        seq: {$ref: "#/components/schemas/Seq"}
    ScheduledMessageRequest:
      type: object
      required: [room_id, client_id]
      properties:
        <<: *messageRequest
        room_id: {$ref: "#/components/schemas/RoomRef"}
        send_at: {type: string, format: date-time, description: A future time within one year. Required unless `repeat` is present.}
        repeat: {$ref: "#/components/schemas/RepeatRule"}
    ScheduledMessage:
      type: object
      required: [scheduled_id, room_id, client_id, content, send_at, state]
      properties:
        <<: *messageRequest
        scheduled_id: {$ref: "#/components/schemas/Id"}
        room_id: {$ref: "#/components/schemas/Id"}
        send_at:
          $ref: "#/components/schemas/Timestamp"
          description: For a series, the time of its next occurrence.
        repeat: {$ref: "#/components/schemas/RepeatRule"}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The sender. Present for a series.
        previous_author_id:
          $ref: "#/components/schemas/Id"
          description: The user who wrote a series whose `reason` is `author_left`.
        state:
          enum: [waiting, failed, sent, cancelled]
          description: Only a repeated `POST /scheduled` returns `sent` or `cancelled`.
        reason: {type: string, description: "The error code of a failed message, such as `not_found`, `not_allowed` or `blocked_word`, or `imported` for a message from another server's export. A series has `author_left` or `author_deleted` if it was handed over because its author left the room or lost the account."}
    SavedMessage:
      type: object
      required: [room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
      properties:
        <<: *message
        remind_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the reminder is due.
        reminded_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the last reminder was sent. Setting or removing `remind_at` clears it.
        position:
          type: integer
          format: int64
          description: The list is sorted by this number, highest first. `PUT /saved/{message_id}` accepts it to undo a removal.
    MessagePage:
      type: object
      description: Messages in ascending order of `seq`. `has_more` refers to the requested direction.
      required: [messages, has_more, rev]
      properties:
        messages:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/Message"}
        has_more: {type: boolean}
        rev:
          $ref: "#/components/schemas/Seq"
          description: |
            The room revision that these messages reflect. A client that combines several pages must track changes from the lowest
            `rev`.
        has_before: {type: boolean, description: Whether older messages exist. Present with `around_seq`.}
        has_after: {type: boolean, description: Whether newer messages exist. Present with `around_seq`.}
        included:
          type: object
          description: The parts that `include` requested.
          required: [state_rev]
          properties:
            state_rev: {type: string, description: "The version of the members and events, read before them. Compare it only for equality."}
            members: {$ref: "#/components/schemas/MemberPage", description: "The body of `GET /rooms/{room_id}/members`."}
            pins: {$ref: "#/components/schemas/Pins", description: "The body of `GET /rooms/{room_id}/pins`."}
            events: {$ref: "#/components/schemas/EventPage", description: "The body of `GET /rooms/{room_id}/events`."}
            authors:
              type: object
              description: The body of `GET /users?ids=` for up to 100 authors of the page who are not in `members`.
              required: [users]
              properties:
                users: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/KnownUser"}}
    MessageEdit:
      type: object
      properties:
        content:
          type: string
          maxLength: 32768
          description: |
            The new content, with the same rules as for a new message. Omit it or leave it empty to remove the text from a message with
            attachments.
        rev:
          description: The revision that the edit is based on.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
        data:
          description: Replaces the application data. An empty object removes it. Only the backend can change it.
          oneOf: [{$ref: "#/components/schemas/ApplicationData"}, {type: "null"}]
    MessageList:
      type: object
      required: [messages]
      properties:
        messages:
          description: Messages from any of the caller's rooms. A page ends at 256 KiB or earlier but includes at least one message.
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/Message"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    FoundMessage:
      type: object
      description: A message that matches a search query.
      required: [room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
      properties:
        <<: *message
        matches:
          description: |
            The matching ranges in `content`, in ascending order and without overlaps. Offsets are in Unicode code points, with an
            inclusive start and an exclusive end. Absent if nothing in `content` matches.
          type: array
          items: {$ref: "#/components/schemas/MatchRange"}
        file_matches:
          description: The attached files whose text matches. Only in `close_matches`.
          type: array
          items: {$ref: "#/components/schemas/FileMatch"}
        context_seq:
          description: The message in `context` without which this one would not match, such as the question that it answers. Only in `close_matches`.
          type: integer
          format: int64
    FileMatch:
      type: object
      description: A match in the text of an attached file.
      required: [file_id, excerpt, matches]
      properties:
        file_id: {$ref: "#/components/schemas/Id"}
        excerpt: {type: string, description: "Plain text from the file around the match, at most about 240 characters. For a voice message, it is from the transcript that a model made."}
        matches:
          description: The matching ranges in `excerpt`, in ascending order and without overlaps.
          type: array
          items: {$ref: "#/components/schemas/MatchRange"}
        page: {type: integer, minimum: 1, description: "The PDF page or the slide of the excerpt, counted from 1. Absent for other formats."}
    MatchRange:
      description: The inclusive start and the exclusive end of a match, in Unicode code points.
      type: array
      minItems: 2
      maxItems: 2
      items: {type: integer, minimum: 0}
    Reaction:
      type: string
      minLength: 1
      maxLength: 32
      description: |
        One emoji or a word, without whitespace, control characters or `/`. Variation selectors are ignored when comparing emoji.
    ReactorPage:
      type: object
      description: The users who reacted. `next_cursor` continues the list of the requested reaction.
      required: [reactions]
      properties:
        reactions:
          type: array
          maxItems: 20
          items:
            type: object
            required: [reaction, count, user_ids]
            properties:
              reaction: {$ref: "#/components/schemas/Reaction"}
              count: {type: integer, minimum: 1}
              user_ids: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/Id"}}
        next_cursor: {type: string, description: The cursor for the next page of a single reaction. Absent on the last page.}
    Pins:
      type: object
      required: [messages]
      properties:
        messages: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/Message"}}
    PollRequest:
      type: object
      description: Adds a poll to a `text` message, whose `content` is the question. The options cannot be changed later.
      required: [options]
      properties:
        options: {type: array, minItems: 2, maxItems: 20, items: {type: string, minLength: 1, maxLength: 100}}
        multiple: {type: [boolean, "null"], default: false, description: Whether a user can choose several options.}
        anonymous: {type: [boolean, "null"], default: false, description: Whether to hide who voted for which option.}
    Poll:
      type: object
      required: [options]
      properties:
        options:
          type: array
          minItems: 2
          maxItems: 20
          items:
            type: object
            required: [text, count]
            properties:
              text: {type: string, minLength: 1, maxLength: 100}
              count: {type: integer, minimum: 0}
              user_ids:
                type: array
                maxItems: 3
                description: The last three voters, most recent first. Absent in an anonymous poll.
                items: {$ref: "#/components/schemas/Id"}
              mine: {type: boolean, description: "Whether the caller chose this option. If a WebSocket frame omits it, keep the previous value. False for an anonymous vote that this credential may not see."}
        multiple: {type: boolean, x-const: true, description: Present if a user can choose several options.}
        anonymous: {type: boolean, x-const: true, description: Present if the voters are hidden.}
        closed: {type: boolean, x-const: true, description: Present if voting has ended.}
    Confirmations:
      type: object
      description: Present if the message was sent with `confirm`.
      required: [count]
      properties:
        count: {type: integer, minimum: 0}
        mine: {type: boolean, description: "Whether the caller has confirmed. If a WebSocket frame omits it, keep the previous value."}
    Vote:
      type: object
      required: [options]
      properties:
        options: {type: array, description: "The indexes of the chosen options, from 0.", items: {type: integer, minimum: 0, maximum: 19}}
        content: {$ref: "#/components/schemas/SeenContent"}
    ConfirmationRequest:
      type: object
      properties:
        content: {$ref: "#/components/schemas/SeenContent"}
    SeenContent:
      type: [string, "null"]
      description: The message's `content` that the user saw. If the message now has another text, the response is 409 `changed`.
    VoterPage:
      type: object
      description: A page of the voters of one option.
      required: [user_ids]
      properties:
        user_ids: {type: array, items: {$ref: "#/components/schemas/Id"}}
        next_cursor: {type: string, description: Absent on the last page.}
    RequestResponse:
      type: object
      description: An assignee's response. An approval requires `content`.
      required: [status]
      properties:
        status:
          type: string
          enum: [done, open, approved, declined]
          description: "`done` or `open` for a task, and `approved` or `declined` for an approval."
        content: {$ref: "#/components/schemas/SeenContent"}
    RemindedUsers:
      type: object
      required: [count]
      properties:
        count: {type: integer, minimum: 0, description: The number of users who are reminded.}
    RequestList:
      type: object
      required: [owed, awaited, has_more]
      properties:
        owed:
          type: array
          maxItems: 200
          description: The tasks, approvals and confirmation requests that wait for the caller's response.
          items: {$ref: "#/components/schemas/Message"}
        awaited:
          type: array
          maxItems: 200
          description: The caller's own unfinished requests. A room's owner also gets the returned requests whose requester is gone.
          items: {$ref: "#/components/schemas/Message"}
        has_more: {type: boolean, description: Whether a list was cut off because of its length or size.}
    RequestPage:
      type: object
      required: [messages]
      properties:
        messages: {type: array, items: {$ref: "#/components/schemas/Message"}}
        next_cursor: {type: string, description: Absent on the last page.}
    NoteVersion:
      type: object
      required: [rev, editor_id, edited_at, content]
      properties:
        rev: {type: integer, format: int64, minimum: 0, description: The `rev` of the message when this version was stored.}
        editor_id: {$ref: "#/components/schemas/Id"}
        edited_at: {$ref: "#/components/schemas/Timestamp"}
        content: {type: string}
    NoteVersions:
      type: object
      required: [versions]
      properties:
        versions: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/NoteVersion"}}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    LinkPreviews:
      type: array
      maxItems: 3
      description: |
        Previews of the first three links of a `text` message, in order, if the `link_previews` setting is on. The server adds them in a
        later change and updates them after an edit. Links that could not be fetched are omitted. Display all fields as plain text.
      items:
        type: object
        description: The fields come from another website. Display them as plain text.
        required: [url]
        properties:
          url: {type: string}
          title: {type: string}
          description: {type: string}
          site: {type: string, description: The name of the website.}
          image_url: {type: string, description: The URL of the image on this server. Resolve it against the server's base URL.}
    ReadMentions:
      type: object
      properties:
        seqs:
          type: [array, "null"]
          maxItems: 200
          description: The sequence numbers of the messages that were displayed.
          items: {$ref: "#/components/schemas/Seq"}
        all: {type: [boolean, "null"], description: "If true, marks all mentions in the room and its threads as read."}
    ReaderPage:
      type: object
      description: "`count` is the total on all pages."
      required: [users, count]
      properties:
        users: {type: array, items: {$ref: "#/components/schemas/KnownUser"}}
        count: {type: integer, minimum: 0, description: The total on all pages.}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    ThreadPage:
      type: object
      required: [threads]
      properties:
        threads:
          type: array
          maxItems: 200
          items:
            type: object
            description: An entry in the caller's thread list.
            required: [message, unread, read_seq]
            properties:
              message:
                $ref: "#/components/schemas/Message"
                description: The thread's root message.
              unread: {type: integer, minimum: 0, description: The number of other users' replies that the caller has not read.}
              read_seq: {$ref: "#/components/schemas/Seq"}
        next_cursor: {type: string}
    InboxMessages:
      type: object
      required: [pages, messages, users]
      properties:
        pages:
          type: array
          description: One page per range, in the same order.
          items:
            type: object
            required: [messages, has_more, rev]
            properties:
              messages: {type: array, items: {$ref: "#/components/schemas/Message"}}
              has_more: {type: boolean}
              rev: {type: integer, format: int64, minimum: 0, description: The room revision up to which the messages are current.}
        messages:
          type: array
          description: The single messages that the caller can read, as far as they fit into the response.
          items: {$ref: "#/components/schemas/Message"}
        users: {type: array, items: {$ref: "#/components/schemas/KnownUser"}, description: The authors.}
    InboxRead:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 5000
          description: Distinct rooms, with at most 10,000 threads and 20,000 mentions in total. An absent field changes nothing.
          items:
            type: object
            description: Read markers and mentions in one room. An absent part stays unchanged.
            required: [room_id]
            properties:
              room_id: {$ref: "#/components/schemas/RoomRef"}
              seq: {type: integer, format: int64, minimum: 0, description: The room's read marker.}
              threads: {type: array, items: {$ref: "#/components/schemas/ThreadMarker"}, description: The read markers of followed threads.}
              mentions: {type: array, items: {$ref: "#/components/schemas/Seq"}, description: The `seq` of each message that mentions the caller.}
              all_threads: {type: boolean, description: "Also marks all followed threads as read up to `seq`, which is then required."}
              all_mentions: {type: boolean, description: "Also marks all mentions up to `seq` as read, except those that a later edit added."}
    ReadPositionList:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 5000
          description: Distinct rooms, with at most 10,000 threads and 20,000 mentions in total. An absent field changes nothing.
          items:
            type: object
            required: [room_id]
            properties:
              room_id: {$ref: "#/components/schemas/RoomRef"}
              seq: {type: integer, format: int64, minimum: 0, description: The room's read marker.}
              threads: {type: array, items: {$ref: "#/components/schemas/ThreadMarker"}}
              mentions: {type: array, items: {$ref: "#/components/schemas/Seq"}}
    ThreadMarker:
      type: object
      required: [thread_seq, seq]
      properties:
        thread_seq: {$ref: "#/components/schemas/Seq"}
        seq: {type: integer, format: int64, minimum: 0, description: The thread's read marker.}
    FoundMessages:
      type: object
      required: [messages]
      properties:
        messages:
          description: Messages from any of the caller's rooms. A page ends at 256 KiB or earlier but includes at least one message.
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/FoundMessage"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
        incomplete: {type: boolean, description: True while the search index is being built or lags so that results can be incomplete. Otherwise absent.}
        close_matches:
          description: |
            Only with `close=true`. Messages that match the query approximately or by the text of a file, best first whatever `sort` is.
            There are at most `limit`, and none is an exact match. If the words are spread over a thread's first message and a reply, the
            reply is returned. If `messages` has at least ten and there is a next page, only the text of files is searched. Empty if the
            request has a `cursor`.
          type: array
          maxItems: 50
          items: {$ref: "#/components/schemas/FoundMessage"}
        threads:
          description: |
            Only with `close=true`. The first messages of the threads of the replies in `messages` and `close_matches`, with `matches` if
            they match. A deleted or expired first message is omitted.
          type: array
          maxItems: 250
          items: {$ref: "#/components/schemas/FoundMessage"}
        context:
          description: |
            The messages that a `context_seq` in `close_matches` refers to, with their `matches`. Each is in the room of that match, and need
            not pass the query's filters. Absent if there are none.
          type: array
          maxItems: 50
          items: {$ref: "#/components/schemas/FoundMessage"}
    Draft:
      type: object
      description: The caller's unsent message in a room or thread.
      required: [room_id, rev, content, in_room, confirm, files]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        thread_seq: {type: integer, format: int64, minimum: 1, description: The root message of the thread.}
        rev: {type: integer, format: int64, minimum: 0, description: The draft's revision.}
        content: {type: string}
        quote_seq: {type: integer, format: int64, minimum: 1}
        in_room: {type: boolean}
        confirm: {type: boolean}
        poll:
          type: object
          description: A poll that may be incomplete.
          required: [options, multiple, anonymous]
          properties:
            question: {type: string, description: Absent if `content` is the question.}
            options: {type: array, items: {type: string}}
            multiple: {type: boolean}
            anonymous: {type: boolean}
        files: {type: array, items: {$ref: "#/components/schemas/File"}}
    DraftList:
      type: object
      required: [drafts]
      properties:
        drafts: {type: array, maxItems: 500, items: {$ref: "#/components/schemas/Draft"}}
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
    SaveRequest:
      type: object
      properties:
        remind_at:
          type: [string, "null"]
          description: A future time in RFC 3339 format. An empty string removes the reminder. If omitted, the reminder is unchanged, unless `position` is set.
        reminded_at:
          type: [string, "null"]
          description: The time of a reminder that has already been sent. Requires `position`, and excludes a time in `remind_at`.
        position:
          type: [integer, "null"]
          format: int64
          description: |
            The earlier position of a removed entry. If it is in use or was never assigned, the message goes to the top. A message that is
            still saved does not move.
    SavedMessageList:
      type: object
      required: [messages]
      properties:
        messages:
          description: A page ends at 256 KiB or earlier but includes at least one message.
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/SavedMessage"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
    StreamStart:
      type: object
      description: The fields have the same meaning as when sending a message.
      required: [client_id]
      properties:
        client_id: {$ref: "#/components/schemas/ClientId"}
        quote_seq: {type: [integer, "null"], format: int64, minimum: 1}
        thread_seq: {type: [integer, "null"], format: int64, minimum: 1}
        in_room: {type: [boolean, "null"]}
        quiet: {type: [boolean, "null"]}
    StreamPiece:
      type: object
      description: Text to append to a stream.
      required: [offset, text]
      properties:
        offset: {type: integer, minimum: 0, maximum: 2147483647, description: The length of the preceding text in UTF-16 code units.}
        text: {type: string, description: It may start or end within a surrogate pair. An empty text keeps the stream open.}
    StreamLength:
      type: object
      required: [length]
      properties:
        length: {type: integer, minimum: 0, description: The offset of the next piece.}
    StreamFinish:
      type: object
      properties:
        content: {type: [string, "null"], description: The whole final text. The default is the appended text.}
        buttons:
          oneOf: [{type: array, maxItems: 5, items: {$ref: "#/components/schemas/Button"}}, {type: "null"}]
    StreamProgress:
      type: object
      required: [text, streaming]
      properties:
        text: {type: string, description: "The text so far, or the final text once `streaming` is false."}
        streaming: {type: boolean}
    AgentThreads:
      type: object
      required: [agent, threads]
      properties:
        agent: {type: boolean, description: "Whether this is a direct room with an agent or assistant, which answers in threads."}
        threads: {type: array, items: {$ref: "#/components/schemas/AgentThread"}}
        prompts: {$ref: "#/components/schemas/AgentPrompts"}
    AgentThread:
      type: object
      description: The title and status that a bot has given a thread.
      required: [thread_seq, user_id, status]
      properties:
        thread_seq: {type: integer, format: int64}
        user_id: {type: string, description: The bot.}
        title: {type: string, description: Plain text.}
        status: {type: string, description: "`active`, `processing`, `suspended` (the bot waits for a user) or `closed`."}
    AgentPrompts:
      type: object
      description: Messages that the bot of a direct room suggests to the user.
      required: [items, after_seq]
      properties:
        title: {type: string}
        after_seq: {type: integer, format: int64, description: A thread's prompts are outdated once the user has replied after this message.}
        items:
          type: array
          items:
            type: object
            required: [title, message]
            properties:
              title: {type: string}
              message: {type: string}
    BotStatus:
      type: object
      required: [text]
      properties:
        text: {type: string, maxLength: 200, description: Shown after the name of the bot. An empty text clears the status.}
        thread_seq: {type: [integer, "null"], format: int64, minimum: 1, description: The thread in which the bot will answer.}
    Commands:
      type: object
      required: [commands]
      properties:
        commands:
          type: array
          items:
            type: object
            description: A command that is available in a room.
            required: [name, user_id]
            properties:
              name: {type: string}
              hint: {type: string}
              description: {type: string}
              user_id:
                $ref: "#/components/schemas/Id"
                description: The bot's user ID.
    CommandRequest:
      type: object
      required: [name]
      properties:
        name: {type: string}
        text: {type: [string, "null"], maxLength: 4000, description: The text after the command name.}
    BotAnswer:
      type: object
      description: A bot's response to a command or a button press. Only the calling user receives it.
      properties:
        text: {type: string, description: A reply shown only to the caller. Absent if there is none.}
        ephemeral_id:
          type: string
          description: |
            Present if the reply has buttons and was therefore also sent as an `ephemeral` frame. A client that receives those frames
            ignores `text`.
        confirmation:
          type: object
          description: A dialog to show before the button acts. Returned only with `ask_confirmation`. Clients supply absent titles and labels.
          required: [danger]
          properties:
            title: {type: string}
            text: {type: string, description: Markdown.}
            confirm_label: {type: string}
            cancel_label: {type: string}
            danger: {type: boolean, description: Whether the action is destructive.}
    EphemeralMessageRequest:
      type: object
      required: [user_id, content]
      properties:
        user_id:
          $ref: "#/components/schemas/UserRef"
          description: The recipient.
        content: {type: string, minLength: 1, description: Markdown of up to 32 KiB.}
        thread_seq:
          description: The root message of the thread in which the message is shown.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
        buttons:
          oneOf: [{type: array, maxItems: 5, items: {$ref: "#/components/schemas/Button"}}, {type: "null"}]
    SentEphemeralMessage:
      type: object
      required: [ephemeral_id]
      properties:
        ephemeral_id: {type: string}
    InteractionTabId:
      type: string
      pattern: "^[A-Za-z0-9_-]{1,64}$"
      description: A random ID of the browser tab or other client. A modal that the bot opens in response appears only there.
    BlockAction:
      type: object
      description: The use of a control.
      required: [control_id]
      properties:
        control_id: {type: string, description: The `id` of a control with `dispatch`.}
        values:
          type: array
          description: Option values, user or room IDs, or one text. Empty for a button or a cleared control.
          items: {type: string}
        state:
          type: object
          description: |
            The values of the other controls, by ID. An omitted control has its initial value. An invalid value counts as empty, and an
            unknown ID is ignored.
          additionalProperties: {type: array, items: {type: string}}
        tab_id: {$ref: "#/components/schemas/InteractionTabId"}
    EphemeralBlockAction:
      type: object
      required: [button_token, control_id]
      properties:
        button_token: {type: string, description: From the `ephemeral` frame.}
        control_id: {type: string, description: The `id` of a control with `dispatch`.}
        values:
          type: array
          description: Option values, user or room IDs, or one text. Empty for a button or a cleared control.
          items: {type: string}
        state:
          type: object
          description: |
            The values of the other controls, by ID. An omitted control has its initial value. An invalid value counts as empty, and an
            unknown ID is ignored.
          additionalProperties: {type: array, items: {type: string}}
        tab_id: {$ref: "#/components/schemas/InteractionTabId"}
    Shortcut:
      type: object
      description: An action that a bot offers everywhere (`global`) or for a message.
      required: [user_id, bot_name, type, callback_id, name]
      properties:
        user_id:
          $ref: "#/components/schemas/Id"
          description: The bot.
        bot_name: {type: string, description: The bot's display name.}
        type: {type: string, enum: [global, message]}
        callback_id: {type: string}
        name: {type: string}
        description: {type: string}
    Shortcuts:
      type: object
      required: [shortcuts]
      properties:
        shortcuts:
          type: array
          items: {$ref: "#/components/schemas/Shortcut"}
    ShortcutRun:
      type: object
      required: [callback_id]
      properties:
        callback_id: {type: string}
        room_id:
          $ref: "#/components/schemas/RoomRef"
          description: The room of the message. For a global shortcut, the room that is open, which a menu in a modal can preselect.
        seq: {type: integer, format: int64, description: The message. Omit it for a global shortcut.}
        tab_id: {$ref: "#/components/schemas/InteractionTabId"}
    EphemeralButtonPress:
      type: object
      required: [button_token, button_id]
      properties:
        button_token: {type: string, description: The token from the `ephemeral` frame.}
        button_id: {type: string}
    Block:
      type: object
      description: A part of the layout of a message or view. Show a block of an unknown type as `unsupported`.
      required: [type]
      properties:
        type:
          type: string
          description: "`header`, `divider`, `section`, `context`, `actions`, `image`, `input`, `table`, `attachment` or `unsupported`."
        text: {$ref: "#/components/schemas/BlockText", description: "The text of a `header` or `section`, or the title of an `image`."}
        fields: {type: array, description: Texts of a `section` in two columns., items: {$ref: "#/components/schemas/BlockText"}}
        accessory: {$ref: "#/components/schemas/BlockElement", description: The element beside the text of a `section`.}
        elements: {type: array, description: The content of `context` and `actions`., items: {$ref: "#/components/schemas/BlockElement"}}
        element: {$ref: "#/components/schemas/BlockElement", description: The content of `image` and `input`.}
        label: {type: string, description: The label of an `input`.}
        hint: {type: string, description: The help text of an `input`.}
        optional: {type: boolean, description: Whether an `input` may stay empty.}
        rows:
          type: array
          description: The cells of a `table`. The first row is the header.
          items: {type: array, items: {$ref: "#/components/schemas/BlockText"}}
        color: {type: string, pattern: "^#[0-9a-f]{6}$", description: The color of the bar beside an `attachment`.}
        blocks: {type: array, description: The content of an `attachment`., items: {$ref: "#/components/schemas/Block"}}
        name: {type: string, description: Slack's type of an `unsupported` block.}
    BlockValues:
      type: object
      description: The values of a view's controls, by ID. An omitted control has its initial value, and an unknown ID is ignored.
      additionalProperties: {type: array, items: {type: string}}
    BlockText:
      type: object
      description: A text in a block or a control.
      required: [text]
      properties:
        text: {type: string}
        markdown: {type: boolean, description: "Whether `text` is Markdown. Otherwise, show it literally."}
    BlockElement:
      type: object
      description: A text, an image or a control. The value of every control is an array of strings.
      required: [type]
      properties:
        type:
          type: string
          description: |
            `text`, `image`, `unsupported`, or a control: `button`, `overflow`, `checkboxes`, `radio_buttons`, `feedback`, `select`,
            `date` (`2027-01-31`), `time` (`09:30`), `datetime` (Unix seconds) or `text_input`.
        text: {$ref: "#/components/schemas/BlockText"}
        url: {type: string, description: "For an `image`, a path on this server; absent if it cannot be shown. For a `button`, the link to open."}
        alt: {type: string, description: The alternative text of an `image`.}
        file_id: {$ref: "#/components/schemas/Id", description: "The upload that an `image` shows. If it is in the message's `files`, load it with `POST /files/links`."}
        name: {type: string, description: Slack's type of an `unsupported` element.}
        id: {type: string, description: The opaque ID of a control. It survives updates that keep the control.}
        initial: {type: array, description: The initial value., items: {type: string}}
        placeholder: {type: string}
        confirm: {$ref: "#/components/schemas/BlockConfirmation"}
        dispatch: {type: boolean, description: Whether to send a press or a change to the bot at once.}
        disabled: {type: boolean, description: "Whether the control cannot be used, because no bot receives its actions."}
        autofocus: {type: boolean, description: Whether the control gets the focus when its view opens.}
        label: {type: string, description: The text of a `button`.}
        style: {type: string, description: "`primary` or `danger`."}
        accessibility_label: {type: string}
        button_id: {type: string, description: "For a `button` of an incoming webhook, the entry of the message's `buttons` to press."}
        options:
          type: array
          description: The choices. For `feedback`, the positive one and then the negative one.
          items: {$ref: "#/components/schemas/BlockOption"}
        source: {type: string, description: "What a `select` offers: `static` (its `options`), `users` or `rooms`."}
        multiple: {type: boolean}
        max_selected: {type: integer}
        room_types: {type: array, description: The types of room that a `select` offers. Absent for all., items: {type: string}}
        default_to_current_room: {type: boolean, description: Whether a `select` of rooms starts with the room that the user has open.}
        format: {type: string, description: "The format of a `text_input`: `email`, `url`, `integer` or `decimal`."}
        multiline: {type: boolean}
        min_length: {type: integer}
        max_length: {type: integer}
        min: {type: number}
        max: {type: number}
        dispatch_on: {type: array, description: "When a `text_input` with `dispatch` sends its value: `enter`, `input` or both.", items: {type: string}}
    BlockOption:
      type: object
      required: [value, text]
      properties:
        value: {type: string, description: An opaque ID. The bot's own value stays on the server.}
        text: {$ref: "#/components/schemas/BlockText"}
        description: {$ref: "#/components/schemas/BlockText"}
        group: {type: string, description: The heading of the option's group.}
        url: {type: string, description: The link that an option of an `overflow` menu opens.}
    BlockConfirmation:
      type: object
      description: A dialog to show before an action is sent. Use a default for an empty label.
      required: [title, text, confirm, deny]
      properties:
        title: {type: string}
        text: {$ref: "#/components/schemas/BlockText"}
        confirm: {type: string}
        deny: {type: string}
        danger: {type: boolean}
    Button:
      type: object
      description: A button below a message of a bot or webhook. The server reports presses to that integration.
      required: [id, label]
      properties:
        id: {type: string, minLength: 1, maxLength: 64, description: "The button ID, which must be unique within the message."}
        label: {type: string, minLength: 1, maxLength: 64}
        style: {enum: [primary, danger]}
    BotView:
      type: object
      description: A Home tab, or one view of a modal.
      required: [view_id, root_view_id, user_id, version, blocks]
      properties:
        view_id: {$ref: "#/components/schemas/Id"}
        root_view_id: {$ref: "#/components/schemas/Id", description: The first view of the same modal.}
        user_id: {$ref: "#/components/schemas/Id", description: The bot.}
        version: {type: integer, format: int64, description: Increases with each update.}
        title: {type: string, description: Absent in a Home tab.}
        submit: {type: string, description: The label of the submit button. Absent if the view cannot be submitted.}
        close: {type: string, description: The label of the button that closes this view.}
        clear_on_close: {type: boolean, description: Whether closing this view closes the whole modal.}
        blocks: {type: array, items: {$ref: "#/components/schemas/Block"}}
    ViewList:
      type: object
      required: [views]
      properties:
        views: {type: array, items: {$ref: "#/components/schemas/BotView"}}
    ViewSubmission:
      type: object
      required: [version]
      properties:
        version: {type: integer, format: int64, description: The version that the user filled in.}
        state: {$ref: "#/components/schemas/BlockValues"}
    ViewSubmissionResult:
      type: object
      required: [errors]
      properties:
        errors: {type: array, items: {$ref: "#/components/schemas/ViewError"}, description: Empty if the bot accepted the submission.}
    ViewError:
      type: object
      required: [message]
      properties:
        control_id: {type: string, description: Absent if the error is about the whole view.}
        message: {type: string}
    ViewClosing:
      type: object
      properties:
        all: {type: boolean, description: Closes all views of the modal.}
        state: {$ref: "#/components/schemas/BlockValues"}
    BotHome:
      type: object
      description: The tabs of the direct conversation with a bot.
      required: [home_tab, messages_tab_hidden, messages_tab_read_only]
      properties:
        home_tab: {type: boolean}
        messages_tab_hidden: {type: boolean}
        messages_tab_read_only: {type: boolean, description: Clients hide the composer. The server does not enforce it.}
        view: {$ref: "#/components/schemas/BotView"}
    OpenedBotTab:
      type: object
      required: [tab]
      properties:
        tab: {type: string, enum: [home, messages]}
    CallJoin:
      type: object
      required: [session_id]
      properties:
        session_id:
          type: string
          description: From the `welcome` frame of the caller's open connection with the `calls` feature. Any other value returns 422.
        call_id:
          description: Joins only this call, and returns 404 if it has ended. Use it to answer or rejoin, so that no new call starts.
          oneOf: [{$ref: "#/components/schemas/Id"}, {type: "null"}]
        meeting:
          type: [boolean, "null"]
          description: |
            If the request starts a call, makes it an external meeting with a `meeting_url`. Returns 422 unless `meeting_url_template` is
            set. A meeting rings like a call, but has up to 1,000 participants and no ICE servers.
    CallLeave:
      type: object
      required: [session_id]
      properties:
        session_id: {type: string}
    CallDecline:
      type: object
      properties:
        call_id:
          description: Declines only this call. Defaults to the room's current call.
          oneOf: [{$ref: "#/components/schemas/Id"}, {type: "null"}]
    Call:
      type: object
      description: The call of a room.
      required: [call_id, participants]
      properties:
        call_id: {$ref: "#/components/schemas/Id"}
        participants: {$ref: "#/components/schemas/CallParticipants"}
        meeting_url: {type: string, description: The link of an external meeting. Absent for a WebRTC call.}
    JoinedCall:
      type: object
      description: A call and the configuration for its peer connections, assignable to `RTCConfiguration`.
      required: [call_id, participants, ice_servers]
      properties:
        call_id: {$ref: "#/components/schemas/Id"}
        participants: {$ref: "#/components/schemas/CallParticipants"}
        meeting_url: {type: string, description: The link of an external meeting. Absent for a WebRTC call.}
        ice_servers: {$ref: "#/components/schemas/IceServers"}
        ice_transport_policy: {enum: [relay], description: The `iceTransportPolicy` to use. Absent unless `calls.relay-only` is set.}
    CallParticipants:
      type: array
      description: One item per device, in the order of joining.
      items:
        type: object
        description: One connection in a call. A user can join from several devices.
        required: [session_id, user_id]
        properties:
          session_id: {type: string}
          user_id: {$ref: "#/components/schemas/Id"}
    CallRelay:
      type: object
      required: [ice_servers]
      properties:
        ice_servers: {$ref: "#/components/schemas/IceServers"}
    IceServers:
      type: array
      description: The `iceServers` of an `RTCPeerConnection`. Empty unless `calls.stun-urls` or `calls.turn-urls` is set.
      items:
        type: object
        description: A STUN or TURN server, assignable to `RTCIceServer`. TURN credentials expire.
        required: [urls]
        properties:
          urls: {type: array, items: {type: string}}
          username: {type: string, description: "Only for TURN. Unless it is the static `calls.turn-username`, it starts with the Unix time at which the credential expires."}
          credential: {type: string, description: Only for TURN. Valid for `calls.credential-lifetime` unless it is static.}
    CallSummary:
      type: object
      description: Present on the message that the server posts when a call ends. Clients cannot set it. Editing such a message returns 403.
      required: [duration_s, user_ids]
      properties:
        duration_s: {type: integer, format: int64, minimum: 0, description: "How long the call was `active`, in seconds. Ringing does not count."}
        user_ids:
          description: The users who joined, in order.
          type: array
          maxItems: 1000
          items: {$ref: "#/components/schemas/Id"}
        missed: {type: boolean, x-const: true, description: True if only the user who started the call joined it. Otherwise absent.}
    File:
      type: object
      description: A file that was uploaded to a room.
      required: [file_id, name, content_type, size]
      properties:
        file_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, minLength: 1, maxLength: 255, description: The display name; never a path.}
        content_type: {type: string, description: "The media type, detected from the file's content."}
        size: {type: integer, format: int64, minimum: 0, description: The file size in bytes.}
        width: {type: integer, minimum: 1, description: "The display width in pixels, for visual media."}
        height: {type: integer, minimum: 1}
        duration_ms: {type: integer, format: int64, minimum: 1, description: "The duration in milliseconds. Present for MP4, QuickTime, WebM, Matroska, Ogg, MP3, AAC, FLAC, WAV, AIFF, AU, CAF, AMR, ASF and AVI files."}
        preview:
          type: array
          description: The maximum widths of the available thumbnails, in pixels. An animated PNG, WebP or AVIF image gets none.
          items: {type: integer, minimum: 1}
    SentFile:
      type: object
      description: An entry in a room's file list.
      required: [file_id, name, content_type, size, seq, user_id, timestamp]
      properties:
        file_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, minLength: 1, maxLength: 255}
        content_type: {type: string, description: "The media type, detected from the file's content."}
        size: {type: integer, format: int64, minimum: 0, description: The file size in bytes.}
        width: {type: integer, minimum: 1, description: "The display width in pixels, for visual media."}
        height: {type: integer, minimum: 1}
        duration_ms: {type: integer, format: int64, minimum: 1, description: "The duration in milliseconds. Present for MP4, QuickTime, WebM, Matroska, Ogg, MP3, AAC, FLAC, WAV, AIFF, AU, CAF, AMR, ASF and AVI files."}
        preview:
          type: array
          description: The maximum widths of the available thumbnails, in pixels. An animated PNG, WebP or AVIF image gets none.
          items: {type: integer, minimum: 1}
        seq: {type: integer, format: int64, minimum: 1, description: The `seq` of the message that the file is attached to.}
        user_id: {$ref: "#/components/schemas/Id"}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    StoredFiles:
      type: object
      required: [files_count, files_bytes]
      properties:
        files_count: {type: integer, format: int64, minimum: 0}
        files_bytes:
          {type: integer, format: int64, minimum: 0, description: The total size in bytes. It excludes generated thumbnails and includes files under a legal hold.}
        quota: {type: integer, format: int64, minimum: 1, description: The storage quota in bytes. Absent if unlimited.}
    Emoji:
      type: object
      required: [name, url, user_id]
      properties:
        name: {type: string, minLength: 2, maxLength: 30, description: "The emoji name, without the colons."}
        url: {type: string, description: "The image URL, for use in an `img` element. It needs no token and changes when the image is replaced."}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The user who added the emoji. The user may have been deleted.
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
    PushKind:
      description: |
        The push service:

        - `webpush`: Web Push in a browser.
        - `fcm`: Firebase Cloud Messaging.
        - `apns`: Apple Push Notification service.
        - `webhook`: the operator's own relay server.
        - `log`: the server log.
      enum: [webpush, fcm, apns, webhook, log]
    PushOffer:
      type: object
      required: [kinds, vapid_public_key]
      properties:
        kinds: {type: array, items: {$ref: "#/components/schemas/PushKind"}}
        vapid_public_key: {type: string, description: "The `applicationServerKey` for `PushManager.subscribe`, in base64url."}
    Devices:
      type: object
      required: [devices]
      properties:
        devices:
          type: array
          items:
            type: object
            description: A user's device. `signed_in_at` is null without a session, and `push` without a subscription.
            required: [device_id, signed_in_at, push]
            properties:
              device_id: {$ref: "#/components/schemas/DeviceId"}
              signed_in_at:
                description: When the device signed in. Null if an application backend issues its tokens.
                oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
              push:
                description: The device's push service, or null if it is not subscribed.
                oneOf: [{$ref: "#/components/schemas/PushKind"}, {type: "null"}]
    PushSubscription:
      type: object
      description: A push subscription for a device.
      required: [kind]
      properties:
        kind: {$ref: "#/components/schemas/PushKind"}
        subscription:
          description: |
            For `webpush`, the browser's `PushSubscription` as JSON. For `fcm`, `apns` and `webhook`, the device token, up to 2,048
            ASCII characters. Not required for `log`.
          type: [object, "null"]
          properties:
            endpoint: {type: [string, "null"], maxLength: 2048}
            keys:
              type: [object, "null"]
              properties:
                p256dh: {type: string}
                auth: {type: string}
            token: {type: [string, "null"], maxLength: 2048}
            payload:
              description: |
                The FCM message type. With `notification` (the default), the operating system displays notifications. With `data`, the
                app displays them, and one per room is kept while the device is offline.
              enum: [notification, data, null]
        language:
          description: The language of server-generated text in notifications. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks.
          type: [string, "null"]
    Notify:
      description: |
        The notification level. `mentions` covers direct messages and messages that contain `@username` or `@all`, ignoring case and
        character width. The longest matching username of a member is used. In a room with more than 500 other members, `@all` counts
        only when a room admin sends it.
      enum: [all, mentions, none]
    NotificationSettings:
      type: object
      required: [level]
      properties:
        level: {$ref: "#/components/schemas/Notify"}
        keywords:
          type: array
          items: {type: string}
          description: Absent if there are none. To change it, use `PUT /users/me/notifications/keywords`.
        paused_until:
          type: string
          format: date-time
          description: Absent unless notifications are paused. To change it, use `PUT /users/me/notifications/pause`.
        large_channel_level:
          type: string
          enum: [all, mentions]
          description: Absent until it is set, which means `all`. To change it, use `PUT /users/me/notifications/large-channels`.
        quiet_hours:
          description: |
            A daily period without notifications. When it ends, the server sends notifications for messages that are still unread.
          type: [object, "null"]
          required: [from, to, time_zone]
          properties:
            from: {type: string, pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"}
            to: {type: string, pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$", description: "The end time. If it is not later than `from`, it falls on the next day."}
            time_zone: {type: string, description: An IANA time zone., examples: [Asia/Tokyo]}
            days:
              description: Days of the week that are also quiet from midnight to midnight, where 1 is Monday.
              type: [array, "null"]
              items: {type: integer, minimum: 1, maximum: 7}
    RoomNotificationSettings:
      type: object
      properties:
        level:
          description: The notification level for this room. Null uses the user's default.
          oneOf: [{$ref: "#/components/schemas/Notify"}, {type: "null"}]
        muted_until:
          description: |
            Mutes the room until this time. Messages sent before then never trigger a notification. Null if the room is not muted.
          oneOf: [{type: string, format: date-time}, {type: "null"}]
    DeviceDelivery:
      type: object
      description: What happened on one device.
      required: [device_id]
      properties:
        device_id: {$ref: "#/components/schemas/DeviceId"}
        client: {type: string, description: "The client of the device's session, as in the list of sessions."}
        push: {$ref: "#/components/schemas/PushKind"}
        received: {type: boolean, description: "True if the device has reported the message as delivered, at any time. Absent if there is no such record."}
        outcome:
          type: string
          enum: [accepted, rejected, gone, unavailable, misconfigured, quiet_hours, pending]
          description: |
            The result of the push notification; absent if there was none. `gone`: the subscription has expired. `unavailable`: the push
            service failed temporarily. `quiet_hours`: it was postponed. `pending`: there is no result yet.
        detail: {type: string, description: "The push service's status code or error, in English."}
        at: {$ref: "#/components/schemas/Timestamp"}
        retry_at: {$ref: "#/components/schemas/Timestamp"}
    TestNotificationResult:
      type: object
      description: The results of a test notification.
      required: [devices]
      properties:
        devices: {type: array, items: {$ref: "#/components/schemas/DeviceDelivery"}}
    MessageDelivery:
      type: object
      description: Whether a user was notified of a message, and why.
      required: [room_id, seq, author_id, stored_at, read, status, devices]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        room_name: {type: string, description: Absent for a room without a name.}
        seq: {$ref: "#/components/schemas/Seq"}
        author_id: {$ref: "#/components/schemas/Id"}
        stored_at: {$ref: "#/components/schemas/Timestamp"}
        read: {type: boolean, description: Whether the user has read the message by now.}
        status:
          type: string
          enum: [sent, failed, pending, quiet_hours, cancelled, expired, shown, read, no_device, own_message, not_member, imported, silent,
                 deleted, blocked, muted, room_off, notifications_off, mentions_only, thread_not_followed, too_old, unknown]
          description: |
            The result, or the rule that suppressed the notification when the message was stored. docs/admin/troubleshooting.md
            explains each value. Treat other values as `unknown`.
        paused_until: {type: string, format: date-time, description: The planned end of the pause that caused the status `notifications_off`.}
        devices: {type: array, items: {$ref: "#/components/schemas/DeviceDelivery"}}
    MessageDeliveryList:
      type: object
      description: Delivery reports, newest first.
      required: [deliveries]
      properties:
        deliveries: {type: array, items: {$ref: "#/components/schemas/MessageDelivery"}}
    EmailNotificationSettings:
      type: object
      description: Email for missed mentions and direct messages.
      required: [enabled, available, language]
      properties:
        enabled: {type: boolean, description: The user's choice. True by default.}
        available: {type: boolean, description: Whether the server sends such email and the account has an address.}
        language: {type: string, enum: [en, ja], description: "`en` for every language but Japanese. Use `language_tag` instead."}
        language_tag: {type: string, description: "The BCP 47 tag of the language. Defaults to that of the newest push subscription, or else English."}
        delay_s: {type: integer, description: How long a message must stay unread. Absent if the server sends no such email.}
    DeviceLocale:
      type: object
      required: [language]
      properties:
        language: {type: string, description: "A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
        time_zone:
          type: string
          description: |
            An IANA time zone. An absent or empty one clears the stored value. One that the server does not know returns 422. To store
            only the language, use `PATCH /users/me/notifications/email`.
    EmailNotificationChange:
      type: object
      description: Absent fields stay unchanged.
      properties:
        enabled: {type: boolean}
        language: {type: string, description: "A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
    Listener:
      type: object
      description: An outgoing webhook, as room admins see it.
      required: [listener_id, url, user_id, created_at, untold]
      properties:
        listener_id: {$ref: "#/components/schemas/Id"}
        url: {type: string}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The owner, who created the webhook or last confirmed it.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        error: {type: string, description: Why the last delivery failed. Absent after a successful delivery.}
        untold: {type: integer, minimum: 0, description: The number of events that were skipped after a day of retries.}
        paused: {$ref: "#/components/schemas/ListenerPause"}
    ListenerPause:
      type: string
      description: |
        Why an outgoing webhook is paused until a room admin confirms it. Absent while it is active. Later versions may add reasons.

        - `owner_lost_access`: its owner left the room, was removed from it, lost the room admin role, became a guest, or was deactivated or deleted.
        - `gone`: the receiver returned 410.
    Integrations:
      type: object
      description: The integrations of a room, as every member can see them.
      required: [outgoing_webhooks]
      properties:
        outgoing_webhooks:
          type: array
          items:
            type: object
            description: An outgoing webhook, as every member of the room sees it.
            required: [listener_id, user_id, created_at]
            properties:
              listener_id: {$ref: "#/components/schemas/Id"}
              user_id:
                $ref: "#/components/schemas/Id"
                description: The owner, who created the webhook or last confirmed it.
              created_at: {$ref: "#/components/schemas/Timestamp"}
              paused: {$ref: "#/components/schemas/ListenerPause"}
    AddedListener:
      type: object
      description: A new outgoing webhook. The signing secret is returned only once.
      required: [listener_id, url, secret, user_id, created_at, untold]
      properties:
        listener_id: {$ref: "#/components/schemas/Id"}
        url: {type: string}
        secret: {type: string, pattern: "^whsec_"}
        user_id: {$ref: "#/components/schemas/Id"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        untold: {type: integer, const: 0}
    Listeners:
      type: object
      required: [listeners]
      properties:
        listeners:
          type: array
          items: {$ref: "#/components/schemas/Listener"}
    WantedListener:
      type: object
      required: [url]
      properties:
        url: {type: string, maxLength: 2000}
    Untold:
      type: object
      required: [untold]
      properties:
        untold:
          type: array
          items:
            type: object
            description: An event that could not be delivered within a day. `rev` is 0 for a new message.
            required: [seq, rev, given_up_at, error, again]
            properties:
              seq: {type: integer, format: int64, minimum: 1}
              rev: {type: integer, format: int64, minimum: 0, description: "The revision of the change, or 0 for a new message."}
              given_up_at: {$ref: "#/components/schemas/Timestamp"}
              error: {type: string}
              again: {type: boolean, description: Whether the event is queued for redelivery.}
    Webhook:
      type: object
      description: A URL at which an integration posts messages to a room.
      required: [webhook_id, name, user_id, created_at]
      properties:
        webhook_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, description: "The default sender name, used if a request specifies none."}
        calls: {type: string, description: The callback URL for button presses.}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The user who created the webhook.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the webhook was last used, accurate to the hour. Absent if it has never been used.
    AddedWebhook:
      type: object
      description: A new incoming webhook. The URL is returned only once.
      required: [webhook_id, name, url, user_id, created_at]
      properties:
        webhook_id: {$ref: "#/components/schemas/Id"}
        name: {type: string}
        url: {type: string, description: "The secret URL for posting messages (`POST /webhooks/{secret}`)."}
        calls: {type: string, description: The callback URL for button presses.}
        secret: {type: string, pattern: "^whsec_", description: The secret used to sign button callbacks.}
        user_id: {$ref: "#/components/schemas/Id"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
    Webhooks:
      type: object
      required: [webhooks]
      properties:
        webhooks:
          type: array
          items: {$ref: "#/components/schemas/Webhook"}
    WantedWebhook:
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 64}
        url: {type: [string, "null"], maxLength: 2000, description: The callback URL for button presses.}
    WebhookPayload:
      type: object
      properties:
        text: {type: string}
        username: {type: string}
        icon_emoji: {type: string}
        blocks: {type: array, items: {type: object}}
        attachments: {type: array, items: {type: object}}
    Assistant:
      type: object
      description: An MCP client, such as an AI assistant, that acts on a user's behalf.
      required: [assistant_id, name, created_at]
      properties:
        assistant_id: {$ref: "#/components/schemas/Id"}
        name: {type: string}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the token was last used, accurate to the hour. Absent if it has never been used.
        expires_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the token expires. Present for an OAuth grant, and if it was created with a token from `POST /admin/tokens`.
        scope:
          $ref: "#/components/schemas/McpScope"
          description: Present for an OAuth grant. Other tokens can read and write.
        redirect_host: {type: string, description: The host that received an OAuth grant.}
    McpScope:
      type: string
      enum: [read, write]
      description: The tools that an MCP client may call. `write` includes `read`.
    McpConsent:
      type: object
      description: An OAuth authorization request that awaits the user's decision.
      required: [client_name, redirect_host, loopback, cancel_url]
      properties:
        client_name: {type: string, description: Chosen by the client and not verified.}
        client_host: {type: string, description: The host of the client ID metadata document. Absent for a registered client.}
        redirect_host: {type: string}
        loopback: {type: boolean, description: Whether the redirect leads to the user's own device.}
        scope:
          $ref: "#/components/schemas/McpScope"
          description: The widest scope that can be granted. Absent if there is an `error`.
        error: {type: string, description: Why the request cannot be approved.}
        cancel_url: {type: string, description: The client's redirect URI with the error or with `access_denied`.}
    AddedAssistant:
      type: object
      description: A new MCP client. The token is returned only once.
      required: [assistant_id, name, token, url, created_at]
      properties:
        assistant_id: {$ref: "#/components/schemas/Id"}
        name: {type: string}
        token: {type: string}
        url: {type: string, description: The URL of the MCP endpoint.}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
    Assistants:
      type: object
      required: [assistants]
      properties:
        assistants:
          type: array
          items: {$ref: "#/components/schemas/Assistant"}
    WantedAssistant:
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 64}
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
    Import:
      type: object
      description: The status of an import.
      required: [import_id, state, told, report]
      properties:
        import_id: {$ref: "#/components/schemas/Id"}
        state: {type: string, enum: [running, done, failed], description: The import's state. It is also `failed` if the file has no recognizable data or exceeds a limit or needs a user mapping.}
        told: {type: string, description: "A progress message, or the failure reason."}
        report:
          type: object
          description: The import report. Empty until the import is done.
          properties:
            counted:
              type: object
              description: |
                Counts for `people`, `rooms`, `messages`, `files`, `emoji`, `replies`, `reactions`, `edited`, `pinned` and `other`. In
                each, `read` is the sum of the other counts. `guests` counts the guests among `people`.
              additionalProperties: {$ref: "#/components/schemas/Counted"}
            named:
              type: array
              description: |
                Notes to review (administrators, settings), followed by the first 200 skipped or failed records for each reason.
              items: {type: string}
            notes: {type: array, description: The notes with which `named` starts., items: {type: string}}
            users:
              type: array
              maxItems: 10000
              description: The export's users without bots. Those with `candidates` come first, then those who need a password.
              items: {$ref: "#/components/schemas/ImportedUser"}
    ImportedUser:
      type: object
      description: A user of an export, and the account that gets the user's messages and rooms.
      required: [id, name, username, candidates]
      properties:
        id: {type: string, description: The user's ID in the export.}
        name: {type: string}
        username: {type: string, description: The username in the export.}
        email: {type: string}
        matched_by: {type: string, enum: [earlier_import, mapping, email], description: How an existing account was found. Absent for a new account.}
        account: {$ref: "#/components/schemas/LocalAccount"}
        candidates:
          type: array
          description: Up to ten accounts with a similar name. The mapping must name an account for this user, or confirm a new one.
          items: {$ref: "#/components/schemas/LocalAccount"}
    LocalAccount:
      type: object
      description: An account on this server. A dry run has none for a new user.
      required: [user_id, username, display_name, guest, deactivated, needs_password, invitable]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {type: string}
        display_name: {type: string}
        email: {type: string}
        guest: {type: boolean}
        deactivated: {type: boolean}
        needs_password: {type: boolean, description: Whether the account is active and has no sign-in method.}
        invitable: {type: boolean, description: "Whether to send an email invitation, with which the user chooses a password. Otherwise, create a password reset link."}
    ImportMapping:
      type: object
      description: An administrator's decisions about the users of an export.
      required: [users]
      properties:
        users:
          type: array
          items:
            type: object
            required: [id]
            properties:
              id: {type: string, description: The user's `id` in the report.}
              account:
                description: "The user's account. Without it, the user gets a new one, unless an account has the user's email address."
                oneOf: [{$ref: "#/components/schemas/Username"}, {type: "null"}]
    Export:
      type: object
      description: The status of an export of all rooms.
      required: [export_id, state, rooms, all_rooms, messages]
      properties:
        export_id: {$ref: "#/components/schemas/Id"}
        state: {type: string, enum: [running, done, failed]}
        rooms: {type: integer, minimum: 0, description: The number of rooms exported so far.}
        all_rooms: {type: integer, minimum: 0, description: The total number of rooms. 0 until the download starts.}
        messages: {type: integer, minimum: 0, description: "The number of messages exported so far, without deleted ones."}
        url: {type: string, description: A single-use download path on this server. Returned only when the export is created.}
    Counted:
      type: object
      required: [read, imported, there_already, left_out, failed]
      properties:
        read: {type: integer, minimum: 0}
        imported: {type: integer, minimum: 0}
        there_already: {type: integer, minimum: 0}
        left_out: {type: integer, minimum: 0}
        failed: {type: integer, minimum: 0}
    Circle:
      enum: [admins, members]
    Config:
      type: object
      required: [settings]
      properties:
        settings:
          type: array
          items: {$ref: "#/components/schemas/ConfigSetting"}
        public_url: {type: string, description: "The value of `http.public-url`, if it is set. Email requires it."}
    ConfigSetting:
      type: object
      description: A runtime setting. Values have the syntax of environment variables.
      required: [key, value, default, locked, secret, is_set]
      properties:
        key: {type: string}
        value: {type: string, description: "The configured, stored or default value. Empty for a secret."}
        default: {type: string}
        locked: {type: boolean, description: "Whether only the configuration file, the environment or a flag can change it."}
        secret: {type: boolean}
        is_set: {type: boolean, description: Whether a value is configured or stored.}
        problem: {type: string, description: Why the stored value is not in effect.}
    ConfigChange:
      type: object
      required: [values]
      properties:
        values: {$ref: "#/components/schemas/ConfigValues"}
    ConfigValues:
      type: object
      description: The new values by key, in the syntax of environment variables. `null` removes a stored value.
      additionalProperties: {type: [string, "null"], maxLength: 32768}
    ConnectionReport:
      type: object
      required: [ok, steps]
      properties:
        ok: {type: boolean, description: Whether all steps succeeded.}
        steps:
          type: array
          description: Ends with the first step that failed.
          items:
            type: object
            required: [name, ok, detail]
            properties:
              name: {enum: [connect, tls, discovery, keys, credentials, send]}
              ok: {type: boolean}
              warning: {type: boolean, description: Whether the step succeeded with a risk that `detail` describes.}
              detail: {type: string, description: "The result, or what failed and how to fix it."}
    Settings:
      type: object
      required: [name, registration, invites, emoji, edit_window_s, max_file_size, retention_days, room_retention, email_domains, file_quota, file_quota_per_person]
      properties:
        name: {type: string, description: The server name shown in invitations. Defaults to `Kodama`.}
        registration: {$ref: "#/components/schemas/Registration"}
        invites:
          $ref: "#/components/schemas/Circle"
          description: |
            `members`, the default, if everyone can invite members. Otherwise `admins`. Setting it removes the values of
            `permissions.invite-members` and `permissions.invite-guests` that contradict it.
        emoji:
          $ref: "#/components/schemas/Circle"
          description: Who can add custom emoji. Defaults to `members`.
        edit_window_s: {type: integer, minimum: 0, description: "How long a message can be edited, in seconds. The default, 0, means no limit."}
        max_file_size: {type: integer, format: int64, minimum: 1, description: The maximum file size in bytes. Defaults to 100 MiB.}
        retention_days:
          {type: integer, minimum: 0, description: "The retention period in days for rooms without their own policy. The default, 0, keeps messages forever."}
        room_retention:
          enum: [admins, owners]
          description: Who can set a room's retention policy. Defaults to `admins`. With `owners`, each room's owner can also set it.
        email_domains:
          description: |
            The email domains allowed when registration is open. Users must verify an address in one of them through `POST
            /auth/register/email`. The default, an empty list, requires no email address. Invitations are not restricted.
          type: array
          items: {type: string}
        file_quota: {type: integer, format: int64, minimum: 0, description: "The storage quota for all files, in bytes. The default, 0, means unlimited."}
        file_quota_per_person:
          {type: integer, format: int64, minimum: 0, description: "The storage quota per user, in bytes. The default, 0, means unlimited."}
        audit_retention_days: {type: integer, description: "The days after which audit log entries expire. 0, the default, keeps them."}
        offline_storage: {type: boolean, description: Whether clients may store messages on the device. Defaults to true.}
        link_previews: {type: boolean, description: Whether the server fetches previews of links in messages. Defaults to false.}
        meeting_url_template: {type: string, description: The template for links to external meetings. Absent if there is none.}
        blocked_words: {type: array, maxItems: 1000, items: {type: string}, description: The words and phrases that messages must not contain.}
        fixed:
          description: |
            The settings that are fixed by the configuration file or environment and cannot be changed through the API. Absent if there
            are none.
          type: array
          items: {enum: [name, registration, invites, emoji, edit_window_s, max_file_size, retention_days, room_retention, email_domains, file_quota, file_quota_per_person, offline_storage, link_previews]}
    SettingsChange:
      type: object
      properties:
        name:
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        registration:
          oneOf: [{$ref: "#/components/schemas/Registration"}, {type: "null"}]
        invites:
          oneOf: [{$ref: "#/components/schemas/Circle"}, {type: "null"}]
        emoji:
          oneOf: [{$ref: "#/components/schemas/Circle"}, {type: "null"}]
        edit_window_s: {type: [integer, "null"], minimum: 0, maximum: 315360000}
        max_file_size: {type: [integer, "null"], format: int64, minimum: 1, maximum: 1099511627776}
        retention_days: {type: [integer, "null"], minimum: 0, maximum: 36500}
        room_retention: {enum: [admins, owners, null]}
        email_domains:
          description: Email domains, such as `example.com`. Returns 422 if email is not configured.
          type: [array, "null"]
          maxItems: 100
          items: {type: string, maxLength: 256}
        file_quota: {type: [integer, "null"], format: int64, minimum: 0, maximum: 1125899906842624}
        file_quota_per_person: {type: [integer, "null"], format: int64, minimum: 0, maximum: 1125899906842624}
        audit_retention_days: {type: [integer, "null"], minimum: 0, maximum: 36500}
        offline_storage: {type: [boolean, "null"]}
        link_previews: {type: [boolean, "null"]}
        meeting_url_template:
          description: |
            An HTTP or HTTPS URL that contains `{id}`, such as `https://meet.example.com/{id}`. Each external meeting replaces `{id}` with
            an unguessable ID. An empty string removes the template.
          type: [string, "null"]
          maxLength: 500
        blocked_words:
          description: |
            Replaces the blocked words. Sending or editing a message that contains one returns 422 `blocked_word`. Text is normalized as in
            search. In scripts that use spaces, only whole words match. Each word has 1 to 100 characters.
          type: [array, "null"]
          maxItems: 1000
          items: {type: string}
    Command:
      type: object
      description: A slash command of a bot, run as `/name` in a room.
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 32, description: "The command name that users type after a slash. It has no spaces or slashes."}
        hint: {type: [string, "null"], maxLength: 100, description: A hint that describes the command's arguments.}
        description: {type: [string, "null"], maxLength: 200}
    BotRights:
      type: array
      minItems: 1
      items: {enum: [read, write, users, rooms]}
      description: |
        The bot's rights, as for API keys. `read` allows read-only operations, and `write` allows the other actions of a member.
        At least one of the two is required. In the Slack-compatible API, `users` allows listing users and reading their email addresses,
        and `rooms` allows discovering, joining, creating and managing rooms.
    BotExtraRights:
      type: array
      items: {type: string}
      description: |
        Narrower rights in the Slack-compatible API: `list_users`, `list_channels`, `join_channels`, `start_direct`, `pin` and `post_public`.
        A later release can add values. A bot without any omits the field.
    BotFeatures:
      type: object
      description: The settings of a Slack app. An update replaces the whole object. A bot with the defaults omits it.
      properties:
        events: {type: array, maxItems: 100, items: {type: string}, description: "The subscribed events, such as `message.im`. Absent for all events."}
        shortcuts:
          type: array
          maxItems: 20
          items:
            type: object
            required: [type, callback_id, name]
            properties:
              type: {type: string, enum: [global, message]}
              callback_id: {type: string, maxLength: 255}
              name: {type: string, maxLength: 255}
              description: {type: string, maxLength: 200}
        escaped_commands: {type: array, maxItems: 50, items: {type: string}, description: The commands whose text has IDs in place of user and channel names.}
        global_commands: {type: boolean, description: Whether the commands are also offered in rooms that the bot has not joined.}
        home_tab: {type: boolean}
        messages_tab_hidden: {type: boolean}
        messages_tab_read_only: {type: boolean}
        agent:
          type: object
          description: Present for an assistant or agent.
          properties:
            assistant: {type: boolean, description: "True for `assistant_view`, false for `agent_view`."}
            description: {type: string, maxLength: 3000}
            suggested_prompts:
              type: array
              maxItems: 4
              items:
                type: object
                required: [title, message]
                properties:
                  title: {type: string, maxLength: 255}
                  message: {type: string, maxLength: 3000}
        request_urls:
          type: array
          maxItems: 51
          description: The exceptions to the bot's `url`. Unused in Socket Mode.
          items:
            type: object
            required: [url]
            properties:
              command: {type: string, description: "A command's name. Absent for the URL of actions, shortcuts and views."}
              url: {type: string, description: "An absolute URL, or a path on the host of the bot's `url`."}
    ManifestText:
      type: string
      maxLength: 100000
      description: A Slack app manifest in JSON or YAML. It supplies each field that the request omits, but never changes a username.
    ManifestRequest:
      type: object
      required: [manifest]
      properties:
        manifest: {$ref: "#/components/schemas/ManifestText"}
    ManifestPreview:
      type: object
      description: The settings that a Slack app manifest would give a bot.
      required: [username, display_name, rights, extra_rights, commands, features, reasons, unsupported]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        url: {type: string, description: Empty for Socket Mode. Absent if the manifest has no usable URL; an update then keeps the current one.}
        placeholder_url: {type: string, description: The first request URL that was ignored as a placeholder.}
        rights: {$ref: "#/components/schemas/BotRights"}
        extra_rights: {$ref: "#/components/schemas/BotExtraRights"}
        features: {$ref: "#/components/schemas/BotFeatures"}
        commands: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}
        reasons:
          type: array
          description: The scopes, events and features that need each right.
          items:
            type: object
            required: [right, needed_by]
            properties:
              right: {type: string}
              needed_by: {type: array, items: {type: string}}
        unsupported:
          type: array
          items:
            type: object
            required: [type, name]
            properties:
              type: {type: string, enum: [scope, user_scope, event, user_event, feature]}
              name: {type: string, description: "The scope, the event, or the path of a key in the manifest."}
    BotProtocol:
      enum: [kodama, slack]
      description: |
        The format in which the server calls the bot. With `slack`, it receives events, slash commands and actions in Slack's format,
        at its `url`, or over Socket Mode if it has none. Responses omit the default, `kodama`.
    Bot:
      type: object
      description: A bot account, as administrators see it.
      required: [user_id, username, display_name, rights, commands, created_at]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        url: {type: string, description: The callback URL for slash commands and button presses.}
        rights: {$ref: "#/components/schemas/BotRights"}
        extra_rights: {$ref: "#/components/schemas/BotExtraRights"}
        features: {$ref: "#/components/schemas/BotFeatures"}
        commands: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}
        protocol: {$ref: "#/components/schemas/BotProtocol"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the bot was last active, accurate to the hour. Absent if it has never been active.
    UnsupportedSlackMethods:
      type: object
      required: [methods]
      properties:
        methods:
          type: array
          items:
            type: object
            description: A method of the Slack API that a bot has called and that the server does not support.
            required: [user_id, method, calls, last_called_at]
            properties:
              user_id: {$ref: "#/components/schemas/Id"}
              method: {type: string, maxLength: 80, examples: [dialog.open]}
              calls: {type: integer, minimum: 1}
              last_called_at: {$ref: "#/components/schemas/Timestamp"}
    Bots:
      type: object
      required: [bots]
      properties:
        bots: {type: array, items: {$ref: "#/components/schemas/Bot"}}
    AddedBot:
      type: object
      required: [user_id, username, display_name, rights, commands, created_at, token]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        url: {type: string, description: The callback URL for slash commands and button presses.}
        rights: {$ref: "#/components/schemas/BotRights"}
        extra_rights: {$ref: "#/components/schemas/BotExtraRights"}
        features: {$ref: "#/components/schemas/BotFeatures"}
        commands: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}
        protocol: {$ref: "#/components/schemas/BotProtocol"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        token: {type: string}
        secret: {type: string, pattern: "^whsec_", description: The secret used to sign callbacks. Present if the bot has a `url`.}
    ChangedBot:
      type: object
      required: [user_id, username, display_name, rights, commands, created_at]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        url: {type: string, description: The callback URL for slash commands and button presses.}
        rights: {$ref: "#/components/schemas/BotRights"}
        extra_rights: {$ref: "#/components/schemas/BotExtraRights"}
        features: {$ref: "#/components/schemas/BotFeatures"}
        commands: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}
        protocol: {$ref: "#/components/schemas/BotProtocol"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the bot was last active, accurate to the hour. Absent if it has never been active.
        secret: {type: string, pattern: "^whsec_", description: The secret used to sign callbacks. Present if the bot has a `url`.}
    BotKeys:
      type: object
      description: A bot's API token and the secret that signs its callbacks. Both are returned only once.
      required: [token]
      properties:
        token: {type: string}
        secret: {type: string, pattern: "^whsec_", description: The secret used to sign callbacks. Present if the bot has a `url`.}
    WantedBot:
      type: object
      description: "`username` and `display_name` are required unless `manifest` is set."
      properties:
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        url: {type: [string, "null"], maxLength: 2000}
        rights:
          description: The bot's rights. Defaults to both `read` and `write`.
          oneOf: [{$ref: "#/components/schemas/BotRights"}, {type: "null"}]
        extra_rights: {$ref: "#/components/schemas/BotExtraRights"}
        features: {$ref: "#/components/schemas/BotFeatures"}
        manifest: {$ref: "#/components/schemas/ManifestText"}
        commands:
          oneOf: [{type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}, {type: "null"}]
        protocol:
          description: "Default: `kodama`."
          oneOf: [{$ref: "#/components/schemas/BotProtocol"}, {type: "null"}]
    BotChange:
      type: object
      description: Absent fields are unchanged. An empty `url` removes the callback URL.
      properties:
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        url: {type: [string, "null"], maxLength: 2000}
        rights:
          oneOf: [{$ref: "#/components/schemas/BotRights"}, {type: "null"}]
        extra_rights: {$ref: "#/components/schemas/BotExtraRights"}
        features: {$ref: "#/components/schemas/BotFeatures"}
        manifest: {$ref: "#/components/schemas/ManifestText"}
        commands:
          oneOf: [{type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}, {type: "null"}]
        protocol:
          oneOf: [{$ref: "#/components/schemas/BotProtocol"}, {type: "null"}]
    ApiKeyRequest:
      type: object
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z0-9._-]{1,64}$", description: Unique among the active keys. `configured` is reserved.}
        rights: {type: array, minItems: 1, items: {enum: [read, write, manage]}, description: The default is all three.}
        expires_in:
          type: integer
          minimum: 1
          maximum: 315360000
          description: The lifetime in seconds. `api-keys.max-lifetime` is the default and the limit. Without either, the key does not expire.
    ApiKey:
      type: object
      required: [key_id, name, rights, state, created_at]
      properties:
        key_id: {type: string}
        name: {type: string}
        rights: {type: array, items: {enum: [read, write, manage]}}
        state: {enum: [active, expired, revoked]}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp", description: The earlier of the key's own expiry and the end of the maximum lifetime.}
        revoked_at: {$ref: "#/components/schemas/Timestamp"}
    CreatedApiKey:
      type: object
      required: [key_id, name, rights, state, created_at, key]
      properties:
        key_id: {type: string}
        name: {type: string}
        rights: {type: array, items: {enum: [read, write, manage]}}
        state: {type: string, const: active}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        key: {type: string, description: The secret.}
    ApiKeyList:
      type: object
      required: [api_keys, has_configured_key]
      properties:
        api_keys: {type: array, items: {$ref: "#/components/schemas/ApiKey"}, description: Newest first.}
        has_configured_key: {type: boolean, description: Whether the `api-key` setting defines a key. It is not listed and does not expire.}
        max_lifetime_s: {type: integer, format: int64, description: The value of `api-keys.max-lifetime` in seconds. Absent if there is no limit.}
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
    Group:
      type: object
      description: A named set of users that can be mentioned with `@handle`.
      required: [group_id, handle, name, members_count, source]
      properties:
        group_id: {$ref: "#/components/schemas/Id"}
        handle: {$ref: "#/components/schemas/Username"}
        name: {type: string}
        members_count: {type: integer, minimum: 0}
        room_ids: {type: array, items: {$ref: "#/components/schemas/Id"}, description: The rooms that members are added to. Only for administrators.}
        source: {enum: [local, ldap, scim, openid], description: Where the members are managed.}
    GroupRequest:
      type: object
      required: [handle, name]
      properties:
        handle: {$ref: "#/components/schemas/Username"}
        name: {type: string, minLength: 1, maxLength: 256}
        room_ids: {type: [array, "null"], maxItems: 1000, items: {$ref: "#/components/schemas/RoomRef"}, description: The rooms to add the members to.}
    GroupUpdate:
      type: object
      properties:
        handle:
          oneOf: [{$ref: "#/components/schemas/Username"}, {type: "null"}]
        name: {type: [string, "null"], minLength: 1, maxLength: 256}
        room_ids: {type: [array, "null"], maxItems: 1000, items: {$ref: "#/components/schemas/RoomRef"}, description: Replaces the list of rooms.}
    GroupPage:
      type: object
      required: [groups]
      properties:
        groups: {type: array, items: {$ref: "#/components/schemas/Group"}}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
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
    LdapStatus:
      type: object
      required: [configured]
      properties:
        configured: {type: boolean}
        url: {type: string, description: The directory's URL.}
        running: {type: boolean, description: Whether a sync or dry run is in progress.}
        last_sync: {$ref: "#/components/schemas/LdapSyncReport"}
        last_dry_run: {$ref: "#/components/schemas/LdapSyncReport"}
    LdapTestResult:
      type: object
      required: [ok, steps]
      properties:
        ok: {type: boolean, description: Whether all steps succeeded.}
        steps:
          type: array
          items:
            type: object
            required: [name, ok, detail]
            properties:
              name: {enum: [connect, tls, bind, users, groups]}
              ok: {type: boolean}
              warning: {type: boolean, description: Whether the step succeeded with a risk that `detail` describes.}
              detail: {type: string, description: "The result, or what failed and how to fix it."}
    LdapSyncRequest:
      type: object
      properties:
        dry_run: {type: [boolean, "null"], description: "If true, reports the changes without applying them."}
        force: {type: [boolean, "null"], description: "If true, ignores the deactivation threshold."}
    LdapSyncReport:
      type: object
      required: [state, finished_at, users, groups, changes, problems, problems_count]
      properties:
        state: {enum: [done, stopped, failed], description: "`stopped` means that the sync exceeded the deactivation threshold."}
        finished_at: {$ref: "#/components/schemas/Timestamp"}
        error: {type: string, description: Why the sync stopped or failed.}
        users:
          type: object
          required: [created, updated, deactivated, reactivated]
          properties:
            created: {type: integer, minimum: 0}
            updated: {type: integer, minimum: 0}
            deactivated: {type: integer, minimum: 0}
            reactivated: {type: integer, minimum: 0}
        groups:
          type: object
          required: [created, updated, deleted]
          properties:
            created: {type: integer, minimum: 0}
            updated: {type: integer, minimum: 0}
            deleted: {type: integer, minimum: 0}
        changes: {type: array, maxItems: 100, items: {type: string}, description: The first 100 changes.}
        problems:
          type: array
          maxItems: 100
          description: The first 100 problems with individual directory entries.
          items:
            type: object
            required: [dn, detail]
            properties:
              dn: {type: string, description: The entry's distinguished name.}
              detail: {type: string}
        problems_count: {type: integer, minimum: 0}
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
    Stats:
      type: object
      required: [service, version, total_messages, active_rooms, online_users, connections, timestamp]
      properties:
        service: {type: string}
        version: {type: string}
        total_messages: {type: integer, format: int64, minimum: 0}
        active_rooms: {type: integer, format: int64, minimum: 0, description: The number of rooms with at least one message.}
        online_users: {type: integer, format: int64, minimum: 0}
        connections: {type: integer, format: int64, minimum: 0}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    Operations:
      type: object
      description: The state of each server process, and recent samples aggregated over all processes.
      required: [timestamp, interval_ms, processes, samples]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        interval_ms: {type: integer, const: 2000, description: The duration of one sample.}
        processes:
          type: array
          items: {$ref: "#/components/schemas/Process"}
        samples:
          type: array
          description: Oldest first; covers at most the last 15 minutes.
          maxItems: 450
          items: {$ref: "#/components/schemas/Sample"}
    Process:
      type: object
      required: [process_id, host, roles, version, ready, failing, started_at, seen_at, connections, rooms, outbox_bytes,
        partitions, cpu, heap_used_bytes, heap_max_bytes, disk_free_bytes, disk_total_bytes, certificate_ends_at, backup_at, oldest_backup_at]
      properties:
        process_id: {type: string}
        host: {type: string}
        roles: {type: array, items: {type: string, enum: [gateway, api, worker, push]}}
        version: {type: string}
        ready: {type: boolean}
        failing: {type: array, items: {type: string}, description: "The unavailable dependencies, as reported by `/health/ready`."}
        started_at: {$ref: "#/components/schemas/Timestamp"}
        seen_at: {$ref: "#/components/schemas/Timestamp"}
        connections: {type: integer, format: int64, minimum: 0}
        rooms: {type: integer, format: int64, minimum: 0, description: The number of rooms with a connection on this process.}
        outbox_bytes: {type: integer, format: int64, minimum: 0}
        partitions: {type: integer, minimum: 0, description: The number of ingest log partitions that this process consumes.}
        cpu: {type: number, minimum: 0, maximum: 1, description: CPU usage as a fraction of the whole machine.}
        heap_used_bytes: {type: integer, format: int64, minimum: 0}
        heap_max_bytes: {type: integer, format: int64, minimum: 0}
        disk_free_bytes:
          type: [integer, "null"]
          format: int64
          minimum: 0
          description: Free space on the data directory's disk. Null in a cluster, where processes store no data.
        disk_total_bytes: {type: [integer, "null"], format: int64, minimum: 0}
        certificate_ends_at:
          description: When the TLS certificate expires. Null if the port does not use TLS.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
        certificate_overdue_at:
          description: |
            When certificate renewal becomes overdue: a quarter of the certificate's lifetime before it expires, but at most 30 days
            before. Absent if the port does not use TLS.
          $ref: "#/components/schemas/Timestamp"
        backup_at:
          description: When the latest backup in `backup.dir` was created. Null if there is no backup or `backup.dir` is not set.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
        oldest_backup_at:
          description: When the oldest remaining backup was created. Backups can still contain data that was deleted after this time.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
        backup_keep_s:
          type: integer
          format: int64
          description: The retention period of backups (`backup.keep`), in seconds. Absent unless the server schedules its own backups.
    Sample:
      type: object
      description: "One interval, aggregated over all processes: counters for the interval and gauges at its end."
      required: [timestamp, interval_ms, accepted, stored, duplicate, delivered, parked, slow_closes, reconciled, refused,
        connections, outbox_bytes, window_depth, queue_depth, queue_oldest_ms, ingest_to_ack, ack_to_commit,
        commit_to_delivery, commit, batch_mean, frame_mean]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        interval_ms: {type: integer, const: 2000}
        accepted: {type: integer, format: int64, minimum: 0}
        stored: {type: integer, format: int64, minimum: 0}
        duplicate: {type: integer, format: int64, minimum: 0}
        delivered: {type: integer, format: int64, minimum: 0, description: The number of message copies queued for recipients' connections.}
        parked: {type: integer, format: int64, minimum: 0}
        slow_closes: {type: integer, format: int64, minimum: 0}
        reconciled: {type: integer, format: int64, minimum: 0}
        refused: {type: object, additionalProperties: {type: integer, format: int64, minimum: 1}}
        connections: {type: integer, format: int64, minimum: 0}
        outbox_bytes: {type: integer, format: int64, minimum: 0}
        window_depth: {type: integer, format: int64, minimum: 0, description: The number of messages that are accepted but not yet durable.}
        queue_depth: {type: integer, format: int64, minimum: 0, description: The number of messages that are durable but not yet committed to the message store.}
        queue_oldest_ms: {type: integer, format: int64, minimum: 0}
        ingest_to_ack: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        ack_to_commit: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        commit_to_delivery: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        commit: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        batch_mean: {type: number, minimum: 0, description: The mean number of messages per database transaction.}
        frame_mean: {type: number, minimum: 0, description: The mean number of messages per batch written to the ingest log.}
    Hop:
      type: object
      description: The latency of one pipeline step. A sample has null instead if there were no measurements.
      required: [count, p50_ms, p95_ms, p99_ms]
      properties:
        count: {type: integer, format: int64, minimum: 1}
        p50_ms: {type: number, minimum: 0}
        p95_ms: {type: number, minimum: 0}
        p99_ms: {type: number, minimum: 0}
    UsageStatistics:
      type: object
      required: [days, active_users, complete]
      properties:
        days:
          type: array
          description: Oldest first, ending today.
          items:
            type: object
            description: One day in UTC. The sizes are absent before the server's first sample.
            required: [date, active_users, messages]
            properties:
              date: {type: string, format: date}
              active_users: {type: integer, minimum: 0}
              messages: {type: integer, minimum: 0, description: "The messages sent on this day, even if they were deleted later."}
              file_bytes: {type: integer, format: int64, description: The size of all uploaded files. Absent before the first sample.}
              database_bytes: {type: integer, format: int64, description: The size of the PostgreSQL database. Absent before the first sample.}
        active_users: {type: integer, minimum: 0, description: "The distinct active users of the period, without deleted users."}
        complete: {type: boolean, description: "False while messages remain to be counted, as after a large import."}
    Health:
      type: object
      required: [status, checks]
      properties:
        status: {enum: [ready, draining, not ready]}
        checks:
          type: object
          description: The availability of each dependency, by name.
          additionalProperties: {type: boolean}
    RoomAddress:
      type: object
      description: An email address that posts to a room.
      required: [address_id, room_id, name, created_at]
      properties:
        address_id: {$ref: "#/components/schemas/Id", description: Also the ID of its incoming webhook.}
        room_id: {$ref: "#/components/schemas/Id"}
        room_name: {type: string, description: Only in the list for administrators.}
        name: {type: string, description: The name of the bot account that posts the emails.}
        address: {type: string, description: "The secret address. Present if a mailbox is configured and the caller may create webhooks in the room."}
        alias: {type: string, description: The public address that an administrator has assigned.}
        created_at: {$ref: "#/components/schemas/Timestamp"}
    RoomAddressList:
      type: object
      required: [available, addresses]
      properties:
        available: {type: boolean, description: "Whether a mailbox is configured. Without one, no address receives email."}
        addresses: {type: array, items: {$ref: "#/components/schemas/RoomAddress"}}
    RoomAddressRequest:
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 64, description: The name of the bot account that posts the emails.}
    MailboxAddressPage:
      type: object
      required: [addresses, has_more]
      properties:
        addresses: {type: array, items: {$ref: "#/components/schemas/RoomAddress"}}
        has_more: {type: boolean}
    MailboxAlias:
      type: object
      required: [alias]
      properties:
        alias: {type: string, maxLength: 254, description: A complete email address. Case is ignored.}
    MailboxStatus:
      type: object
      required: [state, skipped]
      properties:
        state: {enum: ["off", connecting, connected, failing]}
        error: {type: string, description: "What fails and how to fix it, in English."}
        checked_at: {$ref: "#/components/schemas/Timestamp", description: The last successful check for new email.}
        skipped: {type: integer, description: "The unread emails that stay in the inbox, because no room accepts them."}
    MailboxTestResult:
      type: object
      required: [ok, steps]
      properties:
        ok: {type: boolean, description: Whether all steps succeeded.}
        steps:
          type: array
          description: Ends with the first step that failed.
          items:
            type: object
            required: [name, ok, detail]
            properties:
              name: {enum: [connect, tls, credentials, inbox]}
              ok: {type: boolean}
              warning: {type: boolean, description: Whether the step succeeded with a risk that `detail` describes.}
              detail: {type: string, description: "The result, or what failed and how to fix it."}
    ModelAccess:
      type: object
      description: The models that a user may use. A room can still forbid them.
      properties:
        chat: {$ref: "#/components/schemas/ModelHost", description: The model for translations and summaries.}
        speech: {$ref: "#/components/schemas/ModelHost", description: The model for transcripts.}
    ModelHost:
      type: object
      required: [host]
      properties:
        host: {type: string, description: The host name or IP address that receives the content.}
    RoomModel:
      type: object
      required: [allowed]
      properties:
        allowed: {type: boolean, description: "Whether the room's content may be sent to a model. Defaults to true, and to false in a managed room."}
    ModelTestResult:
      type: object
      required: [ok, steps]
      properties:
        ok: {type: boolean, description: Whether all steps succeeded.}
        steps:
          type: array
          description: Ends with the first step that failed.
          items:
            type: object
            required: [name, ok, detail]
            properties:
              name: {enum: [connect, credentials, model, schema, speech, context]}
              ok: {type: boolean}
              warning: {type: boolean, description: Whether the step succeeded with a risk that `detail` describes.}
              detail: {type: string, description: "The result, or what failed and how to fix it."}
    SummaryRequest:
      type: object
      required: [language]
      properties:
        language: {type: string, maxLength: 35, description: "The language of the summary, as a BCP 47 tag."}
        thread_seq: {$ref: "#/components/schemas/Seq", description: The first message of the thread to summarize.}
        after_seq: {$ref: "#/components/schemas/Seq", description: "Summarizes the room's messages after this one, such as the read position."}
        up_to_seq: {$ref: "#/components/schemas/Seq", description: "The end of the range, inclusive. The default is the room's newest message."}
    Summary:
      type: object
      required: [status, up_to_seq, message_count, truncated]
      properties:
        status: {type: string, enum: [done, pending]}
        up_to_seq: {$ref: "#/components/schemas/Seq", description: "The end of the range, inclusive."}
        message_count: {type: integer, minimum: 0, description: The number of messages that the summary covers.}
        truncated: {type: boolean, description: "Whether the range exceeds a limit, so that its oldest messages are omitted."}
        percent: {type: integer, minimum: 0, maximum: 99, description: The estimated progress. Only while pending.}
        points:
          type: array
          description: Only when done. Empty if the range has no messages with text.
          items: {$ref: "#/components/schemas/SummaryPoint"}
    SummaryPoint:
      type: object
      required: [kind, text, seqs]
      properties:
        kind: {type: string, enum: [point, decision, action]}
        text:
          type: string
          description: |
            One line of plain text. Do not render it as Markdown or HTML, and do not link addresses in it. A URL, host name or email address
            that the messages do not contain is replaced with `…`.
        seqs:
          type: array
          minItems: 1
          description: The messages that the point is based on, ascending. Each is one of the summarized messages.
          items: {$ref: "#/components/schemas/Seq"}
    Transcript:
      type: object
      description: The text that a speech model recognized in a voice message. Label it as made by a model.
      required: [status]
      properties:
        status: {enum: [done, pending]}
        text: {type: string, description: "Plain text, never Markdown. Empty if the model found no speech. Absent while pending."}
        host: {type: string, description: The host of the model that made the transcript. Absent while pending.}
    TranslationRequest:
      type: object
      required: [language, seqs]
      properties:
        language: {type: string, maxLength: 35, description: "The reader's language as a BCP 47 tag, such as `en`, `ja` or `zh-Hant`."}
        seqs:
          type: array
          minItems: 1
          maxItems: 50
          description: The sequence numbers of the messages.
          items: {type: integer, format: int64, minimum: 1}
    TranslationList:
      type: object
      required: [translations]
      properties:
        translations: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/Translation"}}
    Translation:
      type: object
      description: A model's translation of one message. Show the original of each text that is absent.
      required: [seq, status]
      properties:
        seq: {type: integer, format: int64, minimum: 1}
        rev: {type: integer, format: int64, minimum: 1, description: The `rev` of the message that was translated. Absent if it has never changed.}
        status:
          enum: [translated, same_language, unfaithful, pending, failed]
          description: |
            `same_language`: the message is in the reader's language, or has no words to translate. `unfaithful`: the model changed, dropped
            or added code, a link, a mention or a number, or dropped an emoji or most of the text. `pending`: repeat the request.
            `failed`: see `error`.
        source_language: {type: string, description: "The language of the original as a BCP 47 tag, according to the model."}
        content: {type: string, description: "The translation of the message's own text, in Markdown."}
        mentions:
          type: array
          description: The message's `mentions`, with their ranges in the translated `content`.
          items:
            type: object
            required: [from, to]
            properties:
              from: {type: integer, minimum: 0, description: "The offset of the `@`, in Unicode code points."}
              to: {type: integer, minimum: 2, description: "The offset just past the end of the name, in Unicode code points."}
              user_id:
                $ref: "#/components/schemas/Id"
                description: The mentioned user. Absent for `@all`.
        group_mentions: {$ref: "#/components/schemas/GroupMentions"}
        forwarded_content: {type: string, description: "The translation of `forwarded.content`, in Markdown."}
        poll_options: {type: array, maxItems: 20, description: "The texts of all poll options, in their order.", items: {type: string}}
        error: {$ref: "#/components/schemas/TranslationError"}
    TranslationError:
      type: object
      description: The reason why a message could not be translated.
      required: [error]
      properties:
        error: {type: string, description: A human-readable explanation.}
        reason: {$ref: "#/components/schemas/ErrorReason"}
  examples:
    Session:
      value:
        user: {user_id: "18236051738624", username: sakura, display_name: さくら}
        device_id: phone-1
        access_token: eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln
        refresh_token: kdr_2Zq5mJ1yO7eXwZp0aWv4sNc3bLh9tRf8uKd6gQi0oPs
        expires_in: 3600
    Self:
      value:
        user_id: "18236051738624"
        username: sakura
        display_name: さくら
        reading: さくら
        admin: false
        created_at: "2026-04-30T08:00:00.000Z"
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
