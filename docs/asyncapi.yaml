asyncapi: 3.0.0
info:
  title: Kodama live connection
  version: "1"
  license:
    name: Apache-2.0
  description: |
    The WebSocket of a Kodama chat server: what a client says, what the server says, and how a connection ends. Accounts,
    rooms and history are the HTTP API's, in `docs/openapi.yaml`.

    This description is tested: every frame that the server can write, every frame that its parser reads, every error
    code and every close code is in it, and nothing else.

    ## Frames

    Text frames of UTF-8, of at most 256 KiB from the client. A frame of the client is one JSON object. A frame of the
    server is one JSON object or, when `hello` said `"batch": true`, one or more of them separated by `\n`. Fragmented
    messages are taken up to the same length. Compression is not offered.

    Unknown fields are ignored, nested ones too, 32 levels deep; no field may come twice; an optional field that is
    `null` counts as absent. What is no JSON object, has an unknown `type` or a field of another kind than described is
    answered with `error` `bad_request`, with the `client_id` when that could be read, and the connection stays open.
    Other errors name the room that the frame was about.
    A room id that no room can have is answered like a room that the client is not a member of.

    ## Joining

    The first frame must be `hello`, within 10 s; anything else, or no frame, closes with 4401, after an `error` that says
    what was wrong with the frame. The token says who the user is, `device_id` which of the user's devices; one sign-in may
    serve several. A client need not wait for the `welcome`: what it sends behind the `hello` is handled right after it.
    The same device connecting again, to whichever server, replaces the connection, which is closed with 4409. Past 20
    devices of one user at once a further one hears `error` `rate_limited` and is closed with 1013.

    From `welcome` on every new message of all the user's rooms reaches the connection, in the order of `seq` in each
    room, beginning after the `last_seq` that `welcome` told: `sync` up to `last_seq` plus the live stream misses
    nothing. A client that sees a jump in `seq` asks by `sync`.

    A second `hello`, of the same user and device with a fresh token, renews the session before its token expires and is
    answered with a `welcome` of the present positions; with any other token it closes with 4401. `batch` of a second
    `hello` changes nothing. A connection whose token expires, or whose sign-in is ended, is closed with 4401.

    ## Sending

    Each `send` is answered by `ack`, or by `error` with its `client_id`. After `ack` the message can no longer be lost.
    A client repeats a `send`, with the same `client_id`, until it is acked: the message appears once. Several may be
    under way; two messages that one connection sends to one room get their `seq` in the order sent. `busy` and
    `rate_limited` carry `retry_after_ms`. In rare cases a message that was acked is refused afterwards, with an `error`
    of that `client_id`: `not_member` when its sender had been removed just before it was accepted.

    The sender's devices get the message as everybody does; there the `client_id` tells which one it is. `ack` and `error`
    repeat it as it was sent; in messages it stands in small letters, so a client whose platform makes UUIDs in capitals
    turns them into small letters first, or compares without regard to case.

    A message may answer another (`quote_seq`), and stand in the thread that another begins (`thread_seq`), which the room shows
    only with `in_room`. What it answers must be in the room: else `bad_request`. What is deleted by the time it is stored is
    answered without being quoted. `@username` names a member, `@all` everybody; where that is more than 500 others, only the
    room's admins may: else `bad_request`. A repeat of a message that was acked is acked whatever it answers.

    ## Messages that change

    A message keeps its place and its `seq`. Each change of one (edited, deleted, reacted to, pinned, all by HTTP;
    answered in its thread) gives it the
    room's next `rev`, and of two states of a message the one with the higher `rev` holds. A connection whose `hello` said
    `"changes": true` hears `changes`, never before the message that is changed. A client that stands before `after_rev` asks by
    `sync_changes` for what it lacks; one that stands at or past `rev` drops the frame. After the loss of a connection it asks
    from where it stood. `unknown_rev` says that the room never was there: a backup was restored, and the client reads anew.
    Other connections see changes with their next read of the history.

    ## People

    A connection whose `hello` said `"people": true` hears `people` within a second when the name, picture, status or another part of
    the profile of any user changes: how these users look from now on, whole. After the loss of a connection it reads anew those
    that it shows.

    ## Unread state and settings

    A connection whose `hello` lists `state` in `features` receives `state` when its user changes private state on any device:
    unread mentions, thread markers, followed threads, saved messages or notification settings. The frame names what changed and
    carries no value, so the client fetches the current one. It also fetches them after each reconnect.

    Other users' actions change the counts too. No `state` frame is sent for those: they arrive as `message` and `changes`, and
    `GET /rooms/{room_id}` returns the new counts.

    ## Live events

    What passes and is not kept: prices, positions, cursors, hearts. What must not be lost is a message. A connection hears
    events of the rooms that it names in `watch`: the kept values at once, then `watchers`, the number of connections that watch,
    which comes again when it has changed, at most every 5 s. An `event` goes to everybody who watches its room, the sender too.
    It is neither acked nor stored and comes at most once, those of one connection in the order sent. To watch one must be a member
    or, in a channel, signed in. To send one must be a member, in a channel an admin, unless the room's `events_from` says otherwise.

    With `keep` the newest value of a name stays for those who come later: `last` for a day; `here`, one of each connection, until that
    connection ends, which everybody hears as `"data": null`. Clients take a value away with `null` themselves. A room keeps 1,000 names or
    256 KiB; past it the oldest value goes.

    Who reads slowly gets the newest of what is kept. Of what passes, the oldest go once 256 KiB wait, and the next event says how many it
    `missed`. Events never close a connection and never displace a message. An `error` to `watch` or `event` names the room, and the
    event by its `name`; of a `watch` list the other rooms are watched.

    ## Rates

    100 `send` frames a second with a burst of 500; as many `read`, `delivered`, `ping`, `hello` and malformed frames, together; 20
    `typing` and `watch_presence` frames a second, together; 50 `event` frames a second with a burst of 50, and 200 into one room
    from all its clients; past it `error` `rate_limited`. `sync` is not counted: requests are
    answered one after the other, as fast as the client reads, up to 5,000 waiting; past it `busy`.

    ## Silence

    The server sends a WebSocket ping to a connection that was silent for `heartbeat_ms` (the first time up to half of that
    sooner), and closes with 4408 one that was silent for twice as long;
    any frame, a pong too, ends the silence. A client whose platform hides WebSocket pings
    sends `ping` and waits for `pong`.

    ## The end

    `reconnect` says that the server is about to go away: the client goes on as before, and connects anew after that
    time; it is closed with 1012 if it stays a second longer. A client that reads too slowly, so that more than 1 MiB
    waits for it, is closed with 4429; what it missed it gets by `sync`.

    | code | meaning | come back? |
    |---|---|---|
    | 1000 | the client closed | as it likes |
    | 1002 | not a WebSocket frame | after mending it |
    | 1003 | a frame that is not text | after mending it |
    | 1007 | text that is not UTF-8 | after mending it |
    | 1009 | frame too large | after mending it |
    | 1011 | internal error | yes, with jitter |
    | 1012 | server restarting | yes, with jitter |
    | 1013 | try again later: too many devices, or the store is away | yes, with growing waits |
    | 4401 | not authenticated; the token expired, or its sign-in was ended | with another token |
    | 4408 | no heartbeat | yes |
    | 4409 | replaced by a newer connection of this device | no |
    | 4429 | the client reads too slowly | yes, then `sync` |

    The numbers of rates, sizes and times are defaults, which `docs/configuration.md` lists.
  x-close-codes: [1000, 1002, 1003, 1007, 1009, 1011, 1012, 1013, 4401, 4408, 4409, 4429]
