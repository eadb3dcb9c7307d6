import {
  type Attachment,
  type KodamaClient,
  NetworkError,
  OutboxFullError,
  ProblemError,
  randomUuid,
} from "@kodama/client";
import { createStore } from "zustand";
import { forget, remember, remembered } from "../../browser/storage";
import type { ChatStore } from "../../chat/store/store";
import { translatorNow } from "../../i18n/i18n";
import type { Drafts } from "../drafts/drafts";
import { quote } from "../drafts/quoting";
import type { Letter, Parcel, Upload } from "./uploadBatch";
import type { KeptFiles } from "./uploadStorage";

/** As many as one message has. */
export const MOST_FILES = 10;

const PAUSE_MS = 3_000;
const NOTHING: readonly Upload[] = [];

/** What files and messages are sent with. */
export interface Desk {
  readonly client: KodamaClient;
  readonly store: ChatStore;
  readonly drafts: Drafts;
  notify(text: string): void;
}

/** After a day without a message the server forgets a file. */
const GOOD_MS = 20 * 3_600_000;

/**
 * The files that somebody adds to what they write, and the messages that wait for them. They go wherever
 * in the page the person is, and again while there is no connection; what a reload interrupts goes on
 * after it, as far as there is room to keep it.
 */
export class Uploads {
  readonly parcels = createStore<ReadonlyMap<string, Parcel>>(() => new Map());
  readonly #desk: Desk;
  readonly #going = new Map<string, AbortController>();
  #kept: Promise<KeptFiles | undefined> | undefined;
  #written: Promise<unknown> = Promise.resolve();

  constructor(desk: Desk) {
    this.#desk = desk;
  }

  /** Goes on with what earlier pages left. */
  resume(): void {
    if (remembered(this.#mark) !== null) {
      void this.#write(async (kept) => {
        const hasAny = await kept.adopt({
          hasRoom: (place, content) => this.#hasRoom(place, content),
          take: (place, parcel) => this.#adopt(place, parcel),
        });
        if (!hasAny) {
          forget(this.#mark);
        }
      });
    }
  }

  /** Stops; what is kept goes on with the next page. */
  async close(): Promise<void> {
    this.#stop();
    await this.#written;
    (await this.#kept)?.close();
  }

  /** Stops, and keeps nothing. For signing out. */
  async forget(): Promise<void> {
    this.#stop();
    this.parcels.setState(new Map(), true);
    if (remembered(this.#mark) !== null) {
      await this.#write((kept) => kept.clear());
      forget(this.#mark);
    }
  }

  /** Says whether there was room for all of them. */
  add(place: string, roomId: string, files: readonly File[]): boolean {
    const uploads = this.parcels.getState().get(place)?.uploads ?? NOTHING;
    const taken = files.slice(0, Math.max(0, MOST_FILES - uploads.length));
    this.post(place, undefined);
    for (const file of taken) {
      const upload: Upload = { id: randomUuid(), file, sentBytes: 0 };
      this.#change(place, (parcel) => ({
        ...(parcel ?? { roomId }),
        uploads: [...(parcel?.uploads ?? NOTHING), upload],
      }));
      void this.#keep(place, roomId, upload);
      void this.#send(place, upload);
    }
    return taken.length === files.length;
  }

