import { KodamaError } from "../errors.js";
import { monotonicMs, Timer, type Timing } from "../runtime/timing.js";
import type { FrameSender } from "./connection.js";

/** The maximum number of users that the application can watch. */
const MAX_USERS = 4_000;
/** The server's limit for one frame, and the room that its total limit leaves above `MAX_USERS`. */
const BATCH_SIZE = 1_000;
/** Updates are this many signal intervals apart. The server sends what changed in between. */
const PAUSE_INTERVALS = 10;

interface ProfileWatchOptions {
  readonly timing: Timing;
  readonly onError: (error: Error) => void;
}

/** Keeps the server's list of watched profiles complete, with few and small frames. */
export class ProfileWatch {
  readonly #options: ProfileWatchOptions;
  readonly #timer = new Timer();
  #link: FrameSender | undefined;
  #wanted: readonly string[] = [];
  /** The server watches the profiles of these users anyway. */
  #presence: ReadonlySet<string> = new Set();
  /** The server's list. Undefined if a frame may have been dropped. */
  #sent: Set<string> | undefined;
  #nextAtMs = 0;

  constructor(options: ProfileWatchOptions) {
    this.#options = options;
  }

  /** Call it with a connection that has the feature `profiles`, and without one after it closes. */
  setLink(link: FrameSender | undefined): void {
    if (link !== this.#link) {
      this.#link = link;
      this.#sent = new Set();
      this.#nextAtMs = 0;
      this.#timer.stop();
      this.#schedule();
    }
  }

  watch(userIds: readonly string[]): void {
    const unique = [...new Set(userIds)];
    if (unique.length > MAX_USERS) {
      this.#options.onError(new KodamaError(`cannot watch more than ${MAX_USERS} profiles`));
      unique.length = MAX_USERS;
    }
    this.#wanted = unique;
    this.#schedule();
  }

  setPresence(userIds: readonly string[]): void {
    this.#presence = new Set(userIds);
    this.#schedule();
  }

  /** Sends the whole list again, not before a time of `monotonicMs`. */
  resend(atMs: number): void {
    if (this.#sent?.size) {
      this.#sent = undefined;
      this.#nextAtMs = atMs;
      this.#timer.stop();
      this.#schedule();
    }
  }

  #schedule(): void {
    if (this.#link && !this.#timer.isSet) {
      const delayMs = Math.max(
        this.#options.timing.signalIntervalMs,
        this.#nextAtMs - monotonicMs(),
      );
      this.#timer.set(delayMs, () => this.#send());
    }
  }

  #send(): void {
    const wanted = new Set(this.#wanted);
    const surplus = [...(this.#sent ?? [])].filter((userId) => !wanted.has(userId)).length;
    let replace = !this.#sent || surplus > Math.min(wanted.size, BATCH_SIZE);
    const sent = (!replace && this.#sent) || new Set<string>();
    const added = this.#wanted.filter((userId) => !sent.has(userId) && !this.#presence.has(userId));
    this.#sent = sent;
    while (replace || added.length > 0) {
      const userIds = added.splice(0, BATCH_SIZE);
      this.#nextAtMs = monotonicMs() + PAUSE_INTERVALS * this.#options.timing.signalIntervalMs;
      if (!this.#link?.send({ type: "watch_profiles", userIds, ...(replace && { replace }) })) {
        this.#sent = undefined;
        this.#schedule();
        return;
      }
      userIds.forEach((userId) => void sent.add(userId));
      replace = false;
    }
  }
}
