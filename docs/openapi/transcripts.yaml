paths:
  /files/{file_id}/transcript:
    parameters:
      - name: file_id
        in: path
        required: true
        description: The ID of a voice message's file. A malformed ID returns 404.
        schema: {type: string, example: "18236051738900"}
    get:
      operationId: getTranscript
      x-permission: read
      tags: [files]
      summary: Get the transcript of a voice message
      description: |
        Returns the stored transcript to every caller who may download the file, also if no model is connected. It never calls a model,
        and returns 404 if the file has no transcript. `POST /files/links` reports which files have one.
      parameters:
        - &preview
          name: preview
          in: query
          description: Also reads a file of a public channel that the caller may preview.
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: The transcript. Its `status` is always `done`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Transcript"}
              examples:
                done: &done {value: {status: done, text: The delivery is on Friday., host: whisper.example.com}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: transcribeFile
      x-permission: user_read
      tags: [files]
      summary: Transcribe a voice message
      description: |
        Returns the stored transcript. If there is none, the server sends the file to the connected speech model, and stores the result
        for all readers until the message is deleted. It waits about 10 seconds for the model. Repeat the request while the status is `pending`.

        A voice message is a sent audio file that has a duration and whose name starts with `voice-message`. Another file returns 422, and
        a file of more than 25,000,000 bytes returns 413. A forwarded file has its own transcript, and the rules of its new room apply.
        Only a member of the room can make a transcript.

        Fails with the reason `model_not_connected` without a speech model, and with `model_not_allowed` if the caller or the room may not use it.
      parameters:
        - *preview
      responses:
        "200":
          description: The transcript, or the status `pending`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Transcript"}
              examples:
                done: *done
                pending: {value: {status: pending}}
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
    Transcript:
      type: object
      description: The text that a speech model recognized in a voice message. Label it as made by a model.
      required: [status]
      properties:
        status: {enum: [done, pending]}
        text: {type: string, description: "Plain text, never Markdown. Empty if the model found no speech. Absent while pending."}
        host: {type: string, description: The host of the model that made the transcript. Absent while pending.}
