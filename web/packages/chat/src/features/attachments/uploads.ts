import { type Attachment, type KodamaClient, randomUuid } from "@kodama/client";
import { plainName } from "@kodama/ui";
import { clearStorage, readStorage, writeStorage } from "@kodama/ui/browser";
import { currentTranslator } from "@kodama/ui/i18n";
import { createStore } from "zustand";
import type { Drafts } from "../drafts/drafts";
import {
  attachmentsOf,
  messageOfUpload,
  type QueuedMessage,
  type QueuedMessages,
} from "./queuedMessages";
import {
  composerFiles,
  MAX_FILES,
  type Upload,
  type UploadBatch,
  withoutUploads,
} from "./uploadBatch";
import { failureOf, retryDelayOf, retryReasonOf } from "./uploadErrors";
import type { StoredMessage, UploadStorage } from "./uploadStorage";

const EMPTY: readonly Upload[] = [];

/** The dependencies needed to send files and messages. */
export interface UploadContext {
  readonly client: KodamaClient;
  readonly drafts: Drafts;
  readonly queued: QueuedMessages;
  notify(text: string): void;
}

/** Older uploads are sent again, because the server deletes unattached files after a day. */
const MAX_ATTACHMENT_AGE_MS = 20 * 3_600_000;

/**
 * Manages file uploads. They continue while the user navigates and are retried while offline. They
 * resume after a reload if there was enough storage to persist them.
 */
export class Uploads {
  readonly batches = createStore<ReadonlyMap<string, UploadBatch>>(() => new Map());
  readonly #context: UploadContext;
  readonly #inFlight = new Map<string, AbortController>();
  #storage: Promise<UploadStorage | undefined> | undefined;
  #written: Promise<unknown> = Promise.resolve();
  #resumed: Promise<readonly string[] | undefined> | undefined;

  constructor(context: UploadContext) {
    this.#context = context;
  }

