paths:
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

components:
  schemas:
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
