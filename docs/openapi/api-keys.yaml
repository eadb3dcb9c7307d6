paths:
  /admin/api-keys:
    get:
      operationId: listApiKeys
      x-permission: admin_read
      tags: [administration]
      summary: List API keys
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: All stored keys without their secrets, newest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ApiKeyList"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: createApiKey
      x-permission: admin_manage
      tags: [administration]
      summary: Create an API key
      description: Requires an administrator's session or the key in the `api-key` setting. Stored keys and issued tokens receive 403.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ApiKeyRequest"}
            examples:
              expiring:
                value: {name: provisioning, rights: [manage], expires_in: 7776000}
      responses:
        "201":
          description: The new key. No other response contains `key`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CreatedApiKey"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/ApiKeyNameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/api-keys/{key_id}:
    parameters:
      - {name: key_id, in: path, required: true, schema: {type: string, example: "900007"}}
    delete:
      operationId: revokeApiKey
      x-permission: admin_manage
      tags: [administration]
      summary: Revoke an API key
      description: Also ends the access tokens, invitations and links that the key issued.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The key is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    ApiKeyNameTaken:
      description: An active API key has this name.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: taken}
  schemas:
    ApiKeyRequest:
      type: object
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z0-9._-]{1,64}$", description: Unique among the active keys. `configured` is reserved.}
        rights: {type: array, minItems: 1, items: {enum: [read, write, manage]}, description: The default is all three.}
        expires_in:
          type: integer
          minimum: 1
          maximum: 315360000
          description: The lifetime in seconds. `api-keys.max-lifetime` is the default and the limit. Without either, the key does not expire.
    ApiKey:
      type: object
      required: [key_id, name, rights, state, created_at]
      properties:
        key_id: {type: string}
        name: {type: string}
        rights: {type: array, items: {enum: [read, write, manage]}}
        state: {enum: [active, expired, revoked]}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp", description: The earlier of the key's own expiry and the end of the maximum lifetime.}
        revoked_at: {$ref: "#/components/schemas/Timestamp"}
    CreatedApiKey:
      type: object
      required: [key_id, name, rights, state, created_at, key]
      properties:
        key_id: {type: string}
        name: {type: string}
        rights: {type: array, items: {enum: [read, write, manage]}}
        state: {type: string, const: active}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
        key: {type: string, description: The secret.}
    ApiKeyList:
      type: object
      required: [api_keys, has_configured_key]
      properties:
        api_keys: {type: array, items: {$ref: "#/components/schemas/ApiKey"}, description: Newest first.}
        has_configured_key: {type: boolean, description: Whether the `api-key` setting defines a key. It is not listed and does not expire.}
        max_lifetime_s: {type: integer, format: int64, description: The value of `api-keys.max-lifetime` in seconds. Absent if there is no limit.}
