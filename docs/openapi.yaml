openapi: 3.1.0
info:
  title: Kodama HTTP API
  version: "1"
  summary: Accounts, rooms, members and messages of a Kodama chat server.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
  description: |
    Everything a chat client needs besides its live connection, which is described in `docs/asyncapi.yaml`, and what an
    application's own backend needs that embeds chat.

    This description is tested against the running server both ways: each call of the server is in it and each call in
    it is answered; each answer of the tests fits its schema and has a status that is listed.

    ## Names and values

    Names are `snake_case`. Ids are decimal 64-bit numbers in strings, in their one canonical form: no sign, no leading
    zero. An id that nothing can have, such as `007`, is the id of nothing: 404 in a path, 422 in a body. Times are
    RFC 3339 in UTC with milliseconds. Lengths are in Unicode code points. Bodies are JSON in UTF-8 whatever
    `Content-Type` says; unknown fields are ignored, also in answers, where new ones may appear; an optional field that
    is `null` counts as absent; no value is converted from one type into another. A text with a NUL character or half a
    surrogate pair is 422, since it cannot be stored.

    ## Errors

    Errors are `application/problem+json` (RFC 9457) with a stable machine word in `code`:

    | status | `code` | what to do |
    |---|---|---|
    | 401 | `unauthenticated` | send a valid token, or sign in |
    | 401 | `token_expired` | refresh, then repeat |
    | 401 | `wrong_credentials` | no user has this name and this password; which of the two is not told |
    | 401 | `second_step_required` | the password is right: send `ticket` with a code to `POST /auth/two-factor/sign-in` |
    | 401 | `invalid_refresh_token` | sign in again |
    | 403 | `not_allowed` | visible to the caller, but not the caller's to do |
    | 403 | `wrong_password` | the password that was to be changed is another |
    | 403 | `wrong_code` | type the code that the authenticator app shows now |
    | 403 | `passkey_refused` | begin again, or sign in otherwise |
    | 403 | `invite_invalid` | ask for another invitation |
    | 403 | `registration_closed` | ask for an invitation; on a server that lets nobody in, ask its administrator |
    | 403 | `reset_invalid` | ask for another link |
    | 403 | `identity_invalid` | sign in at the provider again |
    | 403 | `identity_refused` | use an account there that belongs to the company |
    | 403 | `deactivated` | ask an administrator |
    | 404 | `not_found` | absent, or not visible to the caller; the two cannot be told apart |
    | 405 | `method_not_allowed` | `Allow` says what the path takes |
    | 408 | `request_timeout` | the body did not arrive within 30 s |
    | 409 | `username_taken` | choose another name |
    | 409 | `already_set_up` | sign in, or make an account as others do |
    | 409 | `identity_taken` | sign in with it, or end the link there first |
    | 409 | `only_way_in` | choose a password first |
    | 409 | `last_admin` | make somebody else administrator first |
    | 409 | `taken` | delete the message that has the file |
    | 409 | `other_offset` | ask with `HEAD` how much of the file has arrived, and go on from there |
    | 412 | `other_version` | send `Tus-Resumable: 1.0.0` |
    | 415 | `other_type` | send `Content-Type: application/offset+octet-stream` |
    | 416 | `range_not_satisfiable` | ask for a part that the file has |
    | 409 | `changed` | somebody changed the message first; `message` is what it is now |
    | 409 | `deleted` | nothing is left of the message |
    | 413 | `too_large` | the body, or the content of a message, is longer than allowed |
    | 413 | `over_quota` | send a smaller file, or delete some: `quota` says whose room is short and how much is left |
    | 422 | `invalid` | `detail` names what is wrong |
    | 422 | `unknown_rev` | read the room anew: a backup was restored |
    | 422 | `common_password` | choose another password: this one is among the first that anybody would try |
    | 429 | `rate_limited` | repeat after `Retry-After` seconds |
    | 500 | `internal` | the server's fault; its log says more |
    | 502 | `bot_failed` | `detail` says what is wrong with the program that was asked |
    | 503 | `busy` | repeat after `Retry-After` seconds |

    An unknown path is 404 `not_found`, a known path with another method 405. `HEAD` is answered as `GET` without the
    body, `OPTIONS` by 204 with `Allow`. What is no HTTP/1.1 is answered by 400, a
    request line of more than 4,096 bytes by 414 and headers of more than 16 KiB by 431, these three without a problem
    document.

    ## From a web page

    Pages of other origins may call the API from a browser (CORS), all of them by default; `http.allowed-origins` in
    `docs/configuration.md` narrows it, for the WebSocket too. The token goes into `Authorization`; there are no cookies.

    ## Permissions

    Each operation declares its permission in `x-permission`. Users have all rights; API keys and bots have those that they were
    created with. A missing right is 403.

    | `x-permission` | callers | rights of an API key or a bot |
    |---|---|---|
    | `public` | anyone; the request may need its own link, ticket or secret | none |
    | `read`, `write` | users and bots, and API keys that act for one with `Kodama-User` | the right of that name |
    | `user_read`, `user_write` | the same without bots | `read`, `write` |
    | `user_read_write` | the same without bots; creates something that can read messages later | `read` and `write` |
    | `admin_read`, `admin_manage` | server administrators and API keys | `read`, `manage` |

    `manage` includes issuing tokens and exporting all rooms, so it gives access to everything. MCP tokens work only at `POST /mcp`.

    ## Who may do what in a room

    Whoever is not a member of a room does not learn that it exists: every call about it is 404. A channel is public:
    anyone may look at it and join it, for every other call it is as absent as any room.

    | call | member | room admin | owner |
    |---|---|---|---|
    | look, read, write, react, mark as read or unread, list members, leave | yes | yes | yes |
    | edit one's own messages | yes | yes | yes |
    | delete a message | one's own | yes | yes |
    | pin a message | yes, in a channel 403 | yes | yes |
    | rename; add and remove members | 403 | yes | yes |
    | make admins, end that, remove admins | 403 | 403 | yes |
    | delete the room | 403 | 403 | yes |

    Nobody changes or removes the owner, who can only leave; then the longest-standing admin, else member, owns the
    room. A direct room has no owner and stays as it is: to rename or delete it, to leave it or to change its members
    is 403. A server administrator may delete any group or channel, and has no other rights in rooms than anybody.

    ## Limits

    Bodies have at most 256 KiB, in `/admin` calls 16 MiB. Sign-ins and registrations are limited for each network
    (an IPv4 address, or the first 64 bits of an IPv6 address) and for each user name, by default to 10 a minute with a
    burst of 20. Devices and networks that the user has signed in on and from before have an allowance of their own,
    and a few tries are left from anywhere else, so that strangers cannot lock anybody out. Rooms made by one user are limited to 200 a day, messages sent over HTTP by one user to 100 a second with a burst
    of 500, and so are changes of messages and what is saved. An API key is not held to the limits by network. While 256 requests are in progress, the next is rejected with 503.

    One user can have at most 192 requests, 100 file uploads, 4 image uploads for profiles and emoji, 100 downloads of files that the server
    relays from S3, and 2 exports or archives in progress on a server; more are rejected with 429. Administrators' exports have separate capacity.

    ## What is consistent with what

    A call that changes something is answered after it was stored, so the caller's next call sees it; changes of rooms
    and members are also in effect on open connections by then. A message is different: 202 means that it can no longer
    be lost and will be in the history, in a cluster usually some milliseconds later. A removed member is shut out at
    once. An access token ends with the sign-in that it came of, everywhere within about a second, and so do all tokens of
    who is deactivated. Who becomes administrator, or is none any more, has other rights as soon, with the same token.
  contact:
    name: Kodama
servers:
  - url: /api/v1
tags:
  - name: accounts
    description: Signing up, in, on and out.
  - name: users
  - name: people
    description: Inviting people.
  - name: rooms
  - name: members
  - name: messages
  - name: files
    description: Files and pictures, sent before the message that has them.
  - name: sync
    description: How far each device has got, for clients that keep no state of their own.
  - name: notifications
    description: What tells of messages while no client is open.
  - name: administration
    description: For administrators, and for the backend of an application with an API key.
  - name: operation
    description: For whoever runs the server; outside `/api/v1`, without a token.
security:
  - access_token: []

