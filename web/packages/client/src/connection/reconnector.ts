import type { AccessToken, TokenSource } from "../auth/types.js";
import { UnauthenticatedError } from "../errors.js";
import { Backoff } from "../runtime/backoff.js";
import { Cell } from "../runtime/readable.js";
import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import { CloseCode, comebackAfter, isOneTooMany } from "./close-codes.js";
import { Connection, type ConnectionEnd, type Link } from "./connection.js";
import type { ServerFrame } from "./frames.js";
import type { ConnectionState, Feature, StopReason, Welcome } from "./types.js";

export interface LifelineOptions {
  readonly url: string;
  readonly tokens: TokenSource;
  readonly features?: readonly Feature[] | undefined;
  readonly webSocket: typeof WebSocket;
  /** Where `online`, `offline` and `visibilitychange` are heard. */
  readonly wakeUps: Partial<EventTarget>;
  readonly timing: Timing;
  readonly random: () => number;
  /** After each hello, the renewing ones too. */
  readonly onWelcome: (link: Link, welcome: Welcome) => void;
  readonly onFrame: (frame: Exclude<ServerFrame, { type: "welcome" | "reconnect" }>) => void;
  /** A connection has ended, whether it was ever welcome or not. */
  readonly onDown: (end: ConnectionEnd) => void;
  readonly onError: (error: Error) => void;
}

/** So many new tokens in a row that the server does not take are not bad luck. */
const MAX_REFUSED_TOKENS = 3;

/** So many moves in a row, and the usual waits apply. */
const MAX_MOVES = 3;

/** Between two tries to renew a token. */
const MIN_RENEWAL_MS = 1_000;

/** From one connection to the next. */
interface Attempt {
  readonly backoff: Backoff;
  /** The token that the server took no more. */
  refusedToken: string | undefined;
  refusedTokens: number;
  /** Monotonic: when the server said to come back, with jitter in it already. */
  movingAtMs: number | undefined;
  /** Moves in a row without a connection that lasted. */
  moves: number;
}

/**
 * Keeps one connection up: opens it, renews its token before that dies, and opens the next one when
 * it has ended, after a wait with full jitter or when the server said, until it is stopped or a close
 * code says not to come back.
 */
export class Lifeline {
  readonly state = new Cell<ConnectionState>({ status: "idle" });
  readonly #options: LifelineOptions;
  readonly #renewTimer = new Timer();
  readonly #moveTimer = new Timer();
  #connection: Connection | undefined;
  /** Ends the wait before the next attempt. */
  #hurry: (() => void) | undefined;
  #unlisten: (() => void) | undefined;

  constructor(options: LifelineOptions) {
    this.#options = options;
  }

  /** Begins: the device id is asked for first, and without one it stops as replaced. */
  async run(deviceId: () => Promise<string | undefined>): Promise<void> {
    this.#connecting(1);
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
    const attempt: Attempt = {
      backoff: new Backoff(backoffBaseMs, backoffCapMs, this.#options.random),
      refusedToken: undefined,
      refusedTokens: 0,
      movingAtMs: undefined,
      moves: 0,
    };
    while (!this.#isStopped) {
      this.#connecting(attempt.backoff.failures + 1);
      const end = await this.#connect(device, attempt);
      if (!this.#isStopped && this.#mayReturn(end, attempt)) {
        await this.#wait(end, attempt);
      }
    }
  }

  /** Over, until `run` if that is possible. Idempotent. */
  stop(reason: StopReason): void {
    this.state.set({ status: "stopped", reason });
    this.#unlisten?.();
    this.#unlisten = undefined;
    this.#connection?.end(CloseCode.NORMAL, reason);
    this.#hurry?.();
  }

  /** Ends the wait, if it is waiting. */
  hurry(): void {
    this.#hurry?.();
  }

  get #isStopped(): boolean {
    return this.state.get().status === "stopped";
  }

