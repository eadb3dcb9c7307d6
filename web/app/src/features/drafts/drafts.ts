import { clearStorage, readStorage, storageKeys, writeStorage } from "../../browser/storage";
import { sanitizeText } from "./sanitize";

/**
 * Unsent message drafts, stored per user on this device and kept across reloads. Each tab has
 * separate drafts, and a tab without one shows the most recent draft of any tab. Sending a draft
 * clears it in the other tabs too, unless they hold different text. Tabs communicate through
 * `localStorage` events, which arrive in order.
 */
export class Drafts {
  readonly #userId: string;
  readonly #watchers = new Map<string, (text: string) => void>();
  readonly #listeners = new Set<() => void>();
  /** Drafts written in this tab, by room. */
  readonly #own = new Map<string, string>();
  /** Drafts written in another tab and shown in this one, by room. */
  readonly #offered = new Map<string, string>();

  constructor(userId: string) {
    this.#userId = userId;
  }

  get(roomId: string): string {
    const own = this.#ownIn(roomId);
    if (own !== "") {
      return own;
    }
    const offered = readStorage(this.#key(roomId)) ?? "";
    this.#offered.set(roomId, offered);
    return offered;
  }

  /** Like `get`, for callers that do not show the draft in a composer. Has no side effects. */
  peek(draftKey: string): string {
    return this.#ownIn(draftKey) || (readStorage(this.#key(draftKey)) ?? "");
  }

  /** The rooms, threads and edited messages that have a draft. */
  keys(): readonly string[] {
    const prefix = this.#key("");
    const stored = [...storageKeys(prefix), ...storageKeys(prefix, "sessionStorage")];
    const all = new Set([...stored.map((key) => key.slice(prefix.length)), ...this.#own.keys()]);
    return [...all].filter((draftKey) => this.peek(draftKey) !== "").sort();
  }

  /** Calls the listener after any draft changes, in any tab. Returns a function that unsubscribes. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Adds text on a new line after the draft, and updates the composer that shows it. */
  append(draftKey: string, added: string): void {
    const text = [this.peek(draftKey), added].filter(Boolean).join("\n");
    this.put(draftKey, text);
    this.#watchers.get(draftKey)?.(text);
  }

  /** Saves text that the user typed in this tab. */
  put(roomId: string, text: string): void {
    const before = this.#ownIn(roomId) || this.#offered.get(roomId);
    this.#persist(roomId, text);
    if (text !== "") {
      writeStorage(this.#key(roomId), text);
      this.#changed();
      return;
    }
    if (readStorage(this.#key(roomId)) === before) {
      writeStorage(this.#key(roomId), null);
    }
    this.#broadcast(roomId, "");
  }

  /** Clears a draft in all tabs after it was sent from this one. */
  sent(roomId: string, text: string): void {
    this.#persist(roomId, "");
    if (sanitizeText(readStorage(this.#key(roomId)) ?? "").trim() === sanitizeText(text).trim()) {
      writeStorage(this.#key(roomId), null);
    }
    this.#broadcast(roomId, text.trim());
  }

  /** Clears a draft that was sent automatically, and empties the composer that shows it. */
  discard(roomId: string, text: string): void {
    this.sent(roomId, text);
    this.#watchers.get(roomId)?.("");
  }

  /**
   * Calls back when another tab changes the text to show for a room. Returns a function that
   * unsubscribes.
   */
  watch(roomId: string, changed: (text: string) => void): () => void {
    this.#watchers.set(roomId, changed);
    return () => {
      if (this.#watchers.get(roomId) === changed) {
        this.#watchers.delete(roomId);
      }
    };
  }

  /** Starts listening to other tabs. Returns a function that stops listening. */
  listen(): () => void {
    const received = ({ key, newValue }: StorageEvent) => {
      const written = this.#roomOf(key, this.#key(""));
      const done = this.#roomOf(key, this.#note(""));
      if (written !== undefined && this.#offered.get(written)) {
        this.#offered.set(written, newValue ?? "");
        this.#watchers.get(written)?.(newValue ?? "");
      } else if (done === "" && newValue !== null) {
        this.#removeOwn();
      } else if (done !== undefined && newValue !== null) {
        this.#clearedElsewhere(done, newValue);
      }
      this.#changed();
    };
    addEventListener("storage", received);
    return () => removeEventListener("storage", received);
  }

  /** Deletes the user's drafts in all tabs, on sign-out. */
  clear(): void {
    this.#removeOwn();
    clearStorage(this.#key(""));
    this.#broadcast("", "");
  }

  /** Handles another tab sending this text, or discarding its draft if the text is empty. */
  #clearedElsewhere(roomId: string, sent: string): void {
    const own = this.#ownIn(roomId);
    if (own === "") {
      return;
    }
    // The sent text may be this draft with more text appended.
    if (sent.startsWith(own.trim())) {
      this.#persist(roomId, "");
      this.#watchers.get(roomId)?.("");
    } else if (readStorage(this.#key(roomId)) === null) {
      // The shared slot is free again, so store this draft for tabs that open the room later.
      writeStorage(this.#key(roomId), own);
    }
  }

  #ownIn(roomId: string): string {
    return this.#own.get(roomId) ?? readStorage(this.#key(roomId), "sessionStorage") ?? "";
  }

  #persist(roomId: string, text: string): void {
    this.#offered.delete(roomId);
    this.#own.set(roomId, text);
    writeStorage(this.#key(roomId), text === "" ? null : text, "sessionStorage");
  }

  #removeOwn(): void {
    this.#own.clear();
    this.#offered.clear();
    clearStorage(this.#key(""), "sessionStorage");
  }

  #key(roomId: string): string {
    return `kodama.draft.${this.#userId}.${roomId}`;
  }

  /** The key used to signal other tabs. It is removed right after it is written. */
  #note(roomId: string): string {
    return `kodama.sent.${this.#userId}.${roomId}`;
  }

  #broadcast(roomId: string, text: string): void {
    writeStorage(this.#note(roomId), text);
    writeStorage(this.#note(roomId), null);
    this.#changed();
  }

  #changed(): void {
    for (const listener of this.#listeners) {
      listener();
    }
  }

  #roomOf(key: string | null, prefix: string): string | undefined {
    return key?.startsWith(prefix) ? key.slice(prefix.length) : undefined;
  }
}
