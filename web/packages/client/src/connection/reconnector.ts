import type { AccessToken, TokenSource } from "../auth/types.js";
import { UnauthenticatedError } from "../errors.js";
import { Backoff } from "../runtime/backoff.js";
import { Cell } from "../runtime/readable.js";
import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import * as CloseCode from "./close-codes.js";
import { Connection, type ConnectionEnd, type FrameSender } from "./connection.js";
import type { ServerFrame } from "./frames.js";
import type { WebSocketFinding } from "./transport.js";
import type { ConnectionState, StopReason, Welcome } from "./types.js";

export interface ReconnectorOptions {
  readonly url: string;
  readonly tokens: TokenSource;
  readonly features?: readonly string[] | undefined;
  /** Whether the client generated its device id, so that no other client is expected to use it. */
  readonly ownsDevice: boolean;
  /** Returns the database epoch for `hello`. */
  readonly epoch?: (() => string) | undefined;
  readonly webSocket: typeof WebSocket;
  /** See `TransportOptions.fetch`. */
  readonly fetch: typeof fetch | undefined;
  /** The source of `online`, `offline` and `visibilitychange` events. */
  readonly wakeUps: Partial<EventTarget>;
  readonly timing: Timing;
  readonly random: () => number;
  /** Called for each welcome, including those after a token renewal. */
  readonly onWelcome: (link: FrameSender, welcome: Welcome) => void;
  readonly onFrame: (frame: Exclude<ServerFrame, { type: "welcome" | "reconnect" }>) => void;
  /** Called when a connection has closed, whether or not it received a welcome. */
  readonly onClose: (end: ConnectionEnd) => void;
  readonly onError: (error: Error) => void;
}

/** After this many consecutive rejected tokens, the client stops as `unauthenticated`. */
const MAX_REJECTED_TOKENS = 3;

/** After this many consecutive server-requested reconnects, normal backoff applies. */
const MAX_REDIRECTS = 3;

/** How often in a row a client takes its own device back. Only a copied id makes it stop. */
const MAX_RECLAIMS = 2;

/** The minimum time between two attempts to renew a token. */
const MIN_RENEWAL_INTERVAL_MS = 1_000;

/** The state that carries over from one connection to the next. */
interface RetryState {
  readonly backoff: Backoff;
  /** The last token that the server rejected. */
  rejectedToken: string | undefined;
  rejections: number;
  /** The monotonic time at which the server asked the client to reconnect. It includes jitter. */
  redirectAtMs: number | undefined;
  /** The number of server-requested reconnects since the last stable connection. */
  redirects: number;
  /** How many more replacements may be due to this client's abandoned hellos. */
  reclaims: number;
  finding?: WebSocketFinding;
}

/**
 * Maintains one connection and renews its token before expiry. When the connection closes,
 * reconnects after a full-jitter backoff or at the time that the server requested. Continues until
 * `stop` is called or a close code forbids reconnecting.
 */
export class Reconnector {
  readonly state = new Cell<ConnectionState>({ status: "idle" });
  readonly #options: ReconnectorOptions;
  readonly #renewTimer = new Timer();
  readonly #redirectTimer = new Timer();
  #connection: Connection | undefined;
  /** Ends the delay before the next attempt. */
  #endWait: (() => void) | undefined;
  #unlisten: (() => void) | undefined;

  constructor(options: ReconnectorOptions) {
    this.#options = options;
  }

