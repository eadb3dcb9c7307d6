import type { PeerConnectionState } from "@kodama/chat/calls";
import { randomUuid } from "@kodama/client";
import { Connection, type Outgoing, type Streams } from "./connection";
import type { MediaFlags, Signal, SignalBody } from "./signals";

/** How often a peer repeats its state, which reveals lost signals, and retries a broken connection. */
export const CHECK_INTERVAL_MS = 10_000;
const CHECKS_UNTIL_FAILED = 2;

export interface PeerHost {
  configuration(): RTCConfiguration;
  outgoing(): Outgoing;
  /** May lose the signal, but must not reorder signals. */
  send(sessionId: string, signal: Signal): void;
  onChange(): void;
  /** Called when an established connection breaks. */
  onInterrupted(): void;
}

/**
 * Keeps a connection to one other participant, across lost signals and new sessions.
 *
 * Each end has a random id, and the end with the lower id makes the offers. The connection lasts as
 * long as both ids do: a new id means that the other end has lost its half, as after a reload.
 */
export class Peer {
  readonly key = randomUuid();
  readonly userId: string;
  readonly #host: PeerHost;
  #sessionId: string;
  #id = randomUuid();
  #remoteId = "";
  #sent = 0;
  #received = 0;
  #connection: Connection | undefined;
  #flags: MediaFlags = { muted: false, camera: false, screen: false };
  #state: PeerConnectionState = "connecting";
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(userId: string, sessionId: string, host: PeerHost) {
    this.userId = userId;
    this.#sessionId = sessionId;
    this.#host = host;
    this.#enter("connecting");
  }

  get sessionId(): string {
    return this.#sessionId;
  }

  get state(): PeerConnectionState {
    return this.#state;
  }

  get flags(): MediaFlags {
    return this.#flags;
  }

  get incoming(): Readonly<Streams> {
    return this.#connection?.incoming ?? {};
  }

  /** Starts or resumes signalling. Call it whenever either end has a new session. */
  greet(sessionId = this.#sessionId): void {
    this.#sessionId = sessionId;
    this.#sendState("hello");
  }

  /** Applies a change of the outgoing media. */
  update(): void {
    this.#connection?.updateSenders();
    this.#sendState("state");
  }

  receive(signal: Signal): void {
    const isNew = signal.id !== this.#remoteId;
    if (isNew) {
      this.#connect(signal.id);
    }
    if (isNew || signal.type === "hello") {
      this.#sendState("state");
    }
    if ("muted" in signal) {
      this.#flags = signal;
      this.#host.onChange();
    }
    if (signal.peer !== this.#id) {
      return;
    }
    const hasGap = signal.seq !== this.#received;
    this.#received = signal.seq;
    if (!("muted" in signal)) {
      this.#received++;
      this.#connection?.receive(signal);
    }
    if (hasGap) {
      this.restartIce();
    }
  }

  restartIce(): void {
    this.#connection?.restartIce();
  }

  /** Replaces a failed connection. */
  retry(): void {
    if (this.#state === "failed") {
      this.#enter("connecting");
      this.#startOver();
    }
  }

  close(): void {
    clearInterval(this.#timer);
    this.#connection?.close();
  }

  #connect(remoteId: string): void {
    this.#connection?.close();
    this.#connection = undefined;
    this.#remoteId = remoteId;
    this.#sent = 0;
    this.#received = 0;
    this.#enter(this.#state === "failed" ? "failed" : "connecting");
    try {
      this.#connection = new Connection(this.#id < remoteId, {
        configuration: () => this.#host.configuration(),
        outgoing: () => this.#host.outgoing(),
        send: (signal) => this.#send(signal, this.#sent++),
        onChange: () => this.#onConnectionChange(),
      });
    } catch {
      // The browser rejects the ICE servers, or has too many connections.
      this.#enter("failed");
    }
    this.#host.onChange();
  }

  #startOver(): void {
    this.#connection?.close();
    this.#connection = undefined;
    this.#id = randomUuid();
    this.#remoteId = "";
    this.greet();
    this.#host.onChange();
  }

  #onConnectionChange(): void {
    const state = this.#connection?.state;
    if (state === "connected") {
      this.#enter("connected");
    } else if (this.#state === "connected") {
      this.#enter("reconnecting");
      // `connecting` means that an ICE restart is already running.
      if (state !== "connecting") {
        this.restartIce();
        this.#host.onInterrupted();
      }
    }
    this.#host.onChange();
  }

  /** Sets the state, and starts counting the checks that it lasts. */
  #enter(state: PeerConnectionState): void {
    this.#state = state;
    let checks = 0;
    clearInterval(this.#timer);
    this.#timer = setInterval(() => this.#check(++checks), CHECK_INTERVAL_MS);
  }

  #check(count: number): void {
    if (this.#state === "connected") {
      this.#sendState("state");
      return;
    }
    if (count >= CHECKS_UNTIL_FAILED || this.#connection?.state === "closed") {
      this.#state = "failed";
      this.#host.onChange();
    }
    if (this.#connection && this.#connection.state !== "closed") {
      this.greet();
      this.restartIce();
    } else {
      this.#startOver();
    }
  }

  #sendState(type: "hello" | "state"): void {
    const { muted, streams } = this.#host.outgoing();
    this.#send({ type, muted, camera: !!streams.camera, screen: !!streams.screen }, this.#sent);
  }

  #send(body: SignalBody, seq: number): void {
    this.#host.send(this.#sessionId, { ...body, id: this.#id, peer: this.#remoteId, seq });
  }
}