  remove(place: string, { id, upload, attachment }: Upload): void {
    this.#going.get(id)?.abort();
    this.post(place, undefined);
    this.#change(
      place,
      (parcel) => parcel && { ...parcel, uploads: parcel.uploads.filter((one) => one.id !== id) },
    );
    void this.#write((kept) => kept.remove([id]));
    if (attachment) {
      // Without an answer the server forgets it by itself.
      this.#desk.client.api.files.remove(attachment.fileId).catch(() => undefined);
    } else if (upload) {
      this.#desk.client.api.files.giveUp(upload).catch(() => undefined);
    }
  }

  /** Sends a message as soon as its files have arrived; undefined: not yet, somebody writes on. */
  post(place: string, letter: Pick<Letter, "content" | "options"> | undefined): void {
    const before = this.parcels.getState().get(place);
    if (before && (letter || before.letter)) {
      const count = before.uploads.length;
      const posted = letter && { ...letter, count, clientId: randomUuid() };
      this.#change(place, () => ({ ...before, letter: posted }));
      void this.#write((kept) => kept.keepLetter(place, posted));
      this.#deliver(place);
    }
  }

  /** A message has them. */
  #sent(place: string): void {
    const parcel = this.parcels.getState().get(place);
    this.#change(place, () => undefined);
    const ids = parcel?.uploads.map(({ id }) => id) ?? [];
    void this.#write(async (kept) => {
      await this.#desk.client.kept(); // the message, before its files are let go
      await kept.keepLetter(place, undefined);
      await kept.remove(ids);
    });
  }

  get #mark(): string {
    return `kodama.files.${this.#desk.client.userId}`;
  }

  #stop(): void {
    for (const end of this.#going.values()) {
      end.abort();
    }
  }

  /** One after the other; undefined where nothing can be kept. */
  #write<T>(work: (kept: KeptFiles) => Promise<T>): Promise<T | undefined> {
    const written = this.#written.then(async () => {
      this.#kept ??= import("./uploadStorage").then(({ openKeptFiles }) =>
        openKeptFiles(this.#desk.client.userId),
      );
      try {
        const kept = await this.#kept;
        return kept && (await work(kept));
      } catch {
        return undefined; // It goes on its way all the same, only unkept.
      }
    });
    this.#written = written;
    return written;
  }

  async #keep(place: string, roomId: string, { id, file }: Upload): Promise<void> {
    remember(this.#mark, "1");
    const isKept = await this.#write((kept) => kept.add({ id, place, roomId }, file));
    if (!isKept) {
      this.#become(place, id, { isFleeting: true });
    }
  }

  /** Not where somebody writes something else here, or where other files are. */
  #hasRoom(place: string, content: string | undefined): boolean {
    const draft = this.#desk.drafts.get(place).trim();
    return (
      !this.parcels.getState().has(place) && (draft === "" || !content || draft === content.trim())
    );
  }

  #adopt(place: string, parcel: Parcel): void {
    const here = this.parcels.getState().get(place);
    const { uploads } = parcel;
    const isWhole = !here && parcel.letter?.count === uploads.length;
    this.#change(place, () => ({
      ...parcel,
      uploads: [...(here?.uploads ?? NOTHING), ...uploads],
      // It does not go by itself where a file was lost, or where somebody has begun to write meanwhile.
      letter: isWhole ? parcel.letter : undefined,
    }));
    if (!isWhole) {
      void this.#write((kept) => kept.keepLetter(place, undefined));
    }
    for (const upload of uploads) {
      if (!upload.attachment) {
        void this.#send(place, upload);
      }
    }
    this.#deliver(place);
  }

  #change(place: string, next: (parcel: Parcel | undefined) => Parcel | undefined): void {
    this.parcels.setState((parcels) => {
      const changed = new Map(parcels);
      const parcel = next(parcels.get(place));
      if (parcel && parcel.uploads.length > 0) {
        changed.set(place, parcel);
      } else {
        changed.delete(place);
      }
      return changed;
    }, true);
  }

  #become(place: string, id: string, change: Partial<Upload>): void {
    this.#change(
      place,
      (parcel) =>
        parcel && {
          ...parcel,
          uploads: parcel.uploads.map((one) => (one.id === id ? { ...one, ...change } : one)),
        },
    );
  }

  /** The message goes when all of its files are there. */
  #deliver(place: string): void {
    const old = Date.now() - GOOD_MS;
    for (const { id, file, arrivedAtMs = old } of this.parcels.getState().get(place)?.uploads ??
      []) {
      if (arrivedAtMs < old) {
        this.#sendAgain(place, { id, file, sentBytes: 0 });
      }
    }
    const parcel = this.parcels.getState().get(place);
    const files = parcel?.uploads.flatMap(({ attachment }) => attachment ?? []) ?? [];
    if (parcel?.letter && files.length === parcel.uploads.length) {
      this.#sendMessage(place, parcel.roomId, parcel.letter, files);
    }
  }

  #sendMessage(place: string, roomId: string, letter: Letter, files: readonly Attachment[]): void {
    const { client, drafts, store } = this.#desk;
    const { content, options, clientId } = letter;
    try {
      client.send(roomId, content, { ...options, clientId, files });
    } catch (error) {
      this.post(place, undefined);
      if (error instanceof OutboxFullError) {
        this.#desk.notify(translatorNow()("composer.full"));
        return; // What was written stays there.
      }
      throw error;
    }
    quote(store, place, null);
    this.#sent(place);
    drafts.gone(place, content);
  }

  /** The server has forgotten it. */
  #sendAgain(place: string, upload: Upload): void {
    this.#change(
      place,
      (parcel) =>
        parcel && {
          ...parcel,
          uploads: parcel.uploads.map((one) => (one.id === upload.id ? upload : one)),
        },
    );
    void this.#send(place, upload);
  }

  async #send(place: string, { id, file, upload }: Upload): Promise<void> {
    const end = new AbortController();
    this.#going.set(id, end);
    let known = upload;
    const note = (change: Pick<Upload, "upload" | "attachment" | "arrivedAtMs">) => {
      this.#become(place, id, change);
      void this.#write((kept) => kept.note(id, change));
    };
    while (!end.signal.aborted) {
      try {
        const { roomId = "" } = this.parcels.getState().get(place) ?? {};
        const attachment = await this.#desk.client.api.files.send(roomId, file, {
          name: file.name,
          signal: end.signal,
          upload: known,
          onUpload: (begun) => {
            known = begun;
            note({ upload: begun });
          },
          onProgress: (sentBytes) => this.#become(place, id, { sentBytes }),
        });
        this.#become(place, id, { sentBytes: file.size });
        note({ attachment, arrivedAtMs: Date.now() });
        this.#deliver(place);
        break;
      } catch (error) {
        const waitMs = pauseAfter(error);
        if (end.signal.aborted) {
          break;
        }
        if (waitMs === undefined) {
          this.#fail(place, id, file, error);
          break;
        }
        await new Promise((resolve) => setTimeout(resolve, waitMs));
      }
    }
    this.#going.delete(id);
  }

  #fail(place: string, id: string, file: File, error: unknown): void {
    const parcel = this.parcels.getState().get(place);
    const upload = parcel?.uploads.find((one) => one.id === id);
    if (!parcel || !upload) {
      return;
    }
    const { roomId, letter, uploads } = parcel;
    const notify = (reason: "unreadable" | "stuck") => {
      const name = file.name.replace(/\p{Bidi_C}/gu, "");
      this.#desk.notify(translatorNow()(`composer.file.${reason}`, { name }));
    };
    if (error instanceof DOMException) {
      // A folder, or a file that was deleted or changed. The message is sent without it.
      this.remove(place, upload);
      notify("unreadable");
      if (uploads.length > 1) {
        this.post(place, letter);
      } else if (letter?.content) {
        this.#sendMessage(place, roomId, letter, []);
      }
      return;
    }
    this.#become(place, id, troubleOf(error));
    if (letter) {
      this.post(place, undefined);
      notify("stuck");
    }
  }
}

function troubleOf(error: unknown): Partial<Upload> {
  if (error instanceof ProblemError && error.status === 413) {
    return error.quota ? { trouble: "full", quota: error.quota } : { trouble: "tooLarge" };
  }
  return { trouble: "refused" };
}

/** How long until it may arrive; undefined when it never will. */
function pauseAfter(error: unknown): number | undefined {
  if (error instanceof NetworkError) {
    return PAUSE_MS;
  }
  return error instanceof ProblemError && [408, 409, 429, 503].includes(error.status)
    ? Math.max(PAUSE_MS, error.retryAfterMs ?? 0)
    : undefined;
}
