import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { type WebSocket, WebSocketServer } from "ws";
import { FakeAccounts } from "./accounts.js";
import { FakeEvents } from "./events.js";
import { messageCall } from "./message-routes.js";
import { type FakeMessage, FakeRoom } from "./room.js";

export type Frame = Record<string, unknown> & { type: string };

/** The creation time of all users and rooms. */
const CREATED = "2026-05-01T12:00:00.123Z";

/** Fields of a message that its sender chooses. */
const PLACEMENT = ["quote_seq", "thread_seq", "in_room"] as const;
type Placement = Pick<FakeMessage, (typeof PLACEMENT)[number]>;

/** How the server handles an incoming frame. */
export type InboundFault =
  | "take"
  /** Drops the frame. */
  | "ignore"
  /** Stores the message, but sends neither the ack nor the live message. */
  | "mute"
  | { error: string; reason?: string; retryAfterMs?: number }
  | { close: number };

/** How an outgoing frame is delivered. */
export type OutboundFault = "pass" | "lose" | "twice" | { delayMs: number };

/** The failure to inject for an HTTP request. */
export type HttpFault =
  /** A problem document with this status. The request is not processed. */
  | number
  /** A response from a proxy. The request is not processed. */
  | { status: number; type: string; body: string }
  /** The request is processed, but the connection drops before the response. */
  | "lost";

/** The faults to inject; none by default. */
export class Faults {
  incoming: (frame: Frame, connection: FakeConnection) => InboundFault = () => "take";
  outgoing: (frame: Frame, connection: FakeConnection) => OutboundFault = () => "pass";
  /** Whether to reject a WebSocket upgrade. */
  refuseUpgrade: () => boolean = () => false;
  http: (method: string, path: string) => HttpFault | undefined = () => undefined;
}

/** The server side of one WebSocket connection. */
export class FakeConnection {
  userId: string | undefined;
  deviceId = "";
  batch = false;
  changes = false;
  readonly received: Frame[] = [];
  features: string[] = [];
  focused: string[] = [];
  watched: string[] = [];
  /** The rooms whose live events the connection watches. */
  watchedRooms: string[] = [];
  /** Simulates a half-open connection that neither receives nor sends. */
  isDead = false;

  constructor(
    readonly server: FakeServer,
    readonly socket: WebSocket,
  ) {}

  get sessionId(): string {
    return `session-${this.server.history.indexOf(this)}`;
  }

  send(frame: Frame): void {
    if (this.isDead) {
      return;
    }
    const fault = this.server.faults.outgoing(frame, this);
    const text = JSON.stringify(frame);
    if (fault === "pass") {
      this.socket.send(text);
    } else if (fault === "twice") {
      this.socket.send(this.batch ? `${text}\n${text}` : text);
    } else if (fault !== "lose") {
      setTimeout(() => this.socket.send(text), fault.delayMs);
    }
  }

  close(code: number): void {
    this.socket.close(code, "because the test says so");
  }

  of(type: string): Frame[] {
    return this.received.filter((frame) => frame.type === type);
  }
}

/** An in-memory Kodama server with fault injection, on a free port of 127.0.0.1. */
export class FakeServer {
  readonly accounts = new FakeAccounts();
  readonly rooms = new Map<string, FakeRoom>();
  readonly connections = new Set<FakeConnection>();
  /** All connections, including closed ones. */
  readonly history: FakeConnection[] = [];
  faults = new Faults();
  heartbeatMs = 5_000;
  /** Whether error frames include the room id. Protocol version 1 does not guarantee it. */
  errorsIncludeRoom = true;
  /** The maximum number of connected devices per user. */
  maxDevices = Number.POSITIVE_INFINITY;
  /** The maximum number of rooms in a welcome. */
  maxListed = 1_000;
  /** The features that a welcome accepts. */
  features = ["state", "focus", "head"];
  readonly calls: string[] = [];
  /** The URLs of `calls`, including the query string. */
  readonly queries: string[] = [];
  readonly events = new FakeEvents(this);
  readonly reads = new Map<string, number>();
  #sockets: WebSocketServer;
  #http: Server;
  #ids = 1;

