import type { Attachment, SendOptions } from "@kodama/client";
import { createStore } from "zustand";
import type { DraftStorage } from "../drafts/draftStorage";

const PART = "queuedMessage";

export interface QueuedFile {
  /** The ID of its `Upload`, which only one tab has. */
  readonly id: string;
  readonly name: string;
  readonly attachment?: Attachment | undefined;
}

/** A submitted message that waits for its uploads, or for an earlier message that does. */
export interface QueuedMessage {
  /** Prevents a duplicate if another tab or a reloaded page sends the same message. */
  readonly clientId: string;
  readonly draftKey: string;
  readonly content: string;
  readonly options: SendOptions;
  readonly files: readonly QueuedFile[];
  readonly order: number;
  /** `sent` lasts until the client's outbox has persisted the message. */
  readonly state: "waiting" | "failed" | "sent";
}

/**
 * The queued messages of all tabs. They are in `localStorage` because that is synchronous: a text
 * is stored here before it leaves its draft.
 */
export class QueuedMessages {
  /** In the order of submission. */
  readonly store = createStore<readonly QueuedMessage[]>(() => []);
  readonly #storage: DraftStorage;

  constructor(storage: DraftStorage) {
    this.#storage = storage;
    this.reload();
  }

  get all(): readonly QueuedMessage[] {
    return this.store.getState();
  }

  /** Adds a message at the end, or moves it there. */
  append(message: Omit<QueuedMessage, "order">): void {
    this.put({ ...message, order: Math.max(Date.now(), (this.all.at(-1)?.order ?? 0) + 1) });
  }

  put(message: QueuedMessage): void {
    this.#storage.write(PART, message.clientId, JSON.stringify(message));
    this.reload();
  }

  remove(clientId: string): void {
    this.#storage.write(PART, clientId, "");
    this.reload();
  }

  /** Removes a file from its message, and the message if nothing else is left. */
  removeFile(uploadId: string): void {
    const message = messageOfUpload(this.all, uploadId);
    const files = message?.files.filter(({ id }) => id !== uploadId) ?? [];
    if (message && (message.content || files.length > 0)) {
      this.put({ ...message, files });
    } else if (message) {
      this.remove(message.clientId);
    }
  }

  /** Whether another tab's change concerns these messages. */
  isChangedBy({ key }: StorageEvent): boolean {
    return key?.startsWith(this.#storage.name(PART)) ?? true;
  }

  reload(): void {
    const messages = this.#storage
      .keysOf(PART)
      .map((key) => this.#storage.readJson<QueuedMessage>(PART, key))
      .filter((message): message is QueuedMessage => message.files !== undefined)
      .sort((a, b) => a.order - b.order || a.clientId.localeCompare(b.clientId));
    this.store.setState(messages, true);
  }
}

export function messageOfUpload(messages: readonly QueuedMessage[], uploadId: string) {
  return messages.find(({ files }) => files.some(({ id }) => id === uploadId));
}

/** Returns the finished uploads among the files. */
export function attachmentsOf(files: readonly Pick<QueuedFile, "attachment">[]): Attachment[] {
  return files.flatMap(({ attachment }) => attachment ?? []);
}

/** The text to recover from a message, with the options of its poll. */
export function textOf(content: string, { poll }: Pick<SendOptions, "poll">): string {
  return [content, ...(poll?.options ?? [])].join("\n- ");
}
