import type { CallFailure, JoinOptions } from "@kodama/chat/calls";
import {
  type CallParticipant,
  type IceServer,
  type JoinedCall,
  type KodamaClient,
  ProblemError,
  type RoomCall,
} from "@kodama/client";

export const RETRY_MS = 2_000;
export const JOIN_TIMEOUT_MS = 20_000;
/**
 * After a network change, Firefox sends requests on dead HTTP connections. A rejoin must be retried
 * within the 30 s for which the server keeps a participant.
 */
const REJOIN_TIMEOUT_MS = 5_000;
const LEAVE_ATTEMPTS = 5;
const MIN_REFRESH_MS = 30_000;
const MAX_REFRESH_MS = 300_000;

/** The error codes that a retry cannot fix. A status could also come from a proxy. */
const FAILURES: Readonly<Record<string, CallFailure>> = {
  call_full: "full",
  not_allowed: "not_allowed",
  not_found: "gone",
};

export interface MembershipListener {
  /** Called after every join, including rejoins and credential refreshes. */
  onJoined(call: JoinedCall): void;
  onParticipants(others: readonly CallParticipant[]): void;
  onSignal(sessionId: string, data: unknown): void;
  /** The listener must call `leave`. */
  onEnded(failure?: CallFailure): void;
}

/** Keeps this tab in a call on the server: joins, rejoins after each reconnect, and leaves. */
export class Membership {
  readonly #client: KodamaClient;
  readonly #options: JoinOptions;
  readonly #listener: MembershipListener;
  readonly #subscriptions: readonly (() => void)[];
  #joined: { readonly callId: string; readonly sessionId: string } | undefined;
  /** The latest join request. The results of earlier ones are ignored. */
  #request: { readonly sessionId: string; readonly response: Promise<JoinedCall> } | undefined;
  #isStarted = false;
  #next: ReturnType<typeof setTimeout> | undefined;
  #deadline: ReturnType<typeof setTimeout> | undefined;

