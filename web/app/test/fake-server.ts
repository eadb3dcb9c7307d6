import { Chat } from "@kodama/chat";
import { member, message, OTHER, room, SELF } from "@kodama/chat/testing";
import { KodamaApi, type Room, type Session } from "@kodama/client";
import { expect, onTestFinished } from "vitest";
import { until } from "../../testing/until";
import { PLUGINS } from "../src/app/plugins";

type Bodies = Record<string, object>;

const toWire = (value: object) =>
  JSON.stringify(value).replace(/"\w+":/g, (key) => key.replace(/[A-Z]/g, "_$&").toLowerCase());

/** Serves a real `Chat` and its client from memory, and records their requests. All rooms share their content. */
export class FakeServer {
  rooms: readonly Room[] = ["r1", "r2"].map((roomId) => room({ roomId, lastSeq: 1, readSeq: 1 }));
  head = { lastRev: 0, expiredSeq: 0, stateRev: "a", readMarkers: [] as object[] };
  /** Response bodies by the name of the included part, by the path, or else by the last path segment. */
  readonly bodies: Bodies = {
    members: { members: [member(SELF), member(OTHER)] },
    pins: { messages: [] },
    events: { events: [], hasMore: false },
    authors: { users: [] },
    self: member(SELF),
    me: member(SELF),
    notifications: { level: "all" },
    sidebar: { rev: 0, sections: [], favorites: [] },
    threads: { threads: [] },
    mentions: { messages: [] },
    saved: { messages: [] },
    blocks: { users: [] },
    model: {},
    groups: { groups: [] },
    drafts: { drafts: [] },
    requests: { owed: [], awaited: [], hasMore: false },
    scheduled: { scheduled: [] },
    "profile-changes": { users: [], nextCursor: "c", reset: false },
  };
  /** Runs once, between reading the next response and delivering it. */
  duringNextRequest: (() => void) | undefined;
  readonly chat: Chat;
  readonly #requests: string[] = [];
  readonly #timers: (() => void)[] = [];
  #socket: Partial<Record<"onopen" | "onmessage" | "onclose", (event: object) => void>> = {};

  constructor() {
    const accessToken = async () => ({ value: "token", expiresAtMs: undefined });
    const api = new KodamaApi({
      baseUrl: "http://localhost",
      tokens: { accessToken },
      fetch: this.#fetch,
    });
    const receive = (text: string) => queueMicrotask(() => this.#onFrame(JSON.parse(text)));
    const opened = (socket: object) => {
      this.#socket = socket;
      queueMicrotask(() => this.#socket.onopen?.({}));
    };
    class Socket {
      readonly readyState = 1;
      readonly send = receive;
      readonly close = () => undefined;
      constructor() {
        opened(this);
      }
    }
    const session = { api, user: member(SELF), accessToken } as unknown as Session;
    const plugins = PLUGINS.filter((plugin) => !("timelineStore" in plugin));
    this.chat = new Chat(session, member(SELF), undefined, plugins, {
      deviceId: "device",
      webSocket: Socket as never,
      schedule: (run) => this.#timers.push(run),
      timing: { backoffBaseMs: 1, backoffCapMs: 1 },
    });
    onTestFinished(() => this.chat.close());
  }

  /** Starts the chat, or drops its connection. Returns the requests until it is connected and idle. */
  async connect(): Promise<readonly string[]> {
    const { store } = this.chat;
    const { connects } = store.getState();
    if (connects === 0) {
      this.chat.start();
    } else {
      this.#socket.onclose?.({ code: 1006 });
    }
    await until(() => expect(store.getState().connects).toBe(connects + 1));
    return this.settle();
  }

  send(frame: object): void {
    this.#socket.onmessage?.({ data: toWire(frame) });
  }

  /** Runs the chat's timers until it is idle. Returns the requests since the last call, sorted. */
  async settle(): Promise<readonly string[]> {
    let count: number;
    let rounds = 0;
    do {
      expect(++rounds, `endless retries after ${this.#requests.slice(-3)}`).toBeLessThan(100);
      count = this.#requests.length;
      this.#timers.splice(0).forEach((run) => void run());
      await new Promise((resolve) => setTimeout(resolve)); // Responses need only microtasks.
    } while (this.#timers.length > 0 || this.#requests.length > count);
    return this.#requests.splice(0).sort();
  }

  #onFrame(frame: { type: string; features?: string[]; room_ids?: string[] }): void {
    const rooms = this.rooms.map((room) => ({ ...room, ...this.head }));
    if (frame.type === "hello") {
      this.send({
        type: "welcome",
        userId: SELF,
        sessionId: "s",
        heartbeatMs: 600_000,
        rooms,
        features: frame.features,
      });
    } else if (frame.type === "focus") {
      for (const head of rooms.filter(({ roomId }) => frame.room_ids?.includes(roomId))) {
        this.send({ type: "head", ...head });
      }
    }
  }

  readonly #fetch: typeof fetch = async (input) => {
    const url = new URL(String(input).replace("/api/v1", ""));
    this.#requests.push(decodeURIComponent(url.pathname + url.search));
    const body = toWire(this.#bodyOf(url));
    const interfere = this.duringNextRequest;
    this.duringNextRequest = undefined;
    interfere?.();
    const headers = { "content-type": "application/json" };
    return new Response(body, { headers });
  };

  #bodyOf({ pathname, searchParams }: URL): object {
    const segments = pathname.split("/");
    const { stateRev, lastRev: rev } = this.head;
    const bodies: Bodies = {
      ...this.bodies,
      ...Object.fromEntries(this.rooms.map((room) => [room.roomId, room])),
      rooms: { rooms: this.rooms },
      messages: this.bodies[pathname] ?? {
        messages: [message(1, { roomId: segments[2] ?? "" })],
        hasMore: false,
        rev,
      },
      changes: { messages: [], hasMore: false, rev },
    };
    const names = searchParams.get("include")?.split(",");
    const parts = names && Object.fromEntries(names.map((name) => [name, bodies[name]]));
    return { ...bodies[segments.at(-1) ?? ""], included: parts && { stateRev, ...parts } };
  }
}
