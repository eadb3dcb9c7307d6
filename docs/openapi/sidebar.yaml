paths:
  /users/me/sidebar:
    get:
      operationId: getSidebar
      x-permission: user_read
      tags: [rooms]
      summary: Get the sidebar
      description: |
        Returns the caller's favorites and sidebar sections.
      responses:
        "200":
          description: The sidebar.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Sidebar"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: replaceSidebar
      x-permission: user_write
      tags: [rooms]
      summary: Replace the sidebar
      description: |
        Send the current `rev`. The server increments it, drops rooms that the caller is not a member of, and sends a `sidebar` frame to
        the caller's connections.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Sidebar"}
            examples:
              typical:
                value: {rev: 0, sections: [{name: Projects, room_ids: ["18236051738700"]}], favorites: []}
      responses:
        "200":
          description: The stored sidebar.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Sidebar"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/SidebarChanged"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    SidebarChanged:
      description: Another device changed the sidebar. Fetch it and apply the change again.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: changed}
  schemas:
    Sidebar:
      type: object
      description: A user's arrangement of the room list, shared by all of their devices.
      required: [rev, sections, favorites]
      properties:
        rev: {type: integer, format: int64, minimum: 0, description: The sidebar's revision. It starts at 0.}
        sections:
          type: array
          maxItems: 50
          items:
            type: object
            required: [name, room_ids]
            properties:
              name: {type: string, minLength: 1}
              room_ids: {type: array, items: {$ref: "#/components/schemas/RoomRef"}}
              collapsed: {type: [boolean, "null"], default: false}
        favorites: {type: array, description: The IDs of the favorite rooms., items: {$ref: "#/components/schemas/RoomRef"}}
