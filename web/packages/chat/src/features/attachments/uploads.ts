import { type Attachment, type KodamaClient, OutboxFullError, randomUuid } from "@kodama/client";
import { clearStorage, readStorage, writeStorage } from "@kodama/ui/browser";
import { currentTranslator } from "@kodama/ui/i18n";
import { createStore } from "zustand";
import { parseDraftKey } from "../drafts/draftKey";
import type { Drafts } from "../drafts/drafts";
import {
  MAX_FILES,
  type PendingMessage,
  type Upload,
  type UploadBatch,
  withDraftFiles,
} from "./uploadBatch";
import { failureOf, retryDelayOf, retryReasonOf } from "./uploadErrors";
import type { UploadStorage } from "./uploadStorage";

const EMPTY: readonly Upload[] = [];

/** The dependencies needed to send files and messages. */
export interface UploadContext {
  readonly client: KodamaClient;
  readonly drafts: Drafts;
  notify(text: string): void;
}

/** Older uploads are sent again, because the server deletes unattached files after a day. */
const MAX_ATTACHMENT_AGE_MS = 20 * 3_600_000;

/**
 * Manages file uploads and the messages that wait for them. Uploads continue while the user
 * navigates and are retried while offline. They resume after a reload if there was enough storage
 * to persist them.
 */
export class Uploads {
  readonly batches = createStore<ReadonlyMap<string, UploadBatch>>(() => new Map());
  readonly #context: UploadContext;
  readonly #inFlight = new Map<string, AbortController>();
  #storage: Promise<UploadStorage | undefined> | undefined;
  #written: Promise<unknown> = Promise.resolve();

  constructor(context: UploadContext) {
    this.#context = context;
  }

  /** Resumes the uploads left by earlier pages. */
  resume(): void {
    if (readStorage(this.#markerKey) !== null) {
      void this.#write(async (storage) => {
        const hasAny = await storage.adopt({
          hasRoom: (draftKey, content) => this.#hasRoom(draftKey, content),
          take: (draftKey, batch) => this.#adopt(draftKey, batch),
        });
        if (!hasAny) {
          clearStorage(this.#markerKey);
        }
      });
    }
  }