  constructor(client: KodamaClient, options: JoinOptions, listener: MembershipListener) {
    this.#client = client;
    this.#options = options;
    this.#listener = listener;
    this.#subscriptions = [
      client.connection.subscribe(() => this.#onConnectionChange()),
      client.on("call", (call) => this.#onCall(call)),
      client.on("signal", ({ callId, from, data }) => {
        if (callId === this.#joined?.callId) {
          listener.onSignal(from, data);
        }
      }),
      client.on("room", ({ roomId, change }) => {
        if (roomId === options.roomId && (change === "removed" || change === "deleted")) {
          listener.onEnded("gone");
        }
      }),
    ];
  }

  start(): void {
    this.#isStarted = true;
    this.#deadline = setTimeout(() => this.#listener.onEnded("unavailable"), JOIN_TIMEOUT_MS);
    this.#join();
  }

  /** Drops the signal unless the current session is in the call. */
  send(to: string, data: unknown): void {
    if (this.#joined && this.#joined.sessionId === this.#sessionId) {
      this.#client.signal(this.#joined.callId, to, data);
    }
  }

  leave(): void {
    const [joined, request] = [this.#joined, this.#request];
    this.#joined = undefined;
    this.#request = undefined;
    clearTimeout(this.#next);
    clearTimeout(this.#deadline);
    for (const unsubscribe of this.#subscriptions) {
      unsubscribe();
    }
    if (request) {
      // A leave must not overtake a join. A join without a response may have succeeded.
      const leave = () => this.#sendLeave(request.sessionId);
      request.response.then(leave, leave);
    }
    if (joined && joined.sessionId !== request?.sessionId) {
      this.#sendLeave(joined.sessionId);
    }
  }

  get #sessionId(): string | undefined {
    const connection = this.#client.connection.get();
    return connection.status === "online" ? connection.sessionId : undefined;
  }

  #join(): void {
    clearTimeout(this.#next);
    const sessionId = this.#sessionId;
    if (sessionId === undefined) {
      // The client's backoff could outlast the 30 s for which the server keeps a participant.
      this.#client.reconnectNow();
      this.#joinAfter(RETRY_MS);
      return;
    }
    const { roomId, meeting } = this.#options;
    const callId = this.#joined?.callId ?? this.#options.callId;
    const body = callId === undefined ? { sessionId, meeting } : { sessionId, callId };
    const signal = this.#joined && AbortSignal.timeout(REJOIN_TIMEOUT_MS);
    const request = { sessionId, response: this.#client.api.calls.join(roomId, body, { signal }) };
    this.#request = request;
    request.response.then(
      (call) => this.#request === request && this.#onJoined(call, sessionId),
      (error) => this.#request === request && this.#onRejected(error, sessionId),
    );
  }

  #joinAfter(delayMs: number): void {
    clearTimeout(this.#next);
    this.#next = setTimeout(() => this.#join(), delayMs);
  }

  #onJoined(call: JoinedCall, sessionId: string): void {
    clearTimeout(this.#deadline);
    this.#joined = { callId: call.callId, sessionId };
    this.#joinAfter(sessionId === this.#sessionId ? refreshDelayMs(call.iceServers) : RETRY_MS);
    this.#listener.onJoined(call);
    // A frame that lists this session may have overtaken the response.
    const frame = this.#client.calls.get().get(this.#options.roomId);
    const isCurrent = frame?.callId === call.callId && this.#isListed(frame);
    this.#report(isCurrent ? frame : call);
  }

  #onRejected(error: unknown, sessionId: string): void {
    const problem = error instanceof ProblemError ? error : undefined;
    const failure = problem && FAILURES[problem.code];
    if (failure) {
      this.#listener.onEnded(failure);
    } else if (!this.#joined && problem && problem.status < 500 && sessionId === this.#sessionId) {
      this.#listener.onEnded("unavailable");
    } else {
      this.#joinAfter(Math.max(RETRY_MS, problem?.retryAfterMs ?? 0));
    }
  }

  #onConnectionChange(): void {
    const sessionId = this.#sessionId;
    if (this.#client.connection.get().status === "stopped") {
      this.#listener.onEnded();
    } else if (this.#isStarted && sessionId === undefined) {
      this.#joinAfter(RETRY_MS);
    } else if (this.#isStarted && sessionId !== this.#request?.sessionId) {
      this.#join();
    }
  }

  #onCall(call: RoomCall): void {
    if (call.callId !== this.#joined?.callId) {
      return;
    }
    if (call.state === "ended") {
      this.#listener.onEnded("gone");
    } else if (this.#isListed(call)) {
      this.#report(call);
    } else {
      // The frame is older than the join, or the server has expired the session.
      this.#joinAfter(RETRY_MS);
    }
  }

  #isListed({ participants }: RoomCall): boolean {
    return participants.some(({ sessionId }) => sessionId === this.#joined?.sessionId);
  }

  #report({ participants }: RoomCall | JoinedCall): void {
    const own = this.#joined?.sessionId;
    if (own !== undefined) {
      this.#listener.onParticipants(participants.filter(({ sessionId }) => sessionId !== own));
    }
  }

  /** Retries, because the server lists the session for as long as its connection stays open. */
  #sendLeave(sessionId: string, attempt = 1): void {
    this.#client.api.calls.leave(this.#options.roomId, sessionId).catch((error) => {
      const isFinal = error instanceof ProblemError && error.status < 500;
      if (!isFinal && attempt < LEAVE_ATTEMPTS) {
        setTimeout(() => this.#sendLeave(sessionId, attempt + 1), RETRY_MS * attempt);
      }
    });
  }
}

/**
 * Returns half the remaining life of the TURN credentials, whose username starts with their expiry in
 * Unix seconds. The bounds allow for a wrong clock on this computer.
 */
function refreshDelayMs(servers: readonly IceServer[]): number {
  const halves = servers
    .map(({ username = "" }) => (Number.parseInt(username, 10) * 1_000 - Date.now()) / 2)
    .filter(Number.isFinite);
  return Math.max(MIN_REFRESH_MS, Math.min(MAX_REFRESH_MS, ...halves));
}
