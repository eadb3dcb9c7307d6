paths:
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

components:
  parameters:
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
  schemas:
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
