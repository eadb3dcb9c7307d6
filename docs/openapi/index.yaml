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

# The other files of this folder, in the order in which the API reference lists their operations.
x-files:
  - common.yaml
  - accounts.yaml
  - passkeys.yaml
  - two-factor.yaml
  - single-sign-on.yaml
  - email-addresses.yaml
  - users.yaml
  - invitations.yaml
  - rooms.yaml
  - sidebar.yaml
  - members.yaml
  - messages.yaml
  - reactions.yaml
  - pins.yaml
  - polls.yaml
  - requests.yaml
  - notes.yaml
  - link-previews.yaml
  - read-state.yaml
  - threads.yaml
  - inbox.yaml
  - search.yaml
  - drafts.yaml
  - scheduled.yaml
  - saved.yaml
  - streams.yaml
  - interactions.yaml
  - views.yaml
  - calls.yaml
  - files.yaml
  - emoji.yaml
  - sync.yaml
  - notifications.yaml
  - outgoing-webhooks.yaml
  - incoming-webhooks.yaml
  - mcp.yaml
  - admin-users.yaml
  - admin-rooms.yaml
  - live-events.yaml
  - import-export.yaml
  - settings.yaml
  - bots.yaml
  - api-keys.yaml
  - compliance.yaml
  - groups.yaml
  - moderation.yaml
  - ldap.yaml
  - audit.yaml
  - monitoring.yaml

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
