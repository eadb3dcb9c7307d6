import { clearStorage, readStorage, storageKeys, writeStorage } from "../../browser/storage";
import { sanitizeText } from "./sanitize";

/**
 * What is written in a room and not sent yet; kept over reloads, per person, on this device.
 *
 * Each tab has drafts of its own, and the newest of all tabs is what a further tab offers. What one tab
 * sends is gone in the others too, unless something else is being written there. Tabs hear of each other
 * by the events of `localStorage`, which come in order.
 */
export class Drafts {
  readonly #userId: string;
  readonly #watchers = new Map<string, (text: string) => void>();
  readonly #listeners = new Set<() => void>();
  /** By room: what was written in this tab. */
  readonly #own = new Map<string, string>();
  /** By room: what was written elsewhere and is shown here. */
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

  /** Somebody has written this here. */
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

  /** It was sent from here: there is nothing left to send, in any tab. */
  sent(roomId: string, text: string): void {
    this.#persist(roomId, "");
    if (sanitizeText(readStorage(this.#key(roomId)) ?? "").trim() === sanitizeText(text).trim()) {
      writeStorage(this.#key(roomId), null);
    }
    this.#broadcast(roomId, text.trim());
  }

  /** The same for what went by itself: where it is still shown, it is so no more. */
  discard(roomId: string, text: string): void {
    this.sent(roomId, text);
    this.#watchers.get(roomId)?.("");
  }

  /** Tells what is to be shown in a room instead, because of another tab; returns what ends that. */
  watch(roomId: string, changed: (text: string) => void): () => void {
    this.#watchers.set(roomId, changed);
    return () => {
      if (this.#watchers.get(roomId) === changed) {
        this.#watchers.delete(roomId);
      }
    };
  }

  /** Begins to hear other tabs; returns what ends that. */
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

  /** Forgets all of this person's, in all tabs, for signing out. */
  clear(): void {
    this.#removeOwn();
    clearStorage(this.#key(""));
    this.#broadcast("", "");
  }

  /** Another tab has sent this, or given up what it showed (then it is empty). */
  #clearedElsewhere(roomId: string, sent: string): void {
    const own = this.#ownIn(roomId);
    if (own === "") {
      return;
    }
    // What was sent may have been this draft, with more written after it.
    if (sent.startsWith(own.trim())) {
      this.#persist(roomId, "");
      this.#watchers.get(roomId)?.("");
    } else if (readStorage(this.#key(roomId)) === null) {
      // The place that all tabs share is free again, for who opens the room later.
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

  /** Under this key other tabs are told something; it is gone at once. */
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
