import { anySignal, timeoutSignal } from "../http/signals.js";
import { monotonicMs, sleep } from "../runtime/timing.js";
import * as CloseCode from "./close-codes.js";
import { withPollingSlot } from "./polling-slots.js";
import { MAX_BUFFERED_BYTES, type SocketListener } from "./socket.js";

/** The server responds within 20 seconds. */
const REQUEST_TIMEOUT_MS = 30_000;
/** A failed request is repeated, because another gateway may be able to reach the session. */
const MAX_ATTEMPTS = 10;
const RETRY_DELAY_MS = 100;
/** A request that fails after waiting this long was cut by a proxy, and does not count as failed. */
const MIN_WAIT_MS = 2_000;
/** The minimum time between the starts of two polls, so that a busy room's frames are batched. */
const WAIT_INTERVAL_MS = 100;
/** The same for a tab that may not wait. */
const READ_INTERVAL_MS = 1_000;
const MAX_BATCH_FRAMES = 100;
/** In UTF-16 code units. A longer frame is sent alone. */
const MAX_BATCH_LENGTH = 16 * 1024;

const REPLY = /^(frames|sent|closed) (\d+)(?:[ \n](.*))?$/s;

interface Reply {
  readonly isClosed: boolean;
  /** The position, the last accepted send, or the close code. */
  readonly number: number;
  /** The frames, or the reason for closing. */
  readonly text: string;
}

/**
 * Carries the frames of one connection by HTTP long polling, in order and exactly once. At most one
 * request in each direction is in flight. See `docs/develop/long-polling.md`.
 */
export class PollingSocket {
  readonly #url: string;
  readonly #fetch: typeof fetch;
  readonly #listener: SocketListener;
  readonly #closed = new AbortController();
  readonly #queue: string[] = [];
  #queuedLength = 0;
  #session: string | undefined;
  #lastSend = 0;

  constructor(webSocketUrl: string, fetchFunction: typeof fetch, listener: SocketListener) {
    this.#url = webSocketUrl.replace(/^ws/, "http").replace(/\?.*/, "");
    this.#fetch = fetchFunction;
    this.#listener = listener;
  }

  /** Returns whether a gateway has opened a session. Never rejects. */
  async open(): Promise<boolean> {
    const { text } = await this.#put("open", "", { signal: this.#requestSignal() });
    this.#session = /^open (.+)$/.exec(text)?.[1];
    return this.#session !== undefined;
  }

  /** Receives until the session closes. */
  async receive(): Promise<void> {
    const { signal } = this.#closed;
    // Otherwise the user would stay online until the heartbeat timeout.
    globalThis.addEventListener?.("pagehide", () => this.#end(lost("page closed")), { signal });
    for (let position = 0; !signal.aborted;) {
      let nextAtMs = monotonicMs();
      const reply = await withPollingSlot((mayWait) => {
        nextAtMs += mayWait ? WAIT_INTERVAL_MS : READ_INTERVAL_MS;
        return this.#request(mayWait ? "wait" : "read", position);
      });
      if (reply.isClosed || signal.aborted) {
        this.#end(reply);
        return;
      }
      position = reply.number;
      this.#listener.onMessage(reply.text); // An empty reply serves as the heartbeat.
      if (nextAtMs > monotonicMs()) {
        await sleep(nextAtMs - monotonicMs());
      }
    }
  }

  send(frame: string): boolean {
    if (this.#queuedLength > MAX_BUFFERED_BYTES) {
      return false;
    }
    this.#queuedLength += frame.length;
    if (this.#queue.push(frame) === 1) {
      queueMicrotask(() => void this.#sendQueued());
    }
    return true;
  }

  /** Drops the unsent frames. Idempotent. */
  close(): void {
    if (!this.#closed.signal.aborted && this.#session) {
      const signal = timeoutSignal(REQUEST_TIMEOUT_MS);
      void this.#put("session", `close 0 ${this.#session}`, { keepalive: true, signal });
    }
    this.#closed.abort();
  }

  #end({ number, text }: Reply): void {
    if (!this.#closed.signal.aborted) {
      this.close();
      this.#listener.onClose(number, text);
    }
  }

  async #sendQueued(): Promise<void> {
    while (this.#queue.length > 0) {
      let length = 0;
      const batch = this.#queue.slice(0, MAX_BATCH_FRAMES).filter((frame, index) => {
        length += frame.length;
        return index === 0 || length <= MAX_BATCH_LENGTH;
      });
      this.#lastSend++;
      for (;;) {
        const reply = await this.#request("send", this.#lastSend, batch);
        if (reply.isClosed) {
          this.#end(reply);
          return;
        }
        if (reply.number === this.#lastSend) {
          break;
        }
        await sleep(RETRY_DELAY_MS); // The server has paused reading.
      }
      for (const frame of this.#queue.splice(0, batch.length)) {
        this.#queuedLength -= frame.length;
      }
    }
  }

  /** Repeats a request until the session replies or counts as lost. Never rejects. */
  async #request(command: string, number: number, frames: string[] = []): Promise<Reply> {
    const body = [`${command} ${number} ${this.#session}`, ...frames].join("\n");
    for (let failures = 0; failures < MAX_ATTEMPTS && !this.#closed.signal.aborted;) {
      const startMs = monotonicMs();
      const { status, text } = await this.#put("session", body, { signal: this.#requestSignal() });
      const reply = REPLY.exec(text);
      if (reply) {
        return { isClosed: reply[1] === "closed", number: Number(reply[2]), text: reply[3] ?? "" };
      }
      if (status === 413) {
        return { ...lost("frame too large"), number: CloseCode.FRAME_TOO_LARGE };
      }
      failures = command === "wait" && monotonicMs() - startMs >= MIN_WAIT_MS ? 0 : failures + 1;
      await sleep(RETRY_DELAY_MS);
    }
    return lost("polling failed");
  }

  #requestSignal(): AbortSignal {
    return anySignal([this.#closed.signal, timeoutSignal(REQUEST_TIMEOUT_MS)]);
  }

  /** A network error has the status 0. */
  async #put(target: "open" | "session", body: string, init: RequestInit) {
    try {
      const url = `${this.#url}?polling=${target}`;
      const response = await this.#fetch(url, { method: "PUT", body, cache: "no-store", ...init });
      return { status: response.status, text: await response.text() };
    } catch {
      return { status: 0, text: "" };
    }
  }
}

function lost(text: string): Reply {
  return { isClosed: true, number: CloseCode.ABNORMAL, text };
}