  /** Connects and reconnects until stopped. Stops as `replaced` if no device id is available. */
  async run(deviceId: () => Promise<string | undefined>): Promise<void> {
    this.#setConnecting(1);
    const device = await deviceId();
    if (this.#isStopped) {
      return;
    }
    if (device === undefined) {
      this.stop("replaced");
      return;
    }
    this.#unlisten ??= this.#listenForWakeUps();
    const { backoffBaseMs, backoffCapMs } = this.#options.timing;
    const attempt: RetryState = {
      backoff: new Backoff(backoffBaseMs, backoffCapMs, this.#options.random),
      rejectedToken: undefined,
      rejections: 0,
      redirectAtMs: undefined,
      redirects: 0,
      reclaims: this.#initialReclaims,
    };
    while (!this.#isStopped) {
      this.#setConnecting(attempt.backoff.failures + 1);
      const end = await this.#connect(device, attempt);
      if (!this.#isStopped && this.#shouldReconnect(end, attempt)) {
        await this.#wait(end, attempt);
      }
    }
  }

  /** Closes the connection and stops reconnecting until the next `run`. Idempotent. */
  stop(reason: StopReason): void {
    this.state.set({ status: "stopped", reason });
    this.#unlisten?.();
    this.#unlisten = undefined;
    this.#connection?.close(CloseCode.NORMAL, reason);
    this.#endWait?.();
  }

  /** Skips the current backoff delay, or pings the server if a connection is open. */
  reconnectNow(): void {
    this.#connection?.probe();
    this.#endWait?.();
  }

  get #isStopped(): boolean {
    return this.state.get().status === "stopped";
  }

