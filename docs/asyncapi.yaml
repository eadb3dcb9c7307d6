asyncapi: 3.0.0
info:
  title: Kodama WebSocket API
  version: 0.6.0-SNAPSHOT
  license:
    name: Apache-2.0
  description: |
    Use the WebSocket API to send and receive messages, presence and live events in real time. Accounts, rooms and message history are
    managed through the HTTP API, which is described in `docs/openapi.yaml`.

    This specification is tested against the server. It lists exactly the frames, error codes and close codes that the server uses.

    The rates, sizes and timeouts below are defaults. See `docs/reference/settings.md`.

    Where WebSocket is blocked, HTTP long polling carries the same frames. See `docs/develop/long-polling.md`.

    ## Frame format

    All frames are UTF-8 text frames. A client frame contains one JSON object of at most 256 KiB. Fragmented messages are accepted up to
    the same size. A server frame contains one JSON object or, if `hello` set `"batch": true`, one or more objects separated by `\n`.
    Compression is not supported.

    Unknown fields are ignored, up to a nesting depth of 32. Duplicate fields are not allowed. An optional field that is `null` is
    treated as omitted.

    If a frame is not a JSON object, has an unknown `type` or has an invalid field, the server replies with a `bad_request`
    error that names the field, changes nothing and keeps the connection open. The error includes the `client_id` if it could be parsed.
    Other errors include the ID of the room that the frame referred to. A malformed `room_id` or `call_id` has the same `code` as an
    unknown one.

    ## Connecting and authenticating

    The client must send `hello` as its first frame, within 10 seconds. Otherwise, the server closes the connection with code 4401. If
    it received an invalid frame, it first sends an `error` with the reason. The client does not have to wait for `welcome`: frames sent
    after `hello` are processed right after it.

    The token identifies the user, and `device_id` identifies the device. One session can serve several devices. If the same device
    connects again, to any server, its previous connection is closed with code 4409. A user can have 20 devices connected at once.
    Another device receives a `rate_limited` error and is closed with code 1013.

    After `welcome`, the connection receives every new message in all of the user's rooms. Each room's messages arrive in `seq`
    (sequence number) order, starting after the `last_seq` in `welcome`. Use `sync` to fetch the messages up to `last_seq`, and none are
    missed. If the client sees a gap in `seq`, it must fetch the missing messages with `sync`.

    To renew authentication before the token expires, send another `hello` with a new token for the same user and device. The server
    replies with a `welcome` that contains the current positions, and keeps the options of the first `hello`. A `hello` that turns on
    `changes`, `people`, `epoch` or another feature is rejected with `bad_request`. Any other token closes the connection with code 4401.
    So does an expired token or a revoked session.

    ## Sending messages

    The server replies to each `send` with an `ack` or an `error` that has the same `client_id`. After `ack`, the message is durable.
    Retry a `send` with the same `client_id` until it is acknowledged. The message is stored only once. The errors `busy` and
    `rate_limited` include `retry_after_ms`.

    Several sends can be in flight at once. Messages that one connection sends to one room are assigned their `seq` in the order sent.
    In rare cases, an acknowledged message is rejected afterward: if its sender was removed from the room just before it was accepted,
    the server sends a `not_member` error with its `client_id`.

    The sender's devices receive the message like all other members, and can recognize it by `client_id`. `ack` and `error` echo the
    `client_id` unchanged, but messages contain it in lowercase. If your platform generates uppercase UUIDs, convert them to lowercase
    or compare them case-insensitively.

    A message can quote another message (`quote_seq`) or be a reply in a thread (`thread_seq`). A thread reply appears in the room's
    main timeline only if `in_room` is set. The referenced message must exist in the room, or the server replies with `bad_request`. If
    the quoted message is deleted before the reply is stored, the reply is stored without the quote. A retry of an acknowledged message
    is always acknowledged, regardless of the message that it references.

    `@username` mentions a member, and `@all` mentions all members. In a room with more than 500 other members, only room admins can use
    `@all`, and other users receive `bad_request`.
    The same limit applies to `@here` and to the `@handle` of a user group, which appear in `group_mentions`.

    ## Moderation and guests

    Moderation rules apply within a second and are checked before the `ack`. An accepted `client_id` stays accepted.

    | Rule | Error |
    |---|---|
    | Slow mode | `not_allowed` with `retry_after_ms`. The wait applies to this room only, so keep sending to other rooms. |
    | Either user of a direct room has blocked the other | `not_allowed` |
    | A member sends to an announcement room, except a thread reply without `in_room` | `not_allowed` |
    | The content, the forwarded text or a poll option contains a blocked word | `bad_request` |
    | A banned user watches the channel | `not_allowed` |

    A guest sees only their own rooms and the current members of those rooms. In `watch`, presence and `people` frames, other users and
    channels behave as if they did not exist.

    ## Message changes

    A message's `seq` never changes. Edits, deletions, reactions, pins, votes and confirmations (all made over HTTP), link previews and
    thread replies give the message the room's next revision number, `rev`. Of two versions of a message, the one with the higher
    `rev` is current.

    If `hello` set `"changes": true`, the connection receives `changes` frames. A change never arrives before the message that it
    applies to. Other connections see changes the next time they read the history. In a room with 500 or more members online, a
    connection with the `focus` feature that does not focus the room may receive a change about three seconds later.

    - If the client's revision is lower than the frame's `after_rev`, fetch the missing changes with `sync_changes`.
    - If the client's revision is at or above the frame's `rev`, ignore the frame.
    - After a reconnect, send `sync_changes` with the last known revision.
    - An `unknown_rev` error means that the room has not reached that revision, because a backup was restored. Reload the room.

    ## Restores

    After a restore of the database, or a failover that lost commits, a `seq` or `rev` can stand for other content. An *epoch* is the period
    between two restarts, failovers or restores of the database.

    1. Store the `epoch` with your positions, and send it in `hello`. Send `"0"` if you have none.
    2. If the epoch has changed, the first `welcome` has `surviving_rooms`. An open connection receives an `epoch` frame instead, or is
       closed with 1012 if its gateway has delivered anything that is lost.
    3. Reload each room in which you hold a higher `seq` or `rev` than has survived, or every room if `epoch_lost` is set. Continue from the
       lower of the two positions. Other rooms need no request.
    4. Store the new epoch.

    ## Profile updates

    If `hello` set `"people": true`, the connection receives a `people` frame within a second of a change to any user's name, avatar,
    status or other profile field. The frame contains the complete new profiles. After a reconnect, reload the profiles that the client
    displays.

    If `hello` also lists `profiles` in `features`, the connection receives only the changes of its own user and of watched users:
    those in its last `watch_presence` frame, and those added with `watch_profiles`. Watch every user whose profile the client keeps.

    - After each `welcome`, fetch the earlier changes with `GET /profile-changes`, and send both lists again.
    - If a newly watched user has changed since the connection opened, the server sends that profile at once. A profile can therefore
      be fetched first and watched later.
    - If the server has forgotten those changes, or there are more than 200, it sends `state` with `"changed": "profiles"` instead.

    ## Mentions of many users

    A new message with `@all` is an unread mention for each recipient who is not its author and has not blocked its author. The text does
    not show whom `@here`, a group or an edited `@all` mentions. If `hello` lists `mentions` in `features`, a `mention` frame reports
    that, so that a room's clients need no request. It precedes:

    - a `message` frame with `group_mentions`, and
    - a `changes` frame that edits a message with `@all` or `group_mentions`. If the edit removes them, the frame may be missing.

    Other changes of such a message leave its status unchanged, and a deletion ends the mention. Responses to `sync` and `sync_changes`
    have no `mention` frames. If `hello` also set `people`, a `people` frame with the author precedes each new `@all` and
    each `mention` frame.

    ## Typing in large rooms

    In a room with more than 100 members, a connection receives the `typing` frames of at most three users at a time. A user keeps
    that slot until five seconds after their last `"is_typing": true`. The server forwards the stop of each user whom it has shown, and
    sends one itself when another user takes the slot. Clients must still clear an indicator that is not repeated.

    ## Unread state and settings

    If `hello` lists `state` in `features`, the connection receives a `state` frame when its user changes private state on any device:
    unread mentions, thread read markers, followed threads, saved messages or notification settings. The frame identifies what changed
    but has no value, so the client must fetch the current one. The client must also fetch these values after each reconnect.

    After a thread reply is stored, the room members who follow the thread receive a `state` frame with `"changed": "threads"` and the
    `room_id`. This includes the author of the reply. One frame can cover several replies. Other members receive no `state` frame, so a
    client does not need to fetch `GET /threads` when a reply arrives.

    Other actions of other users also change the counts, but do not produce a `state` frame. They arrive as `message` and `changes`
    frames, and `GET /rooms/{room_id}` returns the new counts.

    ## Focus

    In a large team, most frames are other users' `read` and `typing` frames for rooms that the client does not show. If `hello` lists
    `focus` in `features`, the connection receives those frames only for the rooms in its last `focus` frame. The list is empty after
    connecting. The user's own `read` frames, messages and changes still arrive for all rooms.

    To show read receipts, send `focus` first, then fetch the read markers with `GET /rooms/{room_id}/members`.

    In rooms with more than 100 members, the server may delay other users' `read` frames by up to 2 seconds, and then sends only the
    latest one per user. This also applies to connections without the feature. In a cluster, `read` and `typing` frames that originate on
    another gateway may take half a second, so a later message can overtake them.

    ## Room heads

    A client that keeps copies of rooms can open one without a request. If `hello` lists both `focus` and `head` in `features`, the server
    sends a `head` frame for each room that a `focus` frame adds. It reads the state after the `focus` frame arrived. A user who is not a
    member receives the frame only after joining. During a database outage the frame waits, and `focus` may be rejected with `busy`.

    - If the copy is behind `last_seq` or `last_rev`, fetch the missing messages or changes. Newer frames may precede `head`, so a copy
      that is ahead does not indicate a restore.
    - Drop the messages up to `expired_seq`. A shared note remains valid outside the history until a change deletes it.
    - If `state_rev` differs from the copy's, fetch the members and room events again.
    - Keep the highest read marker of each user from `head` and `read` frames.

    The feature also reduces the number of frames:

    | Frames | Delivery |
    |---|---|
    | Other users' `read` frames in a room with more than 50 members | May be omitted unless they raise one of the room's two highest markers |
    | Edits, deletions, ends of streams, and the user's own reactions, votes and confirmations | Not deferred |
    | Other changes, such as reactions, votes, reply counts and pins, in a room outside the focus | Merged for up to 30 seconds, then sent with the next frame or heartbeat. They always precede the room's `head`. |
    | The same changes in a focused room that more than 100 connections show | May be merged for up to 4 seconds, plus about one second per 400 such connections |

    Changes stay in `rev` order, and merging causes no gaps.

    If `hello` also set `people`, messages in a room with more than 500 connections may be preceded by a `people` frame with their
    authors. Keep those profiles, so that the room's members do not all request them at once.

    ## Live events

    Use live events for data that does not need to be stored, such as prices, positions, cursors or floating reactions. Use messages for
    data that must not be lost.

    Send `watch` to subscribe to the events of rooms. The connection first receives the retained values, then a `watchers` event with
    the number of subscribed connections. `watchers` is sent again when the number changes, at most every 5 seconds.

    An `event` is delivered to every connection that watches its room, including the sender. Events are not acknowledged or stored, and
    are delivered at most once. Events from one connection arrive in the order sent.

    Members can watch a room, and any signed-in user can watch a channel. By default, members can publish events, except in channels,
    where only room admins can. The room's `events_from` setting overrides this default.

    Set `keep` to retain the latest value of an event name for later subscribers:

    - `last` retains the value for a day.
    - `here` retains one value per connection until that connection closes. Watchers then receive `"data": null`.

    To remove a retained value, publish `null`. A room retains at most 1,000 names or 256 KiB. Beyond that, the oldest value is evicted.

    A slow client receives only the latest retained values. When 256 KiB of other events are queued, the oldest are dropped, and the
    next event reports their number in `missed`. Queued events are dropped before a connection is closed, and never displace a message.

    An `error` in reply to `watch` or `event` identifies the room and, for an event, its `name`. If one room in a `watch` list is
    rejected, the other rooms are still watched.

    ## Calls

    A room has at most one call. Media flows between the clients by WebRTC, and the server only rings and relays signals. List `calls`
    in the `features` of `hello`, and pass the `session_id` of `welcome` to `POST /rooms/{room_id}/call` to start or join a call.

    The connection receives a `call` frame with the complete state at every change, in order. It also receives one for each running call
    after `welcome`, and when the user is added to a room that has a call. No frame reports a call that ended while the client was
    disconnected, or after the user left the room. While part of a cluster is down, one frame can cover several changes.

    A `signal` goes to one other participant, at most once and in the order sent. It is not acknowledged or stored. It is dropped if
    the recipient is disconnected or has 512 KiB of unread frames, so number the signals and restart ICE after a gap.

    | Cause | Error, with the signal's `call_id` and `to` |
    |---|---|
    | The sender or the recipient is not in the call | `not_found` |
    | `data` exceeds 64 KiB | `too_large` |
    | The recipient is on another server, and Redis is unavailable | `busy` |

    A participant leaves the call 30 seconds after their connection closes. To stay in it, reconnect with the same `device_id` and join
    with the new `session_id`.

    ## Rate limits

    Exceeding a limit produces a `rate_limited` error.

    | Frames | Limit |
    |---|---|
    | `send` | 100 per second, with a burst of 500 |
    | `read`, `delivered`, `focus`, `ping`, `hello` and malformed frames, combined | 100 per second, with a burst of 500 |
    | `typing`, `watch_presence` and `watch_profiles`, combined | 20 per second |
    | `event` | 50 per second, with a burst of 50 |
    | `event`, from all clients to one room | 200 per second |
    | `signal` | 256 KiB of `data` per second, with a burst of 2 MiB. Each signal is rounded up to a whole KiB. |

    `sync` is not rate-limited. The server processes requests one at a time, as fast as the client reads the responses. Up to 5,000
    requests can be queued. Further requests receive `busy`.

    ## Heartbeats

    The server sends a WebSocket ping after it has received nothing for `heartbeat_ms`. The first ping can come up to half an interval
    earlier. After twice the interval without a frame, the server closes the connection with code 4408. Any frame, including a pong,
    resets the timer. If your platform does not expose WebSocket pings, send a `ping` frame and wait for `pong`.

    The server also sends a ping with some `busy` errors. Until the pong with the same payload arrives, or the client repeats the rejected
    message, it rejects further messages to that room, because they would overtake the retry.

    ## Disconnection and close codes

    A `reconnect` frame means that the server is shutting down, or is moving connections to a less loaded server. The client should
    continue normally and reconnect after the delay given in the frame, which can be 0. During a shutdown, a client that is still
    connected one second later is closed with code 1012. Otherwise it stays connected.

    If a client reads so slowly that more than 1 MiB is queued for it, it is closed with code 4429. It can fetch the missed messages
    with `sync`. When the buffers of all connections exceed the server's memory limit, those that hold the most are closed first.

    | Code | Meaning | Reconnect? |
    |---|---|---|
    | 1000 | The client closed the connection | Optional |
    | 1002 | Invalid WebSocket frame | After fixing the client |
    | 1003 | Non-text frame | After fixing the client |
    | 1007 | Invalid UTF-8 | After fixing the client |
    | 1009 | Frame too large | After fixing the client |
    | 1011 | Internal server error | Yes, with jitter |
    | 1012 | The server is restarting | Yes, with jitter |
    | 1013 | Too many devices, the server is overloaded, or the database is unavailable | Yes, with increasing backoff |
    | 4401 | Authentication failed, the token expired, or the session was revoked | With a new token |
    | 4408 | Heartbeat timeout | Yes |
    | 4409 | Replaced by a newer connection from the same device | No, unless your own earlier `hello` may have arrived late, because it got no response or no other client has your device ID. Limit such reconnects. |
    | 4429 | The client reads too slowly | Yes, then send `sync` |
  x-close-codes: [1000, 1002, 1003, 1007, 1009, 1011, 1012, 1013, 4401, 4408, 4409, 4429]
