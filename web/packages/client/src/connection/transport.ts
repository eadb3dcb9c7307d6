import { Timer } from "../runtime/timing.js";
import * as CloseCode from "./close-codes.js";
import { PollingSocket } from "./polling-socket.js";
import { discard, MAX_BUFFERED_BYTES, type SocketListener } from "./socket.js";
import { WebSocketProbe } from "./websocket-probe.js";

/** What the previous connection found out about WebSocket. */
export type WebSocketFinding =
  /** It works, although its handshake may be slow. */
  | "works"
  /** It opened, but no frame arrived. Some proxies pass only the handshake. */
  | "silent"
  | undefined;

export interface TransportOptions {
  readonly url: string;
  readonly webSocket: typeof WebSocket;
  /** Sends the long polling requests. Without it, there is no fallback. */
  readonly fetch: typeof fetch | undefined;
  readonly finding: WebSocketFinding;
  /** Called when a polling connection should be replaced, because WebSocket works again. */
  readonly onUpgradable: () => void;
}

/** After this time without a completed handshake, HTTP is tried in parallel. */
const HANDSHAKE_WAIT_MS = 1_000;
/** After this time without a frame, a second WebSocket tests whether frames pass at all. */
const FIRST_FRAME_WAIT_MS = 1_000;
/** How much longer WebSocket gets once a gateway has responded over HTTP. */
const SECOND_CHANCE_MS = 500;

/**
 * Opens a WebSocket, or falls back to long polling. It falls back only if WebSocket still fails
 * after a gateway has opened a polling session, which distinguishes a block from an outage.
 */
export class Transport {
  readonly #options: TransportOptions;
  readonly #listener: SocketListener & { readonly onOpen: () => void };
  readonly #timer = new Timer();
  readonly #probe = new WebSocketProbe(
    () => this.#newWebSocket(),
    () => this.#onProbeSuccess(),
  );
  /** In "suspect", the WebSocket is open, but its first frame is overdue. */
  #state: "opening" | "websocket" | "suspect" | "polling" | "closed" = "opening";
  #http: "untried" | "opening" | "open" | "failed" = "untried";
  #socket: WebSocket | undefined;
  #polling: PollingSocket | undefined;
  #finding: WebSocketFinding;
  #isHelloAnswered = false;

  constructor(options: TransportOptions, listener: SocketListener & { onOpen: () => void }) {
    this.#options = options;
    this.#listener = listener;
    if (options.finding === "silent") {
      void this.#tryHttp();
      return;
    }
    this.#tryWebSocket();
    if (options.finding !== "works") {
      this.#timer.set(HANDSHAKE_WAIT_MS, () => void this.#tryHttp());
    }
  }

  get isPolling(): boolean {
    return this.#state === "polling";
  }

  get finding(): WebSocketFinding {
    return this.#finding;
  }

  /** Returns false if the transport is not open or its buffer is full. */
  send(frame: string): boolean {
    if (this.#polling && this.isPolling) {
      return this.#polling.send(frame);
    }
    const socket = this.#socket;
    if (socket?.readyState !== 1 || socket.bufferedAmount > MAX_BUFFERED_BYTES) {
      return false;
    }
    socket.send(frame);
    return true;
  }

  /** While polling, tests WebSocket at once. */
  probe(): void {
    if (this.isPolling) {
      this.#probe.run();
    }
  }

  close(): void {
    this.#state = "closed";
    this.#timer.stop();
    this.#probe.stop();
    this.#polling?.close();
    discard(this.#socket);
    this.#socket = undefined;
  }

  #newWebSocket(): WebSocket {
    const socket = new this.#options.webSocket(this.#options.url, "kodama.v1");
    // Browsers give no error details, and a `close` event always follows.
    socket.onerror = () => {};
    return socket;
  }

  #tryWebSocket(): void {
    const socket = this.#newWebSocket();
    this.#socket = socket;
    socket.onopen = () => {
      this.#finding = "silent";
      this.#useWebSocket();
      if (this.#options.fetch && this.#options.finding !== "works") {
        this.#timer.set(FIRST_FRAME_WAIT_MS, () => this.#testSilence());
      }
      this.#listener.onOpen();
    };
    socket.onmessage = ({ data }) => {
      if (this.#finding === "silent") {
        this.#finding = undefined;
        this.#useWebSocket();
      }
      this.#listener.onMessage(data);
    };
    socket.onclose = ({ code, reason }) => {
      this.#socket = undefined;
      if (code !== CloseCode.ABNORMAL) {
        this.#finding = undefined; // A close frame has arrived.
      }
      if (this.#state !== "opening" || this.#http === "failed" || !this.#options.fetch) {
        this.#listener.onClose(code, reason || "closed");
      } else if (this.#http === "open") {
        this.#startPolling();
      } else {
        void this.#tryHttp();
      }
    };
  }

  #useWebSocket(): void {
    this.#state = "websocket";
    this.#timer.stop();
    this.#probe.stop();
    this.#polling?.close();
    this.#polling = undefined;
  }

  /** A busy gateway delays the welcome, but responds to the probe at once. */
  #testSilence(): void {
    this.#state = "suspect";
    this.#http = "untried";
    this.#probe.run();
    this.#timer.set(SECOND_CHANCE_MS, () => void this.#tryHttp());
  }

  async #tryHttp(): Promise<void> {
    if (this.#http !== "untried") {
      return;
    }
    this.#http = "opening";
    const { url, fetch, finding } = this.#options;
    const onMessage = (frames: unknown) => {
      this.#listener.onMessage(frames);
      this.#isHelloAnswered ||= frames !== "";
      this.#offerUpgrade();
    };
    this.#polling = fetch && new PollingSocket(url, fetch, { ...this.#listener, onMessage });
    this.#http = (await this.#polling?.open()) ? "open" : "failed";
    if (this.#state === "suspect" && this.#http === "open") {
      this.#timer.set(SECOND_CHANCE_MS, () => this.#startPolling());
    }
    if (this.#state !== "opening") {
      return;
    }
    if (this.#http === "open") {
      this.#timer.set(SECOND_CHANCE_MS, () => this.#startPolling());
      if (finding === "silent") {
        this.#probe.run();
      } else if (!this.#socket) {
        this.#tryWebSocket();
      }
    } else if (finding === "silent") {
      this.#tryWebSocket();
    } else if (!this.#socket) {
      this.#listener.onClose(CloseCode.ABNORMAL, "closed");
    }
  }

  #startPolling(): void {
    if (this.#state === "suspect") {
      discard(this.#socket);
    } else {
      this.#finding = this.#options.finding === "silent" ? "silent" : undefined;
      this.#probe.run(this.#socket);
    }
    this.#state = "polling";
    this.#timer.stop();
    this.#socket = undefined;
    this.#listener.onOpen();
    void this.#polling?.receive();
  }

  #onProbeSuccess(): void {
    if (this.isPolling) {
      this.#finding = "works";
      this.#offerUpgrade();
    } else if (this.#state === "suspect") {
      this.#useWebSocket();
    } else {
      this.#timer.stop();
      this.#tryWebSocket();
    }
  }

  /** A hello that is still in flight could arrive after the next one, and replace its connection. */
  #offerUpgrade(): void {
    if (this.isPolling && this.#finding === "works" && this.#isHelloAnswered) {
      this.#options.onUpgradable();
    }
  }
}
