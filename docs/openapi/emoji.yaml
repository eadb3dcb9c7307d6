paths:
  /emoji:
    get:
      operationId: listEmoji
      x-permission: read
      tags: [files]
      summary: List custom emoji
      description: |
        Returns custom emoji sorted by name. Users write `:name:` in messages and reactions. If the emoji is deleted, the text `:name:`
        is shown instead.
      responses:
        "200":
          description: All custom emoji.
          content:
            application/json:
              schema:
                type: object
                required: [emoji]
                properties:
                  emoji:
                    type: array
                    description: Sorted by name.
                    items: {$ref: "#/components/schemas/Emoji"}
                  may_add: {type: boolean, x-const: true, description: Present if the caller can add custom emoji.}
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
          The emoji name: 2 to 30 letters or digits of any script, `_`, `+` or `-`, including at least one letter. Uppercase letters are
          converted to lowercase, and full-width characters to half-width.
        schema: {type: string}
    put:
      operationId: putEmoji
      x-permission: user_write
      tags: [files]
      summary: Add or replace a custom emoji
      description: |
        Send a PNG, JPEG, WebP or GIF image of at most 256 KiB as the request body. The server detects the format from the content,
        scales the image down and removes its metadata. Animation is preserved. An animated image larger than 512 pixels on a side
        returns 413.

        The `emoji` setting controls whether users other than administrators can add emoji. Users can change only their own emoji
        (otherwise 403), and administrators can change any. A server can have at most 2,000 custom emoji.
      requestBody:
        required: true
        content:
          "image/*":
            schema: {type: string, format: binary}
      responses:
        "200":
          description: The custom emoji.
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
      summary: Delete a custom emoji
      responses:
        "204": {description: The emoji is deleted or did not exist.}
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
      summary: Get a custom emoji image
      description: Returns the image for use in an `img` element. No token is required. Returns 404 after the image is replaced.
      security: []
      responses:
        "200":
          description: The emoji image.
          headers:
            Cache-Control: {schema: {type: string, const: "private, max-age=31536000, immutable"}}
          content:
            "image/*":
              schema: {type: string, format: binary}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    Emoji:
      type: object
      required: [name, url, user_id]
      properties:
        name: {type: string, minLength: 2, maxLength: 30, description: "The emoji name, without the colons."}
        url: {type: string, description: "The image URL, for use in an `img` element. It needs no token and changes when the image is replaced."}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The user who added the emoji. The user may have been deleted.
