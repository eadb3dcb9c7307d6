import type { Message } from "../api/messages/types.js";
import { Timer } from "../runtime/timing.js";
import type { Link } from "./connection.js";

/** Most rooms that the server is told of at once. */
const MAX_ROOMS = 20;

/** Between two times that it is told. */
const INTERVAL_MS = 1_000;

/**
 * Tells the server which messages were shown, the newest of each room, so that it need not notify the
 * user of them elsewhere. Nothing is said of a page that nobody looks at, and nothing is repeated:
 * what is lost costs a notification too many.
 */
export class Deliveries {
  readonly #isShown: () => boolean;
  readonly #unsaid = new Map<string, number>();
  readonly #timer = new Timer();
  #link: Link | undefined;

  constructor(isShown: () => boolean) {
    this.#isShown = isShown;
  }

  connected(link: Link): void {
    this.#link = link;
  }

  disconnected(): void {
    this.#link = undefined;
    this.#unsaid.clear();
    this.#timer.stop();
  }

  /** The page was given a message of somebody else's. */
  received({ roomId, seq }: Message): void {
    if (this.#link && this.#isShown()) {
      this.#unsaid.set(roomId, seq);
      this.#flush();
    }
  }

  #flush(): void {
    if (this.#timer.isSet || this.#unsaid.size === 0) {
      return;
    }
    for (const [roomId, seq] of [...this.#unsaid].slice(0, MAX_ROOMS)) {
      this.#unsaid.delete(roomId);
      this.#link?.send({ type: "delivered", roomId, seq });
    }
    this.#timer.set(INTERVAL_MS, () => this.#flush());
  }
}
