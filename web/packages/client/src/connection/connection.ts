import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import * as CloseCode from "./close-codes.js";
import { type ClientFrame, parseFrames, type ServerFrame, writeFrame } from "./frames.js";
import { Transport, type TransportOptions, type WebSocketFinding } from "./transport.js";
import type { ErrorCode } from "./types.js";

/** How a connection ended. */
export interface ConnectionEnd {
  readonly code: number;
  readonly cause: string;
  /** The time from the welcome to the close; undefined if there was no welcome. */
  readonly uptimeMs: number | undefined;
  /** The error code that the server sent instead of a welcome, if any. */
  readonly refusal?: ErrorCode | undefined;
  readonly finding?: WebSocketFinding;
  /** Whether a hello got no response, so that the server may still process it. */
  readonly hasAbandonedHello?: boolean;
}

export interface ConnectionOptions extends TransportOptions {
  readonly deviceId: string;
  readonly token: string;
  readonly features?: readonly string[] | undefined;
  /** Returns the database epoch for `hello`. */
  readonly epoch?: (() => string) | undefined;
  readonly timing: Timing;
  /** Called in order for each frame except `pong`. Not called after the connection has closed. */
  readonly onFrame: (frame: ServerFrame) => void;
  /** Called if a frame cannot be parsed. The connection stays open. */
  readonly onError: (error: Error) => void;
}

/** Sends frames to the server over an open connection. */
export interface FrameSender {
  /**
   * Returns false if the frame was not sent because the connection is closed or its buffer is full.
   */
  send(frame: ClientFrame): boolean;
}

/**
 * One connection to a gateway. It sends the hello and monitors the server's heartbeat.
 *
 * Browsers do not expose WebSocket pings. The connection therefore sends a `ping` frame after a
 * heartbeat interval without traffic, and closes if the server does not respond.
 */
export class Connection implements FrameSender {
  /** Resolves once, never rejects. */
  readonly ended: Promise<ConnectionEnd>;
  readonly #options: ConnectionOptions;
  readonly #transport: Transport;
  readonly #watchdog = new Timer();
  #resolveEnded!: (end: ConnectionEnd) => void;
  #isClosed = false;
  /** The hellos of the handshake that have no response. The fallback to polling sends a second. */
  #unansweredHellos = 0;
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
    this.#transport = new Transport(options, {
      onOpen: () => {
        this.#unansweredHellos++;
        this.#sendHello(options.token);
      },
      onMessage: (data) => this.#onMessage(data),
      onClose: (code, cause) => {
        if (this.#welcomedAtMs === undefined && code !== CloseCode.ABNORMAL) {
          this.#unansweredHellos--;
        }
        this.close(code, cause);
      },
    });
    this.#watchdog.set(options.timing.welcomeTimeoutMs, () =>
      this.close(CloseCode.ABNORMAL, "welcome timeout"),
    );
  }

  get isPolling(): boolean {
    return this.#transport.isPolling;
  }

  /**
   * Reauthenticates the connection with a new token. Returns false if the hello cannot be sent now.
   */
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
      epoch: this.#options.epoch?.(),
    });
  }

  send(frame: ClientFrame): boolean {
    return this.#transport.send(writeFrame(frame));
  }

  /** Pings the server immediately, for example after a network change or when the page is shown. */
  probe(): void {
    this.#transport.probe();
    if (!this.#isClosed && this.#welcomedAtMs !== undefined && this.#pingSentAtMs === undefined) {
      this.#ping();
    }
  }

  /** Closes the connection without waiting for the server, which may be unreachable. Idempotent. */
  close(code: number, cause: string): void {
    if (this.#isClosed) {
      return;
    }
    this.#isClosed = true;
    this.#watchdog.stop();
    this.#transport.close();
    const since = this.#welcomedAtMs;
    const uptimeMs = since === undefined ? undefined : monotonicMs() - since;
    this.#resolveEnded({
      code,
      cause,
      uptimeMs,
      refusal: this.#errorCode,
      finding: this.#transport.finding,
      hasAbandonedHello: this.#unansweredHellos > 0,
    });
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
    if (this.#welcomedAtMs === undefined) {
      this.#welcomedAtMs = monotonicMs();
      this.#unansweredHellos--;
    }
    this.#heartbeatMs = Math.max(1, heartbeatMs);
    this.#scheduleCheck(this.#heartbeatMs);
  }

  #scheduleCheck(delayMs: number): void {
    this.#watchdog.set(delayMs, () => this.#checkHeartbeat());
  }

  /** Compares against the clock, because timers fire late in hidden tabs and after sleep. */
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
