paths:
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

components:
  schemas:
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