  private constructor(http: Server) {
    this.#http = http;
    this.#sockets = new WebSocketServer({ noServer: true });
    http.on("request", (request, response) => void this.#handleRequest(request, response));
    http.on("upgrade", (request, socket, head) => {
      // The tests drop sockets on purpose.
      socket.on("error", () => {});
      if (this.faults.refuseUpgrade()) {
        socket.end("HTTP/1.1 503 Service Unavailable\r\n\r\n");
        return;
      }
      this.#sockets.handleUpgrade(request, socket, head, (webSocket) => this.#accept(webSocket));
    });
  }

  static async start(): Promise<FakeServer> {
    // The idle timeout runs on real time, and could close a connection that the client is reusing.
    const http = createServer({ keepAliveTimeout: 0 });
    await new Promise<void>((resolve) => http.listen(0, "127.0.0.1", resolve));
    return new FakeServer(http);
  }

  get baseUrl(): string {
    return `http://127.0.0.1:${(this.#http.address() as AddressInfo).port}`;
  }

  async stop(): Promise<void> {
    for (const connection of this.connections) {
      connection.socket.terminate();
    }
    this.#http.closeAllConnections();
    await new Promise((resolve) => this.#http.close(resolve));
  }

  room(roomId: string, ...members: string[]): string {
    this.rooms.set(roomId, new FakeRoom(members));
    return roomId;
  }

  messages(roomId: string): FakeMessage[] {
    return this.rooms.get(roomId)?.messages ?? [];
  }

  /** Appends a message and returns it, or returns undefined for a duplicate. */
  append(
    roomId: string,
    userId: string,
    clientId: string,
    content: string,
    placement: Placement = {},
  ): FakeMessage | undefined {
    const messages = this.messages(roomId);
    if (messages.some((m) => m.user_id === userId && m.client_id === clientId)) {
      return undefined;
    }
    const message: FakeMessage = {
      room_id: roomId,
      seq: messages.length + 1,
      message_id: String(this.#ids++),
      user_id: userId,
      client_id: clientId,
      content,
      message_type: "text",
      timestamp: new Date().toISOString(),
      ...placement,
    };
    messages.push(message);
    return message;
  }

  /** Posts a message from a user without a client in the test. */
  post(roomId: string, userId: string, content: string, placement?: Placement): FakeMessage {
    const message = this.append(roomId, userId, crypto.randomUUID(), content, placement);
    if (!message) {
      throw new Error("a new client id cannot be taken");
    }
    this.#publish(message);
    return message;
  }

  /** Publishes a message to the room and, for a reply, the change to its root message. */
  #publish(message: FakeMessage): void {
    this.toRoom(message.room_id, { type: "message", ...message });
    if (message.thread_seq !== undefined) {
      this.change(message.room_id, (room) => room.addReply(message));
    }
  }

  /** Simulates a restore from backup that loses the messages after `lastSeq`. */
  restore(roomId: string, lastSeq: number): void {
    this.rooms.get(roomId)?.restore(lastSeq);
  }

  /** Changes messages and notifies the connections that subscribed to changes. */
  change(roomId: string, change: (room: FakeRoom) => void): void {
    const room = this.rooms.get(roomId);
    if (room) {
      const after_rev = room.lastRev;
      change(room);
      for (const connection of this.connections) {
        const { userId, changes } = connection;
        if (changes && userId && room.members.has(userId) && room.lastRev > after_rev) {
          const messages = room.pushedChanges(userId, after_rev);
          const rev = room.lastRev;
          connection.send({ type: "changes", room_id: roomId, after_rev, rev, messages });
        }
      }
    }
  }

  toRoom(roomId: string, frame: Frame): void {
    const members = this.rooms.get(roomId)?.members;
    for (const connection of this.connections) {
      if (connection.userId && members?.has(connection.userId)) {
        connection.send(frame);
      }
    }
  }

  /** The only open connection. Throws unless there is exactly one. */
  get only(): FakeConnection {
    const [connection, ...others] = this.connections;
    if (!connection || others.length > 0) {
      throw new Error(`${this.connections.size} connections`);
    }
    return connection;
  }

  closeAll(code: number): void {
    for (const connection of this.connections) {
      connection.close(code);
    }
  }

  // -------------------------------------------------------------------------------------------

  #accept(socket: WebSocket): void {
    const connection = new FakeConnection(this, socket);
    this.connections.add(connection);
    this.history.push(connection);
    socket.on("error", () => {});
    socket.on("close", () => {
      this.connections.delete(connection);
      this.events.onClose(connection);
    });
    socket.on("message", (data) => {
      if (!connection.isDead) {
        this.#onFrame(connection, JSON.parse(String(data)));
      }
    });
  }

  #onFrame(connection: FakeConnection, frame: Frame): void {
    connection.received.push(frame);
    const fault = this.faults.incoming(frame, connection);
    if (fault === "ignore") {
      return;
    }
    if (typeof fault === "object" && "close" in fault) {
      connection.close(fault.close);
      return;
    }
    if (typeof fault === "object") {
      connection.send({
        type: "error",
        code: fault.error,
        message: "because the test says so",
        ...(fault.reason && { reason: fault.reason }),
        ...this.#subject(frame),
        ...(fault.retryAfterMs !== undefined && { retry_after_ms: fault.retryAfterMs }),
      });
      return;
    }
    if (frame.type === "hello") {
      this.#hello(connection, frame);
    } else if (connection.userId === undefined) {
      connection.close(4401);
    } else {
      this.#serve(connection, connection.userId, frame, fault === "mute");
    }
  }

