paths:
  /rooms/{room_id}/outgoing-webhooks:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get: &listOutgoingWebhooks
      operationId: listOutgoingWebhooks
      x-permission: user_read
      tags: [rooms]
      summary: List outgoing webhooks
      description: Requires the room owner or a room admin. Other members can use `GET /rooms/{room_id}/integrations`.
      responses:
        "200":
          description: The outgoing webhooks.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Listeners"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post: &createOutgoingWebhook
      operationId: createOutgoingWebhook
      x-permission: user_read_write
      tags: [rooms]
      summary: Create an outgoing webhook
      description: |
        The server posts each subsequent new or changed message to the URL as `{"type", "timestamp", "data"}`:

        - `type` is `message.created` or `message.changed`.
        - `timestamp` is when the message was sent or changed.
        - `data` is the message, in the format of `GET /rooms/{room_id}/messages`.

        Events are delivered in room order, at least once. They are signed with `secret` according to [Standard
        Webhooks](https://www.standardwebhooks.com). The secret is returned only once.

        A delivery fails if the status is not 2xx, or if no response arrives within 10 seconds. The server retries
        for a day and honors `Retry-After`, and later events wait. The event is then skipped and listed as a failed delivery.

        The caller becomes the webhook's owner. The webhook is paused if the receiver returns 410 or the owner loses access. A
        non-public address must be listed in `outbound.allowed-networks`. A room can have at most 20 outgoing webhooks.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WantedListener"}
            examples:
              archive:
                value: {url: "https://archive.example/hooks/chat"}
      responses:
        "201":
          description: The outgoing webhook, with its secret.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AddedListener"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/listeners:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      <<: *listOutgoingWebhooks
      operationId: listListeners
      deprecated: true
      description: Deprecated alias of `GET /rooms/{room_id}/outgoing-webhooks`.
    post:
      <<: *createOutgoingWebhook
      operationId: addListener
      deprecated: true
      description: Deprecated alias of `POST /rooms/{room_id}/outgoing-webhooks`.
  /rooms/{room_id}/outgoing-webhooks/{listener_id}:
    parameters: &outgoingWebhookParameters
      - $ref: "#/components/parameters/RoomId"
      - name: listener_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    delete: &deleteOutgoingWebhook
      operationId: deleteOutgoingWebhook
      x-permission: user_write
      tags: [rooms]
      summary: Delete an outgoing webhook
      responses:
        "204": {description: The outgoing webhook is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/listeners/{listener_id}:
    parameters: *outgoingWebhookParameters
    delete:
      <<: *deleteOutgoingWebhook
      operationId: removeListener
      deprecated: true
      description: Deprecated alias of `DELETE /rooms/{room_id}/outgoing-webhooks/{listener_id}`.
  /rooms/{room_id}/outgoing-webhooks/{listener_id}/confirm:
    parameters: *outgoingWebhookParameters
    post: &confirmOutgoingWebhook
      operationId: confirmOutgoingWebhook
      x-permission: user_read_write
      tags: [rooms]
      summary: Confirm an outgoing webhook
      description: |
        Makes the caller the webhook's owner. Requires the room owner or a room admin. A paused webhook resumes where it stopped, so it
        also receives the messages sent during the pause. The URL and secret are unchanged. The audit log records `listener_confirmed`.
        The request body is ignored.
      responses:
        "204": {description: The webhook is active and belongs to the caller.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/listeners/{listener_id}/confirm:
    parameters: *outgoingWebhookParameters
    post:
      <<: *confirmOutgoingWebhook
      operationId: confirmListener
      deprecated: true
      description: Deprecated alias of `POST /rooms/{room_id}/outgoing-webhooks/{listener_id}/confirm`.
  /rooms/{room_id}/integrations:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: listIntegrations
      x-permission: user_read
      tags: [rooms]
      summary: List a room's integrations
      description: Shows any member whether the room has outgoing webhooks. The response contains no URLs or secrets.
      responses:
        "200":
          description: The room's outgoing webhooks.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Integrations"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/outgoing-webhooks/{listener_id}/failed-deliveries:
    parameters: *outgoingWebhookParameters
    get: &listFailedDeliveries
      operationId: listFailedDeliveries
      x-permission: user_read
      tags: [rooms]
      summary: List failed deliveries
      description: Returns the events that were skipped after a day of retries, limited to the first 1,000 from the last 30 days.
      responses:
        "200":
          description: The skipped events and their errors.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Untold"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post: &retryFailedDeliveries
      operationId: retryFailedDeliveries
      x-permission: user_write
      tags: [rooms]
      summary: Retry failed deliveries
      responses:
        "204": {description: The events are queued. A paused webhook receives them after it is confirmed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/listeners/{listener_id}/untold:
    parameters: *outgoingWebhookParameters
    get:
      <<: *listFailedDeliveries
      operationId: listUntold
      deprecated: true
      description: Deprecated alias of `GET /rooms/{room_id}/outgoing-webhooks/{listener_id}/failed-deliveries`.
    post:
      <<: *retryFailedDeliveries
      operationId: tellAgain
      deprecated: true
      description: Deprecated alias of `POST /rooms/{room_id}/outgoing-webhooks/{listener_id}/failed-deliveries`.

components:
  schemas:
    Listener:
      type: object
      description: An outgoing webhook, as room admins see it.
      required: [listener_id, url, user_id, created_at, untold]
      properties:
        listener_id: {$ref: "#/components/schemas/Id"}
        url: {type: string}
        user_id:
          $ref: "#/components/schemas/Id"
          description: The owner, who created the webhook or last confirmed it.
        created_at: {$ref: "#/components/schemas/Timestamp"}
        error: {type: string, description: Why the last delivery failed. Absent after a successful delivery.}
        untold: {type: integer, minimum: 0, description: The number of events that were skipped after a day of retries.}
        paused: {$ref: "#/components/schemas/ListenerPause"}
    ListenerPause:
      type: string
      description: |
        Why an outgoing webhook is paused until a room admin confirms it. Absent while it is active. Later versions may add reasons.

        - `owner_lost_access`: its owner left the room, was removed from it, lost the room admin role, became a guest, or was deactivated or deleted.
        - `gone`: the receiver returned 410.
    Integrations:
      type: object
      description: The integrations of a room, as every member can see them.
      required: [outgoing_webhooks]
      properties:
        outgoing_webhooks:
          type: array
          items:
            type: object
            description: An outgoing webhook, as every member of the room sees it.
            required: [listener_id, user_id, created_at]
            properties:
              listener_id: {$ref: "#/components/schemas/Id"}
              user_id:
                $ref: "#/components/schemas/Id"
                description: The owner, who created the webhook or last confirmed it.
              created_at: {$ref: "#/components/schemas/Timestamp"}
              paused: {$ref: "#/components/schemas/ListenerPause"}
    AddedListener:
      type: object
      description: A new outgoing webhook. The signing secret is returned only once.
      required: [listener_id, url, secret, user_id, created_at, untold]
      properties:
        listener_id: {$ref: "#/components/schemas/Id"}
        url: {type: string}
        secret: {type: string, pattern: "^whsec_"}
        user_id: {$ref: "#/components/schemas/Id"}
        created_at: {$ref: "#/components/schemas/Timestamp"}
        untold: {type: integer, const: 0}
    Listeners:
      type: object
      required: [listeners]
      properties:
        listeners:
          type: array
          items: {$ref: "#/components/schemas/Listener"}
    WantedListener:
      type: object
      required: [url]
      properties:
        url: {type: string, maxLength: 2000}
    Untold:
      type: object
      required: [untold]
      properties:
        untold:
          type: array
          items:
            type: object
            description: An event that could not be delivered within a day. `rev` is 0 for a new message.
            required: [seq, rev, given_up_at, error, again]
            properties:
              seq: {type: integer, format: int64, minimum: 1}
              rev: {type: integer, format: int64, minimum: 0, description: "The revision of the change, or 0 for a new message."}
              given_up_at: {$ref: "#/components/schemas/Timestamp"}
              error: {type: string}
              again: {type: boolean, description: Whether the event is queued for redelivery.}
