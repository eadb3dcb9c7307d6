paths:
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
  schemas:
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
