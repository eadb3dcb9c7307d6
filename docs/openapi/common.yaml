components:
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
