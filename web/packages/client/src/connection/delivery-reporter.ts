import type { Message } from "../api/messages/types.js";
import { Timer } from "../runtime/timing.js";
import type { FrameSender } from "./connection.js";

/** Most rooms that the server is told of at once. */
const BATCH_SIZE = 20;

/** Between two times that it is told. */
const REPORT_INTERVAL_MS = 1_000;

/**
 * Tells the server which messages were shown, the newest of each room, so that it need not notify the
 * user of them elsewhere. Nothing is said of a page that nobody looks at, and nothing is repeated:
 * what is lost costs a notification too many.
 */
export class DeliveryReporter {
  readonly #isShown: () => boolean;
  readonly #unreported = new Map<string, number>();
  readonly #timer = new Timer();
  #link: FrameSender | undefined;

  constructor(isShown: () => boolean) {
    this.#isShown = isShown;
  }

  connected(link: FrameSender): void {
    this.#link = link;
  }

  disconnected(): void {
    this.#link = undefined;
    this.#unreported.clear();
    this.#timer.stop();
  }

  /** The page was given a message of somebody else's. */
  received({ roomId, seq }: Message): void {
    if (this.#link && this.#isShown()) {
      this.#unreported.set(roomId, seq);
      this.#flush();
    }
  }

  #flush(): void {
    if (this.#timer.isSet || this.#unreported.size === 0) {
      return;
    }
    for (const [roomId, seq] of [...this.#unreported].slice(0, BATCH_SIZE)) {
      this.#unreported.delete(roomId);
      this.#link?.send({ type: "delivered", roomId, seq });
    }
    this.#timer.set(REPORT_INTERVAL_MS, () => this.#flush());
  }
}