paths:
  /server:
    get:
      operationId: getServer
      x-permission: public
      tags: [accounts]
      summary: How to come in
      description: |
        For everybody, before they have an account. `first` says that nobody administers the server yet: whoever comes does,
        by `POST /server`.
      security: [{}]
      responses:
        "200":
          description: What the server is called, and who may make an account.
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
      summary: Set a new server up
      description: |
        Makes the first account, which administers the server, and chooses what the team is called and who may join it. Of
        several who do this at once one is let in; the others hear 409 `already_set_up`, and nothing is made for them.
      security: [{}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/FirstAccount"}
            examples:
              full:
                value: {username: sakura, password: correct horse battery, display_name: さくら, device_id: phone-1, name: Hanami, registration: invite}
              short:
                value: {username: sakura, password: correct horse battery}
      responses:
        "201":
          description: Set up, and signed in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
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
      summary: Sign up
      description: |
        Makes a user and signs in. The first user to register on an empty server is its administrator. A user name is
        kept in Unicode normal form NFKC and is unique without regard to case; the display name is the user name unless
        given. The password has 8 to 256 characters, any, but is none that guessing begins with: 422 `common_password`.

        Who may do so is a setting (`registration` under `/admin/settings`). `invite` is the code of an invitation, which
        leads into its rooms and costs a use only when the account is made. Whatever is set, the first user of a server
        that has no administrator is let in.

        With an API key the network limit does not apply.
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
          description: Signed up and in.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "403": {$ref: "#/components/responses/NotAdmitted"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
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
      summary: Sign in
      description: |
        Begins a family of refresh tokens for one device. Without `device_id` the device is given a name. A name nobody
        has and a wrong password are answered alike, after the same time. A device that keeps its `device_id` is let in
        even while others guess at the password and everybody else hears 429.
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
          description: Signed in.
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
      summary: Choose a new password by a code
      description: |
        The code comes from `POST /admin/users/{user_id}/reset` or `./kodama user reset NAME`, is good once and for a day. All other
        sign-ins of the user end, and so do all other codes of this kind. A refusal leaves the code as it is.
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
          description: Signed in with the new password.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
              examples:
                session: {$ref: "#/components/examples/Session"}
        "401": {$ref: "#/components/responses/WrongCredentials"}
        "403": {$ref: "#/components/responses/ResetInvalid"}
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
      summary: Have a link for a new password sent
      description: |
        Sends a letter to the address of whoever has this user name or address. The answer is the same, after the same time,
        whether somebody does or not. An account receives at most three reset emails in any hour, whether it is requested by username
        or by address. 403 `not_allowed` on a server that sends no
        e-mail, where `email` is absent in `GET /server`: there an administrator makes a link.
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
        "204": {description: Somebody is written to if there is somebody.}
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
        For servers that require a verified email address to register. `email_domains` in `GET /server` lists the allowed domains; any other
        domain gets 422. The email links to a page like that of an invitation. Its code is the `invite` of `POST /auth/register`, is valid for
        one use within a day, and gives the new account that address. If the address already has an account, the server sends a password reset
        link instead; the response is the same. One address receives at most three emails at once, then one every 20 minutes.
        403 `registration_closed` if registration by email is not enabled.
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
      summary: Exchange a refresh token
      description: |
        Each refresh token is good once; the answer holds the next. When no answer came, send the same token again: for a
        minute it is exchanged anew, until a token that came of it is used. Using it again at any other time means that
        somebody has a copy, and revokes its whole family: all refresh tokens that came of the same sign-in. A refresh
        token that is not used lasts 30 days by default.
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
          description: The next tokens.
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
        Revokes the family of the refresh token, and with it all access tokens of that sign-in. One that is not known is
        answered alike.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RefreshToken"}
            examples:
              token:
                value: {refresh_token: kdr_2Zq5mJ1yO7eXwZp0aWv4sNc3bLh9tRf8uKd6gQi0oPs}
      responses:
        "204": {description: Signed out.}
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
      summary: Where the caller is signed in
      description: The sign-ins that last, at most 200, the one used last first.
      responses:
        "200":
          description: The sign-ins.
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
      summary: Sign out everywhere else
      description: |
        Revokes all of the caller's sessions, tokens, links and invitations, except the session or token of this request.
        Their WebSocket connections are closed within about a second.
      responses:
        "204": {description: Done.}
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
      summary: End one of the caller's sign-ins
      description: As `DELETE /auth/sign-ins` does. It may be the caller's own.
      responses:
        "204": {description: Ended.}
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
      summary: Begin to sign in with a passkey
      description: |
        `options` is for `PublicKeyCredential.parseRequestOptionsFromJSON` and `navigator.credentials.get`. Nobody is named: the person
        chooses a passkey, and that says who they are.
      security: [{}]
      responses:
        "200":
          description: For the browser.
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
        `credential` is what the browser gave, `JSON.stringify(credential.toJSON())`. No password and no code is needed besides: the device has
        recognised its person.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeySignIn"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}', device_id: phone-1}
      responses:
        "200":
          description: Signed in.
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
      summary: The caller's passkeys
      description: |
        The oldest first.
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
      summary: Keep a new passkey
      description: |
        `credential` is what `navigator.credentials.create` gave, as text. At most 20.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewPasskey"}
            examples:
              full:
                value: {ticket: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", credential: '{"id":"Zk3v","type":"public-key"}'}
      responses:
        "204": {description: Kept.}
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
      summary: Begin to make a passkey
      description: |
        `options` is for `PublicKeyCredential.parseCreationOptionsFromJSON` and `navigator.credentials.create`. `password` is the caller's. Who
        has none shows a passkey, if there is one; who came through a provider and has neither says so by an empty password.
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
          description: For the browser.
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
      summary: Begin to sign up with a passkey
      description: |
        Instead of a password. `options` is for `PublicKeyCredential.parseCreationOptionsFromJSON` and `navigator.credentials.create`. Names
        are as for `POST /auth/register`.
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
          description: For the browser.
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
      summary: Sign up with a passkey
      description: |
        Makes the user that `ticket` names, with this passkey and without a password, and signs in.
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
          description: Signed up and in.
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
      summary: Have a passkey open the account no more
      description: |
        409 when the caller could not sign in any more.
      responses:
        "204": {description: Done.}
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
          description: Signed in.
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
      summary: Get the status of two-factor authentication
      responses:
        "200":
          description: The status.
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
  /auth/providers:
    get:
      operationId: listProviders
      x-permission: public
      tags: [accounts]
      summary: Where people can sign in besides here
      description: |
        Companies' providers that the settings name (`openid.…`).
      security: [{}]
      responses:
        "200":
          description: The providers.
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
      summary: Go to sign in at a provider
      description: |
        Answers the address of the provider's page. The browser that goes there keeps `ticket`: without it nothing that comes
        back is worth anything. The provider sends it to `/sign-in/{provider_id}` on this server, with `code` and `state`.
      security: [{}]
      responses:
        "200":
          description: The way there.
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
      summary: Come back from a provider
      description: |
        Finds out who somebody is there. `identity` says so to this server for ten minutes: to sign in (`POST /auth/identity`), to
        make an account (`POST /auth/identity/account`) or to have it open the account of whoever is signed in
        (`POST /auth/identities`). `known` says whether it opens an account; if not, the names are suggestions for one, and may be
        empty. The same name or address on both sides never opens an account by itself. 403 `identity_refused`: the provider
        does not say that this person belongs to the company.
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
          description: Who it is.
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
      summary: Sign in as whom a provider confirmed
      description: |
        `identity` is good once. 404 when it opens no account. What groups at the provider lead to (`openid.….rooms` and
        `admin-group`) holds from then on, and what they gave before ends for who has left them.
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
          description: Signed in.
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
      summary: Sign up as whom a provider confirmed
      description: |
        As `POST /auth/register`, without a password: the same settings and invitations say who may come.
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
          description: Signed up and in.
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
      summary: What opens the caller's account besides
      description: |
        Accounts at providers, the oldest first.
      responses:
        "200":
          description: The identities.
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
      summary: Have an account at a provider open the caller's
      description: |
        Repeating it changes nothing. 409 when it opens another account. Who has a passkey and no password shows that one.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/IdentityLink"}
            examples:
              full:
                value: {identity: "eyJ0eXAiOiJrb2RhbWEtdGlja2V0K2p3dCJ9.eyJmb3IiOiJ4In0.c2ln", password: correct horse battery}
      responses:
        "204": {description: Done.}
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
      summary: Have it open the account no more
      description: |
        409 when the caller could not sign in any more.
      responses:
        "204": {description: Done.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/assistants:
    get:
      operationId: listAssistants
      x-permission: user_read
      tags: [accounts]
      summary: Assistants that the caller let in
      description: Without their tokens.
      responses:
        "200":
          description: The assistants.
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
      summary: Let an assistant in
      description: |
        Creates a token that acts for the caller at `POST /mcp` and nowhere else. It is returned only once. It ends when it is removed or
        the user's credentials are revoked. If the caller used an API key or a token from `POST /admin/tokens`, it also ends when that key
        is revoked or that token expires. A user can have at most 20.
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
      summary: Shut an assistant out
      description: Its token is good for nothing any more.
      responses:
        "204": {description: It is gone.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /mcp:
    post:
      operationId: askAsAssistant
      x-permission: public
      tags: [messages]
      summary: Where assistants ask
      description: |
        The Model Context Protocol over streamable HTTP: revision 2026-07-28, in which each request stands alone, and those from
        2024-11-05 to 2025-11-25, without sessions. The tools find and read messages, list conversations and people, and send messages, each as the call
        of this API that does the same, with what its person may. `Authorization: Bearer` has the token of `POST /auth/assistants`, and no other.
        OAuth is not supported. A request with an `Origin` that `http.allowed-origins` does not allow is refused with 403.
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
          description: An answer of the protocol.
          content:
            application/json:
              schema: {type: object}
        "202": {description: Taken; there is nothing to answer.}
        "400":
          description: A JSON-RPC error for a malformed message, or for headers that contradict the body.
          content:
            application/json:
              schema: {type: object}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404":
          description: No such method.
          content:
            application/json:
              schema: {type: object}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/password:
    put:
      operationId: changePassword
      x-permission: user_write
      tags: [accounts]
      summary: Change the caller's password
      description: |
        Takes the current password, 403 if it is wrong. Revokes all other credentials, like `DELETE /auth/sign-ins`. Attempts are
        rate-limited like sign-ins.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewPassword"}
            examples:
              change:
                value: {password: correct horse battery, new_password: staple in the rain}
      responses:
        "204": {description: Changed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/WrongPassword"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

  /users/me:
    get:
      operationId: getSelf
      x-permission: read
      tags: [users]
      summary: The caller
      description: 401 `unauthenticated` as well when the user of the token is no more.
      responses:
        "200":
          description: The caller, with what only the caller sees.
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
      summary: Change the caller's name and profile
      description: |
        White space around texts is dropped. What is absent stays as it is; the user name never changes. An empty text takes the
        `reading` away, an empty object `status` and `working_hours`. Everybody who is online hears of it. A status is gone
        when its time is over. Up to 30 changes at once, and one every two seconds.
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
          description: The caller as changed.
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
  /users/me/picture:
    put:
      operationId: putPicture
      x-permission: write
      tags: [users]
      summary: Give the caller a picture
      description: |
        The bytes of a PNG, JPEG, WebP or GIF; which of them is seen by the bytes, whatever `Content-Type` says. The server keeps the
        middle of it, as a small square with nothing of the original but its colours. At most 12 MiB (413 `too_large`) and 25
        megapixels (also 413).
      requestBody:
        required: true
        content:
          "image/*":
            schema: {type: string, format: binary}
      responses:
        "200":
          description: The caller as changed.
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
      summary: Take the caller's picture away
      responses:
        "200":
          description: The caller as changed.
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
  /users/me/files:
    get:
      operationId: countOwnFiles
      x-permission: user_read
      tags: [users]
      summary: How much room the caller's files take
      description: Those that the caller sent, in all rooms.
      responses:
        "200":
          description: As of this moment.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StoredFiles"}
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
      summary: The picture of a user
      description: |
        A square JPEG for `img`, without a token: its address stands in `picture_url`, cannot be guessed and is another one for
        another picture, so that browsers may keep it. 404 once somebody has another.
      security: []
      parameters:
        - name: size
          in: query
          description: "`small` has 96 pixels on a side, for lists; `large` 384. A smaller original stays as small as it is."
          schema: {enum: [small, large], default: large}
      responses:
        "200":
          description: The picture.
          headers:
            Cache-Control: {schema: {const: "private, max-age=31536000, immutable"}}
          content:
            image/jpeg:
              schema: {type: string, format: binary}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/archive:
    get:
      operationId: getArchive
      x-permission: user_read
      tags: [users]
      summary: All that the server has of the caller, as one file
      description: |
        A ZIP with `account.json`, `sign-ins.json`, `picture.jpg` if there is one, and lists with one item a line: `rooms.json`,
        `messages.json` with what the caller wrote, `reactions.json` and `saved.json`; and under `files/` what the caller sent. It is made
        while it is sent, so its size is not told; a few are sent at a time (503). A room that the caller has left has the name it had
        then, and its messages have no `reactions`, `replies` or `pinned_at`.
      responses:
        "200":
          description: The archive. A connection that ends before its time means that it is not whole.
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
  /users:
    get:
      operationId: findUsers
      x-permission: read
      tags: [users]
      summary: Find users
      description: |
        Users with the text anywhere in their user name, display name or its reading. Width, case, accents, hiragana and katakana make no
        difference. Names that begin with it come first, then those with a word that does; by user name otherwise. Without a
        text, the first of all people; programs (`bot`) are found by name.
      parameters:
        - $ref: "#/components/parameters/Query"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 100, default: 20}
      responses:
        "200":
          description: At most `limit` users.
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
      summary: One user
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
  /users/{user_id}/presence:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: getPresence
      x-permission: read
      tags: [users]
      summary: Whether a user is online
      description: |
        A user is online while a device is connected, and for a short grace (10 s by default) after the last one left.
        To hear of changes, watch on the live connection instead of asking again.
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
      summary: Invite people
      description: |
        Makes a code, and a link with it, that lets people make an account and brings them into rooms. Both are told this
        once. To a room, only those may invite who could add members to it: others hear of it what they would hear then. On a
        server whose `invites` is `admins`, members hear 403. A person may have 1,000 invitations at a time.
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
      summary: Invitations that are good
      description: |
        The caller's own, an administrator everybody's; the newest first, at most 1,000, without their codes.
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
        Emails a single-use invitation to each of 1 to 200 addresses. The code appears only in the email, so an account created
        with it gets that address. Permissions are the same as for `POST /invites`. The request is atomic: after an error, no
        invitation exists and no email is sent. A user who is not an administrator can send 100 invitations in any 24 hours: 422
        for more than 100 addresses, otherwise 429 with `Retry-After`. 422 if the user would have more than 1,000 active
        invitations, 503 `busy` if the email queue is full, 403 `not_allowed` if email is not configured. A permanent rejection
        by the SMTP server is reported later in the invitation's `undeliverable` field.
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
          description: The invitations, in the order given.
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
        description: The code of an invitation; to end one, its `invite_id`.
        schema: {type: string, example: 4bxl0k3w8qk1t9z5}
    get:
      operationId: getInvitation
      x-permission: public
      tags: [people]
      summary: What an invitation is for
      description: |
        For whoever has the code. 404 when it is unknown, used up, ended or expired. Rooms that the inviter could add nobody to
        any more are left out.
      security: [{}]
      responses:
        "200":
          description: Who invites to what.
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
      summary: End an invitation
      description: The caller's own; an administrator any. To end it again changes nothing.
      responses:
        "204": {description: Ended.}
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
        description: The code.
        schema: {type: string, example: 4bxl0k3w8qk1t9z5}
    post:
      operationId: acceptInvite
      x-permission: user_write
      tags: [people]
      summary: Join the rooms of an invitation
      description: |
        For who has an account. It costs a use only where there is a room to join, and only once for each person.
      responses:
        "204": {description: The caller is in its rooms.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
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
      summary: Make a room
      description: |
        The caller is a member without being listed, and owns a group or channel. Users listed twice count once.

        `direct` takes exactly one other member; the same pair always gets the same room, whoever asks, and a name is
        ignored. Coming back to a direct room does not count as making one. A group may have a name; a channel
        without one is called "channel". White space around names is dropped. Names need not be unique.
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
      responses:
        "200":
          description: The direct room that this pair has already.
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
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    get:
      operationId: listRooms
      x-permission: read
      tags: [rooms]
      summary: The caller's rooms
      description: |
        By the time of the newest message, else of making, newest first. A room that gets a message while pages are
        read moves to the front: it may then come twice, or not at all on the pages that follow.

        With a text, those that have it anywhere in their name, a direct room in the names of the other one; compared as in
        `GET /users`.
      parameters:
        - $ref: "#/components/parameters/Query"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page.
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
      summary: One room
      description: |
        For a member as in the list. A channel is shown to anyone: to who is no member with `role` null, nothing read
        and nothing unread, and without its newest message.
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
      summary: Rename or archive a group or channel
      description: |
        For its owner and admins; the owner alone archives it. An archived room can be read and searched as before, but nobody writes
        in it: a message, and a change of one, is answered with 403. `archived: false` brings it back. `events_from` says who may send
        live events (`docs/asyncapi.yaml`) to the room. What is absent stays as it is.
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
      responses:
        "200":
          description: The room as changed.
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
      summary: Delete a group or channel with its messages
      description: For its owner, and for server administrators. Gone for everyone at once; it cannot be undone.
      responses:
        "204": {description: Deleted.}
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
      summary: Find public channels
      description: |
        Channels with the text anywhere in their name, compared and ordered as in `GET /users`; alphabetically otherwise. Archived ones
        come last, and without a text not at all.
        There are no further pages: a longer text finds the others.
      parameters:
        - $ref: "#/components/parameters/Query"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      responses:
        "200":
          description: At most `limit` channels.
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
        Nothing that was said before is unread, also to those whom others add. A member who joins again stays one. A body
        is ignored.
      responses:
        "204": {description: The caller is a member.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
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
        An owner who leaves hands the room on, but never to a bot. A room that all people have left stays, without owner, until a server
        administrator hands it over or deletes it. Whoever comes back finds the read marker where it was. A body is ignored.
      responses:
        "204": {description: The caller is no member any more.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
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
      summary: Who is in a room
      description: By user id, which is the order in which the users were made.
      parameters:
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page.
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
  /rooms/{room_id}/events:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listEvents
      x-permission: read
      tags: [rooms]
      summary: Who joined and left, and the room's names
      description: |
        What happened in the room besides its messages, the oldest first. Events have no `seq` and are never unread: each
        stands after the message that was the newest when it happened. Making a room is none. The newest 500 of each room
        are kept.

        In rooms of up to 1,000 members the others hear `room` with `updated` on their live connection when somebody came or
        went; when many do, once for all of them. A new name is told in every room.
      parameters:
        - name: from_seq
          in: query
          description: The first message whose events are wanted; 0, the default, stands before all messages.
          schema: {type: integer, format: int64, minimum: 0, default: 0}
        - name: to_seq
          in: query
          description: The last message whose events are wanted; without it, up to now.
          schema: {type: integer, format: int64, minimum: 0}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
      responses:
        "200":
          description: The newest of them.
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
  /rooms/{room_id}/members/{user_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/UserId"
    put:
      operationId: putMember
      x-permission: user_write
      tags: [members]
      summary: Add a member, or change a role
      description: |
        The owner and admins add members; the owner alone makes admins or ends that. With `owner` the owner hands the room over to
        somebody who is in it, and becomes an admin. Setting the role that somebody has is 204 and changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MemberRole"}
            examples:
              member:
                value: {role: member}
      responses:
        "204": {description: The user is a member with that role.}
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
      operationId: removeMember
      x-permission: user_write
      tags: [members]
      summary: Remove a member
      description: |
        For the owner and admins, an admin for the owner alone; anyone may remove themselves, which is leaving. It is in
        effect on the open connections of the user when it is answered. 404 when the user is no member.
      responses:
        "204": {description: The user is no member any more.}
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
        Repeat it with the same `client_id` until it is answered 202: the message appears once, with one `seq`, and each
        repeat is answered 202. It is known by room, sender and `client_id`, for ever; a repeat with another content is
        the same message, with the content that came first. 503 leaves open whether it was kept. After 202 it is as safe
        as after a WebSocket `ack`.

        A `client_id` in capital letters is the same UUID, and is answered in small ones. `timestamp` is when this
        request was accepted; the message in the history has that of the first.

        What it answers must be in the room: else 422. What is deleted by the time it is stored is answered without being
        quoted; the thread of a deleted message goes on. `@username` names the member with the longest user name that stands
        there, without regard to case and width; no ASCII letter or digit stands before `@`, and the name does not end within
        ASCII letters, digits and `_`. `@all` names everybody; where that is more than 500 others, only the room's admins may:
        else 403. A repeat of a message that was accepted is answered 202 whatever it answers.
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
      responses:
        "202":
          description: It can no longer be lost, and will be in the history.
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
      summary: History
      description: |
        With `after_seq` the oldest messages after that one, with `before_seq` the newest before that one, with both the
        oldest between the two, without either the newest of all. Always ascending by `seq`, without gaps. `has_more` is
        about the direction asked for: newer ones after `after_seq`, up to `before_seq` if given, else older ones.

        With `around_seq` and no other the messages around that one; 404 when the room has none such. A page ends after 256 KiB,
        with at least one message, and `has_more` tells.

        `in_room` leaves out what only its thread shows, `thread_seq` all but the answers in that thread; `limit` and
        `has_more` count what is left.
      parameters:
        - name: after_seq
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: before_seq
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: around_seq
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: thread_seq
          in: query
          description: The message that begins the thread, or an answer in it.
          schema: {type: integer, format: int64, minimum: 0}
        - name: in_room
          in: query
          schema: {type: boolean, default: false}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      responses:
        "200":
          description: A page.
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
      summary: One message
      responses:
        "200":
          description: The message as it is now.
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
      summary: Write a message anew
      description: |
        For its author. With `rev`, the state that was edited (0: never changed), it is 409 `changed` when the message was
        changed since; the problem has it as `message`. 409 `deleted` when it is gone. The same text again changes nothing.
        Without `content` a message of files keeps nothing but them, and has the `message_type` `file`; any other is 422.
        Changes of messages are limited to 100 a second from a person, with bursts of 500. They are answered after the commit:
        while the database is away, 503, and it is not known whether anything was changed.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MessageEdit"}
            examples:
              edit:
                value: {content: 満開でした, rev: 0}
      responses:
        "200":
          description: The message as it is now.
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
        For its author, and for the owner and admins of the room, but of a direct one. What it said, its reactions and earlier
        wordings are gone for everybody; it keeps its place, with `message_type` `deleted` and `content` `—`.
      responses:
        "204": {description: It is deleted.}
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
      summary: Who reacted
      description: The first users of each reaction, the last who reacted first; with `reaction` and `cursor` more of one.
      parameters:
        - name: reaction
          in: query
          schema: {$ref: "#/components/schemas/Reaction"}
        - name: cursor
          in: query
          description: The `next_cursor` of the page before.
          schema: {type: string}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 100}
      responses:
        "200":
          description: The reactions in the order of their first use.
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
      summary: React to a message
      description: At most 20 different reactions to a message. 409 `deleted` when it is gone.
      responses:
        "204": {description: The caller's reaction is there.}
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
      summary: Take a reaction back
      responses:
        "204": {description: The caller's reaction is not there.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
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
      summary: Press a button of a message
      description: |
        The program that sent the message is called as for a command, with `{"type": "button", "timestamp", "data": {room_id, seq, message_id, button,
        label, content, user_id, username, display_name}}`. It answers with nothing, or with `{text?, message?: {content?, buttons?}}`: `text` is for the
        caller alone, `message` is what its message is from now on; without `content` the text stays, and buttons that it does not name are gone. Each press is a
        call of its own. 404 where the button is gone.
      responses:
        "200":
          description: What the program tells the caller.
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
  /rooms/{room_id}/messages/{seq}/pin:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    put:
      operationId: pinMessage
      x-permission: write
      tags: [messages]
      summary: Pin a message
      description: For members, in a channel for its owner and admins. At most 100 in a room. 409 `deleted` when it is gone.
      responses:
        "204": {description: It is pinned.}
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
      summary: Take a pin away
      responses:
        "204": {description: It is not pinned.}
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
      summary: The pinned messages
      responses:
        "200":
          description: Pinned last first.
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
  /rooms/{room_id}/changes:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listChanges
      x-permission: read
      tags: [sync]
      summary: What was changed since
      description: |
        Each room has a counter `rev` beside `seq`, which grows with each change of a message. Whoever holds messages as they
        were at one `rev`, and takes all changes after it, has what a fresh read gives. 422 `unknown_rev` when the room never
        was there: a backup was restored, and the client reads anew.
      parameters:
        - name: after_rev
          in: query
          required: true
          schema: {$ref: "#/components/schemas/Seq"}
        - name: min_seq
          in: query
          description: Leaves out older messages.
          schema: {$ref: "#/components/schemas/Seq"}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      responses:
        "200":
          description: The present state of each message that was changed, ascending by `rev`.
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
  /rooms/{room_id}/read:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: markRead
      x-permission: write
      tags: [messages]
      summary: Move the caller's read marker
      description: |
        Forward only, and not past the newest message: a lower `seq` is 204 and changes nothing, a higher one is taken
        for the newest. The other members hear of it on their live connections.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMark"}
            examples:
              mark:
                value: {seq: 12}
      responses:
        "204": {description: The marker is there, or was further.}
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
      summary: Mark as unread, from a message on
      description: |
        Moves the caller's read marker back to just before `seq`; where that message is not read yet, nothing changes. The other
        members go on seeing how far the caller had read. The caller's own devices hear of it on their live connections, as far
        as they hear of changes. Mentions from `seq` on become unread again, except those that only a thread shows.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMark"}
            examples:
              mark:
                value: {seq: 12}
      responses:
        "204": {description: The message is unread.}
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
        Call this when a message that mentions the caller has been on screen. A mention stays unread until then, or until it is
        deleted or edited away: moving the read marker of the room or of a thread does not affect it, and this call moves no
        marker. Send either `seqs` or `all`. Messages without an unread mention are ignored.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMentions"}
            examples:
              seen:
                value: {seqs: [12, 15]}
      responses:
        "204": {description: The mentions are read.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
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
      summary: Send a file to a room
      description: |
        The bytes as they are, or a form (`multipart/form-data`) with one part that is a file. It waits for its message, which
        names it in `file_ids`; until then only its sender sees it, and after a day without one it is removed. No limit in time, but
        30 seconds without a byte end it (408). `max_file_size` of the settings says how large a file may be,
        and `file_quota` and `file_quota_per_person` how much there is room for, files on their way included (413).

        What it is, the server finds out from its bytes. GPS locations are removed from the Exif and XMP metadata of images (in any XMP
        namespace) and from the metadata of MP4 and QuickTime videos. GPS tracks inside a video stream, tags of other video formats and
        place names in captions are not removed. `size` is that of the stored file.
        With `Content-Digest: sha-256=:…:` (RFC 9530) the server compares what arrived (422).
      parameters:
        - name: name
          in: query
          description: |
            The file name; by default the `filename` of a multipart form. The server stores it as sent, in Unicode NFC, with these
            exceptions. Only the last segment of a path is kept. Control characters, including bidirectional controls, are removed.
            A name of more than 255 characters is shortened before its extension. A blank name, `.` and `..` become `file`.
            A name can contain characters such as `:` or `?`, so sanitize it before you write it to a disk.
          schema: {type: string}
      requestBody:
        required: true
        content:
          "*/*":
            schema: {type: string, format: binary}
      responses:
        "201":
          description: It can no longer be lost.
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
      summary: The files of a room
      description: Those of the newest message first.
      parameters:
        - $ref: "#/components/parameters/Cursor"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      responses:
        "200":
          description: At most `limit` files.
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
      summary: Begin to send a file that may take several connections
      description: |
        [tus 1.0](https://tus.io/protocols/resumable-upload): core, creation (with the first bytes too), expiration and termination, so that
        its clients work as they are, given a token as a header. `Upload-Length` is needed; of `Upload-Metadata` the server uses `filename`.
        `Location` is where to go on, at any server of a cluster. The file is ready with the answer that has `Kodama-File-Id`, and then
        like one of `POST /rooms/{room_id}/files`. An upload to which nothing is added for a day is over; of one person's, the 200 newest
        are kept.
      requestBody:
        content:
          application/offset+octet-stream:
            schema: {type: string, format: binary}
      responses:
        "201":
          description: It has begun; with `Kodama-File-Id`, which an empty file has at once, it is complete.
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
        description: Of `Location`; there is none for anybody but who began it.
        schema: {type: string, example: "18236051738911"}
    head:
      operationId: resumeUpload
      x-permission: write
      tags: [files]
      summary: How much of a file has arrived
      description: |
        `Upload-Offset` says from which byte to go on. A request that is still adding to the file ends: this is asked after a break, and the
        old connection may not know of it yet.
      responses:
        "200":
          description: More is to come, or, with `Kodama-File-Id`, the file is complete.
          headers:
            Upload-Length: {schema: {type: string}}
            Upload-Offset: {schema: {type: string}}
            Upload-Expires: {schema: {type: string}}
        "401": {description: As for the other methods; no answer to HEAD has a body.}
        "403": {description: The same.}
        "404": {description: The same.}
        "412": {description: The same.}
        "422": {description: The same.}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {description: The same.}
        "503": {description: The same.}
    get:
      operationId: getUploadedFile
      x-permission: read
      tags: [files]
      summary: What became of a file that was sent in parts
      description: The same that `POST /rooms/{room_id}/files` answers; 404 until the file is complete. For a day after that.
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
      summary: Send more of a file
      description: |
        From the byte in `Upload-Offset` on, which must be the next one (409). However the request ends, what arrived counts; 30 seconds
        without a byte end it (408). A newer request takes over from an older one that hangs.
      requestBody:
        content:
          application/offset+octet-stream:
            schema: {type: string, format: binary}
      responses:
        "204":
          description: More is to come, or, with `Kodama-File-Id`, the file is complete.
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
      summary: The same as another method
      description: For clients whose proxies let no `PATCH` through; `X-HTTP-Method-Override` says which is meant.
      requestBody:
        content:
          application/offset+octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200": {description: As for `HEAD`.}
        "204": {description: As for `PATCH` or `DELETE`.}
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
      summary: Give an upload up
      description: What arrived of it is removed. A file that it has become stays.
      responses:
        "204": {description: It is gone.}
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
      summary: Addresses for pages that show files
      description: |
        For `img`, `video` and downloads, which send no token. Each is the caller's own and good for an hour at least; asked again
        within the hour it is the same, so that browsers keep what they have. What the caller may not see is left out.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [file_ids]
              properties:
                file_ids: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/Id"}}
            examples:
              one: {value: {file_ids: ["18236051738900"]}}
      responses:
        "200":
          description: The addresses, on this server.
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
                        url: {type: string}
                        preview_url: {type: string, description: The smallest preview; `preview` in it can be any of the file's.}
                        expires_at: {$ref: "#/components/schemas/Timestamp"}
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
        description: What no file can have as id is answered as any file that is absent.
        schema: {type: string, example: "18236051738900"}
    get:
      operationId: getFile
      x-permission: public
      tags: [files]
      summary: A file
      description: |
        With a token, or by an address of `POST /files/links`. Whole, or the one part that `Range` asks for. Pictures, sound, film, PDF
        and plain text open in a browser, by what the bytes are and never by what they were said to be, with a policy that runs
        nothing; all else is for saving.
      security: [{}, {access_token: []}]
      parameters:
        - name: key
          in: query
          description: Stands in an address of `POST /files/links`; 403 once it has expired or the credential that requested it is revoked.
          schema: {type: string}
        - name: preview
          in: query
          description: How wide a smaller picture of it is to be, one of the file's `preview`; a JPEG, turned as the camera was held. Of a PDF it is the first page.
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        "200":
          description: All of it.
          headers:
            ETag: {schema: {type: string}}
            Accept-Ranges: {schema: {const: bytes}}
          content:
            "*/*":
              schema: {type: string, format: binary}
        "206":
          description: A part of it.
          headers:
            Content-Range: {schema: {type: string}}
          content:
            "*/*":
              schema: {type: string, format: binary}
        "302":
          description: Where it lies, for who came by a link and can reach that; the address is good for half an hour at least.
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
      summary: Take back a file that has no message yet
      responses:
        "204": {description: It is gone.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/FileTaken"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /emoji:
    get:
      operationId: listEmoji
      x-permission: read
      tags: [files]
      summary: The server's own emoji
      description: |
        By name. People write one as `:name:`, in messages and as a reaction. Where there is none of that name any more, the word stands.
      responses:
        "200":
          description: All of them.
          content:
            application/json:
              schema:
                type: object
                required: [emoji]
                properties:
                  emoji:
                    type: array
                    items: {$ref: "#/components/schemas/Emoji"}
                  may_add: {const: true, description: There when the caller may add some.}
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
          2 to 30 letters, digits, `_`, `+` and `-` in any script, with one letter at least. Capital and wide letters become small and
          narrow ones.
        schema: {type: string}
    put:
      operationId: putEmoji
      x-permission: user_write
      tags: [files]
      summary: Add an emoji, or give it another picture
      description: |
        The bytes of a PNG, JPEG, WebP or GIF, at most 256 KiB; which of them is seen by the bytes. The server keeps it small and with
        nothing in it but what is seen; one that moves goes on moving, and has at most 512 pixels on a side (413). `emoji` of the settings
        says whether members may; they change what they added themselves, administrators everything (403). There are at most 2,000.
      requestBody:
        required: true
        content:
          "image/*":
            schema: {type: string, format: binary}
      responses:
        "200":
          description: The emoji.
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
      summary: Remove an emoji
      responses:
        "204": {description: There is none of this name.}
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
      summary: The picture of an emoji
      description: For `img`, without a token. 404 once the emoji has another.
      security: []
      responses:
        "200":
          description: The picture.
          headers:
            Cache-Control: {schema: {const: "private, max-age=31536000, immutable"}}
          content:
            "image/*":
              schema: {type: string, format: binary}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /mentions:
    get:
      operationId: listMentions
      x-permission: read
      tags: [messages]
      summary: Where the caller is named
      description: |
        Messages that name the caller, or everybody but their writer as `@all`, newest first; in the caller's rooms only. A
        message that is edited or deleted so that it names the caller no more is gone from here at once.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of messages as they are now.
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
  /search:
    get:
      operationId: searchMessages
      x-permission: read
      tags: [messages]
      summary: Find messages by what they say
      description: |
        In the caller's rooms of this moment only. All words must be there, in the text or in the name of a file: where a script
        puts blanks between words, from the beginning of a word, elsewhere anywhere. `"In quotes"` only as it stands, `-without`.
        Filters: `from:` a user name or display name, `in:` a room's name (with blanks in quotes: `in:"spring party"`; a
        group without one is called after the others in it: `in:"Ken, Mei"`), `before:2026-12-01` (without that day) and `after:` (with it), `has:file`, `has:image`, `has:link`; `-` before a filter
        turns it round. Several names of one kind mean any of them. An unknown filter is a word.

        A word also matches from the start of a part of an identifier: `2.14` finds `v2.14.1`, and `Pointer` finds
        `NullPointerException`. Words in quotes match whole words only. `--force` is a word, not an exclusion.

        A message that contains the query as typed, from the start of a word, is also found: `tar -xzf seeds.tgz` finds that command.
        Filters before and after such a text still apply. `sort=best` returns these messages first.

        Width, case, accents, hiragana or katakana, old or new forms of a kanji make no difference; in quotes accents and kana do.
        A message is found within two seconds of its ack, and never again once it is deleted.
      parameters:
        - {name: q, in: query, required: true, description: "At most 1,000 Unicode code points. Every word and filter applies.", schema: {type: string, maxLength: 1000}}
        - {name: sort, in: query, schema: {type: string, enum: [newest, best], default: newest}}
        - name: time_zone
          in: query
          description: In which days begin and end, as IANA calls it.
          schema: {type: string, default: UTC}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of messages as they are now.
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
  /rooms/{room_id}/messages/{seq}/thread/read:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    post:
      operationId: markThreadRead
      x-permission: write
      tags: [messages]
      summary: Mark a thread as read up to an answer
      description: The caller's marker moves forward, never back. Given an answer, its thread is meant.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadMark"}
            examples:
              read:
                value: {seq: 14}
      responses:
        "204": {description: It stands there or further on.}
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
        Whoever answers in a thread follows it by that, and so does who began it, from its first answer on. Given an answer, its
        thread is meant.
      responses:
        "204": {description: The caller follows it.}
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
      summary: Follow a thread no more
      responses:
        "204": {description: The caller does not follow it.}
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
      summary: The threads that the caller follows
      description: |
        Answered last first. Left out are those that nobody has answered yet, and those of rooms that the caller has left.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page.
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
  /saved:
    get:
      operationId: listSaved
      x-permission: read
      tags: [messages]
      summary: What the caller saved
      description: Saved last first. What was deleted, and what stands in rooms that the caller has left, is left out.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of messages as they are now.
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
  /saved/{message_id}:
    parameters:
      - $ref: "#/components/parameters/MessageId"
    put:
      operationId: saveMessage
      x-permission: write
      tags: [messages]
      summary: Save a message for later
      description: |
        Nobody else learns of it. One that is saved already keeps its place in the list. 409 `deleted` when it is gone.
      responses:
        "204": {description: It is saved.}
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
      operationId: unsaveMessage
      x-permission: write
      tags: [messages]
      summary: Save a message no more
      responses:
        "204": {description: It is not saved.}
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
      summary: What a device has acknowledged
      description: Every room of the caller, by room id, with what exists and what this device has acknowledged.
      parameters:
        - name: device_id
          in: query
          description: The token's own device unless given; required with a token that is good for any device.
          schema: {$ref: "#/components/schemas/DeviceId"}
      responses:
        "200":
          description: The device's cursors.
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
      summary: Acknowledge for a device
      description: |
        Moves cursors forward, never back, never past the newest message. Rooms that the caller is not in are ignored.
        What does not fit into 256 KiB, some 8,000 rooms, goes in several calls.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Acknowledged"}
            examples:
              cursors:
                value: {device_id: phone-1, cursors: {"18236051738700": 12}}
      responses:
        "204": {description: The cursors are there, or were further.}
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
      summary: How this server can notify
      responses:
        "200":
          description: The kinds of subscription that it takes, and its key for browsers.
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
      summary: The caller's devices
      description: Those that are signed in and those that are notified, by id.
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
      summary: Have a device notified
      description: |
        Of messages that no device of the user has shown within some seconds, in place of what was said before. The same
        address of another device or user is taken from it. Of one user's devices 20 are notified: those that asked
        last. It ends with the sign-in of the device, when the caller
        ends it, and when the service says that the device is gone.

        A browser's push service is called only if its address is public and by `https`, unless the server's settings
        allow more; through any other the device hears nothing.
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
        "204": {description: The device will be notified.}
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
      summary: Have a device not notified
      responses:
        "204": {description: The device is not notified.}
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
      summary: What the caller wants to be notified of
      responses:
        "200":
          description: What holds for every room that says nothing else.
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
      summary: Say what to be notified of
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NotificationSettings"}
            examples:
              nights_off:
                value: {level: mentions, quiet_hours: {from: "22:00", to: "07:00", time_zone: Asia/Tokyo, days: [6, 7]}}
      responses:
        "204": {description: It holds from now on.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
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
      summary: What the caller wants to be notified of in a room
      responses:
        "200":
          description: What holds for this room.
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
      summary: Say what to be notified of in a room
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
        "204": {description: It holds from now on.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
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
      summary: How long a room keeps its messages
      description: |
        For its members, and for administrators. A message that is older is deleted, as if its author had done so: in its place stays what
        stays of any deleted message, and clients that ask for changes hear of it. It may take a few minutes. Pages of history that go back
        from the end stop after what has expired; `after_seq` and `sync` still tell of its places.
      responses:
        "200":
          description: What holds for this room.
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
      summary: Give a room a rule of its own
      description: |
        For administrators, and for the room's owner where `room_retention` of the server's settings is `owners`. It holds instead of the
        server's `retention_days`, whichever is longer. What was deleted does not come back.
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
          description: What holds for this room now.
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
      summary: Have the server's rule hold for a room again
      responses:
        "200":
          description: What holds for this room now.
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
      summary: Take a room along
      description: |
        A ZIP with all messages and files: pages to read without a server, or lines for Mattermost or another Kodama. It is made
        while it is sent. It contains only what the API shows the caller: no email addresses, administrator roles or deactivation.
      parameters:
        - {name: format, in: query, schema: {type: string, enum: [html, mattermost, kodama], default: html}}
      responses:
        "200":
          description: The archive. A connection that ends before its time means that it is not whole.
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
  /rooms/{room_id}/commands:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listCommands
      x-permission: read
      tags: [rooms]
      summary: What people can have bots do here
      description: Commands of the bots that are members of the room.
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
      summary: Have a bot do something
      description: |
        The bot's `url` is called at once with `{"type": "command", "timestamp", "data": {room_id, user_id, username, display_name, command, text}}`,
        signed as [Standard Webhooks](https://www.standardwebhooks.com) says. It has 5 s to answer 2xx, with nothing or with
        `{text?, to?, buttons?}`: `text` is for the caller alone and stored nowhere, or with `"to": "room"` a message of the bot, which may
        have `buttons`. Anything else is 502. One person may have programs called 5 times a second, with bursts of 30. A server waits for at
        most 8 calls of one user and 24 calls to one bot at a time; past that the answer is 503.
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
          description: What the bot tells the caller.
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
  /rooms/{room_id}/outgoing-webhooks:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get: &listOutgoingWebhooks
      operationId: listOutgoingWebhooks
      x-permission: user_read
      tags: [rooms]
      summary: List outgoing webhooks
      description: For the room's owner and admins. Other members use `GET /rooms/{room_id}/integrations`.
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
        From now on, the server posts each new message and each change of a message to the URL as `{"type", "timestamp", "data"}`. `type` is
        `message.created` or `message.changed`, `timestamp` is when the message was sent or changed, and `data` is the message as in
        `GET /rooms/{room_id}/messages`. Events arrive in the order of the room, at least once, signed according to
        [Standard Webhooks](https://www.standardwebhooks.com) with the `secret`, which is returned only once.

        A status other than 2xx, or no complete response within 10 s and 64 KiB, is retried for a day and blocks later events; then the event
        is skipped and listed. `Retry-After` is honoured. The webhook pauses when the receiver answers 410 or when its owner, the caller, loses
        access. An address that is not public must be in `outbound.allowed-networks`. A room has at most 20 outgoing webhooks.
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
        For the room's owner and admins. The caller becomes the webhook's owner. A paused webhook resumes where it stopped, so it also
        receives the messages that were written during the pause. The URL and the secret stay the same. The audit log records
        `listener_confirmed`. A body is ignored.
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
      summary: Show whether a room has outgoing webhooks
      description: For every member of the room. The response contains no URL and no secret.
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
      description: |
        The events that were skipped after a day of retries: the first 1,000 of the last 30 days.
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
      description: For the room's owner and admins; without the addresses themselves.
      responses:
        "200":
          description: The webhooks.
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
        Makes an address that is told this once. Whoever has it can write there, and nothing else. A room has 50 at most. With a `url`,
        what the program writes may have buttons: `POST /rooms/{room_id}/messages/{seq}/buttons/{button_id}` says how it is called for them.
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
          description: The webhook, with its address.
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
      description: Nothing can be written at its address any more. What was written stays.
      responses:
        "204": {description: It is gone.}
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
        Takes what Slack's incoming webhooks take: `text`, `blocks` and `attachments` in Slack's own marks, which become Markdown, and
        `username` and `icon_emoji`, by which the program is called. The body is JSON, or a form with JSON in `payload`, with any
        `Content-Type`; strings may contain raw line breaks and tabs. Other fields,
        such as `channel`, are ignored. `@name` names people by their user names, `<!channel>` everybody. A text longer than a message becomes
        several; when one of these is refused, send all of it again within a minute, and nothing comes twice. Buttons with a `url` are links in the
        text. Those without call the `url` of the webhook, where it has one: the first 5, each known by its `action_id` or `value`.
        Answers once the messages can no longer be lost; there is no token. Each sender name gets a bot account whose username ends with
        its id. After 20 names, further ones post under the webhook's own name.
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
          description: The word `ok`.
          content:
            text/plain:
              schema: {type: string, const: ok}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /stats:
    get:
      operationId: getStats
      x-permission: admin_read
      tags: [administration]
      summary: The server in numbers
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: Numbers of the whole system, but `connections` of the process that answers.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Stats"}
              examples:
                stats:
                  value:
                    service: kodama
                    version: 0.1.0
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
  /admin/metrics:
    get:
      operationId: getOperations
      x-permission: admin_read
      tags: [administration]
      summary: Every process, and what the system did of late
      description: |
        One sample for every two seconds of the last quarter of an hour, all processes added up; percentiles come from
        merged buckets. Ask again with the `timestamp` of the newest sample as `after` to get what came since. A sample
        appears four seconds after its interval began, at the latest six.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: after
          in: query
          description: Only samples after this time; without it, all that are kept.
          schema: {$ref: "#/components/schemas/Timestamp"}
      responses:
        "200":
          description: The processes that live and the samples, oldest first.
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
                        roles: [gateway, api, worker]
                        version: 0.1.0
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
  /admin/users:
    get:
      operationId: listPeople
      x-permission: admin_read
      tags: [administration]
      summary: People, for who looks after them
      description: |
        By any part of a user name, display name or e-mail address, without regard to case; the newest first. People who were
        removed are left out, and so are programs (`bot`), which are found by name.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - $ref: "#/components/parameters/Query"
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of people.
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
      summary: Make users
      description: |
        Creates all users or none, without passwords: they get their tokens from `POST /admin/tokens`. The response is in the order of
        the request. A known `external_id` returns its user.

        Otherwise an existing username (in any letter case) returns that account, and assigns it the `external_id`. **Set `reject_existing`
        if your users choose their own names**, or one of them can take over another person's account. Even without it, a new `external_id`
        is never assigned to an administrator or a bot (409), or to an account that has a different one (422).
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
          description: The users, new or not.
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
  /admin/tokens:
    post:
      operationId: issueTokens
      x-permission: admin_manage
      tags: [administration]
      summary: Make access tokens
      description: |
        The tokens are valid on any device for `expires_in` seconds, by default `auth.access-ttl`, and are returned in the order of the
        request. 422 if one of the users does not exist. A token for a bot has only the bot's rights. A token for a deactivated user
        never becomes valid.

        A token ends early when its user's credentials are revoked, when the API key that requested it is revoked, and when the
        administrator who requested it loses that role or has their own credentials revoked. Tokens are recorded in the audit log and in
        `GET /admin/users/{user_id}/credentials`, except those that an API key requests for at most `auth.access-ttl`.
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
  /admin/files:
    get:
      operationId: countFiles
      x-permission: admin_read
      tags: [administration]
      summary: How much room all files take
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: As of this moment.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StoredFiles"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/rooms:
    get:
      operationId: listAllRooms
      x-permission: admin_read
      tags: [administration]
      summary: Channels and groups, for who looks after them
      description: |
        With the text anywhere in their name, compared as in `GET /users`. What is said there is not told, and direct rooms are left out.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - $ref: "#/components/parameters/Query"
        - name: state
          in: query
          description: "`ownerless`: nobody owns it, or somebody who is deactivated."
          schema: {enum: [live, archived, ownerless]}
        - name: sort
          in: query
          description: "`largest`: those first whose files take most room."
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
      summary: Make rooms
      description: |
        At most 1,000 rooms with at most 100,000 members in all, each room's own counted once. All are made or none: 422
        when one of the users does not exist. The first listed member owns a group or channel (if that is a bot, the room has no owner); a channel may
        begin without members, for those who will join. A direct room takes exactly two members, and is returned as it is
        when the pair has it. The answer is in the order of the request.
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
          description: The rooms, new or not.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CreatedRooms"}
              examples:
                rooms:
                  value: {rooms: [{room_id: "18236051738700"}, {room_id: "18236051738701"}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/rooms/{room_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    patch:
      operationId: changeKeptRoom
      x-permission: admin_manage
      tags: [administration]
      summary: Give a room an owner, archive it or bring it back
      description: |
        `owner_id` is somebody who is in the room, as long as anybody is (422), not deactivated, and not a bot (403); who owned it becomes one of its
        admins. `archived` as in `PATCH /rooms/{room_id}`. What is absent stays as it is. Everybody in the room hears of it, and it
        stands in the audit log. Direct rooms answer 404.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/KeptRoomChange"}
            examples:
              archived:
                value: {archived: true}
      responses:
        "200":
          description: The room as changed.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptRoom"}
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
      operationId: deleteKeptRoom
      x-permission: admin_manage
      tags: [administration]
      summary: Delete a channel or group with all that it holds
      description: |
        Gone for everyone at once; what is stored of it goes in the background, a little at a time. It cannot be undone. Direct rooms
        answer 404.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: Deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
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
      summary: Who can be given a room
      description: |
        Those in it but for its owner, its admins first and then who has been there longest; anybody when nobody is left in it. With the
        text anywhere in their names, compared as in `GET /users`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - $ref: "#/components/parameters/Query"
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
      responses:
        "200":
          description: At most `limit` users.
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
      summary: Tell live events
      description: |
        Prices, positions, results: to every connection that watches the room, in this order, at most once. They are not stored; what
        must not be lost is a message. At most 1,000, and all are told or none: `detail` names the first room that does not exist.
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
          description: They are on their way.
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties:
                  status: {const: accepted}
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
  /admin/admins:
    post:
      operationId: nameAdmins
      x-permission: admin_manage
      tags: [administration]
      summary: Make users administrators
      description: In effect within a second. Names that nobody has are left out and returned.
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
          description: Who of them does not exist.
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
      x-permission: admin_manage
      tags: [administration]
      summary: Change a person, their rights, or whether they are let in
      description: |
        What is absent stays as it is. Who is deactivated is signed out: within a second every token of theirs answers 401 and
        their live connections are closed with 4401, and signing in is answered as with a wrong password. Their refresh tokens,
        notifications, invitations and links for a new password are gone for good; their messages stay. `deactivated: false` lets
        them sign in again. The last administrator can neither be deactivated nor stop being one: 409 `last_admin`.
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
          description: The person as changed.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Person"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/LastAdmin"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removePerson
      x-permission: admin_manage
      tags: [administration]
      summary: Remove a person
      description: |
        The person's data go: name, address, password, devices, sign-ins, places in groups and channels, which pass to others.
        Nobody can sign in as them, and their user name is free. `GET /users/{user_id}` answers with `former` then. Their
        messages stay where they are; with `messages=delete` without their texts: `message_type` is `deleted` and `content` `—`.
        Of many thousands that takes a while; to repeat the call goes on with it. The last administrator cannot be removed: 409
        `last_admin`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: messages
          in: query
          schema: {enum: [keep, delete], default: keep}
      responses:
        "204": {description: Removed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/LastAdmin"}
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
      summary: Which accounts at companies' providers open somebody's account
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: Those that do, then those that are expected.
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
      summary: Say whose account somebody at a company's provider opens
      description: |
        The first who comes from there with this `subject` or `email`, one of which is given, opens the user's account from then on. An
        address counts only when the provider has verified it, and only this once: the account there is known by its subject afterwards.
        Repeating it changes nothing. 409 when it is meant for another user.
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
          description: All of the user's.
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
      summary: Have it open the account no more
      description: |
        Where somebody is signed in already they stay so: `DELETE /admin/users/{user_id}/sign-ins` ends that. 409 when the user could not
        sign in any more.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: Done.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OnlyWayIn"}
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
      summary: A link for a new password
      description: |
        For who forgot theirs, or never had one. Good once, for a day; its code and link are told this once. Where the server
        sends e-mail and the person has an address, a link of its own goes there too.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: language
          in: query
          description: Of the letter, unless a device of the person says another.
          schema: {enum: [en, ja], default: en}
      responses:
        "200":
          description: The link.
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
  /admin/users/{user_id}/two-factor:
    parameters:
      - $ref: "#/components/parameters/UserId"
    delete: &disableUserTwoFactor
      operationId: disableUserTwoFactor
      x-permission: admin_manage
      tags: [administration]
      summary: Disable a user's two-factor authentication
      description: |
        For a user who has lost the authenticator app and the recovery codes.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: Two-factor authentication is disabled.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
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
  /admin/users/{user_id}/sign-ins:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listSignInsOfUser
      x-permission: admin_read
      tags: [administration]
      summary: Where somebody is signed in
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The sign-ins that last, at most 200, the one used last first; `current` is always false.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignInsOfUser"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: endSignInsOfUser
      x-permission: admin_manage
      tags: [administration]
      summary: Sign a user out everywhere
      description: |
        Revokes all of the user's sessions, tokens, links, invitations and sign-in tickets, and the tokens and password reset links
        that the user issued as an administrator. Takes effect on all servers within a second.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: Ended.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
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
      x-permission: admin_manage
      tags: [administration]
      summary: Sign somebody out on one device
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: Ended.}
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
        Sessions, access tokens, MCP tokens, the token of a bot, invitations, password reset links, and the webhooks that the user
        created, without their secrets. The newest come first and password reset links last. A page can be short even if another follows.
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
      summary: Revoke one credential
      description: Takes effect on all servers within a second. A webhook is deleted.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: Revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/imports:
    post:
      operationId: beginImport
      x-permission: admin_manage
      tags: [administration]
      summary: Bring what people wrote in another chat
      description: |
        The body is an export of Slack (ZIP), Mattermost (JSON lines, alone or in a ZIP) or another Kodama, a talk that LINE saved, or a
        table of people; what it is shows in what stands in it. It is brought in the background, one at a time. The same again brings
        only what is new. `./kodama import` does more: it says who is who, and fetches files that an export only names.

        The body has no size limit, but it must fit into the server's temporary directory with 64 MiB to spare; otherwise the response is
        413 `too_large`. An import that waits for another one has the state `running`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: name, in: query, description: What the file is called., schema: {type: string, maxLength: 256}}
        - {name: dry_run, in: query, description: Only say what would come., schema: {type: boolean, default: false}}
        - {name: time_zone, in: query, description: "Of times that have none, as IANA calls it.", schema: {type: string, default: Asia/Tokyo}}
      requestBody:
        content:
          "*/*":
            schema: {type: string, format: binary}
      responses:
        "202":
          description: It has begun.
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
      summary: How far an import is
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: What became of it, for a week.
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
  /admin/exports:
    post:
      operationId: beginExport
      x-permission: admin_manage
      tags: [administration]
      summary: Take all rooms along
      description: |
        Also private rooms and direct conversations, with all messages and files, as `./kodama export` writes them. The log tells of
        it. What is written is made while somebody fetches it from `url`.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: format, in: query, schema: {type: string, enum: [html, mattermost, kodama], default: kodama}}
      responses:
        "201":
          description: It waits to be fetched.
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
      summary: How far an export is
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: What became of it, for a week.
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
      summary: Fetch all rooms
      description: For a browser, without a token. The link works once, for one to two hours, and only while the credential that requested it is valid and belongs to an administrator or an API key.
      security: []
      parameters:
        - {name: key, in: query, required: true, schema: {type: string}}
      responses:
        "200":
          description: The ZIP. A connection that ends before its time means that it is not whole.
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
  /admin/people/preview:
    post:
      operationId: previewPeople
      x-permission: admin_manage
      tags: [administration]
      summary: Read a list of people before they are invited
      description: |
        Takes a CSV as offices save it: in UTF-8, UTF-16 or CP932, with commas, semicolons or tabs, and with titles and empty
        rows around its heading, which has to name e-mail addresses, names or both. Nothing is changed. A list has 1,000 people and
        1 MiB at most.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: encoding
          in: query
          description: Found out unless given.
          schema: {enum: [utf_8, utf_16le, utf_16be, cp932, cp1252]}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string}
      responses:
        "200":
          description: Who stands in it, in its order.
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
  /admin/settings:
    get:
      operationId: getSettings
      x-permission: admin_read
      tags: [administration]
      summary: What holds for everybody
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The settings as they hold now.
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
      summary: Change what holds for everybody
      description: |
        In effect at once on all servers. What is absent stays as it is. A setting that the server's file or environment names
        (`team.…` and `files.…` in `docs/configuration.md`) holds whatever is chosen here: it stands in `fixed`.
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
          description: The settings as they hold now.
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
  /admin/users/{user_id}/archive:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: getArchiveOfUser
      x-permission: admin_read
      tags: [administration]
      summary: All that the server has of a person, as one file
      description: "As `GET /users/me/archive`, for who cannot sign in. The audit log says it: `data_exported`."
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The archive. A connection that ends before its time means that it is not whole.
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
  /admin/bots:
    get:
      operationId: listBots
      x-permission: admin_read
      tags: [administration]
      summary: Accounts of programs
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: All of them, by user name.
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
      summary: Make an account for a program
      description: |
        Its `token` is told this once, and is good for HTTP and WebSocket until another one takes its place. The bot is in the rooms that people add it
        to, and does there what members do; it looks after nothing and invites nobody. `url` is called for its commands and the buttons
        of its messages, signed with `secret`; addresses that are not public only where `outbound.allowed-networks` has them.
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
                  commands: [{name: deploy, hint: "[where]", description: Brings the newest build there}]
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
      summary: Change a bot
      description: What is absent stays as it is. An empty `url` takes it away; a first one tells its `secret`.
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
          description: The bot.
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
      summary: Remove a bot
      description: Its token ends, and it leaves its groups and channels. What it wrote stays in its name; its user name is free.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: It is gone.}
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
      summary: Give a bot a new token
      description: And a new secret, where it has a `url`. The old ones end at once.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: Told this once.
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
  /admin/holds:
    get:
      operationId: listHolds
      x-permission: admin_read
      tags: [administration]
      summary: The legal holds that stand
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The newest first.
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
      summary: Keep what a room has, or what a person writes
      description: |
        Nobody notices a hold: messages are edited, deleted and expire as ever. But what they said stays for administrators, in the archive
        of the hold, also when the room or the person is removed; until it is released.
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
          description: It holds from now on.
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
      description: What only this hold kept is removed soon after.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: It is released.}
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
      summary: What is under a legal hold, as one file
      description: |
        A ZIP with `hold.json`, and lists with one item a line: `people.json`, who wrote it; `messages.json`, what is there as people see it;
        `earlier.json`, what messages said before they were edited, deleted or expired, each until `replaced_at`; `deleted-files.json`; and
        all files under `files/`. The audit log says it: `hold_exported`.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The archive. A connection that ends before its time means that it is not whole.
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
  /admin/audit:
    get:
      operationId: listAudit
      x-permission: admin_read
      tags: [administration]
      summary: What administrators did, who came and who was refused
      description: The newest first. An entry is written together with the change that it tells of.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - name: user_id
          in: query
          description: What this person did, and what was done to them.
          schema: {$ref: "#/components/schemas/Id"}
        - {name: action, in: query, schema: {type: string, example: settings_changed}}
        - {name: since, in: query, description: The first moment., schema: {type: string, format: date-time}}
        - {name: until, in: query, description: The first moment that is not wanted any more., schema: {type: string, format: date-time}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of entries.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AuditPage"}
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
      summary: Whether the process runs
      security: []
      responses:
        "200":
          description: It does.
          content:
            text/plain:
              schema: {type: string}
  /health/ready:
    servers: [{url: /}]
    get:
      operationId: ready
      x-permission: public
      tags: [operation]
      summary: Whether the process can do its work
      description: Does not ask the dependencies, but tells what was last known of each, seconds ago at most.
      security: []
      responses:
        "200":
          description: Every dependency answers.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Health"}
              examples:
                ready:
                  value: {status: ready, checks: {database: true, ingest: true}}
        "503":
          description: A dependency does not, or the process is about to stop.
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
      summary: Metrics in the Prometheus text format
      description: |
        For this machine and private networks, unless `metrics.allow` in `docs/configuration.md` says otherwise. What a
        proxy passes on is judged by its client's address, and refused where the proxy is not trusted.
      security: []
      responses:
        "200":
          description: All metrics of this process.
          content:
            text/plain:
              schema: {type: string}
        "403":
          description: Not from this address.
          content:
            text/plain:
              schema: {type: string}
  /openapi.yaml:
    servers: [{url: /}]
    get:
      operationId: describe
      x-permission: public
      tags: [operation]
      summary: This description
      security: []
      responses:
        "200":
          description: This file.
          content:
            application/yaml:
              schema: {type: string}
  /:
    servers: [{url: /}]
    get:
      operationId: webUi
      x-permission: public
      tags: [operation]
      summary: The web UI
      security: []
      responses:
        "200":
          description: A page for a browser.
          content:
            text/html:
              schema: {type: string}

components:
  securitySchemes:
    access_token:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: |
        What `register`, `login`, `refresh` and `POST /admin/tokens` give out: a JWT signed with HS256, good for
        `expires_in` seconds, one hour by default.
    api_key:
      type: http
      scheme: bearer
      bearerFormat: kdm_…
      description: |
        For an application's own backend: `Authorization: Bearer kdm_…`, made by `./kodama apikey create NAME`, or the
        one given to the server as `KODAMA_API_KEY`. It stands for no user: besides the `/admin` calls and `/stats` it makes all
        others in the name of one, whose id stands in the header `Kodama-User`; without it they answer 403. A key can be made
        with some of the rights `read`, `write` and `manage` only. A revoked key is refused everywhere within two seconds.

  parameters:
    RoomId:
      name: room_id
      in: path
      required: true
      description: What no room can have as id is answered as any room that is absent.
      schema: {type: string, example: "18236051738700"}
    MessageSeq:
      name: seq
      in: path
      required: true
      description: What no message can have as place is answered as any message that is absent.
      schema: {type: string, example: "12"}
    MessageId:
      name: message_id
      in: path
      required: true
      description: What no message can have as id is answered as any message that is absent.
      schema: {type: string, example: "18236051738799"}
    HoldId:
      name: hold_id
      in: path
      required: true
      schema: {type: string, example: "7"}
    UserId:
      name: user_id
      in: path
      required: true
      description: What no user can have as id is answered as any user who is absent.
      schema: {type: string, example: "18236051738624"}
    DeviceId:
      name: device_id
      in: path
      required: true
      description: The name that the client gives the device it runs on; one that it cannot have is 422.
      schema: {$ref: "#/components/schemas/DeviceId"}
    Query:
      name: query
      in: query
      description: The beginning of a name; under `/admin`, any part.
      schema: {type: string, maxLength: 256, default: ""}
    Cursor:
      name: cursor
      in: query
      description: The `next_cursor` of the page before; anything else is 422.
      schema: {type: string, maxLength: 256}

  headers:
    RetryAfter:
      description: Whole seconds to wait before the next try.
      required: true
      schema: {type: integer, minimum: 1}
    WwwAuthenticate:
      required: true
      schema: {type: string, const: Bearer}
    Allow:
      description: The methods that the path takes.
      required: true
      schema: {type: string}

  responses:
    Unauthenticated:
      description: No token, or not a good one.
      headers:
        WWW-Authenticate: {$ref: "#/components/headers/WwwAuthenticate"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 401}
              code: {enum: [unauthenticated, token_expired]}
          examples:
            expired:
              value:
                type: about:blank
                status: 401
                title: Token expired
                detail: the access token has expired
                code: token_expired
    WrongCredentials:
      description: No user has this name and this password; or they do, and a code is needed too.
      headers:
        WWW-Authenticate: {$ref: "#/components/headers/WwwAuthenticate"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 401}
              code: {enum: [wrong_credentials, second_step_required]}
    InvalidRefreshToken:
      description: Unknown, used before, expired or revoked.
      headers:
        WWW-Authenticate: {$ref: "#/components/headers/WwwAuthenticate"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 401}
              code: {const: invalid_refresh_token}
    NotAllowed:
      description: Visible to the caller, but not the caller's to do; also an API key in a call that needs a user.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {const: not_allowed}
    WrongPassword:
      description: The current password is another, or the caller has none; also an API key.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {enum: [wrong_password, passkey_refused, not_allowed]}
    NotAdmitted:
      description: The invitation is not good, or one is needed, or nobody can make an account now.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {enum: [invite_invalid, registration_closed]}
    ResetInvalid:
      description: The code was used, has expired or never was one.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {const: reset_invalid}
    IdentityInvalid:
      description: The provider did not confirm it, or too long ago; it may not come; or the account is deactivated.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {enum: [identity_invalid, identity_refused, deactivated, not_allowed]}
    LinkRefused:
      description: The provider did not confirm it, or too long ago; or the password or the passkey is not the caller's.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {enum: [identity_invalid, wrong_password, passkey_refused, not_allowed]}
    PasskeyNotAdmitted:
      description: The passkey is none that was asked for, or it took too long; or as for `POST /auth/register`.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {enum: [passkey_refused, invite_invalid, registration_closed]}
    IdentityNotAdmitted:
      description: The same, or as for `POST /auth/register`.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {enum: [identity_invalid, deactivated, invite_invalid, registration_closed]}
    IdentityTaken:
      description: It opens another account, or somebody has the user name.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 409}
              code: {enum: [identity_taken, username_taken]}
    FileTaken:
      description: A message has it, and takes it along when it is deleted.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 409}
              code: {const: taken}
    OtherOffset:
      description: Other bytes of the file are next, or a newer request goes on with it.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 409}
              code: {const: other_offset}
    OtherVersion:
      description: The request is none of tus 1.0.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 412}
              code: {const: other_version}
    OtherType:
      description: The bytes of a file have a type of their own here.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 415}
              code: {const: other_type}
    RangeNotSatisfiable:
      description: The file ends before that.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 416}
              code: {const: range_not_satisfiable}
    OnlyWayIn:
      description: Nothing else lets the caller in; a password would.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 409}
              code: {const: only_way_in}
    WrongCode:
      description: No code of now, or one that was used before; or the ticket is not good any more.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {enum: [wrong_code, identity_invalid, not_allowed]}
    PasskeyRefused:
      description: The passkey is not known here, or it took too long, or the account is deactivated.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 403}
              code: {enum: [passkey_refused, deactivated, not_allowed]}
    NotFound:
      description: Absent, or not visible to the caller.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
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
      description: The path takes other methods.
      headers:
        Allow: {$ref: "#/components/headers/Allow"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 405}
              code: {const: method_not_allowed}
    RequestTimeout:
      description: The body did not arrive within 30 s.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 408}
              code: {const: request_timeout}
    UsernameTaken:
      description: Somebody has this user name.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 409}
              code: {const: username_taken}
    AlreadySetUp:
      description: Somebody administers this server, or has the user name.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 409}
              code: {enum: [already_set_up, username_taken]}
    LastAdmin:
      description: Nobody would administer the server any more.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 409}
              code: {const: last_admin}
    Changed:
      description: |
        `changed`: the message was changed first, and `message` is its current state (omitted without the `read` right). `deleted`: it is gone.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 409}
              code: {enum: [changed, deleted]}
    TooLarge:
      description: The body, or the content of the message, is longer than allowed.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 413}
              code: {const: too_large}
    FileTooLarge:
      description: The file is larger than files may be (`too_large`), or than there is room for (`over_quota`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 413}
              code: {enum: [too_large, over_quota]}
    Invalid:
      description: What was sent cannot be understood or is out of bounds; `detail` names it.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 422}
              code: {enum: [invalid, common_password, unknown_rev]}
          examples:
            limit:
              value:
                type: about:blank
                status: 422
                title: Invalid request
                detail: limit must be 1 to 200
                code: invalid
    RateLimited:
      description: Too many requests of this kind.
      headers:
        Retry-After: {$ref: "#/components/headers/RetryAfter"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 429}
              code: {const: rate_limited}
    Internal:
      description: The server's fault.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 500}
              code: {const: internal}
    BotFailed:
      description: The program that was asked did not answer, or not well; `detail` says what went wrong.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 502}
              code: {const: bot_failed}
    Busy:
      description: Cannot accept now; what it depends on is away, or too much is in work.
      headers:
        Retry-After: {$ref: "#/components/headers/RetryAfter"}
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            properties:
              status: {const: 503}
              code: {const: busy}

  schemas:
    Problem:
      type: object
      required: [type, status, title, detail, code]
      properties:
        type: {const: about:blank}
        status: {type: integer, description: The status of the answer.}
        title: {type: string, description: "What kind of problem, for people."}
        detail: {type: string, description: "What is wrong this time, for people."}
        message:
          $ref: "#/components/schemas/Message"
          description: Of `changed`, what the message is now.
        ticket: {type: string, description: Of `second_step_required`.}
        quota:
          description: Of `over_quota`, what the file does not fit in.
          type: object
          required: [of, bytes, left]
          properties:
            of: {enum: [server, person], description: "`server`: all files together; `person`: those of the caller."}
            bytes: {type: integer, format: int64, minimum: 1, description: How much may be kept.}
            left: {type: integer, format: int64, minimum: 0, description: How much of it is free.}
        code:
          description: What kind of problem, for programs.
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
            - not_found
            - method_not_allowed
            - request_timeout
            - username_taken
            - already_set_up
            - identity_taken
            - only_way_in
            - last_admin
            - taken
            - other_offset
            - other_version
            - other_type
            - range_not_satisfiable
            - changed
            - deleted
            - too_large
            - over_quota
            - invalid
            - unknown_rev
            - common_password
            - rate_limited
            - internal
            - bot_failed
            - busy
    Id:
      type: string
      pattern: ^[1-9][0-9]{0,18}$
      description: A decimal 64-bit number. Ids of one kind are ordered by time of making.
    Seq:
      type: integer
      format: int64
      minimum: 0
      description: A place in a room's history, which runs 1, 2, 3 … without gaps; 0 is before the first.
    Timestamp:
      type: string
      format: date-time
      x-pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}[.][0-9]{3}Z$
    Username:
      type: string
      minLength: 1
      maxLength: 64
      x-pattern: ^[\p{L}\p{Nd}][\p{L}\p{Nd}\p{Mn}\p{Mc}._-]*$
      description: Letters and digits of any script, combining marks, and `.` `_` `-`; begins with a letter or digit.
    DisplayName:
      type: string
      minLength: 1
      maxLength: 64
      description: |
        Any text that shows something, without control characters. White space around it, and marks that would turn the
        direction of the text after it, are taken away.
    Password:
      type: string
      minLength: 8
      maxLength: 256
      description: |
        Compared, and measured, as OpaqueString of RFC 8265: ü is the same from every keyboard, and so are all spaces;
        width and case are not.
    DeviceId:
      type: string
      minLength: 1
      maxLength: 128
      description: |
        The client's own name for the device it runs on; unique for one user only. No control characters.
    ClientId:
      type: string
      format: uuid
      x-pattern: ^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$
      description: |
        A UUID in its canonical text form, made by the client. With room and sender it identifies a message. A `send` is
        answered with it as it was sent; in messages it stands in small letters.
    MessageType:
      type: string
      pattern: ^[a-z0-9][a-z0-9_.-]{0,31}$
      description: |
        What the content is, for clients; programs may have types of their own. `deleted` and `file` are the server's, and cannot
        be sent.
    Content:
      type: string
      minLength: 1
      maxLength: 32768
      description: |
        Any text without NUL characters: 4,000 code points in a message of the type `text`, 32,768 bytes of UTF-8 in others. A
        longer one is 413. One of the type `text` has to show something: white space
        and invisible characters alone are 422.
    RoomName:
      type: string
      minLength: 1
      maxLength: 100
      description: As a display name.
    RoomType:
      enum: [direct, group, channel]
    Role:
      enum: [member, admin, owner]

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
        invite: {type: [string, "null"], description: The code of an invitation.}
    FirstAccount:
      type: object
      required: [username, password]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        password: {$ref: "#/components/schemas/Password"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        name:
          description: What the team is called.
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        registration:
          oneOf: [{$ref: "#/components/schemas/Registration"}, {type: "null"}]
    Server:
      type: object
      required: [name, registration]
      properties:
        name: {type: string, description: What the team is called.}
        registration: {$ref: "#/components/schemas/Registration"}
        first: {type: boolean, description: Whether nobody administers the server yet; absent when somebody does.}
        email: {type: boolean, description: Whether the server sends e-mail; absent when it does not.}
        email_domains:
          description: Whose addresses open an account, by `POST /auth/register/email`; absent when none is asked for.
          type: array
          items: {type: string}
        fixed:
          description: What need not be chosen for a new server, because its file or environment says it; absent when nothing.
          type: array
          items: {enum: [name, registration, invites, emoji, edit_window_s, max_file_size, retention_days, room_retention, email_domains, file_quota, file_quota_per_person]}
    Login:
      type: object
      required: [username, password]
      properties:
        username: {type: string}
        password: {type: string}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    Providers:
      type: object
      required: [providers]
      properties:
        providers:
          type: array
          items:
            type: object
            required: [provider_id, name]
            properties:
              provider_id: {type: string, description: Its word in the settings.}
              name: {type: string, description: What people know it by.}
    WayToProvider:
      type: object
      required: [url, ticket]
      properties:
        url: {type: string, format: uri}
        ticket: {type: string, description: Good for ten minutes and once.}
    BackFromProvider:
      type: object
      required: [ticket, state, code]
      properties:
        ticket: {type: string}
        state: {type: string}
        code: {type: string}
        issuer: {type: [string, "null"], description: "What the provider sent as `iss`, if it did (RFC 9207)."}
    ConfirmedIdentity:
      type: object
      required: [identity, known, username, display_name]
      properties:
        identity: {type: string, description: Good for ten minutes.}
        known: {type: boolean, description: Whether it opens an account.}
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
        invite: {type: [string, "null"], description: The code of an invitation.}
    IdentityLink:
      type: object
      required: [identity, password]
      properties:
        identity: {type: string}
        password: {type: string, description: The caller's; empty for none.}
        ticket: {type: [string, "null"], description: "Of `POST /auth/passkeys/options`, for who has a passkey and no password."}
        credential: {type: [string, "null"], description: What the passkey made of that.}
    ExpectedIdentity:
      type: object
      required: [provider_id]
      properties:
        provider_id: {type: string, description: "As in `GET /auth/providers`."}
        subject: {type: [string, "null"], minLength: 1, maxLength: 255, description: What the provider calls the person for ever (`sub`).}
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
            required: [identity_id, provider_id, provider, label, created_at]
            properties:
              identity_id: {$ref: "#/components/schemas/Id"}
              provider_id: {type: string}
              provider: {type: string, description: What people know it by.}
              label: {type: string, description: What the person is called there.}
              expected: {const: true, description: "There when nobody has come by it yet; `label` is the address or subject then."}
              created_at: {$ref: "#/components/schemas/Timestamp"}
              last_used_at: {$ref: "#/components/schemas/Timestamp"}
    SecondStepCode:
      type: object
      required: [ticket, code]
      properties:
        ticket: {type: string}
        code: {type: string, description: Blanks and hyphens do not matter.}
    CurrentPassword:
      type: object
      required: [password]
      properties:
        password: {type: string, description: Empty for none.}
        ticket: {type: [string, "null"], description: "Of `POST /auth/passkeys/options`, for who has a passkey and no password."}
        credential: {type: [string, "null"], description: What the passkey made of that.}
    SecondStep:
      type: object
      required: ["on", recovery_codes, password]
      properties:
        password: {type: boolean, description: "Whether the caller has one; who came through a provider may have none."}
        "on": {type: boolean}
        recovery_codes: {type: integer, description: How many are left.}
    SecondStepSetup:
      type: object
      required: [secret, url, ticket]
      properties:
        secret: {type: string, description: In base 32.}
        url: {type: string, description: "`otpauth://…`, for a QR code."}
        ticket: {type: string, description: For `PUT`; good for ten minutes.}
    RecoveryCodes:
      type: object
      required: [recovery_codes]
      properties:
        recovery_codes:
          type: array
          items: {type: string}
    PasskeyOptions:
      type: object
      required: [options, ticket]
      properties:
        options: {type: string, description: JSON as browsers take it.}
        ticket: {type: string, description: Good for ten minutes and once.}
    PasskeySignIn:
      type: object
      required: [ticket, credential]
      properties:
        ticket: {type: string}
        credential: {type: string, description: JSON as browsers make it.}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    PasskeyPerson:
      type: object
      required: [username]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        invite: {type: [string, "null"], description: The code of an invitation.}
    PasskeyAccount:
      type: object
      required: [ticket, credential]
      properties:
        ticket: {type: string}
        credential: {type: string, description: JSON as browsers make it.}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        invite: {type: [string, "null"], description: The code of an invitation.}
    NewPasskey:
      type: object
      required: [ticket, credential]
      properties:
        ticket: {type: string}
        credential: {type: string, description: JSON as browsers make it.}
    Passkeys:
      type: object
      required: [passkeys]
      properties:
        passkeys:
          type: array
          maxItems: 20
          items:
            type: object
            required: [passkey_id, client, created_at]
            properties:
              passkey_id: {$ref: "#/components/schemas/Id"}
              client: {type: string, description: What made it, as browsers say in `User-Agent`.}
              created_at: {$ref: "#/components/schemas/Timestamp"}
              last_used_at: {$ref: "#/components/schemas/Timestamp"}
    RefreshToken:
      type: object
      required: [refresh_token]
      properties:
        refresh_token: {type: string}
    NewPassword:
      type: object
      required: [password, new_password]
      properties:
        password: {type: string, description: "The current one; empty for none."}
        new_password: {$ref: "#/components/schemas/Password"}
        ticket: {type: [string, "null"], description: "Of `POST /auth/passkeys/options`, for who has a passkey and no password."}
        credential: {type: [string, "null"], description: What the passkey made of that.}
    PasswordReset:
      type: object
      required: [code, password]
      properties:
        code: {type: string}
        password: {$ref: "#/components/schemas/Password"}
        device_id:
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
    SignIn:
      type: object
      required: [sign_in_id, device_id, client, address, created_at, last_used_at, current]
      properties:
        sign_in_id: {$ref: "#/components/schemas/Id"}
        device_id: {$ref: "#/components/schemas/DeviceId"}
        client: {type: string, maxLength: 200, description: What the client said it was in `User-Agent`; may be empty.}
        address: {type: string, description: "The network it came from, as limits count it; may be empty."}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        last_used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When its refresh token was exchanged last.
        current: {type: boolean, description: Whether the caller's access token came of it.}
    Session:
      type: object
      required: [user, device_id, access_token, refresh_token, expires_in]
      properties:
        user: {$ref: "#/components/schemas/Account"}
        device_id:
          $ref: "#/components/schemas/DeviceId"
          description: The device that the tokens are bound to; say it in `hello`.
        access_token: {type: string}
        refresh_token: {type: string, description: Good for one exchange.}
        expires_in: {type: integer, minimum: 1, description: "Seconds that the access token is good for, from now."}
    Account:
      type: object
      required: [user_id, username, display_name]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
    User:
      type: object
      required: [user_id, username, display_name]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {const: true, description: A program and no person; absent otherwise.}
        deactivated: {const: true, description: The account is deactivated and cannot read messages. Absent for active and removed users.}
    KnownUser:
      type: object
      required: [user_id, username, display_name]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username:
          type: string
          maxLength: 64
          description: As of any user; empty for somebody who was removed, and for nobody else.
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {const: true, description: A program and no person; absent otherwise.}
        former: {const: true, description: Somebody who was removed; absent otherwise.}
        deactivated: {const: true, description: The account is deactivated and cannot read messages. Absent for active and removed users.}
    Self:
      type: object
      required: [user_id, username, display_name, admin, created_at]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {const: true, description: A program and no person; absent otherwise.}
        admin: {type: boolean, description: Whether the user is an administrator of the server.}
        created_at: {$ref: "#/components/schemas/Timestamp"}
    SelfChange:
      type: object
      properties:
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        reading: {type: [string, "null"], maxLength: 64}
        status:
          oneOf: [{$ref: "#/components/schemas/Status"}, {type: "null"}]
        working_hours:
          oneOf: [{$ref: "#/components/schemas/WorkingHours"}, {type: object, maxProperties: 0}, {type: "null"}]
    Reading:
      type: string
      minLength: 1
      maxLength: 64
      description: How the name is said, in kana or Latin letters; people are found by it, and sorted.
    PictureUrl:
      type: string
      pattern: "^/"
      description: |
        The user's picture, as a path on this server for `img`; `?size=small` behind it is for lists. Absent where there is none.
    Status:
      type: object
      description: What the user is doing now; has an emoji, a text or both.
      properties:
        emoji: {type: string, minLength: 1, maxLength: 32, description: A single one.}
        text: {type: string, minLength: 1, maxLength: 100}
        until:
          $ref: "#/components/schemas/Timestamp"
          description: When it is over, within a year; absent for until it is changed.
    WorkingHours:
      type: object
      description: When the user works.
      required: [days, from, to, time_zone]
      properties:
        days:
          type: array
          minItems: 1
          maxItems: 7
          uniqueItems: true
          description: Ascending; 1 is Monday.
          items: {type: integer, minimum: 1, maximum: 7}
        from: {type: string, pattern: "^[0-2][0-9]:[0-5][0-9]$", description: "Such as 09:00, by the clock of the time zone."}
        to: {type: string, pattern: "^[0-2][0-9]:[0-5][0-9]$", description: On the next day where it is earlier than `from`.}
        time_zone: {type: string, maxLength: 64, description: Such as Asia/Tokyo.}
    Presence:
      type: object
      required: [user_id, status, last_seen]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        status: {enum: [online, offline]}
        last_seen:
          description: When the user was last online; null when not known.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]

    RoomRequest:
      type: object
      required: [room_type]
      properties:
        room_type: {$ref: "#/components/schemas/RoomType"}
        name:
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        member_ids:
          type: [array, "null"]
          items: {$ref: "#/components/schemas/Id"}
    Room:
      type: object
      required: [room_id, room_type, name, members_count, last_seq, last_rev, read_seq, unread, role, created_at]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        room_type: {$ref: "#/components/schemas/RoomType"}
        name:
          description: Null for a direct room, and for a group that was given none.
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        members_count: {type: integer, minimum: 0}
        last_seq:
          $ref: "#/components/schemas/Seq"
          description: The `seq` of the newest message; 0 when there is none.
        last_rev:
          $ref: "#/components/schemas/Seq"
          description: The `rev` of the newest change of a message; 0 when there was none.
        read_seq:
          $ref: "#/components/schemas/Seq"
          description: How far the caller has read.
        unread: {type: integer, minimum: 0, description: "How many messages are after that, but for deleted ones."}
        last_message:
          $ref: "#/components/schemas/Message"
          description: The newest message; absent when there is none.
        role:
          description: The caller's; null for who is no member of this channel.
          oneOf: [{$ref: "#/components/schemas/Role"}, {type: "null"}]
        created_at: {$ref: "#/components/schemas/Timestamp"}
        archived: {const: true, description: There when nobody writes in it any more.}
        events_from:
          $ref: "#/components/schemas/EventsFrom"
          description: "Who may send live events there: members, in a channel its admins, unless it was set."
        peer:
          $ref: "#/components/schemas/KnownUser"
          description: The other one of a direct room; absent in any other.
        unread_mentions:
          type: integer
          minimum: 0
          maximum: 100
          description: |
            The number of unread messages, in the room and its threads, in which another user mentions the caller or `@all`.
            100 means 100 or more. This field and the following ones are absent if the caller is not a member.
        mentions:
          type: array
          maxItems: 100
          description: These messages, newest first. Absent if there are none.
          items:
            type: object
            required: [seq]
            properties:
              seq: {$ref: "#/components/schemas/Seq"}
              user_id:
                $ref: "#/components/schemas/Id"
                description: The author. May be absent for a message that an earlier release moved to Cassandra.
              thread_seq:
                $ref: "#/components/schemas/Seq"
                description: The first message of the thread, if the message is a reply.
        unread_threads:
          type: integer
          minimum: 0
          description: The number of the room's threads that the caller follows and that have unread replies.
        notification_settings: {$ref: "#/components/schemas/RoomNotificationSettings"}
    ReadMentions:
      type: object
      properties:
        seqs:
          type: [array, "null"]
          maxItems: 200
          description: The messages that were on screen.
          items: {$ref: "#/components/schemas/Seq"}
        all: {type: [boolean, "null"], description: True marks all mentions in the room and its threads as read.}
    RoomPage:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 500
          items: {$ref: "#/components/schemas/Room"}
        next_cursor: {type: string, description: Absent on the last page.}
    RoomChange:
      type: object
      properties:
        name:
          oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
        archived: {type: [boolean, "null"]}
        events_from:
          oneOf: [{$ref: "#/components/schemas/EventsFrom"}, {type: "null"}]
    EventsFrom:
      enum: [members, admins, backend]
      description: "Who may send live events to a room; `backend`: only an application's own, by `POST /admin/events`."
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
              room_id: {$ref: "#/components/schemas/Id"}
              name: {type: string, pattern: "^[a-z0-9][a-z0-9_.-]{0,63}$", description: Any but `watchers`.}
              data: {description: "Any JSON of at most 4 KiB. `null` only with `keep`: the value is taken away."}
              keep:
                description: "`last`: the room keeps the newest of this name for a day, for those who come later."
                oneOf: [{const: last}, {type: "null"}]
    KeptRooms:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/KeptRoom"}
        next_cursor: {type: string, description: Absent on the last page.}
    KeptRoom:
      type: object
      required: [room_id, room_type, members_count, created_at, files_count, files_bytes]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        room_type: {enum: [group, channel]}
        name: {$ref: "#/components/schemas/RoomName"}
        members_count: {type: integer, minimum: 0}
        owner:
          description: Absent when nobody owns it.
          type: object
          required: [user_id, username, display_name]
          properties:
            user_id: {$ref: "#/components/schemas/Id"}
            username: {$ref: "#/components/schemas/Username"}
            display_name: {type: string}
            deactivated: {const: true, description: "There when they are, and nobody looks after the room."}
        last_message_at:
          $ref: "#/components/schemas/Timestamp"
          description: Absent when nothing was written.
        archived_at:
          $ref: "#/components/schemas/Timestamp"
          description: Absent when people write there.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        files_count: {type: integer, format: int64, minimum: 0, description: "Files in it, as of a few seconds ago."}
        files_bytes: {type: integer, format: int64, minimum: 0}
    KeptRoomChange:
      type: object
      properties:
        owner_id:
          oneOf: [{$ref: "#/components/schemas/Id"}, {type: "null"}]
        archived: {type: [boolean, "null"]}
    Channel:
      type: object
      required: [room_id, room_type, name, members_count, joined, created_at]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        room_type: {const: channel}
        name: {$ref: "#/components/schemas/RoomName"}
        members_count: {type: integer, minimum: 0}
        joined: {type: boolean, description: Whether the caller is a member.}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        archived: {const: true, description: There when nobody writes in it any more.}

    Member:
      type: object
      required: [user_id, username, display_name, role, joined_at, read_seq]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {type: string, maxLength: 64, description: As of any user; empty for somebody who was removed.}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {const: true, description: A program and no person; absent otherwise.}
        deactivated: {const: true, description: The account is deactivated and cannot read messages. Absent for active and removed users.}
        role: {$ref: "#/components/schemas/Role"}
        joined_at: {$ref: "#/components/schemas/Timestamp"}
        read_seq: {$ref: "#/components/schemas/Seq"}
    MemberPage:
      type: object
      required: [members]
      properties:
        members:
          type: array
          maxItems: 500
          items: {$ref: "#/components/schemas/Member"}
        next_cursor: {type: string, description: Absent on the last page.}
    Event:
      type: object
      required: [number, after_seq, kind, user_id, timestamp]
      properties:
        number: {type: integer, format: int64, minimum: 1, description: Grows with each event of the room.}
        after_seq:
          description: The room's newest message when it happened; 0 when there was none.
          $ref: "#/components/schemas/Seq"
        kind: {enum: [joined, left, renamed]}
        user_id: {$ref: "#/components/schemas/Id", description: "Who joined, left or named the room."}
        by_user_id:
          description: Who added or removed them; absent when they did it themselves.
          $ref: "#/components/schemas/Id"
        name: {type: string, description: The room's name from then on.}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    EventPage:
      type: object
      required: [events, has_more]
      properties:
        events:
          type: array
          maxItems: 500
          items: {$ref: "#/components/schemas/Event"}
        has_more: {type: boolean, description: Whether there are older ones among the wanted.}
    MemberRole:
      type: object
      required: [role]
      properties:
        role: {enum: [member, admin, owner]}

    File:
      type: object
      required: [file_id, name, content_type, size]
      properties:
        file_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, minLength: 1, maxLength: 255}
        content_type: {type: string, description: What its bytes are.}
        size: {type: integer, format: int64, minimum: 0, description: In bytes.}
        width: {type: integer, minimum: 1, description: "In pixels, as shown; of what can be looked at."}
        height: {type: integer, minimum: 1}
        duration_ms: {type: integer, format: int64, minimum: 1, description: "The duration in milliseconds. Present for MP4, QuickTime, WebM, Matroska, Ogg, MP3, AAC, FLAC, WAV, AIFF, AU, CAF, AMR, ASF and AVI files."}
        preview:
          type: array
          description: How wide the smaller pictures of it are, at most.
          items: {type: integer, minimum: 1}
    SentFile:
      type: object
      required: [file_id, name, content_type, size, seq, user_id, timestamp]
      properties:
        file_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, minLength: 1, maxLength: 255}
        content_type: {type: string, description: What its bytes are.}
        size: {type: integer, format: int64, minimum: 0, description: In bytes.}
        width: {type: integer, minimum: 1, description: "In pixels, as shown; of what can be looked at."}
        height: {type: integer, minimum: 1}
        duration_ms: {type: integer, format: int64, minimum: 1, description: "The duration in milliseconds. Present for MP4, QuickTime, WebM, Matroska, Ogg, MP3, AAC, FLAC, WAV, AIFF, AU, CAF, AMR, ASF and AVI files."}
        preview:
          type: array
          description: How wide the smaller pictures of it are, at most.
          items: {type: integer, minimum: 1}
        seq: {type: integer, format: int64, minimum: 1, description: The message that has it.}
        user_id: {$ref: "#/components/schemas/Id"}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    MessageRequest:
      type: object
      required: [client_id]
      properties:
        client_id: {$ref: "#/components/schemas/ClientId"}
        content:
          type: string
          maxLength: 32768
          description: As in `Message`; may be absent or empty where there are files.
        file_ids:
          description: |
            Files that the caller sent to this room, for no other message. Without `content` the message is of the type `file`, and
            their names stand for its text.
          oneOf: [{type: array, maxItems: 10, items: {$ref: "#/components/schemas/Id"}}, {type: "null"}]
        message_type:
          default: text
          oneOf: [{$ref: "#/components/schemas/MessageType"}, {type: "null"}]
        quote_seq:
          description: The message of this room that it answers.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
        thread_seq:
          description: The message in whose thread it stands; given an answer, that one's thread.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
        in_room:
          type: [boolean, "null"]
          default: false
          description: Whether the room shows it too, and not only its thread.
        quiet:
          type: [boolean, "null"]
          default: false
          description: It is not unread and rings no phone.
        buttons:
          description: For bots alone, who hear of who presses them.
          oneOf: [{type: array, maxItems: 5, items: {$ref: "#/components/schemas/Button"}}, {type: "null"}]
    Accepted:
      type: object
      required: [client_id, status, timestamp]
      properties:
        client_id: {$ref: "#/components/schemas/ClientId"}
        status: {const: accepted}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    Message:
      type: object
      required: [room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
      properties: &message
        room_id: {$ref: "#/components/schemas/Id"}
        seq: {type: integer, format: int64, minimum: 1, description: "Its place in the room, the same for everyone."}
        message_id: {$ref: "#/components/schemas/Id"}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The sender.
        client_id: {$ref: "#/components/schemas/ClientId"}
        content: {$ref: "#/components/schemas/Content"}
        message_type: {$ref: "#/components/schemas/MessageType"}
        timestamp:
          $ref: "#/components/schemas/Timestamp"
          description: When it was accepted. The order is that of `seq`, never this.
        quote_seq:
          type: integer
          format: int64
          minimum: 1
          description: The message of this room that it answers.
        thread_seq:
          type: integer
          format: int64
          minimum: 1
          description: The message that begins the thread in which it stands.
        in_room:
          const: true
          description: The room shows it too, and not only its thread.
        quiet:
          const: true
          description: It is not unread and rings no phone.
        mentions:
          type: array
          description: |
            The mentions in the text. `@username` or `@all` is a mention unless an ASCII letter or digit precedes it, or it is inside code (between
            matching backticks or in a closed code fence) or an address (a URL, an email address or a package name such as `@scope/package`).
          items:
            type: object
            required: [from, to]
            properties:
              from: {type: integer, minimum: 0, description: "Where `@` stands, in Unicode code points."}
              to: {type: integer, minimum: 2, description: What follows the name.}
              user_id:
                $ref: "#/components/schemas/Id"
                description: Absent for `@all`, which is everybody but the sender.
        files: {type: array, maxItems: 10, items: {$ref: "#/components/schemas/File"}}
        buttons: {type: array, maxItems: 5, description: What members can press below it., items: {$ref: "#/components/schemas/Button"}}
        rev:
          type: integer
          format: int64
          minimum: 1
          description: |
            Of its last change; absent when there was none, which counts as 0. Of two states of a message the one with the
            higher `rev` holds.
        edited_at: {$ref: "#/components/schemas/Timestamp"}
        pinned_at: {$ref: "#/components/schemas/Timestamp"}
        reactions:
          type: array
          maxItems: 20
          description: In the order of their first use.
          items:
            type: object
            required: [reaction, count, user_ids]
            properties:
              reaction: {$ref: "#/components/schemas/Reaction"}
              count: {type: integer, minimum: 1}
              user_ids:
                type: array
                maxItems: 3
                description: The last three, the last first.
                items: {$ref: "#/components/schemas/Id"}
              mine: {type: boolean, description: Whether the caller is one of them.}
        replies:
          type: object
          description: What was answered in the thread that the message begins, without what was deleted.
          required: [count, last_seq, last_at, user_ids]
          properties:
            count: {type: integer, minimum: 1}
            last_seq: {type: integer, format: int64, minimum: 1}
            last_at: {$ref: "#/components/schemas/Timestamp"}
            user_ids:
              type: array
              maxItems: 3
              description: The last three who answered, the last first.
              items: {$ref: "#/components/schemas/Id"}
    MessagePage:
      type: object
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
            Up to which change of the room the messages are as they are now. A client that puts pages together stands at the
            lowest.
        has_before: {type: boolean, description: "With `around_seq`: whether there are older ones."}
        has_after: {type: boolean, description: "With `around_seq`: whether there are newer ones."}
    ThreadPage:
      type: object
      required: [threads]
      properties:
        threads:
          type: array
          maxItems: 200
          items:
            type: object
            required: [message, unread, read_seq]
            properties:
              message:
                $ref: "#/components/schemas/Message"
                description: That begins the thread.
              unread: {type: integer, minimum: 0, description: Answers that the caller has not read.}
              read_seq: {$ref: "#/components/schemas/Seq"}
        next_cursor: {type: string}
    MessageEdit:
      type: object
      properties:
        content:
          type: string
          maxLength: 32768
          description: |
            As for a new message. Absent or empty, it takes the text away from a message that has files.
        rev:
          description: The state that was edited.
          oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
    Reaction:
      type: string
      minLength: 1
      maxLength: 32
      description: |
        One emoji or a word, without white space, control characters and `/`. An emoji is the same with and without a
        variation selector.
    ReactorPage:
      type: object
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
        next_cursor: {type: string, description: Of a page of one reaction; absent on the last.}
    Pins:
      type: object
      required: [messages]
      properties:
        messages: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/Message"}}
    MessageList:
      type: object
      required: [messages]
      properties:
        messages:
          description: Of several rooms. A page ends after 256 KiB, with at least one message.
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/Message"}
        next_cursor: {type: string, description: Absent on the last page.}
    FoundMessages:
      type: object
      required: [messages]
      properties:
        messages:
          description: Of several rooms. A page ends after 256 KiB, with at least one message.
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/FoundMessage"}
        next_cursor: {type: string, description: Absent on the last page.}
        incomplete: {type: boolean, description: "True while the server is building its search index, when messages may be missing. Otherwise absent."}
    FoundMessage:
      type: object
      required: [room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
      properties:
        <<: *message
        matches:
          description: |
            Where `content` says what was looked for, from the first character to before the last, in Unicode
            code points, ascending, not overlapping. Absent where only the name of a file does.
          type: array
          items:
            type: array
            minItems: 2
            maxItems: 2
            items: {type: integer, minimum: 0}
    ChangePage:
      type: object
      required: [messages, rev, has_more]
      properties:
        messages: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/Message"}}
        rev:
          $ref: "#/components/schemas/Seq"
          description: Where the caller then stands.
        has_more: {type: boolean}
    ReadMark:
      type: object
      required: [seq]
      properties:
        seq: {$ref: "#/components/schemas/Seq"}

    PushKind:
      description: |
        `webpush` a browser, `fcm` Firebase Cloud Messaging, `apns` Apple's service, `webhook` a server of the
        operator's that passes notifications on, `log` the server's log.
      enum: [webpush, fcm, apns, webhook, log]
    PushOffer:
      type: object
      required: [kinds, vapid_public_key]
      properties:
        kinds: {type: array, items: {$ref: "#/components/schemas/PushKind"}}
        vapid_public_key: {type: string, description: "The `applicationServerKey` of `PushManager.subscribe`, base64url."}
    Devices:
      type: object
      required: [devices]
      properties:
        devices:
          type: array
          items:
            type: object
            required: [device_id, signed_in_at, push]
            properties:
              device_id: {$ref: "#/components/schemas/DeviceId"}
              signed_in_at:
                description: Null when an application's backend makes the tokens of this device.
                oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
              push:
                description: How it is notified; null when it is not.
                oneOf: [{$ref: "#/components/schemas/PushKind"}, {type: "null"}]
    PushSubscription:
      type: object
      required: [kind]
      properties:
        kind: {$ref: "#/components/schemas/PushKind"}
        subscription:
          description: |
            For `webpush` what the browser's `PushSubscription` is as JSON; for `fcm`, `apns` and `webhook` the
            device's token, up to 2,048 ASCII characters; not needed for `log`.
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
                For `fcm`: `data` when the app shows notifications itself, which keeps one for each room while the device
                is off; `notification`, as unless given, when the system is to.
              enum: [notification, data, null]
        language:
          description: Of what the notification says besides what people wrote; `en` unless given.
          enum: [en, ja, null]
    Notify:
      description: |
        `mentions` is direct messages and those that name the user as `@username` or everybody as `@all`, without regard to
        case and width. The longest user name of a member that stands there counts; in a room with more than 500 others
        `@all` counts from its admins only.
      enum: [all, mentions, none]
    NotificationSettings:
      type: object
      required: [level]
      properties:
        level: {$ref: "#/components/schemas/Notify"}
        quiet_hours:
          description: Hours of each day in which nothing is told; what is not read by their end is told then.
          type: [object, "null"]
          required: [from, to, time_zone]
          properties:
            from: {type: string, pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"}
            to: {type: string, pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$", description: "On the next day when not after `from`."}
            time_zone: {type: string, description: "Of the IANA database.", examples: [Asia/Tokyo]}
            days:
              description: Days of the week, from 1 for Monday, that are quiet from midnight to midnight as well.
              type: [array, "null"]
              items: {type: integer, minimum: 1, maximum: 7}
    RoomNotificationSettings:
      type: object
      properties:
        level:
          description: Null for what the user wants in general.
          oneOf: [{$ref: "#/components/schemas/Notify"}, {type: "null"}]
        muted_until:
          description: Nothing that is written before is told, also not later; null for not muted.
          oneOf: [{type: string, format: date-time}, {type: "null"}]

    Cursors:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          items:
            type: object
            required: [room_id, cur_max_seq, last_seq]
            properties:
              room_id: {$ref: "#/components/schemas/Id"}
              cur_max_seq:
                $ref: "#/components/schemas/Seq"
                description: What this device has acknowledged.
              last_seq:
                $ref: "#/components/schemas/Seq"
                description: What exists.
    Acknowledged:
      type: object
      required: [cursors]
      properties:
        device_id:
          description: The token's own device unless given; required with a token that is good for any device.
          oneOf: [{$ref: "#/components/schemas/DeviceId"}, {type: "null"}]
        cursors:
          type: object
          propertyNames: {$ref: "#/components/schemas/Id"}
          additionalProperties: {$ref: "#/components/schemas/Seq"}

    Stats:
      type: object
      required: [service, version, total_messages, active_rooms, online_users, connections, timestamp]
      properties:
        service: {type: string}
        version: {type: string}
        total_messages: {type: integer, format: int64, minimum: 0}
        active_rooms: {type: integer, format: int64, minimum: 0, description: Rooms with at least one message.}
        online_users: {type: integer, format: int64, minimum: 0}
        connections: {type: integer, format: int64, minimum: 0}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    Operations:
      type: object
      required: [timestamp, interval_ms, processes, samples]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        interval_ms: {type: integer, const: 2000}
        processes:
          type: array
          items: {$ref: "#/components/schemas/Process"}
        samples:
          type: array
          maxItems: 450
          items: {$ref: "#/components/schemas/Sample"}
    Process:
      type: object
      required: [process_id, host, roles, version, ready, failing, started_at, seen_at, connections, rooms, outbox_bytes,
        partitions, cpu, heap_used_bytes, heap_max_bytes, disk_free_bytes, disk_total_bytes, certificate_ends_at, backup_at, oldest_backup_at]
      properties:
        process_id: {type: string}
        host: {type: string}
        roles: {type: array, items: {type: string, enum: [gateway, api, worker]}}
        version: {type: string}
        ready: {type: boolean}
        failing: {type: array, items: {type: string}, description: What does not answer, as in `/health/ready`.}
        started_at: {$ref: "#/components/schemas/Timestamp"}
        seen_at: {$ref: "#/components/schemas/Timestamp"}
        connections: {type: integer, format: int64, minimum: 0}
        rooms: {type: integer, format: int64, minimum: 0, description: Rooms with a connection on this process.}
        outbox_bytes: {type: integer, format: int64, minimum: 0}
        partitions: {type: integer, minimum: 0, description: Partitions of the ingest log that it reads.}
        cpu: {type: number, minimum: 0, maximum: 1, description: Share of the whole machine.}
        heap_used_bytes: {type: integer, format: int64, minimum: 0}
        heap_max_bytes: {type: integer, format: int64, minimum: 0}
        disk_free_bytes:
          type: [integer, "null"]
          format: int64
          minimum: 0
          description: On the disk of the data folder; null in a cluster, whose processes keep no data.
        disk_total_bytes: {type: [integer, "null"], format: int64, minimum: 0}
        certificate_ends_at:
          description: Last moment of the certificate that the port shows; null when it speaks no TLS.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
        certificate_overdue_at:
          description: |
            When renewal of that certificate becomes overdue: a quarter of its lifetime, but at most 30 days, before it expires.
            Absent when the port does not use TLS.
          $ref: "#/components/schemas/Timestamp"
        backup_at:
          description: When the newest backup in `backup.dir` was made; null when there is none, or no such folder was named.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
        oldest_backup_at:
          description: When the oldest one was made that is still there. What was deleted since then may still be in it.
          oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
    Sample:
      type: object
      required: [timestamp, interval_ms, accepted, stored, duplicate, delivered, parked, slow_closes, reconciled, refused,
        connections, outbox_bytes, window_depth, queue_depth, queue_oldest_ms, ingest_to_ack, ack_to_commit,
        commit_to_delivery, commit, batch_mean, frame_mean]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        interval_ms: {type: integer, const: 2000}
        accepted: {type: integer, format: int64, minimum: 0}
        stored: {type: integer, format: int64, minimum: 0}
        duplicate: {type: integer, format: int64, minimum: 0}
        delivered: {type: integer, format: int64, minimum: 0, description: Copies put into recipients' outboxes.}
        parked: {type: integer, format: int64, minimum: 0}
        slow_closes: {type: integer, format: int64, minimum: 0}
        reconciled: {type: integer, format: int64, minimum: 0}
        refused: {type: object, additionalProperties: {type: integer, format: int64, minimum: 1}}
        connections: {type: integer, format: int64, minimum: 0}
        outbox_bytes: {type: integer, format: int64, minimum: 0}
        window_depth: {type: integer, format: int64, minimum: 0, description: "Accepted, not yet durable."}
        queue_depth: {type: integer, format: int64, minimum: 0, description: "Durable, not yet stored."}
        queue_oldest_ms: {type: integer, format: int64, minimum: 0}
        ingest_to_ack: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        ack_to_commit: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        commit_to_delivery: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        commit: {oneOf: [{$ref: "#/components/schemas/Hop"}, {type: "null"}]}
        batch_mean: {type: number, minimum: 0, description: Drafts in one transaction.}
        frame_mean: {type: number, minimum: 0, description: Drafts in one ingest frame.}
    Hop:
      type: object
      required: [count, p50_ms, p95_ms, p99_ms]
      properties:
        count: {type: integer, format: int64, minimum: 1}
        p50_ms: {type: number, minimum: 0}
        p95_ms: {type: number, minimum: 0}
        p99_ms: {type: number, minimum: 0}
    NewUsers:
      type: object
      required: [users]
      properties:
        users:
          type: array
          maxItems: 10000
          items:
            type: object
            required: [username]
            properties:
              username: {$ref: "#/components/schemas/Username"}
              display_name:
                oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
              external_id: {$ref: "#/components/schemas/ExternalId"}
        reject_existing:
          type: [boolean, "null"]
          description: If true, an existing username is 409 unless the `external_id` is already known. The default is false.
    ExternalId:
      description: |
        An id that the application has for it. What has it already is returned, with the new name, and nothing is made twice.
      type: [string, "null"]
      minLength: 1
      maxLength: 255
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
    WantedTokens:
      type: object
      required: [user_ids]
      properties:
        user_ids:
          type: array
          maxItems: 10000
          items: {$ref: "#/components/schemas/Id"}
        expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 2592000
          description: Seconds, at most 30 days.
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
              expires_in: {type: integer, description: In seconds.}
    NewRooms:
      type: object
      required: [rooms]
      properties:
        rooms:
          type: array
          maxItems: 1000
          items:
            type: object
            required: [room_type, member_ids]
            properties:
              room_type: {$ref: "#/components/schemas/RoomType"}
              name:
                oneOf: [{$ref: "#/components/schemas/RoomName"}, {type: "null"}]
              external_id: {$ref: "#/components/schemas/ExternalId"}
              member_ids:
                type: array
                maxItems: 100000
                items: {$ref: "#/components/schemas/Id"}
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
    NewAdmins:
      type: object
      required: [usernames]
      properties:
        usernames:
          type: array
          maxItems: 10000
          items: {$ref: "#/components/schemas/Username"}
    WantedInvite:
      type: object
      properties:
        room_ids:
          type: [array, "null"]
          maxItems: 100
          items: {$ref: "#/components/schemas/Id"}
        expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 2592000
          description: In seconds; 7 days unless given.
        uses:
          type: [integer, "null"]
          minimum: 1
          maximum: 10000
          description: How many people it lets in; any number unless given.
    Import:
      type: object
      required: [import_id, state, told, report]
      properties:
        import_id: {$ref: "#/components/schemas/Id"}
        state: {type: string, enum: [running, done, failed], description: "`failed` also if nothing in the file is recognized or it exceeds a limit."}
        told: {type: string, description: "How far it is, or why it failed."}
        report:
          type: object
          description: Empty until it is done.
          properties:
            counted:
              type: object
              description: "Of `people`, `rooms`, `messages`, `files`, `emoji`, `replies`, `reactions`, `edited`, `pinned` and `other`: what was read is all the others together."
              additionalProperties: {$ref: "#/components/schemas/Counted"}
            named:
              type: array
              description: "Notes to review (guests, administrators, settings), then the records that were skipped or failed: the first 200 for each reason."
              items: {type: string}
    Export:
      type: object
      required: [export_id, state, rooms, all_rooms, messages]
      properties:
        export_id: {$ref: "#/components/schemas/Id"}
        state: {type: string, enum: [running, done, failed]}
        rooms: {type: integer, minimum: 0, description: That are written.}
        all_rooms: {type: integer, minimum: 0, description: "That there are; 0 until somebody fetches it."}
        messages: {type: integer, minimum: 0, description: That are written.}
        url: {type: string, description: "A path on this server, where it can be fetched once; told when it is begun."}
    Counted:
      type: object
      required: [read, imported, there_already, left_out, failed]
      properties:
        read: {type: integer, minimum: 0}
        imported: {type: integer, minimum: 0}
        there_already: {type: integer, minimum: 0}
        left_out: {type: integer, minimum: 0}
        failed: {type: integer, minimum: 0}
    Listener:
      type: object
      required: [listener_id, url, user_id, created_at, untold]
      properties:
        listener_id: {$ref: "#/components/schemas/Id"}
        url: {type: string}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The owner, who created the webhook or last confirmed it.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        error: {type: string, description: Why the last delivery failed; absent after a success.}
        untold: {type: integer, minimum: 0, description: The number of events that were skipped after a day of retries.}
        paused: {$ref: "#/components/schemas/ListenerPause"}
    ListenerPause:
      type: string
      description: |
        Why an outgoing webhook receives nothing until a room admin confirms it; absent while it is active. `owner_lost_access`: its owner
        left the room, was removed, stopped being a room admin, or was deactivated or deleted. `gone`: the
        receiver answered 410. Later versions may add reasons.
    Integrations:
      type: object
      required: [outgoing_webhooks]
      properties:
        outgoing_webhooks:
          type: array
          items:
            type: object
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
            required: [seq, rev, given_up_at, error, again]
            properties:
              seq: {type: integer, minimum: 1}
              rev: {type: integer, minimum: 0, description: Of a change; 0 for a new message.}
              given_up_at: {$ref: "#/components/schemas/Timestamp"}
              error: {type: string}
              again: {type: boolean, description: Whether it is about to be told once more.}
    Assistant:
      type: object
      required: [assistant_id, name, created_at]
      properties:
        assistant_id: {$ref: "#/components/schemas/Id"}
        name: {type: string}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When it asked last, to the hour; absent for never.
        expires_at:
          $ref: "#/components/schemas/Timestamp"
          description: Present if it was created with a token from `POST /admin/tokens`.
    AddedAssistant:
      type: object
      required: [assistant_id, name, token, url, created_at]
      properties:
        assistant_id: {$ref: "#/components/schemas/Id"}
        name: {type: string}
        token: {type: string}
        url: {type: string, description: Where it is good.}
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
    Command:
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 32, description: "Letters and digits of any script, `_` and `-`; people type it behind a slash."}
        hint: {type: [string, "null"], maxLength: 100, description: What may stand behind it.}
        description: {type: [string, "null"], maxLength: 200}
    BotRights:
      type: array
      minItems: 1
      items: {enum: [read, write]}
      description: "As those of API keys: `read` is whatever only reads, `write` what members do besides."
    Bot:
      type: object
      required: [user_id, username, display_name, rights, commands, created_at]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        url: {type: string, description: What is called for commands and buttons.}
        rights: {$ref: "#/components/schemas/BotRights"}
        commands: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When it was there last, to the hour; absent for never.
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
        url: {type: string, description: What is called for commands and buttons.}
        rights: {$ref: "#/components/schemas/BotRights"}
        commands: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        token: {type: string}
        secret: {type: string, pattern: "^whsec_", description: With which calls are signed; there with a `url`.}
    ChangedBot:
      type: object
      required: [user_id, username, display_name, rights, commands, created_at]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        url: {type: string, description: What is called for commands and buttons.}
        rights: {$ref: "#/components/schemas/BotRights"}
        commands: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When it was there last, to the hour; absent for never.
        secret: {type: string, pattern: "^whsec_", description: With which calls are signed; there with a `url`.}
    BotKeys:
      type: object
      required: [token]
      properties:
        token: {type: string}
        secret: {type: string, pattern: "^whsec_", description: With which calls are signed; there with a `url`.}
    WantedBot:
      type: object
      required: [username, display_name]
      properties:
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        url: {type: [string, "null"], maxLength: 2000}
        rights:
          description: Both, unless said.
          oneOf: [{$ref: "#/components/schemas/BotRights"}, {type: "null"}]
        commands:
          oneOf: [{type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}, {type: "null"}]
    BotChange:
      type: object
      properties:
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        url: {type: [string, "null"], maxLength: 2000}
        rights:
          oneOf: [{$ref: "#/components/schemas/BotRights"}, {type: "null"}]
        commands:
          oneOf: [{type: array, maxItems: 50, items: {$ref: "#/components/schemas/Command"}}, {type: "null"}]
    Commands:
      type: object
      required: [commands]
      properties:
        commands:
          type: array
          items:
            type: object
            required: [name, user_id]
            properties:
              name: {type: string}
              hint: {type: string}
              description: {type: string}
              user_id:
                $ref: "#/components/schemas/Id"
                description: The bot's.
    CommandRequest:
      type: object
      required: [name]
      properties:
        name: {type: string}
        text: {type: [string, "null"], maxLength: 4000, description: What stands behind the name.}
    BotAnswer:
      type: object
      properties:
        text: {type: string, description: For the caller alone; absent where there is nothing to say.}
    Button:
      type: object
      required: [id, label]
      properties:
        id: {type: string, minLength: 1, maxLength: 64, description: Another one for each of a message.}
        label: {type: string, minLength: 1, maxLength: 64}
        style: {enum: [primary, danger]}
    Webhook:
      type: object
      required: [webhook_id, name, user_id, created_at]
      properties:
        webhook_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, description: What a program is called that does not say so itself.}
        calls: {type: string, description: What is called for the buttons of its messages.}
        user_id:
          $ref: "#/components/schemas/Id"
          description: Who made it.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When it was used last, to the hour; absent for never.
    AddedWebhook:
      type: object
      required: [webhook_id, name, url, user_id, created_at]
      properties:
        webhook_id: {$ref: "#/components/schemas/Id"}
        name: {type: string}
        url: {type: string, description: "Where the program writes: `POST /webhooks/{secret}`."}
        calls: {type: string, description: What is called for the buttons of its messages.}
        secret: {type: string, pattern: "^whsec_", description: With which those calls are signed.}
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
        url: {type: [string, "null"], maxLength: 2000, description: What is called for the buttons of its messages.}
    WebhookPayload:
      type: object
      properties:
        text: {type: string}
        username: {type: string}
        icon_emoji: {type: string}
        blocks: {type: array, items: {type: object}}
        attachments: {type: array, items: {type: object}}
    Invite:
      type: object
      required: [invite_id, user_id, created_at, expires_at, room_ids]
      properties:
        invite_id: {$ref: "#/components/schemas/Id"}
        user_id:
          $ref: "#/components/schemas/Id"
          description: Who invites.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        uses_left: {type: integer, minimum: 1, description: Absent for any number.}
        room_ids:
          type: array
          items: {$ref: "#/components/schemas/Id"}
        sent_to: {type: string, description: "The address to which it went by e-mail; absent for one that is handed on."}
        undeliverable: {type: string, description: What the mail server said where it refused the letter.}
    InviteRequest:
      type: object
      required: [invite_id, code, url, user_id, created_at, expires_at, room_ids]
      properties:
        invite_id: {$ref: "#/components/schemas/Id"}
        code: {type: string, pattern: "^[0-9a-z]+$"}
        url:
          type: string
          description: |
            A page of the web chat that takes the code, at `http.public-url`; without that setting, at the address by which
            the caller has reached the server.
        user_id: {$ref: "#/components/schemas/Id"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        uses_left: {type: integer, minimum: 1, description: Absent for any number.}
        room_ids:
          type: array
          items: {$ref: "#/components/schemas/Id"}
    WantedLetters:
      type: object
      required: [emails]
      properties:
        emails:
          type: array
          minItems: 1
          maxItems: 200
          items: {type: string, maxLength: 254}
        language: {enum: [en, ja, null], description: Of the letters; `en` unless given.}
        room_ids:
          type: [array, "null"]
          maxItems: 100
          items: {$ref: "#/components/schemas/Id"}
        expires_in:
          type: [integer, "null"]
          minimum: 1
          maximum: 2592000
          description: In seconds; 7 days unless given.
    Forgotten:
      type: object
      required: [name]
      properties:
        name: {type: string, description: A user name or an e-mail address.}
        language: {enum: [en, ja, null], description: Of the letter; `en` unless given.}
    Joining:
      type: object
      required: [email]
      properties:
        email: {type: string}
        language: {enum: [en, ja, null]}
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
      required: [name, invited_by, rooms, expires_at]
      properties:
        name: {type: string, description: The server's.}
        invited_by: {$ref: "#/components/schemas/DisplayName"}
        asked:
          const: true
          description: |
            There when nobody invites, but somebody asked for an account by their e-mail address: `invited_by` is the server's name then.
        rooms:
          type: array
          items:
            type: object
            required: [room_id, name]
            properties:
              room_id: {$ref: "#/components/schemas/Id"}
              name: {type: [string, "null"]}
        expires_at: {$ref: "#/components/schemas/Timestamp"}

    Registration:
      enum: [open, invite, closed]
      description: Who may make an account, anybody, who is invited, or nobody, not with an invitation either.
    Circle:
      enum: [admins, members]
    StoredFiles:
      type: object
      required: [files_count, files_bytes]
      properties:
        files_count: {type: integer, format: int64, minimum: 0}
        files_bytes:
          {type: integer, format: int64, minimum: 0, description: "Without smaller pictures that the server made; with what is under a legal hold."}
        quota: {type: integer, format: int64, minimum: 1, description: "How many bytes there may be; absent: any number."}
    Emoji:
      type: object
      required: [name, url, user_id]
      properties:
        name: {type: string, minLength: 2, maxLength: 30, description: What stands between colons.}
        url: {type: string, description: "Its picture, for `img`; it needs no token, and is another one for another picture."}
        user_id:
          $ref: "#/components/schemas/Id"
          description: Who added it, and may be gone.
    Settings:
      type: object
      required: [name, registration, invites, emoji, edit_window_s, max_file_size, retention_days, room_retention, email_domains, file_quota, file_quota_per_person]
      properties:
        name: {type: string, description: "What the server is called in invitations, `Kodama` at first."}
        registration: {$ref: "#/components/schemas/Registration"}
        invites:
          $ref: "#/components/schemas/Circle"
          description: Who may invite; `members` at first.
        emoji:
          $ref: "#/components/schemas/Circle"
          description: Who may add emoji; `members` at first.
        edit_window_s: {type: integer, minimum: 0, description: "For how many seconds a message can be edited; 0, as at first, is always."}
        max_file_size: {type: integer, minimum: 1, description: "In bytes, 100 MiB at first."}
        retention_days:
          {type: integer, minimum: 0, description: "For how many days messages are kept in rooms without a rule of their own; 0, as at first, is for good."}
        room_retention:
          enum: [admins, owners]
          description: Who may give a room a rule of its own; `owners` lets the owner of each do so too. `admins` at first.
        email_domains:
          description: |
            Where anybody may register: whose e-mail addresses they have to prove, by `POST /auth/register/email`. Empty, as at first:
            none. Invitations are not limited by it.
          type: array
          items: {type: string}
        file_quota: {type: integer, format: int64, minimum: 0, description: "How many bytes of files the server keeps; 0, as at first: any number."}
        file_quota_per_person:
          {type: integer, format: int64, minimum: 0, description: "How many of them each person may have sent; 0, as at first: any number."}
        fixed:
          description: What the server's file or environment says, and cannot be changed here; absent when nothing.
          type: array
          items: {enum: [name, registration, invites, emoji, edit_window_s, max_file_size, retention_days, room_retention, email_domains, file_quota, file_quota_per_person]}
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
        max_file_size: {type: [integer, "null"], minimum: 1, maximum: 1099511627776}
        retention_days: {type: [integer, "null"], minimum: 0, maximum: 36500}
        room_retention: {enum: [admins, owners, null]}
        email_domains:
          description: Such as `example.com`; 422 on a server that sends no e-mail.
          type: [array, "null"]
          maxItems: 100
          items: {type: string, maxLength: 256}
        file_quota: {type: [integer, "null"], minimum: 0, maximum: 1125899906842624}
        file_quota_per_person: {type: [integer, "null"], minimum: 0, maximum: 1125899906842624}
    Retention:
      type: object
      required: [retention_days, server_retention_days, own, may_change]
      properties:
        retention_days: {type: integer, minimum: 0, description: "For how many days the room keeps its messages; 0 is for good."}
        server_retention_days: {type: integer, minimum: 0, description: What holds for rooms without a rule of their own.}
        own: {type: boolean, description: Whether the room has a rule of its own.}
        may_change: {type: boolean, description: Whether the caller may choose.}
    Hold:
      type: object
      required: [hold_id, name, reason, created_at]
      properties:
        hold_id: {$ref: "#/components/schemas/Id"}
        room_id: {$ref: "#/components/schemas/Id"}
        user_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, description: What the room or the person was called when the hold began; empty for a direct room.}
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
      description: Of one room or of one person.
      required: [reason]
      properties:
        room_id:
          oneOf: [{$ref: "#/components/schemas/Id"}, {type: "null"}]
        user_id:
          oneOf: [{$ref: "#/components/schemas/Id"}, {type: "null"}]
        reason: {type: string, minLength: 1, maxLength: 500}
    RetentionRule:
      type: object
      required: [retention_days]
      properties:
        retention_days: {type: integer, minimum: 0, maximum: 36500}
    Person:
      type: object
      required: [user_id, username, display_name, admin, deactivated, created_at]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {$ref: "#/components/schemas/Username"}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        email: {type: string, maxLength: 254}
        admin: {type: boolean, description: Whether the person administers the server.}
        deactivated: {type: boolean, description: Whether the person is kept out.}
        last_seen:
          $ref: "#/components/schemas/Timestamp"
          description: When they were last online, as far as it is known.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        bot: {const: true, description: A program and no person; absent otherwise.}
    People:
      type: object
      required: [users]
      properties:
        users:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/Person"}
        next_cursor: {type: string, description: Absent on the last page.}
    PersonChange:
      type: object
      properties:
        display_name:
          oneOf: [{$ref: "#/components/schemas/DisplayName"}, {type: "null"}]
        email: {type: [string, "null"], description: An empty text for none.}
        admin: {type: [boolean, "null"]}
        deactivated: {type: [boolean, "null"]}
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
            required: [credential_id, kind, created_at]
            properties:
              credential_id: {$ref: "#/components/schemas/Id"}
              kind:
                type: string
                description: |
                  `session`, `access_token`, `mcp_token`, `bot_token`, `invitation`, `password_reset`, `incoming_webhook` or
                  `outgoing_webhook`. Later versions may add more.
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
        next_cursor: {type: string, description: Absent on the last page.}
    PeoplePreview:
      type: object
      required: [encoding, people]
      properties:
        encoding:
          description: How it was read. Names that look wrong mean that it is another.
          enum: [utf_8, utf_16le, utf_16be, cp932, cp1252]
        people:
          type: array
          maxItems: 1000
          items:
            type: object
            required: [line, name]
            properties:
              line: {type: integer, minimum: 1, description: Of the file.}
              name: {type: string, description: As it stands there; may be empty.}
              email: {type: string, maxLength: 254}
              left_out:
                description: Why nobody is to be invited; absent for who is.
                enum: [duplicate, deactivated, bot, bad_address, nobody, has_account, invited]
    ResetLink:
      type: object
      required: [code, url, expires_at]
      properties:
        code: {type: string, pattern: "^[0-9a-z]+$"}
        url: {type: string, description: "A page of the web chat that takes the code, as for invitations."}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        sent_to: {type: string, description: The address to which another link was sent; absent when none was.}
    AuditEntry:
      type: object
      required: [timestamp, user_id, action, target, address]
      properties:
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        user_id:
          description: Who did it; null for nobody who was signed in.
          oneOf: [{$ref: "#/components/schemas/Id"}, {type: "null"}]
        application: {type: string, description: "The name of the API key that it was done with, or `kodama` for the command and `mail` for letters."}
        action:
          type: string
          description: |
            `settings_changed`, `invite_made`, `invite_ended`, `user_registered`, `user_changed`, `user_deactivated`,
            `user_reactivated`, `user_removed`, `admin_named`, `admin_ended`, `reset_made`, `password_reset`, `api_key_made`, `api_key_revoked`,
            `identity_linked`, `identity_removed`, `second_step_on`, `second_step_off`, `recovery_code_used`,
            `passkey_added`, `passkey_removed`, `sign_in_refused`, `mail_refused`, `sign_in_ended`, `webhook_made`,
            `webhook_ended`, `assistant_added`, `assistant_removed`, `listener_added`, `listener_confirmed`,
            `listener_removed`, `rooms_exported`, `bot_added`, `bot_changed`, `bot_renewed`, `bot_removed`,
            `user_created`, `import_started`, `token_issued`, `credential_revoked`; later versions may know more.
        target: {type: string, description: "The id of what it was done to, else a name; empty for the server."}
        address: {type: string, description: "Of the client; empty for the server's own machine."}
        detail: {type: string, description: "More about it, for people."}
    AuditPage:
      type: object
      required: [entries]
      properties:
        entries:
          type: array
          maxItems: 200
          items: {$ref: "#/components/schemas/AuditEntry"}
        next_cursor: {type: string, description: Absent on the last page.}
    Health:
      type: object
      required: [status, checks]
      properties:
        status: {enum: [ready, draining, not ready]}
        checks:
          type: object
          description: Each dependency by name, and whether it answers.
          additionalProperties: {type: boolean}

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
