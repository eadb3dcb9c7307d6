paths:
  /rooms/{room_id}/call:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: getCall
      x-permission: read
      tags: [calls]
      summary: Get the call of a room
      description: |
        A room has at most one call. Returns 404 if it has none. WebSocket connections with the `calls` feature receive the same state
        in `call` frames.
      responses:
        "200":
          description: The call.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Call"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: joinCall
      x-permission: write
      tags: [calls]
      summary: Start or join a call
      description: |
        Joins the room's call, or starts one if there is none. Concurrent requests result in one call. Any member can join, but starting
        returns 403 unless the caller may post in the room. Participants then exchange `signal` frames to connect by WebRTC.

        Starting a call counts as a message for slow mode, and can return 429.

        In a direct room or a group, a new call rings the other members for 45 seconds, or until they join or decline. It does not ring
        a member who is in quiet hours, has muted the room or has blocked the caller. A call in a channel never rings.

        A participant is removed 30 seconds after their connection closes. After reconnecting, join again with the new `session_id` and
        the `call_id`: the new session replaces the old one of the same device. Repeating a request only renews the TURN credentials.
        Participants are also removed when they leave the room or are deactivated. Archiving or deleting the room ends the call, and so
        does a block in a direct room.

        Requests are limited to one per second per user, with a burst of 120.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CallJoin"}
            examples:
              start:
                value: {session_id: gw1-42}
              answer:
                value: {session_id: gw1-42, call_id: "18236051738900"}
              meeting:
                value: {session_id: gw1-42, meeting: true}
      responses:
        "200":
          description: The caller is a participant.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/JoinedCall"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "409": {$ref: "#/components/responses/CallFull"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/call/leave:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: leaveCall
      x-permission: write
      tags: [calls]
      summary: Leave a call
      description: |
        Removes one of the caller's sessions from the call, even if its connection has closed. Any other session is ignored. When the last
        participant leaves, the call ends, and the server posts a message of the type `call` as the user who started it.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CallLeave"}
            examples:
              leave:
                value: {session_id: gw1-42}
      responses:
        "204": {description: The caller is not in the call with this session.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/call/decline:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    post:
      operationId: declineCall
      x-permission: write
      tags: [calls]
      summary: Decline a call
      description: |
        Stops the ringing on all devices of the user. The call continues, and the user can still join it. Has no effect if no call rings.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CallDecline"}
            examples:
              decline:
                value: {call_id: "18236051738900"}
      responses:
        "204": {description: The call does not ring for the user.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/calls/relay:
    get:
      operationId: getCallRelay
      x-permission: admin_manage
      tags: [administration]
      summary: Get credentials to test the TURN relay
      description: |
        Returns the STUN and TURN servers that participants receive, with new credentials. The server does not contact them.
      security: [{access_token: []}, {api_key: []}]
      responses:
        "200":
          description: The configured servers.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CallRelay"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}

components:
  responses:
    CallFull:
      description: The call has reached its participant limit.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
            x-properties:
              status: {const: 409}
              code: {const: call_full}
  schemas:
    CallJoin:
      type: object
      required: [session_id]
      properties:
        session_id:
          type: string
          description: From the `welcome` frame of the caller's open connection with the `calls` feature. Any other value returns 422.
        call_id:
          description: Joins only this call, and returns 404 if it has ended. Use it to answer or rejoin, so that no new call starts.
          oneOf: [{$ref: "#/components/schemas/Id"}, {type: "null"}]
        meeting:
          type: [boolean, "null"]
          description: |
            If the request starts a call, makes it an external meeting with a `meeting_url`. Returns 422 unless `meeting_url_template` is
            set. A meeting rings like a call, but has up to 1,000 participants and no ICE servers.
    CallLeave:
      type: object
      required: [session_id]
      properties:
        session_id: {type: string}
    CallDecline:
      type: object
      properties:
        call_id:
          description: Declines only this call. Defaults to the room's current call.
          oneOf: [{$ref: "#/components/schemas/Id"}, {type: "null"}]
    Call:
      type: object
      description: The call of a room.
      required: [call_id, participants]
      properties:
        call_id: {$ref: "#/components/schemas/Id"}
        participants: {$ref: "#/components/schemas/CallParticipants"}
        meeting_url: {type: string, description: The link of an external meeting. Absent for a WebRTC call.}
    JoinedCall:
      type: object
      description: A call and the configuration for its peer connections, assignable to `RTCConfiguration`.
      required: [call_id, participants, ice_servers]
      properties:
        call_id: {$ref: "#/components/schemas/Id"}
        participants: {$ref: "#/components/schemas/CallParticipants"}
        meeting_url: {type: string, description: The link of an external meeting. Absent for a WebRTC call.}
        ice_servers: {$ref: "#/components/schemas/IceServers"}
        ice_transport_policy: {enum: [relay], description: The `iceTransportPolicy` to use. Absent unless `calls.relay-only` is set.}
    CallParticipants:
      type: array
      description: One item per device, in the order of joining.
      items:
        type: object
        description: One connection in a call. A user can join from several devices.
        required: [session_id, user_id]
        properties:
          session_id: {type: string}
          user_id: {$ref: "#/components/schemas/Id"}
    CallRelay:
      type: object
      required: [ice_servers]
      properties:
        ice_servers: {$ref: "#/components/schemas/IceServers"}
    IceServers:
      type: array
      description: The `iceServers` of an `RTCPeerConnection`. Empty unless `calls.stun-urls` or `calls.turn-urls` is set.
      items:
        type: object
        description: A STUN or TURN server, assignable to `RTCIceServer`. TURN credentials expire.
        required: [urls]
        properties:
          urls: {type: array, items: {type: string}}
          username: {type: string, description: "Only for TURN. Unless it is the static `calls.turn-username`, it starts with the Unix time at which the credential expires."}
          credential: {type: string, description: Only for TURN. Valid for `calls.credential-lifetime` unless it is static.}
    CallSummary:
      type: object
      description: Present on the message that the server posts when a call ends. Clients cannot set it. Editing such a message returns 403.
      required: [duration_s, user_ids]
      properties:
        duration_s: {type: integer, format: int64, minimum: 0, description: "How long the call was `active`, in seconds. Ringing does not count."}
        user_ids:
          description: The users who joined, in order.
          type: array
          maxItems: 1000
          items: {$ref: "#/components/schemas/Id"}
        missed: {type: boolean, x-const: true, description: True if only the user who started the call joined it. Otherwise absent.}
