import { type Attachment, type DraftPoll, type RequestInput, randomUuid } from "@kodama/client";
import { clearStorage, readStorage, storageKeys, writeStorage } from "@kodama/ui/browser";
import { parseDraftKey } from "./draftKey";
import { DraftStorage } from "./draftStorage";
import { sanitizeText } from "./sanitize";

/** What a draft holds besides its text. */
export interface DraftDetails {
  readonly quoteSeq?: number | undefined;
  readonly inRoom?: boolean | undefined;
  readonly confirm?: boolean | undefined;
  readonly poll?: DraftPoll | undefined;
  /** Stays in this browser, because the server's drafts have no such field. */
  readonly request?: RequestInput | undefined;
  /** The finished uploads. */
  readonly files?: readonly Attachment[] | undefined;
}

/** A text that the user wrote in this browser, and that another device removed from its draft. */
export interface ReplacedText {
  readonly text: string;
  readonly writtenAtMs: number;
  /** Set once a check has found no message with the text. Only then is it offered. */
  readonly isUnsent?: boolean;
}

/** The change that resets the options of a sent message. */
export const NO_OPTIONS: DraftDetails = {
  quoteSeq: undefined,
  inRoom: false,
  confirm: false,
  request: undefined,
};

/**
 * The drafts of rooms, threads and edited messages, which all tabs of this browser share.
 * `DraftSync` exchanges them with the server.
 *
 * A user who wipes the text that another tab is writing starts a side text in this tab instead of
 * deleting it. An unsent side text joins the draft when its composer closes.
 */
export class Drafts {
  readonly storage: DraftStorage;
  /** Called after a change in this tab. `isFinal` means that the user has stopped writing. */
  onEdit: ((isFinal: boolean) => void) | undefined;
  /** Whether the user has signed out, in any tab. */
  isCleared = false;
  readonly #tab = randomUuid();
  readonly #signOutSignal: string;
  readonly #listeners = new Set<() => void>();
  readonly #sideTexts = new Map<string, string>();

  constructor(userId: string) {
    this.storage = new DraftStorage(userId);
    this.#signOutSignal = `kodama.sent.${userId}.`;
  }

  get(key: string): string {
    return this.#sideTexts.get(key) ?? this.storage.read("draft", key);
  }

  details(key: string): DraftDetails {
    return this.storage.readJson("draftDetails", key);
  }

  /** Whether the draft has more than options. */
  has(key: string): boolean {
    const { poll, files, quoteSeq } = this.details(key);
    return Boolean(this.get(key).trim() || poll || files || quoteSeq);
  }

  /** The rooms, threads and edited messages that have a draft. */
  keys(): readonly string[] {
    return this.storage.keys().filter((key) => this.has(key));
  }

  /** Whether a file was saved with the draft on the server, where it then does not expire. */
  isSavedFile(key: string, fileId: string): boolean {
    return this.storage.read("draftSync", key).includes(`"fileId":"${fileId}"`);
  }