defaultContentType: application/json

servers:
  kodama:
    host: localhost:8080
    protocol: ws
    description: Any server of the installation, or its load balancer. Use `wss` with TLS.

channels:
  live:
    address: /ws
    title: WebSocket connection
    description: |
      The subprotocol is `kodama.v1`. The server echoes it if the client offers it. Connections without a subprotocol are also accepted,
      and other subprotocols are not echoed. Send the token in `hello`, never in the URL.

      A rejected handshake receives an HTTP error:

      - 400 or 426 if the handshake is malformed.
      - 403 if the origin is not allowed.
      - 429 with `Retry-After` if one address opens too many connections.
      - 503 with `Retry-After` if the server is at its connection limit or is shutting down.
    bindings:
      ws:
        method: GET
        headers:
          type: object
          properties:
            Sec-WebSocket-Protocol: {const: kodama.v1}
        bindingVersion: 0.1.0
    messages:
      hello: {$ref: "#/components/messages/hello"}
      send: {$ref: "#/components/messages/send"}
      sync: {$ref: "#/components/messages/sync"}
      sync_changes: {$ref: "#/components/messages/sync_changes"}
      read: {$ref: "#/components/messages/read"}
      delivered: {$ref: "#/components/messages/delivered"}
      typing: {$ref: "#/components/messages/typing"}
      focus: {$ref: "#/components/messages/focus"}
      watch_presence: {$ref: "#/components/messages/watch_presence"}
      watch_profiles: {$ref: "#/components/messages/watch_profiles"}
      watch: {$ref: "#/components/messages/watch"}
      event: {$ref: "#/components/messages/event"}
      signal: {$ref: "#/components/messages/signal"}
      ping: {$ref: "#/components/messages/ping"}
      welcome: {$ref: "#/components/messages/welcome"}
      ack: {$ref: "#/components/messages/ack"}
      error: {$ref: "#/components/messages/error"}
      message: {$ref: "#/components/messages/message"}
      sync_page: {$ref: "#/components/messages/sync_page"}
      changes: {$ref: "#/components/messages/changes"}
      read_moved: {$ref: "#/components/messages/read_moved"}
      unread: {$ref: "#/components/messages/unread"}
      typing_told: {$ref: "#/components/messages/typing_told"}
      presence: {$ref: "#/components/messages/presence"}
      people: {$ref: "#/components/messages/people"}
      mention: {$ref: "#/components/messages/mention"}
      state: {$ref: "#/components/messages/state"}
      ephemeral: {$ref: "#/components/messages/ephemeral"}
      head: {$ref: "#/components/messages/head"}
      sidebar: {$ref: "#/components/messages/sidebar"}
      epoch: {$ref: "#/components/messages/epoch"}
      event_told: {$ref: "#/components/messages/event_told"}
      call: {$ref: "#/components/messages/call"}
      signal_relayed: {$ref: "#/components/messages/signal_relayed"}
      room: {$ref: "#/components/messages/room"}
      reconnect: {$ref: "#/components/messages/reconnect"}
      pong: {$ref: "#/components/messages/pong"}

