paths:
  /push:
    get:
      operationId: getPush
      x-permission: user_read
      tags: [notifications]
      summary: Get the push notification configuration
      responses:
        "200":
          description: The supported subscription types and the VAPID public key for Web Push.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PushOffer"}
              examples:
                browsers:
                  value:
                    kinds: [webpush]
                    vapid_public_key: BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /devices:
    get:
      operationId: listDevices
      x-permission: user_read
      tags: [notifications]
      summary: List devices
      description: Returns the caller's devices that are signed in or subscribed to push notifications, sorted by ID.
      responses:
        "200":
          description: The devices.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Devices"}
              examples:
                two:
                  value:
                    devices:
                      - {device_id: laptop, signed_in_at: "2026-05-01T12:00:00.123Z", push: null}
                      - {device_id: phone-1, signed_in_at: "2026-05-01T12:00:00.123Z", push: fcm}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /devices/{device_id}/push:
    parameters:
      - $ref: "#/components/parameters/DeviceId"
    put:
      operationId: subscribeDevice
      x-permission: user_read_write
      tags: [notifications]
      summary: Subscribe a device to push notifications
      description: |
        Creates or replaces the device's push subscription. The device is notified of messages that none of the user's devices has
        displayed within a few seconds. If another device or user has the same push endpoint or token, that subscription is removed.
        Only a user's 20 most recently subscribed devices are notified.

        The subscription ends when the device's session ends, when the caller unsubscribes, or when the push service reports that the
        device no longer exists.

        A Web Push endpoint must use `https` and have a public address, unless the server's settings allow others. Any other endpoint
        receives no notifications.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PushSubscription"}
            examples:
              browser:
                value:
                  kind: webpush
                  subscription:
                    endpoint: https://push.example.net/push/JzLQ3raZJfFBR0aqvOMsLrt54w4rJUsV
                    keys:
                      p256dh: BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4
                      auth: BTBZMqHH6r4Tts7J_aSIgg
                  language: ja
              android:
                value: {kind: fcm, subscription: {token: "fMEP0vJqS0:APA91bHqX", payload: data}}
      responses:
        "204": {description: The device is subscribed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: unsubscribeDevice
      x-permission: user_write
      tags: [notifications]
      summary: Unsubscribe a device from push notifications
      responses:
        "204": {description: The device is unsubscribed.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications:
    get:
      operationId: getNotificationSettings
      x-permission: user_read
      tags: [notifications]
      summary: Get notification settings
      responses:
        "200":
          description: The caller's default settings, which apply to rooms without an override.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NotificationSettings"}
              examples:
                never_set:
                  value: {level: all, quiet_hours: null}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: putNotificationSettings
      x-permission: user_write
      tags: [notifications]
      summary: Update notification settings
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NotificationSettings"}
            examples:
              nights_off:
                value: {level: mentions, quiet_hours: {from: "22:00", to: "07:00", time_zone: Asia/Tokyo, days: [6, 7]}}
      responses:
        "204": {description: The settings are updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /push/test:
    post:
      operationId: sendTestNotification
      x-permission: user_write
      tags: [notifications]
      summary: Send a test notification
      description: |
        Sends a push notification to each of the caller's subscribed devices, regardless of notification settings, and waits up to 15
        seconds for the push services. It is not retried. Limited to 3 at once, then one every 20 seconds.
      responses:
        "200":
          description: The result for each subscribed device.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TestNotificationResult"}
              examples:
                typical:
                  value: {devices: [{device_id: phone, push: fcm, outcome: accepted}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/messages/{seq}/delivery:
    parameters:
      - $ref: "#/components/parameters/RoomId"
      - $ref: "#/components/parameters/MessageSeq"
    get:
      operationId: getMessageDelivery
      x-permission: user_read
      tags: [notifications]
      summary: Get the delivery report of a message
      description: |
        Explains whether the caller was notified of a message of the last three days, and why.
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MessageDelivery"}
              examples:
                typical:
                  value: {room_id: "5", seq: 12, author_id: "7", stored_at: "2026-05-01T12:00:00.000Z", read: false, status: muted, devices: []}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /admin/users/{user_id}/deliveries:
    parameters:
      - $ref: "#/components/parameters/UserId"
    get:
      operationId: listUserDeliveries
      x-permission: admin_read
      tags: [notifications]
      summary: List a user's delivery reports
      security: [{access_token: []}, {api_key: []}]
      description: |
        Returns the reports of the 20 newest messages that others sent to the user's rooms in the last three days, newest first. With
        `room_id` and `seq`, returns the report of that message. Reports never contain message content.
      parameters:
        - {name: room_id, in: query, description: Only messages of this room., schema: {$ref: "#/components/schemas/RoomRef"}}
        - {name: seq, in: query, description: Only this message. Requires `room_id`., schema: {$ref: "#/components/schemas/Seq"}}
      responses:
        "200":
          description: The reports.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MessageDeliveryList"}
              examples:
                typical:
                  value: {deliveries: [{room_id: "5", seq: 12, author_id: "7", stored_at: "2026-05-01T12:00:00.000Z", read: false, status: muted, devices: []}]}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications/keywords:
    put:
      operationId: putNotificationKeywords
      x-permission: user_write
      tags: [notifications]
      summary: Set notification keywords
      description: |
        Replaces the caller's keywords. Another user's new or edited message that contains one counts as a mention in `GET /mentions`,
        in the room's unread mentions, and for push notifications and email. The message's own `mentions` do not change. The server matches
        shortly after delivery, and then sends a `state` frame with `changed: mentions`.
        Matching ignores case, width, accents and the difference between hiragana and katakana. In scripts with spaces, only whole words
        match. Accents must match in a keyword with `ñ` or a Vietnamese letter, or with at most three letters.
        Keywords that match the same texts are stored once.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [keywords]
              properties:
                keywords: {type: array, maxItems: 50, items: {type: string, minLength: 1, maxLength: 50}}
            examples:
              typical:
                value: {keywords: [deploy, 障害]}
      responses:
        "204": {description: The setting is updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications/pause:
    put:
      operationId: pauseNotifications
      x-permission: user_write
      tags: [notifications]
      summary: Pause notifications
      description: |
        Until the given time, messages cause no push notification and calls do not ring. Email and reminders wait for the end of the pause.
        The time must be at most a year from now. A past time ends the pause.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [until]
              properties:
                until: {type: string, format: date-time}
            examples:
              typical:
                value: {until: "2026-05-01T13:00:00Z"}
      responses:
        "204": {description: The setting is updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    delete:
      operationId: resumeNotifications
      x-permission: user_write
      tags: [notifications]
      summary: Resume notifications
      responses:
        "204": {description: Notifications are not paused.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications/large-channels:
    put:
      operationId: putLargeChannelLevel
      x-permission: user_write
      tags: [notifications]
      summary: Set the notification level for large channels
      description: |
        Sets the level that replaces the caller's level `all` in channels with more than 100 members. A room's own level takes precedence.
        `default` keeps an existing value. Otherwise it stores `mentions`, or `all` if the caller has saved settings with the level `all`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [level]
              properties:
                level: {type: string, enum: [all, mentions, default]}
            examples:
              typical:
                value: {level: mentions}
      responses:
        "204": {description: The setting is updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/notifications/email:
    get:
      operationId: getEmailNotificationSettings
      x-permission: user_read
      tags: [notifications]
      summary: Get email notification settings
      responses:
        "200":
          description: The settings.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EmailNotificationSettings"}
              examples:
                typical:
                  value: {enabled: true, available: true, language: en, language_tag: de, delay_s: 900}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    patch:
      operationId: updateEmailNotificationSettings
      x-permission: user_write
      tags: [notifications]
      summary: Update email notification settings
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EmailNotificationChange"}
            examples:
              japanese:
                value: {enabled: true, language: ja}
      responses:
        "204": {description: The settings are updated.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /users/me/locale:
    put:
      operationId: setLocale
      x-permission: user_write
      tags: [users]
      summary: Report the device's language and time zone
      description: |
        Sets the language of the caller's email. Slack bots read both values in `users.info`. Other users see only the current UTC offset, in
        `GET /users/{user_id}/profile`.
        Call it when either value changes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DeviceLocale"}
            examples:
              tokyo:
                value: {language: ja, time_zone: Asia/Tokyo}
      responses:
        "204": {description: The values are stored.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /email/unsubscribe/{token}:
    parameters:
      - {name: token, in: path, required: true, description: The token from the email's unsubscribe link., schema: {type: string}}
    get:
      operationId: getUnsubscribePage
      x-permission: public
      tags: [notifications]
      summary: Get the unsubscribe page
      description: |
        Changes nothing, because mail scanners open links.
      security: [{}]
      responses:
        "200":
          description: A page that asks for confirmation.
          content:
            text/html:
              schema: {type: string}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    post:
      operationId: unsubscribeFromEmail
      x-permission: public
      tags: [notifications]
      summary: Unsubscribe from email notifications
      description: |
        One-click unsubscribe (RFC 8058). Mail providers send `List-Unsubscribe=One-Click` as a URL-encoded or multipart form. The
        token alone authorizes the request, and the body is ignored.
      security: [{}]
      responses:
        "200":
          description: Email notifications are turned off.
          content:
            text/html:
              schema: {type: string}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/RequestTimeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
  /rooms/{room_id}/notifications:
    parameters:
      - $ref: "#/components/parameters/RoomId"
    get:
      operationId: getRoomNotificationSettings
      x-permission: user_read
      tags: [notifications]
      summary: Get room notification settings
      responses:
        "200":
          description: The caller's notification settings for this room.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RoomNotificationSettings"}
              examples:
                never_set:
                  value: {level: null, muted_until: null}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "500": {$ref: "#/components/responses/Internal"}
        "503": {$ref: "#/components/responses/Busy"}
    put:
      operationId: putRoomNotificationSettings
      x-permission: user_write
      tags: [notifications]
      summary: Update room notification settings
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RoomNotificationSettings"}
            examples:
              muted:
                value: {muted_until: "2026-05-02T06:00:00Z"}
              mentions:
                value: {level: mentions}
      responses:
        "204": {description: The settings are updated.}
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
    PushKind:
      description: |
        The push service:

        - `webpush`: Web Push in a browser.
        - `fcm`: Firebase Cloud Messaging.
        - `apns`: Apple Push Notification service.
        - `webhook`: the operator's own relay server.
        - `log`: the server log.
      enum: [webpush, fcm, apns, webhook, log]
    PushOffer:
      type: object
      required: [kinds, vapid_public_key]
      properties:
        kinds: {type: array, items: {$ref: "#/components/schemas/PushKind"}}
        vapid_public_key: {type: string, description: "The `applicationServerKey` for `PushManager.subscribe`, in base64url."}
    Devices:
      type: object
      required: [devices]
      properties:
        devices:
          type: array
          items:
            type: object
            description: A user's device. `signed_in_at` is null without a session, and `push` without a subscription.
            required: [device_id, signed_in_at, push]
            properties:
              device_id: {$ref: "#/components/schemas/DeviceId"}
              signed_in_at:
                description: When the device signed in. Null if an application backend issues its tokens.
                oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
              push:
                description: The device's push service, or null if it is not subscribed.
                oneOf: [{$ref: "#/components/schemas/PushKind"}, {type: "null"}]
    PushSubscription:
      type: object
      description: A push subscription for a device.
      required: [kind]
      properties:
        kind: {$ref: "#/components/schemas/PushKind"}
        subscription:
          description: |
            For `webpush`, the browser's `PushSubscription` as JSON. For `fcm`, `apns` and `webhook`, the device token, up to 2,048
            ASCII characters. Not required for `log`.
          type: [object, "null"]
          properties:
            endpoint: {type: [string, "null"], maxLength: 2048}
            keys:
              type: [object, "null"]
              properties:
                p256dh: {type: string}
                auth: {type: string}
            token: {type: [string, "null"], maxLength: 2048}
            payload:
              description: |
                The FCM message type. With `notification` (the default), the operating system displays notifications. With `data`, the
                app displays them, and one per room is kept while the device is offline.
              enum: [notification, data, null]
        language:
          description: The language of server-generated text in notifications. A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks.
          type: [string, "null"]
    Notify:
      description: |
        The notification level. `mentions` covers direct messages and messages that contain `@username` or `@all`, ignoring case and
        character width. The longest matching username of a member is used. In a room with more than 500 other members, `@all` counts
        only when a room admin sends it.
      enum: [all, mentions, none]
    NotificationSettings:
      type: object
      required: [level]
      properties:
        level: {$ref: "#/components/schemas/Notify"}
        keywords:
          type: array
          items: {type: string}
          description: Absent if there are none. To change it, use `PUT /users/me/notifications/keywords`.
        paused_until:
          type: string
          format: date-time
          description: Absent unless notifications are paused. To change it, use `PUT /users/me/notifications/pause`.
        large_channel_level:
          type: string
          enum: [all, mentions]
          description: Absent until it is set, which means `all`. To change it, use `PUT /users/me/notifications/large-channels`.
        quiet_hours:
          description: |
            A daily period without notifications. When it ends, the server sends notifications for messages that are still unread.
          type: [object, "null"]
          required: [from, to, time_zone]
          properties:
            from: {type: string, pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"}
            to: {type: string, pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$", description: "The end time. If it is not later than `from`, it falls on the next day."}
            time_zone: {type: string, description: An IANA time zone., examples: [Asia/Tokyo]}
            days:
              description: Days of the week that are also quiet from midnight to midnight, where 1 is Monday.
              type: [array, "null"]
              items: {type: integer, minimum: 1, maximum: 7}
    RoomNotificationSettings:
      type: object
      properties:
        level:
          description: The notification level for this room. Null uses the user's default.
          oneOf: [{$ref: "#/components/schemas/Notify"}, {type: "null"}]
        muted_until:
          description: |
            Mutes the room until this time. Messages sent before then never trigger a notification. Null if the room is not muted.
          oneOf: [{type: string, format: date-time}, {type: "null"}]
    DeviceDelivery:
      type: object
      description: What happened on one device.
      required: [device_id]
      properties:
        device_id: {$ref: "#/components/schemas/DeviceId"}
        client: {type: string, description: "The client of the device's session, as in the list of sessions."}
        push: {$ref: "#/components/schemas/PushKind"}
        received: {type: boolean, description: "True if the device has reported the message as delivered, at any time. Absent if there is no such record."}
        outcome:
          type: string
          enum: [accepted, rejected, gone, unavailable, misconfigured, quiet_hours, pending]
          description: |
            The result of the push notification; absent if there was none. `gone`: the subscription has expired. `unavailable`: the push
            service failed temporarily. `quiet_hours`: it was postponed. `pending`: there is no result yet.
        detail: {type: string, description: "The push service's status code or error, in English."}
        at: {$ref: "#/components/schemas/Timestamp"}
        retry_at: {$ref: "#/components/schemas/Timestamp"}
    TestNotificationResult:
      type: object
      description: The results of a test notification.
      required: [devices]
      properties:
        devices: {type: array, items: {$ref: "#/components/schemas/DeviceDelivery"}}
    MessageDelivery:
      type: object
      description: Whether a user was notified of a message, and why.
      required: [room_id, seq, author_id, stored_at, read, status, devices]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        room_name: {type: string, description: Absent for a room without a name.}
        seq: {$ref: "#/components/schemas/Seq"}
        author_id: {$ref: "#/components/schemas/Id"}
        stored_at: {$ref: "#/components/schemas/Timestamp"}
        read: {type: boolean, description: Whether the user has read the message by now.}
        status:
          type: string
          enum: [sent, failed, pending, quiet_hours, cancelled, expired, shown, read, no_device, own_message, not_member, imported, silent,
                 deleted, blocked, muted, room_off, notifications_off, mentions_only, thread_not_followed, too_old, unknown]
          description: |
            The result, or the rule that suppressed the notification when the message was stored. docs/admin/troubleshooting.md
            explains each value. Treat other values as `unknown`.
        paused_until: {type: string, format: date-time, description: The planned end of the pause that caused the status `notifications_off`.}
        devices: {type: array, items: {$ref: "#/components/schemas/DeviceDelivery"}}
    MessageDeliveryList:
      type: object
      description: Delivery reports, newest first.
      required: [deliveries]
      properties:
        deliveries: {type: array, items: {$ref: "#/components/schemas/MessageDelivery"}}
    EmailNotificationSettings:
      type: object
      description: Email for missed mentions and direct messages.
      required: [enabled, available, language]
      properties:
        enabled: {type: boolean, description: The user's choice. True by default.}
        available: {type: boolean, description: Whether the server sends such email and the account has an address.}
        language: {type: string, enum: [en, ja], description: "`en` for every language but Japanese. Use `language_tag` instead."}
        language_tag: {type: string, description: "The BCP 47 tag of the language. Defaults to that of the newest push subscription, or else English."}
        delay_s: {type: integer, description: How long a message must stay unread. Absent if the server sends no such email.}
    DeviceLocale:
      type: object
      required: [language]
      properties:
        language: {type: string, description: "A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
        time_zone:
          type: string
          description: |
            An IANA time zone. An absent or empty one clears the stored value. One that the server does not know returns 422. To store
            only the language, use `PATCH /users/me/notifications/email`.
    EmailNotificationChange:
      type: object
      description: Absent fields stay unchanged.
      properties:
        enabled: {type: boolean}
        language: {type: string, description: "A BCP 47 tag. The server uses its closest variant, and rejects a language that it lacks."}