  /**
   * Starts to take over the uploads of closed tabs, once there are any. Resolves to the IDs that
   * were stored at that time.
   */
  async resume(): Promise<ReadonlySet<string>> {
    if (readStorage(this.#markerKey) !== null) {
      this.#resumed ??= this.#write(async (storage) => {
        const ids = await storage.adopt({
          hasRoom: (draftKey, id) => this.#isQueued(id) || !this.#hasDraftUploads(draftKey),
          take: (draftKey, batch, message) => this.#adopt(draftKey, batch, message),
        });
        if (ids.length === 0 && this.batches.getState().size === 0) {
          clearStorage(this.#markerKey);
        }
        return ids;
      });
    }
    return new Set(await this.#resumed);
  }

  /** Resolves when the changes so far are persisted. */
  get saved(): Promise<unknown> {
    return this.#written;
  }

  /** Stops all uploads. Persisted ones resume on the next page load. */
  async close(): Promise<void> {
    this.#stop();
    await this.#written;
    (await this.#storage)?.close();
  }

  /** Counts the queued messages of all tabs, and their other files that are not uploaded yet. */
  async countUnfinished(): Promise<number> {
    const stored = readStorage(this.#markerKey) && (await this.#write((storage) => storage.list()));
    const own = [...this.batches.getState().values()].flatMap(({ uploads }) => uploads);
    const files = [...(stored || []), ...own].flatMap(({ id, attachment }) =>
      attachment || this.#isQueued(id) ? [] : id,
    );
    const messages = this.#context.queued.all.filter(({ state }) => state !== "sent");
    return new Set(files).size + messages.length;
  }

  /** Stops all uploads and deletes the persisted ones, on sign-out. */
  async clear(): Promise<void> {
    this.#stop();
    this.batches.setState(new Map(), true);
    if (readStorage(this.#markerKey) !== null) {
      await this.#write((storage) => storage.clear());
      clearStorage(this.#markerKey);
    }
  }

  /** Returns false if some files exceeded the per-message limit. */
  add(draftKey: string, roomId: string, files: readonly File[], limit = MAX_FILES): boolean {
    if (this.#context.drafts.isCleared) {
      return true; // A recording that the sign-out has ended must not be stored.
    }
    const uploads = this.inComposer(draftKey);
    const taken = files.slice(0, Math.max(0, limit - uploads.length));
    for (const file of taken) {
      const upload: Upload = { id: randomUuid(), file, sentBytes: 0 };
      this.#change(draftKey, (batch) => ({
        ...(batch ?? { roomId }),
        uploads: [...(batch?.uploads ?? EMPTY), upload],
      }));
      void this.#persist(draftKey, roomId, upload);
      void this.#send(draftKey, upload);
    }
    return taken.length === files.length;
  }

  remove(draftKey: string, { id, upload, attachment }: Upload): void {
    this.#inFlight.get(id)?.abort();
    this.#change(draftKey, (batch) => batch && withoutUploads(batch, [id]));
    void this.#write((storage) => storage.remove([id]));
    if (attachment) {
      this.#removeFromDraft(draftKey, [attachment]);
      // If the request fails, the server deletes the file when it expires.
      this.#context.client.api.files.remove(attachment.fileId).catch(() => undefined);
    } else if (upload) {
      this.#context.client.api.files.giveUp(upload).catch(() => undefined);
    }
  }

  inComposer(draftKey: string): readonly Upload[] {
    const { drafts, queued } = this.#context;
    const batch = this.batches.getState().get(draftKey);
    return composerFiles(batch, queued.all, drafts.details(draftKey).files);
  }

  /** Returns an upload of this tab. */
  find(draftKey: string, id: string): Upload | undefined {
    return this.#own(draftKey).find((upload) => upload.id === id);
  }

  /** Moves the composer's files to a new queued message. */
  queue(message: Omit<QueuedMessage, "files" | "order">): void {
    const files = this.inComposer(message.draftKey).map(({ id, file, attachment }) => ({
      id,
      name: file.name,
      attachment,
    }));
    this.#context.queued.append({ ...message, files });
    this.#removeFromDraft(message.draftKey, attachmentsOf(files));
  }

  /** Starts a failed upload again. */
  retry(draftKey: string, id: string): void {
    const { file, failure } = this.find(draftKey, id) ?? {};
    if (file && failure && failure !== "lost") {
      this.#sendAgain(draftKey, { id, file, sentBytes: 0 });
    }
  }

  /** Takes files out of the composer after their message was sent or scheduled. */
  release(draftKey: string, sent: readonly Upload[]): void {
    this.forget(draftKey, sent);
    this.#removeFromDraft(draftKey, attachmentsOf(sent));
  }

  /** Deletes this browser's copies of sent files. */
  forget(draftKey: string, sent: readonly Pick<Upload, "id">[]): void {
    const ids = sent.map(({ id }) => id);
    ids.forEach((id) => void this.#inFlight.get(id)?.abort());
    this.#change(draftKey, (batch) => batch && withoutUploads(batch, ids));
    void this.#write(async (storage) => {
      await this.#context.client.kept(); // persist the message before deleting its files
      await storage.remove(ids);
    });
  }

  /** Drops the uploads that another tab or device has sent or removed. */
  dropRemoved(): void {
    for (const [draftKey, { uploads }] of this.batches.getState()) {
      const { files } = this.#context.drafts.details(draftKey);
      const removed = uploads.filter(
        ({ id, isInDraft, attachment }) =>
          isInDraft &&
          !this.#isQueued(id) &&
          !files?.some(({ fileId }) => fileId === attachment?.fileId),
      );
      if (removed.length > 0) {
        this.release(draftKey, removed);
      }
    }
  }

  #own(draftKey: string): readonly Upload[] {
    return this.batches.getState().get(draftKey)?.uploads ?? EMPTY;
  }

  #isQueued(id: string): boolean {
    return messageOfUpload(this.#context.queued.all, id) !== undefined;
  }

