import type { BotsApi } from "../api/integrations/bots-api.js";
import type { KodamaApi } from "../api/kodama-api.js";
import type { Message, NewStream, StreamResult } from "../api/schemas.js";
import { ClosedError, NetworkError, ProblemError, RefusedError } from "../errors.js";
import { Backoff } from "../runtime/backoff.js";
import { sleep } from "../runtime/timing.js";
import { randomUuid } from "../runtime/uuid.js";

const MAX_BYTES = 32 * 1024;
/** The pause after each request. Text that is appended meanwhile is sent as one piece. */
const INTERVAL_MS = 50;
/** With these delays, a request is retried for about a minute. */
const RETRY = { baseMs: 200, capMs: 10_000, times: 16 };

/**
 * Writes a bot's answer that readers see grow. Pieces are sent in order, one request at a time.
 * Requests are idempotent, and are retried after a network error, 429 or 5xx.
 */
export class StreamWriter {
  /** The placeholder, which has the answer's `seq`. */
  readonly message: Message;
  readonly #api: BotsApi;
  #text = "";
  /** The length of the text that the server has confirmed. */
  #sent = 0;
  #isSending = false;
  #state: "open" | "interrupted" | "finished" = "open";
  #rejection: unknown;

  private constructor(api: BotsApi, message: Message) {
    this.#api = api;
    this.message = message;
  }

  /** Posts the placeholder. `api` must have a bot's token. */
  static async start(
    api: KodamaApi,
    roomId: string,
    options: Partial<NewStream> = {},
  ): Promise<StreamWriter> {
    const stream = { ...options, clientId: options.clientId ?? randomUuid() };
    return new StreamWriter(api.bots, await retry(() => api.bots.startStream(roomId, stream)));
  }

  /**
   * Appends text in the background. The server interrupts a stream after two minutes without a
   * call; an empty text keeps it open. After an error, `finish` can still be called.
   *
   * @throws RefusedError if the answer would exceed 32 KiB; the text is not appended
   * @throws ProblemError if the server rejected earlier text, for example with `deleted`
   * @throws ClosedError after `finish`
   */
  append(text: string): void {
    if (this.#state === "finished") {
      throw new ClosedError("the stream is finished");
    }
    if (this.#rejection) {
      throw this.#rejection;
    }
    if (new TextEncoder().encode(this.#text + text).length > MAX_BYTES) {
      throw new RefusedError("too_large", "an answer has at most 32 KiB: start another stream");
    }
    this.#text += text;
    if (!this.#isSending) {
      void this.#sendAll();
    }
  }

  /** Stores the whole text, even if the server has interrupted the stream. Idempotent. */
  finish({ content = this.#text || undefined, buttons }: StreamResult = {}): Promise<Message> {
    this.#state = "finished";
    const { roomId, seq } = this.message;
    return retry(() => this.#api.finishStream(roomId, seq, { content, buttons }));
  }

  async #sendAll(): Promise<void> {
    this.#isSending = true;
    try {
      do {
        await retry(() => this.#sendPiece());
        await sleep(INTERVAL_MS);
      } while (this.#state === "open" && this.#sent < this.#text.length);
    } catch (error) {
      // After a long outage, the next call sends the text again.
      this.#rejection = isTransient(error) ? undefined : error;
    }
    this.#isSending = false;
  }

  async #sendPiece(): Promise<void> {
    if (this.#state !== "open") {
      return;
    }
    const piece = { offset: this.#sent, text: this.#text.slice(this.#sent) };
    try {
      await this.#api.appendStream(this.message.roomId, this.message.seq, piece);
      this.#sent += piece.text.length;
    } catch (error) {
      const code = error instanceof ProblemError && error.code;
      if (code === "offset_mismatch" && piece.offset > 0) {
        this.#sent = 0; // The server has lost the text, for example in a restart.
      } else if (code === "closed" && this.#state === "open") {
        this.#state = "interrupted";
      } else {
        throw error;
      }
    }
  }
}

function isTransient(error: unknown): boolean {
  return error instanceof ProblemError
    ? error.status === 429 || error.status >= 500
    : error instanceof NetworkError;
}

async function retry<T>(request: () => Promise<T>): Promise<T> {
  const backoff = new Backoff(RETRY.baseMs, RETRY.capMs, Math.random);
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (!isTransient(error) || backoff.failures >= RETRY.times) {
        throw error;
      }
      const retryAfterMs = error instanceof ProblemError ? error.retryAfterMs : undefined;
      await sleep((retryAfterMs ?? 0) + backoff.next());
    }
  }
}
