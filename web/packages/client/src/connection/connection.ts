import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import * as CloseCode from "./close-codes.js";
import { type ClientFrame, parseFrames, type ServerFrame, writeFrame } from "./frames.js";
import type { ErrorCode, Feature } from "./types.js";

/** How a connection ended. */
export interface ConnectionEnd {
  readonly code: number;
  readonly cause: string;
  /** From the welcome to the end; undefined when there was no welcome. */
  readonly uptimeMs: number | undefined;
  /** What the server said instead of a welcome, if it said anything. */
  readonly refusal?: ErrorCode | undefined;
}

export interface ConnectionOptions {
  readonly url: string;
  readonly deviceId: string;
  readonly token: string;
  readonly features?: readonly Feature[] | undefined;
  readonly webSocket: typeof WebSocket;
  readonly timing: Timing;
  /** Each frame but `pong`, in order. Not called after the end. */
  readonly onFrame: (frame: ServerFrame) => void;
  /** A frame could not be read; the connection goes on. */
  readonly onError: (error: Error) => void;
}

/** What may be said to the server while a connection is up. */
export interface FrameSender {
  /** False when it was not sent: the connection is over, or does not take more at the moment. */
  send(frame: ClientFrame): boolean;
}

/** Past this the network takes nothing at the moment; what is sent then would only wait here. */
const MAX_BUFFERED_BYTES = 1024 * 1024;

/**
 * One WebSocket, from opening to its end. It says hello, and watches that the server lives: browsers
 * do not show a page the server's pings, so that it asks with a `ping` of its own when nothing was
 * heard for the server's heartbeat, and takes further silence for the end.
 */
export class Connection implements FrameSender {
  /** Resolves once, never rejects. */
  readonly ended: Promise<ConnectionEnd>;
  readonly #options: ConnectionOptions;
  readonly #socket: WebSocket;
  readonly #watchdog = new Timer();
  #resolveEnded!: (end: ConnectionEnd) => void;
  #isClosed = false;
  #welcomedAtMs: number | undefined;
  #errorCode: ErrorCode | undefined;
  #heartbeatMs = 0;
  #lastReceivedAtMs = monotonicMs();
  #pingSentAtMs: number | undefined;

  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.ended = new Promise((resolve) => {
      this.#resolveEnded = resolve;
    });
    this.#socket = new options.webSocket(options.url, "kodama.v1");
    this.#socket.onopen = () => this.#sendHello(options.token);
    this.#socket.onmessage = (event) => this.#onMessage(event.data);
    this.#socket.onclose = (event) => this.#onClose(event.code, event.reason || "closed");
    // What went wrong is not told to pages; `close` follows.
    this.#socket.onerror = () => {};
    this.#watchdog.set(options.timing.welcomeTimeoutMs, () =>
      this.close(CloseCode.ABNORMAL, "welcome timeout"),
    );
  }

  /** Keeps the connection beyond the life of its token. False when it cannot be said now. */
  renew(token: string): boolean {
    return this.#welcomedAtMs !== undefined && this.#sendHello(token);
  }

  #sendHello(token: string): boolean {
    const { deviceId, features } = this.#options;
    return this.send({
      type: "hello",
      token,
      deviceId,
      batch: true,
      changes: true,
      people: true,
      features,
    });
  }

  send(frame: ClientFrame): boolean {
    const socket = this.#socket;
    if (this.#isClosed || socket.readyState !== 1 || socket.bufferedAmount > MAX_BUFFERED_BYTES) {
      return false;
    }
    socket.send(writeFrame(frame));
    return true;
  }

  /** Asks now whether the server is there: after a change of network, or when a page is shown again. */
  probe(): void {
    if (!this.#isClosed && this.#welcomedAtMs !== undefined && this.#pingSentAtMs === undefined) {
      this.#ping();
    }
  }

  /** Ends it from this side. The server need not answer: a dead one could not. Idempotent. */
  close(code: number, cause: string): void {
    if (!this.#isClosed) {
      this.#onClose(code, cause);
      this.#socket.close(CloseCode.NORMAL);
    }
  }

  #onClose(code: number, cause: string): void {
    if (this.#isClosed) {
      return;
    }
    this.#isClosed = true;
    this.#watchdog.stop();
    const since = this.#welcomedAtMs;
    const uptimeMs = since === undefined ? undefined : monotonicMs() - since;
    this.#resolveEnded({ code, cause, uptimeMs, refusal: this.#errorCode });
  }

  #onMessage(data: unknown): void {
    if (this.#isClosed) {
      return;
    }
    this.#lastReceivedAtMs = monotonicMs();
    this.#pingSentAtMs = undefined;
    let frames: ServerFrame[];
    try {
      frames = typeof data === "string" ? parseFrames(data) : [];
    } catch (cause) {
      this.#options.onError(new Error("invalid frame", { cause }));
      return;
    }
    for (const frame of frames) {
      if (this.#isClosed) {
        return;
      }
      if (frame.type === "welcome") {
        this.#onWelcome(frame.heartbeatMs);
      } else if (frame.type === "error" && this.#welcomedAtMs === undefined) {
        this.#errorCode = frame.code;
      }
      if (frame.type !== "pong") {
        this.#options.onFrame(frame);
      }
    }
  }

  #onWelcome(heartbeatMs: number): void {
    this.#welcomedAtMs ??= monotonicMs();
    this.#heartbeatMs = Math.max(1, heartbeatMs);
    this.#scheduleCheck(this.#heartbeatMs);
  }

  #scheduleCheck(delayMs: number): void {
    this.#watchdog.set(delayMs, () => this.#checkHeartbeat());
  }

  /** The timer may fire late, in hidden tabs and after sleep: what counts is the clock. */
  #checkHeartbeat(): void {
    const now = monotonicMs();
    if (this.#pingSentAtMs !== undefined) {
      const remainingMs = this.#pingSentAtMs + this.#options.timing.silenceGraceMs - now;
      if (remainingMs <= 0) {
        this.close(CloseCode.NO_HEARTBEAT, "heartbeat timeout");
      } else {
        this.#scheduleCheck(remainingMs);
      }
      return;
    }
    const idleMs = now - this.#lastReceivedAtMs;
    if (idleMs >= this.#heartbeatMs) {
      this.#ping();
    } else {
      this.#scheduleCheck(this.#heartbeatMs - idleMs);
    }
  }

  #ping(): void {
    this.send({ type: "ping" });
    this.#pingSentAtMs = monotonicMs();
    this.#scheduleCheck(this.#options.timing.silenceGraceMs);
  }
}
