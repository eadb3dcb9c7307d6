import { readStorage, writeStorage } from "@kodama/ui/browser";
import { createStore } from "zustand/vanilla";

const MAX_ENTRIES = 8;

/** The user's recent searches, newest first. Stored only on this device. */
export class SearchHistory {
  readonly store;
  readonly #key: string;

  constructor(userId: string) {
    this.#key = `kodama.searches.${userId}`;
    this.store = createStore<readonly string[]>(() => read(this.#key));
  }

  add(text: string): void {
    const added = text.trim();
    if (added !== "") {
      // Another tab may have added some.
      this.#persist(
        [added, ...read(this.#key).filter((item) => item !== added)].slice(0, MAX_ENTRIES),
      );
    }
  }

  remove(text: string): void {
    this.#persist(read(this.#key).filter((item) => item !== text));
  }

  clear(): void {
    this.#persist([]);
  }

  #persist(texts: readonly string[]): void {
    writeStorage(this.#key, texts.length === 0 ? null : JSON.stringify(texts));
    this.store.setState(texts, true);
  }
}

function read(key: string): readonly string[] {
  try {
    const stored: unknown = JSON.parse(readStorage(key) ?? "[]");
    return Array.isArray(stored) ? stored.filter((item) => typeof item === "string") : [];
  } catch {
    return [];
  }
}
