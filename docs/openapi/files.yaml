paths:
  /users/me/files:
    get:
      operationId: countOwnFiles
      x-permission: user_read
      tags: [users]
      summary: Get the current user's storage usage
      description: Counts the files that the caller has uploaded to all rooms.
      responses:
        "200":
          description: The current storage usage.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StoredFiles"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/files:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: sendFile
      x-permission: write
      tags: [files]
      summary: Upload a file
      description: |
        Send the raw bytes, or a `multipart/form-data` form with one file part. Then attach the file to a message with `file_ids`. Until
        it is attached, only the uploader can access it. An unattached file is deleted after a day.

        An upload has no overall time limit, but 30 seconds without data returns 408. So does a lasting rate below 1 KB per second.
        The `max_file_size` setting limits the file size.
        `file_quota` and `file_quota_per_person` limit total storage, including uploads in progress. Exceeding any of them returns 413.

        The server detects the file type from the content. It removes GPS locations from the Exif and XMP metadata of images (in any XMP
        namespace) and from the metadata of MP4 and QuickTime videos. It does not remove GPS tracks inside a video stream, tags of other
        video formats, or place names in captions. `size` is the size of the stored file.

        To verify the upload, send `Content-Digest: sha-256=:…:` (RFC 9530). A mismatch returns 422.
      parameters:
        - name: name
          in: query
          description: |
            The file name. Defaults to the `filename` of a multipart form. The server stores the name in Unicode NFC, with these
            changes:

            - Only the last segment of a path is kept.
            - Control characters, including bidirectional controls, are removed.
            - A name longer than 255 characters is shortened before its extension.
            - A blank name, `.` and `..` become `file`.

            A name can contain characters such as `:` or `?`, so sanitize it before you write it to disk.
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
          "*/*":
            schema: {type: string, format: binary}
      responses:
        "201":
          description: The file is stored durably.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/File"}
              examples:
                picture:
                  value: {file_id: "18236051738900", name: 花見.jpg, content_type: image/jpeg, size: 2411724, width: 4032, height: 3024}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/FileTooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    get:
      operationId: listFiles
      x-permission: read
      tags: [files]
      summary: List a room's files
      description: Files are sorted by message, newest first.
      parameters:
        - $ref: "#/components/parameters/Cursor"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
        - $ref: "#/components/parameters/Preview"
      responses:
        "200":
          description: Up to `limit` files.
          content:
            application/json:
              schema:
                type: object
                required: [files]
                properties:
                  files:
                    type: array
                    maxItems: 200
                    items: {$ref: "#/components/schemas/SentFile"}
                  next_cursor: {type: string}
              examples:
                files:
                  value:
                    files:
                      - file_id: "18236051738900"
                        name: 花見.jpg
                        content_type: image/jpeg
                        size: 2411724
                        width: 4032
                        height: 3024
                        seq: 12
                        user_id: "18236051738625"
                        timestamp: "2026-05-01T12:00:00.123Z"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/uploads:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: beginUpload
      x-permission: write
      tags: [files]
      summary: Start a resumable upload
      description: |
        Implements [tus 1.0](https://tus.io/protocols/resumable-upload) with the creation, creation-with-upload, expiration and
        termination extensions. Standard tus clients work unchanged if they send the token in a header.

        Continue the upload at the URL in `Location`, on any server of a cluster. The upload is complete when a response includes
        `Kodama-File-Id`. The file then behaves like one from `POST /rooms/{room_id}/files`.

        An upload expires after a day without new data. The server keeps each user's 200 most recent uploads.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
        - {name: Upload-Length, in: header, required: true, description: The size of the file in bytes., schema: {type: integer, format: int64, minimum: 0}}
        - name: Upload-Metadata
          in: header
          description: Pairs of a key and a Base64 value, separated by commas. The server reads only `filename`.
          schema: {type: string, maxLength: 4096, example: filename YS50eHQ=}
      requestBody:
        content:
          application/offset+octet-stream:
            schema: {type: string, format: binary}
      responses:
        "201":
          description: |
            The upload is created. If `Kodama-File-Id` is present, it is already complete, as is always the case for an empty file.
          headers:
            Location: {schema: {type: string}}
            Upload-Offset: {schema: {type: string}}
            Upload-Expires: {schema: {type: string}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/OtherOffset"}
        "412": {$ref: "#/components/responses/OtherVersion"}
        "413": {$ref: "#/components/responses/FileTooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/uploads/{upload_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - name: upload_id
        in: path
        required: true
        description: The upload ID from the `Location` header. Only the user who started the upload can access it.
        schema: {type: string, example: "18236051738911"}
    head:
      operationId: resumeUpload
      x-permission: write
      tags: [files]
      summary: Get the offset of a resumable upload
      description: |
        `Upload-Offset` is the byte position at which to resume. This request cancels any request that is still writing to the upload,
        because an interrupted connection may not have closed yet.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
      responses:
        "200":
          description: The current offset. If `Kodama-File-Id` is present, the upload is complete.
          headers:
            Upload-Length: {schema: {type: string}}
            Upload-Offset: {schema: {type: string}}
            Upload-Expires: {schema: {type: string}}
        "401": {description: The token is missing or invalid. Responses to `HEAD` have no body.}
        "403": {description: The caller lacks permission.}
        "404": {description: The upload does not exist or is not visible to the caller.}
        "412": {description: The tus version is not supported.}
        "422": {description: The request is invalid.}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {description: An internal server error occurred.}
        "503": {description: The server is temporarily unavailable.}
    get:
      operationId: getUploadedFile
      x-permission: read
      tags: [files]
      summary: Get the result of a resumable upload
      description: |
        Returns the same response as `POST /rooms/{room_id}/files`. Returns 404 until the upload is complete. The result is then
        available for a day.
      responses:
        "200":
          description: The file.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/File"}
              examples:
                picture:
                  value: {file_id: "18236051738900", name: 花見.jpg, content_type: image/jpeg, size: 2411724, width: 4032, height: 3024}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/OtherOffset"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: continueUpload
      x-permission: write
      tags: [files]
      summary: Continue a resumable upload
      description: |
        Appends data at `Upload-Offset`, which must equal the current offset (otherwise 409). Received data is kept even if the request
        is interrupted. After 30 seconds without data, the request returns 408. A newer request replaces an older one that has stalled.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
        - {name: Upload-Offset, in: header, required: true, description: The position of the data in bytes., schema: {type: integer, format: int64, minimum: 0}}
      requestBody:
        content:
          application/offset+octet-stream:
            schema: {type: string, format: binary}
      responses:
        "204":
          description: The data is stored. If `Kodama-File-Id` is present, the upload is complete.
          headers:
            Upload-Offset: {schema: {type: string}}
            Upload-Expires: {schema: {type: string}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/OtherOffset"}
        "412": {$ref: "#/components/responses/OtherVersion"}
        "413": {$ref: "#/components/responses/FileTooLarge"}
        "415": {$ref: "#/components/responses/OtherType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: continueUploadByPost
      x-permission: write
      tags: [files]
      summary: Send an upload request with a method override
      description: For clients behind a proxy that blocks `PATCH`.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
        - {name: X-HTTP-Method-Override, in: header, required: true, description: The intended method., schema: {type: string, enum: [PATCH, HEAD, DELETE]}}
        - {name: Upload-Offset, in: header, description: The position of the data in bytes. Required for `PATCH`., schema: {type: integer, format: int64, minimum: 0}}
      requestBody:
        content:
          application/offset+octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200": {description: The response to `HEAD`.}
        "204": {description: The response to `PATCH` or `DELETE`.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/OtherOffset"}
        "412": {$ref: "#/components/responses/OtherVersion"}
        "413": {$ref: "#/components/responses/FileTooLarge"}
        "415": {$ref: "#/components/responses/OtherType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: endUpload
      x-permission: write
      tags: [files]
      summary: Cancel a resumable upload
      description: Deletes the data received so far. If the upload is already complete, the resulting file is kept.
      parameters:
        - $ref: "#/components/parameters/TusResumable"
      responses:
        "204": {description: The upload is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "412": {$ref: "#/components/responses/OtherVersion"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /files/links:
    post:
      operationId: linkFiles
      x-permission: read
      tags: [files]
      summary: Create signed file URLs
      description: |
        Returns URLs that work without a token, for `img` and `video` elements and for downloads. Each URL is specific to the caller and
        is valid for at least an hour. Requests within the same hour return the same URL, so browsers can cache the file. Files that the
        caller cannot access are omitted.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [file_ids]
              properties:
                file_ids: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/Id"}}
                preview: {type: boolean, description: Also links the files of public channels that the caller may preview.}
            examples:
              one: {value: {file_ids: ["18236051738900"]}}
              preview: {value: {file_ids: ["18236051738900"], preview: true}}
      responses:
        "200":
          description: The signed URLs on this server.
          content:
            application/json:
              schema:
                type: object
                required: [links]
                properties:
                  links:
                    type: array
                    maxItems: 200
                    items:
                      type: object
                      required: [file_id, url, expires_at]
                      properties:
                        file_id: {$ref: "#/components/schemas/Id"}
                        url: {type: string, description: A path on the server or an absolute URL.}
                        preview_url: {type: string, description: The URL of the smallest thumbnail. Its `preview` parameter can be changed to any width in the file's `preview` list.}
                        expires_at: {$ref: "#/components/schemas/Timestamp"}
                        has_transcript: {type: boolean, description: True if the file is a voice message with a stored transcript. Otherwise absent.}
              examples:
                one:
                  value:
                    links:
                      - file_id: "18236051738900"
                        url: /api/v1/files/18236051738900?key=18236051738625.1777644000.q83vEjRWeJCrze8SNFZ4kA
                        expires_at: "2026-05-01T14:00:00.000Z"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /files/{file_id}:
    parameters:
      - name: file_id
        in: path
        required: true
        description: The file ID. A malformed ID returns 404.
        schema: {type: string, example: "18236051738900"}
    get:
      operationId: getFile
      x-permission: public
      tags: [files]
      summary: Download a file
      description: |
        Authenticate with a token, or use a signed URL from `POST /files/links`. Returns the whole file, or a single range if `Range` is
        set.

        Images, audio, video, PDF and plain text are served inline, with a content security policy that blocks scripts. All other types
        are served as downloads. The type is detected from the content, never taken from the uploader.
      security: [{}, {access_token: []}]
      parameters:
        - name: key
          in: query
          description: |
            The signature from a URL returned by `POST /files/links`. Returns 403 after it expires or after the credential that
            requested it is revoked.
          schema: {type: string}
        - name: preview
          in: query
          description: |
            Returns a thumbnail of this width, which must be in the file's `preview` list. The thumbnail is a JPEG, rotated according to
            the camera orientation. For a PDF, it shows the first page.
          schema: {type: integer, format: int64, minimum: 0}
        - name: unjoined
          in: query
          description: Also serves a file of a public channel that the caller may preview. Signed URLs include it where it is needed.
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: The whole file.
          headers:
            ETag: {schema: {type: string}}
            Accept-Ranges: {schema: {type: string, const: bytes}}
          content:
            "*/*":
              schema: {type: string, format: binary}
        "206":
          description: The requested range.
          headers:
            Content-Range: {schema: {type: string}}
          content:
            "*/*":
              schema: {type: string, format: binary}
        "302":
          description: |
            A redirect to the file's storage location, for signed URL requests from clients that can reach it. The target URL is valid
            for at least 30 minutes.
          headers:
            Location: {schema: {type: string, format: uri}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "416": {$ref: "#/components/responses/RangeNotSatisfiable"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: deleteFile
      x-permission: write
      tags: [files]
      summary: Delete an unattached file
      responses:
        "204": {description: The file is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/FileTaken"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/uploads/test:
    post:
      operationId: testVirusScanner
      x-permission: admin_manage
      tags: [administration]
      summary: Test the virus scanner
      description: Scans harmless data with the current `uploads.*` settings, overridden by `values`. Stores nothing.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfigChange"}
            examples:
              saved:
                value: {values: {}}
      responses:
        "200":
          description: The result of the test.
          content:
            application/json:
              schema:
                type: object
                description: The result of a test of the virus scanner.
                required: [ok, detail, reports_limits]
                properties:
                  ok: {type: boolean, description: Whether the scan succeeded.}
                  detail: {type: string, description: What failed and what to check. Empty on success.}
                  reports_limits: {type: boolean, description: "Whether clamd reports files that exceed its limits (`AlertExceedsMax`), instead of passing them."}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/files:
    get:
      operationId: countFiles
      x-permission: admin_read
      tags: [administration]
      summary: Get the server's storage usage
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The current storage usage.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StoredFiles"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  parameters:
    TusResumable:
      name: Tus-Resumable
      in: header
      required: true
      description: The version of the tus protocol.
      schema: {type: string, enum: ["1.0.0"]}
  responses:
    FileTaken:
      description: The file is attached to a message. Delete the message to delete the file.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: taken}
    OtherOffset:
      description: "`Upload-Offset` does not match the current offset, or a newer request has taken over the upload."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: other_offset}
    OtherVersion:
      description: The request does not use tus 1.0.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 412}
              code: {const: other_version}
    OtherType:
      description: The content type must be `application/offset+octet-stream`.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 415}
              code: {const: other_type}
    RangeNotSatisfiable:
      description: The requested range starts beyond the end of the file.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 416}
              code: {const: range_not_satisfiable}
  schemas:
    File:
      type: object
      description: A file that was uploaded to a room.
      required: [file_id, name, content_type, size]
      properties:
        file_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, minLength: 1, maxLength: 255, description: The display name; never a path.}
        content_type: {type: string, description: "The media type, detected from the file's content."}
        size: {type: integer, format: int64, minimum: 0, description: The file size in bytes.}
        width: {type: integer, minimum: 1, description: "The display width in pixels, for visual media."}
        height: {type: integer, minimum: 1}
        duration_ms: {type: integer, format: int64, minimum: 1, description: "The duration in milliseconds. Present for MP4, QuickTime, WebM, Matroska, Ogg, MP3, AAC, FLAC, WAV, AIFF, AU, CAF, AMR, ASF and AVI files."}
        preview:
          type: array
          description: The maximum widths of the available thumbnails, in pixels. An animated PNG, WebP or AVIF image gets none.
          items: {type: integer, minimum: 1}
    SentFile:
      type: object
      description: An entry in a room's file list.
      required: [file_id, name, content_type, size, seq, user_id, timestamp]
      properties:
        file_id: {$ref: "#/components/schemas/Id"}
        name: {type: string, minLength: 1, maxLength: 255}
        content_type: {type: string, description: "The media type, detected from the file's content."}
        size: {type: integer, format: int64, minimum: 0, description: The file size in bytes.}
        width: {type: integer, minimum: 1, description: "The display width in pixels, for visual media."}
        height: {type: integer, minimum: 1}
        duration_ms: {type: integer, format: int64, minimum: 1, description: "The duration in milliseconds. Present for MP4, QuickTime, WebM, Matroska, Ogg, MP3, AAC, FLAC, WAV, AIFF, AU, CAF, AMR, ASF and AVI files."}
        preview:
          type: array
          description: The maximum widths of the available thumbnails, in pixels. An animated PNG, WebP or AVIF image gets none.
          items: {type: integer, minimum: 1}
        seq: {type: integer, format: int64, minimum: 1, description: The `seq` of the message that the file is attached to.}
        user_id: {$ref: "#/components/schemas/Id"}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
    StoredFiles:
      type: object
      required: [files_count, files_bytes]
      properties:
        files_count: {type: integer, format: int64, minimum: 0}
        files_bytes:
          {type: integer, format: int64, minimum: 0, description: The total size in bytes. It excludes generated thumbnails and includes files under a legal hold.}
        quota: {type: integer, format: int64, minimum: 1, description: The storage quota in bytes. Absent if unlimited.}
