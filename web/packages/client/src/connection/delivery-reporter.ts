import type { Message } from "../api/schemas.js";
import { Timer } from "../runtime/timing.js";
import type { FrameSender } from "./connection.js";

/** The maximum number of rooms per report. */
const BATCH_SIZE = 20;

/** The minimum time between two reports. */
const REPORT_INTERVAL_MS = 1_000;

/**
 * Reports the newest displayed message of each room, so that the server can skip push
 * notifications. Nothing is reported while the page is hidden. Reports are not retried, because a
 * lost one only causes an extra notification.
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

  /** Records that another user's message was delivered to the application. */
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
