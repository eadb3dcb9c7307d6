import { clearStorage, readStorage, storageKeys, writeStorage } from "@kodama/ui/browser";

/**
 * Each part of a draft has its own key, so that a tab that synchronizes does not overwrite the text
 * of a tab in which the user types. `draft` is the text, and `draftTab` the tab that is writing it.
 * `draftSides` lists the side texts of all tabs, and `draftReplaced` the texts that other devices removed.
 * `draftSync` is cleared first, because without its text it means a deletion.
 */
const PARTS = [
  "draftSync",
  "draft",
  "draftDetails",
  "draftTab",
  "draftSides",
  "draftReplaced",
] as const;
/** The text for a user with whom there is no room yet, by user ID. It is not synchronized. */
const FIRST_MESSAGE = "firstMessage";
/** A submitted message that waits for an upload, by client ID. It is not synchronized. */
const QUEUED_MESSAGE = "queuedMessage";
type Part = (typeof PARTS)[number] | typeof FIRST_MESSAGE | typeof QUEUED_MESSAGE;

/** A user's drafts in `localStorage`, or in memory if that is full or disabled. */
export class DraftStorage {
  readonly #userId: string;
  readonly #unstored = new Map<string, string>();
  #isCleared = false;

  constructor(userId: string) {
    this.#userId = userId;
  }

  name(part: Part, key = ""): string {
    return `kodama.${part}.${this.#userId}.${key}`;
  }

  read(part: Part, key: string): string {
    const name = this.name(part, key);
    return this.#unstored.get(name) ?? readStorage(name) ?? "";
  }

  readJson<T>(part: Part, key: string): Partial<T> {
    try {
      return { ...JSON.parse(this.read(part, key) || "{}") };
    } catch {
      return {};
    }
  }

  readList<T>(part: Part, key: string): T[] {
    return Object.values(this.readJson(part, key));
  }

  writeList(part: Part, key: string, items: readonly unknown[]): void {
    this.write(part, key, items.length > 0 ? JSON.stringify(items) : "");
  }

  /** An empty value removes the part. */
  write(part: Part, key: string, value: string): void {
    if (this.#isCleared) {
      return; // A late response or a closing composer must not store text after a sign-out.
    }
    const name = this.name(part, key);
    // After a reload, a new revision beside an old text would overwrite the server's draft.
    const isAhead =
      part === "draftSync" &&
      PARTS.some((other) => other !== part && this.#unstored.has(this.name(other, key)));
    if (!isAhead) {
      writeStorage(name, value || null);
    }
    this.#unstored.delete(name);
    if (this.read(part, key) !== value) {
      this.#unstored.set(name, value);
    }
  }

  /** The draft keys that have any part. */
  keys(): readonly string[] {
    const names = [...storageKeys("kodama.draft"), ...this.#unstored.keys()];
    const keys = PARTS.map((part) => this.name(part)).flatMap((prefix) =>
      names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length)),
    );
    return [...new Set(keys)].filter(Boolean).sort();
  }

  keysOf(part: Part): readonly string[] {
    const prefix = this.name(part);
    const names = new Set([...storageKeys(prefix), ...this.#unstored.keys()]);
    return [...names].flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []));
  }

  countFirstMessages(): number {
    return storageKeys(this.name(FIRST_MESSAGE)).length;
  }

  clear(): void {
    this.#isCleared = true;
    this.#unstored.clear();
    for (const part of [...PARTS, FIRST_MESSAGE, QUEUED_MESSAGE] as const) {
      clearStorage(this.name(part));
    }
  }
}
