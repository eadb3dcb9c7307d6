import { OutboxFullError, randomUuid, type SendOptions } from "@kodama/client";
import { plainName } from "@kodama/ui";
import { currentTranslator } from "@kodama/ui/i18n";
import { describeError } from "@kodama/ui/requests";
import { draftKeyOf, parseDraftKey } from "../drafts/draftKey";
import { attachmentsOf, type QueuedMessage, textOf } from "./queuedMessages";
import type { UploadContext, Uploads } from "./uploads";

/**
 * Passes messages to the client's outbox, in the order in which they were submitted in each room
 * or thread. A message is queued until its files are uploaded, and so are the messages after it.
 * Like a rejected message in the outbox, a failed one is kept and does not delay the others.
 */
export class SendQueue {
  readonly #context: UploadContext;
  readonly #uploads: Uploads;
  #isAdvancing = false;
  #isStopped = false;

  constructor(context: UploadContext, uploads: Uploads) {
    this.#context = context;
    this.#uploads = uploads;
    uploads.batches.subscribe(() => this.#advance());
    context.queued.store.subscribe(() => this.#advance());
  }

  /** Continues the work of earlier pages and follows other tabs. Returns a function that stops. */
  start(): () => void {
    const { queued } = this.#context;
    const onStorage = (event: StorageEvent) => {
      if (queued.isChangedBy(event)) {
        queued.reload();
        this.#uploads.dropRemoved();
        void this.#uploads.resume(); // That tab may close before it has finished.
      }
    };
    const earlier = new Set(queued.all.map(({ clientId }) => clientId));
    this.#advance(queued.all.filter(({ state }) => state === "sent"));
    void this.#uploads.resume().then((stored) => {
      for (const message of queued.all.filter(({ clientId }) => earlier.has(clientId))) {
        const lost = message.files.find(({ id, attachment }) => !attachment && !stored.has(id));
        if (lost && message.state === "waiting" && !this.#isStopped) {
          this.#fail(message, stuckNotice(lost.name));
        }
      }
    });
    addEventListener("storage", onStorage);
    return () => {
      removeEventListener("storage", onStorage);
      this.#isStopped = true;
    };
  }

  /**
   * Sends or queues a message.
   *
   * @throws the errors of `KodamaClient.send`, unless the message is queued
   */
  send(roomId: string, content: string, ...rest: [options?: SendOptions]): void {
    const [options = {}] = rest;
    const draftKey = draftKeyOf(roomId, options.threadSeq);
    if (this.#isBlocked(draftKey)) {
      const { clientId = randomUuid() } = options;
      const message = { clientId, draftKey, content, options };
      this.#context.queued.append({ ...message, files: [], state: "waiting" });
    } else {
      this.#context.client.send(roomId, content, ...rest);
    }
  }

  /** Like `send`, with the files in the composer, which is then empty of files. */
  sendWithFiles(roomId: string, content: string, options: SendOptions): void {
    const draftKey = draftKeyOf(roomId, options.threadSeq);
    this.#uploads.renew(draftKey);
    const uploads = this.#uploads.inComposer(draftKey);
    const files = attachmentsOf(uploads);
    if (files.length < uploads.length || this.#isBlocked(draftKey)) {
      this.#uploads.queue({ clientId: randomUuid(), draftKey, content, options, state: "waiting" });
    } else {
      this.#context.client.send(roomId, content, { ...options, files });
      this.#uploads.release(draftKey, uploads);
    }
  }

  /** Queues a failed message again, after the others. */
  retry(message: QueuedMessage): void {
    for (const { id } of message.files) {
      this.#uploads.retry(message.draftKey, id);
    }
    this.#context.queued.append({ ...message, state: "waiting" });
  }

  /** Moves a message back to its draft, after any text that is there. Cancels one upload, if given. */
  restore(clientId: string, cancelledId?: string): void {
    const { drafts, queued } = this.#context;
    const message = queued.all.find((other) => other.clientId === clientId);
    if (!message || message.state === "sent") {
      return;
    }
    const { draftKey, content, options, files } = message;
    const { quoteSeq, inRoom, confirm, request } = options;
    const kept = attachmentsOf(files.filter(({ id }) => id !== cancelledId));
    drafts.append(draftKey, textOf(content, options));
    drafts.update(draftKey, {
      ...(quoteSeq && { quoteSeq }),
      ...(inRoom && { inRoom }),
      ...(confirm && { confirm }),
      ...(request && { request }),
      files: [...(drafts.details(draftKey).files ?? []), ...kept],
    });
    this.#remove(message, (id) => id === cancelledId);
  }

