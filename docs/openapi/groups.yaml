paths:
  /groups:
    get:
      operationId: listGroups
      x-permission: user_read
      tags: [groups]
      summary: List user groups
      description: |
        Returns the groups whose handle or name contains the query. Guests receive 403.
      parameters:
        - $ref: "#/components/parameters/Query"
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of groups.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GroupPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /groups/{group_id}/members:
    parameters:
      - $ref: "#/components/parameters/GroupId"
    get:
      operationId: listGroupMembers
      x-permission: user_read
      tags: [groups]
      summary: List the members of a user group
      description: |
        Guests receive 403.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of members.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/groups:
    get:
      operationId: listOwnGroups
      x-permission: user_read
      tags: [groups]
      summary: List the caller's user groups
      description: |
        Use this list to highlight group mentions. It has no `room_ids` and is empty for guests.
      responses:
        "200":
          description: The caller's groups.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GroupPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/groups:
    get:
      operationId: listGroupsAsAdmin
      x-permission: admin_read
      tags: [groups]
      summary: List user groups as an administrator
      description: |
        The same as `GET /groups`, but also available to API keys.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - $ref: "#/components/parameters/Query"
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of groups.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GroupPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: createGroup
      x-permission: admin_manage
      tags: [groups]
      summary: Create a user group
      description: |
        Handles share the rules and the namespace of usernames. The handles `all` and `here` return 422, as do direct rooms in `room_ids`.

        Within 5 seconds, the server adds the group's members to its rooms, except where they are banned. A member who then leaves a room is
        not added again. When the membership, the group or its link to the room ends, the server removes the user from the room, unless they
        also joined it, were added manually or are in it through another group. This applies to every role. If the owner is removed,
        ownership passes on as when the owner leaves.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/GroupRequest"}
            examples:
              short:
                value: {handle: design, name: Design team}
              rooms:
                value: {handle: support, name: Support, room_ids: ["18236051738700"]}
      responses:
        "201":
          description: The new group.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Group"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/groups/{group_id}:
    parameters:
      - $ref: "#/components/parameters/GroupId"
    patch:
      operationId: updateGroup
      x-permission: admin_manage
      tags: [groups]
      summary: Update a user group
      description: |
        Omitted fields are unchanged.
      security: [{access_token: []}, {api_key: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/GroupUpdate"}
            examples:
              name:
                value: {name: Product design}
      responses:
        "200":
          description: The updated group.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Group"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/UsernameTaken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: deleteGroup
      x-permission: admin_manage
      tags: [groups]
      summary: Delete a user group
      description: |
        Members are removed from the rooms that they were in only through this group.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The group is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/groups/{group_id}/members:
    parameters:
      - $ref: "#/components/parameters/GroupId"
    get:
      operationId: listGroupMembersAsAdmin
      x-permission: admin_read
      tags: [groups]
      summary: List the members of a user group as an administrator
      description: |
        The same as `GET /groups/{group_id}/members`, but also available to API keys.
      security: [{access_token: []}, {api_key: []}]
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of members.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserPage"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/groups/{group_id}/members/{user_id}:
    parameters:
      - $ref: "#/components/parameters/GroupId"
      - $ref: "#/components/parameters/UserId"
    put:
      operationId: addGroupMember
      x-permission: admin_manage
      tags: [groups]
      summary: Add a user to a user group
      description: |
        The group's `source` must be `local`. Adding a member again has no effect.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The user is a member.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/Managed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removeGroupMember
      x-permission: admin_manage
      tags: [groups]
      summary: Remove a user from a user group
      description: |
        The group's `source` must be `local`.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "204": {description: The user is not a member.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Managed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  parameters:
    GroupId:
      name: group_id
      in: path
      required: true
      description: The group ID. A malformed ID is treated like a group that does not exist.
      schema: {type: string, example: "18236051738800"}
  schemas:
    Group:
      type: object
      description: A named set of users that can be mentioned with `@handle`.
      required: [group_id, handle, name, members_count, source]
      properties:
        group_id: {$ref: "#/components/schemas/Id"}
        handle: {$ref: "#/components/schemas/Username"}
        name: {type: string}
        members_count: {type: integer, minimum: 0}
        room_ids: {type: array, items: {$ref: "#/components/schemas/Id"}, description: The rooms that members are added to. Only for administrators.}
        source: {enum: [local, ldap, scim, openid], description: Where the members are managed.}
    GroupRequest:
      type: object
      required: [handle, name]
      properties:
        handle: {$ref: "#/components/schemas/Username"}
        name: {type: string, minLength: 1, maxLength: 256}
        room_ids: {type: [array, "null"], maxItems: 1000, items: {$ref: "#/components/schemas/RoomRef"}, description: The rooms to add the members to.}
    GroupUpdate:
      type: object
      properties:
        handle:
          oneOf: [{$ref: "#/components/schemas/Username"}, {type: "null"}]
        name: {type: [string, "null"], minLength: 1, maxLength: 256}
        room_ids: {type: [array, "null"], maxItems: 1000, items: {$ref: "#/components/schemas/RoomRef"}, description: Replaces the list of rooms.}
    GroupPage:
      type: object
      required: [groups]
      properties:
        groups: {type: array, items: {$ref: "#/components/schemas/Group"}}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