  #hasDraftUploads(draftKey: string): boolean {
    return this.#own(draftKey).some(({ id }) => !this.#isQueued(id));
  }

  #removeFromDraft(draftKey: string, removed: readonly Attachment[]): void {
    const { drafts } = this.#context;
    const { files = [] } = drafts.details(draftKey);
    const kept = files.filter(({ fileId }) => !removed.some((file) => file.fileId === fileId));
    drafts.update(draftKey, { files: kept });
  }

  #addToDraft(draftKey: string, id: string): void {
    if (!this.#isQueued(id)) {
      // In the order of selection, not of completion.
      this.#context.drafts.update(draftKey, { files: attachmentsOf(this.inComposer(draftKey)) });
    }
    this.#update(draftKey, id, { isInDraft: true });
    void this.#write((storage) => storage.update(id, { isInDraft: true }));
  }

  get #markerKey(): string {
    return `kodama.files.${this.#context.client.userId}`;
  }

  #stop(): void {
    for (const end of this.#inFlight.values()) {
      end.abort();
    }
  }

  /** Runs storage operations in order. Resolves to undefined if storage is unavailable. */
  #write<T>(work: (storage: UploadStorage) => Promise<T>): Promise<T | undefined> {
    const written = this.#written.then(async () => {
      try {
        const { openUploadStorage } = await import("./uploadStorage");
        this.#storage ??= openUploadStorage(this.#context.client.userId);
        const storage = await this.#storage;
        return storage && (await work(storage));
      } catch {
        return undefined; // The upload continues without being persisted.
      }
    });
    this.#written = written;
    return written;
  }

  async #persist(draftKey: string, roomId: string, { id, file }: Upload): Promise<void> {
    writeStorage(this.#markerKey, "1");
    const isStored = await this.#write((storage) =>
      storage.add({ id, place: draftKey, roomId }, file),
    );
    if (!isStored) {
      this.#update(draftKey, id, { isMemoryOnly: true });
    }
  }

  #adopt(draftKey: string, { roomId, uploads }: UploadBatch, message?: StoredMessage): void {
    this.#change(draftKey, () => ({ roomId, uploads: [...this.#own(draftKey), ...uploads] }));
    this.dropRemoved();
    for (const upload of uploads) {
      if (!upload.attachment && !upload.failure) {
        void this.#send(draftKey, upload);
      } else if (upload.attachment && !upload.isInDraft) {
        this.#addToDraft(draftKey, upload.id);
      }
    }
    if (message) {
      const { clientId, content, options, count } = message;
      const state = count === uploads.length ? "waiting" : "failed";
      this.queue({ clientId, draftKey, content, options, state });
      this.#context.drafts.sent(draftKey, content);
    }
  }

  #change(
    draftKey: string,
    next: (batch: UploadBatch | undefined) => UploadBatch | undefined,
  ): void {
    this.batches.setState((batches) => {
      const changed = new Map(batches);
      const batch = next(batches.get(draftKey));
      if (batch && batch.uploads.length > 0) {
        changed.set(draftKey, batch);
      } else {
        changed.delete(draftKey);
      }
      return changed;
    }, true);
  }

  #update(draftKey: string, id: string, change: Partial<Upload>): void {
    this.#change(
      draftKey,
      (batch) =>
        batch && {
          ...batch,
          uploads: batch.uploads.map((upload) =>
            upload.id === id ? { ...upload, ...change } : upload,
          ),
        },
    );
  }

  /** Uploads the files again that the server may have deleted. */
  renew(draftKey: string): void {
    const old = Date.now() - MAX_ATTACHMENT_AGE_MS;
    for (const { id, file, attachment, arrivedAtMs = old } of this.#own(draftKey)) {
      if (
        attachment &&
        file.size > 0 && // The content may not have survived a reload.
        arrivedAtMs < old &&
        !this.#context.drafts.isSavedFile(draftKey, attachment.fileId)
      ) {
        this.#sendAgain(draftKey, { id, file, sentBytes: 0 });
        void this.#write((storage) => storage.update(id, { isInDraft: false }));
        this.#removeFromDraft(draftKey, [attachment]);
      }
    }
  }

  #sendAgain(draftKey: string, upload: Upload): void {
    this.#change(
      draftKey,
      (batch) =>
        batch && {
          ...batch,
          uploads: batch.uploads.map((item) => (item.id === upload.id ? upload : item)),
        },
    );
    void this.#send(draftKey, upload);
  }

  async #send(draftKey: string, { id, file, upload }: Upload): Promise<void> {
    const end = new AbortController();
    this.#inFlight.set(id, end);
    let known = upload;
    const note = (change: Pick<Upload, "upload" | "attachment" | "arrivedAtMs">) => {
      this.#update(draftKey, id, change);
      void this.#write((storage) => storage.update(id, change));
    };
    while (!end.signal.aborted) {
      try {
        const { roomId = "" } = this.batches.getState().get(draftKey) ?? {};
        const attachment = await this.#context.client.api.files.send(roomId, file, {
          name: file.name,
          signal: end.signal,
          upload: known,
          onUpload: (started) => {
            known = started;
            note({ upload: started });
          },
          onProgress: (sentBytes) => this.#update(draftKey, id, { sentBytes }),
        });
        this.#update(draftKey, id, { sentBytes: file.size });
        note({ attachment, arrivedAtMs: Date.now() });
        this.#addToDraft(draftKey, id);
        break;
      } catch (error) {
        const waitMs = await retryDelayOf(error);
        if (end.signal.aborted) {
          break;
        }
        if (waitMs === undefined) {
          this.#fail(draftKey, id, error);
          break;
        }
        this.#update(draftKey, id, retryReasonOf(error));
        await new Promise((resolve) => setTimeout(resolve, waitMs));
      }
    }
    this.#inFlight.delete(id);
  }

  #fail(draftKey: string, id: string, error: unknown): void {
    const upload = this.find(draftKey, id);
    if (upload && error instanceof DOMException) {
      // A folder, or a file that was deleted or changed. The message is sent without it.
      this.remove(draftKey, upload);
      this.#context.queued.removeFile(id);
      const name = plainName(upload.file.name);
      this.#context.notify(currentTranslator()("composer.file.unreadable", { name }));
    } else {
      this.#update(draftKey, id, failureOf(error));
    }
  }
}
