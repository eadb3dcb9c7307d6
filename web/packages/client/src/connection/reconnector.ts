import type { AccessToken, TokenSource } from "../auth/types.js";
import { UnauthenticatedError } from "../errors.js";
import { Backoff } from "../runtime/backoff.js";
import { Cell } from "../runtime/readable.js";
import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import * as CloseCode from "./close-codes.js";
import { Connection, type ConnectionEnd, type FrameSender } from "./connection.js";
import type { ServerFrame } from "./frames.js";
import type { ConnectionState, Feature, StopReason, Welcome } from "./types.js";

export interface ReconnectorOptions {
  readonly url: string;
  readonly tokens: TokenSource;
  readonly features?: readonly Feature[] | undefined;
  readonly webSocket: typeof WebSocket;
  /** Where `online`, `offline` and `visibilitychange` are heard. */
  readonly wakeUps: Partial<EventTarget>;
  readonly timing: Timing;
  readonly random: () => number;
  /** After each hello, the renewing ones too. */
  readonly onWelcome: (link: FrameSender, welcome: Welcome) => void;
  readonly onFrame: (frame: Exclude<ServerFrame, { type: "welcome" | "reconnect" }>) => void;
  /** A connection has ended, whether it was ever welcome or not. */
  readonly onClose: (end: ConnectionEnd) => void;
  readonly onError: (error: Error) => void;
}

/** So many new tokens in a row that the server does not take are not bad luck. */
const MAX_REJECTED_TOKENS = 3;

/** So many moves in a row, and the usual waits apply. */
const MAX_REDIRECTS = 3;

/** Between two tries to renew a token. */
const MIN_RENEWAL_INTERVAL_MS = 1_000;

/** From one connection to the next. */
interface RetryState {
  readonly backoff: Backoff;
  /** The token that the server took no more. */
  rejectedToken: string | undefined;
  rejectedCount: number;
  /** Monotonic: when the server said to come back, with jitter in it already. */
  redirectAtMs: number | undefined;
  /** Moves in a row without a connection that lasted. */
  redirects: number;
}

/**
 * Keeps one connection up: opens it, renews its token before that dies, and opens the next one when
 * it has ended, after a wait with full jitter or when the server said, until it is stopped or a close
 * code says not to come back.
 */
export class Reconnector {
  readonly state = new Cell<ConnectionState>({ status: "idle" });
  readonly #options: ReconnectorOptions;
  readonly #renewTimer = new Timer();
  readonly #redirectTimer = new Timer();
  #connection: Connection | undefined;
  /** Ends the wait before the next attempt. */
  #endWait: (() => void) | undefined;
  #unlisten: (() => void) | undefined;

  constructor(options: ReconnectorOptions) {
    this.#options = options;
  }

  /** Begins: the device id is asked for first, and without one it stops as replaced. */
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
      rejectedCount: 0,
      redirectAtMs: undefined,
      redirects: 0,
    };
    while (!this.#isStopped) {
      this.#setConnecting(attempt.backoff.failures + 1);
      const end = await this.#connect(device, attempt);
      if (!this.#isStopped && this.#shouldReconnect(end, attempt)) {
        await this.#wait(end, attempt);
      }
    }
  }

  /** Over, until `run` if that is possible. Idempotent. */
  stop(reason: StopReason): void {
    this.state.set({ status: "stopped", reason });
    this.#unlisten?.();
    this.#unlisten = undefined;
    this.#connection?.close(CloseCode.NORMAL, reason);
    this.#endWait?.();
  }

  /** Ends the wait, if it is waiting. */
  reconnectNow(): void {
    this.#endWait?.();
  }

  get #isStopped(): boolean {
    return this.state.get().status === "stopped";
  }

  #setConnecting(attempt: number): void {
    const before = this.state.get();
    if (before.status !== "connecting" || before.attempt !== attempt) {
      this.state.set({ status: "connecting", attempt });
    }
  }

  #shouldReconnect(end: ConnectionEnd, attempt: RetryState): boolean {
    if (end.code === CloseCode.REPLACED) {
      this.stop("replaced");
      return false;
    }
    if (end.code === CloseCode.UNAUTHENTICATED && attempt.rejectedCount >= MAX_REJECTED_TOKENS) {
      this.stop("unauthenticated");
      return false;
    }
    if ((end.uptimeMs ?? 0) >= this.#options.timing.stableAfterMs) {
      attempt.backoff.reset();
      attempt.redirects = 0;
    }
    return true;
  }

  /** One connection, from asking for a token to its end. */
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
      // The token service is not there, or the browser does not allow the connection.
      return notOpened(error instanceof Error ? error.message : String(error));
    }
    this.#connection = connection;
    this.#renewBeforeExpiry(connection, current);
    const end = await connection.ended;
    this.#connection = undefined;
    this.#renewTimer.stop();
    this.#redirectTimer.stop();
    if (end.code === CloseCode.UNAUTHENTICATED) {
      attempt.rejectedToken = current.token.value;
      attempt.rejectedCount++;
    }
    this.#options.onClose(end);
    return end;
  }

  #open(deviceId: string, token: string, attempt: RetryState): Connection {
    attempt.redirectAtMs = undefined;
    const { url, features, webSocket, timing, onError, onFrame, onWelcome } = this.#options;
    const connection = new Connection({
      url,
      deviceId,
      token,
      features,
      webSocket,
      timing,
      onError,
      onFrame: (frame) => {
        if (frame.type === "welcome") {
          attempt.rejectedToken = undefined;
          attempt.rejectedCount = 0;
          const { sessionId, serverId } = frame;
          const before = this.state.get();
          if (before.status !== "online" || before.sessionId !== sessionId) {
            this.state.set({ status: "online", sessionId, serverId });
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
    // The server's hint has its jitter in it; but a fleet that only sends on is not believed.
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

  /** The server goes away: leave it when it said, instead of when it is gone. */
  #redirect(connection: Connection, afterMs: number, attempt: RetryState): void {
    attempt.redirectAtMs = monotonicMs() + afterMs;
    this.#redirectTimer.set(afterMs, () =>
      connection.close(CloseCode.RESTARTING, "reconnect requested"),
    );
  }

  /** Says hello with a new token before the old one dies, so that the connection outlives it. */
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
      // Again after four fifths of what is left; in the end the server closes, and that renews.
    }
    if (connection === this.#connection) {
      this.#renewBeforeExpiry(connection, current);
    }
  }

  /** Whatever makes it likely that the network is back, gone, or another one. */
  #listenForWakeUps(): () => void {
    const { wakeUps, random, timing } = this.#options;
    const wakeUp = (event: Event) => {
      if (globalThis.document?.visibilityState === "hidden") {
        return;
      }
      this.#connection?.probe();
      if (event.type !== "offline" && this.#endWait) {
        // Many clients behind one router come back at the same moment.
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
