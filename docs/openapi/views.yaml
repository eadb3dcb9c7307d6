paths:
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

components:
  parameters:
    ViewId:
      name: view_id
      in: path
      required: true
      description: The ID of one of the caller's views.
      schema: {type: string, example: "18236051738900"}
  responses:
    ViewChanged:
      description: The view has another version, is covered by another view, or is being submitted. Nothing was sent to the bot.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: changed}
  schemas:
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
