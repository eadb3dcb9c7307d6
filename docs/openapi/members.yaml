paths:
  /rooms/{room_id}/members:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listMembers
      x-permission: read
      tags: [members]
      summary: List room members
      description: Members are sorted by user ID, which is the order in which the accounts were created.
      parameters:
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page of members.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MemberPage"}
              examples:
                page:
                  value:
                    members:
                      - user_id: "18236051738624"
                        username: alice
                        display_name: Alice
                        role: owner
                        joined_at: "2026-04-30T08:15:00.000Z"
                        read_seq: 12
                    next_cursor: "18236051738624"
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/members/{user_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/UserId"
    put:
      operationId: putMember
      x-permission: user_write
      tags: [members]
      summary: Add a member or change a role
      description: |
        The owner and room admins can add members. Only the owner can promote or demote room admins. Setting the role `owner` transfers
        ownership to an existing member, and the previous owner becomes a room admin. Setting a member's current role has no effect and
        returns 204. A role change never changes the member's `sources`.

        With the room setting `members_manage`, other members can also add users, except guests and bots.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MemberRole"}
            examples:
              member:
                value: {role: member}
      responses:
        "204": {description: The user is a member with the requested role.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowedOrBanned"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removeMember
      x-permission: user_write
      tags: [members]
      summary: Remove a member
      description: |
        The owner and room admins can remove members. Only the owner can remove a room admin. Any member can remove themselves, which is
        the same as leaving. The removal applies to the user's open connections before the response is sent. Returns 404 if the user is
        not a member.
      responses:
        "204": {description: The user is no longer a member.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/direct-members/{user_id}:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/UserId"
    put:
      operationId: addDirectMembership
      x-permission: user_write
      tags: [members]
      summary: Make a membership direct
      description: |
        Adds the source `direct`, so that the member stays in the room after leaving their groups. The owner and room admins can do this
        for any member except themselves. Guests receive 403. Returns 404 if the user is not a member. The request body is ignored.
      responses:
        "204": {description: The membership is direct.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: removeDirectMembership
      x-permission: user_write
      tags: [members]
      summary: Make a membership depend on groups
      description: |
        Removes the source `direct`, so that the membership ends with its other sources. Returns 422 if it has no other source.
        Permissions are the same as for removing the member, except that guests receive 403.
      responses:
        "204": {description: The membership is not direct.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  schemas:
    Role:
      description: A member's role in a room, from least to most privileged.
      enum: [member, admin, owner]
    Member:
      type: object
      required: [user_id, username, display_name, role, joined_at, read_seq]
      properties:
        user_id: {$ref: "#/components/schemas/Id"}
        username: {type: string, maxLength: 64, description: The username. Empty for a deleted user.}
        display_name: {$ref: "#/components/schemas/DisplayName"}
        reading: {$ref: "#/components/schemas/Reading"}
        job_title: {$ref: "#/components/schemas/JobTitle"}
        department: {$ref: "#/components/schemas/Department"}
        picture_url: {$ref: "#/components/schemas/PictureUrl"}
        status: {$ref: "#/components/schemas/Status"}
        working_hours: {$ref: "#/components/schemas/WorkingHours"}
        bot: {type: boolean, x-const: true, description: True for a bot. Otherwise absent.}
        deactivated: {type: boolean, x-const: true, description: True if the account is deactivated and cannot read messages. Absent for active and deleted users.}
        role: {$ref: "#/components/schemas/Role"}
        joined_at: {$ref: "#/components/schemas/Timestamp"}
        read_seq: {$ref: "#/components/schemas/Seq"}
        guest: {type: boolean, x-const: true, description: True for a guest. Otherwise absent.}
        external_id: {type: string, description: "The application's ID of the user. Only in a managed room, and only for that user and the backend."}
        data:
          $ref: "#/components/schemas/ApplicationData"
          description: The application's data of the user. Only in a managed room.
        sources:
          type: array
          maxItems: 20
          description: Why the user is a member. The membership ends with its last source. Absent for guests and bots, and if the room has no linked group and the page has only direct members.
          items: {$ref: "#/components/schemas/MembershipSource"}
    MembershipSource:
      type: object
      description: One reason why a user is a member. Only the type `group` has `group_id` and `handle`.
      required: [type]
      properties:
        type:
          enum: [direct, group, sso]
          description: |
            `direct`: the user joined or was added. `group`: the room is linked to one of the user's groups. `sso`: the settings of an
            identity provider map one of the user's groups to the room.
        group_id: {$ref: "#/components/schemas/Id", description: The user group. Present for the type `group`.}
        handle: {type: string, description: The group's handle. Present for the type `group`.}
    MemberPage:
      type: object
      required: [members]
      properties:
        members:
          type: array
          maxItems: 500
          items: {$ref: "#/components/schemas/Member"}
        next_cursor: {type: string, description: The cursor for the next page. Absent on the last page.}
        has_guests: {type: boolean, x-const: true, description: "Present if the room has an active guest, on this page or any other."}
    MemberRole:
      type: object
      required: [role]
      properties:
        role: {enum: [member, admin, owner]}
