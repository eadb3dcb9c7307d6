paths:
  /auth/assistants:
    get:
      operationId: listAssistants
      x-permission: user_read
      tags: [accounts]
      summary: List MCP tokens
      description: Returns the AI assistants that the caller has authorized with a token or OAuth. The token values are not included.
      responses:
        "200":
          description: The authorized assistants.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Assistants"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: addAssistant
      x-permission: user_read_write
      tags: [accounts]
      summary: Create an MCP token
      description: |
        Authorizes an AI assistant by creating a token that acts for the caller at `POST /mcp` only. The token is returned only once. A
        user can have at most 20.

        The token is valid until it is revoked, by itself or with all of the user's credentials. If it was created with an API key or
        with a token from `POST /admin/tokens`, it also becomes invalid when that key is revoked or that token expires.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedAssistant"}
            examples:
              desk:
                value: {name: Desk}
      responses:
        "201":
          description: The assistant, with its token.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AddedAssistant"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/assistants/{assistant_id}:
    parameters:
      - name: assistant_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    delete:
      operationId: removeAssistant
      x-permission: user_write
      tags: [accounts]
      summary: Revoke an MCP token
      description: Removes the AI assistant and invalidates its token.
      responses:
        "204": {description: The token is revoked.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /auth/consents/{request}:
    parameters:
      - name: request
        in: path
        required: true
        description: The last path segment of the consent page to which `GET /oauth/authorize` redirects.
        schema: {type: string}
    get:
      operationId: getMcpConsent
      x-permission: user_read
      tags: [accounts]
      summary: Get an OAuth authorization request
      description: |
        Returns the details that the consent page shows. Returns 404, with the reason in `detail`, if the client or its redirect URI
        cannot be verified.
      responses:
        "200":
          description: The request.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/McpConsent"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: approveMcpConsent
      x-permission: user_read_write
      tags: [accounts]
      summary: Approve an OAuth authorization request
      description: |
        Creates a grant, which is listed and revoked like an MCP token and counts towards the same limit. Returns 422 if the request
        has an `error`, the scope is wider than requested, or the limit is reached.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [scope]
              properties:
                scope: {$ref: "#/components/schemas/McpScope"}
            examples:
              read:
                value: {scope: read}
      responses:
        "201":
          description: The grant is created.
          content:
            application/json:
              schema:
                type: object
                required: [redirect_url]
                properties:
                  redirect_url: {type: string, description: The client's redirect URI with the authorization code.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /mcp:
    post:
      operationId: askAsAssistant
      x-permission: public
      tags: [messages]
      summary: Send an MCP request
      description: |
        Implements the Model Context Protocol (MCP) over streamable HTTP. The server supports the stateless revision 2026-07-28, and
        revisions 2024-11-05 through 2025-11-25 without sessions.

        The tools search and read messages, list conversations and users, and send messages. Each tool behaves like the corresponding
        operation of this API and has the permissions of the token's user.

        Send an OAuth access token or a token from `POST /auth/assistants` in `Authorization: Bearer`. The `WWW-Authenticate` header
        of a 401 response links to the OAuth metadata. A tool that the token's scope does not allow returns 403, as does an `Origin`
        that `http.allowed-origins` does not allow.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
            examples:
              tools:
                value: {jsonrpc: "2.0", id: 1, method: tools/list}
      responses:
        "200":
          description: A JSON-RPC response.
          content:
            application/json:
              schema: {type: object}
        "202": {description: The message is accepted and needs no response.}
        "400":
          description: A JSON-RPC error for a malformed message, or for headers that contradict the body.
          content:
            application/json:
              schema: {type: object}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404":
          description: The JSON-RPC method does not exist.
          content:
            application/json:
              schema: {type: object}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    Assistant:
      type: object
      description: An MCP client, such as an AI assistant, that acts on a user's behalf.
      required: [assistant_id, name, created_at]
      properties:
        assistant_id: {$ref: "#/components/schemas/Id"}
        name: {type: string}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        used_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the token was last used, accurate to the hour. Absent if it has never been used.
        expires_at:
          $ref: "#/components/schemas/Timestamp"
          description: When the token expires. Present for an OAuth grant, and if it was created with a token from `POST /admin/tokens`.
        scope:
          $ref: "#/components/schemas/McpScope"
          description: Present for an OAuth grant. Other tokens can read and write.
        redirect_host: {type: string, description: The host that received an OAuth grant.}
    McpScope:
      type: string
      enum: [read, write]
      description: The tools that an MCP client may call. `write` includes `read`.
    McpConsent:
      type: object
      description: An OAuth authorization request that awaits the user's decision.
      required: [client_name, redirect_host, loopback, cancel_url]
      properties:
        client_name: {type: string, description: Chosen by the client and not verified.}
        client_host: {type: string, description: The host of the client ID metadata document. Absent for a registered client.}
        redirect_host: {type: string}
        loopback: {type: boolean, description: Whether the redirect leads to the user's own device.}
        scope:
          $ref: "#/components/schemas/McpScope"
          description: The widest scope that can be granted. Absent if there is an `error`.
        error: {type: string, description: Why the request cannot be approved.}
        cancel_url: {type: string, description: The client's redirect URI with the error or with `access_denied`.}
    AddedAssistant:
      type: object
      description: A new MCP client. The token is returned only once.
      required: [assistant_id, name, token, url, created_at]
      properties:
        assistant_id: {$ref: "#/components/schemas/Id"}
        name: {type: string}
        token: {type: string}
        url: {type: string, description: The URL of the MCP endpoint.}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        expires_at: {$ref: "#/components/schemas/Timestamp"}
    Assistants:
      type: object
      required: [assistants]
      properties:
        assistants:
          type: array
          items: {$ref: "#/components/schemas/Assistant"}
    WantedAssistant:
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 64}
