import {
  type Attachment,
  type KodamaClient,
  NetworkError,
  OutboxFullError,
  ProblemError,
  randomUuid,
} from "@kodama/client";
import { createStore } from "zustand";
import { clearStorage, readStorage, writeStorage } from "../../browser/storage";
import type { ChatStore } from "../../chat/store/store";
import { currentTranslator } from "../../i18n/i18n";
import type { Drafts } from "../drafts/drafts";
import { setQuote } from "../drafts/quoting";
import type { PendingMessage, Upload, UploadBatch } from "./uploadBatch";
import type { UploadStorage } from "./uploadStorage";

/** As many as one message has. */
export const MAX_FILES = 10;

const RETRY_DELAY_MS = 3_000;
const EMPTY: readonly Upload[] = [];

/** What files and messages are sent with. */
export interface UploadContext {
  readonly client: KodamaClient;
  readonly store: ChatStore;
  readonly drafts: Drafts;
  notify(text: string): void;
}

/** After a day without a message the server forgets a file. */
const MAX_ATTACHMENT_AGE_MS = 20 * 3_600_000;

/**
 * The files that somebody adds to what they write, and the messages that wait for them. They go wherever
 * in the page the person is, and again while there is no connection; what a reload interrupts goes on
 * after it, as far as there is room to keep it.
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

  /** Goes on with what earlier pages left. */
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

  /** Stops; what is kept goes on with the next page. */
  async close(): Promise<void> {
    this.#stop();
    await this.#written;
    (await this.#storage)?.close();
  }

  /** Stops, and keeps nothing. For signing out. */
  async clear(): Promise<void> {
    this.#stop();
    this.batches.setState(new Map(), true);
    if (readStorage(this.#markerKey) !== null) {
      await this.#write((storage) => storage.clear());
      clearStorage(this.#markerKey);
    }
  }

  /** Says whether there was room for all of them. */
  add(draftKey: string, roomId: string, files: readonly File[]): boolean {
    const uploads = this.batches.getState().get(draftKey)?.uploads ?? EMPTY;
    const taken = files.slice(0, Math.max(0, MAX_FILES - uploads.length));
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
      // Without an answer the server forgets it by itself.
      this.#context.client.api.files.remove(attachment.fileId).catch(() => undefined);
    } else if (upload) {
      this.#context.client.api.files.giveUp(upload).catch(() => undefined);
    }
  }

  /** Sends a message as soon as its files have arrived; undefined: not yet, somebody writes on. */
  post(draftKey: string, message: Pick<PendingMessage, "content" | "options"> | undefined): void {
    const before = this.batches.getState().get(draftKey);
    if (before && (message || before.message)) {
      const count = before.uploads.length;
      const posted = message && { ...message, count, clientId: randomUuid() };
      this.#change(draftKey, () => ({ ...before, message: posted }));
      void this.#write((storage) => storage.saveMessage(draftKey, posted));
      this.#deliver(draftKey);
    }
  }

  /** A message has them. */
  #sent(draftKey: string): void {
    const batch = this.batches.getState().get(draftKey);
    this.#change(draftKey, () => undefined);
    const ids = batch?.uploads.map(({ id }) => id) ?? [];
    void this.#write(async (storage) => {
      await this.#context.client.kept(); // the message, before its files are let go
      await storage.saveMessage(draftKey, undefined);
      await storage.remove(ids);
    });
  }

  get #markerKey(): string {
    return `kodama.files.${this.#context.client.userId}`;
  }

  #stop(): void {
    for (const end of this.#inFlight.values()) {
      end.abort();
    }
  }

  /** One after the other; undefined where nothing can be kept. */
  #write<T>(work: (storage: UploadStorage) => Promise<T>): Promise<T | undefined> {
    const written = this.#written.then(async () => {
      this.#storage ??= import("./uploadStorage").then(({ openUploadStorage }) =>
        openUploadStorage(this.#context.client.userId),
      );
      try {
        const storage = await this.#storage;
        return storage && (await work(storage));
      } catch {
        return undefined; // It goes on its way all the same, only unkept.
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

  /** Not where somebody writes something else here, or where other files are. */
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
      // It does not go by itself where a file was lost, or where somebody has begun to write meanwhile.
      message: isWhole ? batch.message : undefined,
    }));
    if (!isWhole) {
      void this.#write((storage) => storage.saveMessage(draftKey, undefined));
    }
    for (const upload of uploads) {
      if (!upload.attachment) {
        void this.#send(draftKey, upload);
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

  /** The message goes when all of its files are there. */
  #deliver(draftKey: string): void {
    const old = Date.now() - MAX_ATTACHMENT_AGE_MS;
    for (const { id, file, arrivedAtMs = old } of this.batches.getState().get(draftKey)?.uploads ??
      []) {
      if (arrivedAtMs < old) {
        this.#sendAgain(draftKey, { id, file, sentBytes: 0 });
      }
    }
    const batch = this.batches.getState().get(draftKey);
    const files = batch?.uploads.flatMap(({ attachment }) => attachment ?? []) ?? [];
    if (batch?.message && files.length === batch.uploads.length) {
      this.#sendMessage(draftKey, batch.roomId, batch.message, files);
    }
  }

  #sendMessage(
    draftKey: string,
    roomId: string,
    message: PendingMessage,
    files: readonly Attachment[],
  ): void {
    const { client, drafts, store } = this.#context;
    const { content, options, clientId } = message;
    try {
      client.send(roomId, content, { ...options, clientId, files });
    } catch (error) {
      this.post(draftKey, undefined);
      if (error instanceof OutboxFullError) {
        this.#context.notify(currentTranslator()("composer.full"));
        return; // What was written stays there.
      }
      throw error;
    }
    setQuote(store, draftKey, null);
    this.#sent(draftKey);
    drafts.discard(draftKey, content);
  }

  /** The server has forgotten it. */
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
        this.#deliver(draftKey);
        break;
      } catch (error) {
        const waitMs = retryDelayOf(error);
        if (end.signal.aborted) {
          break;
        }
        if (waitMs === undefined) {
          this.#fail(draftKey, id, file, error);
          break;
        }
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
    const { roomId, message, uploads } = batch;
    const notify = (reason: "unreadable" | "stuck") => {
      const name = file.name.replace(/\p{Bidi_C}/gu, "");
      this.#context.notify(currentTranslator()(`composer.file.${reason}`, { name }));
    };
    if (error instanceof DOMException) {
      // A folder, or a file that was deleted or changed. The message is sent without it.
      this.remove(draftKey, upload);
      notify("unreadable");
      if (uploads.length > 1) {
        this.post(draftKey, message);
      } else if (message?.content) {
        this.#sendMessage(draftKey, roomId, message, []);
      }
      return;
    }
    this.#update(draftKey, id, failureOf(error));
    if (message) {
      this.post(draftKey, undefined);
      notify("stuck");
    }
  }
}

function failureOf(error: unknown): Partial<Upload> {
  if (error instanceof ProblemError && error.status === 413) {
    return error.quota ? { failure: "full", quota: error.quota } : { failure: "tooLarge" };
  }
  return { failure: "refused" };
}

/** How long until it may arrive; undefined when it never will. */
function retryDelayOf(error: unknown): number | undefined {
  if (error instanceof NetworkError) {
    return RETRY_DELAY_MS;
  }
  return error instanceof ProblemError && [408, 409, 429, 503].includes(error.status)
    ? Math.max(RETRY_DELAY_MS, error.retryAfterMs ?? 0)
    : undefined;
}