  discard(message: QueuedMessage): void {
    this.#remove(message, () => true);
  }

  #remove({ clientId, draftKey, files }: QueuedMessage, isCancelled: (id: string) => boolean) {
    this.#context.queued.remove(clientId);
    for (const { id } of files) {
      const upload = isCancelled(id) && this.#uploads.find(draftKey, id);
      if (upload) {
        this.#uploads.remove(draftKey, upload);
      }
    }
  }

  #isBlocked(draftKey: string): boolean {
    return this.#context.queued.all.some(
      (message) => message.draftKey === draftKey && message.state === "waiting",
    );
  }

  /** Records the finished uploads in their messages, and sends the messages that are due. */
  #advance(interrupted: readonly QueuedMessage[] = []): void {
    if (this.#isAdvancing || this.#isStopped || this.#context.drafts.isCleared) {
      return;
    }
    this.#isAdvancing = true;
    try {
      const due = [...interrupted];
      const blocked = new Set<string>();
      for (const stored of this.#context.queued.all.filter(({ state }) => state !== "sent")) {
        const { draftKey } = stored;
        this.#uploads.renew(draftKey);
        const message = this.#withAttachments(stored);
        const failed = message.files.find(({ id }) => this.#uploads.find(draftKey, id)?.failure);
        const isWaiting = message.state === "waiting";
        if (isWaiting && failed) {
          this.#fail(message, stuckNotice(failed.name));
        } else if (isWaiting && !blocked.has(draftKey) && message.files.every(isUploaded)) {
          due.push(message);
        } else {
          if (isWaiting) {
            blocked.add(draftKey);
          }
          if (message !== stored) {
            this.#context.queued.put(message);
          }
        }
      }
      // Last to first, so that another tab never sees a message without the one that it waits for.
      for (const message of due.filter((message) => this.#handOver(message)).reverse()) {
        this.#context.queued.put({ ...message, state: "sent" });
        void this.#forget(message);
      }
    } finally {
      this.#isAdvancing = false;
    }
  }

  /** Returns the same object if the message is up to date with this tab's uploads. */
  #withAttachments(message: QueuedMessage): QueuedMessage {
    const files = message.files.map((file) => {
      const { attachment } = this.#uploads.find(message.draftKey, file.id) ?? file;
      return attachment?.fileId === file.attachment?.fileId ? file : { ...file, attachment };
    });
    return files.every((file, at) => file === message.files[at]) ? message : { ...message, files };
  }

  #handOver(message: QueuedMessage): boolean {
    const { clientId, draftKey, content, options, files } = message;
    try {
      this.#context.client.send(parseDraftKey(draftKey).roomId, content, {
        ...options,
        clientId,
        ...(files.length > 0 && { files: attachmentsOf(files) }),
      });
      return true;
    } catch (error) {
      const t = currentTranslator();
      this.#fail(
        message,
        error instanceof OutboxFullError ? t("composer.full") : describeError(error, t),
      );
      return false;
    }
  }

  /** The files go first, because without their message a reload would put them into the composer. */
  async #forget({ clientId, draftKey, files }: QueuedMessage): Promise<void> {
    await this.#context.client.kept();
    if (files.length > 0) {
      await this.#uploads.saved; // They may be being taken over from an earlier page.
      this.#uploads.forget(draftKey, files);
      await this.#uploads.saved;
    }
    this.#context.queued.remove(clientId);
  }

  #fail(message: QueuedMessage, notice: string): void {
    this.#context.queued.put({ ...message, state: "failed" });
    this.#context.notify(notice);
  }
}

const isUploaded = ({ attachment }: QueuedMessage["files"][number]) => attachment !== undefined;

function stuckNotice(name: string): string {
  return currentTranslator()("composer.file.notSent", { name: plainName(name) });
}