  /** Stops all uploads. Persisted ones resume on the next page load. */
  async close(): Promise<void> {
    this.#stop();
    await this.#written;
    (await this.#storage)?.close();
  }

  /** Counts the files of all tabs that are not uploaded yet. */
  async countUnfinished(): Promise<number> {
    const stored = readStorage(this.#markerKey) && (await this.#write((storage) => storage.list()));
    const own = [...this.batches.getState().values()].flatMap(({ uploads }) => uploads);
    return new Set(
      [...(stored || []), ...own].flatMap(({ id, attachment }) => (attachment ? [] : id)),
    ).size;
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
    const uploads = this.#all(draftKey);
    const taken = files.slice(0, Math.max(0, limit - uploads.length));
    this.post(draftKey, undefined);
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
    this.post(draftKey, undefined);
    this.#change(
      draftKey,
      (batch) => batch && { ...batch, uploads: batch.uploads.filter((upload) => upload.id !== id) },
    );
    void this.#write((storage) => storage.remove([id]));
    if (attachment) {
      this.#removeFromDraft(draftKey, [attachment]);
      // If the request fails, the server deletes the file when it expires.
      this.#context.client.api.files.remove(attachment.fileId).catch(() => undefined);
    } else if (upload) {
      this.#context.client.api.files.giveUp(upload).catch(() => undefined);
    }
  }

  /**
   * Queues a message to be sent once its files are uploaded. Undefined cancels it, because the user
   * is editing again.
   */
  post(draftKey: string, message: Pick<PendingMessage, "content" | "options"> | undefined): void {
    const before = this.batches.getState().get(draftKey);
    if (before && (message || before.message)) {
      const count = before.uploads.length;
      const posted = message && { ...message, count, clientId: randomUuid() };
      this.#change(draftKey, () => ({ ...before, message: posted }));
      void this.#write((storage) => storage.saveMessage(draftKey, posted));
      this.#deliver(draftKey);
    } else if (message) {
      // All files were uploaded elsewhere.
      const { files = [] } = this.#context.drafts.details(draftKey);
      const posted = { ...message, count: 0, clientId: randomUuid() };
      this.#sendMessage(draftKey, parseDraftKey(draftKey).roomId, posted, files);
    }
  }

  /** Takes files out of the composer after their message was sent or scheduled. */
  release(draftKey: string, sent = this.#all(draftKey)): void {
    const ids = sent.map(({ id }) => id);
    this.#change(
      draftKey,
      (batch) =>
        batch && {
          roomId: batch.roomId,
          uploads: batch.uploads.filter(({ id }) => !ids.includes(id)),
        },
    );
    this.#removeFromDraft(
      draftKey,
      sent.map(({ attachment }) => attachment),
    );
    void this.#write(async (storage) => {
      await this.#context.client.kept(); // persist the message before deleting its files
      await storage.saveMessage(draftKey, undefined);
      await storage.remove(ids);
    });
  }

  /** Drops the uploads that another tab or device has sent or removed. */
  dropRemoved(): void {
    for (const [draftKey, { uploads }] of this.batches.getState()) {
      const { files } = this.#context.drafts.details(draftKey);
      const removed = uploads.filter(
        ({ isInDraft, attachment }) =>
          isInDraft && !files?.some(({ fileId }) => fileId === attachment?.fileId),
      );
      if (removed.length > 0) {
        this.release(draftKey, removed);
      }
    }
  }

  #all(draftKey: string): readonly Upload[] {
    const { files } = this.#context.drafts.details(draftKey);
    return withDraftFiles(this.batches.getState().get(draftKey)?.uploads, files);
  }

  #removeFromDraft(draftKey: string, removed: readonly (Attachment | undefined)[]): void {
    const { drafts } = this.#context;
    const { files = [] } = drafts.details(draftKey);
    const kept = files.filter(({ fileId }) => !removed.some((file) => file?.fileId === fileId));
    drafts.update(draftKey, { files: kept });
  }

  #addToDraft(draftKey: string, id: string): void {
    // In the order of selection, not of completion.
    const files = this.#all(draftKey).flatMap(({ attachment }) => attachment ?? []);
    this.#context.drafts.update(draftKey, { files });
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
      this.#storage ??= import("./uploadStorage").then(({ openUploadStorage }) =>
        openUploadStorage(this.#context.client.userId),
      );
      try {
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

  /** False if the composer already has files or a different draft. */
  #hasRoom(draftKey: string, content: string | undefined): boolean {
    const draft = this.#context.drafts.get(draftKey).trim();
    return (
      !this.batches.getState().has(draftKey) &&
      (draft === "" || !content || draft === content.trim())
    );
  }

  #adopt(draftKey: string, batch: UploadBatch): void {
    const here = this.batches.getState().get(draftKey);
    const { uploads } = batch;
    const isWhole = !here && batch.message?.count === uploads.length;
    this.#change(draftKey, () => ({
      ...batch,
      uploads: [...(here?.uploads ?? EMPTY), ...uploads],
      // Do not send automatically if a file was lost or the user has since added others.
      message: isWhole ? batch.message : undefined,
    }));
    if (!isWhole) {
      void this.#write((storage) => storage.saveMessage(draftKey, undefined));
    }
    this.dropRemoved();
    for (const upload of uploads) {
      if (!upload.attachment) {
        void this.#send(draftKey, upload);
      } else if (!upload.isInDraft) {
        this.#addToDraft(draftKey, upload.id);
      }
    }
    this.#deliver(draftKey);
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
    for (const { id, file, attachment, arrivedAtMs = old } of this.#all(draftKey)) {
      if (
        attachment &&
        arrivedAtMs < old &&
        !this.#context.drafts.isSavedFile(draftKey, attachment.fileId)
      ) {
        this.#sendAgain(draftKey, { id, file, sentBytes: 0 });
        void this.#write((storage) => storage.update(id, { isInDraft: false }));
        this.#removeFromDraft(draftKey, [attachment]);
      }
    }
  }

  /** Sends the message if all its files are uploaded. */
  #deliver(draftKey: string): void {
    this.renew(draftKey);
    const batch = this.batches.getState().get(draftKey);
    const all = this.#all(draftKey);
    const files = all.flatMap(({ attachment }) => attachment ?? []);
    if (batch?.message && files.length === all.length) {
      this.#sendMessage(draftKey, batch.roomId, batch.message, files);
    }
  }

  #sendMessage(
    draftKey: string,
    roomId: string,
    message: PendingMessage,
    files: readonly Attachment[],
  ): void {
    const { client, drafts } = this.#context;
    const { content, options, clientId } = message;
    try {
      client.send(roomId, content, { ...options, clientId, files });
    } catch (error) {
      this.post(draftKey, undefined);
      if (error instanceof OutboxFullError) {
        this.#context.notify(currentTranslator()("composer.full"));
        return; // The draft is kept.
      }
      throw error;
    }
    this.release(draftKey);
    drafts.sent(draftKey, content);
  }

  /** Uploads a file again after it has expired on the server. */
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
        this.#deliver(draftKey);
        break;
      } catch (error) {
        const waitMs = await retryDelayOf(error);
        if (end.signal.aborted) {
          break;
        }
        if (waitMs === undefined) {
          this.#fail(draftKey, id, file, error);
          break;
        }
        this.#update(draftKey, id, retryReasonOf(error));
        await new Promise((resolve) => setTimeout(resolve, waitMs));
      }
    }
    this.#inFlight.delete(id);
  }

  #fail(draftKey: string, id: string, file: File, error: unknown): void {
    const batch = this.batches.getState().get(draftKey);
    const upload = batch?.uploads.find((upload) => upload.id === id);
    if (!batch || !upload) {
      return;
    }
    const { roomId, message } = batch;
    const notify = (key: "composer.file.unreadable" | "composer.file.stuck") => {
      const name = file.name.replace(/\p{Bidi_C}/gu, "");
      this.#context.notify(currentTranslator()(key, { name }));
    };
    if (error instanceof DOMException) {
      // A folder, or a file that was deleted or changed. The message is sent without it.
      this.remove(draftKey, upload);
      notify("composer.file.unreadable");
      if (this.#all(draftKey).length > 0) {
        this.post(draftKey, message);
      } else if (message?.content) {
        this.#sendMessage(draftKey, roomId, message, []);
      }
      return;
    }
    this.#update(draftKey, id, failureOf(error));
    if (message) {
      this.post(draftKey, undefined);
      notify("composer.file.stuck");
    }
  }
}