  get #initialReclaims(): number {
    return this.#options.ownsDevice ? MAX_RECLAIMS : 0;
  }

  #setConnecting(attempt: number): void {
    const before = this.state.get();
    if (before.status !== "connecting" || before.attempt !== attempt) {
      this.state.set({ status: "connecting", attempt });
    }
  }

  #shouldReconnect(end: ConnectionEnd, attempt: RetryState): boolean {
    if (end.hasAbandonedHello) {
      attempt.reclaims ||= 1;
    }
    if ((end.uptimeMs ?? 0) >= this.#options.timing.stableAfterMs) {
      attempt.backoff.reset();
      attempt.redirects = 0;
      attempt.reclaims = this.#initialReclaims;
    }
    // A hello that this client, or its tab before a reload, abandoned can arrive after the next one.
    if (end.code === CloseCode.REPLACED && attempt.reclaims-- === 0) {
      this.stop("replaced");
      return false;
    }
    if (end.code === CloseCode.UNAUTHENTICATED && attempt.rejections >= MAX_REJECTED_TOKENS) {
      this.stop("unauthenticated");
      return false;
    }
    return true;
  }

  /** Fetches a token, opens a connection, and resolves when the connection has closed. */
  async #connect(deviceId: string, attempt: RetryState): Promise<ConnectionEnd> {
    let connection: Connection;
    let current: { token: AccessToken };
    try {
      current = { token: await this.#options.tokens.accessToken(attempt.rejectedToken) };
      if (this.#isStopped) {
        return notOpened("stopped");
      }
      connection = this.#open(deviceId, current.token.value, attempt);
    } catch (error) {
      if (error instanceof UnauthenticatedError && !this.#isStopped) {
        this.stop("unauthenticated");
      }
      // The token source is unavailable, or the browser blocked the connection.
      return notOpened(error instanceof Error ? error.message : String(error));
    }
    this.#connection = connection;
    this.#renewBeforeExpiry(connection, current);
    const end = await connection.ended;
    attempt.finding = end.finding;
    this.#connection = undefined;
    this.#renewTimer.stop();
    this.#redirectTimer.stop();
    if (end.code === CloseCode.UNAUTHENTICATED) {
      attempt.rejectedToken = current.token.value;
      attempt.rejections++;
    }
    this.#options.onClose(end);
    return end;
  }

  #open(deviceId: string, token: string, attempt: RetryState): Connection {
    attempt.redirectAtMs = undefined;
    const { url, features, webSocket, timing, onError, onFrame, onWelcome } = this.#options;
    const connection: Connection = new Connection({
      url,
      deviceId,
      token,
      features,
      epoch: this.#options.epoch,
      webSocket,
      fetch: this.#options.fetch,
      finding: attempt.finding,
      onUpgradable: () => this.#redirect(connection, 0, attempt),
      timing,
      onError,
      onFrame: (frame) => {
        if (frame.type === "welcome") {
          attempt.rejectedToken = undefined;
          attempt.rejections = 0;
          const { sessionId, serverId } = frame;
          const before = this.state.get();
          if (before.status !== "online" || before.sessionId !== sessionId) {
            this.state.set({
              status: "online",
              sessionId,
              serverId,
              ...(connection.isPolling && { transport: "polling" }),
            });
          }
          const { type: _, ...welcome } = frame;
          onWelcome(connection, welcome);
        } else if (frame.type === "reconnect") {
          this.#redirect(connection, frame.afterMs, attempt);
        } else {
          onFrame(frame);
        }
      },
    });
    return connection;
  }

  async #wait(end: ConnectionEnd, attempt: RetryState): Promise<void> {
    const { redirectAtMs, backoff } = attempt;
    attempt.redirectAtMs = undefined;
    // The server's delay includes jitter. Ignore it if every server only redirects the client.
    const isRedirect = redirectAtMs !== undefined && ++attempt.redirects <= MAX_REDIRECTS;
    const waitMs = isRedirect ? Math.max(0, redirectAtMs - monotonicMs()) : backoff.next();
    const { code: closeCode, cause } = end;
    this.state.set({
      status: "waiting",
      retryAtMs: Date.now() + waitMs,
      closeCode,
      cause,
      ...(isDeviceLimitReached(end) && { reason: "too_many_devices" }),
    });
    await new Promise<void>((resolve) => {
      const timer = new Timer();
      this.#endWait = () => {
        timer.stop();
        resolve();
      };
      timer.set(waitMs, resolve);
    });
    this.#endWait = undefined;
  }

  /** Reconnects at the given time: for a shutdown, for rebalancing, or to return to WebSocket. */
  #redirect(connection: Connection, afterMs: number, attempt: RetryState): void {
    attempt.redirectAtMs = monotonicMs() + afterMs;
    this.#redirectTimer.set(afterMs, () =>
      connection.close(CloseCode.RESTARTING, "reconnect requested"),
    );
  }

  /** Schedules a hello with a new token before the current token expires. */
  #renewBeforeExpiry(connection: Connection, current: { token: AccessToken }): void {
    const { expiresAtMs } = current.token;
    if (expiresAtMs === undefined) {
      return;
    }
    const remainingMs = expiresAtMs - Date.now();
    const waitMs = Math.max(
      MIN_RENEWAL_INTERVAL_MS,
      remainingMs - Math.min(remainingMs / 5, 60_000),
    );
    this.#renewTimer.set(waitMs, () => void this.#renew(connection, current));
  }

  async #renew(connection: Connection, current: { token: AccessToken }): Promise<void> {
    try {
      const token = await this.#options.tokens.accessToken(current.token.value);
      if (connection.renew(token.value)) {
        current.token = token;
      }
    } catch (error) {
      if (error instanceof UnauthenticatedError && connection === this.#connection) {
        this.stop("unauthenticated");
        return;
      }
      // Retry after 80% of the remaining time. On expiry the server closes, which also renews.
    }
    if (connection === this.#connection) {
      this.#renewBeforeExpiry(connection, current);
    }
  }

  /** Listens for events that suggest a network change. Returns a function that stops listening. */
  #listenForWakeUps(): () => void {
    const { wakeUps, random, timing } = this.#options;
    const wakeUp = (event: Event) => {
      if (globalThis.document?.visibilityState === "hidden") {
        return;
      }
      this.#connection?.probe();
      if (event.type !== "offline" && this.#endWait) {
        // Add jitter, because all clients behind one router come online at the same time.
        setTimeout(() => this.#endWait?.(), random() * timing.backoffBaseMs);
      }
    };
    const names = ["online", "offline", "visibilitychange"];
    for (const name of names) {
      wakeUps.addEventListener?.(name, wakeUp);
    }
    return () => {
      for (const name of names) {
        wakeUps.removeEventListener?.(name, wakeUp);
      }
    };
  }
}

/** Returns whether the server closed the connection because the user has too many devices connected. */
function isDeviceLimitReached({ code, refusal }: ConnectionEnd): boolean {
  return code === CloseCode.TRY_AGAIN_LATER && refusal === "rate_limited";
}

function notOpened(cause: string): ConnectionEnd {
  return { code: CloseCode.ABNORMAL, cause, uptimeMs: undefined };
}
