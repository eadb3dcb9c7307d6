paths:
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

components:
  schemas:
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