defaultContentType: application/json

servers:
  kodama:
    host: localhost:8080
    protocol: ws
    description: Any server of the installation, or the load balancer before them; `wss` behind TLS.

channels:
  live:
    address: /ws
    title: The live connection
    description: |
      Subprotocol `kodama.v1`: offered by the client, echoed by the server; none is taken as well, others are not echoed.
      A handshake that is none is answered by HTTP: 400 or 426 when it is malformed, 403 when the page's origin may not
      connect, 429 with `Retry-After` when one address asks for too many, 503 with `Retry-After` when the server has all
      the connections it can hold or is about to stop. The token goes into `hello`, never into the address.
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
      watch_presence: {$ref: "#/components/messages/watch_presence"}
      watch: {$ref: "#/components/messages/watch"}
      event: {$ref: "#/components/messages/event"}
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
      state: {$ref: "#/components/messages/state"}
      event_told: {$ref: "#/components/messages/event_told"}
      room: {$ref: "#/components/messages/room"}
      reconnect: {$ref: "#/components/messages/reconnect"}
      pong: {$ref: "#/components/messages/pong"}

operations:
  join:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Begin, or renew with a fresh token.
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
    summary: Ask for the messages of a room after a `seq`.
    messages: [{$ref: "#/channels/live/messages/sync"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/sync_page"}, {$ref: "#/channels/live/messages/error"}]
  readChanges:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Ask for the changes of messages after a `rev`.
    messages: [{$ref: "#/channels/live/messages/sync_changes"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/changes"}, {$ref: "#/channels/live/messages/error"}]
  markRead:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Move the own read marker of a room. Not acknowledged; the room hears of it when it moved.
    messages: [{$ref: "#/channels/live/messages/read"}]
  acknowledgeDelivery:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: |
      Say that this device shows the room's messages up to one, or can tell its user of them by itself; nobody is
      notified of them then. Not acknowledged, kept for some minutes. One for the newest message of a second is enough.
    messages: [{$ref: "#/channels/live/messages/delivered"}]
  tellTyping:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Tell the room's other members that one is typing. Not acknowledged, never stored.
    messages: [{$ref: "#/channels/live/messages/typing"}]
  watchPresence:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Be told the state of users, now and when it changes. A new list replaces the old.
    messages: [{$ref: "#/channels/live/messages/watch_presence"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/presence"}, {$ref: "#/channels/live/messages/error"}]
  watchEvents:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Hear the live events of rooms. A new list replaces the old.
    messages: [{$ref: "#/channels/live/messages/watch"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/event_told"}, {$ref: "#/channels/live/messages/error"}]
  sendEvent:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Tell everybody who watches a room of something that passes. Not acknowledged, at most once.
    messages: [{$ref: "#/channels/live/messages/event"}]
  checkLife:
    action: receive
    channel: {$ref: "#/channels/live"}
    summary: Ask whether the connection lives.
    messages: [{$ref: "#/channels/live/messages/ping"}]
    reply:
      channel: {$ref: "#/channels/live"}
      messages: [{$ref: "#/channels/live/messages/pong"}]
  hear:
    action: send
    channel: {$ref: "#/channels/live"}
    summary: What the server says unasked.
    messages:
      - $ref: "#/channels/live/messages/message"
      - $ref: "#/channels/live/messages/changes"
      - $ref: "#/channels/live/messages/read_moved"
      - $ref: "#/channels/live/messages/unread"
      - $ref: "#/channels/live/messages/typing_told"
      - $ref: "#/channels/live/messages/presence"
      - $ref: "#/channels/live/messages/people"
      - $ref: "#/channels/live/messages/state"
      - $ref: "#/channels/live/messages/event_told"
      - $ref: "#/channels/live/messages/room"
      - $ref: "#/channels/live/messages/reconnect"
      - $ref: "#/channels/live/messages/error"

components:
  messages:
    hello:
      summary: Who the client is. The first frame; again to renew.
      payload:
        type: object
        required: [type, token, device_id]
        properties:
          type: {const: hello}
          token: {type: string, description: An access token.}
          device_id: {$ref: "#/components/schemas/DeviceId"}
          batch:
            type: [boolean, "null"]
            default: false
            description: Whether the client takes several objects in one frame, separated by line feeds.
          changes:
            type: [boolean, "null"]
            default: false
            description: Whether the client wants to hear of changes of messages.
          people:
            type: [boolean, "null"]
            default: false
            description: Whether the client wants to hear how people look from now on.
          features:
            type: [array, "null"]
            items: {type: string}
            description: The optional frames that the client requests, currently `state`. Unknown names are ignored. Only the first `hello` counts.
      examples:
        - payload: {type: hello, token: eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln, device_id: phone-1}
        - payload: {type: hello, token: eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln, device_id: phone-1, batch: true, changes: true, people: true}
    send:
      summary: A message for a room. Repeated as it is until there is an ack.
      payload:
        type: object
        required: [type, client_id, room_id]
        properties:
          type: {const: send}
          client_id: {$ref: "#/components/schemas/ClientId"}
          room_id: {$ref: "#/components/schemas/Id"}
          content:
            type: string
            maxLength: 32768
            description: As in `message`; may be absent or empty where there are files.
          file_ids:
            description: |
              Files that the user sent to this room by `POST /rooms/{room_id}/files`, for no other message. Without `content` the
              message is of the type `file`, and their names stand for its text.
            oneOf: [{type: array, maxItems: 10, items: {$ref: "#/components/schemas/Id"}}, {type: "null"}]
          message_type:
            default: text
            oneOf: [{$ref: "#/components/schemas/MessageType"}, {type: "null"}]
          quote_seq:
            description: The message of this room that it answers.
            oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
          thread_seq:
            description: The message in whose thread it stands; given an answer, that one's thread.
            oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
          in_room:
            type: [boolean, "null"]
            default: false
            description: Whether the room shows it too, and not only its thread.
          quiet:
            type: [boolean, "null"]
            default: false
            description: It is not unread and rings no phone.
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
        Asks for the messages of a room after a `seq`. An answer may hold fewer than asked for although there are more:
        `has_more` tells.
      payload:
        type: object
        required: [type, room_id, after_seq]
        properties:
          type: {const: sync}
          room_id: {$ref: "#/components/schemas/Id"}
          after_seq: {$ref: "#/components/schemas/Seq"}
          limit: {type: [integer, "null"], minimum: 1, maximum: 200, default: 50}
      examples:
        - payload: {type: sync, room_id: "18236051738700", after_seq: 10}
        - payload: {type: sync, room_id: "18236051738700", after_seq: 0, limit: 200}
    sync_changes:
      summary: Asks for the present state of the messages of a room that were changed after a `rev`.
      payload:
        type: object
        required: [type, room_id, after_rev]
        properties:
          type: {const: sync_changes}
          room_id: {$ref: "#/components/schemas/Id"}
          after_rev: {$ref: "#/components/schemas/Seq"}
          min_seq:
            description: Leaves out older messages.
            oneOf: [{$ref: "#/components/schemas/Seq"}, {type: "null"}]
          limit: {type: [integer, "null"], minimum: 1, maximum: 200, default: 50}
      examples:
        - payload: {type: sync_changes, room_id: "18236051738700", after_rev: 3}
        - payload: {type: sync_changes, room_id: "18236051738700", after_rev: 0, min_seq: 10, limit: 200}
    read:
      summary: |
        Moves the own read marker, forward only and not past the newest message. Stored within moments, together with
        others; the last of several counts.
      payload:
        type: object
        required: [type, room_id, seq]
        properties:
          type: {const: read}
          room_id: {$ref: "#/components/schemas/Id"}
          seq: {$ref: "#/components/schemas/Seq"}
      examples:
        - payload: {type: read, room_id: "18236051738700", seq: 12}
    delivered:
      summary: The device has the room's messages up to this one.
      payload:
        type: object
        required: [type, room_id, seq]
        properties:
          type: {const: delivered}
          room_id: {$ref: "#/components/schemas/Id"}
          seq: {$ref: "#/components/schemas/Seq"}
      examples:
        - payload: {type: delivered, room_id: "18236051738700", seq: 12}
    typing:
      summary: Began or stopped typing. Repeat it while it lasts; who hears nothing more takes it for over.
      payload:
        type: object
        required: [type, room_id, is_typing]
        properties:
          type: {const: typing}
          room_id: {$ref: "#/components/schemas/Id"}
          is_typing: {type: boolean}
      examples:
        - payload: {type: typing, room_id: "18236051738700", is_typing: true}
    watch_presence:
      summary: |
        Whose presence to tell, at most 1,000 users; more is `bad_request`. An empty list ends it. An id that no user
        has is left out or told as offline.
      payload:
        type: object
        required: [type, user_ids]
        properties:
          type: {const: watch_presence}
          user_ids:
            type: array
            maxItems: 1000
            items: {$ref: "#/components/schemas/Id"}
      examples:
        - payload: {type: watch_presence, user_ids: ["18236051738624", "18236051738625"]}
        - payload: {type: watch_presence, user_ids: []}
    watch:
      summary: The rooms whose live events this connection wants; none of them without it. A list that is too long changes nothing.
      payload:
        type: object
        required: [type, room_ids]
        properties:
          type: {const: watch}
          room_ids: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/Id"}}
      examples:
        - payload: {type: watch, room_ids: ["18236051738700", "18236051738701"]}
        - payload: {type: watch, room_ids: []}
    event:
      summary: A live event for everybody who watches the room.
      payload:
        type: object
        required: [type, room_id, name, data]
        properties:
          type: {const: event}
          room_id: {$ref: "#/components/schemas/Id"}
          name: {$ref: "#/components/schemas/EventName"}
          data: {$ref: "#/components/schemas/EventData"}
          keep:
            oneOf: [{$ref: "#/components/schemas/Keep"}, {type: "null"}]
      examples:
        - payload: {type: event, room_id: "18236051738700", name: heart, data: {x: 0.25, y: 0.5}}
        - payload: {type: event, room_id: "18236051738700", name: cursor, data: {line: 7}, keep: here}
        - payload: {type: event, room_id: "18236051738700", name: cursor, data: null, keep: here}
    ping:
      summary: Asks for a pong.
      payload:
        type: object
        required: [type]
        properties:
          type: {const: ping}
      examples:
        - payload: {type: ping}

    welcome:
      summary: The client is in. The 1,000 most recently active rooms; the others by `GET /rooms`.
      payload:
        type: object
        required: [type, user_id, device_id, session_id, server_id, heartbeat_ms, max_content, max_content_other, rooms]
        properties:
          type: {const: welcome}
          user_id: {$ref: "#/components/schemas/Id"}
          device_id: {$ref: "#/components/schemas/DeviceId"}
          session_id: {type: string, description: Names the connection in logs.}
          server_id: {type: string, description: Names the server in logs.}
          heartbeat_ms: {type: integer, minimum: 1, description: "How often the server pings, and the client may."}
          max_content: {type: integer, minimum: 1, description: "The longest text, in code points."}
          max_content_other:
            {type: integer, minimum: 1, description: "The longest content of other types than `text`, in bytes of UTF-8."}
          rooms:
            type: array
            maxItems: 1000
            items:
              type: object
              required: [room_id, last_seq, read_seq, last_rev]
              properties:
                room_id: {$ref: "#/components/schemas/Id"}
                last_seq:
                  $ref: "#/components/schemas/Seq"
                  description: The newest message; later ones come by themselves.
                read_seq:
                  $ref: "#/components/schemas/Seq"
                  description: How far the user has read.
                last_rev:
                  $ref: "#/components/schemas/Seq"
                  description: The newest change of a message; later ones come by themselves to who asked for them.
          more_rooms: {const: true, description: There when the user has more rooms than are listed.}
          features:
            type: array
            items: {type: string}
            description: The requested features that the server accepted. Absent if there are none.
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
      summary: The message can no longer be lost.
      payload:
        type: object
        required: [type, client_id, timestamp]
        properties:
          type: {const: ack}
          client_id: {$ref: "#/components/schemas/ClientId"}
          timestamp: {$ref: "#/components/schemas/Timestamp"}
      examples:
        - payload:
            type: ack
            client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
            timestamp: "2026-05-01T12:00:00.123Z"
    error:
      summary: A refusal, of a `send` when it carries its `client_id`; `room_id` tells which `sync` or other frame.
      payload:
        type: object
        required: [type, code, message]
        properties:
          type: {const: error}
          code: {$ref: "#/components/schemas/ErrorCode"}
          message: {type: string, description: "What is wrong, for people."}
          client_id: {$ref: "#/components/schemas/ClientId"}
          room_id: {type: string, description: "The room that the refused frame was about, as far as it said one."}
          name: {type: string, description: "The name of the refused `event`, as far as it said one."}
          retry_after_ms: {type: integer, minimum: 1, description: "With `rate_limited` and `busy`: when to repeat."}
      examples:
        - payload: {type: error, code: bad_request, message: unknown type}
        - payload: {type: error, code: not_member, message: not a member of this room, room_id: "18236051738700"}
        - payload: {type: error, code: not_allowed, message: only admins send events here, room_id: "18236051738700", name: price}
        - payload:
            type: error
            code: rate_limited
            message: too many frames
            client_id: 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f
            room_id: "18236051738700"
            retry_after_ms: 40
    message:
      summary: A new message in one of the user's rooms, to every device of every member, the sender's own too.
      payload:
        type: object
        required: [type, room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
        properties:
          type: {const: message}
          room_id: {$ref: "#/components/schemas/Id"}
          seq: {type: integer, format: int64, minimum: 1}
          message_id: {$ref: "#/components/schemas/Id"}
          user_id: {$ref: "#/components/schemas/Id"}
          client_id: {$ref: "#/components/schemas/ClientId"}
          content: {$ref: "#/components/schemas/Content"}
          message_type: {$ref: "#/components/schemas/MessageType"}
          timestamp: {$ref: "#/components/schemas/Timestamp"}
          quote_seq: {$ref: "#/components/schemas/QuoteSeq"}
          thread_seq: {$ref: "#/components/schemas/ThreadSeq"}
          in_room: {$ref: "#/components/schemas/InRoom"}
          quiet: {$ref: "#/components/schemas/Quiet"}
          mentions: {$ref: "#/components/schemas/Mentions"}
          files: {$ref: "#/components/schemas/Files"}
          buttons: {$ref: "#/components/schemas/Buttons"}
          rev: {$ref: "#/components/schemas/Rev"}
          edited_at: {$ref: "#/components/schemas/Timestamp"}
          pinned_at: {$ref: "#/components/schemas/Timestamp"}
          reactions: {$ref: "#/components/schemas/Reactions"}
          replies: {$ref: "#/components/schemas/Replies"}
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
      summary: The answer to `sync`, ascending by `seq`, without gaps.
      payload:
        type: object
        required: [type, room_id, messages, has_more, rev]
        properties:
          type: {const: sync}
          room_id: {$ref: "#/components/schemas/Id"}
          messages:
            type: array
            maxItems: 200
            items: {$ref: "#/components/schemas/Message"}
          has_more: {type: boolean, description: Whether there are newer ones.}
          rev:
            description: Up to which change of the room the messages are as they are now.
            $ref: "#/components/schemas/Seq"
      examples:
        - payload: {type: sync, room_id: "18236051738700", messages: [], has_more: false, rev: 4}
    changes:
      summary: What brings a client from one `rev` of a room to another; also the answer to `sync_changes`.
      payload:
        type: object
        required: [type, room_id, after_rev, rev, messages]
        properties:
          type: {const: changes}
          room_id: {$ref: "#/components/schemas/Id"}
          after_rev: {$ref: "#/components/schemas/Seq"}
          rev: {$ref: "#/components/schemas/Seq"}
          messages:
            description: The present state of each message, ascending by `rev`.
            type: array
            maxItems: 200
            items: {$ref: "#/components/schemas/Message"}
          has_more: {type: boolean, description: "In an answer, whether there are more changes; else absent."}
      examples:
        - payload: {type: changes, room_id: "18236051738700", after_rev: 3, rev: 4, messages: []}
    read_moved:
      summary: |
        A member's read marker moved; to all members, the reader's own devices too. Where the reader had marked messages unread,
        the others go on with how far that was read before, and only the reader's own devices hear what is read again.
      payload:
        type: object
        required: [type, room_id, user_id, seq]
        properties:
          type: {const: read}
          room_id: {$ref: "#/components/schemas/Id"}
          user_id: {$ref: "#/components/schemas/Id"}
          seq: {$ref: "#/components/schemas/Seq"}
      examples:
        - payload: {type: read, room_id: "18236051738700", user_id: "18236051738625", seq: 12}
    unread:
      summary: |
        The user marked messages of a room as unread, by HTTP; to the user's own connections whose `hello` said
        `"changes": true`. The read marker is back at `read_seq`.
      payload:
        type: object
        required: [type, room_id, read_seq, unread]
        properties:
          type: {const: unread}
          room_id: {$ref: "#/components/schemas/Id"}
          read_seq: {$ref: "#/components/schemas/Seq"}
          unread: {type: integer, minimum: 0, description: How many messages are not read.}
      examples:
        - payload: {type: unread, room_id: "18236051738700", read_seq: 10, unread: 2}
    state:
      summary: The user's private state changed. Sent to the user's connections that requested the feature `state`.
      payload:
        type: object
        required: [type, changed]
        properties:
          type: {const: state}
          changed:
            type: string
            description: |
              What to fetch. Ignore unknown values.

              | value | fetch |
              |---|---|
              | `mentions`, `room_settings` | `GET /rooms/{room_id}` |
              | `threads` | `GET /rooms/{room_id}` and `GET /threads` |
              | `saved` | `GET /saved` |
              | `settings` | `GET /users/me/notifications` |
              | `all` | everything: the server may have lost frames |
          room_id: {$ref: "#/components/schemas/Id"}
      examples:
        - payload: {type: state, changed: mentions, room_id: "18236051738700"}
    typing_told:
      summary: A member began or stopped typing; to the room's other members, and none of the typist's own devices.
      payload:
        type: object
        required: [type, room_id, user_id, is_typing]
        properties:
          type: {const: typing}
          room_id: {$ref: "#/components/schemas/Id"}
          user_id: {$ref: "#/components/schemas/Id"}
          is_typing: {type: boolean}
      examples:
        - payload: {type: typing, room_id: "18236051738700", user_id: "18236051738625", is_typing: true}
    presence:
      summary: The state of a user that is watched; a change that comes back before it was told is not.
      payload:
        type: object
        required: [type, user_id, status, last_seen]
        properties:
          type: {const: presence}
          user_id: {$ref: "#/components/schemas/Id"}
          status: {enum: [online, offline]}
          last_seen:
            description: When the user was last online; null when not known.
            oneOf: [{$ref: "#/components/schemas/Timestamp"}, {type: "null"}]
      examples:
        - payload:
            type: presence
            user_id: "18236051738625"
            status: online
            last_seen: "2026-05-01T12:00:00.123Z"
        - payload: {type: presence, user_id: "18236051738625", status: offline, last_seen: null}
    people:
      summary: |
        How some users look to others from now on, whole: what is absent is none. The fields are those of `User` in the HTTP API.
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
                user_id: {$ref: "#/components/schemas/Id"}
                username: {type: string, maxLength: 64, description: Empty for somebody who was removed.}
                display_name: {type: string, minLength: 1, maxLength: 64}
                former: {const: true, description: Somebody who was removed; absent otherwise.}
                deactivated: {const: true, description: The account is deactivated and cannot read messages. Absent for active and removed users.}
                bot: {const: true, description: A program and no person; absent otherwise.}
                reading: {type: string, minLength: 1, maxLength: 64}
                picture_url: {type: string, pattern: "^/"}
                status:
                  type: object
                  properties:
                    emoji: {type: string, minLength: 1, maxLength: 32}
                    text: {type: string, minLength: 1, maxLength: 100}
                    until: {$ref: "#/components/schemas/Timestamp"}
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
        A live event of a room that this connection watches. `watchers` is the server's own: how many connections watch the room.
      payload:
        type: object
        required: [type, room_id, name, data]
        properties:
          type: {const: event}
          room_id: {$ref: "#/components/schemas/Id"}
          name: {$ref: "#/components/schemas/EventName"}
          data: {$ref: "#/components/schemas/EventData"}
          keep: {$ref: "#/components/schemas/Keep"}
          user_id:
            $ref: "#/components/schemas/Id"
            description: Who sent it; absent when the application's backend or the server did.
          from: {type: string, minLength: 1, description: "The `session_id` that the sender's connection was told in its `welcome`."}
          timestamp:
            $ref: "#/components/schemas/Timestamp"
            description: Absent for `watchers` alone.
          missed:
            type: integer
            minimum: 1
            description: How many events were left out right before this one, because the connection reads slowly.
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
        Membership or room data changed for this user. `added`: the user is in the room from now on, with its data.
        `updated`: either its data changed, or the role of a member (`user_id`, `role`), which may be this user.
        `removed` and `deleted`: nothing more of the room is heard or taken.
      payload:
        oneOf:
          - type: object
            required: [type, room_id, change, room_type, name, members_count, last_seq, last_rev]
            properties:
              type: {const: room}
              room_id: {$ref: "#/components/schemas/Id"}
              change: {enum: [added, updated]}
              room_type: {enum: [direct, group, channel]}
              name: {type: [string, "null"], maxLength: 100}
              members_count: {type: integer, minimum: 0}
              last_seq: {$ref: "#/components/schemas/Seq"}
              last_rev: {$ref: "#/components/schemas/Seq"}
              archived: {const: true, description: There when nobody writes in the room any more.}
          - type: object
            required: [type, room_id, change, user_id, role]
            properties:
              type: {const: room}
              room_id: {$ref: "#/components/schemas/Id"}
              change: {const: updated}
              user_id: {$ref: "#/components/schemas/Id"}
              role: {enum: [member, admin, owner]}
          - type: object
            required: [type, room_id, change]
            properties:
              type: {const: room}
              room_id: {$ref: "#/components/schemas/Id"}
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
      summary: The server is about to go away. Jitter is in the time already.
      payload:
        type: object
        required: [type, after_ms]
        properties:
          type: {const: reconnect}
          after_ms: {type: integer, minimum: 0}
      examples:
        - payload: {type: reconnect, after_ms: 1200}
    pong:
      summary: The answer to `ping`.
      payload:
        type: object
        required: [type, timestamp]
        properties:
          type: {const: pong}
          timestamp: {$ref: "#/components/schemas/Timestamp"}
      examples:
        - payload: {type: pong, timestamp: "2026-05-01T12:00:00.123Z"}

  schemas:
    Id:
      type: string
      pattern: ^[1-9][0-9]{0,18}$
      description: A decimal 64-bit number.
    Seq:
      type: integer
      format: int64
      minimum: 0
    Timestamp:
      type: string
      format: date-time
      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}[.][0-9]{3}Z$
    DeviceId:
      type: string
      minLength: 1
      maxLength: 128
      description: The client's own name for the device it runs on; no control characters.
    ClientId:
      type: string
      format: uuid
      pattern: ^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$
      description: A UUID in its canonical text form, made by the client.
    MessageType:
      type: string
      description: Programs may have their own; `deleted` and `file` are the server's.
      pattern: ^[a-z0-9][a-z0-9_.-]{0,31}$
    EventName:
      type: string
      description: Programs have their own; `watchers` is the server's.
      pattern: ^[a-z0-9][a-z0-9_.-]{0,63}$
    EventData:
      description: |
        Any JSON of at most 4 KiB. `null` only with `keep`: the value is taken away.
    Keep:
      enum: [last, here]
      description: |
        Absent: it passes. `last`: the room keeps the newest of this name for a day. `here`: the same for each connection until it ends.
    Content:
      type: string
      minLength: 1
      maxLength: 32768
      description: |
        Any text without NUL characters: 4,000 code points in a message of the type `text`, 32,768 bytes of UTF-8 in others;
        `welcome` says the numbers. A longer one is `too_large`, an empty one `bad_request`, and so is one of the type
        `text` that shows nothing: white space and invisible characters alone.
    Message:
      type: object
      required: [room_id, seq, message_id, user_id, client_id, content, message_type, timestamp]
      properties:
        room_id: {$ref: "#/components/schemas/Id"}
        seq: {type: integer, format: int64, minimum: 1}
        message_id: {$ref: "#/components/schemas/Id"}
        user_id: {$ref: "#/components/schemas/Id"}
        client_id: {$ref: "#/components/schemas/ClientId"}
        content: {$ref: "#/components/schemas/Content"}
        message_type: {$ref: "#/components/schemas/MessageType"}
        timestamp: {$ref: "#/components/schemas/Timestamp"}
        quote_seq: {$ref: "#/components/schemas/QuoteSeq"}
        thread_seq: {$ref: "#/components/schemas/ThreadSeq"}
        in_room: {$ref: "#/components/schemas/InRoom"}
        quiet: {$ref: "#/components/schemas/Quiet"}
        mentions: {$ref: "#/components/schemas/Mentions"}
        files: {$ref: "#/components/schemas/Files"}
        buttons: {$ref: "#/components/schemas/Buttons"}
        rev: {$ref: "#/components/schemas/Rev"}
        edited_at: {$ref: "#/components/schemas/Timestamp"}
        pinned_at: {$ref: "#/components/schemas/Timestamp"}
        reactions: {$ref: "#/components/schemas/Reactions"}
        replies: {$ref: "#/components/schemas/Replies"}
    QuoteSeq:
      type: integer
      format: int64
      minimum: 1
      description: The message of this room that it answers.
    ThreadSeq:
      type: integer
      format: int64
      minimum: 1
      description: The message that begins the thread in which it stands.
    InRoom:
      const: true
      description: The room shows it too, and not only its thread.
    Quiet:
      const: true
      description: It is not unread and rings no phone.
    Mentions:
      type: array
      description: Who is named where in the text.
      items:
        type: object
        required: [from, to]
        properties:
          from: {type: integer, minimum: 0, description: "Where `@` stands, in Unicode code points."}
          to: {type: integer, minimum: 2, description: What follows the name.}
          user_id:
            $ref: "#/components/schemas/Id"
            description: Absent for `@all`, which is everybody but the sender.
    Files:
      type: array
      maxItems: 10
      items:
        type: object
        required: [file_id, name, content_type, size]
        properties:
          file_id: {$ref: "#/components/schemas/Id"}
          name: {type: string, minLength: 1, maxLength: 255}
          content_type: {type: string, description: What its bytes are.}
          size: {type: integer, format: int64, minimum: 0, description: In bytes.}
          width: {type: integer, minimum: 1, description: "In pixels, as shown; of what can be looked at."}
          height: {type: integer, minimum: 1}
          duration_ms: {type: integer, format: int64, minimum: 1, description: How long it plays.}
          preview: {type: array, description: How wide the smaller pictures of it are., items: {type: integer, minimum: 1}}
    Buttons:
      type: array
      maxItems: 5
      description: What members can press below it; the program that sent it hears who did.
      items:
        type: object
        required: [id, label]
        properties:
          id: {type: string, minLength: 1, maxLength: 64}
          label: {type: string, minLength: 1, maxLength: 64}
          style: {enum: [primary, danger]}
    Replies:
      type: object
      description: What was answered in the thread that the message begins, without what was deleted.
      required: [count, last_seq, last_at, user_ids]
      properties:
        count: {type: integer, minimum: 1}
        last_seq: {type: integer, format: int64, minimum: 1}
        last_at: {$ref: "#/components/schemas/Timestamp"}
        user_ids: {type: array, maxItems: 3, description: "The last three who answered, the last first.", items: {$ref: "#/components/schemas/Id"}}
    Rev:
      type: integer
      format: int64
      minimum: 1
      description: Of the message's last change; absent when there was none.
    Reactions:
      type: array
      maxItems: 20
      description: In the order of their first use.
      items:
        type: object
        required: [reaction, count, user_ids]
        properties:
          reaction: {type: string, minLength: 1, maxLength: 32}
          count: {type: integer, minimum: 1}
          user_ids: {type: array, maxItems: 3, description: "The last three, the last first.", items: {$ref: "#/components/schemas/Id"}}
          mine:
            type: boolean
            description: |
              Whether the reader is one of them. `message` says it only to those whose own reactions are among these, and unasked
              `changes` to those whose own are changed: where it is absent, a client keeps what it knew, and `false` for a
              reaction that is new to it.
    ErrorCode:
      enum: [bad_request, not_member, too_large, rate_limited, busy, not_found, not_allowed, unknown_rev, internal]
      description: |
        `bad_request`: not what is described here. `not_member`: not a member of that room, or there is none.
        `too_large`: the content is too long. `rate_limited`, `busy`: repeat later. `not_found`: no such room to `watch`, or to
        send an `event` to, or not visible to the user. `not_allowed`: that may be done by others in this room.
        `unknown_rev`: the room has no such change, read it anew.
        `internal`: the server's fault.