operations:
  join:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Authenticate the connection or renew its token.
    messages: [{$ref: "#/channels/live/messages/hello"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/welcome"}]
  sendMessage:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Send a message to a room.
    messages: [{$ref: "#/channels/live/messages/send"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/ack"}, {$ref: "#/channels/live/messages/error"}]
  readHistory:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Fetch a room's messages after a `seq`.
    messages: [{$ref: "#/channels/live/messages/sync"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/sync_page"}, {$ref: "#/channels/live/messages/error"}]
  readChanges:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Fetch message changes after a `rev`.
    messages: [{$ref: "#/channels/live/messages/sync_changes"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/changes"}, {$ref: "#/channels/live/messages/error"}]
  markRead:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Mark a room as read. Not acknowledged. Members are notified if the read marker moves.
    messages: [{$ref: "#/channels/live/messages/read"}]
  acknowledgeDelivery:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: |
      Confirm that this device has displayed a room's messages up to a `seq`, or can notify the user itself. This suppresses push
      notifications for them. The receipt is not acknowledged and is kept for a few minutes. One receipt per second, for the latest
      message, is enough.
    messages: [{$ref: "#/channels/live/messages/delivered"}]
  tellTyping:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Send a typing indicator to the room's other members. Not acknowledged or stored.
    messages: [{$ref: "#/channels/live/messages/typing"}]
  focus:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Select the rooms for which to receive other users' read markers and typing indicators. Not acknowledged.
    messages: [{$ref: "#/channels/live/messages/focus"}]
  watchPresence:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Subscribe to the current presence of users and to later changes. Each list replaces the previous one.
    messages: [{$ref: "#/channels/live/messages/watch_presence"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/presence"}, {$ref: "#/channels/live/messages/error"}]
  watchProfiles:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Subscribe to the profile changes of users. Not acknowledged.
    messages: [{$ref: "#/channels/live/messages/watch_profiles"}]
  watchEvents:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Subscribe to the live events of rooms. Each list replaces the previous one.
    messages: [{$ref: "#/channels/live/messages/watch"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/event_told"}, {$ref: "#/channels/live/messages/error"}]
  sendEvent:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Publish a live event to a room's watchers. Not acknowledged, and delivered at most once.
    messages: [{$ref: "#/channels/live/messages/event"}]
  sendSignal:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Send a WebRTC signal to one participant of a call. Not acknowledged, and delivered at most once.
    messages: [{$ref: "#/channels/live/messages/signal"}]
  checkLife:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Check that the connection is alive.
    messages: [{$ref: "#/channels/live/messages/ping"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/pong"}]
  hear:
    action: send
    channel: {$ref: "#/channels/live"}
    summary: Receive frames pushed by the server.
    messages:
      - $ref: "#/channels/live/messages/message"
      - $ref: "#/channels/live/messages/changes"
      - $ref: "#/channels/live/messages/read_moved"
      - $ref: "#/channels/live/messages/unread"
      - $ref: "#/channels/live/messages/typing_told"
      - $ref: "#/channels/live/messages/presence"
      - $ref: "#/channels/live/messages/people"
      - $ref: "#/channels/live/messages/mention"
      - $ref: "#/channels/live/messages/state"
      - $ref: "#/channels/live/messages/ephemeral"
      - $ref: "#/channels/live/messages/head"
      - $ref: "#/channels/live/messages/sidebar"
      - $ref: "#/channels/live/messages/epoch"
      - $ref: "#/channels/live/messages/event_told"
      - $ref: "#/channels/live/messages/call"
      - $ref: "#/channels/live/messages/signal_relayed"
      - $ref: "#/channels/live/messages/room"
      - $ref: "#/channels/live/messages/reconnect"
      - $ref: "#/channels/live/messages/error"

components:
  messages:
    hello:
      summary: Authenticates the client. It must be the first frame. Send it again to renew the token.
      payload:
        type: object
        required: [type, token, device_id]
        properties:
          type: {const: hello}
          token: {type: string, description: An access token.}
          device_id: {$ref: "openapi.yaml#/components/schemas/DeviceId"}
          batch:
            type: [boolean, "null"]
            default: false
            description: Whether the client accepts several newline-separated objects in one frame.
          changes:
            type: [boolean, "null"]
            default: false
            description: Whether to receive message changes (`changes` frames).
          people:
            type: [boolean, "null"]
            default: false
            description: Whether to receive profile updates (`people` frames).
          features:
            type: [array, "null"]
            items: {type: string}
            description: |
              The optional features to use: `state`, `focus`, `head`, `ephemeral`, `sidebar`, `calls`, `profiles` and `mentions`.
              Unknown values are ignored. Only the first `hello` sets this field.
          epoch:
            type: [string, "null"]
            description: The last epoch that the client received, or `"0"`. Enables the detection of restores. Only the first `hello` sets this field.
      examples:
        - payload: {type: hello, token: eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln, device_id: phone-1}
        - payload: {type: hello, token: eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln, device_id: phone-1, batch: true, changes: true, people: true}
    send:
      summary: Sends a message to a room. Retry it unchanged until it is acknowledged.
      payload:
        type: object
        required: [type, client_id, room_id]
        properties:
          type: {const: send}
          client_id: {$ref: "openapi.yaml#/components/schemas/ClientId"}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          content:
            type: string
            maxLength: 32768
            description: The message content, with the same rules as in `message`. Can be omitted or empty with `file_ids` or `forward`.
          file_ids:
            description: |
              The files to attach. The user must have uploaded them with `POST /rooms/{room_id}/files`, and they must not be attached to
              another message. Without `content`, the message has the type `file`, and the file names are used as its text.
            oneOf: [{type: array, maxItems: 10, items: {$ref: "openapi.yaml#/components/schemas/Id"}}, {type: "null"}]
          message_type:
            default: text
            oneOf: [{$ref: "openapi.yaml#/components/schemas/MessageType"}, {type: "null"}]
          quote_seq:
            description: The `seq` of the quoted message in this room.
            oneOf: [{$ref: "openapi.yaml#/components/schemas/Seq"}, {type: "null"}]
          thread_seq:
            description: The `seq` of the root message of the thread to reply in, or of any reply in that thread.
            oneOf: [{$ref: "openapi.yaml#/components/schemas/Seq"}, {type: "null"}]
          in_room:
            type: [boolean, "null"]
            default: false
            description: Whether a thread reply also appears in the room's main timeline.
          quiet:
            type: [boolean, "null"]
            default: false
            description: "If true, the message is silent: it does not count as unread and triggers no notification."
          poll:
            oneOf: [{$ref: "openapi.yaml#/components/schemas/PollRequest"}, {type: "null"}]
          confirm:
            type: [boolean, "null"]
            default: false
            description: Whether to ask the members to confirm the message. It then has `confirmations`.
          forward:
            oneOf: [{$ref: "openapi.yaml#/components/schemas/ForwardSource"}, {type: "null"}]
          data:
            oneOf: [{$ref: "openapi.yaml#/components/schemas/ApplicationData"}, {type: "null"}]
          request: {$ref: "openapi.yaml#/components/schemas/MessageRequest/properties/request"}
          note: {$ref: "openapi.yaml#/components/schemas/MessageRequest/properties/note"}
      examples:
        - payload:
            type: send
            client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
            room_id: "18236051738700"
            content: 満開です
        - payload:
            type: send
            client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
            room_id: "18236051738700"
            content: "{\"poll\":1}"
            message_type: poll
        - payload:
            type: send
            client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
            room_id: "18236051738700"
            content: "@anna さん、見頃です"
            quote_seq: 12
            thread_seq: 7
            in_room: true
            quiet: true
    sync:
      summary: |
        Requests a room's messages after a `seq`. The response can contain fewer messages than requested even if more exist, so check
        `has_more`.
      payload:
        type: object
        required: [type, room_id, after_seq]
        properties:
          type: {const: sync}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          after_seq: {$ref: "openapi.yaml#/components/schemas/Seq"}
          limit: {type: [integer, "null"], minimum: 1, maximum: 200, default: 50}
      examples:
        - payload: {type: sync, room_id: "18236051738700", after_seq: 10}
        - payload: {type: sync, room_id: "18236051738700", after_seq: 0, limit: 200}
    sync_changes:
      summary: Requests the current state of a room's messages that changed after a `rev`.
      payload:
        type: object
        required: [type, room_id, after_rev]
        properties:
          type: {const: sync_changes}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          after_rev: {$ref: "openapi.yaml#/components/schemas/Seq"}
          min_seq:
            description: Excludes messages with a lower `seq`.
            oneOf: [{$ref: "openapi.yaml#/components/schemas/Seq"}, {type: "null"}]
          limit: {type: [integer, "null"], minimum: 1, maximum: 200, default: 50}
      examples:
        - payload: {type: sync_changes, room_id: "18236051738700", after_rev: 3}
        - payload: {type: sync_changes, room_id: "18236051738700", after_rev: 0, min_seq: 10, limit: 200}
    read:
      summary: |
        Moves the user's read marker forward, but not past the latest message. Updates are stored in batches shortly afterward, and the
        last one wins.
      payload:
        type: object
        required: [type, room_id, seq]
        properties:
          type: {const: read}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          seq: {$ref: "openapi.yaml#/components/schemas/Seq"}
      examples:
        - payload: {type: read, room_id: "18236051738700", seq: 12}
    delivered:
      summary: Confirms that the device has received the room's messages up to this `seq`.
      payload:
        type: object
        required: [type, room_id, seq]
        properties:
          type: {const: delivered}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          seq: {$ref: "openapi.yaml#/components/schemas/Seq"}
      examples:
        - payload: {type: delivered, room_id: "18236051738700", seq: 12}
    typing:
      summary: |
        Reports that the user started or stopped typing. Repeat it while the user types, because recipients clear the indicator when
        updates stop.
      payload:
        type: object
        required: [type, room_id, is_typing]
        properties:
          type: {const: typing}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          is_typing: {type: boolean}
      examples:
        - payload: {type: typing, room_id: "18236051738700", is_typing: true}
    focus:
      summary: |
        Replaces the list of rooms that the client shows. A room has no effect while the user is not a member. More than 10 rooms, or a
        connection without the `focus` feature, produce `bad_request`.
      payload:
        type: object
        required: [type, room_ids]
        properties:
          type: {const: focus}
          room_ids:
            type: array
            maxItems: 10
            items: {$ref: "openapi.yaml#/components/schemas/Id"}
      examples:
        - payload: {type: focus, room_ids: ["18236051738700"]}
    watch_presence:
      summary: |
        Subscribes to the presence of up to 1,000 users. A longer list produces `bad_request`, and an empty list unsubscribes. Unknown
        user IDs are omitted or reported as offline.
      payload:
        type: object
        required: [type, user_ids]
        properties:
          type: {const: watch_presence}
          user_ids:
            type: array
            maxItems: 1000
            items: {$ref: "openapi.yaml#/components/schemas/Id"}
      examples:
        - payload: {type: watch_presence, user_ids: ["18236051738624", "18236051738625"]}
        - payload: {type: watch_presence, user_ids: []}
    watch_profiles:
      summary: |
        Adds users whose profile changes the connection receives. It can watch up to 5,000 in this way. A frame that exceeds a limit, or
        a connection without the `profiles` feature, produces `bad_request` and changes nothing.
      payload:
        type: object
        required: [type, user_ids]
        properties:
          type: {const: watch_profiles}
          user_ids:
            type: array
            maxItems: 1000
            items: {$ref: "openapi.yaml#/components/schemas/Id"}
          replace:
            type: [boolean, "null"]
            default: false
            description: Whether to stop watching the users of earlier `watch_profiles` frames.
      examples:
        - payload: {type: watch_profiles, user_ids: ["18236051738624", "18236051738625"]}
        - payload: {type: watch_profiles, user_ids: [], replace: true}
    watch:
      summary: |
        Subscribes to the live events of these rooms. A connection receives no live events until it sends this frame. A list that is too
        long leaves the subscriptions unchanged.
      payload:
        type: object
        required: [type, room_ids]
        properties:
          type: {const: watch}
          room_ids: {type: array, maxItems: 100, items: {$ref: "openapi.yaml#/components/schemas/Id"}}
      examples:
        - payload: {type: watch, room_ids: ["18236051738700", "18236051738701"]}
        - payload: {type: watch, room_ids: []}
    event:
      summary: Publishes a live event to all connections that watch the room.
      payload:
        type: object
        required: [type, room_id, name, data]
        properties:
          type: {const: event}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          name: {$ref: "#/components/schemas/EventName"}
          data: {$ref: "#/components/schemas/EventData"}
          keep:
            oneOf: [{$ref: "#/components/schemas/Keep"}, {type: "null"}]
      examples:
        - payload: {type: event, room_id: "18236051738700", name: heart, data: {x: 0.25, y: 0.5}}
        - payload: {type: event, room_id: "18236051738700", name: cursor, data: {line: 7}, keep: here}
        - payload: {type: event, room_id: "18236051738700", name: cursor, data: null, keep: here}
    signal:
      summary: Sends an offer, an answer, an ICE candidate or other data to one participant of a call.
      payload:
        type: object
        required: [type, call_id, to, data]
        properties:
          type: {const: signal}
          call_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          to: {type: string, description: The `session_id` of the recipient.}
          data:
            description: |
              Any JSON value of at most 64 KiB, not counting white space between tokens. It can be nested 999 levels deep, with numbers of
              up to 1,000 digits and keys of up to 50,000 bytes.
      examples:
        - payload: {type: signal, call_id: "18236051738900", to: "kodama-1-5f3a9c1e:18", data: {type: offer, sdp: v=0}}
    ping:
      summary: Requests a `pong`.
      payload:
        type: object
        required: [type]
        properties:
          type: {const: ping}
      examples:
        - payload: {type: ping}

    welcome:
      summary: Confirms authentication and lists the user's 1,000 most recently active rooms. Use `GET /rooms` for the rest.
      payload:
        type: object
        required: [type, user_id, device_id, session_id, server_id, heartbeat_ms, max_content, max_content_other, rooms]
        properties:
          type: {const: welcome}
          user_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          device_id: {$ref: "openapi.yaml#/components/schemas/DeviceId"}
          session_id: {type: string, description: Identifies the connection in logs.}
          server_id: {type: string, description: Identifies the server in logs.}
          heartbeat_ms: {type: integer, minimum: 1, description: The server's ping interval in milliseconds. The client can ping at the same interval.}
          max_content: {type: integer, minimum: 1, description: "The maximum length of a `text` message, in code points."}
          max_content_other:
            {type: integer, minimum: 1, description: "The maximum content size for other message types, in bytes of UTF-8."}
          rooms:
            type: array
            maxItems: 1000
            items:
              type: object
              required: [room_id, last_seq, read_seq, last_rev]
              properties:
                room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
                last_seq:
                  $ref: "openapi.yaml#/components/schemas/Seq"
                  description: The `seq` of the latest message. The server pushes later messages automatically.
                read_seq:
                  $ref: "openapi.yaml#/components/schemas/Seq"
                  description: The `seq` of the last message that the user has read.
                last_rev:
                  $ref: "openapi.yaml#/components/schemas/Seq"
                  description: |
                    The `rev` of the latest message change. The server pushes later changes if the client requested `changes`.
          more_rooms: {const: true, description: Present if the user has more rooms than are listed.}
          features:
            type: array
            items: {type: string}
            description: The requested features that the server accepted. Absent if there are none.
          epoch: {type: string, description: The database's epoch. Present in the first `welcome` if `hello` had the field.}
          epoch_lost:
            const: true
            description: Present if the database does not know the client's epoch. `surviving_rooms` is then an estimate.
          surviving_rooms: {$ref: "#/components/messages/epoch/payload/properties/surviving_rooms"}
      examples:
        - payload:
            type: welcome
            user_id: "18236051738624"
            device_id: phone-1
            session_id: kodama-1-4f2a:17
            server_id: kodama-1
            heartbeat_ms: 25000
            max_content: 4000
            max_content_other: 32768
            rooms: [{room_id: "18236051738700", last_seq: 12, read_seq: 10, last_rev: 4}]
    ack:
      summary: Acknowledges a `send`. The message is durable.
      payload:
        type: object
        required: [type, client_id, timestamp]
        properties:
          type: {const: ack}
          client_id: {$ref: "openapi.yaml#/components/schemas/ClientId"}
          timestamp: {$ref: "openapi.yaml#/components/schemas/Timestamp"}
      examples:
        - payload:
            type: ack
            client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
            timestamp: "2026-05-01T12:00:00.123Z"
    error:
      summary: |
        Reports a rejected frame. `client_id` identifies a rejected `send`, and `room_id` identifies the room of a `sync` or other
        frame.
      payload:
        type: object
        required: [type, code, message]
        properties:
          type: {const: error}
          code: {$ref: "#/components/schemas/ErrorCode"}
          reason: {$ref: "openapi.yaml#/components/schemas/ErrorReason"}
          message: {type: string, description: A human-readable description of the error.}
          client_id: {$ref: "openapi.yaml#/components/schemas/ClientId"}
          room_id: {type: string, description: "The room of the rejected frame, if it specified one."}
          name: {type: string, description: "The name of the rejected `event`, if it specified one."}
          call_id: {type: string, description: "The call of the rejected `signal`, unless the frame was malformed."}
          to: {type: string, description: "The recipient of the rejected `signal`, unless the frame was malformed."}
          retry_after_ms: {type: integer, minimum: 1, description: "How long to wait before retrying, in milliseconds. Present for `rate_limited`, `busy` and slow mode (`not_allowed`)."}
      examples:
        - payload: {type: error, code: bad_request, message: Unknown frame type.}
        - payload: {type: error, code: not_member, message: You are not a member of this room., room_id: "18236051738700"}
        - payload:
            type: error
            code: not_allowed
            message: You are not allowed to publish events in this room.
            room_id: "18236051738700"
            name: price
        - payload:
            type: error
            code: rate_limited
            message: Too many frames. Try again later.
            client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
            room_id: "18236051738700"
            retry_after_ms: 40
    message:
      summary: Delivers a new message in one of the user's rooms. Sent to every device of every member, including the sender's.
      payload:
        type: object
        required: [type, room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
        properties:
          type: {const: message}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          seq: {type: integer, format: int64, minimum: 1}
          message_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          user_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          client_id: {$ref: "openapi.yaml#/components/schemas/ClientId"}
          content: {$ref: "openapi.yaml#/components/schemas/Content"}
          message_type: {$ref: "openapi.yaml#/components/schemas/MessageType"}
          timestamp: {$ref: "openapi.yaml#/components/schemas/Timestamp"}
          quote_seq: {$ref: "openapi.yaml#/components/schemas/Message/properties/quote_seq"}
          thread_seq: {$ref: "openapi.yaml#/components/schemas/Message/properties/thread_seq"}
          in_room: {$ref: "openapi.yaml#/components/schemas/Message/properties/in_room"}
          quiet: {$ref: "openapi.yaml#/components/schemas/Message/properties/quiet"}
          mentions: {$ref: "openapi.yaml#/components/schemas/Message/properties/mentions"}
          group_mentions: {$ref: "openapi.yaml#/components/schemas/GroupMentions"}
          files: {$ref: "openapi.yaml#/components/schemas/Message/properties/files"}
          buttons: {$ref: "openapi.yaml#/components/schemas/Message/properties/buttons"}
          blocks: {$ref: "openapi.yaml#/components/schemas/Message/properties/blocks"}
          poll: {$ref: "openapi.yaml#/components/schemas/Poll"}
          confirmations: {$ref: "openapi.yaml#/components/schemas/Confirmations"}
          request: {$ref: "openapi.yaml#/components/schemas/AssignedRequest"}
          note: {$ref: "openapi.yaml#/components/schemas/MessageNote"}
          forwarded: {$ref: "openapi.yaml#/components/schemas/Forwarded"}
          call: {$ref: "openapi.yaml#/components/schemas/CallSummary"}
          data: {$ref: "openapi.yaml#/components/schemas/ApplicationData"}
          streaming: {$ref: "openapi.yaml#/components/schemas/Message/properties/streaming"}
          interrupted: {$ref: "openapi.yaml#/components/schemas/Message/properties/interrupted"}
          links: {$ref: "openapi.yaml#/components/schemas/LinkPreviews"}
          rev: {$ref: "openapi.yaml#/components/schemas/Message/properties/rev"}
          edited_at: {$ref: "openapi.yaml#/components/schemas/Timestamp"}
          pinned_at: {$ref: "openapi.yaml#/components/schemas/Timestamp"}
          reactions: {$ref: "openapi.yaml#/components/schemas/Message/properties/reactions"}
          replies: {$ref: "openapi.yaml#/components/schemas/Message/properties/replies"}
      examples:
        - payload:
            type: message
            room_id: "18236051738700"
            seq: 12
            message_id: "18236051738799"
            user_id: "18236051738625"
            client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
            content: 満開です
            message_type: text
            timestamp: "2026-05-01T12:00:00.123Z"
    sync_page:
      summary: Returns the messages requested by `sync`, in ascending `seq` order and without gaps.
      payload:
        type: object
        required: [type, room_id, messages, has_more, rev]
        properties:
          type: {const: sync}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          messages:
            type: array
            maxItems: 200
            items: {$ref: "openapi.yaml#/components/schemas/Message"}
          has_more: {type: boolean, description: Whether newer messages exist.}
          rev:
            description: The room revision that these messages reflect.
            $ref: "openapi.yaml#/components/schemas/Seq"
      examples:
        - payload: {type: sync, room_id: "18236051738700", messages: [], has_more: false, rev: 4}
    changes:
      summary: |
        Delivers the message changes between two revisions of a room. Also sent in reply to `sync_changes`. The reply has the request's
        `after_rev`: wait for it before you request the next page, because live frames continue to arrive.
      payload:
        type: object
        required: [type, room_id, after_rev, rev, messages]
        properties:
          type: {const: changes}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          after_rev: {$ref: "openapi.yaml#/components/schemas/Seq"}
          rev: {$ref: "openapi.yaml#/components/schemas/Seq"}
          messages:
            description: The current state of each changed message, in ascending `rev` order.
            type: array
            maxItems: 200
            items: {$ref: "openapi.yaml#/components/schemas/Message"}
          has_more: {type: boolean, description: "True in a reply to `sync_changes` if more changes exist, and otherwise absent."}
      examples:
        - payload: {type: changes, room_id: "18236051738700", after_rev: 3, rev: 4, messages: []}
    read_moved:
      summary: |
        Reports that a member's read marker moved. Sent to the reader's own devices and, subject to `focus`, to all other members. After the reader marks
        messages as unread, other members keep the previous position, and only the reader's devices are notified as those messages are
        read again.
      payload:
        type: object
        required: [type, room_id, user_id, seq]
        properties:
          type: {const: read}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          user_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          seq: {$ref: "openapi.yaml#/components/schemas/Seq"}
      examples:
        - payload: {type: read, room_id: "18236051738700", user_id: "18236051738625", seq: 12}
    unread:
      summary: |
        Reports that the user marked messages as unread over HTTP, which moved the read marker back to `read_seq`. Sent to the user's
        connections whose `hello` set `"changes": true`.
      payload:
        type: object
        required: [type, room_id, read_seq, unread]
        properties:
          type: {const: unread}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          read_seq: {$ref: "openapi.yaml#/components/schemas/Seq"}
          unread: {type: integer, minimum: 0, description: The number of unread messages.}
      examples:
        - payload: {type: unread, room_id: "18236051738700", read_seq: 10, unread: 2}
    state:
      summary: Reports that the user's private state changed. Sent to the user's connections that requested the `state` feature.
      payload:
        type: object
        required: [type, changed]
        properties:
          type: {const: state}
          changed:
            type: string
            description: |
              The state to fetch again. Ignore unknown values.

              | Value | Request |
              |---|---|
              | `mentions`, `room_settings` | `GET /rooms/{room_id}` |
              | `threads` | `GET /rooms/{room_id}` and `GET /threads` |
              | `saved` | `GET /saved` |
              | `reminders` | `GET /saved`. A reminder is due, and its message has a new `reminded_at`. |
              | `requests` | `GET /requests` |
              | `drafts` | `GET /drafts` |
              | `views` | `GET /views` |
              | `home` | `GET /bots/{user_id}/home`, if a Home tab is shown |
              | `scheduled` | `GET /scheduled` |
              | `requests` | `GET /requests` |
              | `settings` | `GET /users/me/notifications` |
              | `blocks` | `GET /blocks` |
              | `all` | All of the above, because the server may have lost frames |
              | `profiles` | `GET /profile-changes`. Sent only with the `profiles` feature. |
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
      examples:
        - payload: {type: state, changed: mentions, room_id: "18236051738700"}
    mention:
      summary: Reports whether a message with `@all`, `@here` or a group's handle mentions this user. Requires the `mentions` feature.
      payload:
        type: object
        required: [type, room_id, seq, user_id, status]
        properties:
          type: {const: mention}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          seq: {$ref: "openapi.yaml#/components/schemas/Seq"}
          user_id:
            $ref: "openapi.yaml#/components/schemas/Id"
            description: The author.
          thread_seq: {$ref: "openapi.yaml#/components/schemas/Message/properties/thread_seq"}
          status:
            enum: [none, read, unread]
            description: With `read` and `unread`, `GET /mentions` lists the message. With `unread`, the room's `mentions` do too.
      examples:
        - payload: {type: mention, room_id: "18236051738700", seq: 12, user_id: "18236051738625", status: unread}
    ephemeral:
      summary: |
        Delivers a bot's message that only this user sees. Sent at most once to the user's open connections that requested the
        `ephemeral` feature. It is not stored. A frame with a known `ephemeral_id` replaces that message.
      payload:
        type: object
        required: [type, room_id, ephemeral_id, user_id, content, timestamp]
        properties:
          type: {const: ephemeral}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          ephemeral_id: {type: string}
          user_id:
            $ref: "openapi.yaml#/components/schemas/Id"
            description: The bot.
          content: {type: string, description: Markdown of up to 32 KiB. An empty string removes the message.}
          timestamp: {$ref: "openapi.yaml#/components/schemas/Timestamp"}
          thread_seq: {$ref: "openapi.yaml#/components/schemas/Message/properties/thread_seq"}
          buttons: {$ref: "openapi.yaml#/components/schemas/Message/properties/buttons"}
          blocks: {$ref: "openapi.yaml#/components/schemas/Message/properties/blocks"}
          button_token:
            type: string
            description: Present with buttons or other controls. Send it to `POST /rooms/{room_id}/ephemeral-messages/buttons` or `…/actions`.
      examples:
        - payload:
            type: ephemeral
            room_id: "18236051738700"
            ephemeral_id: "18236051739900"
            user_id: "18236051738624"
            content: Your build failed.
            timestamp: "2026-05-01T12:00:00.123Z"
    head:
      summary: |
        The current state of a room that a `focus` frame added. Sent to connections that requested the `head` feature.
      payload:
        type: object
        required: [type, room_id, last_seq, last_rev, expired_seq, state_rev, read_markers]
        properties:
          type: {const: head}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          last_seq: {type: integer, minimum: 0}
          last_rev: {type: integer, minimum: 0}
          expired_seq:
            type: integer
            minimum: 0
            description: The last message that retention has removed, or 0.
          state_rev:
            type: string
            description: Changes with the room's members and events. Compare it only for equality.
          read_markers:
            type: array
            description: |
              The markers of all members, or the two highest in a room with more than 50 members. Marking messages as unread does not
              lower them, not even the user's own.
            items:
              type: object
              required: [user_id, seq]
              properties:
                user_id: {$ref: "openapi.yaml#/components/schemas/Id"}
                seq: {type: integer, minimum: 0}
      examples:
        - payload:
            type: head
            room_id: "18236051738700"
            last_seq: 9
            last_rev: 3
            expired_seq: 0
            state_rev: "77"
            read_markers: [{user_id: "18236051738625", seq: 9}]
    epoch:
      summary: Reports a restart, failover or restore of the database. Sent to the connections whose `hello` had `epoch`.
      payload:
        type: object
        required: [type, epoch]
        properties:
          type: {const: epoch}
          epoch: {type: string, description: The new epoch. Compare it only for equality.}
          surviving_rooms:
            description: The positions up to which the history of the client's previous epoch is unchanged.
            type: array
            maxItems: 1000
            items:
              type: object
              required: [room_id, last_seq, last_rev]
              properties:
                room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
                last_seq: {$ref: "openapi.yaml#/components/schemas/Seq"}
                last_rev: {$ref: "openapi.yaml#/components/schemas/Seq"}
      examples:
        - payload: {type: epoch, epoch: "1777636800123456", surviving_rooms: [{room_id: "18236051738700", last_seq: 12, last_rev: 4}]}
    sidebar:
      summary: |
        Reports that the user's favorites or sidebar sections changed. Sent to the user's connections that requested the `sidebar`
        feature. Fetch `GET /users/me/sidebar` if the client has a different `rev`, and after each reconnect.
      payload:
        type: object
        required: [type, rev]
        properties:
          type: {const: sidebar}
          rev: {$ref: "openapi.yaml#/components/schemas/Seq"}
      examples:
        - payload: {type: sidebar, rev: 3}
    call:
      summary: Delivers the state of a room's call. Sent to the members' connections that requested the `calls` feature.
      payload:
        type: object
        required: [type, room_id, call_id, state, participants]
        properties:
          type: {const: call}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          call_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          state:
            enum: [ringing, active, ended]
            description: A call is `ringing` until a second user joins. A call in a channel starts `active`.
          participants:
            type: array
            description: The connections in the call. Empty when it has ended.
            items:
              type: object
              required: [session_id, user_id]
              properties:
                session_id: {type: string}
                user_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          ring:
            const: true
            description: |
              Present while the device should ring: until the user joins or declines on any device, or for 45 seconds. Never present in
              a channel or a muted room, during quiet hours or a notification pause, or if the user has blocked the caller.
          declined_by:
            type: array
            items: {$ref: "openapi.yaml#/components/schemas/Id"}
            description: |
              The users who declined while the call rang for them, and have not joined since. Absent if there are none, or if the call has
              ended. The call stays open, so the caller's client should leave a declined direct call.
          meeting_url: {type: string, description: "The link of an external meeting, which the client opens instead of using WebRTC."}
      examples:
        - payload:
            type: call
            room_id: "18236051738700"
            call_id: "18236051738900"
            state: ringing
            participants: [{session_id: "kodama-1-5f3a9c1e:17", user_id: "18236051738625"}]
            ring: true
    signal_relayed:
      summary: Delivers a signal from a participant of a call.
      payload:
        type: object
        required: [type, call_id, from, data]
        properties:
          type: {const: signal}
          call_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          from: {type: string, description: The `session_id` of the sender.}
          data: {description: The JSON value that was sent.}
      examples:
        - payload: {type: signal, call_id: "18236051738900", from: "kodama-1-5f3a9c1e:17", data: {type: offer, sdp: v=0}}
    typing_told:
      summary: Reports that a member started or stopped typing. Sent to the room's other members, subject to `focus` and the limit of large rooms, but not to that member's own devices.
      payload:
        type: object
        required: [type, room_id, user_id, is_typing]
        properties:
          type: {const: typing}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          user_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          is_typing: {type: boolean}
      examples:
        - payload: {type: typing, room_id: "18236051738700", user_id: "18236051738625", is_typing: true}
    presence:
      summary: Reports the presence of a watched user. A change that is reversed before it is sent is not reported.
      payload:
        type: object
        required: [type, user_id, status, last_seen]
        properties:
          type: {const: presence}
          user_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          status: {enum: [online, offline]}
          last_seen:
            description: When the user was last online, or null if unknown.
            oneOf: [{$ref: "openapi.yaml#/components/schemas/Timestamp"}, {type: "null"}]
      examples:
        - payload:
            type: presence
            user_id: "18236051738625"
            status: online
            last_seen: "2026-05-01T12:00:00.123Z"
        - payload: {type: presence, user_id: "18236051738625", status: offline, last_seen: null}
    people:
      summary: |
        Delivers the complete updated profiles of one or more users. An absent field is unset. The fields match `User` in the HTTP API.
      payload:
        type: object
        required: [type, users]
        properties:
          type: {const: people}
          users:
            type: array
            minItems: 1
            maxItems: 200
            items:
              type: object
              required: [user_id, username, display_name]
              properties:
                user_id: {$ref: "openapi.yaml#/components/schemas/Id"}
                username: {type: string, maxLength: 64, description: The username. Empty for a deleted user.}
                display_name: {type: string, minLength: 1, maxLength: 64}
                former: {const: true, description: True for a deleted user. Otherwise absent.}
                deactivated: {const: true, description: True if the account is deactivated and cannot read messages. Absent for active and deleted users.}
                bot: {const: true, description: True for a bot. Otherwise absent.}
                guest: {const: true, description: True for a guest. Otherwise absent.}
                reading: {type: string, minLength: 1, maxLength: 64}
                job_title: {type: string, minLength: 1, maxLength: 128}
                department: {type: string, minLength: 1, maxLength: 128}
                picture_url: {type: string, pattern: "^/"}
                status:
                  type: object
                  properties:
                    emoji: {type: string, minLength: 1, maxLength: 32}
                    text: {type: string, minLength: 1, maxLength: 100}
                    until: {$ref: "openapi.yaml#/components/schemas/Timestamp"}
                working_hours:
                  type: object
                  required: [days, from, to, time_zone]
                  properties:
                    days: {type: array, minItems: 1, maxItems: 7, items: {type: integer, minimum: 1, maximum: 7}}
                    from: {type: string}
                    to: {type: string}
                    time_zone: {type: string}
      examples:
        - payload:
            type: people
            users:
              - user_id: "18236051738625"
                username: alice
                display_name: Alice
                status: {emoji: 🍱, text: 昼休み, until: "2026-05-01T04:00:00.000Z"}
        - payload: {type: people, users: [{user_id: "18236051738626", username: "", display_name: —, former: true}]}
    event_told:
      summary: |
        Delivers a live event from a watched room. The server itself publishes `watchers`, the number of connections that watch the
        room. Only members receive `$stream`, a piece of a streamed answer with the data `seq`, `offset` (in UTF-16 code units) and
        `text`, and `$status`, the status of a bot with the data `text` and optionally `thread_seq`. `$agent` reports a change of
        `GET /rooms/{room_id}/agent-threads`, with the `thread_seq` or 0 for the room. Clients cannot publish these.
      payload:
        type: object
        required: [type, room_id, name, data]
        properties:
          type: {const: event}
          room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
          name: {anyOf: [{$ref: "#/components/schemas/EventName"}, {enum: [$stream, $status, $agent]}]}
          data: {$ref: "#/components/schemas/EventData"}
          keep: {$ref: "#/components/schemas/Keep"}
          user_id:
            $ref: "openapi.yaml#/components/schemas/Id"
            description: The sender. Absent for events from an application backend or from the server.
          from: {type: string, minLength: 1, description: The `session_id` that the sender's connection received in `welcome`.}
          timestamp:
            $ref: "openapi.yaml#/components/schemas/Timestamp"
            description: When the event was published. Absent only for `watchers`.
          missed:
            type: integer
            minimum: 1
            description: The number of events dropped immediately before this one because the client reads too slowly.
      examples:
        - payload:
            type: event
            room_id: "18236051738700"
            name: cursor
            data: {line: 7}
            keep: here
            user_id: "18236051738625"
            from: kodama-1-4f2a:17
            timestamp: "2026-05-01T12:00:00.123Z"
        - payload: {type: event, room_id: "18236051738700", name: price, data: 101.5, keep: last, timestamp: "2026-05-01T12:00:00.123Z", missed: 12}
        - payload: {type: event, room_id: "18236051738700", name: watchers, data: 12034}
    room:
      summary: |
        Reports a change to a room or its membership. `added`: the user is now a member, and the frame includes the room's data.
        `updated`: the room's data changed, or a member's role changed (`user_id`, `role`), possibly this user's. `removed` and
        `deleted`: the server no longer sends or accepts frames for the room.
      payload:
        oneOf:
          - type: object
            required: [type, room_id, change, room_type, name, members_count, last_seq, last_rev]
            properties:
              type: {const: room}
              room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
              change: {enum: [added, updated]}
              room_type: {enum: [direct, group, channel]}
              name: {type: [string, "null"], maxLength: 100}
              members_count: {type: integer, minimum: 0}
              last_seq: {$ref: "openapi.yaml#/components/schemas/Seq"}
              last_rev: {$ref: "openapi.yaml#/components/schemas/Seq"}
              archived: {const: true, description: Present if the room is archived (read-only).}
              slow_mode_s: {type: integer, minimum: 1, maximum: 21600, description: The minimum seconds between a member's messages. Absent if slow mode is off.}
              topic: {type: string, minLength: 1, maxLength: 250, description: Absent if the room has no topic.}
              posts_from: {const: admins, description: "Present in an announcement room, where members can only react and reply in threads."}
              members_manage: {const: true, description: "Present if members can pin messages, set the topic and add colleagues."}
              data: {$ref: "openapi.yaml#/components/schemas/ApplicationData", description: "Present only if the application's data changed. Empty if it was removed."}
          - type: object
            required: [type, room_id, change, user_id, role]
            properties:
              type: {const: room}
              room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
              change: {const: updated}
              user_id: {$ref: "openapi.yaml#/components/schemas/Id"}
              role: {enum: [member, admin, owner]}
          - type: object
            required: [type, room_id, change]
            properties:
              type: {const: room}
              room_id: {$ref: "openapi.yaml#/components/schemas/Id"}
              change: {enum: [removed, deleted]}
      examples:
        - payload:
            type: room
            room_id: "18236051738700"
            change: added
            room_type: group
            name: Hanami
            members_count: 3
            last_seq: 12
            last_rev: 4
        - payload:
            type: room
            room_id: "18236051738700"
            change: updated
            user_id: "18236051738625"
            role: admin
        - payload: {type: room, room_id: "18236051738700", change: removed}
        - payload: {type: room, room_id: "18236051738700", change: deleted}
    reconnect:
      summary: The server is shutting down or rebalancing connections. Reconnect after the given delay, which already includes jitter.
      payload:
        type: object
        required: [type, after_ms]
        properties:
          type: {const: reconnect}
          after_ms: {type: integer, minimum: 0}
      examples:
        - payload: {type: reconnect, after_ms: 1200}
    pong:
      summary: Replies to `ping`.
      payload:
        type: object
        required: [type, timestamp]
        properties:
          type: {const: pong}
          timestamp: {$ref: "openapi.yaml#/components/schemas/Timestamp"}
      examples:
        - payload: {type: pong, timestamp: "2026-05-01T12:00:00.123Z"}

  # The schemas that the HTTP API also uses are in openapi.yaml.
  schemas:
    EventName:
      type: string
      description: An application-defined event name. `watchers` is reserved for the server.
      pattern: ^[a-z0-9][a-z0-9_.-]{0,63}$
    EventData:
      description: Any JSON value of at most 4 KiB. `null` is allowed only with `keep`, and removes the retained value.
    Keep:
      enum: [last, here]
      description: |
        How the event is retained. If omitted, it is not retained. `last` retains the latest event of this name for a day. `here`
        retains the latest event of this name for each connection until that connection closes.
    ErrorCode:
      enum: [bad_request, not_member, too_large, rate_limited, busy, not_found, not_allowed, unknown_rev, internal]
      description: |
        A machine-readable error code.

        | Code | Meaning |
        |---|---|
        | `bad_request` | The frame does not match this specification. |
        | `not_member` | The user is not a member of the room, or the room does not exist. |
        | `too_large` | The content, or the `data` of an event or a signal, exceeds the size limit. |
        | `rate_limited` | A rate limit was exceeded. Retry later. |
        | `busy` | The server is temporarily unavailable. Retry later. |
        | `not_found` | The room of a `watch` or `event` frame does not exist or is not visible to the user, or the sender or recipient of a `signal` is not in the call. |
        | `not_allowed` | The user lacks permission for this action in the room. |
        | `unknown_rev` | The room has no such revision. Reload the room. |
        | `internal` | An internal server error occurred. |