  /** Returns the fields of a frame that its error frame echoes. */
  #subject({ client_id, room_id, name }: Frame): object {
    return {
      ...(client_id !== undefined && { client_id }),
      ...(this.errorsIncludeRoom && room_id !== undefined && { room_id }),
      ...(name !== undefined && { name }),
    };
  }

  #hello(connection: FakeConnection, frame: Frame): void {
    const userId = this.accounts.userOf(String(frame["token"]));
    if (userId === undefined) {
      connection.close(4401);
      return;
    }
    const deviceId = String(frame["device_id"]);
    for (const other of this.connections) {
      if (other !== connection && other.userId === userId && other.deviceId === deviceId) {
        other.close(4409);
        this.connections.delete(other);
      }
    }
    if ([...this.connections].filter((one) => one.userId === userId).length >= this.maxDevices) {
      const message = `at most ${this.maxDevices} devices can be connected`;
      connection.send({ type: "error", code: "rate_limited", message });
      connection.close(1013);
      return;
    }
    connection.userId = userId;
    connection.deviceId = deviceId;
    connection.batch = frame["batch"] === true;
    connection.changes = frame["changes"] === true;
    const mine = [...this.rooms].filter(([, room]) => room.members.has(userId));
    const requested = (frame["features"] ?? []) as string[];
    const features = requested.filter((name) => this.features.includes(name));
    connection.features = features;
    connection.send({
      type: "welcome",
      user_id: userId,
      device_id: deviceId,
      session_id: connection.sessionId,
      server_id: "fake",
      heartbeat_ms: this.heartbeatMs,
      max_content: 4000,
      max_content_other: 32_768,
      rooms: mine.slice(0, this.maxListed).map(([roomId, room]) => ({
        room_id: roomId,
        last_seq: room.messages.length,
        read_seq: this.reads.get(`${roomId} ${userId}`) ?? 0,
        last_rev: room.lastRev,
      })),
      ...(mine.length > this.maxListed && { more_rooms: true }),
      ...(features.length > 0 && { features }),
    });
  }

  #focus(connection: FakeConnection, userId: string, roomIds: string[]): void {
    const added = roomIds.filter((roomId) => !connection.focused.includes(roomId));
    connection.focused = roomIds;
    for (const roomId of connection.features.includes("head") ? added : []) {
      const room = this.rooms.get(roomId);
      if (room?.members.has(userId)) {
        connection.send({
          type: "head",
          room_id: roomId,
          last_seq: room.messages.length,
          last_rev: room.lastRev,
          expired_seq: room.expiredSeq,
          state_rev: "1",
          read_markers: [...room.members].map((user_id) => ({
            user_id,
            seq: this.reads.get(`${roomId} ${user_id}`) ?? 0,
          })),
        });
      }
    }
  }

  #serve(connection: FakeConnection, userId: string, frame: Frame, isMute: boolean): void {
    const roomId = String(frame["room_id"]);
    const room = this.rooms.get(roomId);
    if ("room_id" in frame && !room?.members.has(userId)) {
      const code = frame.type === "event" ? "not_found" : "not_member";
      const refusal = { code, message: "no such room" };
      connection.send({ type: "error", ...refusal, ...this.#subject(frame) });
      return;
    }
    switch (frame.type) {
      case "send": {
        const clientId = String(frame["client_id"]);
        const placement = Object.fromEntries(
          PLACEMENT.flatMap((name) => (name in frame ? [[name, frame[name]]] : [])),
        );
        const message = this.append(roomId, userId, clientId, String(frame["content"]), placement);
        if (!isMute) {
          connection.send({
            type: "ack",
            client_id: clientId,
            timestamp: new Date().toISOString(),
          });
          if (message) {
            this.#publish(message);
          }
        }
        break;
      }
      case "sync_changes":
        connection.send({
          type: "changes",
          room_id: roomId,
          after_rev: Number(frame["after_rev"]),
          rev: room?.lastRev,
          messages: room?.since(Number(frame["after_rev"]), Number(frame["min_seq"] ?? 0)),
        });
        break;
      case "sync": {
        const after = Number(frame["after_seq"]);
        const rest = this.messages(roomId).filter((message) => message.seq > after);
        const page = rest.slice(0, Number(frame["limit"] ?? 50));
        const hasMore = rest.length > page.length;
        connection.send({
          type: "sync",
          room_id: roomId,
          messages: page.map((message) => room?.seenBy(userId, message)),
          has_more: hasMore,
          rev: room?.lastRev,
        });
        break;
      }
      case "read": {
        const key = `${roomId} ${userId}`;
        this.reads.set(key, Math.max(this.reads.get(key) ?? 0, Number(frame["seq"])));
        this.toRoom(roomId, { type: "read", room_id: roomId, user_id: userId, seq: frame["seq"] });
        break;
      }
      case "focus":
        this.#focus(connection, userId, frame["room_ids"] as string[]);
        break;
      case "delivered":
      case "signal":
      case "typing":
      case "watch_profiles":
        break;
      case "watch_presence": {
        connection.watched = frame["user_ids"] as string[];
        for (const user_id of connection.watched) {
          connection.send({ type: "presence", user_id, status: "online", last_seen: null });
        }
        break;
      }
      case "watch":
        this.events.watch(connection, userId, frame["room_ids"] as string[]);
        break;
      case "event":
        this.events.publish(frame, connection);
        break;
      case "ping":
        connection.send({ type: "pong", timestamp: new Date().toISOString() });
        break;
      default:
        connection.send({ type: "error", code: "bad_request", message: "unknown type" });
    }
  }

  // -------------------------------------------------------------------------------------------

  async #handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? "", this.baseUrl);
    const path = url.pathname.replace("/api/v1", "");
    const route = `${request.method} ${path}`;
    let text = "";
    for await (const chunk of request) {
      text += chunk;
    }
    if (path === "/ws") {
      response.writeHead(503).end(); // Without long polling, `refuseUpgrade` simulates an outage.
      return;
    }
    this.calls.push(route);
    this.queries.push(url.pathname + url.search);
    const fault = this.faults.http(request.method ?? "", path);
    if (typeof fault === "number") {
      this.#problem(response, fault, "because_the_test_says_so");
      return;
    }
    if (typeof fault === "object") {
      response.writeHead(fault.status, { "Content-Type": fault.type }).end(fault.body);
      return;
    }
    if (fault === "lost") {
      // The response written below is lost.
      request.socket.destroy();
    }
    const body = text === "" ? {} : JSON.parse(text);
    if (path.startsWith("/auth/") && path !== "/auth/logout") {
      const grant = this.accounts.handle(path, body);
      if (grant) {
        this.#json(response, path === "/auth/register" ? 201 : 200, grant);
      } else {
        this.#problem(response, 401, "invalid_refresh_token");
      }
      return;
    }
    const token = (request.headers.authorization ?? "").replace("Bearer ", "");
    const userId = this.accounts.userOf(token);
    if (userId === undefined) {
      this.#problem(response, 401, "token_expired");
      return;
    }
    if (path === "/auth/logout") {
      this.accounts.revoke(body.refresh_token);
      response.writeHead(204).end();
      return;
    }
    const call = messageCall(route);
    const room = call && this.rooms.get(call.roomId);
    if (call && room?.members.has(userId)) {
      let result = call.handle(new FakeRoom([]), userId, body);
      this.change(call.roomId, () => {
        result = call.handle(room, userId, body);
      });
      if ("code" in result) {
        this.#problem(response, result.status, result.code, result.message);
      } else if ("body" in result) {
        this.#json(response, result.status, result.body);
      } else {
        response.writeHead(result.status).end();
      }
      return;
    }
    this.#handleUserRequest(response, userId, route, url);
  }

  #handleUserRequest(response: ServerResponse, userId: string, route: string, url: URL): void {
    const number = (name: string) =>
      url.searchParams.has(name) ? Number(url.searchParams.get(name)) : undefined;
    const mine = [...this.rooms].filter(([, room]) => room.members.has(userId));
    const view = ([roomId, room]: (typeof mine)[number]) => ({
      room_id: roomId,
      room_type: "group",
      name: roomId,
      members_count: room.members.size,
      last_seq: room.messages.length,
      last_rev: room.lastRev,
      read_seq: 0,
      unread: room.messages.length,
      role: "member",
      created_at: CREATED,
    });
    const [, roomId, tail] = /^GET \/rooms\/([^/]+)(\/messages|\/changes)?$/.exec(route) ?? [];
    const found = mine.find(([id]) => id === roomId);
    if (route === "GET /users/me") {
      this.#json(response, 200, {
        user_id: userId,
        username: userId,
        display_name: userId,
        admin: false,
        created_at: CREATED,
      });
    } else if (route === "GET /rooms") {
      const from = Number(url.searchParams.get("cursor") ?? 0);
      const to = from + (number("limit") ?? 100);
      this.#json(response, 200, {
        rooms: mine.slice(from, to).map(view),
        ...(to < mine.length && { next_cursor: String(to) }),
      });
    } else if (found && tail === "/changes") {
      const [, room] = found;
      const after = number("after_rev") ?? 0;
      if (after > room.lastRev) {
        this.#problem(response, 422, "unknown_rev");
      } else {
        this.#json(response, 200, room.page(userId, after, number("min_seq"), number("limit")));
      }
    } else if (found && tail) {
      const { messages, lastRev, expiredSeq } = found[1];
      const thread = number("thread_seq");
      // Only `after_seq` returns the placeholders of expired messages.
      const seen = messages
        .slice(number("after_seq") === undefined ? expiredSeq : 0)
        .filter((message) => thread === undefined || message.thread_seq === thread)
        .filter(
          (message) => number("in_room") === undefined || !message.thread_seq || message.in_room,
        )
        .map((message) => found[1].seenBy(userId, message));
      if ((number("around_seq") ?? 0) > messages.length) {
        this.#problem(response, 404, "not_found");
        return;
      }
      this.#json(response, 200, { ...page(seen, number), rev: lastRev });
    } else if (found) {
      this.#json(response, 200, view(found));
    } else {
      this.#problem(response, 404, "not_found");
    }
  }

  #json(response: ServerResponse, status: number, body: object): void {
    response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(body));
  }

  #problem(response: ServerResponse, status: number, code: string, message?: object): void {
    const headers = {
      "Content-Type": "application/problem+json",
      ...((status === 429 || status === 503) && { "Retry-After": "2" }),
    };
    response.writeHead(status, headers).end(
      JSON.stringify({
        type: "about:blank",
        status,
        title: "No",
        detail: "Not now",
        code,
        message,
      }),
    );
  }
}

function page(messages: FakeMessage[], number: (name: string) => number | undefined): object {
  const limit = number("limit") ?? 50;
  const after = number("after_seq");
  const before = number("before_seq") ?? Number.POSITIVE_INFINITY;
  const around = number("around_seq");
  if (around !== undefined) {
    const half = Math.floor(limit / 2);
    const older = messages.filter((message) => message.seq < around).length;
    const first = Math.max(0, older - half);
    const end = older + limit - half;
    const has_after = end < messages.length;
    const has_before = first > 0;
    return {
      messages: messages.slice(first, end),
      ...{ has_more: has_after, has_before, has_after },
    };
  }
  if (after !== undefined) {
    const rest = messages.filter((message) => message.seq > after);
    return { messages: rest.slice(0, limit), has_more: rest.length > limit };
  }
  const rest = messages.filter((message) => message.seq < before);
  return { messages: rest.slice(-limit), has_more: rest.length > limit };
}