  #connecting(attempt: number): void {
    const before = this.state.get();
    if (before.status !== "connecting" || before.attempt !== attempt) {
      this.state.set({ status: "connecting", attempt });
    }
  }

  #mayReturn(end: ConnectionEnd, attempt: Attempt): boolean {
    const comeback = comebackAfter(end.code);
    if (comeback === "stop") {
      this.stop("replaced");
      return false;
    }
    if (comeback === "renew" && attempt.refusedTokens >= MAX_REFUSED_TOKENS) {
      this.stop("unauthenticated");
      return false;
    }
    if ((end.livedMs ?? 0) >= this.#options.timing.stableAfterMs) {
      attempt.backoff.reset();
      attempt.moves = 0;
    }
    return true;
  }

  /** One connection, from asking for a token to its end. */
  async #connect(deviceId: string, attempt: Attempt): Promise<ConnectionEnd> {
    let connection: Connection;
    let current: { token: AccessToken };
    try {
      current = { token: await this.#options.tokens.accessToken(attempt.refusedToken) };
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
    this.#moveTimer.stop();
    if (comebackAfter(end.code) === "renew") {
      attempt.refusedToken = current.token.value;
      attempt.refusedTokens++;
    }
    this.#options.onDown(end);
    return end;
  }

  #open(deviceId: string, token: string, attempt: Attempt): Connection {
    attempt.movingAtMs = undefined;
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
          attempt.refusedToken = undefined;
          attempt.refusedTokens = 0;
          const { sessionId, serverId } = frame;
          const before = this.state.get();
          if (before.status !== "online" || before.sessionId !== sessionId) {
            this.state.set({ status: "online", sessionId, serverId });
          }
          const { type: _, ...welcome } = frame;
          onWelcome(connection, welcome);
        } else if (frame.type === "reconnect") {
          this.#move(connection, frame.afterMs, attempt);
        } else {
          onFrame(frame);
        }
      },
    });
    return connection;
  }

  async #wait(end: ConnectionEnd, attempt: Attempt): Promise<void> {
    const { movingAtMs, backoff } = attempt;
    attempt.movingAtMs = undefined;
    // The server's hint has its jitter in it; but a fleet that only sends on is not believed.
    const isMove = movingAtMs !== undefined && ++attempt.moves <= MAX_MOVES;
    const waitMs = isMove ? Math.max(0, movingAtMs - monotonicMs()) : backoff.next();
    const { code: closeCode, cause } = end;
    this.state.set({
      status: "waiting",
      retryAtMs: Date.now() + waitMs,
      closeCode,
      cause,
      ...(isOneTooMany(end) && { reason: "too_many_devices" }),
    });
    await new Promise<void>((resolve) => {
      const timer = new Timer();
      this.#hurry = () => {
        timer.stop();
        resolve();
      };
      timer.set(waitMs, resolve);
    });
    this.#hurry = undefined;
  }

  /** The server goes away: leave it when it said, instead of when it is gone. */
  #move(connection: Connection, afterMs: number, attempt: Attempt): void {
    attempt.movingAtMs = monotonicMs() + afterMs;
    this.#moveTimer.set(afterMs, () => connection.end(CloseCode.RESTARTING, "asked to reconnect"));
  }

  /** Says hello with a new token before the old one dies, so that the connection outlives it. */
  #renewBeforeExpiry(connection: Connection, current: { token: AccessToken }): void {
    const { expiresAtMs } = current.token;
    if (expiresAtMs === undefined) {
      return;
    }
    const leftMs = expiresAtMs - Date.now();
    const waitMs = Math.max(MIN_RENEWAL_MS, leftMs - Math.min(leftMs / 5, 60_000));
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
      if (event.type !== "offline" && this.#hurry) {
        // Many clients behind one router come back at the same moment.
        setTimeout(() => this.#hurry?.(), random() * timing.backoffBaseMs);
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

function notOpened(cause: string): ConnectionEnd {
  return { code: CloseCode.ABNORMAL, cause, livedMs: undefined };
}