  /** Calls the listener after any draft changes, in any tab. Returns a function that unsubscribes. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  put(key: string, text: string): void {
    if (this.#sideTexts.has(key)) {
      this.#shareSideText(key, this.get(key), text);
      this.#sideTexts.set(key, text);
      writeStorage(this.storage.name("draft", key), text || null, "sessionStorage");
    } else {
      this.storage.write("draft", key, text);
    }
    this.#edited(false);
  }

  /** Like `put`, for text from a composer. Call `leave` when the composer closes. */
  type(key: string, text: string): void {
    const before = this.get(key);
    const isWiped = before && before[0] !== text[0] && before.at(-1) !== text.at(-1);
    if (isWiped && (this.storage.read("draftTab", key) || this.#tab) !== this.#tab) {
      this.#sideTexts.set(key, text);
    } else if (!this.#sideTexts.has(key)) {
      this.storage.write("draftTab", key, text && this.#tab);
    }
    this.put(key, text);
  }

  /** Adds text on a new line after the draft. */
  append(key: string, added: string): void {
    this.put(key, [this.get(key), added].filter(Boolean).join("\n"));
  }

  update(key: string, change: DraftDetails): void {
    this.#writeDetails(key, { ...this.details(key), ...change });
    this.#edited(false);
  }

  /** Removes sent text and its options, unless the user has written something else meanwhile. */
  sent(key: string, text: string): void {
    if (text.includes(sanitizeText(this.get(key)).trim())) {
      this.put(key, "");
      this.update(key, NO_OPTIONS);
    }
    this.#edited(true);
  }

  discard(key: string): void {
    this.replace(key, "", {});
    this.#edited(true);
  }

  /** Replaces a draft without calling `onEdit`. */
  replace(key: string, text: string, details: DraftDetails): void {
    this.storage.write("draft", key, text);
    this.storage.write("draftTab", key, "");
    this.#writeDetails(key, details);
    this.#changed();
  }

  /** The replaced texts of a draft, oldest first. They stay in this browser. */
  replaced(key: string): readonly ReplacedText[] {
    return this.storage.readList("draftReplaced", key);
  }

  setReplaced(key: string, texts: readonly ReplacedText[]): void {
    this.storage.writeList("draftReplaced", key, texts);
    this.#changed();
  }

  discardReplaced(key: string, text: string): void {
    this.setReplaced(
      key,
      this.replaced(key).filter((other) => other.text !== text),
    );
  }

  /** Appends the newest replaced text to its draft. Returns false if there is none. */
  restoreReplaced(key: string): boolean {
    const last = this.replaced(key).findLast(({ isUnsent }) => isUnsent);
    if (last) {
      this.append(key, last.text);
      this.discardReplaced(key, last.text);
    }
    return !!last;
  }

  /** Adds the side texts of all tabs to their drafts, so that they can be saved before sign-out. */
  joinSideTexts(): void {
    for (const key of this.storage.keys()) {
      for (const side of this.storage.readList<string>("draftSides", key)) {
        this.leave(key);
        if (!this.get(key).includes(side)) {
          this.append(key, side);
        }
      }
    }
  }

  /** Ends the writing of a draft in this tab. */
  leave(key: string): void {
    const name = this.storage.name("draft", key);
    const side = this.#sideTexts.get(key) ?? readStorage(name, "sessionStorage") ?? "";
    this.#sideTexts.delete(key);
    this.#shareSideText(key, side, "");
    if (!this.get(key).includes(side)) {
      if (side.includes(this.get(key)) || parseDraftKey(key).isEdit) {
        this.put(key, side);
      } else {
        this.append(key, side);
      }
    }
    writeStorage(name, null, "sessionStorage");
    if (this.storage.read("draftTab", key) === this.#tab) {
      this.storage.write("draftTab", key, "");
    }
    this.#edited(true);
  }

  /** Recovers this tab's texts and listens to other tabs. Returns a function that stops listening. */
  listen(): () => void {
    const prefix = this.storage.name("draft");
    const leaveAll = () => {
      const sides = storageKeys(prefix, "sessionStorage").map((name) => name.slice(prefix.length));
      const written = this.storage.keys().filter((key) => this.storage.read("draftTab", key));
      for (const key of [...sides, ...written]) {
        this.leave(key);
      }
    };
    const received = ({ key }: StorageEvent) =>
      key === this.#signOutSignal ? this.#forget() : this.#changed();
    leaveAll();
    addEventListener("storage", received);
    addEventListener("pagehide", leaveAll);
    return () => {
      removeEventListener("storage", received);
      removeEventListener("pagehide", leaveAll);
    };
  }

  /** Deletes the user's drafts in all tabs, on sign-out. The server keeps its copies. */
  clear(): void {
    writeStorage(this.#signOutSignal, "");
    writeStorage(this.#signOutSignal, null);
    this.#forget();
  }

  #shareSideText(key: string, before: string, text: string): void {
    const others = this.storage.readList("draftSides", key).filter((side) => side !== before);
    this.storage.writeList("draftSides", key, [...others, text].filter(Boolean));
  }

  #forget(): void {
    this.isCleared = true;
    this.#sideTexts.clear();
    this.storage.clear();
    clearStorage(this.storage.name("draft"), "sessionStorage");
    this.#changed();
  }

  #writeDetails(key: string, details: DraftDetails): void {
    const used = Object.entries(details).filter(([, value]) => value && value.length !== 0);
    const json = used.length > 0 ? JSON.stringify(Object.fromEntries(used)) : "";
    this.storage.write("draftDetails", key, json);
  }

  #edited(isFinal: boolean): void {
    this.#changed();
    this.onEdit?.(isFinal);
  }

  #changed(): void {
    for (const listener of this.#listeners) {
      listener();
    }
  }
}
