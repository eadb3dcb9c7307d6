paths:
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

components:
  schemas:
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
