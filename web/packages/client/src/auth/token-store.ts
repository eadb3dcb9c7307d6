import { Listeners } from "../runtime/readable.js";
import { type Database, promisifyRequest } from "../storage/database.js";
import type { StoredSession, TokenStore } from "./types.js";

/** An in-memory token store. Sessions that share one instance behave like tabs of one browser. */
export class MemoryTokenStore implements TokenStore {
  #session: StoredSession | undefined;
  readonly #listeners = new Listeners();
  readonly watch = this.#listeners.subscribe;

  load(): Promise<StoredSession | undefined> {
    return Promise.resolve(this.#session);
  }

  save(session: StoredSession | undefined): Promise<void> {
    this.#session = session;
    this.#listeners.notify();
    return Promise.resolve();
  }
}

/**
 * Stores the session in IndexedDB, which only pages of the same origin can read. A same-origin
 * `BroadcastChannel` notifies other tabs of changes; it never carries tokens.
 */
export class IndexedDbTokenStore implements TokenStore {
  readonly #channelName: string;

  constructor(
    private readonly database: Database,
    private readonly key = "session",
  ) {
    this.#channelName = `kodama:${key}`;
  }

  load(): Promise<StoredSession | undefined> {
    return this.database.run("session", "readonly", (store) =>
      promisifyRequest(store.get(this.key)),
    );
  }

  async save(session: StoredSession | undefined): Promise<void> {
    // Strict durability: a used refresh token that reappears after a power loss revokes the
    // session.
    await this.database.run(
      "session",
      "readwrite",
      async (store) => {
        await (session
          ? promisifyRequest(store.put(session, this.key))
          : promisifyRequest(store.delete(this.key)));
      },
      "strict",
    );
    this.#broadcastChange();
  }

  watch(changed: () => void): () => void {
    if (typeof BroadcastChannel === "undefined") {
      return () => {};
    }
    const channel = new BroadcastChannel(this.#channelName);
    channel.onmessage = () => changed();
    return () => channel.close();
  }

  #broadcastChange(): void {
    if (typeof BroadcastChannel !== "undefined") {
      const channel = new BroadcastChannel(this.#channelName);
      channel.postMessage("changed");
      channel.close();
    }
  }
}
