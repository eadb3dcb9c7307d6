import { createStore } from "zustand/vanilla";
import { remember, remembered } from "../../browser/storage";

const MOST = 8;

/** What this person looked for last, the newest first; kept on this device alone. */
export class RecentSearches {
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
      this.#keep([added, ...read(this.#key).filter((one) => one !== added)].slice(0, MOST));
    }
  }

  remove(text: string): void {
    this.#keep(read(this.#key).filter((one) => one !== text));
  }

  clear(): void {
    this.#keep([]);
  }

  #keep(texts: readonly string[]): void {
    remember(this.#key, texts.length === 0 ? null : JSON.stringify(texts));
    this.store.setState(texts, true);
  }
}

function read(key: string): readonly string[] {
  try {
    const kept: unknown = JSON.parse(remembered(key) ?? "[]");
    return Array.isArray(kept) ? kept.filter((one) => typeof one === "string") : [];
  } catch {
    return [];
  }
}
