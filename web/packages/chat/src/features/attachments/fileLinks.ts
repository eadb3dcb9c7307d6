import { ProblemError } from "@kodama/client";
import { useCallback, useSyncExternalStore } from "react";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";

/**
 * The server guarantees an hour. The age of a URL is used instead of its `expiresAt`, which would
 * depend on this computer's clock being right.
 */
const MAX_AGE_MS = 50 * 60_000;
/** Timers stop while the computer sleeps, so ages are polled. */
const POLL_MS = 15_000;
const FIRST_RETRY_MS = 1_000;
const MAX_RETRY_MS = 30_000;
/** The server's limit for one request. */
const BATCH_SIZE = 200;

/** The result of the latest request for a file's URL. Each response creates a new object. */
export interface FileLink {
  /** `deleted` also covers a file that the user may no longer read. */
  readonly status: "loading" | "ready" | "failed" | "deleted";
  /** After a failed request, the previous URL. */
  readonly url?: string;
  /** When `url` was requested, by the wall clock and by the monotonic clock. */
  readonly requestedAt?: readonly [number, number];
  readonly hasTranscript?: boolean | undefined;
}

const LOADING: FileLink = { status: "loading" };

/** The wall clock can be set back and the monotonic clock can stop in sleep, so both must agree. */
export function isFresh({ requestedAt }: FileLink): boolean {
  return (
    requestedAt !== undefined &&
    Math.abs(Date.now() - requestedAt[0]) < MAX_AGE_MS &&
    performance.now() - requestedAt[1] < MAX_AGE_MS
  );
}

/**
 * Signed file URLs. Requests are batched. While a file has subscribers, its URL is renewed before it
 * expires and on reconnect, and a failed request is retried with exponential backoff.
 */
export class FileLinks {
  readonly #chat: Chat;
  readonly #links = new Map<string, FileLink>();
  readonly #listeners = new Map<string, Set<() => void>>();
  /** Requests that are queued or in flight. */
  readonly #pending = new Map<string, Promise<FileLink>>();
  readonly #queue = new Map<string, (link: FileLink) => void>();
  #failures = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #stop: (() => void) | undefined;

  constructor(chat: Chat) {
    this.#chat = chat;
  }

  get(fileId: string): FileLink {
    return this.#links.get(fileId) ?? LOADING;
  }

  subscribe(fileId: string, listener: () => void): () => void {
    const listeners = this.#listeners.get(fileId) ?? new Set();
    this.#listeners.set(fileId, listeners.add(listener));
    this.#stop ??= this.#start();
    const link = this.get(fileId);
    if (listeners.size === 1 && (link.status !== "ready" || !isFresh(link))) {
      this.#links.delete(fileId);
      void this.renew(fileId);
    }
    return () => {
      listeners.delete(listener);
      if (listeners.size === 0) {
        this.#listeners.delete(fileId);
      }
      if (this.#listeners.size === 0) {
        this.#stop?.();
        this.#stop = undefined;
      }
    };
  }

  /** Requests the URL from the server once. Never rejects. */
  renew(fileId: string): Promise<FileLink> {
    const request =
      this.#pending.get(fileId) ??
      new Promise<FileLink>((resolve) => {
        if (this.#queue.size === 0) {
          setTimeout(() => void this.#flush(), 0);
        }
        this.#queue.set(fileId, resolve);
      });
    this.#pending.set(fileId, request);
    return request;
  }

  #start(): () => void {
    const renewStale = () => this.#renewIf((link) => link.status === "ready" && !isFresh(link));
    // Fresh URLs too: the response makes failed images and players load again.
    const renewAll = () => this.#renewIf((link) => link.status !== "deleted");
    const poll = setInterval(renewStale, POLL_MS);
    const unsubscribe = this.#chat.store.subscribe(({ connection }, before) => {
      if (connection.status === "online" && before.connection.status !== "online") {
        renewAll();
      }
    });
    addEventListener("online", renewAll);
    document.addEventListener("visibilitychange", renewStale);
    return () => {
      clearInterval(poll);
      clearTimeout(this.#retry);
      unsubscribe();
      removeEventListener("online", renewAll);
      document.removeEventListener("visibilitychange", renewStale);
    };
  }

  #renewIf(isDue: (link: FileLink) => boolean): void {
    for (const fileId of this.#listeners.keys()) {
      if (isDue(this.get(fileId))) {
        void this.renew(fileId);
      }
    }
  }

  async #flush(): Promise<void> {
    const queued = [...this.#queue];
    this.#queue.clear();
    for (let from = 0; from < queued.length; from += BATCH_SIZE) {
      const batch = queued.slice(from, from + BATCH_SIZE);
      const linkOf = await this.#request(batch.map(([fileId]) => fileId));
      for (const [fileId, resolve] of batch) {
        const link = linkOf(fileId);
        this.#links.set(fileId, link);
        this.#pending.delete(fileId);
        resolve(link);
        for (const listener of this.#listeners.get(fileId) ?? []) {
          listener();
        }
      }
    }
  }

  async #request(fileIds: readonly string[]): Promise<(fileId: string) => FileLink> {
    const { api } = this.#chat.client;
    const requestedAt = [Date.now(), performance.now()] as const;
    try {
      const links = new Map(
        (await api.files.links(fileIds, { preview: true })).map((link) => [link.fileId, link]),
      );
      this.#failures = 0;
      return (fileId) => {
        const { url, hasTranscript } = links.get(fileId) ?? {};
        return url === undefined
          ? { status: "deleted" }
          : {
              status: "ready",
              url: url.startsWith("/") ? api.baseUrl + url : url,
              requestedAt,
              hasTranscript,
            };
      };
    } catch (error) {
      const backoffMs = Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** this.#failures++);
      const retryAfterMs = (error instanceof ProblemError && error.retryAfterMs) || 0;
      clearTimeout(this.#retry);
      this.#retry = setTimeout(
        () => this.#renewIf((link) => link.status === "failed"),
        Math.max(retryAfterMs, backoffMs * (0.5 + Math.random() / 2)),
      );
      return (fileId) => ({ ...this.get(fileId), status: "failed" });
    }
  }
}

const fileLinksOf = perChat((chat) => new FileLinks(chat));

/** Returns a file's current link, and a function that requests it again. */
export function useFileLink(fileId: string): readonly [FileLink, () => Promise<FileLink>] {
  const chat = useChat();
  const links = fileLinksOf(chat);
  const link = useSyncExternalStore(
    useCallback((listener) => links.subscribe(fileId, listener), [links, fileId]),
    () => links.get(fileId),
  );
  return [link, useCallback(() => links.renew(fileId), [links, fileId])];
}
